//! The records of this machine's committee seat. After a restart, they tell the seat what it has already signed, so it
//! does not sign a contradiction.
//!
//! A seat signs only statements that are already on disk. The [writer](crate::writer) adds the seat's records to the
//! batch of the log, so one sync is enough for both. The storage does not interpret keys and values.
//!
//! The records belong to the seat on this machine, and not to the ledger: no snapshot contains them, installing a
//! snapshot does not change them, and a restored folder has none at first. A seat that lost a record could contradict a
//! statement that it has signed. So every record has a checksum that covers its key, all records are checked at every
//! start, and a folder that has lost them does not open.

use bytes::Bytes;
use rocksdb::ReadOptions;

use crate::codec::{self, DecodeError};
use crate::database::Database;
use crate::fatal::Stopped;

/// The maximum length of the key of a committee record, in bytes.
pub const COMMITTEE_KEY_BYTES_MAX: usize = 256;
/// The maximum length of the value of a committee record, in bytes. The longest message between validators has 16 MiB,
/// and its record needs a little more.
pub const COMMITTEE_VALUE_BYTES_MAX: usize = 17 << 20;
/// The maximum number of changes in one write.
pub const COMMITTEE_CHANGES_MAX: usize = 4096;
/// The maximum size of all keys and values in one write, in bytes.
pub const COMMITTEE_BATCH_BYTES_MAX: usize = 2 * COMMITTEE_VALUE_BYTES_MAX;

/// The key of a committee record, and its new value. `None` deletes the record.
pub type CommitteeWrite = (Bytes, Option<Bytes>);

/// The key and the value of a committee record.
pub type CommitteeRow = (Vec<u8>, Vec<u8>);

/// Why committee records were not written. After every error except [`Stopped`], none of the changes was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommitteeWriteError {
    #[error(
        "a committee record has a key of {found} bytes; at most {COMMITTEE_KEY_BYTES_MAX} are \
         allowed"
    )]
    Key { found: usize },
    #[error(
        "a committee record has a value of {found} bytes; at most {COMMITTEE_VALUE_BYTES_MAX} \
         are allowed"
    )]
    Value {
        /// Length of the value.
        found: usize,
    },
    /// There are too many changes in one write.
    #[error(
        "a write to the committee's records has {found} changes; at most \
         {COMMITTEE_CHANGES_MAX} are allowed"
    )]
    Changes {
        /// Number of the changes.
        found: usize,
    },
    /// All keys and values together are too large.
    #[error(
        "a write to the committee's records has {found} bytes of keys and values; at most \
         {COMMITTEE_BATCH_BYTES_MAX} are allowed"
    )]
    Batch {
        /// Length of all keys and values.
        found: usize,
    },
    /// The store no longer writes.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// Why committee records cannot be read. Each of these errors stops the node, because a seat must not continue without
/// knowing what it has signed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommitteeReadError {
    /// A record cannot be decoded.
    #[error("the committee record \"{}\" is damaged: {reason}", key.escape_ascii())]
    Damaged { key: Vec<u8>, reason: String },
    /// RocksDB failed.
    #[error("cannot read the committee's records: {reason}")]
    Engine { reason: String },
}

impl CommitteeReadError {
    fn damaged(key: &[u8], error: DecodeError) -> Self {
        Self::Damaged { key: key.to_vec(), reason: error.to_string() }
    }

    fn engine(database: &Database, error: rocksdb::Error) -> Self {
        Self::Engine { reason: database.unreadable(error).reason }
    }
}

/// Checks that a write is within the limits.
pub(crate) fn check_size(changes: &[CommitteeWrite]) -> Result<(), CommitteeWriteError> {
    if changes.len() > COMMITTEE_CHANGES_MAX {
        return Err(CommitteeWriteError::Changes { found: changes.len() });
    }
    for (key, value) in changes {
        if key.len() > COMMITTEE_KEY_BYTES_MAX {
            return Err(CommitteeWriteError::Key { found: key.len() });
        }
        let found = value.as_ref().map_or(0, Bytes::len);
        if found > COMMITTEE_VALUE_BYTES_MAX {
            return Err(CommitteeWriteError::Value { found });
        }
    }
    let found = payload_bytes(changes);
    if found > COMMITTEE_BATCH_BYTES_MAX {
        return Err(CommitteeWriteError::Batch { found });
    }
    Ok(())
}

/// The size of all keys and values in the changes.
fn payload_bytes(changes: &[CommitteeWrite]) -> usize {
    changes.iter().map(|(key, value)| key.len() + value.as_ref().map_or(0, Bytes::len)).sum()
}

/// The space that changes take in the queue and in a batch.
pub(crate) fn queued_bytes(changes: &[CommitteeWrite]) -> usize {
    let each = codec::committee_value_len(0) + size_of::<CommitteeWrite>();
    payload_bytes(changes) + changes.len() * each
}

/// Returns true if a caller waits until the changes are durable. Deletions need no sync: if a crash undoes a deletion,
/// the seat requests it again.
pub(crate) fn needs_sync(changes: &[CommitteeWrite]) -> bool {
    changes.iter().any(|(_, value)| value.is_some())
}

/// Reads a record. Writes that are still in the queue are not visible.
pub(crate) fn read(database: &Database, key: &[u8]) -> Result<Option<Vec<u8>>, CommitteeReadError> {
    let value = database
        .db
        .get_pinned_cf(&database.committee(), key)
        .map_err(|error| CommitteeReadError::engine(database, error))?;
    value
        .map(|value| codec::decode_committee_value(key, &value).map(<[u8]>::to_vec))
        .transpose()
        .map_err(|error| CommitteeReadError::damaged(key, error))
}

pub(crate) fn records(database: &Database, prefix: &[u8]) -> Result<Vec<CommitteeRow>, CommitteeReadError> {
    let mut records = Vec::new();
    visit(database, prefix, |key, value| records.push((key.to_vec(), value.to_vec())))?;
    Ok(records)
}

/// Checks the written records whose keys start with `prefix`, and visits them in ascending order of their keys.
pub(crate) fn visit(
    database: &Database,
    prefix: &[u8],
    mut visit: impl FnMut(&[u8], &[u8]),
) -> Result<(), CommitteeReadError> {
    let mut options = ReadOptions::default();
    options.fill_cache(false);
    let mut iterator = database.db.raw_iterator_cf_opt(&database.committee(), options);
    iterator.seek(prefix);
    while let Some((key, value)) = iterator.item().filter(|(key, _)| key.starts_with(prefix)) {
        let payload =
            codec::decode_committee_value(key, value).map_err(|error| CommitteeReadError::damaged(key, error))?;
        visit(key, payload);
        iterator.next();
    }
    iterator.status().map_err(|error| CommitteeReadError::engine(database, error))
}
