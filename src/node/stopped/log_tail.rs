//! Applies the entries that a stopped node has in its log, but not in its tables. They may have been acknowledged.

use aegis_ledger::{Archive, Genesis};
use aegis_raft::{LogCursor, Overlay, PendingChanges};
use aegis_storage::{Applied, LogRecord, StoreView};
use anyhow::Result;

use super::replay::ReplayedLedger;

/// The effect of the log's tail, in memory.
pub struct LogTail<'v> {
    view: &'v StoreView,
    changes: PendingChanges,
    pub reached: LogCursor,
}

impl<'v> LogTail<'v> {
    /// Stops before an entry that cannot be read. Without the genesis document of the folder's cluster, no command can.
    pub fn apply(view: &'v StoreView, applied: &Applied, last_index: u64, genesis: Option<&Genesis>) -> Result<Self> {
        let mut tail = Self { view, changes: PendingChanges::default(), reached: LogCursor::at(applied)? };
        if last_index > applied.index {
            let genesis = genesis.filter(|it| it.cluster_id() == view.identity().cluster_id);
            let mut ledger = genesis.map(|genesis| ReplayedLedger::load(view, genesis)).transpose()?;
            let mut is_applied = Ok(true);
            view.visit_log(applied.index + 1..last_index + 1, |record| {
                is_applied = tail.take(ledger.as_mut(), record);
                matches!(is_applied, Ok(true))
            })?;
            is_applied?;
        }
        Ok(tail)
    }

    fn take(&mut self, ledger: Option<&mut ReplayedLedger>, record: LogRecord) -> Result<bool> {
        let Ok(entry) = self.reached.read(record) else {
            return Ok(false);
        };
        if let Some(command) = &entry.command {
            let applied = ledger.map(|ledger| ledger.apply(&self.tables(), command)).transpose()?;
            let Some(changes) = applied.flatten() else {
                return Ok(false);
            };
            self.changes.extend(changes);
        }
        self.reached.advance(entry.unconfirmed());
        Ok(true)
    }

    pub fn tables(&self) -> impl Archive {
        Overlay { base: self.view, pending: &self.changes }
    }
}
