//! The owner of a node's data. Commands that run as root can leave files there that the node may not use.

use std::os::unix::fs::{MetadataExt as _, lchown};
use std::path::{Path, PathBuf};
use std::{fs, io};

use aegis_answers::quoted;
use aegis_config::Config;
use anyhow::{Context as _, Error, Result, bail};
use rustix::process::geteuid;

const ROOT: u32 = 0;
/// In a container, the node may get its rights through the group of the files.
const GROUP_MAY_WRITE: u32 = 0o020;

/// Fails if the data folder has something that belongs to another user than the node's.
pub fn check(config: &Config) -> Result<()> {
    let dir = &config.storage.dir;
    let user = match (geteuid().as_raw(), usual_owner(config)) {
        (ROOT, None) => return Ok(()),
        (ROOT, Some((user, _))) | (user, _) => user,
    };
    let found = find_foreign(dir, user).with_context(|| format!("cannot read {}", dir.display()))?;
    if let Some((path, owner)) = found {
        bail!(
            "{} belongs to user {owner}, and not to the node's user {user}; as root, run `chown -RH {user} {}`",
            path.display(),
            quoted(&dir.to_string_lossy())
        );
    }
    Ok(())
}

/// Adds the owner of the data to an error about permissions. RocksDB reports those only as text.
pub(crate) fn explain(config: &Config, error: Error) -> Error {
    let text = format!("{error:#}");
    let is_denied = text.contains("Permission denied") && text.contains(&*config.storage.dir.to_string_lossy());
    match is_denied.then(|| check(config)) {
        Some(Err(cause)) => error.context(cause),
        _ => error,
    }
}

/// Gives a data folder that root has created to the node's user.
pub fn hand_over(config: &Config) -> Result<()> {
    let Some((user, group)) = usual_owner(config).filter(|_| geteuid().is_root()) else {
        return Ok(());
    };
    let dir = &config.storage.dir;
    let given = fs::canonicalize(dir).and_then(|dir| give(&dir, user, group));
    given.with_context(|| format!("cannot give {} to user {user}", dir.display()))
}

/// Returns the user and the group of the node's key, or else of its data folder, unless root has both.
fn usual_owner(config: &Config) -> Option<(u32, u32)> {
    // A missing file names no owner, and a start reports it.
    let files = [&config.peers.key, &config.storage.dir].into_iter().flat_map(fs::metadata);
    files.map(|file| (file.uid(), file.gid())).find(|(user, _)| *user != ROOT)
}

fn find_foreign(path: &Path, user: u32) -> io::Result<Option<(PathBuf, u32)>> {
    let found = fs::metadata(path)?;
    if found.uid() != user && found.mode() & GROUP_MAY_WRITE == 0 {
        return Ok(Some((path.to_owned(), found.uid())));
    }
    if !found.is_dir() {
        return Ok(None);
    }
    entries(path)?.iter().find_map(|entry| find_foreign(entry, user).transpose()).transpose()
}

/// A folder comes after its entries, so its new owner cannot swap them in the meantime.
fn give(path: &Path, user: u32, group: u32) -> io::Result<()> {
    if fs::symlink_metadata(path)?.is_dir() {
        entries(path)?.iter().try_for_each(|entry| give(entry, user, group))?;
    }
    lchown(path, Some(user), Some(group))
}

fn entries(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(dir)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !path.ends_with("lost+found"));
    Ok(paths)
}
