//! Receives a snapshot piece by piece. An interrupted transfer continues where it stopped, even after a restart.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;

use aegis_crypto::Digest;

use super::digest::TablesHasher;
use super::files::{PARTIAL_SUFFIX, SnapshotDir, SnapshotFile};
use super::install::tables_bytes;
use super::{BadSnapshot, SnapshotInfo, SnapshotReader, SnapshotRecord};
use crate::files::private_file;

/// Why a snapshot was not received.
#[derive(Debug, thiserror::Error)]
pub enum ReceiveError {
    #[error("another snapshot is being received")]
    Busy,
    /// The snapshot is larger than this node accepts.
    #[error("the snapshot has {found} bytes; at most {max} are accepted")]
    TooLarge { found: u64, max: u64 },
    /// The disk has too little free space for the file and for the tables in it.
    #[error(
        "the snapshot needs {needed} bytes of free disk space to be received and installed, but only {free} are free"
    )]
    NoSpace {
        /// The number of bytes for the rest of the file, for its tables (an estimate), and for the free space that must
        /// remain.
        needed: u64,
        free: u64,
    },
    #[error("a piece at offset {found} was sent; the transfer continues at {expected}")]
    Offset { expected: u64, found: u64 },
    /// More bytes were sent than announced.
    #[error("{found} bytes were sent; the snapshot has {size}")]
    Overrun { size: u64, found: u64 },
    /// The transfer is not complete.
    #[error("{found} bytes were received; the snapshot has {size}")]
    Incomplete { size: u64, found: u64 },
    /// The received file is not a complete snapshot. It was removed.
    #[error("the received file is not a complete snapshot")]
    Bad(#[from] BadSnapshot),
    /// The received file is not the announced snapshot. It was removed.
    #[error("a snapshot with the digest {found} was received; {announced} was announced")]
    OtherDigest {
        announced: Digest,
        /// The digest of the received file.
        found: Digest,
    },
    /// A file operation failed.
    #[error("cannot store the snapshot")]
    Io(#[from] io::Error),
}

/// A snapshot that is being received. If this value is dropped, the received part of the file stays on disk.
#[derive(Debug)]
pub struct SnapshotReceiver {
    dir: SnapshotDir,
    file: File,
    path: PathBuf,
    digest: Digest,
    bytes: u64,
    offset: u64,
}

impl SnapshotDir {
    /// Starts to receive a snapshot with this digest and size, or continues an earlier transfer of the same snapshot.
    /// Only one snapshot is received at a time. A partly received file of another snapshot is removed.
    pub fn receive(&self, digest: Digest, bytes: u64) -> Result<SnapshotReceiver, ReceiveError> {
        SnapshotReceiver::begin(self.clone(), digest, bytes)
    }

    /// Returns the size of the largest snapshot that is accepted, if one is configured.
    pub fn bytes_max(&self) -> Option<u64> {
        self.inner.bytes_max
    }

    /// Returns the free space that is needed to receive and install a snapshot of this size.
    pub fn space_to_receive(&self, bytes: u64) -> u64 {
        let floor = self.inner.space.floor_bytes();
        bytes.saturating_add(tables_bytes(bytes)).saturating_add(floor)
    }
}

impl SnapshotReceiver {
    fn begin(dir: SnapshotDir, digest: Digest, bytes: u64) -> Result<Self, ReceiveError> {
        if let Some(max) = dir.inner.bytes_max.filter(|max| bytes > *max) {
            return Err(ReceiveError::TooLarge { found: bytes, max });
        }
        claim(&dir)?;
        let path = dir.inner.path.join(format!("{digest}{PARTIAL_SUFFIX}"));
        Self::open(&dir, path, digest, bytes).inspect_err(|_| release(&dir))
    }

    fn open(dir: &SnapshotDir, path: PathBuf, digest: Digest, bytes: u64) -> Result<Self, ReceiveError> {
        dir.remove_other_partials(&path)?;
        let file = private_file().create(true).truncate(false).open(&path)?;
        let mut offset = file.metadata()?.len();
        if offset > bytes {
            file.set_len(0)?;
            offset = 0;
        }
        check_space_to_install(dir, bytes, offset)?;
        Ok(Self { dir: dir.clone(), file, path, digest, bytes, offset })
    }

    /// Checks that there is still enough space for the tables in the snapshot.
    pub fn check_space(&self) -> Result<(), ReceiveError> {
        check_space_to_install(&self.dir, self.bytes, self.offset)
    }

    /// Number of bytes received so far. The transfer continues at this offset.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// Adds a piece, and returns the offset after it.
    pub fn append(&mut self, offset: u64, piece: &[u8]) -> Result<u64, ReceiveError> {
        if offset != self.offset {
            return Err(ReceiveError::Offset { expected: self.offset, found: offset });
        }
        let end = offset.saturating_add(piece.len() as u64);
        if end > self.bytes {
            return Err(ReceiveError::Overrun { size: self.bytes, found: end });
        }
        check_space(&self.dir, piece.len() as u64)?;
        self.file.write_all_at(piece, offset)?;
        self.offset = end;
        Ok(end)
    }

    /// Checks that the received file is intact, and shows each of its records to `visit`. A damaged file is removed.
    pub fn verify(self, visit: impl FnMut(SnapshotRecord<'_>)) -> Result<VerifiedSnapshot, ReceiveError> {
        if self.offset != self.bytes {
            return Err(ReceiveError::Incomplete { size: self.bytes, found: self.offset });
        }
        self.file.sync_all()?;
        match self.check(visit) {
            Ok((info, tables)) => Ok(VerifiedSnapshot { receiver: self, info, tables }),
            Err(error) => {
                fs::remove_file(&self.path)?;
                Err(error)
            }
        }
    }

    fn check(&self, mut visit: impl FnMut(SnapshotRecord<'_>)) -> Result<(SnapshotInfo, Digest), ReceiveError> {
        let mut hasher = TablesHasher::default();
        let info = SnapshotReader::new(File::open(&self.path)?)?.read(|chunk| {
            for record in chunk.records() {
                hasher.record(record.table, record.key, record.value);
                visit(record);
            }
            Ok::<_, BadSnapshot>(())
        })?;
        if info.digest != self.digest {
            return Err(ReceiveError::OtherDigest { announced: self.digest, found: info.digest });
        }
        let tables = hasher.finish(&info.header);
        Ok((info, tables))
    }
}

/// A received file that is intact. It is not among the node's snapshots yet, because its tables may be forged.
#[derive(Debug)]
pub struct VerifiedSnapshot {
    receiver: SnapshotReceiver,
    pub info: SnapshotInfo,
    /// The [digest of its tables](super::tables_digest).
    pub tables: Digest,
}

impl VerifiedSnapshot {
    /// Adds the file to the node's snapshots.
    pub fn keep(self) -> Result<SnapshotFile, ReceiveError> {
        let SnapshotReceiver { dir, path, .. } = &self.receiver;
        let file = dir.file_of(&self.info);
        fs::rename(path, &file.path)?;
        dir.added(&file)?;
        Ok(file)
    }

    /// Removes the file.
    pub fn discard(self) -> Result<(), ReceiveError> {
        Ok(fs::remove_file(&self.receiver.path)?)
    }
}

impl Drop for SnapshotReceiver {
    fn drop(&mut self) {
        release(&self.dir);
    }
}

/// Checks that enough free space remains after a piece was written.
fn check_space(dir: &SnapshotDir, bytes: u64) -> Result<(), ReceiveError> {
    let needed = bytes.saturating_add(dir.inner.space.floor_bytes());
    let free = dir.inner.space.space()?.free_bytes;
    if free < needed {
        return Err(ReceiveError::NoSpace { needed, free });
    }
    Ok(())
}

/// Checks that there is enough space for the rest of a file, and for the tables in it.
fn check_space_to_install(dir: &SnapshotDir, bytes: u64, offset: u64) -> Result<(), ReceiveError> {
    check_space(dir, (bytes - offset).saturating_add(tables_bytes(bytes)))
}

fn claim(dir: &SnapshotDir) -> Result<(), ReceiveError> {
    let mut receiving = dir.inner.receiving.lock().expect("nothing panics while it holds the flag");
    if *receiving {
        return Err(ReceiveError::Busy);
    }
    *receiving = true;
    Ok(())
}

fn release(dir: &SnapshotDir) {
    *dir.inner.receiving.lock().expect("nothing panics while it holds the flag") = false;
}
