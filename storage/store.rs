//! The handle to an open data folder.

use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, RwLock};

use aegis_ledger::RowRange;
use aegis_ledger::{ArchiveError, Change};
use bytes::Bytes;

use crate::applied::Applied;
use crate::clean::{CleanError, CleanedData, Cleaner};
use crate::committee::{self, CommitteeReadError, CommitteeRow, CommitteeWrite, CommitteeWriteError};
use crate::create::{CreateError, create};
use crate::database::{Database, Layout};
use crate::fatal::{Fatal, FatalError, Stopped};
use crate::files::{create_durable, disk_bytes, remove_durable, replace_durable};
use crate::generation::Generation;
use crate::identity::Identity;
use crate::log::{LogBounds, LogRecord, ReadLogError};
use crate::log_reader;
use crate::open::{CheckedFolder, OpenError, OpenedFolder};
use crate::options::{StoreObserver, StoreOptions};
use crate::presence::NeededFiles;
use crate::schema::{COMMITTEE, Family, LOG};
use crate::snapshot::estimate::STORED_BYTES;
use crate::snapshot::{InstallError, SnapshotDir, SnapshotInfo, install};
use crate::space::{DiskSpace, SpaceMonitor};
use crate::state::{CommitError, StateBatch};
use crate::view::{LiveTables, StoreView};
use crate::writer::{AppendError, WriteCallback, WriterParts, WriterQueue, WriterThread};

/// An open data folder. Cheap to clone. When the last clone is dropped, all writes in the queue are written and synced.
/// The folder is closed after the last [`StoreView`] was dropped, too.
#[derive(Clone)]
pub struct Store {
    inner: Arc<Inner>,
}

struct Inner {
    /// Dropping the writer writes everything in the queue. It must be the first field, because the other fields are
    /// needed for that.
    _writer: WriterThread,
    queue: Arc<WriterQueue>,
    database: Arc<Database>,
    /// The current generation of the tables.
    current: RwLock<Arc<Generation>>,
    /// Locked while the applied position changes.
    applying: Mutex<()>,
    needed_files: Mutex<NeededFiles>,
    layout: Layout,
    fatal: Fatal,
    observer: Arc<dyn StoreObserver>,
    space: Arc<SpaceMonitor>,
    snapshots: SnapshotDir,
    cleaner: Cleaner,
    must_clean_committee: AtomicBool,
}

impl Store {
    /// Creates an empty data folder. `dir` must be missing or empty. If the creation is interrupted, [`Store::open`]
    /// refuses the folder.
    pub fn create(dir: &Path, identity: &Identity) -> Result<(), CreateError> {
        create(dir, identity)
    }

    /// Opens a data folder and checks it. The duration depends on the size of the log and of the committee records, but
    /// not on the size of the tables.
    pub fn open(dir: &Path, options: &StoreOptions) -> Result<Self, OpenError> {
        Self::open_checked(CheckedFolder::check(dir, options)?)
    }

    /// Opens a folder for writing. This replays RocksDB's log into new files.
    pub fn open_checked(folder: CheckedFolder) -> Result<Self, OpenError> {
        let (opened, space) = folder.open()?;
        let OpenedFolder { layout, database, generation, log, vote, committed, watermark, batch } = opened;
        let (dir, options) = (layout.dir.clone(), folder.options());
        let io = |source| OpenError::Io { path: dir.clone(), source };
        let space = Arc::new(space);
        let snapshots = SnapshotDir::open(&layout.snapshots(), options, Arc::clone(&space));
        let fatal = Fatal::new(layout.failed(), Arc::clone(&options.on_fatal));
        database.fatal.get_or_init(|| fatal.clone());
        let queue = Arc::new(WriterQueue::new(log, vote, committed, batch));
        let writer = WriterThread::spawn(WriterParts {
            queue: Arc::clone(&queue),
            database: Arc::clone(&database),
            watermark,
            batch,
            fatal: fatal.clone(),
            observer: Arc::clone(&options.observer),
        });
        Ok(Self {
            inner: Arc::new(Inner {
                _writer: writer.map_err(io)?,
                queue,
                database,
                current: RwLock::new(generation),
                applying: Mutex::new(()),
                needed_files: Mutex::new(NeededFiles::new(&layout).map_err(io)?),
                layout,
                fatal,
                observer: Arc::clone(&options.observer),
                space,
                snapshots: snapshots.map_err(io)?,
                cleaner: Cleaner::default(),
                must_clean_committee: AtomicBool::new(false),
            }),
        })
    }

    /// The cluster and the node to which the folder belongs.
    pub fn identity(&self) -> &Identity {
        &self.inner.database.identity
    }

