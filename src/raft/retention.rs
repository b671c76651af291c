//! Purges old entries after each snapshot, unless other nodes must still be able to get them from the log.

use std::collections::VecDeque;
use std::future::{pending, ready};
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use futures::future::BoxFuture;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::sync::watch;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::apply::applier::AppliedVolume;
use crate::apply::state::Core;
use crate::snapshot::{ENTRIES_HELD_MAX, Snapshots};

/// The pause before a node looks again whether entries are still needed.
const RETRY: Duration = Duration::from_secs(2);
/// A log that has reached its limit in bytes loses the oldest of so many parts.
const PARTS: u8 = 8;

/// Decides which entries stay in the log for other nodes. [`RaftNode::purge_log`](crate::RaftNode::purge_log), a nearly
/// full disk and the limit of a million entries come first.
pub trait LogRetention: Send + Sync + 'static {
    /// Returns the index of the first entry that must stay, or `None` if none must.
    fn first_needed(&self) -> BoxFuture<'static, Option<u64>>;
}

/// Keeps no entries for other nodes.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoRetention;

impl LogRetention for NoRetention {
    fn first_needed(&self) -> BoxFuture<'static, Option<u64>> {
        ready(None).boxed()
    }
}

pub(crate) struct LogPurger {
    pub(crate) core: Core,
    pub(crate) snapshots: Snapshots,
    pub(crate) retention: Arc<dyn LogRetention>,
    pub(crate) volume: watch::Receiver<AppliedVolume>,
    pub(crate) log_kept: u64,
    pub(crate) log_kept_bytes: u64,
}

impl LogPurger {
    /// Runs until `stop` is cancelled or the core stops.
    pub(crate) async fn run(self, stop: CancellationToken) {
        stop.run_until_cancelled(self.purge_after_snapshots()).await;
    }

    async fn purge_after_snapshots(&self) {
        let mut snapshots = self.core.watch_snapshot_progress();
        let (mut volume, part_bytes) = (self.volume.clone(), self.log_kept_bytes / u64::from(PARTS));
        let mut part_ends = VecDeque::<AppliedVolume>::new();
        // The entries before this index exceed the limit in bytes.
        let mut excess_end = 0;
        loop {
            let snapshot = snapshots.get();
            let in_snapshot = snapshot.map_or(0, |last| last.index.saturating_add(1));
            if excess_end > in_snapshot && self.core.trigger().snapshot().await.is_err() {
                return;
            }
            let old_end = in_snapshot.saturating_sub(self.log_kept).max(excess_end.min(in_snapshot));
            let end = self.purgeable_end(old_end).await;
            if let Some(upto) = end.checked_sub(1)
                && self.core.trigger().purge_log(upto).await.is_err()
            {
                return;
            }
            let retry = async { if end < old_end.max(excess_end) { sleep(RETRY).await } else { pending().await } };
            let next_part = part_ends.back().map_or(0, |it| it.bytes) + part_bytes;
            let part_is_full = async { volume.wait_for(|it| it.bytes >= next_part).await.map(|it| *it) };
            tokio::select! {
                () = retry => {}
                Ok(part_end) = part_is_full => {
                    part_ends.push_back(part_end);
                    if part_ends.len() == usize::from(PARTS) {
                        excess_end = part_ends.pop_front().map_or(excess_end, |it| it.index + 1);
                    }
                }
                newer = snapshots.wait_until(|now| *now != snapshot) => if newer.is_err() { return },
            }
        }
    }

    /// Returns the index before which the log may be purged now. It is at most `old_end`.
    async fn purgeable_end(&self, old_end: u64) -> u64 {
        let purged = self.core.metrics().borrow_watched().purged;
        if purged.map_or(0, |last| last.index.saturating_add(1)) >= old_end {
            return old_end;
        }
        let needed = self.retention.first_needed().await;
        if self.snapshots.is_log_held() {
            return 0;
        }
        let store = &self.snapshots.store;
        let needed = needed.filter(|_| !store.is_low_on_space());
        first_kept(old_end, needed, store.log_bounds().last.unwrap_or(0))
    }
}

fn first_kept(old_end: u64, needed: Option<u64>, last: u64) -> u64 {
    let within_limit = last.saturating_sub(ENTRIES_HELD_MAX);
    needed.map_or(old_end, |needed| needed.max(within_limit).min(old_end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn needed_entries_stay_up_to_the_limit() {
        assert_eq!(first_kept(90, None, 100), 90);
        assert_eq!(first_kept(90, Some(40), 100), 40);
        assert_eq!(first_kept(90, Some(u64::MAX), 100), 90);
        assert_eq!(first_kept(1_000_090, Some(40), 1_000_100), 100);
    }
}
