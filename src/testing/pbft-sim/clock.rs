//! Clocks that start at different times and run at different rates.

use aegis_pbft::MonotonicTime;

/// A validator's monotonic clock, relative to the simulated time.
#[derive(Clone, Copy, Debug)]
pub struct SimulatedClock {
    /// The time that the clock shows when the simulation starts.
    pub offset_ms: u64,
    /// How many milliseconds the clock advances in a simulated second; not 0.
    pub rate_permille: u64,
}

impl Default for SimulatedClock {
    fn default() -> Self {
        Self { offset_ms: 0, rate_permille: 1_000 }
    }
}

impl SimulatedClock {
    /// Returns the time that the clock shows at a simulated time.
    pub const fn shows(&self, world_ms: u64) -> MonotonicTime {
        MonotonicTime(self.offset_ms + world_ms * self.rate_permille / 1_000)
    }

    /// Returns the first simulated time at which the clock shows `shown`.
    pub const fn when(&self, shown: MonotonicTime) -> u64 {
        let passed = shown.0.saturating_sub(self.offset_ms);
        (passed * 1_000).div_ceil(self.rate_permille)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_reaches_a_time_at_the_predicted_moment() {
        for rate_permille in [1, 500, 900, 999, 1_000, 1_001, 1_333] {
            let clock = SimulatedClock { offset_ms: 77, rate_permille };
            for shown in 78..300 {
                let when = clock.when(MonotonicTime(shown));
                assert!(clock.shows(when) >= MonotonicTime(shown));
                assert!(clock.shows(when - 1) < MonotonicTime(shown));
            }
        }
    }
}
