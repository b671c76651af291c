//! Snapshot files: saving, verifying, and the folder with a node's snapshots.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use aegis_crypto::Digest;

use super::encode::{SaveError, write_snapshot};
use super::{BadSnapshot, SnapshotInfo, SnapshotReader};
use crate::clean::CleanError;
use crate::files::{remove_if_present, sync_dir};
use crate::options::StoreOptions;
use crate::space::SpaceMonitor;
use crate::view::StoreView;

/// The suffix of a file that is being received. The rest of its name is the snapshot's digest.
pub(super) const PARTIAL_SUFFIX: &str = ".partial";

/// The suffix of a file that is being saved.
const TEMPORARY_SUFFIX: &str = ".saving";
/// The name that a damaged file gets. The last damaged file is kept for inspection.
const DAMAGED: &str = "damaged";
/// The suffix of a complete snapshot in a [`SnapshotDir`].
const SNAPSHOT_SUFFIX: &str = ".snapshot";
const WRITE_BUFFER_BYTES: usize = 256 << 10;
/// A long file is synced in steps of this many bytes. So the final sync is short, and does not delay the syncs of the
/// log.
const SYNC_STEP_BYTES: usize = 8 << 20;

/// Writes and syncs a temporary file. Fails if the free space falls below the configured minimum.
fn save_beside(view: &StoreView, folder: &DirInner) -> Result<(tempfile::NamedTempFile, SnapshotInfo), SaveError> {
    let temporary = tempfile::Builder::new().prefix(".").suffix(TEMPORARY_SUFFIX).tempfile_in(&folder.path)?;
    let sink = SteppedSync { file: temporary.as_file(), unsynced: 0, folder };
    sink.check_space()?;
    let mut buffered = BufWriter::with_capacity(WRITE_BUFFER_BYTES, sink);
    let info = write_snapshot(view, &mut buffered)?;
    buffered.into_inner().map_err(io::IntoInnerError::into_error)?;
    temporary.as_file().sync_all()?;
    Ok((temporary, info))
}

struct SteppedSync<'a> {
    file: &'a File,
    unsynced: usize,
    folder: &'a DirInner,
}

impl SteppedSync<'_> {
    fn check_space(&self) -> io::Result<()> {
        if self.folder.space.space()?.below_floor {
            return Err(io::Error::new(
                io::ErrorKind::StorageFull,
                "the free disk space is below the configured minimum",
            ));
        }
        Ok(())
    }
}

impl Write for SteppedSync<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.file.write(bytes)?;
        self.folder.bytes_saved.fetch_add(written as u64, Ordering::Relaxed);
        self.unsynced += written;
        if self.unsynced >= SYNC_STEP_BYTES {
            self.file.sync_data()?;
            self.unsynced = 0;
            self.check_space()?;
        }
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

/// Reads a whole snapshot file, and checks its checksums, its counts and its digest.
pub fn verify(path: &Path) -> Result<SnapshotInfo, BadSnapshot> {
    let file = File::open(path).map_err(BadSnapshot::Io)?;
    SnapshotReader::new(file)?.read(|_| Ok(()))
}

/// A complete snapshot in a [`SnapshotDir`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotFile {
    pub path: PathBuf,
    /// The applied index of the snapshot.
    pub index: u64,
    pub digest: Digest,
    pub bytes: u64,
}

impl SnapshotFile {
    /// Opens the file for reading. The file can be read to its end even if it is deleted from the folder in the
    /// meantime.
    pub fn open(&self) -> io::Result<File> {
        File::open(&self.path)
    }

    fn name(index: u64, digest: &Digest) -> String {
        format!("{index:020}-{digest}{SNAPSHOT_SUFFIX}")
    }

    fn parse(path: PathBuf) -> io::Result<Option<Self>> {
        let parsed = path.file_name().and_then(|name| {
            let name = name.to_str()?.strip_suffix(SNAPSHOT_SUFFIX)?;
            let (index, digest) = name.split_once('-')?;
            Some((index.parse().ok()?, digest.parse().ok()?))
        });
        let Some((index, digest)) = parsed else {
            return Ok(None);
        };
        let bytes = match fs::metadata(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            metadata => metadata?.len(),
        };
        Ok(Some(Self { path, index, digest, bytes }))
    }
}

/// The folder in which a node keeps its newest snapshots. Cheap to clone.
#[derive(Clone, Debug)]
pub struct SnapshotDir {
    pub(super) inner: Arc<DirInner>,
}

