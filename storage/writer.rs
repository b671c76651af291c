//! The thread that writes the log, the vote and the committee records.
//!
//! Votes, appends, truncations, purges, the committed position and committee records go through one queue, and are
//! written to the write-ahead log in the order of the requests. In each round, the thread
//!
//! 1. takes all items from the queue, up to [`BATCH_BYTES_MAX`];
//! 2. writes them as one batch, without a sync;
//! 3. publishes the position up to which the log is *written*, so the changes of applied entries can be written too;
//! 4. syncs once, records the batch in the [watermark](crate::watermark), and calls the callbacks in order.
//!
//! A batch that has only truncations, purges, committed positions and deletions of committee records is not synced,
//! because no caller waits until these writes are durable.
//!
//! Every failure ends the process, including a panic of this thread. If the process continued, callers would wait
//! forever for their callbacks, and the node would hang without an error.

use std::any::Any;
use std::collections::VecDeque;
use std::ops::Range;
use std::panic::{self, AssertUnwindSafe};
use std::path::PathBuf;
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread::{self, JoinHandle};
use std::time::Instant;

use bytes::Bytes;
use rocksdb::{WriteBatch, WriteOptions};

use crate::codec::{self, key};
use crate::committee::{self, CommitteeWrite};
use crate::database::Database;
use crate::engine::batch_end;
use crate::fatal::{Fatal, FatalError, Stopped};
use crate::log::{LogGap, LogRecord, LogTail, WriteNumber};
use crate::options::{StoreObserver, SyncedReport};
use crate::watermark::Watermark;

/// The maximum number of bytes in the queue. Above it, callers wait.
const QUEUE_BYTES_MAX: usize = 32 << 20;
/// The maximum number of items in the queue. Above it, callers wait.
const QUEUE_ITEMS_MAX: usize = 1 << 16;
/// A batch takes items until it has this many bytes.
const BATCH_BYTES_MAX: usize = 8 << 20;
/// The size of an item in the queue and in a batch, without its payload.
const ITEM_BYTES: usize = 64;

/// Called with the result of a write. It runs on the writer's thread, so it must not block, panic or write to the
/// store.
pub type WriteCallback = Box<dyn FnOnce(Result<(), Stopped>) + Send>;

/// Why entries were not appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AppendError {
    #[error("log entry {found} does not follow: the log continues with {expected}")]
    Gap { expected: u64, found: u64 },
    /// The store no longer writes.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

enum WriterItem {
    Append { records: Vec<LogRecord>, done: WriteCallback },
    Vote { vote: Bytes, done: WriteCallback },
    Pin { node_id: u64, store_id: [u8; 16], done: WriteCallback },
    Committee { changes: Vec<CommitteeWrite>, done: WriteCallback },
    Truncate { entries: Range<u64> },
    Purge { entries: Range<u64>, upto: u64, id: Bytes },
    Committed { committed: Bytes },
}

impl WriterItem {
    fn bytes(&self) -> usize {
        let payload = match self {
            Self::Append { records, .. } => {
                records.iter().map(|record| codec::log_value_len(record.payload.len()) + size_of::<LogRecord>()).sum()
            }
            Self::Vote { vote: bytes, .. } | Self::Purge { id: bytes, .. } => bytes.len(),
            Self::Committee { changes, .. } => committee::queued_bytes(changes),
            // The committed position that waits in the queue can be replaced by another one, so its size must not
            // count.
            Self::Committed { .. } | Self::Truncate { .. } | Self::Pin { .. } => 0,
        };
        ITEM_BYTES + payload
    }

    /// Returns true if a caller waits until this item is durable.
    fn needs_sync(&self) -> bool {
        match self {
            Self::Append { .. } | Self::Vote { .. } | Self::Pin { .. } => true,
            Self::Committee { changes, .. } => committee::needs_sync(changes),
            Self::Truncate { .. } | Self::Purge { .. } | Self::Committed { .. } => false,
        }
    }

    fn entries(&self) -> usize {
        match self {
            Self::Append { records, .. } => records.len(),
            _ => 0,
        }
    }

    fn into_done(self) -> Option<WriteCallback> {
        match self {
            Self::Append { done, .. }
            | Self::Vote { done, .. }
            | Self::Pin { done, .. }
            | Self::Committee { done, .. } => Some(done),
            Self::Truncate { .. } | Self::Purge { .. } | Self::Committed { .. } => None,
        }
    }
}

