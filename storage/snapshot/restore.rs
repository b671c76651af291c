//! Creates a data folder from a snapshot.

use std::error::Error;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_ledger::{Archive, Change};

use super::install::fill;
use super::{BadSnapshot, SnapshotInfo, SnapshotReader};
use crate::applied::Applied;
use crate::codec::{self, GenerationRecord, key};
use crate::create::{CreateError, NewFolder, synced};
use crate::generation::Generation;
use crate::identity::Identity;
use crate::state::{CommitError, StateBatch};
use crate::view::LiveTables;

/// The last write of a restore has a number, so that the watermark shows its loss.
const LAST_BATCH: u64 = 1;

/// Why a data folder was not restored.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The file is not a complete snapshot.
    #[error("the snapshot cannot be restored")]
    Bad(#[from] BadSnapshot),
    #[error("the snapshot belongs to cluster {found}, but the new folder is for {expected}")]
    OtherCluster { expected: Digest, found: Digest },
    #[error("the snapshot has incarnation {found}, so the new folder cannot have {given}")]
    Incarnation { found: u64, given: u64 },
    /// The folder cannot be created.
    #[error(transparent)]
    Create(#[from] CreateError),
    /// RocksDB failed.
    #[error("cannot fill the tables")]
    Engine(#[from] rocksdb::Error),
    /// The caller's function `amend`, which determines changes to the restored tables, has failed.
    #[error("cannot determine the changes to the restored state")]
    Amend(#[source] Box<dyn Error + Send + Sync>),
    /// A change that `amend` returned is too large.
    #[error(transparent)]
    Change(#[from] CommitError),
}

/// Creates a data folder with the tables of a snapshot. Its log is empty and continues after `applied`, which must not
/// be before the snapshot's position. The folder has no records of a committee seat. `dir` must be missing or empty.
/// `purged` is the log id of `applied`, as the caller encodes it. `amend` reads the snapshot's tables, and returns
/// changes that are made to the restored tables.
///
/// The snapshot is verified at the same time. If the restore fails or is interrupted, the folder cannot be opened. It
/// must be deleted before another attempt.
pub fn restore(
    snapshot: impl Read,
    dir: &Path,
    identity: &Identity,
    applied: &Applied,
    purged: &[u8],
    amend: impl FnOnce(&dyn Archive) -> Result<Vec<Change>, Box<dyn Error + Send + Sync>>,
) -> Result<SnapshotInfo, RestoreError> {
    let reader = SnapshotReader::new(snapshot)?;
    let header = reader.header();
    if header.cluster_id != identity.cluster_id {
        return Err(RestoreError::OtherCluster { expected: identity.cluster_id, found: header.cluster_id });
    }
    if identity.incarnation <= header.incarnation {
        return Err(RestoreError::Incarnation { found: header.incarnation, given: identity.incarnation });
    }
    let folder = NewFolder::begin(dir, LAST_BATCH)?;
    let database = Arc::new(folder.create_database(identity)?);
    let generation = Generation::of(Arc::clone(&database), 0).expect("a new folder has generation zero");
    let info = fill::<RestoreError>(&generation, reader)?;

    let generation = Arc::new(generation);
    let changes = amend(&LiveTables::of(Arc::clone(&generation))).map_err(RestoreError::Amend)?;
    let index = applied.index;
    let record = GenerationRecord { number: 0, base_index: Some(index) };
    let meta = database.meta();
    let mut batch = StateBatch::new(&generation, &changes, applied)?.into_batch();
    batch.put_cf(&meta, key::GENERATION, codec::encode_generation(&record));
    batch.put_cf(&meta, key::PURGED, codec::encode_purged(index, purged));
    batch.put_cf(&meta, key::BATCH, codec::encode_number(LAST_BATCH));
    database.write(&batch, synced())?;
    NewFolder::complete(&folder.layout)?;
    Ok(info)
}
