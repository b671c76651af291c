//! Removes deleted data from the files of a data folder.
//!
//! A deleted value stays in RocksDB's files until RocksDB happens to rewrite them, which can take years. It also stays
//! in old snapshot files and in the write-ahead log. This module rewrites or deletes the files that may have such a value,
//! and then checks that none of them is left.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use aegis_ledger::RowRange;
use rocksdb::{
    BottommostLevelCompaction, BoundColumnFamily, CompactOptions, FlushOptions, LiveFile, WriteBatch, WriteOptions,
};

use crate::database::{Database, Layout, fixed};
use crate::engine::engine_files::table_name;
use crate::engine::key_span::{KeySpan, spans};
use crate::generation::Generation;
use crate::schema::{COMMITTEE, DEFAULT, FILE_BYTES, Family, LOG, META};
use crate::space::SpaceMonitor;

/// The sequence number of the oldest open RocksDB snapshot, or 0 if none is open.
const OLDEST_VIEW: &str = "rocksdb.oldest-snapshot-sequence";
/// RocksDB's property for the bytes that a column family has not flushed yet.
pub(crate) const UNFLUSHED_BYTES: &str = "rocksdb.cur-size-all-mem-tables";
/// RocksDB rewrites at most this much before it deletes the old files.
const COMPACTION_BYTES_MAX: u64 = 25 * FILE_BYTES;

/// The time to wait for older reads to end.
const READ_DEADLINE: Duration = Duration::from_secs(1);
/// The time to wait for RocksDB to delete old files.
const DELETION_DEADLINE: Duration = Duration::from_secs(10);
/// The pause between two checks while waiting. RocksDB signals neither of these events.
const CHECK_PAUSE: Duration = Duration::from_millis(20);

/// Why deleted data may still be in the files. The caller should try again later.
#[derive(Debug, thiserror::Error)]
pub enum CleanError {
    #[error("a read that began before the deletion is still in progress")]
    ReadInProgress,
    #[error("a snapshot is being received")]
    ReceivingSnapshot,
    #[error("rewriting the files needs {needed} bytes of free space, but there are only {free}")]
    NoSpace { needed: u64, free: u64 },
    #[error("{name} is still in use")]
    FileInUse { name: String },
    #[error("cannot access the files")]
    Io(#[from] io::Error),
    #[error("RocksDB reports: {0}")]
    Database(String),
}

impl From<rocksdb::Error> for CleanError {
    fn from(error: rocksdb::Error) -> Self {
        Self::Database(error.into_string())
    }
}

/// The data from which a cleaning removes what was deleted.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CleanedData<'a> {
    /// The log, and these rows of the tables.
    Rows(&'a [RowRange]),
    /// The records of the committee seat.
    Committee,
}

/// A column family and its name.
type NamedColumn<'db> = (String, Arc<BoundColumnFamily<'db>>);

fn named(generation: &Generation, family: Family) -> NamedColumn<'_> {
    let name = family.column(generation.number());
    (name, generation.columns().get(family).clone())
}

fn all_columns(generation: &Generation) -> Vec<Arc<BoundColumnFamily<'_>>> {
    let db = &generation.database().db;
    let others = [DEFAULT, META, LOG, COMMITTEE].map(|name| fixed(db, name));
    let tables = Family::ALL.map(|family| generation.columns().get(family).clone());
    others.into_iter().chain(tables).collect()
}

/// A column family, with the keys whose files are rewritten.
type CleanedColumn<'db> = (NamedColumn<'db>, Vec<KeySpan>);

impl CleanedData<'_> {
    fn columns(self, generation: &Generation) -> Result<Vec<CleanedColumn<'_>>, CleanError> {
        let database = generation.database();
        let whole = |name: &str, column| ((name.to_owned(), column), vec![KeySpan::all()]);
        let Self::Rows(rows) = self else {
            return Ok(vec![whole(COMMITTEE, database.committee())]);
        };
        let (files, mut columns) = (database.db.live_files()?, vec![whole(LOG, database.log())]);
        for family in Family::ALL {
            let column = named(generation, family);
            let files = files.iter().filter(|file| file.column_family_name == column.0);
            let rows = rows.iter().filter(|rows| Family::of(rows.table) == family);
            let spans = spans(rows.map(KeySpan::of_rows), files.filter_map(KeySpan::of_file));
            columns.extend((!spans.is_empty()).then_some((column, spans)));
        }
        Ok(columns)
    }

    const fn kind(self) -> usize {
        match self {
            Self::Rows(_) => 0,
            Self::Committee => 1,
        }
    }
}

