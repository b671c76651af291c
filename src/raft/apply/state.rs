//! Implements openraft's state machine with a [`Machine`] and a [`Store`].
//!
//! Entries are applied on a separate thread, because verifying signatures and writing to disk may take long and must
//! not delay heartbeats. A brief batch is applied on the calling thread if a submitter waits for it. openraft waits for
//! each batch, so only one is in progress at a time. Snapshots are views of the database that are taken between
//! batches.

use std::io;
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::thread::{self, JoinHandle};

use aegis_storage::Store;
use bytes::Bytes;
use futures::{Stream, StreamExt};
use openraft::OptionalSend;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::type_config::alias::{SnapshotMetaOf, SnapshotOf};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::spawn_blocking;

use crate::apply::applier::AppliedVolume;
use crate::apply::applier::{Applier, ApplierItem};
use crate::apply::roster::Roster;
use crate::log::commits::UrgentCommits;
use crate::log::disk::read_applied;
use crate::machine::{Committed, Machine};
use crate::observer::Observer;
use crate::snapshot::{SnapshotBuilder, SnapshotData, Snapshots};
use crate::types::{LogId, StoredMembership, Types};

const LOG_TARGET: &str = "aegis_raft::state";

/// The Raft core of a node.
pub(crate) type Core = crate::types::RaftCore<StateMachine>;

/// The most entries that are applied and written as one batch.
const BATCH_ENTRIES_MAX: usize = 1_024;
/// The length of the queue for the machine's thread. openraft waits for each job, so one is enough.
const JOBS_MAX: usize = 1;

/// A job for the machine's thread.
enum MachineJob {
    Apply { items: Vec<ApplierItem>, done: oneshot::Sender<io::Result<()>> },
    Load { done: oneshot::Sender<io::Result<()>> },
}

/// The handle through which openraft uses the state machine.
pub(crate) struct StateMachine {
    worker: Worker,
    applier: Arc<Mutex<Applier>>,
    pub(crate) unreadable: watch::Receiver<Option<u64>>,
    pub(crate) volume: watch::Receiver<AppliedVolume>,
    store: Store,
    snapshots: Snapshots,
}

/// The machine's thread. Dropping this value waits for the thread to end, because the thread holds the store, which
/// must be closed before the process ends.
struct Worker {
    /// The queue of the thread; `None` after the thread was told to end.
    jobs: Option<mpsc::Sender<MachineJob>>,
    thread: Option<JoinHandle<()>>,
}

impl Worker {
    fn start(applier: Arc<Mutex<Applier>>) -> io::Result<Self> {
        let (jobs, queue) = mpsc::channel(JOBS_MAX);
        let thread = thread::Builder::new().name("raft-apply".to_owned()).spawn(move || run(&applier, queue))?;
        Ok(Self { jobs: Some(jobs), thread: Some(thread) })
    }

    async fn send(&self, job: MachineJob) -> io::Result<()> {
        let jobs = self.jobs.as_ref().ok_or_else(|| io::Error::other(MachinePanicked))?;
        jobs.send(job).await.map_err(|_| io::Error::other(MachinePanicked))
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(thread) = self.thread.take() {
            // If the thread panicked, the caller that waited for the job has already received an error.
            thread.join().ok();
        }
    }
}

impl StateMachine {
    /// Starts the machine's thread and loads the machine. Returns the handle, and a channel with the last applied
    /// index, which is `None` before the first entry.
    pub(crate) async fn start(
        machine: Box<dyn Machine>,
        store: Store,
        snapshots: Snapshots,
        roster: Arc<Roster>,
        urgent: UrgentCommits,
        observer: Arc<dyn Observer>,
    ) -> io::Result<(Self, watch::Receiver<Option<u64>>)> {
        let (applier, applied_watch) =
            Applier::new(machine, store.clone(), snapshots.clone(), roster, urgent, observer);
        let (unreadable, volume) = (applier.unreadable.subscribe(), applier.volume.subscribe());
        let applier = Arc::new(Mutex::new(applier));
        let this = Self { worker: Worker::start(Arc::clone(&applier))?, applier, unreadable, volume, store, snapshots };
        this.load().await?;
        Ok((this, applied_watch))
    }

    pub(crate) fn reader(&self) -> MachineReader {
        MachineReader(Arc::downgrade(&self.applier))
    }

    async fn load(&self) -> io::Result<()> {
        self.run_job(|done| MachineJob::Load { done }).await
    }

