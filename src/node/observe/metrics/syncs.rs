//! The recent latency of synced writes. Their histogram covers the whole life of the process, so it hides a disk
//! that has become slow, and keeps showing one that has recovered.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

const SAMPLES_MAX: usize = 30;
/// Fewer samples say nothing about a disk.
const SAMPLES_MIN: usize = 5;
const SAMPLE_AGE_MAX: Duration = Duration::from_secs(600);

/// The longest synced write since the last sample, in microseconds; 0 if there was none.
#[derive(Clone, Default)]
pub(crate) struct LongestSync(Arc<AtomicU64>);

impl LongestSync {
    pub(super) fn record(&self, took: Duration) {
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        self.0.fetch_max(micros.max(1), Ordering::Relaxed);
    }

    pub(super) fn take(&self) -> Option<Duration> {
        let micros = self.0.swap(0, Ordering::Relaxed);
        (micros > 0).then(|| Duration::from_micros(micros))
    }
}

/// The newest samples of [`LongestSync`].
#[derive(Default)]
pub(super) struct RecentSyncs(VecDeque<(Instant, Duration)>);

impl RecentSyncs {
    /// Adds a sample, and returns the median of the recent ones.
    pub(super) fn add(&mut self, longest: Option<Duration>, now: Instant) -> Option<Duration> {
        if let Some(longest) = longest {
            self.0.push_front((now, longest));
        }
        self.0.truncate(SAMPLES_MAX);
        self.0.retain(|(at, _)| now.saturating_duration_since(*at) <= SAMPLE_AGE_MAX);
        let mut samples: Vec<_> = self.0.iter().map(|(_, longest)| *longest).collect();
        samples.sort_unstable();
        let median = samples.get(samples.len() / 2).copied();
        median.filter(|_| samples.len() >= SAMPLES_MIN)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lasting_change_of_the_disk_is_shown() {
        let (mut recent, now) = (RecentSyncs::default(), Instant::now());
        let mut after = |samples: usize, ms| {
            let medians = (0..samples).map(|_| recent.add(Some(Duration::from_millis(ms)), now));
            medians.fold(None, |_, median| median.map(|median| median.as_millis()))
        };
        assert_eq!(after(4, 2), None);
        assert_eq!(after(1_000, 2), Some(2));
        assert_eq!(after(3, 400), Some(2));
        assert_eq!(after(12, 400), Some(400));
        assert_eq!(after(16, 2), Some(2));
        assert_eq!(recent.add(None, now + 2 * SAMPLE_AGE_MAX), None);
    }
}
