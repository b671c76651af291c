//! The status of a validator, for operators, metrics and auditors.

use std::sync::Arc;

use aegis_crypto::SeatNo;
use aegis_crypto::note::{Note, NoteKey, seat_key_name};
use aegis_ledger::CommitteeRecord;
use aegis_pbft::{ReplicaStatus, Scope, StableCheckpoint};

/// A validator's status in the current epoch.
#[derive(Clone, Debug)]
pub struct ValidatorStatus {
    pub epoch: u64,
    pub seat: SeatNo,
    /// The status of the PBFT protocol.
    pub status: ReplicaStatus,
    /// The newest stable checkpoint of the PBFT protocol in this epoch, as a signed note.
    pub checkpoint: Option<Arc<str>>,
    /// The newest checkpoint of the audit log that a quorum has signed, as a note for public tools for transparency
    /// logs.
    pub head: Option<Arc<str>>,
    /// Like `head`, with quantum-safe cosignatures.
    pub post_quantum_head: Option<Arc<str>>,
}

/// Returns a stable checkpoint of the PBFT protocol as a signed note in the format of C2SP's `tlog-checkpoint`.
pub(crate) fn note(scope: &Scope, record: &CommitteeRecord, stable: &StableCheckpoint) -> Arc<str> {
    let lines = stable.signatures().iter().map(|(seat, signature)| {
        let record =
            record.seats.get(usize::from(seat.0)).expect("a stable checkpoint is signed by seats of its committee");
        let name = seat_key_name(&scope.cluster, record.name.as_str());
        NoteKey::new(name, record.public_key.into()).expect("the names of seats are valid in notes").line(&signature.0)
    });
    let text = scope.note(stable.head()).to_text();
    Note::new(text, lines.collect()).expect("a checkpoint's text and a quorum of lines make a note").to_text().into()
}
