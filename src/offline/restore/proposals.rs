//! Finds the proposals that need attention because the snapshot shows them as undecided, or as not final.

use aegis_ledger::{
    Archive, ArchiveError, Command, LedgerTime, ProposalNo, ProposalRecord, ProposalType, Record as _, Status, Step,
};

/// Returns true if a proposal is cancelled for good. A round that waits to be repeated has the same status.
pub(super) fn is_cancelled(record: &ProposalRecord) -> bool {
    record.status == Status::Cancelled && record.next_at.is_none()
}

pub(super) const fn cancel(proposal: ProposalNo) -> Command {
    let step = Step::Cancel;
    Command::Step { proposal, step }
}

/// Returns the proposals that can still be cancelled.
pub(super) fn undecided(archive: &dyn Archive) -> Result<Vec<ProposalNo>, ArchiveError> {
    matching(archive, |record| record.status.is_active() || record.status == Status::Halted)
}

pub(super) fn open_in_meetings(archive: &dyn Archive) -> Result<Vec<ProposalNo>, ArchiveError> {
    matching(archive, ProposalRecord::is_open_in_meeting)
}

fn matching(archive: &dyn Archive, matches: fn(&ProposalRecord) -> bool) -> Result<Vec<ProposalNo>, ArchiveError> {
    let mut found = Vec::new();
    ProposalRecord::each(archive, &[], None, |_, record: ProposalRecord| {
        if matches(&record) {
            found.push(record.no);
        }
        Ok(())
    })?;
    Ok(found)
}

/// Describes the proposals for which people can no longer repeat their lost ballots, appeals or rulings at the time `now`.
pub(super) fn overdue(archive: &dyn Archive, now: LedgerTime) -> Result<Vec<String>, ArchiveError> {
    let mut found = Vec::new();
    ProposalRecord::each(archive, &[], None, |_, record: ProposalRecord| {
        if let Some((period, end)) = running_period(&record).filter(|(_, end)| *end < now) {
            found.push(format!("{}: {period} ended at {}", record.no, end.rfc3339()));
        }
        Ok(())
    })?;
    Ok(found)
}

/// Describes the votes in which people can still repeat their lost ballots at the time `now`.
pub(super) fn open_votes(archive: &dyn Archive, now: LedgerTime) -> Result<Vec<String>, ArchiveError> {
    let mut found = Vec::new();
    ProposalRecord::each(archive, &[], None, |_, record: ProposalRecord| {
        let period = running_period(&record).filter(|(_, end)| record.status == Status::Voting && *end >= now);
        found.extend(period.map(|(_, end)| format!("{}: voting ends at {}", record.no, end.rfc3339())));
        Ok(())
    })?;
    Ok(found)
}

/// Returns the period in which people can act on a proposal, and its end.
fn running_period(record: &ProposalRecord) -> Option<(&'static str, LedgerTime)> {
    // No approval can be used after a restore.
    let frozen = record.frozen.as_ref().filter(|_| record.kind != ProposalType::Approval)?;
    match record.status {
        _ if record.is_open_in_meeting() => None,
        // Secret votes begin again, with a new deadline.
        Status::Voting if frozen.joint_key.is_none() => Some(("voting", frozen.deadline)),
        Status::Approved | Status::Executed => Some(("the time for appeals", record.next_at?)),
        Status::Appealed => Some(("the time to review its appeal", record.next_at?)),
        Status::Escalated => Some(("the time for a ruling", record.next_at?)),
        _ => None,
    }
}
