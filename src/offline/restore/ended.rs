//! Finds what was revoked or removed after a snapshot was made: tokens, keys, agents, roles, memberships of groups,
//! delegations, invitations and proposals.
//!
//! A restored cluster does not know these changes, so a revoked token would be valid again, and a lost phone could vote
//! again. They are found by comparing the snapshot with newer data. A newer state shows all of them. An export of the
//! audit log has only the digests of commands. So this module builds each command that could have revoked or removed
//! something in the snapshot, and looks for its digest in the export.

mod cancellations;
mod invitations;

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_crypto::{Digest, Kid};
use aegis_ledger::acts::{DismissOperator, EndKey, GrantRole, LeaveGroup};
use aegis_ledger::{
    Act, AgentId, AgentRecord, Archive, ArchiveError, AuditEntry, Command, CoreRecord,
    DelegationRecord, ErasureNo, ErasureRecord, InvitationsRecord, Name, Ordered, ProposalNo,
    ProposalRecord, Record, Role, Standing, Table, TokenNo, TokenRecord,
};
use aegis_storage::{BadSnapshot, SnapshotReader, Store, StoreOptions};
use anyhow::{Context as _, Result, bail, ensure};

use super::proposals::{cancel, is_cancelled};
pub(super) use cancellations::cancellations;
use invitations::compare_invitations;

/// A token, key, agent, role, membership or proposal that was revoked or removed after the snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EndedRight {
    /// A description for people, such as "token tok_2".
    pub(super) what: String,
    /// The command that repeats this change in the restored cluster.
    pub(super) command: Command,
}

/// A delegation that was revoked, or given to somebody else, after the snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RevokedDelegation {
    /// A description for people.
    pub(super) what: String,
    /// The delegation's key in the table of delegations.
    pub(super) key: Vec<u8>,
}

impl RevokedDelegation {
    fn new(key: &[u8], delegation: &DelegationRecord) -> Self {
        let DelegationRecord {
            from, scope, to, ..
        } = delegation;
        Self {
            what: format!("delegation ({scope}) of {from} to {to}"),
            key: key.to_vec(),
        }
    }
}

/// The changes that were found after the snapshot.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct LaterChanges {
    /// Delegations that were revoked or given to somebody else.
    pub(super) taken_back: Vec<RevokedDelegation>,
    /// Changes that can be repeated with a command.
    pub(super) endings: Vec<EndedRight>,
    pub(super) cancelled: BTreeSet<ProposalNo>,
    /// Changes that an operator has to repeat by hand, described for people.
    pub(super) left: Vec<String>,
}

/// Data from after the snapshot.
pub(super) enum NewerData {
    /// A later state: a node's data folder or a snapshot.
    State(Box<ComparedState>),
    /// An export of the audit log.
    Audit(Vec<AuditEntry>),
}

/// The parts of a newer state that are compared with the snapshot.
#[derive(Default)]
pub(super) struct ComparedState {
    agents: BTreeMap<AgentId, AgentRecord>,
    ended_tokens: BTreeSet<TokenNo>,
    /// The agents to whom votes are delegated, by the keys of the delegations.
    delegates: BTreeMap<Vec<u8>, AgentId>,
    invitations: Vec<InvitationsRecord>,
    cancelled: BTreeSet<ProposalNo>,
    /// Hashes of the audit entries, in order.
    audit: Vec<Digest>,
    /// Orders to erase texts.
    erased: Vec<(ErasureNo, ErasureRecord)>,
    core: CoreRecord,
}

impl ComparedState {
    fn take(&mut self, table: Table, key: &[u8], value: &[u8]) -> Result<(), ArchiveError> {
        match table {
            Table::Agents => {
                let agent = AgentRecord::decode(value)?;
                self.agents.insert(agent.id.clone(), agent);
            }
            Table::Tokens => {
                let token = TokenRecord::decode(value)?;
                if token.revoked_at.is_some() {
                    self.ended_tokens.insert(TokenNo(number(key)?));
                }
            }
            Table::Delegations => {
                let delegation = DelegationRecord::decode(value)?;
                self.delegates.insert(key.to_vec(), delegation.to);
            }
            Table::Invitations => self.invitations.push(InvitationsRecord::decode(value)?),
            Table::Proposals => {
                let proposal = ProposalRecord::decode(value)?;
                if is_cancelled(&proposal) {
                    self.cancelled.insert(proposal.no);
                }
            }
            Table::Audit => self.audit.push(AuditEntry::decode(value)?.hash),
            Table::Erasures => {
                let order = ErasureRecord::decode(value)?;
                self.erased.push((ErasureNo(number(key)?), order));
            }
            Table::Core => self.core = CoreRecord::decode(value)?,
            _ => {}
        }
        Ok(())
    }
}

