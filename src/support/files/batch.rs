//! Changes of many files that become durable together, with a few syncs for all of them.
//!
//! A file is written in a folder of its own, and gets its name only once its content is durable. So no crash leaves a part of
//! a file, or a text in a place where an erasure would miss it.

use std::collections::HashMap;
use std::ffi::OsString;
use std::fs::{self, DirBuilder, File, Permissions};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use tempfile::{NamedTempFile, TempPath};

use crate::secret::parent;

/// Up to this many paths are synced one by one. A sync of the file system also waits for the files of other programs.
const SYNCED_SINGLY_MAX: usize = 8;

#[derive(Debug)]
pub struct FileBatch {
    incoming: PathBuf,
    mode: u32,
    changes: HashMap<OsString, FileChange>,
    /// The step of the next change.
    step: usize,
}

#[derive(Debug)]
struct FileChange {
    /// A change becomes durable after those of all earlier steps.
    step: usize,
    /// `None` removes the file.
    content: Option<TempPath>,
}

impl FileBatch {
    /// Creates the folder `incoming`, or removes what a crash has left in it. It must be on the file system of the files, which get
    /// this `mode`. Who may read them may also enter their folders.
    pub fn open(incoming: &Path, mode: u32) -> io::Result<Self> {
        let batch = Self { incoming: incoming.to_owned(), mode, changes: HashMap::new(), step: 0 };
        batch.create_folder(incoming, &mut Vec::new())?;
        fs::read_dir(incoming)?.try_for_each(|entry| fs::remove_file(entry?.path()))?;
        Ok(batch)
    }

    /// Creates a file that is removed unless it is [put](Self::put).
    pub fn create(&self) -> io::Result<NamedTempFile> {
        let file = NamedTempFile::new_in(&self.incoming)?;
        file.as_file().set_permissions(Permissions::from_mode(self.mode))?;
        Ok(file)
    }

    pub fn write(&mut self, path: &Path, bytes: &[u8]) -> io::Result<()> {
        let mut file = self.create()?;
        file.write_all(bytes)?;
        self.put(path, file)
    }

    /// Creates or replaces a file, and creates the folders above it.
    pub fn put(&mut self, path: &Path, file: NamedTempFile) -> io::Result<()> {
        self.change(path, Some(file.into_temp_path()))
    }

    /// Removes a file, if it exists.
    pub fn remove(&mut self, path: &Path) -> io::Result<()> {
        self.change(path, None)
    }

    fn change(&mut self, path: &Path, content: Option<TempPath>) -> io::Result<()> {
        if self.changes.contains_key(path.as_os_str()) {
            self.commit()?;
        }
        self.changes.insert(path.into(), FileChange { step: self.step, content });
        self.step += 1;
        Ok(())
    }

    /// Changes become durable in their order. After this call, they need not wait for those before it.
    pub const fn begin_item(&mut self) {
        self.step = 0;
    }

    /// Returns where a file's newest content is now, or `None` if the batch removes the file.
    pub fn location<'a>(&'a self, path: &'a Path) -> Option<&'a Path> {
        self.changes.get(path.as_os_str()).map_or(Some(path), |change| change.content.as_deref())
    }

    /// The number of changes that wait.
    pub fn waiting(&self) -> usize {
        self.changes.len()
    }

    /// Makes all changes, and makes them durable. After a failure, the others still wait.
    pub fn commit(&mut self) -> io::Result<()> {
        self.sync(self.changes.values().filter_map(|change| change.content.as_deref()).collect())?;
        while let Some(step) = self.changes.values().map(|change| change.step).min() {
            let paths = self.changes.iter().filter(|(_, change)| change.step == step);
            let mut folders = Vec::new();
            for path in Vec::from_iter(paths.map(|(path, _)| PathBuf::from(path))) {
                self.make_change(&path, &mut folders)?;
            }
            self.sync(folders.iter().map(PathBuf::as_path).collect())?;
        }
        self.step = 0;
        Ok(())
    }

    /// Adds the folders whose entries have changed to `folders`.
    fn make_change(&mut self, path: &Path, folders: &mut Vec<PathBuf>) -> io::Result<()> {
        let changed = match self.location(path) {
            Some(content) => self.create_folder(parent(path), folders).and_then(|()| fs::rename(content, path)),
            None => fs::remove_file(path),
        };
        match changed {
            Err(error) if error.kind() == ErrorKind::NotFound && self.location(path).is_none() => {}
            changed => changed.map(|()| folders.push(parent(path).to_owned()))?,
        }
        if let Some(mut content) = self.changes.remove(path.as_os_str()).and_then(|change| change.content) {
            content.disable_cleanup(true);
        }
        Ok(())
    }

    fn create_folder(&self, path: &Path, changed: &mut Vec<PathBuf>) -> io::Result<()> {
        if !path.is_dir() {
            self.create_folder(parent(path), changed)?;
            DirBuilder::new().mode(self.mode | (self.mode & 0o444) >> 2).create(path)?;
            changed.push(parent(path).to_owned());
        }
        Ok(())
    }

    fn sync(&self, mut paths: Vec<&Path>) -> io::Result<()> {
        paths.sort_unstable_by_key(|path| path.as_os_str());
        paths.dedup();
        #[cfg(target_os = "linux")]
        if paths.len() > SYNCED_SINGLY_MAX {
            return Ok(rustix::fs::syncfs(File::open(&self.incoming)?)?);
        }
        paths.into_iter().try_for_each(|path| File::open(path)?.sync_all())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_get_their_names_only_at_the_commit() {
        let root = tempfile::tempdir().unwrap();
        let (incoming, path) = (root.path().join("incoming"), |n: u32| root.path().join(format!("{n}/deep/file")));
        let mut batch = FileBatch::open(&incoming, 0o600).unwrap();
        for n in 0..20 {
            batch.begin_item();
            batch.write(&path(n), b"new").unwrap();
        }
        assert!(!path(0).exists());
        assert_eq!(fs::read(batch.location(&path(0)).unwrap()).unwrap(), b"new");
        batch.remove(&path(0)).unwrap();
        batch.remove(&path(99)).unwrap();
        assert_eq!(batch.location(&path(0)), None);
        batch.commit().unwrap();
        assert!(!path(0).exists() && fs::read(path(19)).unwrap() == b"new");
        let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&path(1)), mode(parent(&path(1)))), (0o600, 0o700));

        batch.write(&path(1), b"lost in a crash").unwrap();
        std::mem::forget(batch);
        FileBatch::open(&incoming, 0o600).unwrap();
        assert_eq!((fs::read(path(1)).unwrap(), fs::read_dir(&incoming).unwrap().count()), (b"new".to_vec(), 0));
    }

    #[test]
    fn a_change_waits_for_the_earlier_ones_of_its_item() {
        let root = tempfile::tempdir().unwrap();
        let [obstacle, position] = ["obstacle", "position"].map(|name| root.path().join(name));
        fs::write(&obstacle, "").unwrap();
        let mut batch = FileBatch::open(&root.path().join("incoming"), 0o600).unwrap();
        batch.write(&obstacle.join("record"), b"").unwrap();
        batch.write(&position, b"").unwrap();
        assert!(batch.commit().is_err() && !position.exists());
        fs::remove_file(&obstacle).unwrap();
        batch.commit().unwrap();
        assert!(obstacle.join("record").exists() && position.exists());
    }
}
