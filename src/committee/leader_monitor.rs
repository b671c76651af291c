//! Detects faults of the leader that this node follows.

use std::time::{Duration, Instant};

use aegis_ledger::LedgerTime;

use crate::distrust::{Leader, LeaderFault};

/// The leader has a fault if missing ballots were submitted to it this many times while it was working, and the ledger
/// still lacks a ballot.
const SUBMISSIONS_MIN: u32 = 3;

/// What a node knows about its leader.
#[derive(Clone, Copy, Debug)]
pub struct LeaderReport {
    /// The time of this node's clock.
    pub now: LedgerTime,
    /// The leader that this node follows; `None` if it knows none, leads itself, or is behind.
    pub leader: Option<Leader>,
    /// True if the node still has many committed entries to apply, so its ledger is out of date.
    pub is_behind: bool,
    /// The index of the first committed entry that the node has not applied yet.
    pub applying: Option<u64>,
    /// The time at which the earliest vote that is still open should have closed, in Unix milliseconds. `None` if no
    /// vote is overdue.
    pub overdue: Option<u64>,
    /// Number of appends that this node has rejected since its start because their timestamps were in the future.
    pub stamps_refused: u64,
    /// True if the leader has, or has sent, other tables than f + 1 seats.
    pub has_wrong_tables: bool,
    /// The number of voting Raft nodes.
    pub voters: usize,
}

/// Observations since the leader's term began.
#[derive(Debug)]
pub(crate) struct LeaderMonitor {
    /// How long a leader may take for a task that it should do at once, such as closing a vote.
    patience: Duration,
    leader: Option<Leader>,
    /// When the term began, or when this node was last found busy with a long entry.
    since: Instant,
    /// The entry that the node was applying at the last check.
    applying: Option<u64>,
    /// How often missing ballots were submitted to the leader while it was working.
    submissions: u32,
    rejected_timestamps: u64,
    /// The time at which the earliest overdue vote should have closed, and since when this vote has been the earliest.
    overdue: Option<(u64, Instant)>,
    /// When this node first and last rejected the leader's timestamps.
    rejecting: Option<(Instant, Instant)>,
}

impl LeaderMonitor {
    pub(crate) const fn new(patience: Duration, now: Instant) -> Self {
        Self {
            patience,
            leader: None,
            since: now,
            applying: None,
            submissions: 0,
            rejected_timestamps: 0,
            overdue: None,
            rejecting: None,
        }
    }

    /// Records that missing ballots were submitted to a working leader, which means that it accepted them or that a
    /// majority follows it. A leader without a connection to the other nodes is not faulty.
    pub(crate) const fn count_submission(&mut self) {
        self.submissions = self.submissions.saturating_add(1);
    }

    /// Returns the leader and its fault if the fault has lasted for longer than `patience`. `missing_since` is the time
    /// since which the ledger has lacked a ballot that was submitted to the leader.
    pub(crate) fn check(
        &mut self,
        report: &LeaderReport,
        missing_since: Option<Instant>,
        now: Instant,
    ) -> Option<(Leader, LeaderFault)> {
        if report.leader != self.leader {
            *self = Self {
                leader: report.leader,
                rejected_timestamps: report.stamps_refused,
                ..Self::new(self.patience, now)
            };
        }
        let leader = self.leader?;
        if report.has_wrong_tables {
            return Some((leader, LeaderFault::WrongTables));
        }
        self.count_rejected_timestamps(report.stamps_refused, now);
        self.overdue = report.overdue.map(|due| {
            let before = self.overdue.filter(|(first, _)| *first == due);
            before.unwrap_or((due, now))
        });
        // While this node counts a large vote, its ledger shows the vote as open and lacks all later ballots.
        let before = std::mem::replace(&mut self.applying, report.applying);
        if before.is_some() && before == report.applying {
            self.since = now;
        }
        let too_long = |since: Instant| now.saturating_duration_since(since) >= self.patience;
        if !too_long(self.since) {
            return None;
        }
        let fault = if self.rejecting.is_some_and(|(first, _)| too_long(first)) {
            LeaderFault::StampsAhead
        } else if self.overdue.is_some_and(|(_, since)| too_long(since)) {
            LeaderFault::ClosesNothing
        } else if missing_since.is_some_and(too_long) && self.submissions >= SUBMISSIONS_MIN {
            LeaderFault::DropsBallots
        } else {
            return None;
        };
        Some((leader, fault))
    }

