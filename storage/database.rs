//! The open RocksDB database, with all values that must exist as long as it is open.

use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

use aegis_ledger::ArchiveError;
use rocksdb::{BoundColumnFamily, Direction, IteratorMode, WriteBatch, WriteOptions};

use crate::codec::{self, key};
use crate::fatal::{Fatal, FatalError};
use crate::identity::Identity;
use crate::lock::FolderLock;
use crate::schema::{COMMITTEE, Db, LOG, META, Tuning};
use crate::zstd_mark::ZstdMark;

/// The pause before a write is repeated that RocksDB has refused, because flushing data to disk takes too long.
const STALL_RETRY: Duration = Duration::from_millis(1);

/// The paths in a data folder.
#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub(crate) dir: PathBuf,
}

impl Layout {
    pub(crate) fn new(dir: &Path) -> Self {
        Self { dir: dir.to_owned() }
    }

    pub(crate) fn db(&self) -> PathBuf {
        self.dir.join("db")
    }

    pub(crate) fn snapshots(&self) -> PathBuf {
        self.dir.join("snapshots")
    }

    pub(crate) fn watermark(&self) -> PathBuf {
        self.dir.join("synced")
    }

    pub(crate) fn ballast(&self) -> PathBuf {
        self.dir.join("ballast")
    }

    pub(crate) fn lock(&self) -> PathBuf {
        self.dir.join("lock")
    }

    pub(crate) fn incomplete(&self) -> PathBuf {
        self.dir.join("incomplete")
    }

    pub(crate) fn failed(&self) -> PathBuf {
        self.dir.join("failed")
    }

    pub(crate) fn zstd(&self) -> PathBuf {
        self.dir.join("zstd")
    }

    pub(crate) fn mark(&self, name: &'static str) -> PathBuf {
        self.dir.join(format!("mark-{name}"))
    }
}

/// RocksDB and its settings, and the folder's lock and identity. Views keep it open.
pub(crate) struct Database {
    pub(crate) db: Db,
    pub(crate) tuning: Tuning,
    pub(crate) zstd_mark: ZstdMark,
    pub(crate) identity: Identity,
    /// Ends the process when a read finds damaged data. It is set once the folder is open. Before that, damaged data
    /// are reported as an error of opening.
    pub(crate) fatal: OnceLock<Fatal>,
    /// Released after RocksDB is closed, because fields are dropped in the order of their declaration.
    pub(crate) _lock: Arc<FolderLock>,
}

impl Database {
    pub(crate) fn meta(&self) -> Arc<BoundColumnFamily<'_>> {
        fixed(&self.db, META)
    }

    pub(crate) fn log(&self) -> Arc<BoundColumnFamily<'_>> {
        fixed(&self.db, LOG)
    }

    pub(crate) fn committee(&self) -> Arc<BoundColumnFamily<'_>> {
        fixed(&self.db, COMMITTEE)
    }

    /// Writes a batch. If RocksDB cannot accept writes because its flushes are behind, this method waits and tries
    /// again.
    ///
    /// RocksDB itself must not wait. If a flush fails on a full disk while a write waits inside RocksDB, the write and
    /// the recovery wait for each other forever. RocksDB does not signal when it can write again, so this method tries
    /// repeatedly.
    pub(crate) fn write(&self, batch: &WriteBatch, mut options: WriteOptions) -> Result<(), rocksdb::Error> {
        options.set_no_slowdown(true);
        loop {
            match self.db.write_opt(WriteBatch::from_data(batch.data()), &options) {
                Err(error) if error.as_ref().ends_with("Write stall") => thread::sleep(STALL_RETRY),
                result => return result,
            }
        }
    }

    /// Converts the error of a failed read. If the data are damaged or the device fails, marks the folder as failed and
    /// ends the process, because the same read would fail again after every start.
    pub(crate) fn unreadable(&self, error: rocksdb::Error) -> ArchiveError {
        if let Some(failure) = FatalError::from_read(&error) {
            self.raise(&failure);
        }
        ArchiveError { reason: error.into_string() }
    }

    /// Ends the process because of a failure, if the folder is already open.
    pub(crate) fn raise(&self, failure: &FatalError) {
        if let Some(fatal) = self.fatal.get() {
            fatal.raise(failure);
        }
    }

    /// Reads the data folders to which peers are bound.
    pub(crate) fn read_pins(&self) -> Result<Vec<(u64, [u8; 16])>, ArchiveError> {
        let from = IteratorMode::From(key::PIN, Direction::Forward);
        let mut pins = Vec::new();
        for item in self.db.iterator_cf(&self.meta(), from) {
            let (key, value) = item.map_err(|error| self.unreadable(error))?;
            if !key.starts_with(key::PIN) {
                break;
            }
            let pin = codec::decode_pin(&key, &value)
                .map_err(|error| ArchiveError { reason: format!("the record of a peer's data folder: {error}") })?;
            pins.push(pin);
        }
        Ok(pins)
    }
}

/// Returns a column family that every folder has.
pub(crate) fn fixed<'db>(db: &'db Db, name: &str) -> Arc<BoundColumnFamily<'db>> {
    db.cf_handle(name).expect("the fixed column families are opened with the database and never dropped")
}