/// Returns the number that is the key of a row.
fn number(key: &[u8]) -> Result<u64, ArchiveError> {
    let bytes = <[u8; 8]>::try_from(key).map_err(|_| ArchiveError {
        reason: "a table has a key of a wrong length".to_owned(),
    })?;
    Ok(u64::from_be_bytes(bytes))
}

/// Returns the data folder, whether the operator has named it or the node's folder around it.
pub(super) fn store_folder(path: &Path) -> PathBuf {
    let inner = path.join("store");
    if inner.is_dir() { inner } else { path.into() }
}

impl NewerData {
    /// Reads the data folder of a stopped node, a snapshot, or an export of the audit log.
    pub(super) fn read(path: &Path) -> Result<Self> {
        if path.is_dir() {
            let dir = store_folder(path);
            return Self::of_folder(&dir)
                .with_context(|| format!("cannot read the data folder {}", dir.display()));
        }
        let open = || File::open(path).with_context(|| format!("cannot read {}", path.display()));
        match SnapshotReader::new(open()?) {
            Ok(reader) => Self::of_snapshot(reader)
                .with_context(|| format!("{} is not a complete snapshot", path.display())),
            Err(error)
                if let Some(advice) = crate::offline::packing::how_to_unpack(path, &error) =>
            {
                Err(anyhow::Error::msg(advice))
            }
            Err(BadSnapshot::Magic { .. } | BadSnapshot::Truncated { .. }) => {
                Self::of_export(BufReader::new(open()?)).with_context(|| {
                    format!(
                        "{} is neither a snapshot nor an export of the audit log",
                        path.display()
                    )
                })
            }
            Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
        }
    }

    fn of_folder(dir: &Path) -> Result<Self> {
        let options = StoreOptions {
            // If the folder is damaged, this command fails with an error. No node runs here that would have to stop.
            on_fatal: Arc::new(|_| {}),
            ballast_bytes: 0,
            ..StoreOptions::default()
        };
        let store = Store::open(dir, &options)?;
        let (view, mut state) = (store.view(), ComparedState::default());
        for table in [
            Table::Core,
            Table::Erasures,
            Table::Agents,
            Table::Tokens,
            Table::Delegations,
            Table::Invitations,
            Table::Proposals,
            Table::Audit,
        ] {
            let mut taken = Ok(());
            view.scan(
                table,
                &[],
                None,
                aegis_ledger::ScanOrder::Ascending,
                &mut |key, value| {
                    taken = state.take(table, key, value);
                    match taken {
                        Ok(()) => std::ops::ControlFlow::Continue(()),
                        Err(_) => std::ops::ControlFlow::Break(()),
                    }
                },
            )?;
            taken?;
        }
        Ok(Self::State(Box::new(state)))
    }

    fn of_snapshot(reader: SnapshotReader<File>) -> Result<Self> {
        let mut state = ComparedState::default();
        reader.read::<anyhow::Error>(|chunk| {
            for record in chunk.records() {
                state.take(record.table, record.key, record.value)?;
            }
            Ok(())
        })?;
        Ok(Self::State(Box::new(state)))
    }

    fn of_export(lines: impl BufRead) -> Result<Self> {
        let entries = aegis_cli::read_audit_export(lines)?;
        ensure!(!entries.is_empty(), "the export of the audit log is empty");
        Ok(Self::Audit(entries))
    }

    /// The greatest number that a proposal or a token has, as far as this data shows it.
    pub(super) fn greatest_number(&self) -> u64 {
        match self {
            Self::State(state) => state.core.proposals.max(state.core.tokens),
            Self::Audit(_) => 0,
        }
    }

    /// How often the cluster was restored, as far as this data shows it.
    pub(super) fn restores(&self) -> u64 {
        match self {
            Self::State(state) => state.core.restores.into(),
            Self::Audit(_) => 0,
        }
    }

    /// Returns the orders to erase texts, as far as this data shows them.
    pub(super) fn erased(&self) -> &[(ErasureNo, ErasureRecord)] {
        match self {
            Self::State(state) => &state.erased,
            Self::Audit(_) => &[],
        }
    }

