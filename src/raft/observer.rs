//! An interface for measurements of the Raft node.

use std::time::Duration;

/// Receives measurements. The methods are called on hot paths and must not block. By default, they
/// do nothing.
pub trait Observer: Send + Sync + 'static {
    /// A committed batch was applied and written, and the submitters have their results.
    fn applied(&self, entries: usize, took: Duration) {
        let _ = (entries, took);
    }

    /// Submitted commands ended with an error. `reason` is one of a few constant words.
    fn proposals_failed(&self, count: usize, reason: &'static str) {
        let _ = (count, reason);
    }

    /// This node follows another leader, or knows no leader any more.
    fn leader_changed(&self, leader: Option<u64>) {
        let _ = leader;
    }

    /// A snapshot was written to a file, for a follower.
    fn snapshot_written(&self, bytes: u64, took: Duration) {
        let _ = (bytes, took);
    }

    /// An append was refused because its timestamps are too far ahead of this node's clock.
    fn append_refused(&self, ahead: Duration) {
        let _ = ahead;
    }
}

/// Measures nothing.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoObserver;

impl Observer for NoObserver {}
