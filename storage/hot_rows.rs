//! Answers the reads that every decision repeats from memory: its newest rows, and tables without any.

use std::collections::HashMap;
use std::mem;
use std::sync::OnceLock;

use aegis_ledger::{ArchiveError, Change, Table};
use aegis_locks::RwLock;

/// Several threads read the rows of these tables again soon after they were written.
const TABLES: [Table; 6] =
    [Table::Core, Table::Proposals, Table::Tallies, Table::Closings, Table::Uncertified, Table::ProposalIndex];
/// Each table keeps at least this many of its newest rows, and at most twice as many.
const ROWS_KEPT: usize = 256;
const VALUE_BYTES_MAX: usize = 4 << 10;

struct WrittenRow {
    /// The number of the row's last write.
    write: u64,
    /// `None` if the row was deleted.
    value: Option<Vec<u8>>,
}

#[derive(Default)]
struct NewestRows {
    newer: HashMap<Vec<u8>, WrittenRow>,
    older: HashMap<Vec<u8>, WrittenRow>,
}

pub(crate) struct HotRows {
    newest: [RwLock<NewestRows>; TABLES.len()],
    was_empty: [OnceLock<bool>; Table::ALL.len()],
}

impl HotRows {
    pub(crate) fn new() -> Self {
        Self { newest: Default::default(), was_empty: [const { OnceLock::new() }; _] }
    }

    fn newest_of(&self, table: Table) -> Option<&RwLock<NewestRows>> {
        TABLES.iter().zip(&self.newest).find_map(|(hot, rows)| (*hot == table).then_some(rows))
    }

    /// This must come before the write, since a view may contain it at once.
    pub(crate) fn announce(&self, Change { table, key, value }: &Change, write: u64) {
        let Some(rows) = self.newest_of(*table) else {
            return;
        };
        let rows = &mut *rows.write();
        rows.older.remove(key);
        if value.as_ref().is_some_and(|value| value.len() > VALUE_BYTES_MAX) {
            rows.newer.remove(key);
            return;
        }
        rows.newer.insert(key.clone(), WrittenRow { write, value: value.clone() });
        if rows.newer.len() >= ROWS_KEPT {
            mem::swap(&mut rows.newer, &mut rows.older);
            rows.newer.clear();
        }
    }

    /// Returns a row as a reader sees it that has at least so many `writes`. Returns `None` if only the disk knows.
    pub(crate) fn get(&self, table: Table, key: &[u8], writes: u64) -> Option<Option<Vec<u8>>> {
        let rows = self.newest_of(table)?.read();
        let row = rows.newer.get(key).or_else(|| rows.older.get(key))?;
        (row.write <= writes).then(|| row.value.clone())
    }

    /// Returns what `is_empty` has said at its first call for this table.
    pub(crate) fn was_empty(
        &self,
        table: Table,
        is_empty: impl FnOnce() -> Result<bool, ArchiveError>,
    ) -> Result<bool, ArchiveError> {
        let known = &self.was_empty[usize::from(table.id())];
        known.get().map_or_else(|| is_empty().map(|found| *known.get_or_init(|| found)), |known| Ok(*known))
    }
}
