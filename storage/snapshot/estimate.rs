//! Estimates the size of a snapshot without writing it.

use std::io;

use crate::clean::UNFLUSHED_BYTES;
use crate::generation::Generation;
use crate::schema::Family;

/// RocksDB's property for the size of the current files of a column family.
pub(crate) const STORED_BYTES: &str = "rocksdb.live-sst-files-size";

/// Returns the size of the tables in files and in memory. A snapshot is usually smaller, since it is compressed in larger
/// blocks, and has neither indexes nor overwritten rows.
pub(crate) fn snapshot_bytes(generation: &Generation) -> io::Result<u64> {
    let (db, mut bytes) = (&generation.database().db, 0);
    for family in Family::ALL {
        for property in [STORED_BYTES, UNFLUSHED_BYTES] {
            let value = db.property_int_value_cf(generation.columns().get(family), property);
            bytes += value.map_err(io::Error::other)?.unwrap_or(0);
        }
    }
    Ok(bytes)
}