    async fn apply_batch(&self, items: Vec<ApplierItem>) -> io::Result<()> {
        // This thread sends the heartbeats, so it must not wait for a reader of the machine.
        if let Ok(mut applier) = self.applier.try_lock()
            && applier.is_brief(&items)
        {
            let apply = move || applier.apply(items);
            return panic::catch_unwind(AssertUnwindSafe(apply))
                .unwrap_or_else(|_| Err(io::Error::other(MachinePanicked)));
        }
        self.run_job(|done| MachineJob::Apply { items, done }).await
    }

    /// Passes a job to the thread and waits for the result. If the thread has panicked, this fails, and the node must
    /// stop.
    async fn run_job(&self, job: impl FnOnce(oneshot::Sender<io::Result<()>>) -> MachineJob) -> io::Result<()> {
        let (done, answer) = oneshot::channel();
        self.worker.send(job(done)).await?;
        answer.await.map_err(|_| io::Error::other(MachinePanicked))?
    }
}

/// Reads the machine between two batches. The reference to the machine is weak, so it does not keep the store open.
#[derive(Clone)]
pub(crate) struct MachineReader(Weak<Mutex<Applier>>);

impl MachineReader {
    /// Returns the machine's answer if it would refuse the command now. Returns `None` if the machine might accept the
    /// command, or if the check fails. This method waits for the batch that is being applied.
    pub(crate) async fn refusal(&self, stamp_ms: u64, payload: Bytes) -> Option<Committed> {
        let answer = self.read(move |it| it.refusal(stamp_ms, payload)).await?;
        answer
            .inspect_err(|error| tracing::warn!(target: LOG_TARGET, %error, "could not check whether a command would be refused"))
            .ok()?
    }

    pub(crate) async fn refresh_metrics(&self) {
        self.read(Applier::refresh_metrics).await;
    }

    /// Returns `None` if the machine has stopped or panicked, which ends the node.
    async fn read<T: Send + 'static>(&self, read: impl FnOnce(&Applier) -> T + Send + 'static) -> Option<T> {
        let applier = self.0.clone();
        let answer = spawn_blocking(move || {
            let applier = applier.upgrade()?;
            lock(&applier).ok().map(|it| read(&it))
        });
        answer.await.ok().flatten()
    }
}

/// The error after the machine has panicked. The machine must not be used again.
#[derive(Debug, thiserror::Error)]
#[error("the state machine panicked")]
struct MachinePanicked;

fn lock(applier: &Mutex<Applier>) -> io::Result<MutexGuard<'_, Applier>> {
    applier.lock().map_err(|_| io::Error::other(MachinePanicked))
}

/// Handles jobs on the machine's thread until [`Worker`] is dropped.
fn run(applier: &Mutex<Applier>, mut jobs: mpsc::Receiver<MachineJob>) {
    while let Some(job) = jobs.blocking_recv() {
        let (result, done) = match job {
            MachineJob::Apply { items, done } => (lock(applier).and_then(|mut it| it.apply(items)), done),
            MachineJob::Load { done } => (lock(applier).and_then(|mut it| it.load()), done),
        };
        // Sending fails only if the core is shutting down and no longer waits for the result.
        done.send(result).ok();
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = SnapshotData;
    type SnapshotBuilder = SnapshotBuilder;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        let state = read_applied(&self.store)?;
        Ok((state.last, state.membership))
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> io::Result<()>
    where
        Strm: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin + OptionalSend,
    {
        let mut items = Vec::new();
        loop {
            let item = entries.next().await.transpose()?;
            let at_end = item.is_none();
            items.extend(item);
            if items.len() >= BATCH_ENTRIES_MAX || (at_end && !items.is_empty()) {
                self.apply_batch(std::mem::take(&mut items)).await?;
            }
            if at_end {
                return Ok(());
            }
        }
    }

    /// The view is created at once, because openraft calls this method between two batches.
    async fn try_create_snapshot_builder(&mut self, force: bool) -> Option<SnapshotBuilder> {
        if force {
            return Some(self.snapshots.required_builder());
        }
        self.snapshots.builder()
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder {
        self.snapshots.required_builder()
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMetaOf<Types>, snapshot: SnapshotData) -> io::Result<()> {
        self.snapshots.install(meta, snapshot).await?;
        self.load().await
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<SnapshotOf<Types, SnapshotData>>> {
        self.snapshots.current().await
    }
}
