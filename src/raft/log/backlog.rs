//! Measures for how long this node has lacked entries that its leader has reported as committed.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::time::Instant;

/// If so many reports wait, newer ones are dropped.
const REPORTS_MAX: usize = 64;

/// The commit indexes that the leader has reported, each with the time of the report.
#[derive(Debug, Default)]
pub(crate) struct Backlog(VecDeque<(u64, Instant)>);

impl Backlog {
    pub(crate) fn report(&mut self, committed: u64, applied: Option<u64>, now: Instant) {
        // An index above the present commit index was a lie, and must not wait for ever.
        self.0.retain(|(index, _)| Some(*index) > applied && *index <= committed);
        if self.0.len() < REPORTS_MAX {
            self.0.push_back((committed, now));
        }
    }

    /// Returns the age of the oldest report that the node has not caught up with.
    pub(crate) fn age(&self, applied: Option<u64>, now: Instant) -> Duration {
        let oldest = self.0.iter().find(|(index, _)| Some(*index) > applied);
        oldest.map_or(Duration::ZERO, |(_, at)| now.saturating_duration_since(*at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_node_is_not_behind_for_long_but_a_stuck_one_is() {
        let began = Instant::now();
        let at = |second| began + Duration::from_secs(second);
        let (mut busy, mut stuck) = (Backlog::default(), Backlog::default());
        for second in 1..=100 {
            busy.report(second * 100, Some(second * 100 - 50), at(second));
            stuck.report(20, Some(19), at(second));
        }
        assert_eq!(busy.age(Some(9_990), at(101)), Duration::from_secs(1));
        assert_eq!(stuck.age(Some(19), at(101)), Duration::from_secs(100));
        assert_eq!(stuck.age(Some(20), at(101)), Duration::ZERO);
    }
}
