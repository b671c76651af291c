//! Checks that a snapshot file is complete, and describes it.

use std::path::Path;

use aegis_cli::{Exit, Failure, SnapshotSummary};
use aegis_ledger::{ArchiveError, CommitteeRecord, Record as _, Table};

use aegis_storage::{BadSnapshot, SnapshotInfo, SnapshotReader};

use super::{members, packing};

pub(crate) fn summary(file: &Path) -> Result<SnapshotSummary, Failure> {
    let (info, committee) = read_snapshot(file).map_err(|error| match error {
        SnapshotFault::Bad(BadSnapshot::Io(_)) => {
            Failure::context(format!("cannot read {}", file.display()))(error)
        }
        SnapshotFault::Bad(bad) if let Some(advice) = packing::how_to_unpack(file, &bad) => {
            Failure::say(Exit::Negative, advice)
        }
        error => Failure::new(
            Exit::Negative,
            anyhow::Error::new(error)
                .context(format!("{} is not a complete snapshot", file.display())),
        ),
    })?;
    let members = members::at(&info.header.applied).map_err(Failure::failed)?;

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
