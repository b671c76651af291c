//! A generation of the tables: the column families that were filled from one snapshot, or that began empty in a new
//! folder.
//!
//! Installing a snapshot fills a new generation beside the current one, and then switches to the new one. RocksDB keeps
//! a dropped column family readable until its last handle is dropped. So a view of the old generation stays valid, and
//! the old files are deleted when the view is dropped.

use std::ops::ControlFlow;
use std::sync::{Arc, Once};

use aegis_ledger::{ArchiveError, Change, RowGroup, ScanOrder, Table};
use bytes::Bytes;
use rocksdb::{BoundColumnFamily, ReadOptions, SnapshotWithThreadMode};
use self_cell::self_cell;

use crate::applied::Applied;
use crate::codec::{self, key};
use crate::database::Database;
use crate::hot_rows::HotRows;
use crate::schema::{Db, Family, ZSTD_LEVEL, owned_key, table_end, with_key};
use crate::versions::RowVersions;

/// The database to which a generation's column families belong, and the generation's number.
pub(crate) struct GenerationOwner {
    pub(crate) database: Arc<Database>,
    pub(crate) number: u64,
    zstd: Once,
    versions: RowVersions,
    hot_rows: HotRows,
}

/// The open column families of a generation, in the order of [`Family::ALL`].
pub(crate) struct Columns<'db> {
    handles: [Arc<BoundColumnFamily<'db>>; 4],
    read: ReadOptions,
}

impl<'db> Columns<'db> {
    pub(crate) fn get(&self, family: Family) -> &Arc<BoundColumnFamily<'db>> {
        let [ledger, ballots, events, audit] = &self.handles;
        match family {
            Family::Ledger => ledger,
            Family::Ballots => ballots,
            Family::Events => events,
            Family::Audit => audit,
        }
    }
}

self_cell!(
    /// The column families of a generation, together with the database from which they are borrowed.
    pub(crate) struct Generation {
        owner: GenerationOwner,

        #[covariant]
        dependent: Columns,
    }
);

impl Generation {
    /// Returns the column families of generation `number`, or `None` if one is missing.
    pub(crate) fn of(database: Arc<Database>, number: u64) -> Option<Self> {
        let zstd = Once::new();
        Self::try_new(
            GenerationOwner { database, number, zstd, versions: RowVersions::new(), hot_rows: HotRows::new() },
            |owner| {
                let handle = |family: Family| {
                    let column = family.column(owner.number);
                    owner.database.db.cf_handle(&column).ok_or(())
                };
                Ok::<_, ()>(Columns {
                    handles: [
                        handle(Family::Ledger)?,
                        handle(Family::Ballots)?,
                        handle(Family::Events)?,
                        handle(Family::Audit)?,
                    ],
                    read: ReadOptions::default(),
                })
            },
        )
        .ok()
    }

    pub(crate) fn number(&self) -> u64 {
        self.borrow_owner().number
    }

    pub(crate) fn database(&self) -> &Arc<Database> {
        &self.borrow_owner().database
    }

    pub(crate) fn versions(&self) -> &RowVersions {
        &self.borrow_owner().versions
    }

    /// Tells readers that the next write changes a row.
    pub(crate) fn announce(&self, change: &Change) {
        self.versions().announce(change.table, &change.key);
        self.borrow_owner().hot_rows.announce(change, self.versions().finished() + 1);
    }

    /// Returns a row as a reader sees it that has at least so many `writes`, if that needs no read of the database.
    pub(crate) fn row_in_memory(
        &self,
        table: Table,
        key: &[u8],
        writes: u64,
    ) -> Result<Option<Option<Vec<u8>>>, ArchiveError> {
        Ok(if self.never_had_rows(table)? { Some(None) } else { self.borrow_owner().hot_rows.get(table, key, writes) })
    }

    /// Returns true if a table is empty in all views of this generation, as those of unused features are.
    pub(crate) fn never_had_rows(&self, table: Table) -> Result<bool, ArchiveError> {
        let is_empty = || self.latest().has_rows(table).map(|has_rows| !has_rows);
        // The order matters: a write is announced before the first check can see it.
        Ok(self.borrow_owner().hot_rows.was_empty(table, is_empty)?
            && self.versions().last_write(RowGroup { table, prefix: None }) == 0)
    }

