//! Messages that the replica wants to send, and facts that it wants to keep. The [safety module](crate::Guard) checks
//! each draft, writes it to disk and signs it before anything is sent.

use std::sync::Arc;

use aegis_crypto::Digest;

use crate::ids::{Sequence, View};
use crate::message::{NewView, ViewChange};
use crate::normal_case::Head;
use crate::proof::{PreparedProof, StableCheckpoint};
use crate::value::Value;

/// An unsigned message, or a fact to keep on disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Draft {
    /// Propose a value as the primary.
    PrePrepare { view: View, sequence: Sequence, value: Value },
    /// Accept the primary's proposed value as a backup.
    Prepare {
        view: View,
        sequence: Sequence,
        /// Digest of the value and its attachment ([`Value::full_digest`]).
        digest: Digest,
    },
    /// Commit to a prepared value. The proof is kept for later view changes.
    Commit { proof: Arc<PreparedProof> },
    /// Sign a checkpoint of the state `head`.
    Checkpoint { head: Head },
    /// Request a view change.
    ViewChange {
        view: View,
        /// The last stable checkpoint.
        stable: Option<StableCheckpoint>,
        /// Proofs of the values that were prepared after the checkpoint, by ascending sequence number.
        prepared: Vec<Arc<PreparedProof>>,
    },
    /// Start a view as its primary.
    NewView {
        view: View,
        /// A quorum of view changes to this view, by ascending seat.
        view_changes: Vec<Arc<ViewChange>>,
        /// The values that follow from the view changes, by ascending sequence number.
        proposals: Vec<(Sequence, Value)>,
    },
    /// Keep the message that started a view. This must be on disk before anything is signed in that view.
    Enter { new_view: Arc<NewView> },
    /// Keep a stable checkpoint, and delete the records that it covers.
    Stable { stable: StableCheckpoint },
}
