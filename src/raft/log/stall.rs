//! Detects a disk that does not finish its writes.
//!
//! Such a disk reports no error, and the durations of its syncs are only known when they end.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_locks::Mutex;

/// A write has stalled if it takes this many times as long as usual. RocksDB holds writes back for several syncs when it
/// replaces its log file. With syncs of 500 ms, a leader must still hand over before the validators complain.
const STALL_FACTOR: u32 = 10;
const STALL_MIN: Duration = Duration::from_secs(3);
const STALL_MAX: Duration = Duration::from_secs(30);
const DURATIONS_KEPT: usize = 8;

#[derive(Clone, Default)]
pub(crate) struct UnfinishedWrites(Arc<Mutex<WriteTimes>>);

#[derive(Default)]
struct WriteTimes {
    /// The store finishes writes in this order. Raft limits the number of writes that wait.
    began: VecDeque<Instant>,
    last_durations: VecDeque<Duration>,
}

impl UnfinishedWrites {
    /// Counts a write as unfinished until the returned value is dropped.
    pub(crate) fn begin(&self) -> UnfinishedWrite {
        self.0.lock().began.push_back(Instant::now());
        UnfinishedWrite(self.clone())
    }

    /// Returns true if a write has waited for as long as would be a stall on a fast disk.
    pub(crate) fn is_held_up(&self) -> bool {
        self.0.lock().began.front().is_some_and(|began| began.elapsed() > STALL_MIN)
    }

    /// Returns how long the oldest write has been waiting, if it has stalled.
    pub(crate) fn stall(&self) -> Option<Duration> {
        let times = self.0.lock();
        let usual = times.last_durations.iter().min().copied().unwrap_or_default();
        let waited = times.began.front()?.elapsed();
        (waited > (usual * STALL_FACTOR).clamp(STALL_MIN, STALL_MAX)).then_some(waited)
    }
}

pub(crate) struct UnfinishedWrite(UnfinishedWrites);

impl Drop for UnfinishedWrite {
    fn drop(&mut self) {
        let mut times = self.0.0.lock();
        if let Some(began) = times.began.pop_front() {
            times.last_durations.push_front(began.elapsed());
            times.last_durations.truncate(DURATIONS_KEPT);
        }
    }
}
