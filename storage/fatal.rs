//! Failures that end the process. Some of them also mark the data folder as failed.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rocksdb::ErrorKind;

use crate::files::create_durable;

/// The store has stopped writing, after a [`FatalError`] or because it was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the store has stopped writing; whether this write is on disk is unknown")]
pub struct Stopped;

/// The exit status of the default [`StoreOptions::on_fatal`](crate::StoreOptions::on_fatal): `EX_IOERR` in
/// `sysexits.h`.
pub const EXIT_CODE: i32 = 74;

/// Called with the first failure. This function should end the process.
pub type FatalHook = Arc<dyn Fn(&FatalError) + Send + Sync>;

/// A failure after which the node must stop.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FatalError {
    /// A sync failed, so it is unknown whether the last writes are on disk.
    #[error("a sync of the log failed ({reason}); the result of the last writes is unknown. {REPAIR}")]
    Sync {
        /// The error message of RocksDB.
        reason: String,
    },
    /// The disk failed during a write.
    #[error("the disk failed ({reason}); the result of the last writes is unknown. {REPAIR}")]
    Device {
        /// The error message of RocksDB or the operating system.
        reason: String,
    },
    /// Data in the folder does not match its checksum.
    #[error("{DAMAGED} ({reason}). {REPLACE}")]
    Damaged {
        /// The error message of RocksDB, or the name of the damaged record.
        reason: String,
    },
    /// The disk is full. The folder can be opened again once there is free space.
    #[error(
        "the disk is full ({reason}); nothing acknowledged is lost. Free some space and \
         start the node again"
    )]
    NoSpace {
        /// The error message of RocksDB.
        reason: String,
    },
    /// A write failed for another reason, for example because of a limit of the process. The folder is not damaged and
    /// can be opened again.
    #[error(
        "a write to the data folder failed ({reason}); nothing acknowledged is lost. \
         Remove the cause and start the node again"
    )]
    Write {
        /// The error message of RocksDB or the operating system.
        reason: String,
    },
    #[error("the thread that writes the log panicked: {reason}")]
    WriterDied {
        /// The panic's message.
        reason: String,
    },
}

/// The marks of all versions begin with these words if data was damaged.
pub(crate) const DAMAGED: &str = "the data of this node is damaged";

const REPAIR: &str = "Repair the disk, and start the node again; it then checks all of its data";

/// Advice for a node whose disk cannot be trusted.
const REPLACE: &str = "Check the disk, and replace this node with one that has a new id, and a new \
    key if it has a committee seat: `aegis init --add-node`, then `aegis cluster replace`";

impl FatalError {
    /// Classifies the error of a write to RocksDB without a sync. The cause may be an earlier failure in the
    /// background, after which every write fails.
    pub(crate) fn from_write(error: &rocksdb::Error) -> Self {
        let reason = error.to_string();
        if is_no_space(error) {
            Self::NoSpace { reason }
        } else {
            Self::from_read(error).unwrap_or(Self::Write { reason })
        }
    }

    /// Classifies the error of a read from RocksDB. Returns `None` if the folder itself is intact, for example if the
    /// process has too many open files.
    pub(crate) fn from_read(error: &rocksdb::Error) -> Option<Self> {
        let reason = error.to_string();
        if error.kind() == ErrorKind::Corruption {
            Some(Self::Damaged { reason })
        } else if reason.contains("Input/output error") {
            Some(Self::Device { reason })
        } else {
            None
        }
    }

    /// Classifies the error of a write to RocksDB with a sync. The sync itself may have failed, so the error always
    /// marks the folder, even if the disk is full: after a failed sync, the operating system may show data that are not
    /// on disk. But a sync also appends to the manifest, which each start writes anew.
    pub(crate) fn from_sync(error: &rocksdb::Error) -> Self {
        let reason = error.to_string();
        if is_no_space(error) && reason.contains("/MANIFEST-") {
            Self::NoSpace { reason }
        } else {
            Self::Sync { reason }
        }
    }

    /// Classifies the error of a write to a file outside RocksDB.
    pub(crate) fn from_io(file: &str, error: &io::Error) -> Self {
        let reason = format!("{file}: {error}");
        match error.raw_os_error() {
            Some(libc::EIO) => Self::Device { reason },
            _ if error.kind() == io::ErrorKind::StorageFull => Self::NoSpace { reason },
            _ => Self::Write { reason },
        }
    }