/// Cleans the files of one data folder.
#[derive(Debug, Default)]
pub(crate) struct Cleaner {
    /// For each kind of [`CleanedData`], the free bytes for which its cleaning waits, or 0.
    awaited_bytes: [AtomicU64; 2],
}

impl Cleaner {
    /// Removes everything from the database's files that was deleted from `data` or overwritten up to now.
    pub(crate) fn clean(
        &self,
        data: CleanedData<'_>,
        generation: &Generation,
        layout: &Layout,
        space: &SpaceMonitor,
    ) -> Result<(), CleanError> {
        let columns = data.columns(generation)?;
        let named: Vec<_> = columns.iter().map(|(column, _)| column.clone()).collect();
        self.require_space(data, rewritten_bytes(generation, &named)?, space)?;
        rewrite(generation, &columns, &layout.db())
    }

    /// Checks that there is space for a snapshot of the tables, and for a cleaning of texts.
    pub(crate) fn check_space_for_snapshot(
        &self,
        generation: &Generation,
        space: &SpaceMonitor,
    ) -> Result<(), CleanError> {
        let tables = Family::ALL.map(|family| named(generation, family));
        let log = (LOG.to_owned(), generation.database().log());
        let rewritten = rewritten_bytes(generation, &[&tables[..], &[log]].concat())?;
        let snapshot = stored_bytes(generation.database(), &tables)?;
        self.require_space(CleanedData::Rows(&[]), snapshot.max(rewritten), space)
    }

    /// Fails unless the free space stays above the floor if this much is written. RocksDB does not check that, and all
    /// nodes clean their files at the same time.
    fn require_space(&self, data: CleanedData<'_>, bytes: u64, space: &SpaceMonitor) -> Result<(), CleanError> {
        let needed = space.floor_bytes().saturating_add(bytes);
        let free = space.space()?.free_bytes;
        let awaited = &self.awaited_bytes[data.kind()];
        if free < needed {
            awaited.store(needed, Ordering::Relaxed);
            return Err(CleanError::NoSpace { needed, free });
        }
        awaited.store(0, Ordering::Relaxed);
        Ok(())
    }

    /// Returns the free bytes that are needed, if the last attempt of a cleaning has failed for lack of them.
    pub(crate) fn awaited_bytes(&self) -> Option<u64> {
        let awaited = self.awaited_bytes.iter().map(|bytes| bytes.load(Ordering::Relaxed));
        awaited.max().filter(|bytes| *bytes > 0)
    }
}