    fn count_rejected_timestamps(&mut self, refused: u64, now: Instant) {
        if refused > self.rejected_timestamps {
            self.rejected_timestamps = refused;
            let first = self.rejecting.map_or(now, |(first, _)| first);
            self.rejecting = Some((first, now));
        } else if let Some((_, last)) = self.rejecting
            && now.saturating_duration_since(last) >= self.patience / 2
        {
            self.rejecting = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATIENCE: Duration = Duration::from_secs(10);
    const FIRST: Leader = Leader { node: 1, term: 3 };

    fn report() -> LeaderReport {
        LeaderReport {
            leader: Some(FIRST),
            is_behind: false,
            applying: None,
            now: LedgerTime(0),
            overdue: None,
            stamps_refused: 0,
            has_wrong_tables: false,
            voters: 3,
        }
    }

    fn after(seconds: u64, began: Instant) -> Instant {
        began + Duration::from_secs(seconds)
    }

    /// Returns the monitor of a validator that has just seen a new leader, and the time of that moment.
    fn watching() -> (LeaderMonitor, Instant) {
        let began = Instant::now();
        let mut monitor = LeaderMonitor::new(PATIENCE, began);
        assert_eq!(monitor.check(&report(), None, began), None);
        (monitor, began)
    }

    #[test]
    fn a_working_leader_without_the_ballot_drops_ballots() {
        let (mut monitor, began) = watching();
        let missing_since = Some(after(1, began));
        for seconds in 2..11 {
            monitor.count_submission();
            let found = monitor.check(&report(), missing_since, after(seconds, began));
            assert_eq!(found, None, "after {seconds} s");
        }
        let found = monitor.check(&report(), missing_since, after(11, began));
        assert_eq!(found, Some((FIRST, LeaderFault::DropsBallots)));
        assert_eq!(monitor.check(&report(), None, after(12, began)), None);
    }

    #[test]
    fn a_leader_without_a_majority_is_not_faulty() {
        let (mut monitor, began) = watching();
        for _ in 1..SUBMISSIONS_MIN {
            monitor.count_submission();
        }
        let found = monitor.check(&report(), Some(began), after(60, began));
        assert_eq!(found, None);
    }

    #[test]
    fn a_leader_that_leaves_votes_open_is_faulty() {
        let (mut monitor, began) = watching();
        let overdue = |due| LeaderReport {
            overdue: Some(due),
            ..report()
        };
        assert_eq!(monitor.check(&overdue(5), None, after(20, began)), None);
        assert_eq!(monitor.check(&overdue(5), None, after(29, began)), None);
        let next = monitor.check(&overdue(6), None, after(30, began));
        assert_eq!(
            next, None,
            "a fault was reported although another vote is now the earliest overdue one"
        );
        assert_eq!(monitor.check(&overdue(6), None, after(39, began)), None);
        let found = monitor.check(&overdue(6), None, after(40, began));
        assert_eq!(found, Some((FIRST, LeaderFault::ClosesNothing)));
    }

    #[test]
    fn a_leader_is_not_faulty_while_this_node_counts_the_vote() {
        let (mut monitor, began) = watching();
        let applying = |index| LeaderReport {
            overdue: Some(5),
            applying: Some(index),
            ..report()
        };
        for seconds in 1..=60 {
            let found = monitor.check(&applying(7), None, after(seconds, began));
            assert_eq!(found, None, "after {seconds} s");
        }
        // A node that makes progress does not excuse the leader, however busy it is.
        for seconds in 61..70 {
            let found = monitor.check(&applying(seconds), None, after(seconds, began));
            assert_eq!(found, None, "after {seconds} s");
        }
        let found = monitor.check(&applying(70), None, after(70, began));
        assert_eq!(found, Some((FIRST, LeaderFault::ClosesNothing)));
    }

    #[test]
    fn a_leader_with_timestamps_in_the_future_is_faulty() {
        let (mut monitor, began) = watching();
        let refused = |count| LeaderReport {
            stamps_refused: count,
            ..report()
        };
        for seconds in 1..11 {
            let found = monitor.check(&refused(seconds), None, after(seconds, began));
            assert_eq!(found, None, "after {seconds} s");
        }
        let found = monitor.check(&refused(11), None, after(11, began));
        assert_eq!(found, Some((FIRST, LeaderFault::StampsAhead)));
        let found = monitor.check(&refused(11), None, after(16, began));
        assert_eq!(
            found, None,
            "a fault was reported although the leader's timestamps are correct again"
        );
    }

    #[test]
    fn a_new_leader_or_term_resets_the_observations() {
        let (mut monitor, began) = watching();
        let overdue = LeaderReport {
            overdue: Some(1),
            ..report()
        };
        let next = LeaderReport {
            leader: Some(Leader { node: 1, term: 4 }),
            ..overdue
        };
        assert_eq!(monitor.check(&overdue, None, after(1, began)), None);
        assert!(monitor.check(&overdue, None, after(11, began)).is_some());
        assert_eq!(monitor.check(&next, None, after(12, began)), None);
        let nobody = LeaderReport {
            leader: None,
            ..overdue
        };
        assert_eq!(monitor.check(&nobody, None, after(40, began)), None);
    }
}
