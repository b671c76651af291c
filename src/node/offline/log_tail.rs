//! Applies the entries that a stopped node has in its log, but not in its tables. They may have been acknowledged.

use aegis_ledger::{
    Archive, AuditEntry, Command, Entry, Genesis, Ledger, LedgerTime, Level, LogIndex, Record as _, query,
};
use aegis_raft::{CommittedEntry, Overlay, PendingChanges, ReplayedLog, replay_log};
use aegis_storage::{Applied, StoreView};
use anyhow::Result;
use serde::{Deserialize, Serialize};

use super::testimony::HistoryMark;
use super::writes::OtherWrites;

/// The effect of the log's tail, in memory.
pub(super) struct LogTail<'v> {
    view: &'v StoreView,
    changes: PendingChanges,
    pub(super) reached: ReplayedLog,
}

/// The state of a data folder after its log has been applied.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogEnd {
    pub index: u64,
    pub term: u64,
    /// The last entry of the audit log.
    pub head: Option<HistoryMark>,
    /// The writes that only the log has, described for people.
    pub writes: Vec<String>,
}

impl<'v> LogTail<'v> {
    /// Without the genesis document of the folder's cluster, no command is applied.
    pub(super) fn apply(
        view: &'v StoreView,
        applied: &Applied,
        last_index: u64,
        genesis: Option<&Genesis>,
    ) -> Result<Self> {
        let genesis = genesis.filter(|it| it.cluster_id() == view.identity().cluster_id && last_index > applied.index);
        let mut ledger = genesis.map(|genesis| Ledger::load(view, genesis)).transpose()?;
        let (mut changes, mut failure) = (PendingChanges::default(), None);
        let mut apply = |logged: CommittedEntry| {
            let (ledger, entry) = (ledger.as_mut()?, Entry::decode(&logged.payload).ok()?);
            if matches!(entry.command, Command::RaiseLevel { to } if to > Level::LATEST) {
                return None;
            }
            let (index, stamp) = (LogIndex(logged.position.index), LedgerTime(logged.stamp_ms));
            let applied = ledger.apply(&Overlay { base: view, pending: &changes }, index, stamp, entry);
            changes.extend(applied.map_err(|error| failure = Some(error)).ok()?.changes);
            Some(())
        };
        let reached = replay_log(view, applied, last_index, |logged| apply(logged).is_some())?;
        failure.map_or(Ok(Self { view, changes, reached }), |error| Err(error.into()))
    }

    pub(super) fn tables(&self) -> impl Archive {
        Overlay { base: self.view, pending: &self.changes }
    }

    pub(super) fn end(&self) -> Result<LogEnd> {
        let (tables, mut writes) = (self.tables(), OtherWrites::default());
        let core = query::core(&tables)?;
        for number in query::core(self.view)?.audit_entries..core.audit_entries {
            AuditEntry::read(&tables, number)?.iter().for_each(|entry| writes.add(entry));
        }
        Ok(LogEnd {
            index: self.reached.applied.index,
            term: self.reached.term,
            head: core.audit_entries.checked_sub(1).map(|number| HistoryMark::Entry { number, hash: core.audit_head }),
            writes: writes.lines().collect(),
        })
    }
}
