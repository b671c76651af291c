//! Keeps the metrics of reputations up to date. They read every agent, so they are not computed after every batch.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_raft::RaftNode;
use tokio::sync::watch;
use tokio::time::sleep;

/// No entries are applied during a computation, so the pause after it is this many times as long.
const PAUSE_FACTOR: u32 = 100;
const PAUSE_MIN: Duration = Duration::from_millis(250);
const PAUSE_MAX: Duration = Duration::from_secs(5);

/// Computes the metrics after each change. Changes during a pause are shown when it ends.
pub(crate) async fn follow_reputations(raft: Arc<RaftNode>, mut changes: watch::Receiver<()>) {
    while changes.changed().await.is_ok() {
        let began = Instant::now();
        raft.refresh_metrics().await;
        sleep((began.elapsed() * PAUSE_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX)).await;
    }
}