#[derive(Debug)]
pub(super) struct DirInner {
    pub(super) path: PathBuf,
    kept: usize,
    pub(super) bytes_max: Option<u64>,
    bytes_saved: AtomicU64,
    pub(super) space: Arc<SpaceMonitor>,
    /// True while a snapshot is being received.
    pub(super) receiving: Mutex<bool>,
}

impl SnapshotDir {
    /// Opens the folder, and removes files that an earlier process has not completely saved. A file that was partly
    /// received stays, so its transfer can continue.
    pub(crate) fn open(path: &Path, options: &StoreOptions, space: Arc<SpaceMonitor>) -> io::Result<Self> {
        for entry in fs::read_dir(path)? {
            let entry = entry?.path();
            if has_suffix(&entry, TEMPORARY_SUFFIX) {
                fs::remove_file(entry)?;
            }
        }
        Ok(Self {
            inner: Arc::new(DirInner {
                path: path.to_owned(),
                kept: options.snapshots_kept.max(1),
                bytes_max: options.snapshot_bytes_max,
                bytes_saved: AtomicU64::new(0),
                space,
                receiving: Mutex::new(false),
            }),
        })
    }

    /// Saves the snapshot of a view, and removes the oldest snapshots. Fails if the free space falls below the
    /// configured minimum.
    pub fn save(&self, view: &StoreView) -> Result<(SnapshotFile, SnapshotInfo), SaveError> {
        let (temporary, info) = save_beside(view, &self.inner)?;
        let file = self.file_of(&info);
        temporary.persist(&file.path).map_err(|error| error.error)?;
        self.added(&file)?;
        Ok((file, info))
    }

    /// Returns the number of bytes that all calls of [`Self::save`] have written so far.
    pub fn bytes_saved(&self) -> u64 {
        self.inner.bytes_saved.load(Ordering::Relaxed)
    }

    /// Returns the complete snapshots, oldest first.
    pub fn list(&self) -> io::Result<Vec<SnapshotFile>> {
        let mut files = Vec::new();
        for entry in fs::read_dir(&self.inner.path)? {
            files.extend(SnapshotFile::parse(entry?.path())?);
        }
        files.sort_by_key(|file| (file.index, file.digest));
        Ok(files)
    }

    /// Removes the files of all snapshots from before the index `upto`, including damaged and incomplete ones.
    pub(crate) fn remove_before(&self, upto: u64) -> Result<(), CleanError> {
        let receiving = self.inner.receiving.lock();
        let receiving = receiving.unwrap_or_else(PoisonError::into_inner);
        if *receiving {
            return Err(CleanError::ReceivingSnapshot);
        }
        self.remove_other_partials(Path::new(""))?;
        remove_if_present(&self.inner.path.join(DAMAGED))?;
        for file in self.list()? {
            if file.index < upto {
                fs::remove_file(&file.path)?;
            }
        }
        drop(receiving);
        Ok(sync_dir(&self.inner.path)?)
    }

    /// Renames a damaged snapshot to `damaged`, so it is never used again. An earlier file of that name is replaced.
    pub fn rename_damaged(&self, file: &SnapshotFile) -> io::Result<()> {
        fs::rename(&file.path, self.inner.path.join(DAMAGED))?;
        sync_dir(&self.inner.path)
    }

    /// Returns the newest complete snapshot.
    pub fn latest(&self) -> io::Result<Option<SnapshotFile>> {
        Ok(self.list()?.pop())
    }

    pub(super) fn file_of(&self, info: &SnapshotInfo) -> SnapshotFile {
        let index = info.header.applied.index;
        SnapshotFile {
            path: self.inner.path.join(SnapshotFile::name(index, &info.digest)),
            index,
            digest: info.digest,
            bytes: info.bytes,
        }
    }

    /// Makes the name of a new file durable, and removes the oldest snapshots.
    pub(super) fn added(&self, new: &SnapshotFile) -> io::Result<()> {
        sync_dir(&self.inner.path)?;
        let mut others = self.list()?;
        others.retain(|file| file.path != new.path);
        let surplus = (others.len() + 1).saturating_sub(self.inner.kept);
        for file in others.iter().take(surplus) {
            fs::remove_file(&file.path)?;
        }
        Ok(())
    }

    pub(super) fn remove_other_partials(&self, keep: &Path) -> io::Result<()> {
        for entry in fs::read_dir(&self.inner.path)? {
            let entry = entry?.path();
            if has_suffix(&entry, PARTIAL_SUFFIX) && entry != keep {
                fs::remove_file(entry)?;
            }
        }
        Ok(())
    }
}

fn has_suffix(path: &Path, suffix: &str) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().ends_with(suffix.as_bytes()))
}
