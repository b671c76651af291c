//! Creates data folders.

use std::fs::TryLockError;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use rocksdb::{WriteBatch, WriteOptions};

use crate::codec::{self, FORMAT, GenerationRecord, key};
use crate::database::{Database, Layout};
use crate::files::{create_durable, create_private_dir, is_empty_dir, remove_durable, sync_dir, sync_parent};
use crate::identity::Identity;
use crate::lock::FolderLock;
use crate::options::StoreOptions;
use crate::schema::{COMMITTEE, DEFAULT, Db, Family, LOG, META, Tuning};
use crate::watermark::Watermark;
use crate::zstd_mark::ZstdMark;

/// Why a data folder was not created.
#[derive(Debug, thiserror::Error)]
pub enum CreateError {
    #[error("{} is not empty; choose a new folder, or remove this one first", dir.display())]
    NotEmpty { dir: PathBuf },
    /// A file operation failed.
    #[error("cannot create {}", path.display())]
    Io { path: PathBuf, source: io::Error },
    /// RocksDB failed.
    #[error("cannot create a database in {}", dir.display())]
    Engine { dir: PathBuf, source: rocksdb::Error },
}

impl CreateError {
    fn io(path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { path, source }
    }
}

/// Creates an empty data folder.
pub(crate) fn create(dir: &Path, identity: &Identity) -> Result<(), CreateError> {
    let folder = NewFolder::begin(dir, 0)?;
    folder.create_database(identity)?;
    NewFolder::complete(&folder.layout)
}

/// A folder that is being created. It cannot be opened until it is complete.
pub(crate) struct NewFolder {
    pub(crate) layout: Layout,
    lock: Arc<FolderLock>,
}

impl NewFolder {
    /// Begins to create a data folder, whose log must reach `last_batch`. Fails if the folder is not empty.
    pub(crate) fn begin(dir: &Path, last_batch: u64) -> Result<Self, CreateError> {
        if !is_empty_dir(dir).map_err(CreateError::io(dir))? {
            return Err(CreateError::NotEmpty { dir: dir.to_owned() });
        }
        let layout = Layout::new(dir);
        create_private_dir(dir).map_err(CreateError::io(dir))?;
        let marker = layout.incomplete();
        create_durable(&marker, b"").map_err(|source| match source.kind() {
            io::ErrorKind::AlreadyExists => CreateError::NotEmpty { dir: dir.to_owned() },
            _ => CreateError::Io { path: marker, source },
        })?;
        let lock = FolderLock::take(&layout.lock()).map_err(|error| match error {
            TryLockError::WouldBlock => CreateError::NotEmpty { dir: dir.to_owned() },
            TryLockError::Error(source) => CreateError::Io { path: layout.lock(), source },
        })?;
        let snapshots = layout.snapshots();
        create_private_dir(&snapshots).map_err(CreateError::io(&snapshots))?;
        let watermark = layout.watermark();
        Watermark::create(&watermark, last_batch).map_err(CreateError::io(&watermark))?;
        Ok(Self { layout, lock: Arc::new(lock) })
    }

    /// Creates the database, with empty tables in generation 0.
    pub(crate) fn create_database(&self, identity: &Identity) -> Result<Database, CreateError> {
        let path = self.layout.db();
        create_private_dir(&path).map_err(CreateError::io(&path))?;
        let engine = |source| CreateError::Engine { dir: path.clone(), source };
        let options = StoreOptions::default();
        let tuning = Tuning::new(&options, false);
        let mut settings = tuning.database();
        settings.create_if_missing(true);
        settings.create_missing_column_families(true);
        settings.set_error_if_exists(true);
        let columns = Family::ALL.map(|family| family.column(0));
        let names = [DEFAULT, META, LOG, COMMITTEE].into_iter().chain(columns.iter().map(String::as_str));
        let descriptors = names.map(|name| tuning.descriptor(name));
        let db = Db::open_cf_descriptors(&settings, &path, descriptors).map_err(engine)?;
        let database = Database {
            db,
            tuning,
            zstd_mark: ZstdMark::new(self.layout.zstd()),
            identity: *identity,
            fatal: OnceLock::new(),
            _lock: Arc::clone(&self.lock),
        };
        write_first_records(&database).map_err(engine)?;
        Ok(database)
    }

    /// Syncs all files, and allows the folder to be opened.
    pub(crate) fn complete(layout: &Layout) -> Result<(), CreateError> {
        let marker = layout.incomplete();
        sync_dir(&layout.db())
            .and_then(|()| sync_dir(&layout.dir))
            .and_then(|()| sync_parent(&layout.dir))
            .and_then(|()| remove_durable(&marker))
            .map_err(CreateError::io(&layout.dir))
    }
}

fn write_first_records(database: &Database) -> Result<(), rocksdb::Error> {
    let meta = database.meta();
    let generation = GenerationRecord { number: 0, base_index: None };
    let mut batch = WriteBatch::default();
    batch.put_cf(&meta, key::FORMAT, codec::encode_format(FORMAT));
    batch.put_cf(&meta, key::IDENTITY, codec::encode_identity(&database.identity));
    batch.put_cf(&meta, key::GENERATION, codec::encode_generation(&generation));
    batch.put_cf(&meta, key::BATCH, codec::encode_number(0));
    batch.put_cf(&meta, key::COMMITTEE, []);
    database.write(&batch, synced())
}

/// Options for a write that must be durable when it returns.
pub(crate) fn synced() -> WriteOptions {
    let mut options = WriteOptions::new();
    options.set_sync(true);
    options
}
