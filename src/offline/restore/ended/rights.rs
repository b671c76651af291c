//! Compares the rights of people: tokens, keys, agents, roles, groups and delegations.

use std::collections::BTreeSet;

use aegis_answers::quoted;
use aegis_crypto::Kid;
use aegis_ledger::acts::RevokeRequest;
use aegis_ledger::acts::{DismissOperator, EndKey, GrantRole, LeaveGroup};
use aegis_ledger::{
    AgentId, AgentRecord, AgentSummary, Archive, ArchiveError, Change, Command, CoreRecord, DelegationRecord,
    InvitationsRecord, LedgerTime, Name, OrderSeqRecord, Record, Role, Standing, TokenNo, TokenRecord, key, query,
};
use aegis_ledger::{ProposalNo, Table};

use super::invitations::compare_invitations;
use super::tables::{RowPair, States, rows};
use super::{EndedRight, LaterChanges, RepeatedRow, number};

/// A time after every waiting period. A key that cannot decide even then was refused.
const FAR_FUTURE: LedgerTime = LedgerTime(u64::MAX - 1);

pub(super) fn compare(states: States<'_>, core: &CoreRecord, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let States { before, after } = states;
    for token in valid_tokens(before, core)? {
        let later = TokenRecord::read(after, token)?;
        if later.is_some_and(|later| later.revoked_at.is_some()) {
            found.endings.push(end_token(token));
        }
    }
    for RowPair { key, before, after } in states.changed::<DelegationRecord>()? {
        let Some(before) = before else { continue };
        let Some(after) = after.filter(|after| after.to == before.to) else {
            found.rows.push(revoke_delegation(key, &before));
            continue;
        };
        let is_earlier = |end: &_| before.until.is_none_or(|old| *end < old);
        if let Some(end) = after.until.filter(is_earlier) {
            found.rows.push(end_delegation(key, before, end));
        }
    }

    for key in rows(after, Table::RevokedRequests)?.into_keys() {
        let proposal = ProposalNo(number(&key)?);
        if proposal.0 > core.proposals || query::is_revoked(before, proposal)? {
            continue;
        }
        let what = format!("request {proposal}, which was revoked");
        found.repeat(what, RevokeRequest { proposal });
    }

    InvitationsRecord::each(after, &[], None, |_, later| {
        let agent = query::agent(after, &later.agent)?;
        let is_removed = agent.is_some_and(|agent| agent.standing.is_final());
        compare_invitations(before, &later, is_removed, found)
    })?;
    let mut reported = 0_u64;
    for RowPair { before, after, .. } in states.changed::<AgentRecord>()? {
        match (before, after) {
            (Some(before), Some(after)) if !before.standing.is_final() => {
                reported += u64::from((&before.report, &before.stake) != (&after.report, &after.stake));
                compare_agent(&before, &after, found);
            }
            (None, Some(after)) if after.standing.is_final() && after.attestation.is_some() => {
                found.left.push(format!(
                    "{} has joined and was removed, but its attestation works again; if it returns: aegis agent remove {0}",
                    after.id
                ));
            }
            _ => {}
        }
    }
    if reported > 0 {
        let what = format!("the voting power of {reported} agents has changed; ask their oracles to report again");
        found.left.push(what);
    }
    for RowPair { key, after, .. } in states.changed::<OrderSeqRecord>()? {
        found.used_seqs.extend(after.map(|after| (key, after.seq)));
    }
    Ok(())
}

fn delegation_name(DelegationRecord { from, scope, to, .. }: &DelegationRecord) -> String {
    format!("delegation ({scope}) of {from} to {to}")
}

pub(super) fn revoke_delegation(key: Vec<u8>, delegation: &DelegationRecord) -> RepeatedRow {
    RepeatedRow {
        what: delegation_name(delegation),
        change: Change { table: DelegationRecord::TABLE, key, value: None },
    }
}

fn end_delegation(key: Vec<u8>, mut delegation: DelegationRecord, end: LedgerTime) -> RepeatedRow {
    delegation.until = Some(end);
    let name = delegation_name(&delegation);
    RepeatedRow { what: format!("{name}, which ends at {}", end.rfc3339()), change: delegation.put_row(key) }
}

pub(super) fn end_key(agent: &AgentId, kid: Kid) -> EndedRight {
    let act = EndKey { agent: agent.clone(), kid };
    EndedRight { what: format!("key {kid} of {agent}"), command: Command::Act(act.into()) }
}

pub(super) fn end_token(token: TokenNo) -> EndedRight {
    EndedRight { what: format!("token {token}"), command: Command::RevokeToken { token } }
}

pub(super) fn remove(agent: &AgentId) -> EndedRight {
    EndedRight { what: format!("agent {agent}"), command: Command::RemoveAgent { agent: agent.clone() } }
}

pub(super) fn lower_role(agent: &AgentId, from: Role, to: Role) -> EndedRight {
    let act = GrantRole { agent: agent.clone(), role: to };
    EndedRight {
        what: format!("role {} of {agent}, who is {} now", from.as_str(), to.as_str()),
        command: Command::Act(act.into()),
    }
}

