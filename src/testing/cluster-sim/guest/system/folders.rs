//! Notes which files a folder has at its sync. Hard links keep them, so a power loss can undo deletions and renames.

use std::fs;
use std::io;
use std::os::fd::{AsRawFd as _, BorrowedFd};
use std::os::unix::ffi::OsStrExt as _;

use aegis_simulation::protocol::SYNCED_NAMES;
use rustix::fs::{XattrFlags, fsetxattr, fstat};

pub(super) fn note_names(folder: BorrowedFd<'_>) -> io::Result<()> {
    let links = std::path::absolute(format!("synced-names/{}", fstat(folder)?.st_ino))?;
    if links.try_exists()? {
        fs::remove_dir_all(&links)?;
    }
    fs::create_dir_all(&links)?;
    for entry in fs::read_dir(format!("/proc/self/fd/{}", folder.as_raw_fd()))? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            fs::hard_link(entry.path(), links.join(entry.file_name()))?;
        }
    }
    Ok(fsetxattr(folder, SYNCED_NAMES, links.as_os_str().as_bytes(), XattrFlags::empty())?)
}