/// The state that callers and the writer share.
pub(crate) struct WriterState {
    /// The log as it will be once the queue is written.
    pub(crate) log: LogTail,
    /// The vote as it will be once the queue is written.
    pub(crate) vote: Option<Bytes>,
    /// The committed position as it will be once the queue is written.
    pub(crate) committed: Option<Bytes>,
    /// Nothing is written while a file is lost, as if the disk had stalled.
    pub(crate) lost_file: Option<PathBuf>,
    /// The number of the last batch that is on disk.
    pub(crate) synced: u64,
    items: VecDeque<WriterItem>,
    bytes: usize,
    /// The ticket of the last item in the queue. Tickets number the items.
    queued: WriteNumber,
    /// The ticket of the last item that is written.
    written: WriteNumber,
    is_closing: bool,
    is_stopped: bool,
}

impl WriterState {
    /// Returns the ticket of the item that must be written before the tables with the applied position `applied`.
    fn ticket_of(&self, applied: u64) -> WriteNumber {
        self.log.ticket_of(applied).unwrap_or(0)
    }

    /// Returns true if the queue has an item that needs a batch. A committed position alone needs none: it waits for
    /// the next item. If another committed position follows, it replaces the waiting one, so the queue cannot fill up
    /// with them.
    fn has_work(&self) -> bool {
        match self.items.front() {
            _ if self.lost_file.is_some() => false,
            None => false,
            Some(WriterItem::Committed { .. }) => self.items.len() > 1,
            Some(_) => true,
        }
    }
}

/// The writer's queue.
pub(crate) struct WriterQueue {
    state: Mutex<WriterState>,
    /// Wakes the writer when the queue has new items or is closed.
    work: Condvar,
    /// Wakes callers that wait for room in the queue, or until their entries are written.
    progress: Condvar,
}

impl WriterQueue {
    pub(crate) fn new(log: LogTail, vote: Option<Bytes>, committed: Option<Bytes>, synced: u64) -> Self {
        Self {
            state: Mutex::new(WriterState {
                log,
                vote,
                committed,
                lost_file: None,
                synced,
                items: VecDeque::new(),
                bytes: 0,
                queued: 0,
                written: 0,
                is_closing: false,
                is_stopped: false,
            }),
            work: Condvar::new(),
            progress: Condvar::new(),
        }
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, WriterState> {
        self.state.lock().expect("nothing panics while it holds the queue")
    }

    /// Waits for room in the queue, and returns its lock.
    fn lock_with_room(&self) -> Result<MutexGuard<'_, WriterState>, Stopped> {
        let state = self
            .progress
            .wait_while(self.lock(), |state| {
                !state.is_stopped && (state.bytes >= QUEUE_BYTES_MAX || state.items.len() >= QUEUE_ITEMS_MAX)
            })
            .expect("nothing panics while it holds the queue");
        if state.is_stopped || state.is_closing {
            return Err(Stopped);
        }
        Ok(state)
    }

    fn push(&self, state: MutexGuard<'_, WriterState>, item: WriterItem) {
        Self::push_without_wakeup(state, item);
        self.work.notify_one();
    }

    /// Adds an item to the queue without waking the writer.
    fn push_without_wakeup(mut state: MutexGuard<'_, WriterState>, item: WriterItem) {
        state.queued += 1;
        state.bytes += item.bytes();
        state.items.push_back(item);
    }

    pub(crate) fn append(&self, records: Vec<LogRecord>, done: WriteCallback) -> Result<(), AppendError> {
        let mut state = self.lock_with_room()?;
        let ticket = state.queued + 1;
        state
            .log
            .append(&records, ticket)
            .map_err(|LogGap { expected, found }| AppendError::Gap { expected, found })?;
        self.push(state, WriterItem::Append { records, done });
        Ok(())
    }

    pub(crate) fn save_vote(&self, vote: Bytes, done: WriteCallback) -> Result<(), Stopped> {
        let mut state = self.lock_with_room()?;
        state.vote = Some(vote.clone());
        self.push(state, WriterItem::Vote { vote, done });
        Ok(())
    }

    pub(crate) fn save_pin(&self, node_id: u64, store_id: [u8; 16], done: WriteCallback) -> Result<(), Stopped> {
        let state = self.lock_with_room()?;
        self.push(state, WriterItem::Pin { node_id, store_id, done });
        Ok(())
    }

    pub(crate) fn write_committee(&self, changes: Vec<CommitteeWrite>, done: WriteCallback) -> Result<(), Stopped> {
        let state = self.lock_with_room()?;
        self.push(state, WriterItem::Committee { changes, done });
        Ok(())
    }

    pub(crate) fn truncate(&self, from: u64) -> Result<(), Stopped> {
        let mut state = self.lock_with_room()?;
        if let Some(entries) = state.log.truncate(from) {
            self.push(state, WriterItem::Truncate { entries });
        }
        Ok(())
    }

