//! Private copies of files. They stay the same while approvers decide and while the command runs.
//!
//! The folder with the copies has a locked file. The command inherits the lock, so it is held for as long as `aegis
//! gate`, the command or any process that the command started runs. An `aegis gate` that is killed leaves its folder
//! behind; the next one removes every folder whose lock is free.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io;
use std::os::unix::fs::{FileTypeExt as _, MetadataExt as _, OpenOptionsExt as _};
use std::path::{Component, Path, PathBuf};

use aegis_crypto::Digest;
use rustix::fs::{Access, access};
use rustix::io::{FdFlags, fcntl_setfd};
use rustix::process::geteuid;
use tempfile::TempDir;

use super::fixed::copy_hashed;
use crate::error::ActionError;

const PREFIX: &str = "aegis-gate-";
const LOCK: &str = "lock";
/// Permissions of a copy: its owner may read and run it.
const COPY_MODE: u32 = 0o500;

/// A folder with private copies. Dropping this value removes the folder.
#[derive(Debug)]
pub(super) struct Copies {
    folder: TempDir,
    _lock: File,
}

impl Copies {
    pub(super) fn begin() -> Result<Self, ActionError> {
        let begin = || -> io::Result<Self> {
            let folder = tempfile::Builder::new().prefix(PREFIX).tempdir()?;
            // The file gets its final name only after it is locked, so that no other `aegis gate` takes it for
            // abandoned and removes the folder.
            let unnamed = folder.path().join("new-lock");
            let lock = File::create_new(&unnamed)?;
            lock.lock()?;
            fcntl_setfd(&lock, FdFlags::empty())?;
            fs::rename(unnamed, folder.path().join(LOCK))?;
            Ok(Self { folder, _lock: lock })
        };
        begin().map_err(|error| {
            ActionError::context(format!(
                "cannot create a folder for file copies in {}",
                std::env::temp_dir().display()
            ))(error)
        })
    }

    /// Copies a file. Files below the folder `base` keep their relative paths.
    pub(super) fn add(&self, file: &Path, base: &Path) -> Result<(PathBuf, Digest), ActionError> {
        let copy = self.folder.path().join(place(file, base));
        let write = || {
            if copy.exists() {
                // `--bind` named this file twice.
                return copy_hashed(&mut File::open(&copy)?, &mut io::sink());
            }
            let kind = fs::metadata(file)?.file_type();
            if !kind.is_file() && !kind.is_fifo() {
                return Err(io::Error::other("not a regular file"));
            }
            let mut from = File::open(file)?;
            if let Some(folder) = copy.parent() {
                fs::create_dir_all(folder)?;
            }
            let mut to = OpenOptions::new().write(true).create_new(true).mode(COPY_MODE).open(&copy)?;
            copy_hashed(&mut from, &mut to)
        };
        let digest = write().map_err(ActionError::context(format!("cannot copy {}", file.display())))?;
        Ok((copy, digest))
    }
}

/// Fails unless programs can be run from the folder with the copies.
pub(super) fn check_runs(copy: &Path) -> Result<(), ActionError> {
    if access(copy, Access::EXEC_OK).is_ok() {
        return Ok(());
    }
    let folder = std::env::temp_dir();
    let what = format!("--copy does not work in {}: programs there cannot be run", folder.display());
    let advice = "set TMPDIR to another folder, for example TMPDIR=/var/tmp";
    Err(ActionError::unfit_with(what, Some(advice)))
}

/// Removes the copies that killed gates left behind.
pub fn remove_abandoned() -> io::Result<()> {
    remove_abandoned_in(&std::env::temp_dir())
}

fn remove_abandoned_in(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if !entry.file_name().to_string_lossy().starts_with(PREFIX) {
            continue;
        }
        let found = entry.metadata()?;
        if !found.is_dir() || found.uid() != geteuid().as_raw() {
            continue;
        }
        let lock = match File::open(entry.path().join(LOCK)) {
            // Another `aegis gate` is creating or removing this folder right now, or an old version made it, which had
            // no lock.
            Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
            lock => lock?,
        };
        match lock.try_lock() {
            Ok(()) => match fs::remove_dir_all(entry.path()) {
                // Another `aegis gate` has removed the folder at the same time.
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                removed => removed?,
            },
            Err(TryLockError::WouldBlock) => {}
            Err(TryLockError::Error(error)) => return Err(error),
        }
    }
    Ok(())
}

/// The path of a copy, relative to the folder for copies.
fn place(file: &Path, base: &Path) -> PathBuf {
    let inside = file.strip_prefix(base).ok();
    let inside = inside.filter(|path| {
        let mut parts = path.components();
        parts.all(|part| matches!(part, Component::Normal(_) | Component::CurDir))
    });
    match inside {
        Some(path) => Path::new("here").join(path),
        None => {
            let parts = file.components();
            let names = parts.filter(|part| matches!(part, Component::Normal(_)));
            Path::new("elsewhere").join(names.collect::<PathBuf>())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_keep_their_relative_paths() {
        let folder = Path::new("/srv/app");
        for (path, expected) in [
            ("/srv/app/deploy.sh", "here/deploy.sh"),
            ("/srv/app/./lib/a.sh", "here/lib/a.sh"),
            ("/srv/app/../b.sh", "elsewhere/srv/app/b.sh"),
            ("/usr/bin/env", "elsewhere/usr/bin/env"),
        ] {
            assert_eq!(place(Path::new(path), folder), Path::new(expected));
        }
    }

    #[test]
    fn only_the_copies_of_killed_gates_are_removed() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = |name: &str| {
            let folder = temporary.path().join(name);
            fs::create_dir(&folder).unwrap();
            folder
        };
        let killed = folder("aegis-gate-killed");
        fs::write(killed.join(LOCK), "").unwrap();
        fs::write(killed.join("plan"), "a").unwrap();
        let running = folder("aegis-gate-running");
        let lock = File::create_new(running.join(LOCK)).unwrap();
        lock.lock().unwrap();
        let of_released_version = folder("aegis-gate-released");
        let of_somebody = folder("other");
        fs::write(of_somebody.join(LOCK), "").unwrap();
        remove_abandoned_in(temporary.path()).unwrap();
        assert!(!killed.exists());
        for kept in [running, of_released_version, of_somebody] {
            assert!(kept.exists(), "{kept:?}");
        }
    }
}
