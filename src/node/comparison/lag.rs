//! Finds out whether a quorum of seats has gone on without this node. Its ledger is then no ground for a complaint.
//!
//! The leader's word is not enough: it could withhold entries from every seat that would complain. With the word of a
//! quorum, f + 1 honest seats always go on watching the leader.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use aegis_raft::{LogRetention as _, RaftNode};
use tokio::time::sleep;

use super::{Comparisons, SeatRetention};

/// A node asks the seats this often, once it has been behind for as long.
const ASK_INTERVAL: Duration = Duration::from_secs(2);

impl Comparisons {
    pub(crate) async fn watch_lag(self: Arc<Self>, raft: Arc<RaftNode>) {
        let seats = SeatRetention(Arc::clone(&self));
        loop {
            sleep(ASK_INTERVAL).await;
            if raft.behind_for() >= ASK_INTERVAL
                && let Some(first_needed) = seats.first_needed().await
            {
                self.applied_by_quorum.fetch_max(first_needed.saturating_sub(1), Ordering::Relaxed);
            }
        }
    }

    /// Returns an index that a quorum of seats has applied, or 0.
    pub(crate) fn applied_by_quorum(&self) -> u64 {
        self.applied_by_quorum.load(Ordering::Relaxed)
    }
}
