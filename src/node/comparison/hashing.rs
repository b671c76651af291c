//! Computes the digests of the tables in the background, one after another, and checks the log after each.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use aegis_api::metrics as catalogue;
use aegis_locks::Mutex;
use aegis_raft::{Clock as _, SystemClock};
use aegis_storage::{StoreView, tables_digest};
use anyhow::Result;
use tokio::sync::Notify;
use tokio::task::spawn_blocking;
use tokio_util::sync::CancellationToken;

use super::Comparisons;
use super::record::TablesDigest;
use crate::observe::targets;

/// The most views that wait. Each keeps deleted rows on the disk. A node skips comparisons beyond this limit.
const WAITING_MAX: usize = 8;
/// After each piece of the tables, hashing pauses this many times as long as the piece took. All nodes hash at the same
/// time, so without pauses every vote would wait for them.
const PAUSE_FACTOR: u32 = 31;
/// The longest pause. On a busy machine, most of a piece's time is spent waiting for a processor.
const PAUSE_MAX: Duration = Duration::from_millis(40);
/// Hashing does not pause for this long after a question of a node that waits for the digest. Such a node asks again
/// sooner, even if another node does not answer it.
const AWAITED_FOR: Duration = Duration::from_secs(5);
/// The bytes of the log that are read between two pauses.
const LOG_PIECE_BYTES: usize = 1 << 20;

/// The views that have no digest yet, by their index.
#[derive(Default)]
pub(super) struct HashQueue {
    views: Mutex<BTreeMap<u64, StoreView>>,
    added: Notify,
    /// The time at which a node last said that it waits for one of the digests.
    awaited: Mutex<Option<Instant>>,
}

impl HashQueue {
    /// Returns false if the queue is full.
    pub(super) fn add(&self, index: u64, view: StoreView) -> bool {
        let mut views = self.views.lock();
        if views.len() < WAITING_MAX {
            views.insert(index, view);
            self.added.notify_one();
        }
        views.contains_key(&index)
    }

    /// Suspends the pauses, also for the views before the one that a node waits for.
    pub(super) fn hurry(&self, now: Instant) {
        *self.awaited.lock() = Some(now);
    }

    /// Returns the pause after a piece of the tables that took this long.
    fn pause(&self, took: Duration, now: Instant) -> Duration {
        match *self.awaited.lock() {
            Some(asked) if now.duration_since(asked) < AWAITED_FOR => Duration::ZERO,
            _ => (took * PAUSE_FACTOR).min(PAUSE_MAX),
        }
    }

    pub(super) fn is_busy(&self) -> bool {
        !self.views.lock().is_empty()
    }

    pub(super) fn contains(&self, index: u64) -> bool {
        self.views.lock().contains_key(&index)
    }
}

impl Comparisons {
    /// Hashes views until `stop` is cancelled.
    pub(crate) async fn hash(self: Arc<Self>, stop: CancellationToken) {
        while !stop.is_cancelled() {
            let first = self.queue.views.lock().first_key_value().map(|(index, view)| (*index, view.clone()));
            let Some((index, view)) = first else {
                stop.run_until_cancelled(self.queue.added.notified()).await;
                continue;
            };
            let (this, stop) = (Arc::clone(&self), stop.clone());
            let hashed = spawn_blocking(move || this.hash_view(index, &view, &stop)).await;
            let failure = hashed.unwrap_or_else(|panic| Err(panic.into())).err().map(|error| format!("{error:#}"));
            if let Some(error) = &failure {
                tracing::error!(target: targets::COMPARISON_HASHING, index, error, "cannot hash the tables");
            }
            self.findings.lock().hashed(failure);
            self.queue.views.lock().remove(&index);
        }
        self.queue.views.lock().clear();
    }

    fn hash_view(&self, index: u64, view: &StoreView, stop: &CancellationToken) -> Result<()> {
        let began = Instant::now();
        let mut resumed = began;
        let mut rest = || {
            // A node that doubts its tables waits for its own digest.
            if self.record.borrow().doubt.is_none() {
                thread::sleep(self.queue.pause(resumed.elapsed(), Instant::now()));
            }
            resumed = Instant::now();
            if stop.is_cancelled() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
        };
        let Some(digest) = tables_digest(view, &mut rest)? else {
            return Ok(());
        };
        let at_ms = SystemClock.now_ms();
        self.update(|record| {
            record.add(TablesDigest { index, digest, at_ms });
        })?;
        let took = began.elapsed();
        catalogue::TABLES_HASH_DURATION.with([]).set(took);
        tracing::debug!(target: targets::COMPARISON_HASHING, index, %digest, ?took, "hashed the tables");
        self.check_log(rest)
    }

    /// The store ends the process if it reads a damaged entry. Otherwise that would happen only when another node needs
    /// the entry, and the cluster would lack two nodes.
    fn check_log(&self, mut rest: impl FnMut() -> ControlFlow<()>) -> Result<()> {
        let end = self.store.log_bounds().last.map_or(0, |last| last + 1);
        let mut next = 0;
        while let Some(last) = self.store.read_log(next..end, LOG_PIECE_BYTES)?.pop() {
            next = last.index + 1;
            if next == end || rest().is_break() {
                break;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashing_pauses_only_while_no_node_waits() {
        let (queue, now) = (HashQueue::default(), Instant::now());
        let pause = |at| queue.pause(Duration::from_millis(1), at);
        assert_eq!(pause(now), Duration::from_millis(31));
        queue.hurry(now);
        assert_eq!(pause(now + AWAITED_FOR / 2), Duration::ZERO);
        assert_eq!(pause(now + AWAITED_FOR), Duration::from_millis(31));
    }
}
