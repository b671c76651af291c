//! Rules for approvals, and overrides.

use std::cell::RefCell;

use super::rows::Rows;
use super::{KeyedPage, newest_committee, space_of_agent};
use crate::approvals::{OverrideRecord, check_enough};
use crate::indexing::RowOwner;
use crate::memory::{ApprovalRuleRecord, SpaceRecord};
use crate::refusals::{Reason, Refusal};
use crate::tables::{AgentRecord, AgentSummary, Archive, ArchiveError, Genesis, Record, Table, key};
use crate::types::{AgentId, EventKind, Name, SpaceId};

/// Lists the rules in force with their keys, sorted by space and name. The list begins after the key `after`.
pub fn approval_rules(
    archive: &dyn Archive,
    after: Option<&[u8]>,
    limit: usize,
) -> Result<KeyedPage<ApprovalRuleRecord>, ArchiveError> {
    // The versions of a rule are sorted from the newest to the oldest, and only the newest one can be in force.
    let last = RefCell::new(after.map(|after| key::rule_of(after).to_vec()));
    Rows::under(Table::ApprovalRules, &[], after).page(archive, limit, |row_key, value| {
        let rule = Some(key::rule_of(row_key).to_vec());
        let is_newest = *last.borrow() != rule;
        last.replace(rule);
        let record = if is_newest { Some(ApprovalRuleRecord::decode(value)?) } else { None };
        let record = record.filter(|rule| rule.ended_at.is_none());
        Ok((row_key.to_vec(), record.map(|rule| (row_key.to_vec(), rule))))
    })
}

/// Returns a version of a rule. If `version` is `None`, returns the newest one, even if the rule has ended.
pub fn approval_rule(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    rule: &Name,
    version: Option<u32>,
) -> Result<Option<ApprovalRuleRecord>, ArchiveError> {
    if let Some(version) = version {
        return ApprovalRuleRecord::read(archive, (space, rule, version));
    }
    let newest = key::approval_rule(space, rule, u32::MAX);
    let rows = Rows::under(Table::ApprovalRules, key::rule_of(&newest), None);
    let first = rows.page(archive, 1, |_, value| Ok(((), Some(ApprovalRuleRecord::decode(value)?))))?;
    Ok(first.items.into_iter().next())
}

/// Returns the agents that `requester` must ask in a request under this rule, sorted by id. Returns the inner error if
/// such a request would be refused.
pub fn approvers_under(
    archive: &dyn Archive,
    genesis: &Genesis,
    rule: &ApprovalRuleRecord,
    requester: &AgentId,
) -> Result<Result<Vec<AgentId>, Refusal>, ArchiveError> {
    if rule.ended_at.is_some() {
        let reason = Reason::NoSuchRule(rule.rule.clone());
        return Ok(Err(Refusal::invalid("rule", reason)));
    }
    let has_committee = newest_committee(archive, genesis)?.is_some();
    let mut approvers = Vec::new();
    each_member(archive, rule.space.as_ref(), |agent| {
        if rule.asks(&agent, has_committee) && *requester != agent.id {
            approvers.push(agent.id);
        }
        Ok(())
    })?;
    Ok(check_enough(rule, approvers.len()).map(|()| approvers))
}

/// Returns the records of the agents that may override a rule. They contain the agents' keys.
pub fn overriders_of(archive: &dyn Archive, rule: &ApprovalRuleRecord) -> Result<Vec<AgentRecord>, ArchiveError> {
    let mut overriders = Vec::new();
    if rule.overriders.is_empty() {
        return Ok(overriders);
    }
    each_member(archive, rule.space.as_ref(), |agent| {
        if agent.is_in_any(&rule.overriders) && agent.can_approve() {
            overriders.extend(AgentRecord::read(archive, &agent.id)?);
        }
        Ok(())
    })?;
    Ok(overriders)
}

/// Calls `visit` for each agent of a space, sorted by id.
pub(super) fn each_member(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    mut visit: impl FnMut(AgentSummary) -> Result<(), ArchiveError>,
) -> Result<(), ArchiveError> {
    let from = space.map_or_else(Vec::new, |space| key::agent(&space.first_agent()));
    let to = space.and_then(|_| key::after_prefix(&from));
    AgentSummary::each(archive, &from, to.as_deref(), |_, agent| {
        let is_member = space.is_some() || space_of_agent(archive, &agent.id)?.is_none();
        if is_member { visit(agent) } else { Ok(()) }
    })
}

/// Lists overrides, sorted by the time of their signature, newest first. The list begins before the key `before`.
pub fn overrides(
    archive: &dyn Archive,
    before: Option<Vec<u8>>,
    limit: usize,
) -> Result<KeyedPage<OverrideRecord>, ArchiveError> {
    Rows::before(Table::Overrides, before).page(archive, limit, |row_key, value| {
        let row_key = row_key.to_vec();
        Ok((row_key.clone(), Some((row_key, OverrideRecord::decode(value)?))))
    })
}

/// Returns the space that an event concerns, or `None` for `default`.
pub fn space_of_event(archive: &dyn Archive, event: &EventKind) -> Result<Option<SpaceRecord>, ArchiveError> {
    RowOwner::of_event(archive, event)?.space(archive)
}
