//! Intervals and timeouts that adapt.

use std::time::Duration;

pub(crate) const INTERVAL_MIN: Duration = Duration::from_secs(5);
const INTERVAL_MAX: Duration = Duration::from_secs(60);
const CALL_TIMEOUT_MIN: Duration = Duration::from_secs(2);
/// The timeout of a call to a mirror whose round-trip time is unknown.
pub const CALL_TIMEOUT_MAX: Duration = Duration::from_secs(10);

/// The pause between two rounds. It doubles from 5 s to 60 s while nothing changes.
#[derive(Clone, Copy, Debug)]
pub struct Interval(Duration);

impl Default for Interval {
    fn default() -> Self {
        Self(INTERVAL_MIN)
    }
}

impl Interval {
    /// Returns the pause before the next round, and lengthens the one after it.
    #[expect(clippy::should_implement_trait, reason = "the pauses never end")]
    pub fn next(&mut self) -> Duration {
        let pause = self.0;
        self.0 = INTERVAL_MAX.min(pause * 2);
        pause
    }

    /// Returns to the shortest pause, since something has changed.
    pub fn reset(&mut self) {
        *self = Self::default();
    }
}

/// Adds a measurement to a smoothed round-trip time, like TCP (RFC 6298).
pub(crate) fn smoothed(before: Option<Duration>, measured: Duration) -> Duration {
    before.map_or(measured, |before| (before * 7 + measured) / 8)
}

/// The timeout leaves room for a new TLS connection, and doubles with each failure in a row.
pub(crate) fn call_timeout(round_trip: Option<Duration>, failures: u8) -> Duration {
    round_trip.map_or(CALL_TIMEOUT_MAX, |round_trip| {
        let first = CALL_TIMEOUT_MIN.max(round_trip * 6);
        CALL_TIMEOUT_MAX.min(first * (1 << failures.min(3)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_interval_grows_until_something_changes() {
        let mut interval = Interval::default();
        let pauses = [(); 6].map(|()| interval.next().as_secs());
        assert_eq!(pauses, [5, 10, 20, 40, 60, 60]);
        interval.reset();
        assert_eq!(interval.next(), INTERVAL_MIN);
    }

    #[test]
    fn the_timeout_follows_the_round_trip_time_and_the_failures() {
        let timeout = |ms, failures| call_timeout(Some(Duration::from_millis(ms)), failures);
        let found = [(20, 0), (500, 0), (500, 1), (20, 255), (9_000, 0)];
        let found = found.map(|(ms, failures)| timeout(ms, failures).as_secs());
        assert_eq!(found, [2, 3, 6, 10, 10]);
    }
}
