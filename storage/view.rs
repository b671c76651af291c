//! Implements the ledger's [`Archive`]. A [`StoreView`] shows the tables at one moment, and [`LiveTables`] shows their
//! latest state.

use std::ops::{ControlFlow, Range};
use std::sync::Arc;

use aegis_ledger::{Archive, ArchiveError, RowGroup, RowVersion, ScanOrder, Table};
use rocksdb::{ReadOptions, SnapshotWithThreadMode};
use self_cell::self_cell;

use crate::applied::Applied;
use crate::committee::{self, CommitteeReadError, CommitteeRow};
use crate::generation::{Generation, GenerationReader};
use crate::identity::Identity;
use crate::log::{LogRecord, ReadLogError};
use crate::log_reader;
use crate::schema::Db;

/// A RocksDB snapshot, and the options to read from it. The options must be dropped first, because they contain the
/// snapshot's address.
struct DatabaseSnapshot<'db> {
    read: ReadOptions,
    snapshot: SnapshotWithThreadMode<'db, Db>,
}

self_cell!(
    struct FrozenGeneration {
        owner: Arc<Generation>,

        #[covariant]
        dependent: DatabaseSnapshot,
    }
);

/// A consistent view of the tables and the applied position. Cheap to create and to clone. The view stays valid when a
/// snapshot is installed, and keeps the folder open.
#[derive(Clone)]
pub struct StoreView {
    frozen: Arc<FrozenGeneration>,
    /// The view contains at least so many writes.
    writes: u64,
}

impl StoreView {
    pub(crate) fn of(generation: Arc<Generation>) -> Self {
        let writes = generation.versions().finished();
        let frozen = FrozenGeneration::new(generation, |generation| {
            let snapshot = generation.database().db.snapshot();
            let mut read = ReadOptions::default();
            read.set_snapshot(&snapshot);
            DatabaseSnapshot { read, snapshot }
        });
        Self { frozen: Arc::new(frozen), writes }
    }

    /// The applied position, from the same RocksDB snapshot as the tables; `None` before the first
    /// entry.
    pub fn applied(&self) -> Result<Option<Applied>, ArchiveError> {
        self.reader().applied()
    }

    /// The cluster and the node to which the folder belongs.
    pub fn identity(&self) -> &Identity {
        &self.frozen.borrow_owner().database().identity
    }

    /// Returns the committee's records as they are now. They are not part of the tables.
    pub fn committee_records(&self, prefix: &[u8]) -> Result<Vec<CommitteeRow>, CommitteeReadError> {
        committee::records(self.frozen.borrow_owner().database(), prefix)
    }

    /// Visits the entries that the log of a [stopped node](crate::CheckedFolder::read) has in `range`, until `visit` returns false.
    pub fn visit_log(&self, range: Range<u64>, mut visit: impl FnMut(LogRecord) -> bool) -> Result<(), ReadLogError> {
        let record = |index, payload: &[u8]| visit(LogRecord { index, payload: payload.to_vec().into() });
        log_reader::visit_disk(self.frozen.borrow_owner().database(), range, record)
    }

    /// Returns the index of the oldest entry in the log of a [stopped node](crate::CheckedFolder::read).
    pub fn first_in_log(&self) -> Result<Option<u64>, ReadLogError> {
        log_reader::first_on_disk(self.frozen.borrow_owner().database())
    }

    pub(crate) fn reader(&self) -> GenerationReader<'_> {
        let generation = self.frozen.borrow_owner();
        let frozen = self.frozen.borrow_dependent();
        GenerationReader {
            database: generation.database(),
            columns: generation.columns(),
            read: &frozen.read,
            snapshot: Some(&frozen.snapshot),
        }
    }
}

impl Archive for StoreView {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        let known = self.frozen.borrow_owner().row_in_memory(table, key, self.writes)?;
        known.map_or_else(|| self.reader().get(table, key), Ok)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: &mut dyn FnMut(&[u8], &[u8]) -> ControlFlow<()>,
    ) -> Result<(), ArchiveError> {
        if self.frozen.borrow_owner().never_had_rows(table)? {
            return Ok(());
        }
        self.reader().scan(table, from, to, order, visit)
    }

    fn version(&self, rows: RowGroup) -> Option<RowVersion> {
        let generation = self.frozen.borrow_owner();
        let write = generation.versions().last_write(rows);
        (write <= self.writes).then(|| RowVersion { generation: generation.number(), write })
    }
}

/// The latest state of the tables, for applying entries. After a snapshot was installed, an existing value still shows
/// the old tables, so create a new one for every batch.
#[derive(Clone)]
pub struct LiveTables {
    generation: Arc<Generation>,
}

impl LiveTables {
    pub(crate) fn of(generation: Arc<Generation>) -> Self {
        Self { generation }
    }
}

impl Archive for LiveTables {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        let known = self.generation.row_in_memory(table, key, self.generation.versions().finished())?;
        known.map_or_else(|| self.generation.latest().get(table, key), Ok)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: &mut dyn FnMut(&[u8], &[u8]) -> ControlFlow<()>,
    ) -> Result<(), ArchiveError> {
        if self.generation.never_had_rows(table)? {
            return Ok(());
        }
        self.generation.latest().scan(table, from, to, order, visit)
    }
}
