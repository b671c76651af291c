//! Keeps one other node up to date: pushes this node's changes to it, and repairs whatever it has missed.
//!
//! A link only sends. The other node has a link of its own for the opposite direction.

use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_drafts::VersionVector;
use serde::de::DeserializeOwned;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, MissedTickBehavior, interval_at, sleep_until};

use crate::cluster::{CallFailure, DraftCluster};
use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::objects::{Objects, OutgoingDelta};
use crate::protocol::{self, BucketDigests, BucketListing, MissingBases, SyncRequest};
use crate::worker::ObjectWorker;

pub(crate) const COMPARE_INTERVAL: Duration = Duration::from_secs(5);
/// A link sends at most one push in this time, so that many small changes cost few messages and syncs.
const PUSH_INTERVAL: Duration = Duration::from_millis(20);
/// The most changes in one push. The largest change has about 100 KiB.
const PUSHED_MAX: usize = 64;
/// A repair ends with the first delta that makes it larger than this.
const REPAIR_BYTES: usize = 1 << 20;
/// A call may take this long, and a second more for each `BYTES_PER_SECOND_MIN` of its message.
const CALL_TIMEOUT: Duration = Duration::from_secs(3);
const BYTES_PER_SECOND_MIN: usize = 256 << 10;

/// The time since which a node has lacked changes of this node, and the reason.
#[derive(Clone, Debug)]
pub(crate) struct PeerDifference {
    pub(crate) since: Instant,
    pub(crate) reason: String,
}

