//! The messages with which validators agree while the primary works (OSDI '99, sections 4.2 and 4.3).

use aegis_crypto::{Digest, SeatNo};
use serde::{Deserialize, Serialize};

use crate::ids::{Sequence, View};
use crate::signature::Signature;
use crate::value::Value;

/// The primary's proposal of a value for a sequence number (OSDI '99, section 4.2).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrePrepare {
    pub view: View,
    pub sequence: Sequence,
    pub value: Value,
    pub signature: Signature,
}

/// A backup's acceptance of the primary's proposed value (section 4.2).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prepare {
    pub view: View,
    pub sequence: Sequence,
    /// Digest of the value and its attachment ([`Value::full_digest`]).
    pub digest: Digest,
    pub seat: SeatNo,
    pub signature: Signature,
}

/// A validator's commit (section 4.2), whose signature becomes part of the certificate. A commit carries the statement,
/// so it can be verified without the primary's pre-prepare.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Commit {
    pub view: View,
    pub sequence: Sequence,
    /// The value [without its attachment](Value::without_attachment), which the signature does not cover.
    pub value: Value,
    pub seat: SeatNo,
    /// Signature of the certificate's payload.
    pub signature: Signature,
}

/// The state that a checkpoint certifies: the hash chain of decided values, and the transparency
/// log at the time of the closing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Head {
    /// The last sequence number that is covered.
    pub sequence: Sequence,
    /// Hash chain of the digests of all decided values up to `sequence`.
    pub chain: Digest,
    /// Number of entries in the transparency log.
    pub tree_size: u64,
    /// Root of the transparency log.
    pub tree_root: Digest,
}

/// A validator's confirmation that its ledger has recorded all decisions up to a head (section 4.3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkpoint {
    pub head: Head,
    pub seat: SeatNo,
    /// Signature of the text of the checkpoint's note.
    pub signature: Signature,
}
