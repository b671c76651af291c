//! The data that no running node has open: that of a stopped node, and what a restore or a replacement has moved aside.

mod log_file;
mod log_tail;
mod replay;
mod writes;

use std::path::{Path, PathBuf};
use std::{fs, io};

use aegis_config::Config;
use aegis_files::secret;
use aegis_ledger::{Archive, AuditEntry, Genesis, Record as _, key, query};
use aegis_storage::{Applied, CheckedFolder, StoreOptions, StoreView, replaced_folders};
use anyhow::{Context as _, Result, ensure};
pub use log_file::{LOG_FILE_BYTES, LOG_FILE_BYTES_MAX, LogFile};
pub use log_tail::LogTail;
pub use replay::LogReplay;
pub use writes::{OWN_HISTORY, RESTORE_ENTRIES_MAX, is_write};

pub const STORE: &str = "store";
/// The names of folders with the files of an earlier node begin like this.
pub const ABANDONED: &str = "abandoned-";

/// `work` gets the tables, their position, and the last index of the log.
pub fn read<T>(dir: &Path, work: impl FnOnce(&StoreView, &Applied, u64) -> Result<T>) -> Result<T> {
    let read = || {
        CheckedFolder::check(dir, &StoreOptions::default())?.read(|view, last_index| {
            let applied = view.applied()?.context("its node has never applied an entry")?;
            work(view, &applied, last_index.unwrap_or(0))
        })?
    };
    read().with_context(|| format!("cannot read the data folder {}", dir.display()))
}

/// Returns the number of writes in a data folder and its log that `tables` lack. Fails unless all of the log can be read.
pub(crate) fn count_missing_writes(dir: &Path, genesis: &Genesis, tables: &dyn Archive) -> Result<u64> {
    read(dir, |view, applied, last_index| {
        let tail = LogTail::apply(view, applied, last_index, Some(genesis))?;
        let reached = tail.reached.index();
        ensure!(reached >= last_index, "entry {} of its log cannot be applied", reached + 1);
        let (own, mut count) = (tail.tables(), 0);
        for key in (0..query::core(&own)?.audit_entries).rev().map(key::number) {
            match AuditEntry::read_row(&own, &key)? {
                Some(entry) if AuditEntry::read_row(tables, &key)?.is_some_and(|it| it.hash == entry.hash) => break,
                entry => count += u64::from(entry.as_ref().is_some_and(is_write)),
            }
        }
        Ok(count)
    })
}

/// Returns the name under which a restore or a replacement has moved this data aside, such as `replaced-1`.
pub fn aside_name(dir: &Path) -> Option<&str> {
    let mut names = dir.iter().rev().take(2).filter_map(|name| name.to_str());
    names.find(|name| ["replaced-", ABANDONED].iter().any(|prefix| name.starts_with(prefix)))
}

/// Returns the data folder, whether the operator has named it or the node's folder around it.
pub fn store_folder(path: &Path) -> PathBuf {
    // A configuration that cannot be read only means that the folder is taken for the data folder itself.
    let configured = Config::load_file(&path.join("node.toml")).map(|config| config.storage.dir);
    let mut inner = std::iter::once(path.join(STORE)).chain(configured);
    inner.find(|dir| dir.is_dir()).unwrap_or_else(|| path.into())
}

pub fn abandoned_folders(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(dir)?.collect::<io::Result<Vec<_>>>()?.into_iter();
    let abandoned = entries.filter(|it| it.file_name().to_string_lossy().starts_with(ABANDONED));
    abandoned.map(|it| std::path::absolute(it.path())).collect()
}

/// Returns the folders with data from before a restore or a replacement.
pub(crate) fn old_data(config: &Config) -> io::Result<Vec<PathBuf>> {
    let mut folders = replaced_folders(&config.storage.dir)?;
    // Only a node whose data is in its own folder can be abandoned.
    let own = config.file().map(secret::parent).filter(|dir| dir.join(STORE).exists());
    folders.extend(own.map(abandoned_folders).transpose()?.unwrap_or_default());
    folders.sort();
    Ok(folders)
}
