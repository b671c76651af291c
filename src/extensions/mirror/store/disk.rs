//! Durable changes of files.

use std::fs::{self, File, Permissions};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_files::secret::{self, parent, sync_parent};
use rustix::io::Errno;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tempfile::NamedTempFile;

/// A mirror has only what anybody may read.
const FILE_MODE: u32 = 0o644;

/// A file or a folder of the mirror cannot be read or written.
#[derive(Debug, thiserror::Error)]
#[error("cannot use {}", path.display())]
pub struct MirrorFileError {
    path: PathBuf,
    source: io::Error,
}

pub(crate) type FileResult<T> = Result<T, MirrorFileError>;

impl MirrorFileError {
    /// Adds the path to an error. For use with `map_err`.
    pub(crate) fn at<E: Into<io::Error>>(path: &Path) -> impl FnOnce(E) -> Self {
        move |source| Self { path: path.to_owned(), source: source.into() }
    }

    /// Whether the process or the system has too many open files, which readers can cause.
    pub(crate) fn is_out_of_files(&self) -> bool {
        matches!(Errno::from_io_error(&self.source), Some(Errno::MFILE | Errno::NFILE))
    }

    pub(crate) fn is_disk_full(&self) -> bool {
        matches!(self.source.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge)
    }
}

/// The folder in which files are written before they get their names. A crash therefore leaves no text in a place where
/// an erasure would miss it.
#[derive(Clone, Debug)]
pub(crate) struct Incoming(Arc<Path>);

impl Incoming {
    /// Creates the folder, or removes what a crash has left in it.
    pub(crate) fn open(path: &Path) -> FileResult<Self> {
        create_folder(path)?;
        for name in names_in(path)? {
            remove(&path.join(name))?;
        }
        Ok(Self(path.into()))
    }

    /// Creates a file that is removed when it is dropped.
    pub(crate) fn create(&self) -> FileResult<NamedTempFile> {
        let file = NamedTempFile::new_in(&self.0).map_err(MirrorFileError::at(&self.0))?;
        let mode = Permissions::from_mode(FILE_MODE);
        fs::set_permissions(file.path(), mode).map_err(MirrorFileError::at(file.path()))?;
        Ok(file)
    }

    /// Creates or replaces a file. Readers see the old content or the new one, never a part.
    pub(crate) fn write_json(&self, path: &Path, value: &impl Serialize) -> FileResult<()> {
        let bytes = serde_json::to_vec(value).map_err(MirrorFileError::at(path))?;
        let mut file = self.create()?;
        file.write_all(&bytes).map_err(MirrorFileError::at(path))?;
        persist(file, path)
    }
}

/// Gives a new file its name, and makes both durable.
pub(crate) fn persist(file: NamedTempFile, path: &Path) -> FileResult<()> {
    create_folder(parent(path))?;
    secret::persist(file, path).map_err(MirrorFileError::at(path))
}

/// Creates a folder and those above it, unless they exist.
pub(crate) fn create_folder(path: &Path) -> FileResult<()> {
    if path.is_dir() {
        return Ok(());
    }
    create_folder(parent(path))?;
    let created = fs::create_dir(path).and_then(|()| sync_parent(path));
    created.map_err(MirrorFileError::at(path))
}

fn if_there<T>(path: &Path, result: io::Result<T>) -> FileResult<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some).map_err(MirrorFileError::at(path)),
    }
}

pub(crate) fn open_if_there(path: &Path) -> FileResult<Option<File>> {
    if_there(path, File::open(path))
}

pub(crate) fn read_json<T: DeserializeOwned>(path: &Path) -> FileResult<Option<T>> {
    let value = if_there(path, fs::read(path))?.map(|bytes| serde_json::from_slice(&bytes));
    value.transpose().map_err(MirrorFileError::at(path))
}

/// Removes a file for good, if it exists.
pub(crate) fn remove(path: &Path) -> FileResult<()> {
    let removed = fs::remove_file(path).and_then(|()| sync_parent(path));
    if_there(path, removed).map(drop)
}

/// The names in a folder. A folder that does not exist has none.
pub(crate) fn names_in(folder: &Path) -> FileResult<Vec<String>> {
    let entries = if_there(folder, fs::read_dir(folder))?.into_iter().flatten();
    let names: io::Result<_> = entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect();
    names.map_err(MirrorFileError::at(folder))
}
