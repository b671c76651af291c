//! Reads the data folder of a stopped node, without changing it.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_drafting::{DeletionList, FOLDER, write_folder_backup};
use aegis_ledger::query;
use aegis_storage::{Applied, CheckedFolder, StoreOptions, StoreView, write_snapshot};
use anyhow::{Context as _, Result};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::backup_file::{BackupHead, BackupPart, BackupWriter};
use super::members::{self, SavedMember};
use super::snapshot_status::DataPosition;
use super::testimony::SeatTestimony;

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
}

impl StoredData {
    pub fn read(dir: &Path) -> Result<Self> {
        read(dir, |view, applied, _| {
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
            })
        })
    }
}

/// Writes a backup of a data folder. It has no settings.
pub fn back_up_folder(dir: &Path, to: impl Write) -> Result<()> {
    read(dir, |view, applied, last_index| {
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
        write_snapshot(view, &mut file)?;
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
#[must_use]
pub fn store_folder(path: &Path) -> PathBuf {
    // A configuration that cannot be read only means that the folder is taken for the data folder itself.
    let configured = Config::load_file(&path.join("node.toml")).map(|config| config.storage.dir);
    let mut inner = std::iter::once(path.join("store")).chain(configured);
    inner.find(|dir| dir.is_dir()).unwrap_or_else(|| path.into())
}
