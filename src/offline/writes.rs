//! Describes the writes in an audit log.

use std::collections::BTreeMap;

use aegis_ledger::{AuditEntry, LedgerTime};
use aegis_node::stopped::is_write;

/// Writes of which only the audit log tells: by their kind and sender, the time of the first one and their number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct OtherWrites(BTreeMap<(String, String), (LedgerTime, u64)>);

impl OtherWrites {
    pub(crate) fn add(&mut self, entry: &AuditEntry) {
        if is_write(entry) {
            self.0.entry((entry.kind.clone(), entry.principal.clone())).or_insert((entry.time, 0)).1 += 1;
        }
    }

    /// Both usually have the same writes, so their numbers are not added.
    pub(crate) fn join(&mut self, other: Self) {
        for (key, (first, count)) in other.0 {
            let known = self.0.entry(key).or_insert((first, count));
            *known = (known.0.min(first), known.1.max(count));
        }
    }

    pub(crate) fn lines(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|((kind, sender), (first, count))| match count {
            1 => format!("{kind} by {sender} at {}", first.rfc3339()),
            _ => format!("{kind} by {sender}, {count} times since {}", first.rfc3339()),
        })
    }
}
