//! The invitations for which owners and managers may ask.
//!
//! Whoever asks for a link can use it. So these rules apply when an invitation is recorded, and again when it is used.

use std::ops::ControlFlow;

use aegis_crypto::claims::AgentType;

use super::record::{InvitationEnd, InvitationPurpose, InvitationsRecord, RecordedInvitation};
use crate::memory::{ApprovalRuleRecord, Ledger};
use crate::refusals::InvitationFault;
use crate::tables::{
    AgentSummary, ArchiveError, CommandError, ProposalRecord, Record as _, ScanOrder, Table, Transaction, key,
};
use crate::types::{AgentId, LedgerTime, ProposalNo, Role};

/// How long only the operator can give an agent a key after it has refused one, or has lost special rights. Otherwise an
/// owner could ask again until the agent is away, or take its rights for two days.
const OPERATOR_ONLY_S: u64 = 30 * 86_400;
/// How many of an agent's newest ballots are searched for an answer to a request for an approval.
const BALLOTS_SEARCHED_MAX: usize = 1_000;

impl Ledger {
    /// Fails unless whoever asked for the invitation may have it at present.
    pub(super) fn check_asker(
        &self,
        tx: &Transaction<'_>,
        record: &InvitationsRecord,
        invitation: &RecordedInvitation,
    ) -> Result<(), CommandError> {
        let Some(asker) = &invitation.asked_by else {
            return Ok(());
        };
        let own_space = self.spaces.space_of(asker).map(|space| &space.id);
        let is_here = own_space.is_some() && own_space == record.space.as_ref();
        let asker = self.agents.get(asker).filter(|asker| is_here && asker.standing.may_vote());
        let role = asker.map_or(Role::Reader, |asker| asker.role);
        if role < Role::Manager {
            return Err(InvitationFault::NotAManager.into());
        }
        if invitation.role != Role::Member {
            return Err(InvitationFault::RoleByOperator.into());
        }
        let adds_key = invitation.purpose == InvitationPurpose::Key;
        if role < Role::Owner && (adds_key || invitation.weight != 1) {
            return Err(InvitationFault::NotAnOwner.into());
        }
        let is_recent = |time: LedgerTime| tx.time < time.plus_s(OPERATOR_ONLY_S);
        if self.has_special_rights(tx, &record.agent)? || record.had_special_rights_at.is_some_and(is_recent) {
            return Err(InvitationFault::SpecialRights.into());
        }
        let earlier = record.invitations.iter();
        let mut refusals = earlier.filter_map(|earlier| earlier.ended_as(InvitationEnd::Refused));
        if refusals.any(is_recent) { Err(InvitationFault::RefusedLately.into()) } else { Ok(()) }
    }

    /// Remembers that an agent has special rights. Called before a change that can take them away.
    pub(crate) fn note_special_rights(&self, tx: &mut Transaction<'_>, id: &AgentId) -> Result<(), ArchiveError> {
        if self.core.level.records_invitations()
            && self.spaces.space_of(id).is_some()
            && self.has_special_rights(tx, id)?
        {
            let mut record = self.invitations_of(tx, id)?;
            record.had_special_rights_at = Some(tx.time);
            tx.put(id, &record);
        }
        Ok(())
    }

    /// Returns true if the agent's key can do more than a member's. Deciders are in the space `default`, for which
    /// nobody can ask.
    fn has_special_rights(&self, tx: &Transaction<'_>, id: &AgentId) -> Result<bool, ArchiveError> {
        let present = self.policies.iter().map(|(record, _)| &record.policy);
        let frozen = self.agenda.records().filter_map(|open| open.frozen.as_ref());
        let mut policies = present.chain(frozen.map(|frozen| &frozen.policy));
        if policies.any(|policy| policy.reviewers.contains(id) || policy.arbiter.as_ref() == Some(id)) {
            return Ok(true);
        }
        let Some(agent) = self.agents.get(id) else {
            return Ok(false);
        };
        Ok(agent.role == Role::Owner
            || agent.is_operator
            || agent.agent_type != AgentType::Human
            || self.is_approver(tx, agent)?
            || has_answered_approval(tx, id)?)
    }

    /// Returns true if a request for an approval asks the agent, or a rule names one of its groups. Former versions of
    /// rules count too, since owners can change rules.
    fn is_approver(&self, tx: &Transaction<'_>, agent: &AgentSummary) -> Result<bool, ArchiveError> {
        for open in self.agenda.records() {
            let is_approval = open.frozen.as_ref().is_some_and(|frozen| frozen.is_approval());
            if is_approval && tx.elector_index(open, &agent.id)?.is_ok() {
                return Ok(true);
            }
        }
        let space = key::of_space(self.spaces.space_of(&agent.id).map(|space| &space.id));
        let (end, mut is_named) = (key::after_prefix(&space), false);
        ApprovalRuleRecord::each(tx.before, &space, end.as_deref(), |_, rule| {
            is_named |= agent.is_in_any(&rule.groups) || agent.is_in_any(&rule.overriders);
            Ok(())
        })?;
        Ok(is_named)
    }
}

/// Requesters can name approvers without a rule. Between two requests, only their ballots show who they are.
fn has_answered_approval(tx: &Transaction<'_>, id: &AgentId) -> Result<bool, ArchiveError> {
    let (prefix, mut proposals) = (key::voter(id), Vec::new());
    let end = key::after_prefix(&prefix);
    let mut visit = |row_key: &[u8], _: &[u8]| {
        let number = row_key.get(prefix.len()..).and_then(<[u8]>::first_chunk);
        proposals.extend(number.map(|bytes| ProposalNo(u64::from_be_bytes(*bytes))));
        if proposals.len() < BALLOTS_SEARCHED_MAX { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    };
    let (table, order) = (Table::VotesByVoter, ScanOrder::Descending);
    tx.before.scan(table, &prefix, end.as_deref(), order, &mut visit)?;
    for no in proposals {
        let record = tx.read::<ProposalRecord>(no)?;
        let frozen = record.and_then(|record| record.frozen);
        if frozen.is_some_and(|frozen| frozen.is_approval()) {
            return Ok(true);
        }
    }
    Ok(false)
}
