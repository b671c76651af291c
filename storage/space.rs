//! Free disk space. Below a configured minimum, the node should refuse writes. A start deletes a ballast file if the
//! disk is full nevertheless.
//!
//! After a write has failed for lack of space, RocksDB accepts no more writes, and the `rocksdb` crate has no way to
//! resume it. So callers check [`SpaceMonitor::is_low`] before they accept new work. This keeps the disk from filling
//! up, while reads and administration still work. If the disk is full nevertheless, the process ends. The next start
//! deletes the ballast file, and uses its space to replay the log. The failed process must free nothing: RocksDB would begin
//! to flush its column families one by one, and an exit in between leaves a folder that it refuses to open.

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use crate::files::{private_file, remove_if_present};

/// How long [`SpaceMonitor::is_low`] uses an earlier measurement.
const SAMPLE_AGE_MAX: Duration = Duration::from_millis(100);

/// The free and the total space on the file system with the data folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskSpace {
    /// The bytes that the node can still use.
    pub free_bytes: u64,
    /// The size of the whole file system.
    pub total_bytes: u64,
    /// Whether the free bytes are below the floor.
    pub below_floor: bool,
}

/// Measures the free space. [`SpaceMonitor::is_low`] measures it at most once in each [`SAMPLE_AGE_MAX`].
#[derive(Debug)]
pub(crate) struct SpaceMonitor {
    /// An open folder can be measured even after it was deleted.
    dir: File,
    floor_bytes: u64,
    is_low: Mutex<Option<(Instant, bool)>>,
}

impl SpaceMonitor {
    pub(crate) fn new(dir: &Path, floor_bytes: u64) -> io::Result<Self> {
        Ok(Self { dir: File::open(dir)?, floor_bytes, is_low: Mutex::new(None) })
    }

    pub(crate) fn floor_bytes(&self) -> u64 {
        self.floor_bytes
    }

    /// Asks the file system for its free space.
    pub(crate) fn space(&self) -> io::Result<DiskSpace> {
        let stat = rustix::fs::fstatvfs(&self.dir)?;
        let free_bytes = stat.f_bavail.saturating_mul(stat.f_frsize);
        Ok(DiskSpace {
            free_bytes,
            total_bytes: stat.f_blocks.saturating_mul(stat.f_frsize),
            below_floor: free_bytes < self.floor_bytes,
        })
    }

    /// Returns true if the free space is below the configured minimum, or cannot be measured.
    pub(crate) fn is_low(&self) -> bool {
        let mut sample = self.is_low.lock().expect("nothing panics while it holds the sample");
        if let Some((at, is_low)) = *sample
            && at.elapsed() < SAMPLE_AGE_MAX
        {
            return is_low;
        }
        let is_low = self.space().map_or_else(
            |error| {
                tracing::error!(%error, "cannot determine the free disk space");
                true
            },
            |space| space.below_floor,
        );
        *sample = Some((Instant::now(), is_low));
        is_low
    }
}

/// A file that only reserves disk space.
#[derive(Debug)]
pub(crate) struct Ballast {
    path: PathBuf,
    bytes: u64,
}

impl Ballast {
    pub(crate) fn new(path: &Path, bytes: u64) -> Self {
        Self { path: path.to_owned(), bytes }
    }

    /// Deletes the file, so its space is free again.
    pub(crate) fn release(&self) -> io::Result<()> {
        remove_if_present(&self.path)
    }

    /// Creates the file, unless the free space would then be below the configured minimum.
    pub(crate) fn take(&self, space: &SpaceMonitor) -> io::Result<()> {
        let present = match std::fs::metadata(&self.path) {
            Ok(metadata) => metadata.len(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => 0,
            Err(error) => return Err(error),
        };
        if present == self.bytes {
            return Ok(());
        }
        self.release()?;
        let needed = space.floor_bytes().saturating_add(self.bytes);
        if self.bytes == 0 || space.space()?.free_bytes < needed {
            return Ok(());
        }
        let file = private_file().create_new(true).open(&self.path)?;
        rustix::fs::fallocate(&file, rustix::fs::FallocateFlags::empty(), 0, self.bytes)?;
        Ok(())
    }
}