    /// The hash of an audit entry; `None` if this data does not have the entry.
    fn audit_hash(&self, seq: u64) -> Option<Digest> {
        match self {
            Self::State(state) => state.audit.get(usize::try_from(seq).ok()?).copied(),
            Self::Audit(entries) => {
                let entry = entries.iter().find(|entry| entry.seq == seq)?;
                Some(entry.hash)
            }
        }
    }

    /// Returns the changes after the snapshot `before` that revoked or removed something, such as a token or an agent.
    /// `undecided` are the proposals that can be cancelled in the snapshot.
    pub(super) fn ended_since(
        &self,
        before: &dyn Archive,
        core: &CoreRecord,
        undecided: &[ProposalNo],
    ) -> Result<LaterChanges> {
        if let Some(last) = core.audit_entries.checked_sub(1)
            && self.audit_hash(last) != Some(core.audit_head)
        {
            bail!(
                "it does not continue the history of the snapshot: it is older, or of another cluster"
            );
        }
        let mut found = LaterChanges::default();
        match self {
            Self::State(state) => state.compare(before, core, &mut found)?,
            Self::Audit(entries) => look_up(before, core, undecided, entries, &mut found)?,
        }
        Ok(found)
    }
}

fn end_key(agent: &AgentId, kid: Kid) -> EndedRight {
    let act = EndKey {
        agent: agent.clone(),
        kid,
    };
    EndedRight {
        what: format!("key {kid} of {agent}"),
        command: Command::Act(act.into()),
    }
}

fn end_token(token: TokenNo) -> EndedRight {
    EndedRight {
        what: format!("token {token}"),
        command: Command::RevokeToken { token },
    }
}

fn remove(agent: &AgentId) -> EndedRight {
    EndedRight {
        what: format!("agent {agent}"),
        command: Command::RemoveAgent {
            agent: agent.clone(),
        },
    }
}

fn lower_role(agent: &AgentId, from: Role, to: Role) -> EndedRight {
    let act = GrantRole {
        agent: agent.clone(),
        role: to,
    };
    EndedRight {
        what: format!(
            "role {} of {agent}, who is {} now",
            from.as_str(),
            to.as_str()
        ),
        command: Command::Act(act.into()),
    }
}

fn dismiss(agent: &AgentId) -> EndedRight {
    let act = DismissOperator {
        agent: agent.clone(),
    };
    EndedRight {
        what: format!("role operator of {agent}"),
        command: Command::Act(act.into()),
    }
}

fn leave(agent: &AgentId, group: &Name) -> EndedRight {
    let act = LeaveGroup {
        agent: agent.clone(),
        group: group.clone(),
    };
    EndedRight {
        what: format!("membership of {agent} in the group {group}"),
        command: Command::Act(act.into()),
    }
}

/// Calls `take` for each token that is valid in this state.
fn valid_tokens(
    archive: &dyn Archive,
    core: &CoreRecord,
    mut take: impl FnMut(TokenNo),
) -> Result<(), ArchiveError> {
    TokenRecord::each(archive, &[], None, |key, token| {
        if token.is_valid_at(core.time) {
            take(TokenNo(number(key)?));
        }
        Ok(())
    })
}

/// Calls `take` for each agent that is still a member in this state.
fn present_agents(
    archive: &dyn Archive,
    mut take: impl FnMut(AgentRecord),
) -> Result<(), ArchiveError> {
    AgentRecord::each(archive, &[], None, |_, agent| {
        if !agent.standing.is_final() {
            take(agent);
        }
        Ok(())
    })
}

impl ComparedState {
    fn compare(
        &self,
        before: &dyn Archive,
        core: &CoreRecord,
        found: &mut LaterChanges,
    ) -> Result<(), ArchiveError> {
        valid_tokens(before, core, |token| {
            if self.ended_tokens.contains(&token) {
                found.endings.push(end_token(token));
            }
        })?;
        DelegationRecord::each(before, &[], None, |key, delegation| {
            if self.delegates.get(key) != Some(&delegation.to) {
                found
                    .taken_back
                    .push(RevokedDelegation::new(key, &delegation));
            }
            Ok(())
        })?;
        found.cancelled.clone_from(&self.cancelled);
        for after in &self.invitations {
            let agent = self.agents.get(&after.agent);
            let is_removed = agent.is_some_and(|agent| agent.standing.is_final());
            compare_invitations(before, core.level, after, is_removed, found)?;
        }
        present_agents(before, |agent| {
            if let Some(after) = self.agents.get(&agent.id) {
                compare_agent(&agent, after, found);
            }
        })
    }
}

