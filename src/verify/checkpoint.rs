//! Verifies the checkpoints of the transparency log, which the committee signs.

use std::collections::BTreeSet;
use std::str::FromStr;

use aegis_crypto::note::{
    CheckpointBody, CheckpointError, NameError, Note, NoteError, NoteKey, VerifyNoteError, seat_key_name,
};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{Ordinal, SeatName};

use crate::epochs::{EpochCommittee, EpochError, Epochs};

/// The reason why a checkpoint is not valid for this cluster.
#[derive(Debug, thiserror::Error)]
pub enum CheckpointFault {
    #[error("it is not a signed note")]
    Note(#[source] NoteError),
    #[error("its text is not a checkpoint")]
    Body(#[source] CheckpointError),
    #[error("its origin is {found}, but this cluster's is {expected}")]
    Origin { found: String, expected: String },
    #[error("its line {number} is {found:?}, but should be `{name}` and a value")]
    Line { number: usize, name: &'static str, found: String },
    #[error("it has {found} lines below the root, but should have 4")]
    Lines { found: usize },
    #[error("its epoch is unknown")]
    Epoch(#[source] EpochError),
    #[error("the name of seat {name} is not allowed in signed notes")]
    SeatName { name: SeatName, source: NameError },
    #[error("its signatures are not valid")]
    Signatures(#[source] VerifyNoteError),
    #[error("only {found} seats of epoch {epoch} have signed it, but a quorum is {quorum}")]
    Quorum { found: usize, epoch: u64, quorum: u8 },
}

/// A checkpoint that a quorum has signed.
#[derive(Clone, Debug)]
pub struct SignedCheckpoint {
    pub size: u64,
    pub root: Digest,
    pub incarnation: u64,
    pub epoch: u64,
    pub ordinal: Ordinal,
    /// The digest of the chain of decided statements.
    pub chain: Digest,
    pub signers: Vec<(SeatNo, SeatName)>,
    /// Names the founding that the committee is based on; empty if there is none.
    founded: String,
}

impl SignedCheckpoint {
    /// Lists the signers as text.
    #[must_use]
    pub fn signed_by(&self) -> String {
        let names: Vec<_> = self.signers.iter().map(|(_, name)| name.as_str()).collect();
        format!("{}{}", names.join(", "), self.founded)
    }
}

/// The origin in the checkpoints of a cluster's log.
fn origin(cluster: Digest) -> String {
    format!("aegis/{cluster}")
}

/// Reads a checkpoint and checks that a quorum of the committee of its epoch has signed it.
///
/// # Errors
/// The text is not a checkpoint of this cluster, or no quorum of a known committee has signed it.
pub fn verify_checkpoint(epochs: &Epochs, text: &[u8]) -> Result<SignedCheckpoint, CheckpointFault> {
    let note = Note::parse(text).map_err(CheckpointFault::Note)?;
    let body = CheckpointBody::parse(note.text()).map_err(CheckpointFault::Body)?;
    let expected = origin(epochs.cluster());
    if body.origin() != expected {
        let found = body.origin().to_owned();
        return Err(CheckpointFault::Origin { found, expected });
    }
    let [incarnation, epoch, ordinal, chain] = body.extensions() else {
        let found = body.extensions().len();
        return Err(CheckpointFault::Lines { found });
    };
    let (incarnation, epoch) = (line(4, "incarnation", incarnation)?, line(5, "epoch", epoch)?);
    let (ordinal, chain) = (line(6, "ordinal", ordinal)?, line(7, "chain", chain)?);
    Ok(SignedCheckpoint {
        size: body.size(),
        root: *body.root(),
        incarnation,
        epoch,
        ordinal: Ordinal(ordinal),
        chain,
        signers: signers(epochs, epoch, &note)?,
        founded: epochs.committee(epoch).map_or_else(|_| String::new(), EpochCommittee::founded),
    })
}

/// Parses the value of a line `<name> <value>`. The value must be written in its only valid form, for example without
/// leading zeros.
fn line<T: FromStr + ToString>(number: usize, name: &'static str, line: &str) -> Result<T, CheckpointFault> {
    let value = line.strip_prefix(name).and_then(|rest| rest.strip_prefix(' '));
    value
        .and_then(|text| text.parse::<T>().ok().filter(|value| value.to_string() == text))
        .ok_or_else(|| CheckpointFault::Line { number, name, found: line.to_owned() })
}

pub(crate) fn signers(epochs: &Epochs, epoch: u64, note: &Note) -> Result<Vec<(SeatNo, SeatName)>, CheckpointFault> {
    let known = epochs.committee(epoch).map_err(CheckpointFault::Epoch)?;
    let keys = known.seats.iter().map(|seat| {
        let name = seat_key_name(&epochs.cluster(), seat.name.as_str());
        NoteKey::new(name, *seat.public_key.public_key()).map_err(|source| {
            let name = seat.name.clone();
            CheckpointFault::SeatName { name, source }
        })
    });
    let keys = keys.collect::<Result<Vec<_>, _>>()?;
    let signed = note.verify(&keys).map_err(CheckpointFault::Signatures)?;
    let seats: BTreeSet<_> = signed.iter().filter_map(|key| known.committee.seat_of(key.public_key())).collect();
    let (found, quorum) = (seats.len(), known.committee.seats().quorum());
    if found < usize::from(quorum) {
        return Err(CheckpointFault::Quorum { found, epoch, quorum });
    }
    let named = |seat| (seat, known.name(seat).clone());
    Ok(seats.into_iter().map(named).collect())
}
