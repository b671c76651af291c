//! The Raft log: its bounds, its newest entries in memory, and reads.
//!
//! An entry can be read as soon as it was appended. Entries that are not written yet are always in memory. Written
//! entries stay in memory while there is room, so replication to followers that keep up never reads from RocksDB.

mod tail;

use bytes::Bytes;

pub(crate) use tail::{Budget, LogGap, LogTail, TailRead, WriteNumber};

use crate::codec::DecodeError;
use crate::fatal::FatalError;

/// One entry of the Raft log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRecord {
    /// The position in the log. The first entry of a cluster has index 0.
    pub index: u64,
    /// The entry, as the caller encodes it.
    pub payload: Bytes,
}

/// The first and the last index of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogBounds {
    /// The id of the last purged entry, as the caller passed it to [`Store::purge`](crate::Store::purge).
    pub purged: Option<Bytes>,
    /// The index of the first entry that was not purged; `None` if there is none.
    pub first: Option<u64>,
    /// The index of the last entry, even if it was purged.
    pub last: Option<u64>,
}

/// Why log entries cannot be read. Each of these errors stops the node, because it must not continue with an unreadable
/// log.
#[derive(Debug, thiserror::Error)]
pub enum ReadLogError {
    /// An entry between the bounds of the log is missing.
    #[error("log entry {index} is missing")]
    Missing { index: u64 },
    /// An entry cannot be decoded.
    #[error("log entry {index} is damaged: {reason}")]
    Damaged { index: u64, reason: String },
    /// RocksDB failed.
    #[error("cannot read the log: {reason}")]
    Engine { reason: String },
}

impl ReadLogError {
    /// Returns the failure that must end the process. Returns `None` for an error of RocksDB, because
    /// [`Database`](crate::database::Database) has already handled it.
    pub(crate) fn damage(&self) -> Option<FatalError> {
        match self {
            Self::Missing { .. } | Self::Damaged { .. } => Some(FatalError::Damaged { reason: self.to_string() }),
            Self::Engine { .. } => None,
        }
    }

    pub(crate) fn damaged(index: u64, error: DecodeError) -> Self {
        Self::Damaged { index, reason: error.to_string() }
    }
}
