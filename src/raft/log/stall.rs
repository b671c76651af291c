//! Detects a disk that does not finish its writes.
//!
//! Such a disk reports no error, and the durations of its syncs are only known when they end.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// A write that takes longer than this has stalled.
const STALLED_AFTER: Duration = Duration::from_secs(3);

/// The times at which the unfinished writes to the log began. The store finishes writes in this order. Raft limits the
/// number of writes that wait.
#[derive(Clone, Default)]
pub(crate) struct UnfinishedWrites(Arc<Mutex<VecDeque<Instant>>>);

impl UnfinishedWrites {
    fn times(&self) -> MutexGuard<'_, VecDeque<Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a write as unfinished until the returned value is dropped.
    pub(crate) fn begin(&self) -> UnfinishedWrite {
        self.times().push_back(Instant::now());
        UnfinishedWrite(self.clone())
    }

    /// Returns how long the oldest write has been waiting, if it has stalled.
    pub(crate) fn stall(&self) -> Option<Duration> {
        let waited = self.times().front().map(Instant::elapsed);
        waited.filter(|waited| *waited > STALLED_AFTER)
    }
}

pub(crate) struct UnfinishedWrite(UnfinishedWrites);

impl Drop for UnfinishedWrite {
    fn drop(&mut self) {
        self.0.times().pop_front();
    }
}
