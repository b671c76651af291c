//! Durable changes of files.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_files::batch::FileBatch;
use aegis_files::secret::{parent, sync_parent};
use aegis_locks::Mutex;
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

/// Changes the files of the copy. A change is durable at once, unless it is part of a [batch](Self::begin_item).
#[derive(Clone, Debug)]
pub(crate) struct Incoming(Arc<Mutex<IncomingState>>);

#[derive(Debug)]
struct IncomingState {
    folder: PathBuf,
    batch: FileBatch,
    is_batching: bool,
}

impl Incoming {
    pub(crate) fn open(path: &Path) -> FileResult<Self> {
        let batch = FileBatch::open(path, FILE_MODE).map_err(MirrorFileError::at(path))?;
        Ok(Self(Arc::new(Mutex::new(IncomingState { folder: path.to_owned(), batch, is_batching: false }))))
    }

    /// Creates a file that is removed when it is dropped.
    pub(crate) fn create(&self) -> FileResult<NamedTempFile> {
        let state = self.0.lock();
        state.batch.create().map_err(MirrorFileError::at(&state.folder))
    }

    /// Lets the next changes wait for [`commit`](Self::commit). They keep their order, and lists of files lack them until then.
    pub(crate) fn begin_item(&self) {
        let mut state = self.0.lock();
        state.is_batching = true;
        state.batch.begin_item();
    }

    pub(crate) fn commit(&self) -> FileResult<()> {
        let mut state = self.0.lock();
        state.is_batching = false;
        state.batch.commit().map_err(MirrorFileError::at(&state.folder))
    }

    fn change(&self, path: &Path, change: impl FnOnce(&mut FileBatch) -> io::Result<()>) -> FileResult<()> {
        let mut state = self.0.lock();
        let changed = change(&mut state.batch);
        changed
            .and_then(|()| if state.is_batching { Ok(()) } else { state.batch.commit() })
            .map_err(MirrorFileError::at(path))
    }

    /// Creates or replaces a file. Readers see the old content or the new one, never a part.
    pub(crate) fn write_json(&self, path: &Path, value: &impl Serialize) -> FileResult<()> {
        let bytes = serde_json::to_vec(value).map_err(MirrorFileError::at(path))?;
        self.change(path, |batch| batch.write(path, &bytes))
    }

    pub(crate) fn persist(&self, file: NamedTempFile, path: &Path) -> FileResult<()> {
        self.change(path, |batch| batch.put(path, file))
    }

    pub(crate) fn remove(&self, path: &Path) -> FileResult<()> {
        self.change(path, |batch| batch.remove(path))
    }

    /// Opens a file with its newest content, if it exists.
    pub(crate) fn open_file(&self, path: &Path) -> FileResult<Option<File>> {
        self.0.lock().batch.location(path).map_or(Ok(None), open_if_there)
    }

    pub(crate) fn read_json<T: DeserializeOwned>(&self, path: &Path) -> FileResult<Option<T>> {
        self.open_file(path)?.map(|file| parsed(path, file)).transpose()
    }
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
    open_if_there(path)?.map(|file| parsed(path, file)).transpose()
}

fn parsed<T: DeserializeOwned>(path: &Path, file: File) -> FileResult<T> {
    let text = io::read_to_string(file).map_err(MirrorFileError::at(path))?;
    serde_json::from_str(&text).map_err(MirrorFileError::at(path))
}

/// The names in a folder. A folder that does not exist has none.
pub(crate) fn names_in(folder: &Path) -> FileResult<Vec<String>> {
    let entries = if_there(folder, fs::read_dir(folder))?.into_iter().flatten();
    let names: io::Result<_> = entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect();
    names.map_err(MirrorFileError::at(folder))
}
