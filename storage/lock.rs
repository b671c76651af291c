//! The lock of a data folder. Only one process at a time can have it.

use std::fs::{File, TryLockError};
use std::path::Path;

use crate::files::private_file;

/// The lock of an open folder. Dropping this value releases the lock.
///
/// The kernel ties the lock to the open file. A child process shares this file between `fork` and `exec`. If another
/// thread is starting a process at this moment, closing the file in this process would not release the lock. So the
/// lock is released explicitly.
#[derive(Debug)]
pub(crate) struct FolderLock(File);

impl FolderLock {
    /// Takes the lock. Fails if another process holds it.
    pub(crate) fn take(path: &Path) -> Result<Self, TryLockError> {
        let file = private_file().create(true).truncate(false).open(path).map_err(TryLockError::Error)?;
        file.try_lock()?;
        Ok(Self(file))
    }
}

impl Drop for FolderLock {
    fn drop(&mut self) {
        if let Err(error) = self.0.unlock() {
            tracing::warn!(%error, "cannot release the lock of the data folder");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lock_is_released_even_if_a_child_process_has_the_file() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("lock");
        let lock = FolderLock::take(&path).unwrap();
        let of_a_child = lock.0.try_clone().unwrap();
        assert!(matches!(FolderLock::take(&path), Err(TryLockError::WouldBlock)));
        drop(lock);
        FolderLock::take(&path).unwrap();
        drop(of_a_child);
    }
}
