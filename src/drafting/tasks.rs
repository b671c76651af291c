//! The work that a node does in the background, once it has objects.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_drafts::Delta;
use tokio::sync::mpsc;
use tokio::task::{JoinError, JoinSet};
use tokio::time::{MissedTickBehavior, interval, sleep};

use crate::error::DraftingError;
use crate::link::{COMPARE_INTERVAL, PeerLink};
use crate::objects::Objects;
use crate::service::{Drafting, OUTGOING_MAX};

/// Deleted content stays in the files for about this long.
const CLEANING_INTERVAL: Duration = Duration::from_secs(5);
/// The orders to erase texts are read at most once in this time.
const ERASURE_PAUSE: Duration = Duration::from_secs(1);
const EXPIRY_INTERVAL: Duration = Duration::from_secs(60);
/// The time of the last contact with a leader is stored this often, in milliseconds.
const CONFIRMATION_INTERVAL_MS: u64 = 3_600_000;

impl Drafting {
    /// Replicates, cleans and expires the objects. It never returns.
    pub async fn run(self: Arc<Self>) {
        while let Err(error) = self.worker.read(|_| Ok(())).await {
            self.note_outcome(Err(error));
            sleep(CLEANING_INTERVAL).await;
        }
        self.note_outcome(Ok(()));
        let mut status = self.worker.status.subscribe();
        let has_objects = status.wait_for(|status| status.files > 0).await.is_ok();
        assert!(has_objects, "the worker has the sender");
        tokio::join!(self.replicate(), self.keep_clean(), self.keep_confirmed(), self.keep_expiring());
    }

    /// Keeps a link to each member, and passes this node's changes to all of them.
    async fn replicate(&self) {
        let mut outgoing = self.outgoing.lock().await;
        let (mut queues, mut links) = (BTreeMap::new(), JoinSet::new());
        let mut refresh = interval(COMPARE_INTERVAL);
        refresh.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let delta = tokio::select! {
                delta = outgoing.recv() => delta,
                _ = refresh.tick() => None,
            };
            let peers = self.cluster.peers();
            while let Some(ended) = links.try_join_next() {
                if let Err(Ok(panic)) = ended.map_err(JoinError::try_into_panic) {
                    std::panic::resume_unwind(panic);
                }
            }
            queues.retain(|peer, queue: &mut mpsc::Sender<_>| peers.contains(peer) && !queue.is_closed());
            for peer in peers {
                queues.entry(peer).or_insert_with(|| {
                    let (queue, receiver) = mpsc::channel(OUTGOING_MAX);
                    links.spawn(self.link(peer).run(receiver));
                    queue
                });
            }
            if let Some(delta) = delta.map(Arc::new) {
                for queue in queues.values() {
                    // If the queue is full, the next comparison finds the change.
                    drop(queue.try_send(Arc::clone(&delta)));
                }
            }
        }
    }

    fn link(&self, peer: u64) -> PeerLink {
        PeerLink {
            peer,
            cluster: Arc::clone(&self.cluster),
            worker: Arc::clone(&self.worker),
            differences: self.differences.clone(),
        }
    }

    /// Removes deleted and erased content from the files.
    async fn keep_clean(&self) {
        let mut has_new_orders = true;
        loop {
            let outcome = self.clean(has_new_orders).await;
            has_new_orders &= outcome.is_err();
            self.note_outcome(outcome);
            sleep(ERASURE_PAUSE).await;
            tokio::select! {
                () = self.cluster.erasures_changed() => has_new_orders = true,
                () = sleep(CLEANING_INTERVAL - ERASURE_PAUSE) => {}
            }
        }
    }

    fn note_outcome(&self, outcome: Result<(), DraftingError>) {
        let failure = outcome.err();
        let before = self.failure.send_replace(failure.clone());
        if let (None, Some(error)) = (before, failure) {
            tracing::warn!(%error, "deleted texts may still be in the files of drafts; will retry");
        }
    }

    /// Stores when a leader has last confirmed this node's tables, so that a restart does not renew old rights.
    async fn keep_confirmed(&self) {
        loop {
            let now_ms = self.cluster.now_ms();
            let stored_ms = self.worker.status.borrow().confirmed_ms;
            let time_ms = match stored_ms {
                None => self.cluster.leaderless_since_ms().or(Some(now_ms)),
                Some(stored_ms) if stored_ms.abs_diff(now_ms) < CONFIRMATION_INTERVAL_MS => None,
                Some(_) => self.cluster.is_up_to_date().await.then_some(now_ms),
            };
            if let Some(time_ms) = time_ms {
                let stored = self.worker.read(move |it| Ok(it.confirm(time_ms)?));
                if let Err(error) = stored.await {
                    tracing::warn!(%error, "cannot store when a leader last answered");
                }
            }
            sleep(COMPARE_INTERVAL).await;
        }
    }

    async fn keep_expiring(&self) {
        loop {
            sleep(EXPIRY_INTERVAL).await;
            if self.cluster.keeps_time()
                && let Err(error) = self.expire().await
            {
                tracing::warn!(%error, "cannot delete expired drafts; will retry");
            }
        }
    }

    async fn expire(&self) -> Result<(), DraftingError> {
        let now_ms = self.cluster.now_ms();
        let tables = self.cluster.tables();
        let list = move |objects: &mut Objects| {
            let mut expired = Vec::new();
            for (key, summary) in objects.live() {
                if summary.has_expired(&*tables, now_ms)? {
                    expired.push(key.clone());
                }
            }
            Ok(expired)
        };
        for key in self.worker.read(list).await? {
            // A deletion wins on all nodes, so this node first makes sure that it has missed no recent edit.
            self.fetch_unless(&key, |_| false).await?;
            let tables = self.cluster.tables();
            let delete = move |objects: &mut Objects| match objects.summary(&key) {
                Some(it) if it.has_expired(&*tables, now_ms)? => objects.commit(&key, &Delta::deletion()),
                _ => Ok(()),
            };
            self.worker.read(delete).await?;
        }
        Ok(())
    }
}
