//! Applies committed log entries to the tables of a snapshot.

use std::io::Read;
use std::path::Path;
use std::slice;
use std::sync::Arc;

use aegis_ledger::{Archive, Change, Command, CoreRecord, Genesis, Ledger, LedgerTime, Level, LogIndex};
use aegis_raft::{CommittedEntry, LogCursor};
use aegis_storage::{LogRecord, ReplayTables, StoreView};
use anyhow::{Context as _, Result};

use crate::preparer::{PreparedEntry, Preparer};

/// A ledger outside of a node.
pub(super) struct ReplayedLedger {
    ledger: Ledger,
    preparer: Preparer,
}

impl ReplayedLedger {
    pub(super) fn load(tables: &dyn Archive, genesis: &Genesis) -> Result<Self> {
        Ok(Self { ledger: Ledger::load(tables, genesis)?, preparer: Preparer::new(Arc::default()) })
    }

    /// Returns `None`, and changes nothing, if this version does not know the command or its level.
    pub(super) fn apply(&mut self, tables: &dyn Archive, logged: &CommittedEntry) -> Result<Option<Vec<Change>>> {
        let Some(Ok(PreparedEntry { entry, ballots })) =
            self.preparer.prepare(&self.ledger, slice::from_ref(logged)).pop()
        else {
            return Ok(None);
        };
        if matches!(entry.command, Command::RaiseLevel { to } if to > Level::LATEST) {
            return Ok(None);
        }
        let (index, stamp) = (LogIndex(logged.position.index), LedgerTime(logged.stamp_ms));
        Ok(Some(self.ledger.apply_prepared(tables, index, stamp, entry, &ballots)?.changes))
    }
}

/// The tables are on the disk, so the memory does not grow with the log.
pub struct LogReplay {
    tables: ReplayTables,
    ledger: ReplayedLedger,
    cursor: LogCursor,
}

impl LogReplay {
    /// `dir` is a temporary folder that is missing or empty.
    pub fn begin(snapshot: impl Read, genesis: &Genesis, dir: &Path) -> Result<Self> {
        let tables = ReplayTables::create(snapshot, dir)?;
        let view = tables.view();
        let cursor = LogCursor::at(&view.applied()?.context("the snapshot has no position")?)?;
        Ok(Self { ledger: ReplayedLedger::load(&view, genesis)?, tables, cursor })
    }

    pub fn index(&self) -> u64 {
        self.cursor.index()
    }

    pub fn core(&self) -> &CoreRecord {
        self.ledger.ledger.core()
    }

    pub fn view(&self) -> StoreView {
        self.tables.view()
    }

    /// Applies the next entry. Returns the time at which its leader wrote it, if it has a command.
    pub fn apply(&mut self, record: LogRecord) -> Result<Option<LedgerTime>> {
        let (index, entry) = (record.index, self.cursor.read(record)?);
        let changes = match &entry.command {
            Some(command) => self.ledger.apply(&self.tables.view(), command)?,
            None => Some(Vec::new()),
        };
        let changes = changes.with_context(|| format!("entry {index} needs a newer version of aegis"))?;
        let stamp = entry.command.as_ref().map(|it| LedgerTime(it.stamp_ms));
        self.cursor.advance(entry);
        self.tables.write(&changes, &self.cursor.applied())?;
        Ok(stamp)
    }
}
