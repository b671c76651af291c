//! Installs a snapshot: fills a new generation of the tables beside the current one, makes it
//! durable, and switches to it in one synced batch.

use std::fs::File;
use std::path::Path;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_ledger::ArchiveError;
use rocksdb::{FlushOptions, WriteBatch, WriteOptions};

use super::decode::Chunk;
use super::{BadSnapshot, SnapshotInfo, SnapshotReader};
use crate::codec::{self, GenerationRecord, key};
use crate::create::synced;
use crate::database::Database;
use crate::fatal::{FatalError, Stopped};
use crate::generation::Generation;
use crate::schema::{Db, Family, with_key};
use crate::space::SpaceMonitor;

/// The tables of a snapshot need at most about this many times the size of its file.
const SPACE_FACTOR: u64 = 2;

/// Estimates the disk space for the tables of a snapshot, which are created beside the current tables.
pub(super) const fn tables_bytes(snapshot_bytes: u64) -> u64 {
    snapshot_bytes.saturating_mul(SPACE_FACTOR)
}

/// Why a snapshot was not installed.
#[derive(Debug, thiserror::Error)]
pub enum InstallError {
    /// The file is not a complete snapshot.
    #[error("the snapshot cannot be installed")]
    Bad(#[from] BadSnapshot),
    #[error("the snapshot belongs to cluster {found}, but this node belongs to {expected}")]
    OtherCluster { expected: Digest, found: Digest },
    /// The snapshot is from another incarnation of the cluster. A restore from a snapshot starts a new incarnation.
    #[error("the snapshot belongs to incarnation {found} of the cluster, but this node belongs to {expected}")]
    OtherIncarnation { expected: u64, found: u64 },
    #[error("the snapshot ends at log entry {found}, but the tables already have entry {applied}")]
    Older { applied: u64, found: u64 },
    #[error("the tables need {needed} bytes of free disk space, but only {free} are free")]
    NoSpace {
        /// The estimated size of the tables plus the free space that must remain, in bytes.
        needed: u64,
        free: u64,
    },
    #[error(transparent)]
    Archive(#[from] ArchiveError),
    #[error("cannot read the snapshot")]
    Io(#[from] std::io::Error),
    #[error("cannot fill the tables")]
    Engine(#[from] rocksdb::Error),
    /// The store no longer writes.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// A complete generation of the tables that is not in use yet.
pub(crate) struct PreparedTables {
    pub(crate) generation: Generation,
    pub(crate) info: SnapshotInfo,
}

/// Fills the next generation of the tables from a snapshot file.
pub(crate) fn prepare(current: &Generation, path: &Path, space: &SpaceMonitor) -> Result<PreparedTables, InstallError> {
    let file = File::open(path)?;
    check_space(space, file.metadata()?.len())?;
    let reader = SnapshotReader::new(file)?;
    check_header(current, &reader)?;

    let database = current.database();
    let number = current.number() + 1;
    // An earlier attempt may have left column families with the same names.
    drop_columns(&database.db, number)?;
    create_columns(database, number)?;
    let generation = Generation::of(Arc::clone(database), number).expect("its column families were just created");
    match fill(&generation, reader) {
        Ok(info) => Ok(PreparedTables { generation, info }),
        Err(error) => {
            discard(&database.db, number);
            Err(error)
        }
    }
}

fn check_space(space: &SpaceMonitor, bytes: u64) -> Result<(), InstallError> {
    let needed = tables_bytes(bytes).saturating_add(space.floor_bytes());
    let free = space.space()?.free_bytes;
    if free < needed {
        return Err(InstallError::NoSpace { needed, free });
    }
    Ok(())
}

fn check_header(current: &Generation, reader: &SnapshotReader<File>) -> Result<(), InstallError> {
    let identity = &current.database().identity;
    let header = reader.header();
    if header.cluster_id != identity.cluster_id {
        return Err(InstallError::OtherCluster { expected: identity.cluster_id, found: header.cluster_id });
    }
    if header.incarnation != identity.incarnation {
        return Err(InstallError::OtherIncarnation { expected: identity.incarnation, found: header.incarnation });
    }
    if let Some(applied) = current.latest().applied()?
        && applied.index > header.applied.index
    {
        return Err(InstallError::Older { applied: applied.index, found: header.applied.index });
    }
    Ok(())
}

fn create_columns(database: &Database, number: u64) -> Result<(), rocksdb::Error> {
    for family in Family::ALL {
        let name = family.column(number);
        database.db.create_cf(&name, &database.tuning.column(&name))?;
    }
    Ok(())
}

/// Drops the column families of a generation, if they exist. Views that hold them stay valid.
fn drop_columns(db: &Db, number: u64) -> Result<(), rocksdb::Error> {
    for family in Family::ALL {
        let name = family.column(number);
        if db.cf_handle(&name).is_some() {
            db.drop_cf(&name)?;
        }
    }
    Ok(())
}

/// Drops the column families of a generation that is no longer needed. If this fails, the next
/// start drops them.
pub(crate) fn discard(db: &Db, number: u64) {
    if let Err(error) = drop_columns(db, number) {
        tracing::warn!(generation = number, %error, "cannot drop a generation of the tables");
    }
}

/// Writes all records without the write-ahead log, and flushes them at the end. The generation is not in use yet, so
/// its records need not be on disk before that.
pub(super) fn fill<E>(generation: &Generation, reader: SnapshotReader<impl std::io::Read>) -> Result<SnapshotInfo, E>
where
    E: From<BadSnapshot> + From<rocksdb::Error>,
{
    let database = generation.database();
    let columns = generation.columns();
    if reader.allows_zstd() {
        generation.use_zstd();
    }
    let info = reader.read(|chunk: Chunk<'_>| {
        let mut batch = WriteBatch::with_capacity_bytes(chunk.bytes());
        for record in chunk.records() {
            let column = columns.get(Family::of(record.table));
            with_key(record.table, record.key, |key| {
                batch.put_cf(column, key, record.value);
            });
        }
        let mut past_log = WriteOptions::new();
        past_log.disable_wal(true);
        database.write(&batch, past_log).map_err(E::from)
    })?;
    let families = Family::ALL.map(|family| columns.get(family));
    database.db.flush_cfs_opt(&families, &FlushOptions::default())?;
    Ok(info)
}

impl PreparedTables {
    /// Durably makes this the current generation of the tables.
    pub(crate) fn switch(&self, database: &Database) -> Result<(), FatalError> {
        let batch = self.switch_batch(database);
        database.write(&batch, synced()).map_err(|error| FatalError::from_sync(&error))
    }

    fn switch_batch(&self, database: &Database) -> WriteBatch {
        let applied = &self.info.header.applied;
        let record = GenerationRecord { number: self.generation.number(), base_index: Some(applied.index) };
        let mut batch = WriteBatch::default();
        batch.put_cf(&database.meta(), key::GENERATION, codec::encode_generation(&record));
        batch.put_cf(
            self.generation.columns().get(Family::Ledger),
            key::APPLIED,
            codec::encode_applied(applied.index, &applied.bytes),
        );
        batch
    }
}