/// Replaces the write-ahead log, and all files that may have these keys.
fn rewrite(generation: &Generation, columns: &[CleanedColumn<'_>], dir: &Path) -> Result<(), CleanError> {
    let database = generation.database();
    let deleted_at = database.db.latest_sequence_number();
    // The write-ahead log is only replaced if a column family has something to flush. This deletion has no effect.
    let mut nothing = WriteBatch::default();
    nothing.delete_cf(&fixed(&database.db, DEFAULT), []);
    database.write(&nothing, WriteOptions::default())?;
    // While an old view is open, a flush and a compaction keep what the view shows.
    wait_until_gone(READ_DEADLINE, || {
        let oldest_view = database.db.property_int_value(OLDEST_VIEW)?;
        let is_open = oldest_view.is_some_and(|oldest| oldest != 0 && oldest <= deleted_at);
        Ok(is_open.then_some(CleanError::ReadInProgress))
    })?;
    let before = names(dir)?;
    // The write-ahead log of flushed column families is deleted.
    let all = all_columns(generation);
    let all: Vec<_> = all.iter().collect();
    database.db.flush_cfs_opt(&all, &FlushOptions::default())?;
    // A column family that was already being flushed holds on to the write-ahead log until that is replaced again.
    database.write(&nothing, WriteOptions::default())?;
    database.db.flush_cfs_opt(&all, &FlushOptions::default())?;
    let mut options = CompactOptions::default();
    options.set_bottommost_level_compaction(BottommostLevelCompaction::Force);
    options.set_exclusive_manual_compaction(false);
    for ((_, column), spans) in columns {
        for span in spans {
            database.db.compact_range_cf_opt(column, Some(&span.first), span.last.as_ref(), &options);
        }
    }
    // RocksDB skips a file that has keys on both sides of a span, and none in it. But it reports no errors either, so only
    // a file that is gone is known to be clean. RocksDB does not skip a file for its first key.
    let old_files = || -> Result<Vec<LiveFile>, CleanError> {
        Ok(database.db.live_files()?.into_iter().filter(|file| before.contains(table_name(file))).collect())
    };
    for file in old_files()? {
        if let Some(column) = column_to_rewrite(columns, &file)
            && old_files()?.iter().any(|left| left.name == file.name)
        {
            database.db.compact_range_cf_opt(column, file.start_key.as_ref(), file.start_key.as_ref(), &options);
        }
    }
    // RocksDB deletes old files in the background.
    wait_until_gone(DELETION_DEADLINE, || {
        let left = old_file(database, dir, &before, columns)?;
        Ok(left.map(|name| CleanError::FileInUse { name }))
    })
}

/// Returns how much [`rewrite`] may write before it deletes old files.
fn rewritten_bytes(generation: &Generation, columns: &[NamedColumn<'_>]) -> Result<u64, CleanError> {
    let database = generation.database();
    let mut unflushed = 0;
    for column in all_columns(generation) {
        let bytes = database.db.property_int_value_cf(&column, UNFLUSHED_BYTES)?;
        unflushed += bytes.unwrap_or(0);
    }
    let compacted = stored_bytes(database, columns)? + unflushed;
    Ok(unflushed + compacted.min(COMPACTION_BYTES_MAX))
}

/// Returns the size of the files of these column families.
fn stored_bytes(database: &Database, columns: &[NamedColumn<'_>]) -> Result<u64, CleanError> {
    let files = database.db.live_files()?.into_iter().filter(|file| is_among(columns, &file.column_family_name));
    Ok(files.map(|file| file.size as u64).sum())
}

fn is_among(columns: &[NamedColumn<'_>], name: &str) -> bool {
    columns.iter().any(|(column, _)| column == name)
}

/// Waits until `obstacle` returns none. Fails with the obstacle that is left after `deadline`.
fn wait_until_gone(
    deadline: Duration,
    obstacle: impl Fn() -> Result<Option<CleanError>, CleanError>,
) -> Result<(), CleanError> {
    let began = Instant::now();
    while let Some(error) = obstacle()? {
        if began.elapsed() > deadline {
            return Err(error);
        }
        thread::sleep(CHECK_PAUSE);
    }
    Ok(())
}

/// Returns one of the old files that still exists, unless it has none of the keys that were rewritten.
fn old_file(
    database: &Database,
    dir: &Path,
    before: &BTreeSet<String>,
    rewritten: &[CleanedColumn<'_>],
) -> Result<Option<String>, CleanError> {
    let live = database.db.live_files()?;
    let kept =
        BTreeSet::from_iter(live.iter().filter(|file| column_to_rewrite(rewritten, file).is_none()).map(table_name));
    let after = names(dir)?;
    let left = before.intersection(&after).find(|name| !kept.contains(name.as_str()));
    Ok(left.cloned())
}

/// Returns the column family of a file, if the file may have keys that are cleaned.
fn column_to_rewrite<'a, 'db>(
    columns: &'a [CleanedColumn<'db>],
    file: &LiveFile,
) -> Option<&'a Arc<BoundColumnFamily<'db>>> {
    let ((_, column), spans) = columns.iter().find(|((name, _), _)| *name == file.column_family_name)?;
    let keys = KeySpan::of_file(file).unwrap_or_else(KeySpan::all);
    spans.iter().any(|span| span.overlaps(&keys)).then_some(column)
}

/// Returns the names of the files in RocksDB's folder that contain data.
fn names(dir: &Path) -> io::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for entry in fs::read_dir(dir)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".sst") || name.ends_with(".log") {
            names.insert(name);
        }
    }
    Ok(names)
}