    pub(crate) fn columns(&self) -> &Columns<'_> {
        self.borrow_dependent()
    }

    /// Compresses new files with zstd, until the database is closed.
    pub(crate) fn use_zstd(&self) {
        if self.database().tuning.uses_zstd {
            return;
        }
        self.borrow_owner().zstd.call_once(|| {
            let level = format!("{{level={ZSTD_LEVEL}}}");
            let settings = [("compression", "kZSTD"), ("compression_opts", &level)];
            for family in Family::ALL {
                let column = self.columns().get(family);
                if let Err(error) = self.database().db.set_options_cf(column, &settings) {
                    tracing::warn!(family = family.as_str(), %error, "cannot switch to zstd");
                }
            }
        });
    }

    /// Reads the latest state.
    pub(crate) fn latest(&self) -> GenerationReader<'_> {
        GenerationReader {
            database: self.database(),
            columns: self.columns(),
            read: &self.columns().read,
            snapshot: None,
        }
    }
}

/// Reads a generation, either its latest state or a RocksDB snapshot of it.
pub(crate) struct GenerationReader<'a> {
    pub(crate) database: &'a Database,
    pub(crate) columns: &'a Columns<'a>,
    pub(crate) read: &'a ReadOptions,
    pub(crate) snapshot: Option<&'a SnapshotWithThreadMode<'a, Db>>,
}

/// Called with each key and value. Returning `Break` ends the scan.
pub(crate) type Visit<'a> = dyn FnMut(&[u8], &[u8]) -> ControlFlow<()> + 'a;

/// The number of bytes that a scan of a whole table reads ahead.
const READAHEAD_BYTES: usize = 1 << 20;

impl GenerationReader<'_> {
    pub(crate) fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        let column = self.columns.get(Family::of(table));
        with_key(table, key, |key| self.database.db.get_pinned_cf_opt(column, key, self.read))
            .map(|value| value.map(|value| value.to_vec()))
            .map_err(|error| self.database.unreadable(error))
    }

    pub(crate) fn applied(&self) -> Result<Option<Applied>, ArchiveError> {
        let column = self.columns.get(Family::Ledger);
        let value = self
            .database
            .db
            .get_pinned_cf_opt(column, key::APPLIED, self.read)
            .map_err(|error| self.database.unreadable(error))?;
        value
            .map(|value| codec::decode_applied(&value))
            .transpose()
            .map_err(|error| ArchiveError { reason: format!("the applied position: {error}") })
    }

    pub(crate) fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: &mut Visit<'_>,
    ) -> Result<(), ArchiveError> {
        let mut options = self.bounds(table, from, to);
        options.set_auto_readahead_size(true);
        self.walk(table, options, order, visit)
    }

    /// Visits all rows of a table. The rows do not enter the cache, where they would replace data that other readers
    /// need.
    pub(crate) fn scan_once(&self, table: Table, visit: &mut Visit<'_>) -> Result<(), ArchiveError> {
        let mut options = self.bounds(table, &[], None);
        options.fill_cache(false);
        options.set_readahead_size(READAHEAD_BYTES);
        self.walk(table, options, ScanOrder::Ascending, visit)
    }

    pub(crate) fn has_rows(&self, table: Table) -> Result<bool, ArchiveError> {
        let mut has_rows = false;
        self.scan(table, &[], None, ScanOrder::Ascending, &mut |_, _| {
            has_rows = true;
            ControlFlow::Break(())
        })?;
        Ok(has_rows)
    }

    fn bounds(&self, table: Table, from: &[u8], to: Option<&[u8]>) -> ReadOptions {
        let mut options = ReadOptions::default();
        if let Some(snapshot) = self.snapshot {
            options.set_snapshot(snapshot);
        }
        options.set_iterate_lower_bound(owned_key(table, from));
        options.set_iterate_upper_bound(match to {
            Some(to) => owned_key(table, to),
            None => table_end(table).to_vec(),
        });
        options
    }

    fn walk(
        &self,
        table: Table,
        options: ReadOptions,
        order: ScanOrder,
        visit: &mut Visit<'_>,
    ) -> Result<(), ArchiveError> {
        let column = self.columns.get(Family::of(table));
        let mut iterator = self.database.db.raw_iterator_cf_opt(column, options);
        match order {
            ScanOrder::Ascending => iterator.seek_to_first(),
            ScanOrder::Descending => iterator.seek_to_last(),
        }
        while let Some((key, value)) = iterator.item() {
            let (_, key) = key.split_first().expect("the bounds admit only keys that begin with the table's byte");
            if visit(key, value).is_break() {
                return Ok(());
            }
            match order {
                ScanOrder::Ascending => iterator.next(),
                ScanOrder::Descending => iterator.prev(),
            }
        }
        iterator.status().map_err(|error| self.database.unreadable(error))
    }
}

/// Copies a value that this crate does not interpret, such as the vote or the committed position.
pub(crate) fn opaque(value: &[u8]) -> Bytes {
    Bytes::copy_from_slice(value)
}
