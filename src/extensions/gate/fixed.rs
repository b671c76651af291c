//! Files that must not change between the request for approval and the start of the command.

use std::fs::{self, File};
use std::io::{self, Read as _, Write};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use sha2::{Digest as _, Sha256};

/// The size of the buffer for reading files, in bytes.
const READ_BYTES: usize = 1 << 16;

/// A file as it was when the approval was asked for.
#[derive(Clone, Debug)]
pub(super) struct FixedFile {
    /// The name that approvers see.
    pub(super) name: String,
    path: PathBuf,
    /// The path after following all symbolic links. A program may read other files in its folder, so the same bytes at
    /// another path count as another program.
    pub(super) real_path: PathBuf,
    pub(super) content: FileContent,
}

/// Identifies the content of a file. A change of the content changes this value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum FileContent {
    Digest(Digest),
    /// Device, inode, size, and seconds and nanoseconds of the last change. This identifies a program that the user may
    /// run but not read.
    Unreadable([i128; 5]),
}

impl FixedFile {
    pub(super) fn new(name: String, path: PathBuf) -> io::Result<Self> {
        if !fs::metadata(&path)?.is_file() {
            return Err(io::Error::other("not a regular file"));
        }
        Ok(Self { real_path: fs::canonicalize(&path)?, content: FileContent::of(&path)?, name, path })
    }

    /// Describes how the file has changed since the request; `None` if it has not.
    pub(super) fn difference(&self) -> Option<String> {
        let name = &self.name;
        let now = match Self::new(name.clone(), self.path.clone()) {
            Ok(now) => now,
            Err(error) => return Some(format!("{name} can no longer be read: {error}")),
        };
        if now.real_path != self.real_path {
            let (now, before) = (now.real_path.display(), self.real_path.display());
            return Some(format!("{name} now leads to {now}, and not to {before}"));
        }
        let is_same = now.content == self.content;
        (!is_same).then(|| format!("{name} has changed since it was approved"))
    }
}

impl FileContent {
    fn of(path: &Path) -> io::Result<Self> {
        match File::open(path) {
            Ok(mut file) => copy_hashed(&mut file, &mut io::sink()).map(Self::Digest),
            Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
                let found = fs::metadata(path)?;
                Ok(Self::Unreadable([
                    found.dev().into(),
                    found.ino().into(),
                    found.size().into(),
                    found.ctime().into(),
                    found.ctime_nsec().into(),
                ]))
            }
            Err(error) => Err(error),
        }
    }
}

/// Copies a file of any length, and returns the SHA-256 of the bytes that it copied.
pub(super) fn copy_hashed(from: &mut File, to: &mut impl Write) -> io::Result<Digest> {
    let mut hasher = Sha256::new();
    let mut buffer = vec![0; READ_BYTES];
    loop {
        let count = match from.read(&mut buffer) {
            Ok(0) => return Ok(Digest::from_bytes(hasher.finalize().into())),
            Ok(count) => count,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(error),
        };
        let read = buffer.get(..count).unwrap_or_default();
        hasher.update(read);
        to.write_all(read)?;
    }
}