    pub fn dir(&self) -> &Path {
        &self.inner.layout.dir
    }

    /// Returns true if an operator has set this flag on the node.
    pub fn is_marked(&self, name: &'static str) -> bool {
        self.inner.layout.mark(name).exists()
    }

    /// Returns the file that exists while a flag is set.
    pub fn mark_file(&self, name: &'static str) -> PathBuf {
        self.inner.layout.mark(name)
    }

    /// Durably sets or clears a flag that an operator controls. Each flag is a separate file, which older versions
    /// ignore.
    pub fn mark(&self, name: &'static str, is_set: bool) -> io::Result<()> {
        let path = self.inner.layout.mark(name);
        match (is_set, path.exists()) {
            (true, false) => create_durable(&path, &[]),
            (false, true) => remove_durable(&path),
            _ => Ok(()),
        }
    }

    /// Reads a small file of the data folder, if it exists.
    pub fn read_file(&self, name: &'static str) -> io::Result<Option<Vec<u8>>> {
        match std::fs::read(self.dir().join(name)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            read => read.map(Some),
        }
    }

    /// Durably writes a small file of the data folder. A crash leaves the old content or the new one. Blocks.
    pub fn replace_file(&self, name: &'static str, bytes: &[u8]) -> io::Result<()> {
        replace_durable(&self.dir().join(name), bytes)
    }

    /// The number of batches of writes that are on disk. No crash or power loss makes it smaller.
    pub fn synced_batches(&self) -> u64 {
        self.inner.queue.lock().synced
    }

    /// Appends entries, and calls `done` once these entries and all earlier writes are durable. The entries can be read
    /// as soon as this method returns. This method blocks while the queue is full, which means that 32 MiB or 65,536
    /// writes wait for the disk.
    ///
    /// An empty log without purged entries accepts any first index. But if a log does not begin at 0, or right after
    /// the purged entries, its folder cannot be opened again.
    pub fn append(&self, records: Vec<LogRecord>, done: WriteCallback) -> Result<(), AppendError> {
        self.inner.queue.append(records, done)
    }

    /// Saves the vote and calls `done` once it is durable.
    pub fn save_vote(&self, vote: Bytes, done: WriteCallback) -> Result<(), Stopped> {
        self.inner.queue.save_vote(vote, done)
    }

    /// The vote of the last [`Store::save_vote`], which may not be durable yet.
    pub fn read_vote(&self) -> Option<Bytes> {
        self.inner.queue.lock().vote.clone()
    }

    /// Binds a peer to its data folder, and calls `done` once this is durable. Replaces an earlier binding of the same
    /// peer.
    pub fn save_pin(&self, node_id: u64, store_id: [u8; 16], done: WriteCallback) -> Result<(), Stopped> {
        self.inner.queue.save_pin(node_id, store_id, done)
    }

    /// Returns the data folders to which peers are bound, with the peers' ids.
    pub fn read_pins(&self) -> Result<Vec<(u64, [u8; 16])>, ArchiveError> {
        self.inner.database.read_pins()
    }

    /// Writes or deletes records of this machine's committee seat, either all or none. Calls `done` once these changes
    /// and all earlier writes are durable. If a key has two changes, the later one counts. This method blocks while the
    /// queue is full.
    ///
    /// Deletions alone are not synced. `done` is called once they are written, and they become durable with the next
    /// synced write. A crash before that may undo them.
    pub fn committee_write(
        &self,
        changes: Vec<CommitteeWrite>,
        done: WriteCallback,
    ) -> Result<(), CommitteeWriteError> {
        committee::check_size(&changes)?;
        Ok(self.inner.queue.write_committee(changes, done)?)
    }

    /// Returns the committee records whose keys start with `prefix`, in ascending order of their keys. Like
    /// [`committee_record`](Self::committee_record), the result may include a write that is not durable yet, except
    /// right after the folder was opened.
    pub fn committee_records(&self, prefix: &[u8]) -> Result<Vec<CommitteeRow>, CommitteeReadError> {
        committee::records(&self.inner.database, prefix)
    }

    /// Returns a committee record. The result may include a write that is not durable yet, so a seat must not sign
    /// anything because of it.
    pub fn committee_record(&self, key: &[u8]) -> Result<Option<Vec<u8>>, CommitteeReadError> {
        committee::read(&self.inner.database, key)
    }

    /// Removes the entries from index `from` on. This write keeps its position in the order of all writes, and becomes
    /// durable with the next synced write.
    pub fn truncate_from(&self, from: u64) -> Result<(), Stopped> {
        self.inner.queue.truncate(from)
    }