#[derive(Debug, thiserror::Error)]
enum SyncError {
    #[error(transparent)]
    Call(#[from] CallFailure),
    #[error(transparent)]
    Own(#[from] DraftingError),
    #[error("it does not accept the repair of {0}")]
    Unrepaired(ObjectKey),
}

pub(crate) struct PeerLink {
    pub(crate) peer: u64,
    pub(crate) cluster: Arc<dyn DraftCluster>,
    pub(crate) worker: Arc<ObjectWorker>,
    pub(crate) differences: watch::Sender<BTreeMap<u64, PeerDifference>>,
}

impl PeerLink {
    /// Runs until the queue is closed.
    pub(crate) async fn run(self, mut queue: mpsc::Receiver<Arc<OutgoingDelta>>) {
        let mut comparisons = interval_at(Instant::now(), COMPARE_INTERVAL);
        comparisons.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (mut deltas, mut delivered) = (Vec::new(), None);
        loop {
            let is_comparison = tokio::select! {
                biased;
                _ = comparisons.tick() => true,
                count = queue.recv_many(&mut deltas, PUSHED_MAX) => match count {
                    0 => break,
                    _ => false,
                },
            };
            let (began, deltas) = (Instant::now(), mem::take(&mut deltas));
            let outcome = if is_comparison { self.compare(&mut delivered).await } else { self.push(deltas).await };
            match outcome {
                Err(error) => {
                    self.note_difference(began, &error);
                    // The next comparison finds these changes, and their writers need not wait for this node.
                    while queue.try_recv().is_ok() {}
                }
                Ok(()) if is_comparison => self.note_agreement(),
                Ok(()) => sleep_until(began + PUSH_INTERVAL).await,
            }
        }
        self.note_agreement();
    }

    async fn push(&self, outgoing: Vec<Arc<OutgoingDelta>>) -> Result<(), SyncError> {
        let deltas = outgoing.iter().map(|it| (it.key.clone(), it.delta.clone()));
        let request = SyncRequest::Merge { deltas: deltas.collect(), is_repair: false };
        let missing: MissingBases = self.call(&request).await?;
        self.repair(missing.into_iter().collect()).await?;
        for delta in outgoing {
            delta.copies.send_modify(|copies| *copies += 1);
        }
        Ok(())
    }

    /// Sends everything that the other node lacks. `delivered` is the last root digest whose objects it has received.
    async fn compare(&self, delivered: &mut Option<Digest>) -> Result<(), SyncError> {
        let digests = |objects: &mut Objects| Ok((objects.tree().root(), objects.tree().buckets()));
        let (root, own) = self.worker.read(digests).await?;
        let theirs: BucketDigests = match self.call(&SyncRequest::Compare(root)).await {
            // A node that is down lacks nothing until something changes.
            Err(SyncError::Call(_)) if *delivered == Some(root) => None,
            theirs => theirs?,
        };
        let mut outcome = Ok(());
        if let Some(theirs) = theirs {
            *delivered = None;
            let differs = |(bucket, digest): &(u8, Digest)| theirs.get(bucket) != Some(digest);
            for (bucket, _) in own.into_iter().filter(differs) {
                let listing = self.call(&SyncRequest::List(bucket)).await?;
                // An object that cannot be repaired must not hold up the other buckets.
                outcome = outcome.and(self.repair_bucket(bucket, listing).await);
            }
        }
        outcome.inspect(|()| *delivered = Some(root))
    }

    async fn repair_bucket(&self, bucket: u8, mut theirs: BucketListing) -> Result<(), SyncError> {
        let list = move |objects: &mut Objects| Ok(protocol::list(objects, bucket));
        let mut lacking = Vec::new();
        for (key, (digest, _)) in self.worker.read(list).await? {
            match theirs.remove(&key) {
                Some((their_digest, _)) if their_digest == digest => {}
                theirs => lacking.push((key, theirs.map(|(_, clock)| clock).unwrap_or_default())),
            }
        }
        self.repair(lacking).await
    }

    /// Sends what the other node lacks of these objects, according to its version vectors.
    async fn repair(&self, mut lacking: Vec<(ObjectKey, VersionVector)>) -> Result<(), SyncError> {
        while !lacking.is_empty() {
            let prepare = move |objects: &mut Objects| {
                let deltas = take_deltas(objects, &mut lacking)?;
                Ok((deltas, lacking))
            };
            let deltas;
            (deltas, lacking) = self.worker.read(prepare).await?;
            let is_repair = true;
            let missing: MissingBases = self.call(&SyncRequest::Merge { deltas, is_repair }).await?;
            if let Some(key) = missing.into_keys().next() {
                return Err(SyncError::Unrepaired(key));
            }
        }
        Ok(())
    }

    async fn call<A: DeserializeOwned>(&self, request: &SyncRequest) -> Result<A, SyncError> {
        let message = protocol::encode(request);
        let sending = Duration::from_secs((message.len() / BYTES_PER_SECOND_MIN) as u64);
        let answer = self.cluster.call(self.peer, message, CALL_TIMEOUT + sending);
        Ok(protocol::decode(&answer.await?)?)
    }

    fn note_agreement(&self) {
        self.differences.send_modify(|differences| {
            differences.remove(&self.peer);
        });
    }

    fn note_difference(&self, began: Instant, error: &SyncError) {
        tracing::debug!(peer = self.peer, %error, "cannot send drafts to a node");
        self.differences.send_modify(|differences| {
            let since = differences.get(&self.peer).map_or(began, |it| it.since);
            let reason = error.to_string();
            differences.insert(self.peer, PeerDifference { since, reason });
        });
    }
}

/// Computes the deltas of one message, and removes their objects from `lacking`.
fn take_deltas(
    objects: &mut Objects,
    lacking: &mut Vec<(ObjectKey, VersionVector)>,
) -> Result<Vec<(ObjectKey, Vec<u8>)>, DraftingError> {
    let (mut deltas, mut bytes) = (Vec::new(), 0);
    while bytes < REPAIR_BYTES
        && let Some((key, clock)) = lacking.pop()
    {
        if let Some(delta) = protocol::delta_since(objects, &key, &clock)? {
            bytes += delta.len();
            deltas.push((key, delta));
        }
    }
    Ok(deltas)
}
