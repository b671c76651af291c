//! Opens a data folder. The checks ensure that a node never runs on damaged data.

use std::fs::TryLockError;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use rocksdb::{ErrorKind, ReadOptions};

use crate::codec::{self, DecodeError, FORMAT, GenerationRecord, Purged, key};
use crate::committee::{self, CommitteeReadError};
use crate::create::synced;
use crate::database::{Database, Layout, fixed};
use crate::engine::engine_files::table_name;
use crate::engine::torn::LogSurvey;
use crate::fatal::{DAMAGED, is_no_space, read_mark};
use crate::files::remove_durable;
use crate::generation::{Generation, opaque};
use crate::identity::Identity;
use crate::lock::FolderLock;
use crate::log::{LogTail, ReadLogError};
use crate::log_reader::check_end;
use crate::options::StoreOptions;
use crate::schema::{COMMITTEE, Db, FamilyKind, META, Tuning};
use crate::space::{Ballast, SpaceMonitor};
use crate::view::StoreView;
use crate::watermark::Watermark;
use crate::zstd_mark::ZstdMark;

/// Why a data folder was not opened. A folder that fails a check stays as it was.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The folder has no data.
    #[error(
        "{} has no data. Is its disk mounted? If the data is lost, replace the node by one with a new id (`aegis \
         cluster replace`); restore a snapshot only if too few other nodes are left", dir.display()
    )]
    Missing { dir: PathBuf },
    #[error("{} is in use by another process; stop that one first", dir.display())]
    Locked { dir: PathBuf },
    #[error("{} was not completely created or restored; run the restore again, or remove the folder of a new node", dir.display())]
    Incomplete { dir: PathBuf },
    /// An earlier process has found damaged data.
    #[error("{} must not be used any more: {reason}", dir.display())]
    Failed {
        dir: PathBuf,
        /// The failure that the earlier process has recorded.
        reason: String,
    },
    #[error(
        "the data has format {found}, but this version knows only {supported}; start the newer \
         version that wrote it"
    )]
    Newer {
        /// Format of the folder.
        found: u32,
        /// The newest format that this program knows.
        supported: u32,
    },
    #[error(
        "the data has a column family {name:?} that this version does not know; start the \
         newer version that wrote it"
    )]
    UnknownColumn {
        /// Name of the column family.
        name: String,
    },
    #[error(
        "a file of the write-ahead log is missing ({reason}); acknowledged writes are \
         lost. {REPLACE}"
    )]
    MissingWal { reason: String },
    /// Data does not match its checksum.
    #[error("the data is damaged ({reason}). {REPLACE}")]
    Corrupt { reason: String },
    #[error("the record {record:?} is missing. {REPLACE}")]
    MissingRecord { record: &'static str },
    #[error("log entry {index} is missing, but later entries exist. {REPLACE}")]
    LogHole { index: u64 },
    /// An entry of the log does not match its checksum.
    #[error("log entry {index} is damaged ({reason}). {REPLACE}")]
    LogDamaged { index: u64, reason: String },
    /// A record of this machine's committee seat does not match its checksum.
    #[error(
        "the committee record \"{}\" is damaged ({reason}), so what this seat signed is \
         unknown. {REPLACE}", key.escape_ascii()
    )]
    CommitteeDamaged { key: Vec<u8>, reason: String },
    /// The tables contain entries that are missing in the log.
    #[error(
        "the tables contain log entry {applied}, but the log ends at {}: acknowledged \
         writes are lost. {REPLACE}", ShownIndex(*last)
    )]
    AppliedAhead {
        /// The applied index.
        applied: u64,
        /// The last index of the log, or the index of the snapshot that filled the tables.
        last: Option<u64>,
    },
    /// The log was purged further than the tables were written.
    #[error(
        "the log begins after entry {purged}, but the tables end at {}: entries between \
         them are lost. {REPLACE}", ShownIndex(*applied)
    )]
    AppliedBehind {
        /// The applied index.
        applied: Option<u64>,
        /// The last purged index.
        purged: u64,
    },
    #[error(
        "batch {synced} of the log was synced, but the log ends with batch {recovered}: \
         acknowledged writes are lost. {REPLACE}"
    )]
    SyncedWriteMissing {
        /// Number of the last batch that was synced.
        synced: u64,
        /// Number of the last batch that was found.
        recovered: u64,
    },
    #[error("{} is damaged, so it is unknown where the log must end. {REPLACE}", path.display())]
    WatermarkDamaged { path: PathBuf },
    #[error(
        "the disk is too full to open the data ({reason}); free at least `storage.memtable_mib`, by default 40 MiB"
    )]
    NoSpace { reason: String },
    /// A file operation failed.
    #[error("cannot access {}", path.display())]
    Io { path: PathBuf, source: io::Error },
    /// RocksDB failed in another way.
    #[error("cannot open the database")]
    Engine { source: rocksdb::Error },
}

