//! The settings of a [`Store`](crate::Store), and the interface for its reports.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use crate::fatal::{FatalHook, exit_process};

/// The settings of a [`Store`](crate::Store). With the defaults, a node needs less than 300 MB of
/// memory, no matter how long its history is, and three nodes can share a machine with two cores.
#[derive(Clone)]
pub struct StoreOptions {
    /// The size of the cache for blocks, indexes and filters, in bytes.
    pub block_cache_bytes: usize,
    /// The size of all memtables together, in bytes.
    pub memtable_bytes: usize,
    /// The maximum size of the write-ahead log, in bytes. Above it, column families with few writes are flushed. After
    /// a crash, a start replays at most about this much.
    pub wal_bytes: u64,
    /// The maximum size of written log entries that stay in memory for replication, in bytes.
    pub log_tail_bytes: usize,
    /// The size of the file that is deleted when the disk is full, in bytes.
    pub ballast_bytes: u64,
    /// [`Store::is_low_on_space`](crate::Store::is_low_on_space) returns true if the free space is below this number of
    /// bytes.
    pub free_floor_bytes: u64,
    /// The maximum number of table files that stay open.
    pub open_tables_max: u16,
    /// The number of snapshot files that are kept; at least 1.
    pub snapshots_kept: usize,
    /// The maximum size of a snapshot that is accepted from another node, in bytes. Without it, only the free space
    /// limits a snapshot.
    pub snapshot_bytes_max: Option<u64>,
    /// Called after a failure that must end the process. The default logs the failure and exits with
    /// [`EXIT_CODE`](crate::EXIT_CODE). If this function returns, every later write fails with
    /// [`Stopped`](crate::Stopped).
    pub on_fatal: FatalHook,
    /// Receives reports about syncs and applied batches.
    pub observer: Arc<dyn StoreObserver>,
}

const MIB: usize = 1 << 20;

impl Default for StoreOptions {
    fn default() -> Self {
        Self {
            block_cache_bytes: 32 * MIB,
            memtable_bytes: 40 * MIB,
            wal_bytes: 64 << 20,
            log_tail_bytes: 8 * MIB,
            ballast_bytes: 16 << 20,
            free_floor_bytes: 64 << 20,
            open_tables_max: 512,
            snapshots_kept: 2,
            snapshot_bytes_max: None,
            on_fatal: exit_process(|| ()),
            observer: Arc::new(()),
        }
    }
}

impl fmt::Debug for StoreOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Options")
            .field("block_cache_bytes", &self.block_cache_bytes)
            .field("memtable_bytes", &self.memtable_bytes)
            .field("wal_bytes", &self.wal_bytes)
            .field("log_tail_bytes", &self.log_tail_bytes)
            .field("ballast_bytes", &self.ballast_bytes)
            .field("free_floor_bytes", &self.free_floor_bytes)
            .field("open_tables_max", &self.open_tables_max)
            .field("snapshots_kept", &self.snapshots_kept)
            .field("snapshot_bytes_max", &self.snapshot_bytes_max)
            .finish_non_exhaustive()
    }
}

/// A report about a batch of the writer that was synced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyncedReport {
    /// The duration of the sync alone.
    pub duration: Duration,
    /// The number of callers that waited for the sync.
    pub waiters: usize,
    /// The number of log entries in the batch.
    pub entries: usize,
    /// The size of the batch.
    pub bytes: usize,
}

/// A report about a written batch of applied entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppliedReport {
    /// The duration of the write, without the time that it waited for the log.
    pub duration: Duration,
    /// The number of changes in the batch.
    pub changes: usize,
    /// The size of the batch.
    pub bytes: usize,
}

/// Receives reports about the storage. The methods are called on the threads that do the work, so
/// they must return quickly.
pub trait StoreObserver: Send + Sync {
    /// A batch of votes, log entries and committee records was synced.
    fn synced(&self, report: &SyncedReport) {
        let _ = report;
    }

    /// The changes of applied entries were written.
    fn applied(&self, report: &AppliedReport) {
        let _ = report;
    }
}

/// An observer that ignores all reports.
impl StoreObserver for () {}
