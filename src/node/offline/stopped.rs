//! Reads the data folder of a stopped node, without changing it.

use std::collections::BTreeSet;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_drafting::{DeletionList, FOLDER, write_folder_backup};
use aegis_ledger::{Archive, AuditEntry, Genesis, Record as _, key, query};
use aegis_storage::{Applied, CheckedFolder, StoreOptions, StoreView, write_later_snapshot};
use anyhow::{Context as _, Result, ensure};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::backup_file::{BackupHead, BackupPart, BackupWriter};
use super::log_tail::{LogEnd, LogTail};
use super::members::{self, SavedMember};
use super::snapshot_status::DataPosition;
use super::testimony::SeatTestimony;
use super::writes::is_write;
use crate::data_folder::marked_as_set_back;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredData {
    pub dir: PathBuf,
    pub node: u64,
    pub position: DataPosition,
    pub members: Vec<SavedMember>,
    /// False for restored data on which no cluster has run yet.
    pub has_run: bool,
    /// `None` if the records of the seat are damaged. The tables can still be restored.
    pub testimony: Option<SeatTestimony>,
    /// `None` if an older version has read the data, which cannot apply its log.
    #[serde(default)]
    pub log_end: Option<LogEnd>,
    /// The nodes that this one has found to be set back, unless the operator has ended that alarm.
    #[serde(default)]
    pub set_back: BTreeSet<u64>,
}

impl StoredData {
    pub fn read(dir: &Path, genesis: Option<&Genesis>) -> Result<Self> {
        read(dir, |view, applied, last_index| {
            let identity = view.identity();
            Ok(Self {
                dir: dir.to_owned(),
                node: identity.node_id,
                position: DataPosition {
                    cluster_id: identity.cluster_id,
                    incarnation: identity.incarnation,
                    index: applied.index,
                },
                members: members::at(applied)?,
                has_run: query::core(view)?.incarnation == identity.incarnation,
                testimony: SeatTestimony::read(view).ok(),
                log_end: Some(LogTail::apply(view, applied, last_index, genesis)?.end()?),
                set_back: marked_as_set_back(dir)?,
            })
        })
    }

    /// The index that the data reaches with its log.
    pub fn last_index(&self) -> u64 {
        self.log_end.as_ref().map_or(self.position.index, |end| end.index)
    }
}

/// Returns the number of writes in a data folder and its log that `tables` lack. Fails unless all of the log can be read.
pub(crate) fn count_missing_writes(dir: &Path, genesis: &Genesis, tables: &dyn Archive) -> Result<u64> {
    read(dir, |view, applied, last_index| {
        let tail = LogTail::apply(view, applied, last_index, Some(genesis))?;
        let reached = tail.reached.applied.index;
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
    names.find(|name| ["replaced-", "abandoned-"].iter().any(|prefix| name.starts_with(prefix)))
}

/// Writes a backup of a data folder. It has no settings. With a genesis document, it includes the writes in the log.
pub fn back_up_folder(dir: &Path, genesis: Option<&Genesis>, to: impl Write) -> Result<()> {
    read(dir, |view, applied, last_index| {
        let tail = LogTail::apply(view, applied, if genesis.is_some() { last_index } else { 0 }, genesis)?;
        let applied = &tail.reached.applied;
        let head = BackupHead {
            cluster_id: view.identity().cluster_id,
            incarnation: view.identity().incarnation,
            index: applied.index,
            saved_at: Timestamp::now(),
            stale: true,
            unapplied: last_index.saturating_sub(applied.index),
        };
        let mut file = BackupWriter::new(BufWriter::new(to), &head)?;
        file.begin(BackupPart::Snapshot)?;
        write_later_snapshot(view, &tail.tables(), applied.clone(), &mut file)?;
        file.end(true)?;
        let drafts = dir.join(FOLDER);
        if drafts.try_exists()? {
            file.begin(BackupPart::Drafts)?;
            // Unreadable drafts must not cost the ledger. The restore names the parts that have failed.
            let written = write_folder_backup(drafts.clone(), head.cluster_id, &mut file);
            file.end(written.is_ok())?;
            let mut deletions = DeletionList::default();
            let listed = deletions.add_folder(drafts);
            file.begin(BackupPart::DeletedDrafts)?;
            file.write_all(deletions.to_string().as_bytes())?;
            file.end(listed.is_ok())?;
        }
        Ok(file.finish().map(drop)?)
    })
}

/// `work` gets the tables, their position, and the last index of the log.
fn read<T>(dir: &Path, work: impl FnOnce(&StoreView, &Applied, u64) -> Result<T>) -> Result<T> {
    let read = || {
        CheckedFolder::check(dir, &StoreOptions::default())?.read(|view, last_index| {
            let applied = view.applied()?.context("its node has never applied an entry")?;
            work(view, &applied, last_index.unwrap_or(0))
        })?
    };
    read().with_context(|| format!("cannot read the data folder {}", dir.display()))
}

/// Returns the data folder, whether the operator has named it or the node's folder around it.
pub fn store_folder(path: &Path) -> PathBuf {
    // A configuration that cannot be read only means that the folder is taken for the data folder itself.
    let configured = Config::load_file(&path.join("node.toml")).map(|config| config.storage.dir);
    let mut inner = std::iter::once(path.join("store")).chain(configured);
    inner.find(|dir| dir.is_dir()).unwrap_or_else(|| path.into())
}
