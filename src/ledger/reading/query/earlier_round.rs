//! Reads a proposal as it was in one of its rounds.

use super::{closing, round};
use crate::tables::{Archive, ArchiveError, ProposalRecord, Record as _};
use crate::types::{Outcome, ProposalNo, RoundCause};

/// Returns a proposal with the terms that it had in a round.
pub fn proposal_in_round(
    archive: &dyn Archive,
    no: ProposalNo,
    number: u32,
) -> Result<Option<ProposalRecord>, ArchiveError> {
    let (mut record, terms) = match (ProposalRecord::read(archive, no)?, round(archive, no, number)?) {
        (Some(record), Some(terms)) => (record, terms),
        (present, _) => return Ok(present),
    };
    if number < record.round {
        (record.round, record.series, record.is_second) = (1, 1, false);
    }
    while record.round < number {
        record.enter_round(cause_of_round(archive, no, record.round.saturating_add(1))?);
    }
    record.earlier_ballots = terms.earlier_ballots;
    if let Some(frozen) = &mut record.frozen {
        (frozen.opened_at, frozen.deadline) = (terms.opened_at, terms.deadline);
        (frozen.voting_digest, frozen.joint_key, frozen.meeting) =
            (terms.voting_digest, terms.joint_key, terms.meeting);
    }
    Ok(Some(record))
}

/// Finds out why a closed round began, from the closing of an earlier round that it supersedes.
fn cause_of_round(archive: &dyn Archive, no: ProposalNo, number: u32) -> Result<RoundCause, ArchiveError> {
    let missing = || ArchiveError { reason: format!("round {number} of {no} is over and lacks a closing") };
    let mut next = Some(round(archive, no, number)?.ok_or_else(missing)?.closing);
    while let Some(ordinal) = next {
        let closing = closing(archive, ordinal)?.ok_or_else(missing)?;
        if closing.round < number {
            return Ok(if closing.outcome == Outcome::Approved { RoundCause::Appeal } else { RoundCause::Replacement });
        }
        next = closing.supersedes;
    }
    Ok(RoundCause::Next)
}
