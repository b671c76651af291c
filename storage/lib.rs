//! The disk of a node: the Raft log and vote, the ledger's tables and their snapshots, and the
//! records of a committee seat.
//!
//! A data folder contains a RocksDB database and a few small files:
//!
//! ```text
//! <dir>/db/          RocksDB: column families `meta`, `log`, `committee`, and per generation
//!                    g of the tables `ledger@g`, `ballots@g`, `events@g`, `audit@g`
//! <dir>/snapshots/   snapshot files, and at most one that is being received
//! <dir>/synced       the number of the last batch known to be on disk
//! <dir>/ballast      a file that a start deletes when the disk is full
//! <dir>/lock         held by the process that has the folder open
//! <dir>/incomplete   exists while the folder is being created or restored
//! <dir>/failed       exists after the disk has failed; the folder never opens again
//! <dir>/zstd         exists once the tables have rows that allow zstd
//! <dir>/backups.json how far the operator's backups reach
//! <dir>/mark-<name>  a flag that an operator set on this node, such as "hold the level"
//! ```
//!
//! # Durability
//!
//! The log, the vote, the tables and the committee records share **one write-ahead log** (WAL). So
//! the data after a crash is always a prefix of what was written.
//!
//! 1. One thread writes the vote, log entries, truncations, purges, the committed position and
//!    committee records, in the order of the requests. It puts everything in its queue into one
//!    batch, writes it, and syncs the WAL once for all callers.
//! 2. [`Store::commit_state`] writes the changes of applied entries together with the applied
//!    position in one batch, without a sync: after a crash, the entries can be applied again from
//!    the log. It first waits until the entries themselves were *written*, so after a crash the
//!    applied position is never ahead of the log.
//! 3. Every failed write or sync ends the process ([`FatalError`]). After a failed sync, the result
//!    of the write is unknown: the kernel may have dropped the pages, and a second sync would then
//!    report success. So the folder is marked, and the next start reads all data, and writes the
//!    end of the log to new files. A mark for damaged data keeps the folder closed. A full disk
//!    leaves no mark.
//!
//! # Checks at start
//!
//! [`Store::open`] refuses a damaged folder and says what to do, instead of guessing; see
//! [`OpenError`]. The log, the vote, the positions and the committee records are checked at every
//! start. Blocks of the tables are checked when they are read, and all of them whenever a snapshot
//! is saved.
//!
//! Storage does not know Raft, the committee's protocol or the ledger's rules. Votes, log ids,
//! memberships and committee records are opaque bytes, and a table is a sorted map from bytes to
//! bytes.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod applied;
mod clean;
mod codec;
mod committee;
mod compression;
mod create;
mod database;
mod encryption;
mod engine;
mod fatal;
mod files;
mod generation;
mod hot_rows;
mod identity;
mod lock;
mod log;
mod log_reader;
mod open;
mod options;
mod presence;
mod replace;
mod schema;
mod snapshot;
mod space;
mod state;
mod store;
mod versions;
mod view;
mod watermark;
mod writer;
mod zstd_mark;

pub use applied::Applied;
pub use clean::CleanError;
pub use committee::{
    COMMITTEE_BATCH_BYTES_MAX, COMMITTEE_CHANGES_MAX, COMMITTEE_KEY_BYTES_MAX, COMMITTEE_VALUE_BYTES_MAX,
    CommitteeReadError, CommitteeRow, CommitteeWrite, CommitteeWriteError,
};
pub use create::CreateError;
pub use encryption::DiskEncryption;
pub use fatal::{EXIT_CODE, FatalError, FatalHook, Stopped, exit_now, exit_process};
pub use identity::Identity;
pub use log::{LogBounds, LogRecord, ReadLogError};
pub use open::{CheckedFolder, OpenError};
pub use options::{AppliedReport, StoreObserver, StoreOptions, SyncedReport};
pub use replace::{DataReplacement, has_data, is_in_use, replaced_folders};
pub use snapshot::{
    BadSnapshot, Chunk, InstallError, ReceiveError, ReplayTables, RestoreError, SaveError, SnapshotDir, SnapshotFile,
    SnapshotHeader, SnapshotInfo, SnapshotReader, SnapshotReceiver, SnapshotRecord, TablesHasher, VerifiedSnapshot,
    restore, tables_digest, verify, write_later_snapshot, write_snapshot,
};
pub use space::DiskSpace;
pub use state::CommitError;
pub use store::Store;
pub use view::{LiveTables, StoreView};
pub use writer::{AppendError, WriteCallback};
