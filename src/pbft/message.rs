//! The messages between validators, and the exact bytes that each signature covers.
//!
//! These are the messages of the paper (OSDI '99, sections 4.2 to 4.4) with signatures. Two of them sign exactly the
//! text that is published later, which saves a second signature: a Commit signs the payload of the decision's
//! certificate, and a Checkpoint signs the text of the transparency log's note. All other messages sign the DSSE
//! encoding of a digest, each with its own payload type. One signed text can never be taken for another: a DSSE
//! encoding begins with its version and the payload type, and a note begins with the origin of the log.

use std::sync::Arc;

use aegis_crypto::note::CheckpointBody;
use aegis_crypto::{Digest, SeatCount, SeatNo, certificate, dsse};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::ids::{Scope, Sequence, View};
use crate::normal_case::{Checkpoint, Commit, Head, PrePrepare, Prepare};
use crate::proof::{PreparedProof, StableCheckpoint};
use crate::signature::Signature;

/// The maximum size of an encoded message.
///
/// The largest message of an honest validator is a NewView of a committee with 31 seats and 128 prepared sequence
/// numbers. Such a message contains 21 view changes. Each of them has 128 statements, usually of 1.5 KiB, with 21
/// signatures each.
pub const MESSAGE_BYTES_MAX: usize = 16 * 1024 * 1024;

/// A message with a usual statement fits into so many bytes.
const USUAL_BYTES: usize = 2 << 10;

/// A validator's request to change the view, with proofs of all values that it has prepared (section 4.4).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewChange {
    /// The requested view.
    pub view: View,
    /// The last stable checkpoint; `None` before the first one of the epoch.
    pub stable: Option<StableCheckpoint>,
    /// Proofs of the values that were prepared after the checkpoint, by ascending sequence number (set P in the paper).
    pub prepared: Vec<Arc<PreparedProof>>,
    pub seat: SeatNo,
    pub signature: Signature,
}

/// The message with which a primary starts its view (section 4.4).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewView {
    pub view: View,
    /// A quorum of view changes, by ascending seat (set V in the paper).
    pub view_changes: Vec<Arc<ViewChange>>,
    /// The pre-prepares that follow from the view changes, by ascending sequence number (set O in the paper).
    pub proposals: Vec<Arc<PrePrepare>>,
    pub signature: Signature,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    PrePrepare(Arc<PrePrepare>),
    Prepare(Prepare),
    Commit(Commit),
    Checkpoint(Checkpoint),
    ViewChange(Arc<ViewChange>),
    NewView(Arc<NewView>),
    /// The envelope of a certificate. It is sent to a seat that still votes although the value was decided.
    Certificate(Vec<u8>),
    /// A stable checkpoint. It is sent to a seat that still votes on a sequence number that the checkpoint covers.
    Stable(StableCheckpoint),
}

impl Message {
    /// The name of the message type in logs, metrics and test transcripts.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::PrePrepare(_) => "pre_prepare",
            Self::Prepare(_) => "prepare",
            Self::Commit(_) => "commit",
            Self::Checkpoint(_) => "checkpoint",
            Self::ViewChange(_) => "view_change",
            Self::NewView(_) => "new_view",
            Self::Certificate(_) => "certificate",
            Self::Stable(_) => "stable",
        }
    }

    /// The seat that should have signed the message, or `None` if a quorum signs it.
    pub fn signer(&self, seats: SeatCount) -> Option<SeatNo> {
        match self {
            Self::PrePrepare(message) => Some(seats.primary(message.view.0)),
            Self::Prepare(message) => Some(message.seat),
            Self::Commit(message) => Some(message.seat),
            Self::Checkpoint(message) => Some(message.seat),
            Self::ViewChange(message) => Some(message.seat),
            Self::NewView(message) => Some(seats.primary(message.view.0)),
            Self::Certificate(_) | Self::Stable(_) => None,
        }
    }
}

#[derive(Serialize, Deserialize)]
enum VersionedMessage<T> {
    V1(T),
}

/// Why bytes cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum MessageDecodeError {
    #[error("a message has at most {MESSAGE_BYTES_MAX} bytes, not {found}")]
    Long { found: usize },
    #[error("cannot decode {len} bytes as {what}: {reason}")]
    Format {
        /// The type of message that the bytes should contain.
        what: &'static str,
        len: usize,
        reason: String,
    },
}

/// Encodes an item in the latest version of the format.
pub(crate) fn encode<T: Serialize>(item: &T) -> Vec<u8> {
    postcard::serialize_with_flavor(&VersionedMessage::V1(item), Vec::with_capacity(USUAL_BYTES))
        .expect("messages have only encodable fields")
}

