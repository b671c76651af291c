//! Checks that a snapshot file is complete, and describes it.

use std::collections::BTreeMap;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_ledger::{ArchiveError, CommitteeRecord, Record as _, SeatRecord, Table};
use aegis_storage::{BadSnapshot, SnapshotInfo, SnapshotReader};
use anyhow::anyhow;
use serde::Serialize;

use super::members::{self, SavedMember};
use super::packing;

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
}

#[derive(Debug, thiserror::Error)]
pub enum SnapshotStatusError {
    /// The file is damaged, or is no snapshot.
    #[error(transparent)]
    Invalid(anyhow::Error),
    #[error(transparent)]
    Unreadable(anyhow::Error),
}

/// Reads a whole snapshot file and checks every byte of it.
pub fn snapshot_summary(file: &Path) -> Result<SnapshotSummary, SnapshotStatusError> {
    use SnapshotStatusError::{Invalid, Unreadable};

    let name = file.display();
    let (info, committee) = read_snapshot(file).map_err(|error| match error {
        SnapshotFault::Bad(BadSnapshot::Io(_)) => {
            Unreadable(anyhow!(error).context(format!("cannot read {name}")))
        }
        SnapshotFault::Bad(bad) if let Some(advice) = packing::how_to_unpack(file, &bad) => {
            Invalid(anyhow!(advice))
        }
        error => Invalid(anyhow!(error).context(format!("{name} is not a complete snapshot"))),
    })?;
    let members = members::at(&info.header.applied).map_err(Unreadable)?;

    let records = Table::ALL
        .into_iter()
        .map(|table| (table.name().to_owned(), info.records_of(table)));
    Ok(SnapshotSummary {
        cluster_id: info.header.cluster_id,
        incarnation: info.header.incarnation,
        index: info.header.applied.index,
        bytes: info.bytes,
        digest: info.digest,
        records: records.collect(),
        members,
        seats: committee.map(|committee| committee.seats),
    })
}

/// Why a snapshot cannot be read.
#[derive(Debug, thiserror::Error)]
enum SnapshotFault {
    #[error(transparent)]
    Bad(#[from] BadSnapshot),
    #[error("cannot read the committee in the snapshot")]
    Committee(#[from] ArchiveError),
}

/// Reads a whole snapshot. Also returns the newest committee in it, if that is not the one in the
/// genesis document.
fn read_snapshot(file: &Path) -> Result<(SnapshotInfo, Option<CommitteeRecord>), SnapshotFault> {
    let open = std::fs::File::open(file).map_err(BadSnapshot::Io)?;
    let mut newest = None;
    let info = SnapshotReader::new(open)?.read::<SnapshotFault>(|chunk| {
        // The records are in ascending order of their epochs.
        for record in chunk.records() {
            if record.table == CommitteeRecord::TABLE {
                newest = Some(CommitteeRecord::decode(record.value)?);
            }
        }
        Ok(())
    })?;
    Ok((info, newest))
}
