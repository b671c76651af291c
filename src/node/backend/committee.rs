//! Describes to clients what the node's validators know: the committee's progress, and evidence against its seats.

use std::collections::BTreeSet;

use aegis_api::{Contradiction, SeatStanding};
use aegis_committee::SeatHandle;
use aegis_crypto::Digest;
use aegis_ledger::{Archive, ArchiveError, Genesis, Ordinal, query};
use aegis_pbft::{Evidence, Message};
use aegis_storage::Store;
use bytes::Bytes;

pub(super) fn standing(seats: &[SeatHandle]) -> Option<SeatStanding> {
    // The first seat is enough, since each of the node's seats knows the progress of all.
    let standing = seats.iter().find_map(SeatHandle::status)?;
    let status = standing.status;
    let committed = status.committed.iter();
    Some(SeatStanding {
        epoch: standing.epoch,
        seat: standing.seat,
        view: status.view.0,
        primary: status.primary,
        changing_view: status.changing_view,
        low: Ordinal(status.low.0),
        high: Ordinal(status.high.0),
        certified_through: Ordinal(status.executed.0),
        committed: committed.map(|(seat, sequence)| (*seat, Ordinal(sequence.0))).collect(),
        checkpoint: standing.checkpoint.map(|note| note.to_string()),
        head: standing.head.map(|note| note.to_string()),
        post_quantum_head: standing.post_quantum_head.map(|note| note.to_string()),
    })
}

pub(super) fn contradictions(
    seats: &[SeatHandle],
    store: &Store,
    genesis: &Genesis,
) -> Result<Vec<Contradiction>, ArchiveError> {
    let mut encoded_evidence = BTreeSet::new();
    for seat in seats {
        encoded_evidence.extend(seat.evidence().map_err(|error| ArchiveError { reason: error.to_string() })?);
    }
    let view = store.view();
    let read = encoded_evidence.into_iter().map(|encoded| contradiction(&view, genesis, encoded.into()));
    read.collect()
}

/// Converts stored evidence into the form that clients get. It was verified before it was stored.
fn contradiction(archive: &dyn Archive, genesis: &Genesis, encoded: Bytes) -> Result<Contradiction, ArchiveError> {
    let unreadable = |reason: String| ArchiveError { reason: format!("evidence against a validator: {reason}") };
    let evidence = Evidence::decode(&encoded).map_err(|error| unreadable(error.to_string()))?;
    let epoch = evidence.scope.epoch;
    let committee = query::committee(archive, genesis, epoch)?
        .ok_or_else(|| unreadable(format!("epoch {epoch} is unknown")))?
        .committee()
        .map_err(|error| unreadable(error.to_string()))?;
    let kind = evidence.first.kind();
    let no_claim = || unreadable(format!("a {kind} message cannot contradict another"));
    let (view, sequence, first) = claim(&evidence, &evidence.first).ok_or_else(no_claim)?;
    let (_, _, second) = claim(&evidence, &evidence.second).ok_or_else(no_claim)?;
    let seat = evidence.first.signer(committee.seats());
    Ok(Contradiction { seat: seat.ok_or_else(no_claim)?, epoch, kind, view, sequence, first, second, encoded })
}

/// Returns the view, the sequence number and the digest that a validator's message asserts.
fn claim(evidence: &Evidence, message: &Message) -> Option<(Option<u64>, Ordinal, Digest)> {
    let (view, sequence, digest) = match message {
        Message::PrePrepare(message) => (Some(message.view), message.sequence, message.value.full_digest()),
        Message::Prepare(message) => (Some(message.view), message.sequence, message.digest),
        Message::Commit(message) => (Some(message.view), message.sequence, message.value.digest()),
        Message::Checkpoint(message) => {
            let text = evidence.scope.note(&message.head).to_text();
            (None, message.head.sequence, Digest::of(text))
        }
        Message::ViewChange(_) | Message::NewView(_) | Message::Certificate(_) | Message::Stable(_) => return None,
    };
    Some((view.map(|view| view.0), Ordinal(sequence.0), digest))
}
