//! Tells the writes in an audit log from the cluster's own housekeeping.

use aegis_ledger::AuditEntry;
use aegis_raft::restores_before;

/// A restore gives its own entries indexes among this many before the new incarnation.
pub const RESTORE_ENTRIES_MAX: u64 = 1_000_000_000;

/// The kinds of the cluster's own entries whose loss gives nobody a right.
pub const OWN_HISTORY: [&str; 19] = [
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
pub fn is_write(entry: &AuditEntry) -> bool {
    let is_result = ["closing", "record_certificate"].contains(&entry.kind.as_str());
    let is_accepted = entry.outcome == "ok" && !OWN_HISTORY.contains(&entry.kind.as_str());
    let is_of_restore =
        restores_before(entry.index.0.saturating_add(RESTORE_ENTRIES_MAX)) > restores_before(entry.index.0);
    (is_result || is_accepted) && !is_of_restore
}
