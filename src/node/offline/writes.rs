//! Tells the writes in an audit log from the cluster's own housekeeping.

use std::collections::BTreeMap;

use aegis_ledger::{AuditEntry, LedgerTime};
use aegis_raft::restores_before;

/// A restore gives its own entries indexes among this many before the new incarnation.
pub(super) const RESTORE_ENTRIES_MAX: u64 = 1_000_000_000;

/// The kinds of the cluster's own entries whose loss gives nobody a right.
pub(super) const OWN_HISTORY: [&str; 19] = [
    "tick",
    "restored",
    "raise_level",
    "record_certificate",
    "report_cleaning",
    "compare_tables",
    "joint_key",
    "decrypt",
    "sign",
    "execution",
    "compensation",
    "closing",
    "post_quantum",
    "add_node",
    "promote_node",
    "move_node",
    "remove_node",
    "replace_voter",
    "record_node_role",
];

/// Returns true if somebody may have seen the effect of this entry, and would miss it. A restore makes its own entries again.
pub(super) fn is_write(entry: &AuditEntry) -> bool {
    let is_result = ["closing", "record_certificate"].contains(&entry.kind.as_str());
    let is_accepted = entry.outcome == "ok" && !OWN_HISTORY.contains(&entry.kind.as_str());
    let is_of_restore =
        restores_before(entry.index.0.saturating_add(RESTORE_ENTRIES_MAX)) > restores_before(entry.index.0);
    (is_result || is_accepted) && !is_of_restore
}

/// Writes of which only the audit log tells: by their kind and sender, the time of the first one and their number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct OtherWrites(BTreeMap<(String, String), (LedgerTime, u64)>);

impl OtherWrites {
    pub(super) fn add(&mut self, entry: &AuditEntry) {
        if is_write(entry) {
            self.0.entry((entry.kind.clone(), entry.principal.clone())).or_insert((entry.time, 0)).1 += 1;
        }
    }

    /// Both usually have the same writes, so their numbers are not added.
    pub(super) fn join(&mut self, other: Self) {
        for (key, (first, count)) in other.0 {
            let known = self.0.entry(key).or_insert((first, count));
            *known = (known.0.min(first), known.1.max(count));
        }
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|((kind, sender), (first, count))| match count {
            1 => format!("{kind} by {sender} at {}", first.rfc3339()),
            _ => format!("{kind} by {sender}, {count} times since {}", first.rfc3339()),
        })
    }
}