/// Decodes an item in any version of the format. Trailing bytes are an error.
pub(crate) fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8], what: &'static str) -> Result<T, MessageDecodeError> {
    let format = |reason: String| MessageDecodeError::Format { what, len: bytes.len(), reason };
    match postcard::take_from_bytes::<VersionedMessage<T>>(bytes) {
        Ok((VersionedMessage::V1(item), [])) => Ok(item),
        Ok((_, rest)) => Err(format(format!("{} bytes too many", rest.len()))),
        Err(error) => Err(format(format!("{error:?}"))),
    }
}

/// A message as it is sent, with the scope of its signatures. The signatures cover the scope as well. With this copy
/// the receiver can tell a message of another scope from a message with an invalid signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    pub scope: Scope,
    pub message: Message,
}

impl Frame {
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Decodes a frame without verifying its message.
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageDecodeError> {
        if bytes.len() > MESSAGE_BYTES_MAX {
            return Err(MessageDecodeError::Long { found: bytes.len() });
        }
        decode(bytes, "message")
    }
}

/// The bytes that the signature of each message covers.
impl Scope {
    fn sealed(payload_type: &str, digest: &Digest) -> Vec<u8> {
        dsse::pae(payload_type, digest.as_bytes())
    }

    pub fn pre_prepare(&self, view: View, sequence: Sequence, value: &Digest) -> Vec<u8> {
        let digest = self.hasher("aegis/pbft/pre-prepare/1").u64(view.0).u64(sequence.0).digest(value).finish();
        Self::sealed("application/vnd.aegis.pre-prepare.v1", &digest)
    }

    pub fn prepare(&self, view: View, sequence: Sequence, value: &Digest) -> Vec<u8> {
        let digest = self.hasher("aegis/pbft/prepare/1").u64(view.0).u64(sequence.0).digest(value).finish();
        Self::sealed("application/vnd.aegis.prepare.v1", &digest)
    }

    /// The signed bytes of a Commit: the payload of the certificate. This payload names the cluster and the incarnation
    /// only in the statement, where the verifier checks them.
    pub fn commit(&self, view: View, sequence: Sequence, statement: &str) -> Vec<u8> {
        certificate::signed_bytes(self.epoch, view.0, sequence.0, statement)
    }

    /// The signed text of a Checkpoint: the text of the transparency log's note.
    pub fn note(&self, head: &Head) -> CheckpointBody {
        CheckpointBody::new(
            format!("aegis/{}", self.cluster),
            head.tree_size,
            head.tree_root,
            vec![
                format!("incarnation {}", self.incarnation),
                format!("epoch {}", self.epoch),
                format!("ordinal {}", head.sequence),
                format!("chain {}", head.chain),
            ],
        )
        .expect("the origin and the lines have only letters, digits, slashes and single spaces")
    }

    /// The digest of a view change: its view, checkpoint and prepared values. The signatures in its
    /// proofs are not included, because they are verified separately.
    pub fn view_change_digest(
        &self,
        view: View,
        stable: Option<&StableCheckpoint>,
        prepared: &[Arc<PreparedProof>],
    ) -> Digest {
        let stable = stable.map_or(Sequence(0), |stable| stable.head().sequence);
        prepared
            .iter()
            .fold(self.hasher("aegis/pbft/view-change/1").u64(view.0).u64(stable.0), |hasher, proof| {
                hasher.u64(proof.sequence().0).u64(proof.view().0).digest(&proof.value().digest())
            })
            .finish()
    }

    pub fn view_change(digest: &Digest) -> Vec<u8> {
        Self::sealed("application/vnd.aegis.view-change.v1", digest)
    }

    /// The digest of a new view: its view changes and its proposals.
    pub fn new_view_digest(
        &self,
        view: View,
        view_changes: &[Arc<ViewChange>],
        proposals: impl Iterator<Item = (Sequence, Digest)>,
    ) -> Digest {
        let count = u64::try_from(view_changes.len()).unwrap_or(u64::MAX);
        let hasher =
            view_changes.iter().fold(self.hasher("aegis/pbft/new-view/1").u64(view.0).u64(count), |hasher, change| {
                let digest = self.view_change_digest(change.view, change.stable.as_ref(), &change.prepared);
                hasher.u8(change.seat.0).digest(&digest)
            });
        proposals.fold(hasher, |hasher, (sequence, digest)| hasher.u64(sequence.0).digest(&digest)).finish()
    }

    pub fn new_view(digest: &Digest) -> Vec<u8> {
        Self::sealed("application/vnd.aegis.new-view.v1", digest)
    }

    /// Appends a value to the hash chain of decided values.
    pub(crate) fn link(&self, chain: &Digest, sequence: Sequence, value: &Digest) -> Digest {
        self.hasher("aegis/pbft/chain/1").digest(chain).u64(sequence.0).digest(value).finish()
    }
}

#[cfg(test)]
mod tests;
