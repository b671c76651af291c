//! Writes and syncs. Files are real, but a sync only takes time, and notes how much of the file survives a power loss.

use std::os::fd::BorrowedFd;
use std::time::Duration;

use aegis_simulation::fact::Fact;
use aegis_simulation::protocol::{Disk, SYNCED_LENGTH};
use libc::{c_int, c_void, off_t, ssize_t};
use rustix::fs::{FileType, XattrFlags, fsetxattr, fstat};

use super::connections::connections;
use super::disk::{disk, stalled};
use super::events::events;
use super::folders::note_names;
use super::scheduler::{self, Wait};
use super::{driver, fail};

const FAST_SYNC_MAX: Duration = Duration::from_millis(2);

/// Returns `None` for a folder, a socket and the like.
fn length_of_file(file: BorrowedFd<'_>) -> Option<u64> {
    let found = fstat(file).ok()?;
    let is_file = FileType::from_raw_mode(found.st_mode) == FileType::RegularFile;
    is_file.then_some(found.st_size.cast_unsigned())
}

#[unsafe(no_mangle)]
extern "C" fn fsync(file: BorrowedFd<'_>) -> c_int {
    let length = length_of_file(file);
    let longest = match disk() {
        Disk::Slow(longest) => longest,
        _ => FAST_SYNC_MAX,
    };
    let longest = longest.as_micros().try_into().unwrap();
    scheduler::sleep(Duration::from_micros(scheduler::draw(longest)));
    if let Disk::Throttled(time) = disk() {
        scheduler::sleep(time);
    }
    while disk() == Disk::Stalled {
        scheduler::block(Wait::Address(stalled()), None);
    }
    match (disk(), length) {
        (Disk::Failing, _) => return fail(libc::EIO),
        (Disk::Lying, _) => {}
        (_, None) => note_names(file).expect("only files and folders are synced"),
        (_, Some(length)) => {
            let noted = fsetxattr(file, SYNCED_LENGTH, &length.to_le_bytes(), XattrFlags::empty());
            noted.expect("TMPDIR must be on a file system with extended attributes");
        }
    }
    driver::report(Fact::Synced);
    0
}

#[unsafe(no_mangle)]
extern "C" fn fdatasync(file: BorrowedFd<'_>) -> c_int {
    fsync(file)
}

/// RocksDB reserves many megabytes for each file. That changes no length, and only costs time.
#[unsafe(no_mangle)]
extern "C" fn fallocate(_: c_int, mode: c_int, _: off_t, _: off_t) -> c_int {
    match mode & libc::FALLOC_FL_KEEP_SIZE {
        0 => fail(libc::EOPNOTSUPP),
        _ => 0,
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn write(file: c_int, bytes: *const c_void, count: usize) -> ssize_t {
    if events().is_eventfd(file) {
        events().raise(file, libc::EPOLLIN);
        return count.cast_signed();
    }
    // SAFETY: the arguments are the caller's.
    unsafe {
        let is_data = || file > 2 && length_of_file(BorrowedFd::borrow_raw(file)).is_some();
        if disk() == Disk::Full && is_data() {
            return fail(libc::ENOSPC);
        }
        real!(write(file => c_int, bytes => *const c_void, count => usize) -> ssize_t)
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn close(file: c_int) -> c_int {
    connections().close(file);
    events().close(file);
    // SAFETY: the descriptor is the caller's.
    unsafe { real!(close(file => c_int) -> c_int) }
}
