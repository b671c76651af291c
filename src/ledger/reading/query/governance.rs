//! Policies, settings, delegations, and what followed from decisions.

use super::agent;
use super::rows::{Page, Rows};
use crate::detection::{DetectionCounts, JudgementRecord};
use crate::memory::{DelegationRecord, Policies};
use crate::tables::{AppealRecord, AuthorSignature, ProposalRecord, Record, SettingRecord, Transaction, key};
use crate::types::{AgentId, LedgerTime, Name, Status};
use crate::{Archive, ArchiveError, EffectivenessRecord, ProposalNo, Table};

pub fn policies(archive: &dyn Archive) -> Result<Policies, ArchiveError> {
    Policies::read(archive)
}

/// Lists the modules or weights that decisions have set, sorted by name. The list begins after `after`.
pub fn settings<T>(
    archive: &dyn Archive,
    after: Option<&Name>,
    limit: usize,
) -> Result<Page<(Name, SettingRecord<T>), Name>, ArchiveError>
where
    SettingRecord<T>: Record,
{
    let after = after.map(key::name);
    let rows = Rows::under(SettingRecord::<T>::TABLE, &[], after.as_deref());
    rows.page(archive, limit, |row_key, value| {
        let name = key::name_of_setting(row_key)?;
        Ok((name.clone(), Some((name, SettingRecord::decode(value)?))))
    })
}

/// A page of a list. Each item comes with its key.
pub type KeyedPage<T> = Page<(Vec<u8>, T), Vec<u8>>;

/// Lists the delegations of one agent, or of all, that are valid at `now`. The list begins after the key `after`.
pub fn delegations(
    archive: &dyn Archive,
    of: Option<&AgentId>,
    to: Option<&AgentId>,
    now: LedgerTime,
    after: Option<&[u8]>,
    limit: usize,
) -> Result<KeyedPage<DelegationRecord>, ArchiveError> {
    let prefix = match of {
        None => Vec::new(),
        Some(id) => match agent(archive, id)? {
            Some(agent) => key::agent_no(agent.no),
            None => {
                return Ok(Page { items: Vec::new(), next: None });
            }
        },
    };
    Rows::under(Table::Delegations, &prefix, after).page(archive, limit, |row_key, value| {
        let row_key = row_key.to_vec();
        let delegation = DelegationRecord::decode(value)?;
        let item = Some((row_key.clone(), delegation));
        Ok((row_key, item.filter(|(_, it)| it.is_valid_at(now) && to.is_none_or(|to| it.to == *to))))
    })
}

/// Compares the automatic detection with the cases that administrators have judged.
pub fn detected(archive: &dyn Archive) -> Result<DetectionCounts, ArchiveError> {
    let mut detected = DetectionCounts::default();
    JudgementRecord::each(archive, &[], None, |_, judgement| {
        detected.count(judgement);
        Ok(())
    })?;
    Ok(detected)
}

pub fn appeal(archive: &dyn Archive, no: ProposalNo) -> Result<Option<AppealRecord>, ArchiveError> {
    AppealRecord::read(archive, no)
}

/// Returns true if an appeal has failed when the proposal got this status at this time.
pub fn ends_appeal(
    archive: &dyn Archive,
    no: ProposalNo,
    status: Status,
    time: LedgerTime,
) -> Result<bool, ArchiveError> {
    if !matches!(status, Status::Approved | Status::Executed | Status::Implementation | Status::Monitoring) {
        return Ok(false);
    }
    let (Some(appeal), Some(record)) = (AppealRecord::read(archive, no)?, ProposalRecord::read(archive, no)?) else {
        return Ok(false);
    };
    let dismissed_at = |it: &AppealRecord| it.decision.as_ref().filter(|it| !it.revote).map(|it| it.at);
    if matches!(status, Status::Approved | Status::Executed) {
        let has_rights = record.frozen.as_ref().is_some_and(|it| it.elector_rights().is_some());
        return Ok(has_rights && appeal.with_dismissed().any(|it| dismissed_at(it) == Some(time)));
    }
    let has_ended_earlier = dismissed_at(&appeal).and_then(|at| record.appeals_go_on_until(at)).is_some();
    let was_executed = appeal.appellants.first().zip(record.executed_at).is_some_and(|(first, at)| at <= first.at);
    Ok(!record.is_second && !has_ended_earlier && was_executed == (status == Status::Monitoring))
}

/// Returns the number of those in the last appeal, and while it is pending the number with which the electors vote again.
pub fn appellants(archive: &dyn Archive, no: ProposalNo) -> Result<(u64, Option<u64>), ArchiveError> {
    let (view, record) = (Transaction::reading(archive), ProposalRecord::read(archive, no)?);
    Ok((view.appellants(no)?, record.map_or(Ok(None), |record| view.appellants_needed(&record))?))
}

/// Returns the report on the results of a decision.
pub fn effectiveness(archive: &dyn Archive, no: ProposalNo) -> Result<Option<EffectivenessRecord>, ArchiveError> {
    EffectivenessRecord::read(archive, no)
}

/// Returns the delegations of an agent that have ended, or no longer count, because their delegate was removed.
pub fn delegations_to_former_members(
    archive: &dyn Archive,
    of: &AgentId,
) -> Result<Vec<DelegationRecord>, ArchiveError> {
    let mut found = Vec::new();
    let every = delegations(archive, Some(of), None, LedgerTime(0), None, super::ROWS_SCANNED_MAX)?;
    for (_, delegation) in every.items {
        if agent(archive, &delegation.to)?.is_none_or(|delegate| delegate.standing.is_final()) {
            found.push(delegation);
        }
    }
    Ok(found)
}

/// Returns the statement with which the author has signed a proposal.
pub fn author_signature(archive: &dyn Archive, no: ProposalNo) -> Result<Option<String>, ArchiveError> {
    let signature = AuthorSignature::read(archive, no)?;
    Ok(signature.map(|AuthorSignature(jws)| jws))
}