/// Advice for a folder with damaged or missing data. The other nodes of the cluster still have the data.
const REPLACE: &str = "Keep the folder for inspection, remove this node from the cluster, \
    and add it again under a new id with an empty folder, and with a new key if it has a seat in \
    the committee (`aegis cluster replace`); the other nodes bring it up to date";

/// An index for messages; `None` if there is no entry.
struct ShownIndex(Option<u64>);

impl std::fmt::Display for ShownIndex {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.0 {
            Some(index) => write!(f, "{index}"),
            None => f.write_str("nothing"),
        }
    }
}

impl OpenError {
    fn io(path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { path, source }
    }

    fn record(record: &'static str) -> impl FnOnce(DecodeError) -> Self {
        move |error| Self::Corrupt { reason: format!("the record {record:?}: {error}") }
    }
}

impl From<rocksdb::Error> for OpenError {
    fn from(source: rocksdb::Error) -> Self {
        let reason = || source.to_string();
        if is_no_space(&source) {
            Self::NoSpace { reason: reason() }
        } else if source.as_ref().contains("Missing WAL") {
            Self::MissingWal { reason: reason() }
        } else if source.kind() == ErrorKind::Corruption {
            Self::Corrupt { reason: reason() }
        } else {
            Self::Engine { source }
        }
    }
}

impl From<ReadLogError> for OpenError {
    fn from(error: ReadLogError) -> Self {
        match error {
            ReadLogError::Missing { index } => Self::LogHole { index },
            ReadLogError::Damaged { index, reason } => Self::LogDamaged { index, reason },
            ReadLogError::Engine { reason } => Self::Corrupt { reason },
        }
    }
}

impl From<CommitteeReadError> for OpenError {
    fn from(error: CommitteeReadError) -> Self {
        match error {
            CommitteeReadError::Damaged { key, reason } => Self::CommitteeDamaged { key, reason },
            CommitteeReadError::Engine { reason } => Self::Corrupt { reason },
        }
    }
}

/// The open database of a folder, and the positions in it.
pub(crate) struct OpenedFolder {
    pub(crate) layout: Layout,
    pub(crate) database: Arc<Database>,
    pub(crate) generation: Arc<Generation>,
    pub(crate) log: LogTail,
    pub(crate) vote: Option<Bytes>,
    pub(crate) committed: Option<Bytes>,
    pub(crate) watermark: Watermark,
    pub(crate) batch: u64,
}

/// A locked data folder that has passed every check, and has not been changed yet.
pub struct CheckedFolder {
    folder: LockedFolder,
    identity: Identity,
    /// The failure that an earlier process has recorded.
    mark: Option<String>,
}

struct LockedFolder {
    layout: Layout,
    options: StoreOptions,
    lock: Arc<FolderLock>,
    survey: LogSurvey,
}

#[derive(Clone, Copy)]
enum EngineAccess {
    /// RocksDB replays its log into memory only.
    Read,
    Write,
}

