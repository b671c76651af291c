//! The first answers to requests and ballots that are repeated.

use crate::decisions::casting;
use crate::documents::SignedBallot;
use crate::entry::Entry;
use crate::refusals::{Answer, CastReceipt};
use crate::tables::{Archive, ArchiveError, ProposalRecord, Record, RequestRecord, Transaction};
use crate::types::{AuditEntry, Status};

use super::core;

/// So many of a voter's ballots are compared with a new one. The ledger recognizes older ones too.
const COMPARED_BALLOTS_MAX: usize = 64;

/// Returns the receipt that the ledger would give, if it has this ballot already.
pub fn receipt(archive: &dyn Archive, signed: &SignedBallot) -> Result<Option<CastReceipt>, ArchiveError> {
    let (tx, ballot) = (Transaction::reading(archive), signed.ballot());
    let Some(receipt) = casting::stored_receipt(&tx, ballot, signed.jws(), COMPARED_BALLOTS_MAX)? else {
        return Ok(None);
    };
    let is_repetition =
        |it: ProposalRecord| !it.status.is_active() || (it.status == Status::Voting && it.round == ballot.round);
    Ok(ProposalRecord::read(archive, ballot.proposal)?.is_some_and(is_repetition).then_some(receipt))
}

/// Returns the stored answer to an earlier request with the same idempotency key. Returns `None` if there is none, or
/// if the key was used for another request.
///
/// Requests are the same if their bodies have the same bytes, or if they contain the same command, since a client may
/// write the same JSON with other white space. The audit log contains the digest of each command.
pub fn answer(archive: &dyn Archive, entry: &Entry) -> Result<Option<Answer>, ArchiveError> {
    let Some(request) = &entry.request else {
        return Ok(None);
    };
    let Some(first) = RequestRecord::read(archive, (&entry.principal, &request.key))? else {
        return Ok(None);
    };
    let is_same = first.body == request.body
        || audit_entry(archive, &first.answer)?.is_some_and(|audited| audited.payload == entry.command.digest());
    Ok(is_same.then_some(first.answer))
}

/// Returns the audit entry of the command that got this answer.
fn audit_entry(archive: &dyn Archive, answer: &Answer) -> Result<Option<AuditEntry>, ArchiveError> {
    // A log entry can also cause closings. Their audit entries come before that of the command.
    let (mut low, mut high) = (0, core(archive)?.audit_entries);
    while low < high {
        let middle = low.midpoint(high);
        let found = AuditEntry::read(archive, middle)?;
        if found.is_some_and(|found| found.index > answer.index) {
            high = middle;
        } else {
            low = middle.saturating_add(1);
        }
    }
    let last = AuditEntry::read(archive, low.saturating_sub(1))?;
    Ok(last.filter(|last| last.hash == answer.audit_head))
}
