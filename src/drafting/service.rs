//! The interface through which a node's API reads and writes objects.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_drafts::{Crdt, Delta};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::sync::{Mutex, mpsc, watch};
use tokio::time::{Instant, timeout};

use crate::cluster::DraftCluster;
use crate::erasures::ErasedComments;
use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::link::PeerDifference;
use crate::objects::{Objects, OutgoingDelta};
use crate::protocol::{self, FetchedDelta, SyncRequest};
use crate::worker::{ObjectWorker, UnsavedObjects};

/// The most changes that wait to be pushed, for all nodes and for each of them.
pub(crate) const OUTGOING_MAX: usize = 1_024;
/// A write waits this long for a second node to store it.
const SECOND_COPY_WAIT: Duration = Duration::from_millis(200);
/// A request waits this long for other nodes to send what it needs.
const FETCH_WAIT: Duration = Duration::from_secs(1);
/// For so long after its start, a node may not have compared its objects with the others yet.
const CATCHING_UP: Duration = Duration::from_secs(30);
/// A node is reported once it has lacked changes for this long.
const DIFFERENCE_TOLERATED: Duration = Duration::from_secs(60);

/// The drafts, threads and shared objects of a node.
pub struct Drafting {
    pub(crate) cluster: Arc<dyn DraftCluster>,
    pub(crate) worker: Arc<ObjectWorker>,
    pub(crate) outgoing: Mutex<mpsc::Receiver<OutgoingDelta>>,
    pub(crate) differences: watch::Sender<BTreeMap<u64, PeerDifference>>,
    /// The error of the last attempt to read and clean the files.
    pub(crate) failure: watch::Sender<Option<DraftingError>>,
    /// Allows one fetch at a time, since fetches share their connections with snapshots.
    fetching: Mutex<()>,
    started: Instant,
    /// The objects that were fetched soon after the start.
    caught_up: Mutex<BTreeSet<ObjectKey>>,
    /// Whether the folder existed at the start. Reading it may take a while.
    had_folder: bool,
}

/// The problems with the objects of a node, for alarms and metrics.
#[derive(Clone, Debug, Default)]
pub struct DraftingHealth {
    /// The size of all files.
    pub bytes: u64,
    /// The size that counts towards `bytes_max`. It includes an overhead for each file.
    pub counted_bytes: u64,
    /// The size at which the node refuses changes from clients.
    pub bytes_max: u64,
    /// The nodes that have lacked changes of this node for more than a minute, each with the reason.
    pub differing: Vec<(u64, String)>,
    /// Why this node cannot read or write its files.
    pub failure: Option<DraftingError>,
}

impl Drafting {
    /// Creates the service. It reads its folder with the first request, and creates it with the first object.
    pub fn new(dir: PathBuf, cluster: Arc<dyn DraftCluster>) -> Arc<Self> {
        let (sender, receiver) = mpsc::channel(OUTGOING_MAX);
        Arc::new(Self {
            had_folder: dir.exists(),
            worker: Arc::new(ObjectWorker::new(dir, Arc::clone(&cluster), sender)),
            cluster,
            outgoing: Mutex::new(receiver),
            differences: watch::Sender::default(),
            failure: watch::Sender::default(),
            fetching: Mutex::default(),
            started: Instant::now(),
            caught_up: Mutex::default(),
        })
    }

    /// Returns true if this node has ever stored an object.
    pub fn is_used(&self) -> bool {
        self.had_folder || self.worker.status.borrow().files > 0
    }

