//! Writes the files of an export in batches. It reads what it has written, also before that is committed.

use std::cell::RefCell;
use std::fs;
use std::io;
use std::path::PathBuf;

use aegis_files::batch::FileBatch;
use aegis_files::secret::FILE_MODE;
use tempfile::NamedTempFile;

use super::folder::{ExportFolder, unreadable};
use crate::terminal::failure::Failure;

/// The manifest leaves out hidden folders.
const INCOMING: &str = ".incoming";
const BATCH_FILES_MAX: usize = 1_024;

pub(super) struct ExportWriter<'p> {
    folder: ExportFolder<'p>,
    batch: RefCell<FileBatch>,
}

impl<'p> ExportWriter<'p> {
    pub(super) fn open(folder: ExportFolder<'p>) -> Result<Self, Failure> {
        let batch = FileBatch::open(&folder.path(INCOMING), FILE_MODE).map_err(unwritten(folder, INCOMING))?;
        Ok(Self { folder, batch: RefCell::new(batch) })
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.folder.path(name)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.batch.borrow().location(&self.path(name)).is_some_and(|it| it.exists())
    }

    /// Returns `None` if the file does not exist.
    pub(super) fn content(&self, name: &str) -> Result<Option<Vec<u8>>, Failure> {
        let path = self.path(name);
        match self.batch.borrow().location(&path).map(fs::read).transpose() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            read => read.map_err(unreadable(&path)),
        }
    }

    pub(super) fn contains(&self, name: &str, bytes: impl AsRef<[u8]>) -> bool {
        self.content(name).is_ok_and(|found| found.as_deref() == Some(bytes.as_ref()))
    }

    /// Returns the folder, in which this file is as it was last written.
    pub(super) fn with_written(&self, name: &str) -> Result<ExportFolder<'p>, Failure> {
        let path = self.path(name);
        if self.batch.borrow().location(&path) != Some(&path) {
            self.commit()?;
        }
        Ok(self.folder)
    }

    pub(super) fn create(&self) -> Result<NamedTempFile, Failure> {
        self.batch.borrow().create().map_err(unwritten(self.folder, INCOMING))
    }

    pub(super) fn put(&self, name: &str, file: NamedTempFile) -> Result<(), Failure> {
        self.change(name, |batch| batch.put(&self.path(name), file))
    }

    /// Writes a file, unless it has this content already.
    pub(super) fn write(&self, name: &str, bytes: impl AsRef<[u8]>) -> Result<(), Failure> {
        if self.contains(name, &bytes) {
            Ok(())
        } else {
            self.change(name, |batch| batch.write(&self.path(name), bytes.as_ref()))
        }
    }

    /// Removes a file whose content is in others, once these are durable.
    pub(super) fn remove(&self, name: &str) -> Result<(), Failure> {
        if self.has(name) {
            self.commit()?;
            self.change(name, |batch| batch.remove(&self.path(name)))?;
        }
        Ok(())
    }

    fn change(&self, name: &str, change: impl FnOnce(&mut FileBatch) -> io::Result<()>) -> Result<(), Failure> {
        let mut batch = self.batch.borrow_mut();
        batch.begin_item();
        let changed = change(&mut batch);
        changed
            .and_then(|()| if batch.waiting() < BATCH_FILES_MAX { Ok(()) } else { batch.commit() })
            .map_err(unwritten(self.folder, name))
    }

    pub(super) fn commit(&self) -> Result<(), Failure> {
        self.batch.borrow_mut().commit().map_err(unwritten(self.folder, ""))
    }

    pub(super) fn finish(&self) -> Result<(), Failure> {
        self.commit()?;
        fs::remove_dir(self.path(INCOMING)).map_err(unwritten(self.folder, INCOMING))
    }
}

fn unwritten(folder: ExportFolder<'_>, name: &str) -> impl FnOnce(io::Error) -> Failure {
    move |error| Failure::context(format!("cannot write {}", folder.path(name).display()))(error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_cannot_be_read_does_not_count_as_missing() {
        let dir = tempfile::tempdir().unwrap();
        let writer = ExportWriter::open(ExportFolder(dir.path())).unwrap();
        assert_eq!(writer.content("file").unwrap(), None);
        std::os::unix::fs::symlink("file", writer.path("file")).unwrap();
        assert!(writer.content("file").unwrap_err().to_string().contains("cannot read"));
    }
}