impl CheckedFolder {
    /// Also accepts a folder that is marked as failed, if all of its data matches its checksums.
    pub fn check(dir: &Path, options: &StoreOptions) -> Result<Self, OpenError> {
        let layout = Layout::new(dir);
        let lock = Arc::new(lock(&layout)?);
        let (failed, incomplete) = (layout.failed(), layout.incomplete());
        let mark = read_mark(&failed).map_err(OpenError::io(&failed))?;
        if incomplete.try_exists().map_err(OpenError::io(&incomplete))? {
            return Err(OpenError::Incomplete { dir: layout.dir });
        }
        let db = layout.db();
        let folder = LockedFolder {
            survey: LogSurvey::take(&db).map_err(OpenError::io(&db))?,
            options: options.clone(),
            layout,
            lock,
        };
        let identity = folder.survey.while_cut(|| {
            let database = check(&folder, EngineAccess::Read)?.database;
            if mark.is_some() {
                check_all_data(&folder.layout, &database)?;
            }
            check_committee(&database).map(|()| database.identity)
        });
        let identity = identity.map_err(OpenError::io(&db))??;
        Ok(Self { folder, identity, mark })
    }

    pub const fn identity(&self) -> &Identity {
        &self.identity
    }

    /// Reads the tables without writing to the folder. `read` also gets the last index of the log.
    pub fn read<T>(&self, read: impl FnOnce(&StoreView, Option<u64>) -> T) -> Result<T, OpenError> {
        let opened = self.folder.survey.while_cut(|| check(&self.folder, EngineAccess::Read));
        let opened = opened.map_err(OpenError::io(&self.folder.layout.db()))??;
        Ok(read(&StoreView::of(opened.generation), opened.log.bounds().last))
    }

    pub(crate) const fn options(&self) -> &StoreOptions {
        &self.folder.options
    }

    pub(crate) fn open(&self) -> Result<(OpenedFolder, SpaceMonitor), OpenError> {
        let LockedFolder { layout, options, survey, .. } = &self.folder;
        let dir = &layout.dir;
        if let Some(reason) = self.mark.clone().filter(|reason| reason.starts_with(DAMAGED)) {
            return Err(OpenError::Failed { dir: dir.clone(), reason });
        }
        let space = SpaceMonitor::new(dir, options.free_floor_bytes).map_err(OpenError::io(dir))?;
        let ballast = Ballast::new(&layout.ballast(), options.ballast_bytes);
        let free = space.space().map_err(OpenError::io(dir))?;
        if free.below_floor || free.free_bytes < options.memtable_bytes as u64 {
            ballast.release().map_err(OpenError::io(&layout.ballast()))?;
        }
        if let Some((path, offset)) = &survey.damage {
            tracing::warn!(
                path = %path.display(), offset,
                "dropping the incomplete end of the log, which was not synced before a crash"
            );
        }
        survey.cut().map_err(OpenError::io(&layout.db()))?;
        let opened = check(&self.folder, EngineAccess::Write)?;
        drop_other_generations(layout, &opened.database, opened.generation.number())?;
        add_committee(&opened.database)?;
        // After a failed sync, Linux takes pages for written that are not. But RocksDB has now written all that it has found in its
        // log and its manifest to new files, and synced these.
        if let Some(reason) = &self.mark {
            remove_durable(&layout.failed()).map_err(OpenError::io(&layout.failed()))?;
            tracing::warn!(reason, "the data is intact after the failure of the disk");
        }
        // The node can run without the ballast file, which is needed only when the disk is full.
        if let Err(error) = ballast.take(&space) {
            tracing::warn!(path = %layout.ballast().display(), %error, "cannot create the ballast file");
        }
        Ok((opened, space))
    }
}

fn lock(layout: &Layout) -> Result<FolderLock, OpenError> {
    let dir = layout.dir.clone();
    let exists = |path: PathBuf| path.try_exists().map_err(OpenError::io(&path));
    if !exists(layout.db())? && !exists(layout.incomplete())? {
        return Err(OpenError::Missing { dir });
    }
    FolderLock::take(&layout.lock()).map_err(|error| match error {
        TryLockError::WouldBlock => OpenError::Locked { dir },
        TryLockError::Error(source) => OpenError::io(&layout.lock())(source),
    })
}

/// Reads every block, and so compares it with its checksum.
fn check_all_data(layout: &Layout, database: &Database) -> Result<(), OpenError> {
    let names = Db::list_cf(&database.tuning.database(), layout.db())?;
    for family in names.iter().filter_map(|name| database.db.cf_handle(name)) {
        let mut options = ReadOptions::default();
        options.fill_cache(false);
        options.set_total_order_seek(true);
        let mut rows = database.db.raw_iterator_cf_opt(&family, options);
        rows.seek_to_first();
        while rows.valid() {
            rows.next();
        }
        rows.status()?;
    }
    Ok(())
}