fn compare_agent(before: &AgentRecord, after: &AgentRecord, found: &mut LaterChanges) {
    let id = &before.id;
    if after.standing.is_final() {
        found.endings.push(remove(id));
        return;
    }
    if is_limited(after.standing) && before.standing != after.standing {
        found.left.push(format!(
            "{id} was {} by a decision: propose that again",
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
    found
        .endings
        .extend(ended.into_iter().map(|kid| end_key(id, kid)));
    if after.role < before.role {
        found.endings.push(lower_role(id, before.role, after.role));
    }
    if before.is_operator && !after.is_operator {
        found.endings.push(dismiss(id));
    }
    let left = before.groups.difference(&after.groups);
    found.endings.extend(left.map(|group| leave(id, group)));
}

const fn is_limited(standing: Standing) -> bool {
    matches!(
        standing,
        Standing::Restricted | Standing::Quarantined | Standing::Escalated
    )
}

/// The kinds of commands that end something, as named in audit entries.
const KINDS: [&str; 9] = [
    "revoke_token",
    "remove_agent",
    "end_key",
    "replace_key",
    "grant_role",
    "dismiss_operator",
    "leave_group",
    "revoke_invitation",
    "cancel",
];

/// The kinds of commands that change delegations.
const DELEGATING: [&str; 3] = ["delegate", "revoke_delegation", "revoke_all"];

/// Finds the commands in an export of the audit log that revoked or removed something in the snapshot. The digest of a
/// signed command also covers its signature, so it cannot be computed from the snapshot, and the export does not show
/// what the command changed.
fn look_up(
    before: &dyn Archive,
    core: &CoreRecord,
    undecided: &[ProposalNo],
    entries: &[AuditEntry],
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let later = entries.iter().filter(|entry| {
        entry.seq >= core.audit_entries
            && entry.outcome == "ok"
            && KINDS.contains(&entry.kind.as_str())
    });
    let mut unknown: BTreeMap<Digest, &AuditEntry> =
        later.map(|entry| (entry.payload, entry)).collect();
    // An audit entry names the agent that changed a delegation, but not the delegation. So all delegations of that
    // agent are deleted, and the agent has to create the valid ones again.
    let changed = entries.iter().filter(|entry| {
        let kind = entry.kind.as_str();
        entry.seq >= core.audit_entries && entry.outcome == "ok" && DELEGATING.contains(&kind)
    });
    let changed: BTreeSet<_> = changed.map(|entry| entry.principal.as_str()).collect();
    DelegationRecord::each(before, &[], None, |key, delegation| {
        if changed.contains(delegation.from.as_str()) {
            found
                .taken_back
                .push(RevokedDelegation::new(key, &delegation));
        }
        Ok(())
    })?;
    let mut was_carried_out = |command: &Command| unknown.remove(&command.digest()).is_some();
    let cancelled = undecided.iter().filter(|no| was_carried_out(&cancel(**no)));
    found.cancelled.extend(cancelled);
    let mut endings = Vec::new();
    valid_tokens(before, core, |token| endings.push(end_token(token)))?;
    endings.retain(|ending| was_carried_out(&ending.command));
    present_agents(before, |agent| {
        let id = &agent.id;
        let mut candidates = vec![remove(id), dismiss(id)];
        candidates.extend(agent.kids().map(|kid| end_key(id, kid)));
        candidates.extend(agent.groups.iter().map(|group| leave(id, group)));
        candidates.retain(|ending| was_carried_out(&ending.command));
        endings.append(&mut candidates);
        for role in [Role::Reader, Role::Member, Role::Manager, Role::Owner] {
            let change = lower_role(id, agent.role, role);
            if was_carried_out(&change.command) && role < agent.role {
                endings.push(change);
            }
        }
    })?;
    found.endings.extend(endings);
    let mut unknown: Vec<_> = unknown.into_values().collect();
    unknown.sort_by_key(|entry| entry.seq);
    found.left.extend(unknown.into_iter().map(|entry| {
        format!(
            "{} by {} at {}: the audit log does not say what it changed",
            entry.kind,
            entry.principal,
            entry.time.rfc3339()
        )
    }));
    Ok(())
}

/// Returns the signed command with the same effect as an unsigned one, if there is one.
pub(super) fn order_of(command: &Command) -> Option<Ordered> {
    match command {
        Command::RemoveAgent { agent } => Some(Ordered::RemoveAgent {
            agent: agent.clone(),
        }),
        &Command::Step { proposal, step } => Some(Ordered::Step { proposal, step }),
        Command::Act(act) => Some(Ordered::Act(Act::clone(act))),
        _ => None,
    }
}
