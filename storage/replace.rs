//! Replaces the content of a data folder, and keeps the old content in a folder `replaced-N` inside it.
//!
//! The data folder may be a mount point, so its entries move one by one. The mark `incomplete` keeps a node from starting
//! meanwhile, and the next replacement finishes an interrupted one.

use std::fs::{self, DirBuilder, File, TryLockError};
use std::io::{self, ErrorKind};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use crate::database::Layout;
use crate::files::private_file;
use crate::lock::FolderLock;

/// The new content arrives in the first folder, which is renamed to the second once it is whole.
const INCOMING: &str = "incoming";
const CHECKED: &str = "checked";
const OUTGOING: &str = "outgoing";
const REPLACED: &str = "replaced-";

pub struct DataReplacement {
    layout: Layout,
    _lock: FolderLock,
}

impl DataReplacement {
    /// Creates the data folder if it is missing. Fails if a node uses it.
    pub fn begin(dir: &Path) -> io::Result<Self> {
        create_folder(dir)?;
        let layout = Layout::new(dir);
        let lock = FolderLock::take(&layout.lock()).map_err(|error| match error {
            TryLockError::WouldBlock => io::Error::other("a node still runs there"),
            TryLockError::Error(error) => error,
        })?;
        let replacement = Self { layout, _lock: lock };
        if is_interrupted(dir)? {
            replacement.swap()?;
        }
        replacement.clear()?;
        create_folder(&replacement.incoming())?;
        Ok(replacement)
    }

    /// Makes a folder readable again if a replacement was interrupted between its two contents.
    pub fn finish_interrupted(dir: &Path) -> io::Result<()> {
        if is_interrupted(dir)? { Self::begin(dir)?.clear() } else { Ok(()) }
    }

    /// The empty folder for the new content.
    pub fn incoming(&self) -> PathBuf {
        self.layout.dir.join(INCOMING)
    }

    /// Removes new content that is not in its place.
    pub fn clear(&self) -> io::Result<()> {
        for folder in [INCOMING, CHECKED].map(|name| self.layout.dir.join(name)) {
            if folder.try_exists()? {
                fs::remove_dir_all(folder)?;
            }
        }
        Ok(())
    }

    pub fn commit(self) -> io::Result<()> {
        let dir = &self.layout.dir;
        create_folder(&dir.join(OUTGOING))?;
        fs::rename(self.incoming(), dir.join(CHECKED))?;
        sync(dir)?;
        private_file().create(true).truncate(false).open(self.layout.incomplete())?;
        sync(dir)?;
        self.swap()?;
        self.clear()
    }

    fn swap(&self) -> io::Result<()> {
        let dir = &self.layout.dir;
        let outgoing = dir.join(OUTGOING);
        if outgoing.try_exists()? {
            move_data(dir, &outgoing)?;
            if has_data(&outgoing)? {
                // The ballast only reserves space.
                let ballast = Layout::new(&outgoing).ballast();
                if ballast.try_exists()? {
                    fs::remove_file(ballast)?;
                }
                let mut names = (1..=u32::MAX).map(|number| dir.join(format!("{REPLACED}{number}")));
                fs::rename(&outgoing, names.find(|it| !it.exists()).ok_or(ErrorKind::AlreadyExists)?)?;
            } else {
                fs::remove_dir(&outgoing)?;
            }
            sync(dir)?;
        }
        move_data(&dir.join(CHECKED), dir)?;
        fs::remove_file(self.layout.incomplete())?;
        sync(dir)
    }
}

fn is_interrupted(dir: &Path) -> io::Result<bool> {
    Ok(dir.join(CHECKED).try_exists()? && Layout::new(dir).incomplete().try_exists()?)
}

/// Returns true if a process has the data folder open.
pub fn is_in_use(dir: &Path) -> bool {
    File::open(Layout::new(dir).lock()).is_ok_and(|it| matches!(it.try_lock(), Err(TryLockError::WouldBlock)))
}

/// Returns false also if a replacement was interrupted, so that it can be repeated.
pub fn has_data(dir: &Path) -> io::Result<bool> {
    Ok(!data_entries(dir)?.is_empty() && !is_interrupted(dir)?)
}

/// Returns the folders with earlier contents of a data folder.
pub fn replaced_folders(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut folders = entries(dir)?;
    folders.retain(|path| is_replaced(path));
    folders.sort();
    Ok(folders)
}

fn is_replaced(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(REPLACED))
}

fn entries(dir: &Path) -> io::Result<Vec<PathBuf>> {
    match fs::read_dir(dir) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
        entries => entries?.map(|entry| Ok(entry?.path())).collect(),
    }
}

fn data_entries(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let layout = Layout::new(dir);
    let mut staying = vec![layout.lock(), layout.incomplete()];
    staying.extend([INCOMING, CHECKED, OUTGOING, "lost+found"].map(|name| dir.join(name)));
    let mut entries = entries(dir)?;
    entries.retain(|path| !staying.contains(path) && !is_replaced(path));
    Ok(entries)
}

fn move_data(from: &Path, to: &Path) -> io::Result<()> {
    for path in data_entries(from)? {
        fs::rename(&path, to.join(path.file_name().unwrap_or_default()))?;
    }
    sync(to).and_then(|()| sync(from))
}

fn create_folder(path: &Path) -> io::Result<()> {
    if !path.try_exists()? {
        DirBuilder::new().recursive(true).mode(0o700).create(path)?;
        sync(&path.join(".."))?;
    }
    Ok(())
}

fn sync(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_interrupted_replacement_keeps_both_contents() {
        let renames = [
            ("a", "outgoing/a"),
            ("b", "outgoing/b"),
            ("outgoing", "replaced-1"),
            ("checked/a", "a"),
            ("checked/b", "b"),
        ];
        for done in 0..=renames.len() {
            let folder = tempfile::tempdir().unwrap();
            let path = |name: &str| folder.path().join(name);
            for name in [CHECKED, OUTGOING] {
                fs::create_dir(path(name)).unwrap();
            }
            for name in ["a", "b", "checked/a", "checked/b", "incomplete"] {
                fs::write(path(name), name).unwrap();
            }
            for (from, to) in &renames[..done] {
                fs::rename(path(from), path(to)).unwrap();
            }
            DataReplacement::finish_interrupted(folder.path()).unwrap();
            let found = ["a", "b", "replaced-1/a", "replaced-1/b"].map(|name| fs::read_to_string(path(name)).unwrap());
            assert_eq!(found, ["checked/a", "checked/b", "a", "b"], "{done}");
            assert!(!path("incomplete").exists() && !path(CHECKED).exists());
        }
    }
}