    /// Removes the entries up to and including `upto`, whose log id is `id`. This write keeps its position in the order
    /// of all writes. If the log ends before `upto`, its next entry has the index after `upto`. The entries must have
    /// been applied: a folder whose log was purged beyond the applied position cannot be opened again.
    pub fn purge(&self, upto: u64, id: Bytes) -> Result<(), Stopped> {
        self.inner.queue.purge(upto, id)
    }

    /// Saves the committed position. This write keeps its position in the order of all writes, and is written to disk
    /// together with the next one.
    pub fn save_committed(&self, committed: Bytes) -> Result<(), Stopped> {
        self.inner.queue.save_committed(committed)
    }

    /// The committed position of the last [`Store::save_committed`], which may not be on disk yet.
    pub fn read_committed(&self) -> Option<Bytes> {
        self.inner.queue.lock().committed.clone()
    }

    /// The first and the last index of the log, and the last purged position.
    pub fn log_bounds(&self) -> LogBounds {
        self.inner.queue.lock().log.bounds()
    }

    /// Returns the entries of the log in `range`, in order and without a gap. Stops when the payloads exceed
    /// `bytes_max`, but returns at least one entry if there is one.
    pub fn read_log(&self, range: Range<u64>, bytes_max: usize) -> Result<Vec<LogRecord>, ReadLogError> {
        let read = log_reader::read(&self.inner.queue, &self.inner.database, range, bytes_max);
        read.inspect_err(|error| {
            if let Some(failure) = error.damage() {
                self.inner.fatal.raise(&failure);
            }
        })
    }

    /// Returns true if the log is written up to `index`, so [`Store::commit_state`] need not wait for it.
    pub fn is_written(&self, index: u64) -> bool {
        self.inner.queue.is_written(index)
    }

