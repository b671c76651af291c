//! Measures for how long a node has led, without the times in which it did not.

use std::collections::VecDeque;
use std::ops::Range;
use std::time::{Duration, Instant};

/// The last periods in which a node has led. Together they are only as long as a caller needs.
#[derive(Debug, Default)]
pub(crate) struct Tenure(VecDeque<Range<Instant>>);

impl Tenure {
    /// Adds a period, and forgets those that are not among the last `kept` of leading.
    pub(crate) fn add(&mut self, period: Range<Instant>, kept: Duration) {
        match self.0.back_mut() {
            Some(last) if last.end == period.start => last.end = period.end,
            _ => self.0.push_back(period),
        }
        while let Some(second) = self.0.get(1)
            && self.since(second.start) >= kept
        {
            self.0.pop_front();
        }
    }

    /// Returns for how long the node has led after this time.
    pub(crate) fn since(&self, time: Instant) -> Duration {
        self.0.iter().map(|period| period.end.saturating_duration_since(period.start.max(time))).sum()
    }
}
