//! Estimates when a disk will be full.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

/// The time between two samples that are kept.
const SAMPLE_EVERY: Duration = Duration::from_secs(600);
/// The number of samples that are kept, which cover a day.
const SAMPLES_MAX: usize = 145;
/// Within a shorter time, free space changes too irregularly for an estimate.
const OBSERVED_MIN: Duration = Duration::from_secs(3_600);

/// The free space on a disk during the last day.
#[derive(Debug, Default)]
pub(super) struct DiskForecast(VecDeque<(Instant, u64)>);

impl DiskForecast {
    pub(super) fn add(&mut self, free_bytes: u64, now: Instant) {
        let last = self.0.back();
        if last.is_some_and(|(at, _)| now.saturating_duration_since(*at) < SAMPLE_EVERY) {
            return;
        }
        if self.0.len() >= SAMPLES_MAX {
            self.0.pop_front();
        }
        self.0.push_back((now, free_bytes));
    }

    /// Returns the time until the disk is full if it goes on filling as fast as in the last day.
    pub(super) fn full_in(&self) -> Option<Duration> {
        let ((begin, free_before), (end, free)) = (self.0.front()?, self.0.back()?);
        let observed = end.saturating_duration_since(*begin);
        let filled = free_before.checked_sub(*free).filter(|filled| *filled > 0)?;
        let left_s = u128::from(*free) * u128::from(observed.as_secs()) / u128::from(filled);
        let left = Duration::from_secs(u64::try_from(left_s).unwrap_or(u64::MAX));
        // A time beyond a century is no forecast, and can be too large for a date.
        (observed >= OBSERVED_MIN && left < Duration::from_secs(3_155_760_000)).then_some(left)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_that_fills_steadily_has_a_date() {
        let start = Instant::now();
        let mut forecast = DiskForecast::default();
        for minute in 0..=3_000_u32 {
            let free = 1_000_000 - 100 * u64::from(minute);
            forecast.add(free, start + Duration::from_secs(60) * minute);
            if minute == 59 {
                assert_eq!(forecast.full_in(), None);
            }
        }
        assert_eq!(forecast.0.len(), SAMPLES_MAX);
        let left = forecast.full_in().unwrap();
        assert_eq!(left.as_secs() / 60, 7_000);
    }

    #[test]
    fn a_disk_that_does_not_fill_has_none() {
        let start = Instant::now();
        for free in [1_000, 2_000] {
            let mut forecast = DiskForecast::default();
            forecast.add(1_000, start);
            forecast.add(free, start + Duration::from_secs(7_200));
            assert_eq!(forecast.full_in(), None);
        }
    }
}
