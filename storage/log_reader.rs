//! Reads the log: from memory if the entries are there, and from RocksDB if not.

use std::ops::Range;

use bytes::Bytes;
use rocksdb::ReadOptions;

use crate::codec;
use crate::database::Database;
use crate::log::{Budget, LogRecord, ReadLogError, TailRead};
use crate::writer::WriterQueue;

/// A start checks at least this many bytes at the end of the log.
const CHECKED_BYTES: usize = 8 << 20;

/// Reads the entries of the log in `range`, up to `bytes_max` of payload, but at least one. The queue is not locked
/// while RocksDB is read. If the log is truncated or purged during the read, the read starts again.
pub(crate) fn read(
    queue: &WriterQueue,
    database: &Database,
    range: Range<u64>,
    bytes_max: usize,
) -> Result<Vec<LogRecord>, ReadLogError> {
    loop {
        if let Some(records) = try_read(queue, database, range.clone(), bytes_max)? {
            return Ok(records);
        }
    }
}

/// Reads the entries once. Returns `None` if the log was truncated or purged during the read.
fn try_read(
    queue: &WriterQueue,
    database: &Database,
    range: Range<u64>,
    bytes_max: usize,
) -> Result<Option<Vec<LogRecord>>, ReadLogError> {
    let mut records = Vec::new();
    let mut budget = Budget::new(bytes_max);
    let mut next = range.start;
    let epoch = queue.lock().log.epoch();
    loop {
        let found = {
            let state = queue.lock();
            if state.log.epoch() != epoch {
                return Ok(None);
            }
            state.log.find(next..range.end, &mut budget, &mut records)
        };
        let TailRead::Disk(wanted) = found else {
            return Ok(Some(records));
        };
        next = wanted.end;
        if let Err(error) = read_disk(database, wanted, &mut budget, &mut records) {
            let is_overtaken = queue.lock().log.epoch() != epoch;
            return if is_overtaken { Ok(None) } else { Err(error) };
        }
        if budget.is_spent {
            return Ok(Some(records));
        }
    }
}

/// Adds the entries of `wanted` from RocksDB to `records`, as far as the budget allows.
fn read_disk(
    database: &Database,
    wanted: Range<u64>,
    budget: &mut Budget,
    records: &mut Vec<LogRecord>,
) -> Result<(), ReadLogError> {
    let mut expected = wanted.start;
    visit_disk(database, wanted.clone(), |index, payload| {
        let admitted = budget.admits(payload.len());
        if admitted {
            expected = index + 1;
            records.push(LogRecord { index, payload: Bytes::copy_from_slice(payload) });
        }
        admitted
    })?;
    if expected < wanted.end && !budget.is_spent {
        return Err(ReadLogError::Missing { index: expected });
    }
    Ok(())
}

/// Visits the entries of `range` in RocksDB, in order, until the visitor returns false. Each entry
/// is checked, and a gap between two entries is an error.
pub(crate) fn visit_disk(
    database: &Database,
    range: Range<u64>,
    mut visit: impl FnMut(u64, &[u8]) -> bool,
) -> Result<(), ReadLogError> {
    let mut options = ReadOptions::default();
    options.set_iterate_upper_bound(codec::log_key(range.end));
    options.fill_cache(false);
    let mut iterator = database.db.raw_iterator_cf_opt(&database.log(), options);
    iterator.seek(codec::log_key(range.start));
    let mut expected = range.start;
    while let Some((key, value)) = iterator.item() {
        let index = codec::decode_number(key).map_err(|error| ReadLogError::damaged(expected, error))?;
        if index != expected {
            return Err(ReadLogError::Missing { index: expected });
        }
        let payload = codec::decode_log_value(index, value).map_err(|error| ReadLogError::damaged(index, error))?;
        if !visit(index, payload) {
            return Ok(());
        }
        expected += 1;
        iterator.next();
    }
    iterator.status().map_err(|error| unreadable(database, error))
}

pub(crate) fn first_on_disk(database: &Database) -> Result<Option<u64>, ReadLogError> {
    let mut iterator = database.db.raw_iterator_cf(&database.log());
    iterator.seek_to_first();
    iterator.status().map_err(|error| unreadable(database, error))?;
    iterator.key().map(codec::decode_number).transpose().map_err(|error| ReadLogError::damaged(0, error))
}

/// Checks the newest entries of a log that begins at `first`, and all that are not applied. Returns the index after the
/// last entry. Older entries are checked when they are read.
pub(crate) fn check_end(database: &Database, first: u64, applied: Option<u64>) -> Result<u64, ReadLogError> {
    let mut options = ReadOptions::default();
    options.set_iterate_lower_bound(codec::log_key(first));
    options.fill_cache(false);
    let mut iterator = database.db.raw_iterator_cf_opt(&database.log(), options);
    iterator.seek_to_last();
    let (mut checked, mut bytes) = (None::<Range<u64>>, 0);
    while let Some((key, value)) = iterator.item() {
        let later = checked.as_ref().map(|checked| checked.start);
        let index = codec::decode_number(key).map_err(|error| ReadLogError::damaged(later.unwrap_or(first), error))?;
        if later.is_some_and(|later| later != index + 1) {
            return Err(ReadLogError::Missing { index: index + 1 });
        }
        codec::decode_log_value(index, value).map_err(|error| ReadLogError::damaged(index, error))?;
        let end = checked.map_or(index + 1, |checked| checked.end);
        bytes += value.len();
        if bytes >= CHECKED_BYTES && Some(index) <= applied {
            return Ok(end);
        }
        checked = Some(index..end);
        iterator.prev();
    }
    iterator.status().map_err(|error| unreadable(database, error))?;
    match checked {
        Some(checked) if checked.start > first => Err(ReadLogError::Missing { index: first }),
        checked => Ok(checked.map_or(first, |checked| checked.end)),
    }
}

fn unreadable(database: &Database, error: rocksdb::Error) -> ReadLogError {
    ReadLogError::Engine { reason: database.unreadable(error).reason }
}