    pub(crate) fn purge(&self, upto: u64, id: Bytes) -> Result<(), Stopped> {
        let mut state = self.lock_with_room()?;
        if let Some(entries) = state.log.purge(upto, &id) {
            self.push(state, WriterItem::Purge { entries, upto, id });
        }
        Ok(())
    }

    /// Queues the committed position. No caller waits until it is durable, and after a crash Raft determines it again.
    /// So it is written together with the next item.
    pub(crate) fn save_committed(&self, committed: Bytes) -> Result<(), Stopped> {
        let mut state = self.lock_with_room()?;
        state.committed = Some(committed.clone());
        match state.items.back_mut() {
            Some(WriterItem::Committed { committed: earlier }) => *earlier = committed,
            _ => Self::push_without_wakeup(state, WriterItem::Committed { committed }),
        }
        Ok(())
    }

    /// Returns true if [`WriterQueue::wait_written`] would return at once.
    pub(crate) fn is_written(&self, applied: u64) -> bool {
        let state = self.lock();
        state.written >= state.ticket_of(applied)
    }

    /// Waits until the log is written up to the index `applied`. Returns at once if the log has no such entry.
    pub(crate) fn wait_written(&self, applied: u64) -> Result<(), Stopped> {
        let state = self.lock();
        let ticket = state.ticket_of(applied);
        let state = self
            .progress
            .wait_while(state, |state| !state.is_stopped && state.written < ticket)
            .expect("nothing panics while it holds the queue");
        if state.is_stopped {
            return Err(Stopped);
        }
        Ok(())
    }

    /// Stops all writing, and wakes all waiting callers, which get an error.
    pub(crate) fn stop(&self) {
        let items = {
            let mut state = self.lock();
            state.is_stopped = true;
            state.bytes = 0;
            std::mem::take(&mut state.items)
        };
        self.work.notify_all();
        self.progress.notify_all();
        for done in items.into_iter().filter_map(WriterItem::into_done) {
            done(Err(Stopped));
        }
    }

    /// Returns the file that was lost before.
    pub(crate) fn set_lost_file(&self, path: Option<PathBuf>) -> Option<PathBuf> {
        let before = std::mem::replace(&mut self.lock().lost_file, path);
        if before.is_some() {
            self.work.notify_one();
        }
        before
    }

    fn close(&self) {
        self.lock().is_closing = true;
        self.work.notify_all();
    }

    /// Waits for items, and takes them, up to the size of a batch. Returns the ticket of the last one, or `None` if the
    /// queue is closed and empty.
    fn take(&self, into: &mut Vec<WriterItem>) -> Option<WriteNumber> {
        let mut state = self
            .work
            .wait_while(self.lock(), |state| !state.has_work() && !state.is_closing && !state.is_stopped)
            .expect("nothing panics while it holds the queue");
        let mut bytes = 0;
        while bytes < BATCH_BYTES_MAX
            && state.lost_file.is_none()
            && let Some(item) = state.items.pop_front()
        {
            bytes += item.bytes();
            into.push(item);
        }
        state.bytes -= bytes;
        let left = state.items.len() as u64;
        (!into.is_empty()).then(|| state.queued - left)
    }

    fn publish_written(&self, ticket: WriteNumber) {
        let mut state = self.lock();
        state.written = ticket;
        state.log.written(ticket);
        drop(state);
        self.progress.notify_all();
    }
}

/// The running thread. Dropping this value writes everything in the queue, and waits until the thread has ended.
pub(crate) struct WriterThread {
    queue: Arc<WriterQueue>,
    thread: Option<JoinHandle<()>>,
}

/// The components that the thread needs.
pub(crate) struct WriterParts {
    pub(crate) queue: Arc<WriterQueue>,
    pub(crate) database: Arc<Database>,
    pub(crate) watermark: Watermark,
    /// The number of the last batch in the folder.
    pub(crate) batch: u64,
    pub(crate) fatal: Fatal,
    pub(crate) observer: Arc<dyn StoreObserver>,
}

impl WriterThread {
    pub(crate) fn spawn(parts: WriterParts) -> std::io::Result<Self> {
        let queue = Arc::clone(&parts.queue);
        let thread = thread::Builder::new().name("storage-writer".to_owned()).spawn(move || run(parts))?;
        Ok(Self { queue, thread: Some(thread) })
    }
}

