//! Remembers which agents the latest log entries have changed. This is in the node's memory, and is not replicated.

use std::collections::{BTreeSet, VecDeque};

use aegis_ledger::{AgentId, Change, LogIndex, Table};
use aegis_locks::Mutex;

/// A directory that has missed more changes than this is read again.
const CHANGES_KEPT_MAX: usize = 20_000;

/// The agents that have changed lately. Whoever applies log entries records each one before a view can show it.
#[derive(Debug, Default)]
pub struct AgentChanges(Mutex<Option<RecentChanges>>);

/// All changes by the log entries after `after`, up to `until`.
#[derive(Debug)]
struct RecentChanges {
    after: LogIndex,
    until: LogIndex,
    agents: VecDeque<(LogIndex, AgentId)>,
}

impl AgentChanges {
    /// Records the changes of a log entry.
    pub fn record(&self, index: LogIndex, changes: &[Change]) {
        let rows = changes.iter().filter(|row| row.table == Table::Agents);
        let ids = rows.filter_map(|row| str::from_utf8(&row.key).ok()?.parse::<AgentId>().ok());
        let mut recent = self.0.lock();
        let recent = recent.get_or_insert_with(|| RecentChanges {
            after: LogIndex(index.0.saturating_sub(1)),
            until: index,
            agents: VecDeque::new(),
        });
        recent.until = index;
        recent.agents.extend(ids.map(|id| (index, id)));
        let surplus = recent.agents.len().saturating_sub(CHANGES_KEPT_MAX);
        if let Some((forgotten, _)) = recent.agents.drain(..surplus).next_back() {
            recent.after = forgotten;
        }
    }

    /// Forgets all changes, because a snapshot has replaced the tables.
    pub fn forget(&self) {
        *self.0.lock() = None;
    }

    /// Returns the agents with an id prefix that have changed between two log entries, and the entry up to which this is
    /// known. That is before `until` if the last entries have no command, or if a snapshot is just being installed.
    /// Returns `None` if some changes are forgotten.
    pub(super) fn between(
        &self,
        after: LogIndex,
        until: LogIndex,
        id_prefix: &str,
    ) -> Option<(BTreeSet<AgentId>, LogIndex)> {
        if until <= after {
            return Some((BTreeSet::new(), after));
        }
        let recent = self.0.lock();
        let recent = recent.as_ref().filter(|recent| recent.after <= after)?;
        let [first, end] = [after, until].map(|at| recent.agents.partition_point(|it| it.0 <= at));
        let ids = recent.agents.range(first..end).map(|(_, id)| id).filter(|id| id.as_str().starts_with(id_prefix));
        Some((ids.cloned().collect(), recent.until.clamp(after, until)))
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::key;

    use super::*;

    fn record(changes: &AgentChanges, index: u64, id: &str, times: usize) {
        let change = Change { table: Table::Agents, key: key::agent(&id.parse().unwrap()), value: None };
        changes.record(LogIndex(index), &vec![change; times]);
    }

    fn between(changes: &AgentChanges, after: u64, until: u64) -> Option<(String, u64)> {
        let (ids, known) = changes.between(LogIndex(after), LogIndex(until), "")?;
        Some((ids.iter().map(AgentId::as_str).collect(), known.0))
    }

    #[test]
    fn a_reader_gets_all_changes_or_learns_that_some_are_forgotten() {
        let changes = AgentChanges::default();
        for (index, id) in [(5, "a"), (6, "b"), (8, "c")] {
            record(&changes, index, id, 1);
        }
        assert_eq!(between(&changes, 4, 7), Some(("ab".to_owned(), 7)));
        assert_eq!(between(&changes, 6, 20), Some(("c".to_owned(), 8)));
        assert_eq!(between(&changes, 8, 5), Some((String::new(), 8)));
        assert_eq!(between(&changes, 3, 8), None);

        record(&changes, 9, "d", CHANGES_KEPT_MAX - 1);
        assert_eq!(between(&changes, 5, 9), None);
        assert_eq!(between(&changes, 6, 9), Some(("cd".to_owned(), 9)));

        changes.forget();
        assert_eq!(between(&changes, 9, 20), None);
        record(&changes, 21, "e", 1);
        assert_eq!(between(&changes, 9, 21), None);
        assert_eq!(between(&changes, 20, 21), Some(("e".to_owned(), 21)));
    }
}
