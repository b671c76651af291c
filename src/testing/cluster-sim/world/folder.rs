//! The folder in which the guests of a world keep their files.

use rustix::fs::{XattrFlags, setxattr, statvfs};
use tempfile::{NamedTempFile, TempDir};

const MEMORY: &str = "/dev/shm";
const FREE_BYTES_MIN: u64 = 2 << 30;

/// Syncs are simulated, so a real disk would only cost time.
pub(super) fn create() -> TempDir {
    let folder = if is_memory_usable() { TempDir::new_in(MEMORY) } else { TempDir::new() };
    folder.unwrap()
}

/// Containers have little shared memory, and its files have extended attributes only from Linux 6.6 on.
fn is_memory_usable() -> bool {
    let has_space = statvfs(MEMORY).is_ok_and(|it| it.f_bavail * it.f_frsize >= FREE_BYTES_MIN);
    let has_attributes = |file: NamedTempFile| setxattr(file.path(), "user.probe", b"", XattrFlags::empty()).is_ok();
    has_space && NamedTempFile::new_in(MEMORY).is_ok_and(has_attributes)
}