fn open_database(folder: &LockedFolder, access: EngineAccess) -> Result<Arc<Database>, OpenError> {
    let layout = &folder.layout;
    let tuning = Tuning::new(&folder.options, layout.zstd().exists());
    let db = open_engine(folder, &tuning, access)?;
    // Once RocksDB may write, it deletes files at any time.
    if matches!(access, EngineAccess::Read) {
        check_tables(&layout.db(), &db)?;
    }
    if db.cf_handle(META).is_none() {
        return Err(OpenError::MissingRecord { record: META });
    }
    let found = require(&db, "format", key::FORMAT, codec::decode_format)?;
    if found > FORMAT {
        return Err(OpenError::Newer { found, supported: FORMAT });
    }
    let identity: Identity = require(&db, "identity", key::IDENTITY, codec::decode_identity)?;
    Ok(Arc::new(Database {
        db,
        tuning,
        zstd_mark: ZstdMark::new(layout.zstd()),
        identity,
        fatal: OnceLock::new(),
        _lock: Arc::clone(&folder.lock),
    }))
}

/// RocksDB checks the size of a table file only when it opens the file, and a start opens only a few.
fn check_tables(dir: &Path, db: &Db) -> Result<(), OpenError> {
    for file in db.live_files()? {
        let path = dir.join(table_name(&file));
        let fault = match path.metadata().map(|found| found.len()) {
            Ok(len) if len == file.size as u64 => continue,
            Ok(len) => format!("has {len} bytes instead of {}", file.size),
            Err(error) if error.kind() == io::ErrorKind::NotFound => "is missing".to_owned(),
            Err(source) => return Err(OpenError::Io { path, source }),
        };
        return Err(OpenError::Corrupt { reason: format!("{} {fault}", path.display()) });
    }
    Ok(())
}

fn open_engine(folder: &LockedFolder, tuning: &Tuning, access: EngineAccess) -> Result<Db, OpenError> {
    let dir = &folder.layout.db();
    // RocksDB cannot look for holes without any file. The watermark then shows whether writes are missing.
    let settings = if folder.survey.has_wal { tuning.database_that_finds_holes()? } else { tuning.database() };
    let names = Db::list_cf(&settings, dir)?;
    if let Some(name) = names.iter().find(|name| FamilyKind::parse(name).is_none()) {
        return Err(OpenError::UnknownColumn { name: name.clone() });
    }
    let descriptors = names.iter().map(|name| tuning.descriptor(name));
    Ok(match access {
        EngineAccess::Read => Db::open_cf_descriptors_read_only(&settings, dir, descriptors, false)?,
        EngineAccess::Write => Db::open_cf_descriptors(&settings, dir, descriptors)?,
    })
}

/// Reads a record of `meta`.
fn read<T>(
    db: &Db,
    name: &'static str,
    key: &[u8],
    decode: impl FnOnce(&[u8]) -> Result<T, DecodeError>,
) -> Result<Option<T>, OpenError> {
    let Some(value) = db.get_pinned_cf(&fixed(db, META), key)? else {
        return Ok(None);
    };
    decode(&value).map(Some).map_err(OpenError::record(name))
}

/// Reads a record of `meta` that must exist.
fn require<T>(
    db: &Db,
    name: &'static str,
    key: &[u8],
    decode: impl FnOnce(&[u8]) -> Result<T, DecodeError>,
) -> Result<T, OpenError> {
    read(db, name, key, decode)?.ok_or(OpenError::MissingRecord { record: name })
}

fn read_generation(database: &Database) -> Result<GenerationRecord, OpenError> {
    require(&database.db, "generation", key::GENERATION, codec::decode_generation)
}

/// Drops the column families that an interrupted installation of a snapshot has left.
fn drop_other_generations(layout: &Layout, database: &Database, current: u64) -> Result<(), OpenError> {
    for name in Db::list_cf(&database.tuning.database(), layout.db())? {
        if let Some(FamilyKind::Generation { number, .. }) = FamilyKind::parse(&name)
            && number != current
        {
            database.db.drop_cf(&name)?;
        }
    }
    Ok(())
}

