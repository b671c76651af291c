//! Applies the entries that a stopped node has in its log, but not in its tables. They may have been acknowledged.

use aegis_ledger::{Archive, Command, Entry, Genesis, Ledger, LedgerTime, Level, LogIndex};
use aegis_raft::{CommittedEntry, Overlay, PendingChanges, ReplayedLog, replay_log};
use aegis_storage::{Applied, StoreView};
use anyhow::Result;

/// The effect of the log's tail, in memory.
pub struct LogTail<'v> {
    view: &'v StoreView,
    changes: PendingChanges,
    pub reached: ReplayedLog,
}

impl<'v> LogTail<'v> {
    /// Without the genesis document of the folder's cluster, no command is applied.
    pub fn apply(view: &'v StoreView, applied: &Applied, last_index: u64, genesis: Option<&Genesis>) -> Result<Self> {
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

    pub fn tables(&self) -> impl Archive {
        Overlay { base: self.view, pending: &self.changes }
    }
}