    /// Runs a job that only reads.
    pub async fn read<T, E>(&self, job: impl FnOnce(&mut Objects) -> Result<T, E> + Send + 'static) -> Result<T, E>
    where
        T: Send + 'static,
        E: From<DraftingError> + Send + 'static,
    {
        self.worker.run(job).await?.0
    }

    /// Runs a job that [commits](Objects::commit) changes of one object. Returns when they are on this node's disk, and
    /// a second node has them or did not answer in time. The number counts the nodes that are known to have them.
    pub async fn write<T, E>(
        &self,
        key: ObjectKey,
        job: impl FnOnce(&mut Objects, &ObjectKey) -> Result<T, E> + Send + 'static,
    ) -> Result<(T, usize), E>
    where
        T: Send + 'static,
        E: From<DraftingError> + Send + 'static,
    {
        let counted = move |objects: &mut Objects| {
            let before = objects.outgoing_count();
            (job(objects, &key), objects.copies_after(before), key)
        };
        let ((result, copies, key), unsaved) = self.worker.run(counted).await?;
        let value = result?;
        check_saved(&unsaved, [&key])?;
        let Some(mut copies) = copies else {
            return Ok((value, 1));
        };
        // The wait also ends when no node is left that could answer. In each case, the count is what is known.
        drop(timeout(SECOND_COPY_WAIT, copies.wait_for(|copies| *copies > 1)).await);
        let copies = *copies.borrow();
        Ok((value, copies))
    }

    /// Asks the other nodes for an object, unless this node's copy is `enough`. It returns when the copy is enough, when
    /// all nodes have answered, or after a second. Returns false if it has asked, and no node has answered.
    pub async fn fetch_unless(
        &self,
        key: &ObjectKey,
        enough: impl Fn(&Crdt) -> bool + Clone + Send + Sync + 'static,
    ) -> Result<bool, DraftingError> {
        if self.worker.is_cached_and(key, &enough) {
            return Ok(true);
        }
        let lacking = async |delta: Option<Delta>| {
            let (key, enough) = (key.clone(), enough.clone());
            let check = move |objects: &mut Objects| {
                if let Some(delta) = delta {
                    objects.receive(&key, &delta, true)??;
                }
                let crdt = objects.get(&key)?;
                Ok((!enough(crdt)).then(|| crdt.clock().clone()))
            };
            self.worker.read(check).await
        };
        let Some(clock) = lacking(None).await? else {
            return Ok(true);
        };
        let mut is_answered = false;
        let message = protocol::encode(&SyncRequest::Fetch(key.clone(), clock));
        let fetch = async {
            let _turn = self.fetching.lock().await;
            let ask = |peer| self.cluster.call(peer, message.clone(), FETCH_WAIT);
            let mut answers: FuturesUnordered<_> = self.cluster.peers().into_iter().map(ask).collect();
            // A node that fails here also fails the next comparison, which reports it.
            while let Some(answer) = answers.next().await {
                is_answered |= answer.is_ok();
                if let Some(delta) = answer.ok().and_then(|answer| fetched_delta(&answer))
                    && let Ok(None) = lacking(Some(delta)).await
                {
                    return;
                }
            }
        };
        timeout(FETCH_WAIT, fetch).await.unwrap_or_default();
        Ok(is_answered)
    }

    /// Fetches an object from the other nodes once, if this node has just started and may have an old copy.
    pub async fn catch_up(&self, key: &ObjectKey) -> Result<(), DraftingError> {
        if self.had_folder
            && self.started.elapsed() < CATCHING_UP
            && !self.caught_up.lock().await.contains(key)
            && self.fetch_unless(key, |_| false).await?
        {
            self.caught_up.lock().await.insert(key.clone());
        }
        Ok(())
    }

    /// Subscribes to the changes of an object. Call this before reading it, so that no change is missed in between.
    pub fn watch(&self, key: &ObjectKey) -> watch::Receiver<()> {
        self.worker.watch(key)
    }

    /// Subscribes to the changes of all objects.
    pub fn watch_all(&self) -> watch::Receiver<()> {
        self.worker.any_change.subscribe()
    }

    /// Answers the message of another node.
    pub async fn answer(&self, message: impl AsRef<[u8]> + Send + 'static) -> Result<Vec<u8>, DraftingError> {
        let job = move |objects: &mut Objects| protocol::answer(objects, message.as_ref());
        let (answer, unsaved) = self.worker.run(job).await?;
        let (answer, merged) = answer?;
        check_saved(&unsaved, &merged)?;
        Ok(answer)
    }

    /// Carries out the ledger's orders to erase texts. When it succeeds, no file has erased or deleted content.
    pub async fn erase(&self) -> Result<(), DraftingError> {
        self.clean(true).await
    }

    /// Removes deleted and erased content from the files.
    pub(crate) async fn clean(&self, has_new_orders: bool) -> Result<(), DraftingError> {
        let cluster = Arc::clone(&self.cluster);
        let job = move |objects: &mut Objects| {
            let mut outcome = Ok(());
            if (has_new_orders || !objects.knows_erasures()) && objects.file_count() > 0 {
                outcome = objects.set_erased(ErasedComments::read(&*cluster.tables())?);
            }
            outcome.and(objects.compact())
        };
        let (outcome, unsaved) = self.worker.run(job).await?;
        outcome.and(check_saved(&unsaved, unsaved.keys()))
    }

    /// Returns for how long no leader has confirmed this node's tables, even across restarts. While there is a leader,
    /// this is about an hour at most.
    pub fn unconfirmed_for(&self) -> Duration {
        let confirmed_ms = self.worker.status.borrow().confirmed_ms;
        let since_ms = confirmed_ms.or_else(|| self.cluster.leaderless_since_ms());
        let lasted_ms = since_ms.map(|since_ms| self.cluster.now_ms().saturating_sub(since_ms));
        Duration::from_millis(lasted_ms.unwrap_or(0))
    }

    pub fn health(&self) -> DraftingHealth {
        let differences = self.differences.borrow();
        let lasting = differences.iter().filter(|(_, it)| it.since.elapsed() > DIFFERENCE_TOLERATED);
        let differing = lasting.map(|(peer, it)| (*peer, it.reason.clone()));
        let status = self.worker.status.borrow();
        DraftingHealth {
            bytes: status.bytes,
            counted_bytes: status.counted_bytes,
            bytes_max: crate::objects::BYTES_MAX,
            differing: differing.collect(),
            failure: self.failure.borrow().clone(),
        }
    }
}

fn fetched_delta(answer: &[u8]) -> Option<Delta> {
    let delta: FetchedDelta = protocol::decode(answer).ok()?;
    Delta::decode(&delta?).ok()
}

fn check_saved<'k>(
    unsaved: &UnsavedObjects,
    keys: impl IntoIterator<Item = &'k ObjectKey>,
) -> Result<(), DraftingError> {
    match keys.into_iter().find_map(|key| unsaved.get(key)) {
        Some(error) => Err(DraftingError::Disk(Arc::clone(error))),
        None => Ok(()),
    }
}