fn check(folder: &LockedFolder, access: EngineAccess) -> Result<OpenedFolder, OpenError> {
    let database = open_database(folder, access)?;
    let record = read_generation(&database)?;
    let db = &database.db;
    let batch = require(db, "batch", key::BATCH, codec::decode_number)?;
    let watermark = check_synced(folder, batch)?;
    let vote = read(db, "vote", key::VOTE, |value| Ok(opaque(value)))?;
    let committed = read(db, "committed", key::COMMITTED, |value| Ok(opaque(value)))?;
    let purged = read(db, "purged", key::PURGED, codec::decode_purged)?;

    let generation =
        Generation::of(Arc::clone(&database), record.number).ok_or(OpenError::MissingRecord { record: "tables" })?;
    let applied = generation.latest().applied().map_err(|error| OpenError::Corrupt { reason: error.reason })?;
    let applied = applied.map(|applied| applied.index);
    let first = purged.as_ref().map_or(0, |purged| purged.index + 1);
    let next = check_end(&database, first, applied)?;
    check_applied(applied, &record, purged.as_ref(), next)?;
    Ok(OpenedFolder {
        layout: folder.layout.clone(),
        generation: Arc::new(generation),
        log: LogTail::new(purged, first..next, folder.options.log_tail_bytes),
        vote,
        committed,
        watermark,
        batch,
        database,
    })
}

/// Checks that the log reaches every batch that is known to be synced.
fn check_synced(folder: &LockedFolder, recovered: u64) -> Result<Watermark, OpenError> {
    let path = folder.layout.watermark();
    let (watermark, synced) = Watermark::open(&path).map_err(OpenError::io(&path))?;
    let synced = synced.ok_or(OpenError::WatermarkDamaged { path })?.max(folder.survey.synced);
    match &folder.survey.damage {
        _ if synced <= recovered => Ok(watermark),
        None => Err(OpenError::SyncedWriteMissing { synced, recovered }),
        Some((path, offset)) => Err(OpenError::Corrupt {
            reason: format!(
                "{} does not match its checksum at byte {offset}, and acknowledged writes are lost",
                path.display()
            ),
        }),
    }
}

/// Checks that the applied position is between the last purged entry and the last entry of the log. The applied
/// position may also be that of the snapshot that filled the tables, because the log may not have been purged yet.
fn check_applied(
    applied: Option<u64>,
    record: &GenerationRecord,
    purged: Option<&Purged>,
    next: u64,
) -> Result<(), OpenError> {
    let last = next.checked_sub(1).max(record.base_index);
    if let Some(applied) = applied
        && last.is_none_or(|last| applied > last)
    {
        return Err(OpenError::AppliedAhead { applied, last });
    }
    if let Some(purged) = purged
        && applied.is_none_or(|applied| applied < purged.index)
    {
        return Err(OpenError::AppliedBehind { applied, purged: purged.index });
    }
    Ok(())
}

/// Fails if the committee records are damaged or lost, because the seat no longer knows what it has signed.
fn check_committee(database: &Database) -> Result<(), OpenError> {
    let db = &database.db;
    if db.cf_handle(COMMITTEE).is_some() {
        return Ok(committee::visit(database, &[], |_, _| {})?);
    }
    match db.get_pinned_cf(&database.meta(), key::COMMITTEE)? {
        Some(_) => Err(OpenError::MissingRecord { record: COMMITTEE }),
        None => Ok(()),
    }
}

/// Adds the column family for committee records to a folder from a version without committees.
fn add_committee(database: &Database) -> Result<(), OpenError> {
    let db = &database.db;
    let meta = database.meta();
    if db.get_pinned_cf(&meta, key::COMMITTEE)?.is_some() {
        return Ok(());
    }
    // An earlier start may have created the column family and crashed before it wrote the key `COMMITTEE`.
    if db.cf_handle(COMMITTEE).is_none() {
        db.create_cf(COMMITTEE, &database.tuning.column(COMMITTEE))?;
    }
    Ok(db.put_cf_opt(&meta, key::COMMITTEE, [], &synced())?)
}
