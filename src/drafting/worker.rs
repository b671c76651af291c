//! Runs jobs on the objects one after the other, and syncs the files once for each batch of them.
//!
//! The objects belong to whichever thread for blocking work is emptying the queue, so an idle node has no thread for
//! them.

use std::collections::BTreeMap;
use std::io;
use std::mem;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::{Arc, MutexGuard};

use aegis_drafts::Crdt;
use aegis_locks::Mutex;
use tokio::sync::{mpsc, oneshot, watch};

use crate::cluster::DraftCluster;
use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::objects::{FlushOutcome, Objects, OutgoingDelta};

/// The most jobs that wait.
const JOBS_MAX: usize = 1_024;

/// The objects whose files could not be written.
pub(crate) type UnsavedObjects = BTreeMap<ObjectKey, Arc<io::Error>>;
/// A job returns the function that answers its caller after the flush.
type QueuedJob = Box<dyn FnOnce(Result<&mut Objects, DraftingError>) -> JobReply + Send>;
type JobReply = Box<dyn FnOnce(&Arc<UnsavedObjects>)>;

/// The state of the objects after the last batch.
#[derive(Clone, Debug, Default)]
pub(crate) struct StoreStatus {
    pub(crate) files: usize,
    pub(crate) bytes: u64,
    pub(crate) counted_bytes: u64,
    pub(crate) confirmed_ms: Option<u64>,
}

pub(crate) struct ObjectWorker {
    dir: PathBuf,
    cluster: Arc<dyn DraftCluster>,
    queue: Mutex<JobQueue>,
    outgoing: mpsc::Sender<OutgoingDelta>,
    /// Wakes the requests that wait for a change of one object.
    watchers: Mutex<BTreeMap<ObjectKey, watch::Sender<()>>>,
    /// Wakes the requests that wait for a change of any object.
    pub(crate) any_change: watch::Sender<()>,
    pub(crate) status: watch::Sender<StoreStatus>,
}

#[derive(Default)]
struct JobQueue {
    jobs: Vec<QueuedJob>,
    is_running: bool,
    /// `None` while a thread has the objects, and until their folder was read.
    objects: Option<Objects>,
}

impl ObjectWorker {
    pub(crate) fn new(dir: PathBuf, cluster: Arc<dyn DraftCluster>, outgoing: mpsc::Sender<OutgoingDelta>) -> Self {
        Self {
            dir,
            cluster,
            queue: Mutex::default(),
            outgoing,
            watchers: Mutex::default(),
            any_change: watch::Sender::default(),
            status: watch::Sender::default(),
        }
    }

    /// Runs a job, and returns its result once its changes were written.
    pub(crate) async fn run<T: Send + 'static>(
        self: &Arc<Self>,
        job: impl FnOnce(&mut Objects) -> T + Send + 'static,
    ) -> Result<(T, Arc<UnsavedObjects>), DraftingError> {
        let (sender, receiver) = oneshot::channel();
        self.enqueue(Box::new(move |objects| {
            let result = objects.map(job);
            Box::new(move |unsaved| {
                // The caller may have stopped waiting.
                drop(sender.send(result.map(|value| (value, Arc::clone(unsaved)))));
            })
        }))?;
        receiver.await.unwrap_or(Err(DraftingError::Interrupted))
    }

    /// Runs a job whose caller does not depend on its changes being on disk.
    pub(crate) async fn read<T: Send + 'static>(
        self: &Arc<Self>,
        job: impl FnOnce(&mut Objects) -> Result<T, DraftingError> + Send + 'static,
    ) -> Result<T, DraftingError> {
        self.run(job).await?.0
    }

    /// Runs a quick check without waking a thread. Returns false if jobs are running, or if the object is not in memory.
    pub(crate) fn is_cached_and(&self, key: &ObjectKey, check: impl FnOnce(&Crdt) -> bool) -> bool {
        let queue = lock(&self.queue);
        let cached = queue.objects.as_ref().and_then(|it| it.cached(key));
        cached.is_some_and(check)
    }

    pub(crate) fn watch(&self, key: &ObjectKey) -> watch::Receiver<()> {
        let mut watchers = lock(&self.watchers);
        if !watchers.contains_key(key) {
            watchers.retain(|_, watcher| !watcher.is_closed());
        }
        watchers.entry(key.clone()).or_default().subscribe()
    }

    fn enqueue(self: &Arc<Self>, job: QueuedJob) -> Result<(), DraftingError> {
        let mut queue = lock(&self.queue);
        if queue.jobs.len() >= JOBS_MAX {
            return Err(DraftingError::Busy);
        }
        queue.jobs.push(job);
        if !mem::replace(&mut queue.is_running, true) {
            let (worker, objects) = (Arc::clone(self), queue.objects.take());
            tokio::task::spawn_blocking(move || worker.empty_queue(objects));
        }
        Ok(())
    }

    fn empty_queue(&self, mut objects: Option<Objects>) {
        loop {
            let mut queue = lock(&self.queue);
            let jobs = mem::take(&mut queue.jobs);
            if jobs.is_empty() {
                (queue.is_running, queue.objects) = (false, objects);
                return;
            }
            drop(queue);
            // After a panic, the objects in memory may be inconsistent, so the next batch reads the files again.
            let batch = AssertUnwindSafe(|| self.run_batch(objects.take(), jobs));
            objects = catch_unwind(batch).ok().flatten();
        }
    }

    fn run_batch(&self, objects: Option<Objects>, jobs: Vec<QueuedJob>) -> Option<Objects> {
        let open = || Objects::open(self.dir.clone()).map_err(DraftingError::from);
        let mut objects = objects.map_or_else(open, Ok);
        if let Ok(objects) = &mut objects {
            objects.begin(self.cluster.now_ms(), self.cluster.is_low_on_space());
        }
        let run = |job: QueuedJob| job(objects.as_mut().map_err(|error| error.clone()));
        let replies: Vec<_> = jobs.into_iter().map(run).collect();
        let unsaved = objects.as_mut().map(|objects| self.flush(objects));
        let unsaved = Arc::new(unsaved.unwrap_or_default());
        replies.into_iter().for_each(|reply| reply(&unsaved));
        objects.ok()
    }

    fn flush(&self, objects: &mut Objects) -> UnsavedObjects {
        let FlushOutcome { changed, outgoing, failed } = objects.flush();
        self.status.send_replace(StoreStatus {
            files: objects.file_count(),
            bytes: objects.bytes(),
            counted_bytes: objects.counted_bytes(),
            confirmed_ms: objects.confirmed_ms(),
        });
        for delta in outgoing {
            // If the queue is full, the next comparison finds the change.
            drop(self.outgoing.try_send(delta));
        }
        if !changed.is_empty() {
            self.any_change.send_replace(());
            let watchers = lock(&self.watchers);
            let watchers = changed.iter().filter_map(|key| watchers.get(key));
            watchers.for_each(|watcher| watcher.send_replace(()));
        }
        failed
    }
}

/// Locks a mutex. No code panics while it changes the data, so they are usable even if the lock is poisoned.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock()
}
