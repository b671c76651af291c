//! Finds the changes after a snapshot in an export of the audit log.
//!
//! An export has only the digests of commands. So this module builds each command that could have revoked or removed
//! something in the snapshot, and looks for its digest. Other commands can only be listed.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use aegis_ledger::duties::AfterRestore;
use aegis_ledger::{
    AgentRecord, Archive, ArchiveError, AuditEntry, Command, CoreRecord, DelegationRecord, OperationSpec, ProposalNo,
    Record as _, Role,
};
use aegis_node::stopped::OWN_HISTORY;

use super::LaterChanges;
use super::rights::{dismiss, end_key, end_token, leave, lower_role, remove, revoke_delegation, valid_tokens};
use crate::restore::proposals::cancel;

/// The kinds of commands that change delegations.
const DELEGATING: [&str; 4] = ["delegate", "delegate_until", "revoke_delegation", "revoke_all"];

/// Returns false for unknown kinds, so that a restore lists the commands of later versions.
fn is_harmless(kind: &str) -> bool {
    OWN_HISTORY.contains(&kind)
        || OperationSpec::all().any(|it| it.kind == kind && it.after_restore == AfterRestore::Harmless)
}

/// Describes commands of which only the kind is known, with one line for each kind and sender.
pub(super) fn listed<'a>(entries: impl Iterator<Item = &'a AuditEntry>) -> Vec<String> {
    let mut groups = BTreeMap::new();
    for entry in entries {
        let group = groups.entry((&entry.kind, &entry.principal));
        let (first, count) = group.or_insert((entry, 0_u64));
        *count += 1;
        if entry.seq < first.seq {
            *first = entry;
        }
    }
    let mut groups: Vec<_> = groups.into_values().collect();
    groups.sort_by_key(|(first, _)| first.seq);
    let lines = groups.into_iter().map(|(first, count)| {
        let when = match count {
            1 => "at".to_owned(),
            _ => format!("{count} times since"),
        };
        format!(
            "{} by {} {when} {}: the audit log does not say what it changed",
            first.kind,
            first.principal,
            first.time.rfc3339()
        )
    });
    lines.collect()
}

/// Finds the commands in an export of the audit log that revoked or removed something in the snapshot. The digest of a
/// signed command also covers its signature, so it cannot be computed from the snapshot, and the export does not show
/// what the command changed.
pub(super) fn look_up(
    before: &dyn Archive,
    core: &CoreRecord,
    undecided: &[ProposalNo],
    entries: &[AuditEntry],
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let later = entries.iter().filter(|entry| {
        entry.seq >= core.audit_entries
            && entry.outcome == "ok"
            && !is_harmless(&entry.kind)
            && !DELEGATING.contains(&entry.kind.as_str())
    });
    let mut unknown: BTreeMap<Digest, &AuditEntry> = later.map(|entry| (entry.payload, entry)).collect();
    // An audit entry names the agent that changed a delegation, but not the delegation. So all delegations of that
    // agent are deleted, and the agent has to create the valid ones again.
    let changed = entries.iter().filter(|entry| {
        let kind = entry.kind.as_str();
        entry.seq >= core.audit_entries && entry.outcome == "ok" && DELEGATING.contains(&kind)
    });
    let changed: BTreeSet<_> = changed.map(|entry| entry.principal.as_str()).collect();
    DelegationRecord::each(before, &[], None, |key, delegation| {
        if changed.contains(delegation.from.as_str()) {
            found.rows.push(revoke_delegation(key.to_vec(), &delegation));
        }
        Ok(())
    })?;
    let mut was_carried_out = |command: &Command| unknown.remove(&command.digest()).is_some();
    let cancelled = undecided.iter().filter(|no| was_carried_out(&cancel(**no)));
    found.cancelled.extend(cancelled);
    let mut endings: Vec<_> = valid_tokens(before, core)?.into_iter().map(end_token).collect();
    endings.retain(|ending| was_carried_out(&ending.command));
    AgentRecord::each(before, &[], None, |_, agent| {
        if agent.standing.is_final() {
            return Ok(());
        }
        let id = &agent.id;
        let mut candidates = vec![remove(id), dismiss(id)];
        candidates.extend(agent.kids().map(|kid| end_key(id, kid)));
        candidates.extend(agent.groups.iter().map(|group| leave(id, group)));
        candidates.retain(|ending| was_carried_out(&ending.command));
        endings.append(&mut candidates);
        // The order of the changes is not known here, so the lowest role counts. The other changes are listed.
        let lowest = [Role::Reader, Role::Member, Role::Manager]
            .into_iter()
            .filter(|role| *role < agent.role)
            .map(|role| lower_role(id, agent.role, role))
            .find(|change| was_carried_out(&change.command));
        endings.extend(lowest);
        Ok(())
    })?;
    found.endings.extend(endings);
    found.left.extend(listed(unknown.into_values()));
    let later = entries.iter().filter(|entry| entry.seq >= core.audit_entries);
    let approved = later.filter(|it| it.kind == "closing" && it.outcome == "approved").count();
    if approved > 0 {
        found.left.push(format!(
            "votes approved {approved} proposals: the audit log does not say if they changed policies, deciders, signers \
             or the committee"
        ));
    }
    Ok(())
}