    /// Writes the changes of applied entries and the applied position in one batch. After that, [`Store::tables`] and
    /// new [`StoreView`]s contain the changes. This method first waits until the log is written up to `applied.index`,
    /// so even after a crash the tables are never ahead of the log. It does not wait for a sync.
    ///
    /// After any error, the node must stop.
    pub fn commit_state<'c>(
        &self,
        changes: impl IntoIterator<Item = &'c Change>,
        applied: &Applied,
    ) -> Result<(), CommitError> {
        let _applying = self.inner.applying();
        let generation = self.inner.generation();
        let batch = StateBatch::new(&generation, changes, applied)?;
        self.inner.queue.wait_written(applied.index)?;
        match batch.write(&generation) {
            Ok(report) => {
                self.inner.observer.applied(&report);
                Ok(())
            }
            Err(error) => Err(self.inner.fail(&FatalError::from_write(&error)).into()),
        }
    }

    /// The applied position; `None` if no entry was applied yet.
    pub fn read_applied(&self) -> Result<Option<Applied>, ArchiveError> {
        self.inner.generation().latest().applied()
    }

    /// Creates a view of the tables and the applied position, which later writes do not change.
    pub fn view(&self) -> StoreView {
        StoreView::of(self.inner.generation())
    }

    /// The latest tables, for applying the next entries.
    pub fn tables(&self) -> LiveTables {
        LiveTables::of(self.inner.generation())
    }

    /// The snapshot files of the folder.
    pub fn snapshots(&self) -> &SnapshotDir {
        &self.inner.snapshots
    }

    /// Replaces the tables and the applied position with those of a snapshot file. The file is verified at the same
    /// time, and after an error nothing has changed. Existing views still show the old tables. After this call, the
    /// caller should purge the log up to the snapshot.
    pub fn install(&self, snapshot: &Path) -> Result<SnapshotInfo, InstallError> {
        let _applying = self.inner.applying();
        let old = self.inner.generation();
        let prepared = install::prepare(&old, snapshot, &self.inner.space)?;
        if let Err(error) = prepared.switch(&self.inner.database) {
            return Err(self.inner.fail(&error).into());
        }
        let info = prepared.info;
        *self.inner.current.write().expect("nothing panics while it holds the current generation") =
            Arc::new(prepared.generation);
        install::discard(&self.inner.database.db, old.number());
        Ok(info)
    }

    /// Removes everything from the files that was deleted from the log and from `rows` before this call, and all
    /// snapshots from before the index `upto`. Blocks while the files are rewritten. After an error, try again later.
    pub fn clean(&self, upto: u64, rows: &[RowRange]) -> Result<(), CleanError> {
        self.inner.snapshots.remove_before(upto)?;
        self.inner.clean(CleanedData::Rows(rows))
    }

    /// Notes that secret committee records were deleted, so the next [`Store::clean_committee`] has something to do.
    pub fn request_committee_cleaning(&self) {
        self.inner.must_clean_committee.store(true, Ordering::SeqCst);
    }

    /// If that was requested, removes every committee record from the files that was deleted or overwritten before this
    /// call. Blocks while the files are rewritten. After an error the request stays, so try again later.
    pub fn clean_committee(&self) -> Result<(), CleanError> {
        if !self.inner.must_clean_committee.swap(false, Ordering::SeqCst) {
            return Ok(());
        }
        let cleaned = self.inner.clean(CleanedData::Committee);
        cleaned.inspect_err(|_| self.request_committee_cleaning())
    }

    /// Checks that there is space for a snapshot and for [`Store::clean`]. The log can be purged only after a snapshot, so
    /// call this before both.
    pub fn check_space_for_cleaning(&self) -> Result<(), CleanError> {
        let Inner { cleaner, space, .. } = &*self.inner;
        cleaner.check_space_for_snapshot(&self.inner.generation(), space)
    }

    /// Returns the free bytes that a cleaning needs, if its last attempt has failed for lack of space.
    pub fn space_awaited_by_cleaning(&self) -> Option<u64> {
        self.inner.cleaner.awaited_bytes()
    }

    /// Checks that the folder still has the files that the next start needs. While one is lost, writes wait and reads go
    /// on. Blocks.
    pub fn check_files(&self) -> io::Result<()> {
        let Inner { needed_files, database, queue, .. } = &*self.inner;
        let mut files = needed_files.lock().expect("nothing panics while it checks the files");
        let lost = files.find_lost(&database.db)?;
        match (queue.set_lost_file(lost.clone()), lost) {
            (None, Some(path)) => tracing::error!(
                path = %path.display(),
                "a file of the data folder is lost; save a snapshot before this node stops"
            ),
            (Some(_), None) => tracing::info!("the files of the data folder are back"),
            _ => {}
        }
        Ok(())
    }

    /// Returns a file that the last [`Store::check_files`] has missed.
    pub fn lost_file(&self) -> Option<PathBuf> {
        self.inner.queue.lock().lost_file.clone()
    }

    /// Fails all waiting and future writes.
    pub fn stop_writing(&self) {
        self.inner.queue.stop();
    }

    /// Asks the file system for its free space.
    pub fn space(&self) -> io::Result<DiskSpace> {
        self.inner.space.space()
    }

    /// Returns true if the free space is below the configured minimum, so the node should accept no new work. The
    /// result is at most 100 ms old. This method is cheap enough to be called for every request.
    pub fn is_low_on_space(&self) -> bool {
        self.inner.space.is_low()
    }

    /// Estimates the size of a snapshot of the present tables. The estimate tends to be too high.
    pub fn estimated_snapshot_bytes(&self) -> io::Result<u64> {
        crate::snapshot::estimate::snapshot_bytes(&self.inner.generation())
    }

    /// Returns the name of each column family, with the size of its files.
    pub fn family_bytes(&self) -> io::Result<Vec<(&'static str, u64)>> {
        let (generation, database) = (self.inner.generation(), &self.inner.database);
        let tables = Family::ALL.map(|family| (family.as_str(), generation.columns().get(family).clone()));
        let others = [(LOG, database.log()), (COMMITTEE, database.committee())];
        let mut sizes = Vec::new();
        for (name, column) in tables.into_iter().chain(others) {
            let bytes = database.db.property_int_value_cf(&column, STORED_BYTES);
            sizes.push((name, bytes.map_err(io::Error::other)?.unwrap_or(0)));
        }
        Ok(sizes)
    }

    /// Measures the disk space that the store uses, including the snapshots and the ballast file. This reads the size
    /// of each of its files, but ignores the folders that others keep beside them.
    pub fn disk_bytes(&self) -> io::Result<u64> {
        let layout = &self.inner.layout;
        disk_bytes(&layout.dir, &[layout.db(), layout.snapshots()])
    }
}

impl Inner {
    fn generation(&self) -> Arc<Generation> {
        Arc::clone(&self.current.read().expect("nothing panics while it holds the current generation"))
    }

    fn clean(&self, data: CleanedData<'_>) -> Result<(), CleanError> {
        self.cleaner.clean(data, &self.generation(), &self.layout, &self.space)
    }

    fn applying(&self) -> MutexGuard<'_, ()> {
        self.applying.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    /// Calls the hook that ends the process. If the hook returns, at least stops all writing.
    fn fail(&self, error: &FatalError) -> Stopped {
        self.fatal.raise(error);
        self.queue.stop();
        Stopped
    }
}

impl std::fmt::Debug for Store {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Store")
            .field("dir", &self.inner.layout.dir)
            .field("identity", &self.inner.database.identity)
            .finish_non_exhaustive()
    }
}