impl Drop for WriterThread {
    fn drop(&mut self) {
        self.queue.close();
        if let Some(thread) = self.thread.take()
            // A callback on the writer's own thread may drop the last handle to the store. The thread cannot wait for
            // itself.
            && thread.thread().id() != thread::current().id()
        {
            thread.join().expect("the writer catches its panics and reports them");
        }
    }
}

fn run(parts: WriterParts) {
    let queue = Arc::clone(&parts.queue);
    let fatal = parts.fatal.clone();
    let mut taken = Vec::new();
    let outcome = panic::catch_unwind(AssertUnwindSafe(|| write_all(parts, &mut taken)));
    let outcome = outcome.unwrap_or_else(|panic| Err(FatalError::WriterDied { reason: panic_message(panic.as_ref()) }));
    if let Err(error) = outcome {
        fatal.raise(&error);
    }
    for done in taken.into_iter().filter_map(WriterItem::into_done) {
        done(Err(Stopped));
    }
    queue.stop();
}

fn panic_message(panic: &(dyn Any + Send)) -> String {
    panic
        .downcast_ref::<&str>()
        .map(|message| (*message).to_owned())
        .or_else(|| panic.downcast_ref::<String>().cloned())
        .unwrap_or_else(|| "a panic without a message".to_owned())
}

/// Writes until the queue is closed. `taken` has the items of the current round.
fn write_all(mut parts: WriterParts, taken: &mut Vec<WriterItem>) -> Result<(), FatalError> {
    let mut value = Vec::new();
    // RocksDB has made everything durable that it found at the start.
    let mut synced = parts.batch;
    while let Some(ticket) = parts.queue.take(taken) {
        parts.batch += 1;
        let mut batch = encode(&parts.database, taken, &mut value);
        batch_end::write(&mut batch, &parts.database.meta(), parts.batch, synced);
        let bytes = batch.size_in_bytes();
        parts.database.write(&batch, WriteOptions::new()).map_err(|error| FatalError::from_write(&error))?;
        parts.queue.publish_written(ticket);
        if taken.iter().any(WriterItem::needs_sync) {
            sync(&parts, taken, bytes)?;
            synced = parts.batch;
            parts.queue.lock().synced = synced;
        }
        for done in taken.drain(..).filter_map(WriterItem::into_done) {
            done(Ok(()));
        }
    }
    Ok(())
}

fn sync(parts: &WriterParts, items: &[WriterItem], bytes: usize) -> Result<(), FatalError> {
    let start = Instant::now();
    parts.database.db.flush_wal(true).map_err(|error| FatalError::from_sync(&error))?;
    let duration = start.elapsed();
    parts.watermark.record(parts.batch).map_err(|error| FatalError::from_io("the watermark", &error))?;
    parts.observer.synced(&SyncedReport {
        duration,
        waiters: items.iter().filter(|item| item.needs_sync()).count(),
        entries: items.iter().map(WriterItem::entries).sum(),
        bytes,
    });
    Ok(())
}

/// Encodes all items as one RocksDB batch.
fn encode(database: &Database, items: &[WriterItem], value: &mut Vec<u8>) -> WriteBatch {
    let log = database.log();
    let meta = database.meta();
    let committee = database.committee();
    let bytes = items.iter().map(WriterItem::bytes).sum();
    let mut batch = WriteBatch::with_capacity_bytes(bytes);
    for item in items {
        match item {
            WriterItem::Append { records, .. } => {
                for record in records {
                    codec::encode_log_value(record.index, &record.payload, value);
                    batch.put_cf(&log, codec::log_key(record.index), &*value);
                }
            }
            WriterItem::Vote { vote, .. } => batch.put_cf(&meta, key::VOTE, vote),
            WriterItem::Pin { node_id, store_id, .. } => {
                batch.put_cf(&meta, codec::pin_key(*node_id), store_id);
            }
            WriterItem::Committee { changes, .. } => {
                for (key, payload) in changes {
                    match payload {
                        Some(payload) => {
                            codec::encode_committee_value(key, payload, value);
                            batch.put_cf(&committee, key, &*value);
                        }
                        None => batch.delete_cf(&committee, key),
                    }
                }
            }
            WriterItem::Truncate { entries } => {
                batch.delete_range_cf(&log, codec::log_key(entries.start), codec::log_key(entries.end))
            }
            WriterItem::Purge { entries, upto, id } => {
                batch.delete_range_cf(&log, codec::log_key(entries.start), codec::log_key(entries.end));
                batch.put_cf(&meta, key::PURGED, codec::encode_purged(*upto, id));
            }
            WriterItem::Committed { committed } => batch.put_cf(&meta, key::COMMITTED, committed),
        }
    }
    batch
}
