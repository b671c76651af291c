//! The newest versions of the rules for approvals.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::tables::{AgentSummary, Archive, ArchiveError, Record, Table, Transaction, key, record};
use crate::types::{LedgerTime, Name, Principal, SpaceId};

/// A version of a rule for approvals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApprovalRuleRecord {
    /// The space of the rule, or `None` for `default`.
    pub space: Option<SpaceId>,
    /// The rule's name.
    pub rule: Name,
    /// The version, from 1.
    pub version: u32,
    /// The groups whose members are asked.
    pub groups: Vec<Name>,
    /// The number of approvals that are needed.
    pub need: u32,
    /// If true, a single refusal ends a request.
    pub veto: bool,
    /// The groups whose members may override the rule.
    pub overriders: Vec<Name>,
    pub set_by: Principal,
    pub set_at: LedgerTime,
    /// The time at which the rule was ended, or `None` if requests can name it.
    pub ended_at: Option<LedgerTime>,
}

record!(ApprovalRuleRecord in ApprovalRules, "rule for approvals",
    key::approval_rule(space: Option<&'a SpaceId>, rule: &'a Name, version: u32));

impl ApprovalRuleRecord {
    /// Returns true if the rule asks an agent. In a cluster with a committee, only attested agents can vote.
    pub(crate) fn asks(&self, agent: &AgentSummary, has_committee: bool) -> bool {
        let may_vote = agent.is_attested || !has_committee;
        agent.is_in_any(&self.groups) && agent.can_approve() && may_vote
    }

    fn names(&self, group: &Name) -> bool {
        self.groups.contains(group) || self.overriders.contains(group)
    }
}

/// The newest version of each rule by space and name, including ended rules.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct ApprovalRules(BTreeMap<Option<SpaceId>, BTreeMap<Name, ApprovalRuleRecord>>);

impl ApprovalRules {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut all = Self::default();
        ApprovalRuleRecord::each(archive, &[], None, |_, record| {
            // The table is sorted with the newest version of each rule first.
            let of_space = all.0.entry(record.space.clone()).or_default();
            of_space.entry(record.rule.clone()).or_insert(record);
            Ok(())
        })?;
        Ok(all)
    }

    /// Returns the newest version of a rule, which may be ended.
    pub(crate) fn newest(&self, space: Option<&SpaceId>, rule: &Name) -> Option<&ApprovalRuleRecord> {
        self.0.get(&space.cloned())?.get(rule)
    }

    /// Returns the rules of a space, including ended ones.
    pub(crate) fn in_space(&self, space: Option<&SpaceId>) -> impl Iterator<Item = &ApprovalRuleRecord> {
        let of_space = self.0.get(&space.cloned());
        of_space.into_iter().flat_map(BTreeMap::values)
    }

    /// Returns a rule that names the group and is not ended.
    pub(crate) fn naming(&self, space: Option<&SpaceId>, group: &Name) -> Option<&ApprovalRuleRecord> {
        let mut rules = self.in_space(space);
        rules.find(|rule| rule.ended_at.is_none() && rule.names(group))
    }

    /// Deletes all versions of a space's rules.
    pub(crate) fn delete_all(&mut self, tx: &mut Transaction<'_>, space: &SpaceId) -> Result<(), ArchiveError> {
        let prefix = key::of_space(Some(space));
        for row_key in tx.rows(Table::ApprovalRules, &prefix, &prefix)?.into_keys() {
            tx.delete(Table::ApprovalRules, row_key);
        }
        self.0.remove(&Some(space.clone()));
        Ok(())
    }

    /// Stores a new version of a rule, or the same version with its end.
    pub(crate) fn keep(&mut self, tx: &mut Transaction<'_>, record: ApprovalRuleRecord) {
        tx.put((record.space.as_ref(), &record.rule, record.version), &record);
        let of_space = self.0.entry(record.space.clone()).or_default();
        of_space.insert(record.rule.clone(), record);
    }
}
