//! Remembers when each group of rows was last written, so that readers can tell whether a cached answer still holds.

use std::sync::OnceLock;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::{Acquire, Release};

use aegis_ledger::{RowGroup, Table};

/// The groups of a table share so many slots, and one more stands for the whole table. A shared slot only costs cache misses.
const SLOTS: u64 = 2_039;

pub(crate) struct RowVersions {
    /// The number of writes that every new view contains. Only one write is in progress at a time.
    finished: AtomicU64,
    tables: [OnceLock<Box<[AtomicU64]>>; Table::ALL.len()],
}

impl RowVersions {
    pub(crate) const fn new() -> Self {
        Self { finished: AtomicU64::new(0), tables: [const { OnceLock::new() }; _] }
    }

    pub(crate) fn finished(&self) -> u64 {
        self.finished.load(Acquire)
    }

    /// Marks a row as changed by the next write. This must come before the write, since a view may contain it at once.
    pub(crate) fn announce(&self, table: Table, key: &[u8]) {
        let slots = &self.tables[usize::from(table.id())];
        let slots = slots.get_or_init(|| (0..=SLOTS).map(|_| AtomicU64::new(0)).collect());
        for prefix in [RowGroup::of_key(table, key).prefix, None] {
            slots[slot(prefix)].store(self.finished() + 1, Release);
        }
    }

    pub(crate) fn finish_write(&self) {
        self.finished.fetch_add(1, Release);
    }

    pub(crate) fn last_write(&self, rows: RowGroup) -> u64 {
        let slots = self.tables[usize::from(rows.table.id())].get();
        slots.map_or(0, |slots| slots[slot(rows.prefix)].load(Acquire))
    }
}

fn slot(prefix: Option<u64>) -> usize {
    usize::try_from(prefix.map_or(SLOTS, |prefix| prefix % SLOTS)).expect("there are few slots")
}
