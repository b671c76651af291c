//! Reads the data folder of a stopped node, without changing it.

use std::collections::BTreeSet;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use aegis_drafting::{DeletionList, FOLDER, write_folder_backup};
use aegis_ledger::{Genesis, query};
use aegis_node::disk::data_folder::marked_as_set_back;
use aegis_node::stopped::{LOG_FILE_BYTES, LogFile, LogTail, read};
use aegis_storage::write_later_snapshot;
use anyhow::{Result, ensure};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::backup_file::{BackupHead, BackupPart, BackupWriter};
use crate::log_end::LogEnd;
use crate::members::{self, SavedMember};
use crate::snapshot_status::DataPosition;
use crate::testimony::SeatTestimony;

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
    /// The index of the oldest entry in the log.
    #[serde(default)]
    pub log_start: Option<u64>,
    pub log_end: LogEnd,
    /// The nodes that this one has found to be set back, unless the operator has ended that alarm.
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
                log_start: view.first_in_log()?,
                log_end: LogEnd::of(view, &LogTail::apply(view, applied, last_index, genesis)?)?,
                set_back: marked_as_set_back(dir)?,
            })
        })
    }

    /// The index that the data reaches with its log.
    pub fn last_index(&self) -> u64 {
        self.log_end.index
    }
}

/// Writes a backup of a data folder. It has no settings. With a genesis document, it includes the writes in the log.
pub fn back_up_folder(dir: &Path, genesis: Option<&Genesis>, to: impl Write) -> Result<()> {
    read(dir, |view, applied, last_index| {
        let tail = LogTail::apply(view, applied, if genesis.is_some() { last_index } else { 0 }, genesis)?;
        let applied = &tail.reached.applied();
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

/// Writes the committed entries after an index as a series of log files.
pub fn export_log(dir: &Path, mut after: u64, mut to: impl Write) -> Result<()> {
    read(dir, |view, applied, _| {
        while after < applied.index {
            let (mut records, mut bytes) = (Vec::new(), 0);
            view.visit_log(after + 1..applied.index + 1, |record| {
                bytes += record.payload.len();
                records.push(record);
                bytes < LOG_FILE_BYTES
            })?;
            ensure!(!records.is_empty(), "its log lacks entry {}", after + 1);
            let file = LogFile::of(view, after, records)?;
            to.write_all(&file.encode().0)?;
            after = file.last();
        }
        Ok(to.flush()?)
    })
}
