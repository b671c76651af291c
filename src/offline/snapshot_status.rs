//! Checks that a snapshot or a backup is complete, and describes it.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead as _, BufReader, ErrorKind, Read};
use std::path::Path;

use aegis_crypto::Digest;
use aegis_ledger::{ArchiveError, CommitteeRecord, CoreRecord, Record as _, SeatRecord, Table};
use aegis_storage::{BadSnapshot, SnapshotReader};
use anyhow::anyhow;
use serde::{Deserialize, Serialize};

use crate::backup_file::{BackupHead, BackupPart, BackupReader, MAGIC};
use crate::counted::{ByteProgress, CountedBytes};
use crate::members::{self, SavedMember};
use crate::packing;

/// A summary of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SnapshotSummary {
    pub cluster_id: Digest,
    /// The incarnation of the cluster in which the snapshot was taken.
    pub incarnation: u64,
    /// The last log index that the snapshot reflects.
    pub index: u64,
    /// The size of the snapshot in bytes.
    pub bytes: u64,
    /// SHA-256 of the whole snapshot.
    pub digest: Digest,
    /// The number of records of each kind.
    pub records: BTreeMap<String, u64>,
    /// The nodes that the cluster had.
    pub members: Vec<SavedMember>,
    /// The committee's seats, if they differ from those in the genesis document.
    pub seats: Option<Vec<SeatRecord>>,
    pub last_write_at: String,
    /// `None` if the file has only the snapshot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupHead>,
    /// The parts of a backup that could not be saved.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lacks: Vec<BackupPart>,
}

#[derive(Debug, thiserror::Error)]
pub enum SnapshotStatusError {
    /// The file is damaged, or is no snapshot.
    #[error(transparent)]
    Invalid(anyhow::Error),
    #[error(transparent)]
    Unreadable(anyhow::Error),
}

/// The place of some data in the history of a cluster. Log indexes also grow with each restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataPosition {
    pub cluster_id: Digest,
    pub incarnation: u64,
    pub index: u64,
}

/// Returns `None` unless a file begins like a snapshot or a backup.
pub fn position_of(file: &Path) -> Option<DataPosition> {
    let (cluster_id, incarnation, index) = match BackupReader::new(File::open(file).ok()?) {
        Ok((_, head)) => (head.cluster_id, head.incarnation, head.index),
        Err(_) => {
            let reader = SnapshotReader::new(File::open(file).ok()?).ok()?;
            let header = reader.header();
            (header.cluster_id, header.incarnation, header.applied.index)
        }
    };
    Some(DataPosition { cluster_id, incarnation, index })
}

/// Returns true if these are the first bytes of a snapshot or a backup.
pub fn starts_like_backup(bytes: &[u8]) -> bool {
    bytes.starts_with(b"AEGISNAP") || bytes.starts_with(MAGIC)
}

/// Reads a whole snapshot or backup, and checks every byte of it.
pub fn snapshot_summary(file: &Path, progress: ByteProgress<'_>) -> Result<SnapshotSummary, SnapshotStatusError> {
    use SnapshotStatusError::{Invalid, Unreadable};

    let name = file.display();
    read_file(file, progress).map_err(|error| match error {
        SnapshotFault::Bad(BadSnapshot::Io(error)) if error.kind() == ErrorKind::InvalidData => {
            Invalid(anyhow!(error).context(format!("cannot use {name}")))
        }
        SnapshotFault::Bad(BadSnapshot::Io(_)) | SnapshotFault::Members(_) => {
            Unreadable(anyhow!(error).context(format!("cannot read {name}")))
        }
        SnapshotFault::Bad(bad) if let Some(advice) = packing::how_to_unpack(file, &bad) => Invalid(anyhow!(advice)),
        error => Invalid(anyhow!(error).context(format!("{name} is not a complete snapshot"))),
    })
}

#[derive(Debug, thiserror::Error)]
enum SnapshotFault {
    #[error(transparent)]
    Bad(#[from] BadSnapshot),
    #[error("cannot read a record in the snapshot")]
    Record(#[from] ArchiveError),
    #[error(transparent)]
    Members(anyhow::Error),
    #[error("the backup has no tables")]
    Missing,
}

fn read_file(file: &Path, progress: ByteProgress<'_>) -> Result<SnapshotSummary, SnapshotFault> {
    let mut input = BufReader::new(CountedBytes::new(File::open(file).map_err(BadSnapshot::Io)?, progress));
    if !input.fill_buf().map_err(BadSnapshot::Io)?.starts_with(MAGIC) {
        return read_snapshot(input);
    }
    let ((mut reader, head), mut summary) = (BackupReader::new(input).map_err(BadSnapshot::Io)?, None);
    while let Some(part) = reader.next_part().map_err(BadSnapshot::Io)? {
        if part == BackupPart::Snapshot {
            summary = Some(read_snapshot(&mut reader)?);
        }
    }
    Ok(SnapshotSummary {
        backup: Some(head),
        lacks: reader.failed().to_vec(),
        ..summary.ok_or(SnapshotFault::Missing)?
    })
}

fn read_snapshot(input: impl Read) -> Result<SnapshotSummary, SnapshotFault> {
    let (mut seats, mut core) = (None, CoreRecord::default());
    let info = SnapshotReader::new(input)?.read::<SnapshotFault>(|chunk| {
        for record in chunk.records() {
            // Committees are in ascending order of their epochs.
            if record.table == CommitteeRecord::TABLE {
                seats = Some(CommitteeRecord::decode(record.value)?.seats);
            } else if record.table == CoreRecord::TABLE {
                core = CoreRecord::decode(record.value)?;
            }
        }
        Ok(())
    })?;
    let records = Table::ALL.into_iter().map(|table| (table.name().to_owned(), info.records_of(table)));
    Ok(SnapshotSummary {
        cluster_id: info.header.cluster_id,
        incarnation: info.header.incarnation,
        index: info.header.applied.index,
        bytes: info.bytes,
        digest: info.digest,
        records: records.collect(),
        members: members::at(&info.header.applied).map_err(SnapshotFault::Members)?,
        seats,
        last_write_at: core.time.rfc3339().to_string(),
        backup: None,
        lacks: Vec::new(),
    })
}