    /// Returns true if the next start must not trust the files. A full disk or a limit of the process harms none.
    fn marks_folder(&self) -> bool {
        matches!(self, Self::Sync { .. } | Self::Device { .. } | Self::Damaged { .. })
    }
}

/// Returns true if RocksDB failed because the disk or the quota is full. The `rocksdb` crate gives access only to the
/// text of the error.
pub(crate) fn is_no_space(error: &rocksdb::Error) -> bool {
    let text = error.as_ref();
    text.contains("No space left on device") || text.contains("Disk quota exceeded")
}

/// Handles a [`FatalError`].
#[derive(Clone)]
pub(crate) struct Fatal {
    mark: PathBuf,
    hook: FatalHook,
    /// Set by the first failure. Further failures may follow from it before the process has ended, and are ignored.
    is_raised: Arc<AtomicBool>,
}

impl Fatal {
    pub(crate) fn new(mark: PathBuf, hook: FatalHook) -> Self {
        Self { mark, hook, is_raised: Arc::default() }
    }

    /// Handles a failure: marks the folder if it is harmed, and then calls the hook.
    pub(crate) fn raise(&self, error: &FatalError) {
        if self.is_raised.swap(true, Ordering::AcqRel) {
            return;
        }
        if error.marks_folder() {
            self.leave_mark(error);
        }
        (self.hook)(error);
    }

    fn leave_mark(&self, error: &FatalError) {
        if let Err(cause) = create_durable(&self.mark, error.to_string().as_bytes()) {
            tracing::error!(
                path = %self.mark.display(),
                error = %cause,
                "cannot mark the data folder as failed, so the next start will not check all of its data"
            );
        }
    }
}

/// Reads the failure that an earlier process has recorded in the mark; `None` if there is no mark.
pub(crate) fn read_mark(mark: &Path) -> io::Result<Option<String>> {
    match std::fs::read(mark) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

/// Returns a hook that logs the failure, and ends the process without running exit handlers. RocksDB's exit handlers wait
/// for background work, which may never finish on a failing disk.
pub fn exit_process(close_log: fn()) -> FatalHook {
    Arc::new(move |error| {
        tracing::error!(%error, "storage failed; the node stops");
        close_log();
        exit_now(EXIT_CODE);
    })
}

/// Ends the process without waiting for any other thread.
#[expect(unsafe_code, reason = "std::process::exit runs exit handlers, and abort may dump keys into a core file")]
pub fn exit_now(code: i32) -> ! {
    // SAFETY: `_exit` has no preconditions.
    unsafe { libc::_exit(code) }
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use super::*;

    fn raise(error: FatalError) -> Option<String> {
        let dir = tempfile::tempdir().unwrap();
        let mark = dir.path().join("failed");
        let seen = Arc::new(Mutex::new(Vec::new()));
        let hook: FatalHook = {
            let seen = Arc::clone(&seen);
            Arc::new(move |error| seen.lock().unwrap().push(error.clone()))
        };
        Fatal::new(mark.clone(), hook).raise(&error);
        assert_eq!(*seen.lock().unwrap(), [error]);
        read_mark(&mark).unwrap()
    }

    #[test]
    fn only_failures_that_harm_the_folder_mark_it() {
        let reason = || "planted".to_owned();
        let sync = FatalError::Sync { reason: reason() };
        assert_eq!(raise(sync.clone()), Some(sync.to_string()));
        let device = FatalError::from_io("file", &io::Error::from_raw_os_error(libc::EIO));
        assert_eq!(raise(device.clone()), Some(device.to_string()));
        let damaged = FatalError::Damaged { reason: reason() };
        assert_eq!(raise(damaged.clone()), Some(damaged.to_string()));

        let full = FatalError::from_io("file", &io::Error::from_raw_os_error(libc::ENOSPC));
        assert!(matches!(full, FatalError::NoSpace { .. }));
        assert_eq!(raise(full), None);
        let limit = FatalError::from_io("file", &io::Error::from_raw_os_error(libc::EMFILE));
        assert!(matches!(limit, FatalError::Write { .. }));
        assert_eq!(raise(limit), None);
        assert_eq!(raise(FatalError::WriterDied { reason: reason() }), None);
    }
}