pub(super) fn dismiss(agent: &AgentId) -> EndedRight {
    let act = DismissOperator { agent: agent.clone() };
    EndedRight { what: format!("role operator of {agent}"), command: Command::Act(act.into()) }
}

pub(super) fn leave(agent: &AgentId, group: &Name) -> EndedRight {
    let act = LeaveGroup { agent: agent.clone(), group: group.clone() };
    EndedRight { what: format!("membership of {agent} in the group {group}"), command: Command::Act(act.into()) }
}

/// Returns the rows with which an agent is no longer in a group. Only an owner can give this command if a rule for
/// approvals names the group.
pub(in crate::restore) fn without_group(archive: &dyn Archive, act: &LeaveGroup) -> Result<Vec<Change>, ArchiveError> {
    let (key, mut changes) = (key::agent(&act.agent), Vec::new());
    if let Some(mut agent) = AgentRecord::read_row(archive, &key)? {
        agent.groups.remove(&act.group);
        if archive.get(AgentSummary::TABLE, &key)?.is_some() {
            changes.push(AgentSummary::from(&agent).put_row(key.clone()));
        }
        changes.push(agent.put_row(key));
    }
    Ok(changes)
}

pub(super) fn valid_tokens(archive: &dyn Archive, core: &CoreRecord) -> Result<Vec<TokenNo>, ArchiveError> {
    let mut valid = Vec::new();
    TokenRecord::each(archive, &[], None, |key, token| {
        if token.is_valid_at(core.time) {
            valid.push(TokenNo(number(key)?));
        }
        Ok(())
    })?;
    Ok(valid)
}

fn compare_agent(before: &AgentRecord, after: &AgentRecord, found: &mut LaterChanges) {
    let id = &before.id;
    if after.standing.is_final() {
        found.endings.push(remove(id));
        return;
    }
    name_grants(before, after, found);
    if before.name != after.name {
        let name = quoted(&after.name);
        found.left.push(format!("{id} was renamed: aegis agent rename {id} {name}"));
    }
    if is_limited(after.standing) && before.standing != after.standing {
        found.left.push(format!(
            "{id} was {} by a decision: aegis propose --type emergency_action --help",
            after.standing.as_str()
        ));
    }
    let kept: BTreeSet<Kid> = after.kids().collect();
    let mut ended: Vec<Kid> = before.kids().filter(|kid| !kept.contains(kid)).collect();
    if ended.len() == before.kids().count() {
        // An agent must always have a key. So its old main key cannot be removed, but only be replaced by its newest
        // main key.
        ended.retain(|kid| *kid != before.kid);
        found.endings.push(EndedRight {
            what: format!("key {} of {id}, which has {} now", before.kid, after.kid),
            command: Command::ReplaceKey {
                agent: id.clone(),
                key: after.key,
                attestation: after.attestation.clone(),
                proof: after.proof.clone(),
            },
        });
    }
    let refused = |agent: &AgentRecord, kid: &Kid| !agent.can_decide_with(kid, FAR_FUTURE);
    let newly_refused = |kid: &Kid| kept.contains(kid) && refused(after, kid) && !refused(before, kid);
    // Only the agent can refuse a key, so the restore revokes it, unless the agent has no other.
    for kid in before.kids().filter(newly_refused) {
        if before.kids().count() > ended.len() + 1 {
            ended.push(kid)
        } else {
            found.left.push(format!(
            "{id} has refused its only key, which somebody else added; it repeats that: aegis agent refuse-key {id} {kid}"
        ))
        }
    }
    found.endings.extend(ended.into_iter().map(|kid| end_key(id, kid)));
    if after.role < before.role {
        found.endings.push(lower_role(id, before.role, after.role));
    }
    if before.is_operator && !after.is_operator {
        found.endings.push(dismiss(id));
    }
    let left = before.groups.difference(&after.groups);
    found.endings.extend(left.map(|group| leave(id, group)));
}

/// Names the rights that an agent got after the snapshot. A restore gives no right by itself.
fn name_grants(before: &AgentRecord, after: &AgentRecord, found: &mut LaterChanges) {
    let id = &before.id;
    if after.role > before.role {
        let role = after.role;
        found.left.push(format!("{id} became {role}: aegis space role {id} {role}"));
    }
    if after.is_operator && !before.is_operator {
        found.left.push(format!("{id} became an operator: aegis agent appoint-operator {id}"));
    }
    for group in after.groups.difference(&before.groups) {
        found.left.push(format!("{id} joined the group {group}: aegis space group {group} {id}"));
    }
    if is_limited(before.standing) && !is_limited(after.standing) {
        found.left.push(format!("{id} was released by a decision: aegis propose --type emergency_action --help"));
    }
    let is_known = |kid: &Kid| before.retired.contains(kid) || before.kids().any(|known| known == *kid);
    for kid in after.retired.iter().filter(|kid| !is_known(kid)) {
        found.left.push(format!(
            "key {kid} of {id} was added and revoked, but its attestation works again; if it returns: aegis agent \
             end-key {id} {kid}"
        ));
    }
}

const fn is_limited(standing: Standing) -> bool {
    matches!(standing, Standing::Restricted | Standing::Quarantined | Standing::Escalated)
}
