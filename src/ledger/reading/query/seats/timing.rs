//! The times that a node compares with its own clock, because the leader has chosen them.

use crate::reading::query::core;
use crate::tables::{
    Archive, ArchiveError, ClosingRecord, FrozenTerms, INCLUSION_GRACE_MS, ProposalRecord, Record, UncertifiedRecord,
};
use crate::types::{AuditEntry, LedgerTime, LogIndex, Ordinal, Outcome, ProposalNo, SignatureId};

/// An uncertified closing that time has caused, not ballots or a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedClosing {
    /// `None` if an administrator has since set ledger time back before the closing.
    pub at: Option<LedgerTime>,
    /// Present if the committee can have the vote repeated.
    pub period: Option<VotingPeriod>,
}

impl TimedClosing {
    /// Returns true if a clock that shows `now` has not reached the closing yet.
    pub fn is_after(&self, now: LedgerTime) -> bool {
        self.at > Some(now)
    }
}

/// The time that the electors of a round should have had.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VotingPeriod {
    /// The earliest time at which the period can have begun.
    pub begun_from: LedgerTime,
    /// The latest such time. A hold or a last call begins after the opening.
    pub begun_until: LedgerTime,
    pub length_ms: u64,
}

/// Returns `None` if the closing is certified, or if time has not caused it.
pub fn timed_closing(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<TimedClosing>, ArchiveError> {
    if UncertifiedRecord::read(archive, ordinal)?.is_none() {
        return Ok(None);
    }
    let Some(closing) = ClosingRecord::read(archive, ordinal)? else {
        return Ok(None);
    };
    let proposal = ProposalRecord::read(archive, closing.proposal)?;
    let frozen = proposal.and_then(|proposal| proposal.frozen);
    if !is_timed(&closing, frozen.as_ref()) {
        return Ok(None);
    }
    let frozen = frozen.filter(|frozen| closing.is_contestable(Some(frozen)));
    let period = frozen.map(|frozen| match frozen.counting.hold_s {
        Some(hold_s) => VotingPeriod {
            begun_from: frozen.opened_at,
            begun_until: closing.at,
            length_ms: hold_s.saturating_mul(1_000),
        },
        None if let Some(call) = frozen.last_call() => {
            VotingPeriod { begun_from: frozen.opened_at, begun_until: call.at, length_ms: call.ends.since_ms(call.at) }
        }
        None => VotingPeriod {
            begun_from: frozen.opened_at,
            begun_until: frozen.opened_at,
            length_ms: frozen.deadline.since_ms(frozen.opened_at),
        },
    });
    let at = (closing.at <= core(archive)?.time).then_some(closing.at);
    Ok(Some(TimedClosing { at, period }))
}

fn is_timed(closing: &ClosingRecord, frozen: Option<&FrozenTerms>) -> bool {
    let has_run_out = frozen.is_some_and(|frozen| closing.at > frozen.ends().plus_ms(INCLUSION_GRACE_MS));
    let is_standing = frozen.is_some_and(FrozenTerms::is_standing);
    closing.ruling.is_none()
        && match closing.outcome {
            Outcome::Expired => true,
            // The arbiter has not ruled in time.
            Outcome::NoConsensus if closing.supersedes.is_some() => true,
            Outcome::Cancelled => has_run_out && closing.supersedes.is_none(),
            Outcome::Approved
            | Outcome::Rejected
            | Outcome::NoQuorum
            | Outcome::Contested
            | Outcome::NoConsensus
            | Outcome::Escalated
            | Outcome::Halted
            | Outcome::Sealed => has_run_out || is_standing,
        }
}

/// Returns true if the committee may still have to count ballots on a proposal, by a node's clock that shows `now`.
/// The round is open, or time has closed it before that clock got there.
pub fn is_open_by_clock(archive: &dyn Archive, no: ProposalNo, now: LedgerTime) -> Result<bool, ArchiveError> {
    let Some(record) = ProposalRecord::read(archive, no)? else {
        return Ok(false);
    };
    if record.frozen.is_none_or(|frozen| frozen.ends() <= now) {
        return Ok(false);
    }
    match record.closed {
        Some(closed) => Ok(timed_closing(archive, closed.ordinal)?.is_some_and(|it| it.is_after(now))),
        None => Ok(true),
    }
}

/// Returns the ledger time of the first audit entry after a log index.
pub fn first_time_after(archive: &dyn Archive, index: LogIndex) -> Result<Option<LedgerTime>, ArchiveError> {
    let (mut low, mut high, mut first) = (0, core(archive)?.audit_entries, None);
    // An idle ledger has no such entry, which its last one shows.
    let mut probe = high.saturating_sub(1);
    while low < high {
        match AuditEntry::read(archive, probe)? {
            Some(entry) if entry.index > index => (high, first) = (probe, Some(entry.time)),
            _ => low = probe.saturating_add(1),
        }
        probe = low.midpoint(high);
    }
    Ok(first)
}

/// Returns the time before which a seat must not take part in a signature. If the decision was carried out, this is the
/// end of its appeal window and of its delay. Other signatures start with the certificate, and wait for nothing.
pub fn signable_from(archive: &dyn Archive, signature: SignatureId) -> Result<LedgerTime, ArchiveError> {
    let record = ProposalRecord::read(archive, signature.proposal)?;
    let executed = record.filter(|_| !signature.is_built_in).and_then(|it| Some((it.executed_at?, it)));
    let Some((executed_at, record)) = executed else {
        return Ok(LedgerTime(0));
    };
    let core = core(archive)?;
    if executed_at <= core.time {
        return Ok(record.executable_from());
    }
    Ok(record.executable_from().min(record.waits_end_after(archive, core.corrected_at)?))
}
