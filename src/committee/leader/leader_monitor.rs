//! Detects faults of the leader that this node follows.
//!
//! The observations belong to a node, not to a term, or a leader could escape by raising its term. Only the time in which
//! the node leads counts against it.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use aegis_ledger::LedgerTime;

use crate::distrust::{Leader, LeaderFault};
use crate::leader::tenure::Tenure;

/// The leader has a fault if missing ballots were submitted to it this many times while it was working, and the ledger
/// still lacks a ballot.
const SUBMISSIONS_MIN: u32 = 3;

/// What a node knows about its leader.
#[derive(Clone, Copy, Debug)]
pub struct LeaderReport {
    /// The time of this node's clock.
    pub now: LedgerTime,
    /// The leader that this node follows; `None` if it knows none, leads itself, or is behind, and while an outage keeps
    /// the leader from its work.
    pub leader: Option<Leader>,
    /// True if the node still has many committed entries to apply, so its ledger is out of date.
    pub is_behind: bool,
    /// True if a voter does not answer, and the others are no majority without the leader.
    pub is_irreplaceable: bool,
    /// The index of the last entry that the node has applied.
    pub applied: u64,
    /// True if the node has not applied all committed entries yet.
    pub is_applying: bool,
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

#[derive(Debug)]
pub(crate) struct LeaderMonitor {
    /// How long a leader may take for a task that it should do at once, such as closing a vote.
    patience: Duration,
    /// The report of the last check.
    last: Option<LeaderReport>,
    checked_at: Instant,
    /// The observations about each node that has led.
    nodes: BTreeMap<u64, LeaderConduct>,
}

/// The observations about one node.
#[derive(Debug)]
struct LeaderConduct {
    tenure: Tenure,
    /// The start of the observations. They start again whenever this node is behind or busy with a long entry.
    since: Instant,
    /// How often missing ballots were submitted to the leader while it was working.
    submissions: u32,
    /// The time of the last check that found a ballot missing.
    missing_at: Instant,
    /// The time at which the earliest overdue vote should have closed, and since when this vote has been the earliest.
    overdue: Option<(u64, Instant)>,
    /// When this node first and last rejected the leader's timestamps.
    rejecting: Option<(Instant, Instant)>,
}

impl LeaderMonitor {
    pub(crate) const fn new(patience: Duration, now: Instant) -> Self {
        Self { patience, last: None, checked_at: now, nodes: BTreeMap::new() }
    }

    fn present(&mut self) -> Option<&mut LeaderConduct> {
        self.nodes.get_mut(&self.last?.leader?.node)
    }

    /// Records that missing ballots were submitted to a working leader, which means that it accepted them or that a
    /// majority follows it. A leader without a connection to the other nodes is not faulty.
    pub(crate) fn count_submission(&mut self) {
        if let Some(conduct) = self.present() {
            conduct.submissions = conduct.submissions.saturating_add(1);
        }
    }

    pub(crate) fn forget(&mut self, node: u64) {
        self.nodes.remove(&node);
    }

    /// Returns the leader and its fault if the fault has lasted for longer than `patience`. `missing_since` is the time
    /// since which the ledger has lacked a ballot that was submitted to the leader.
    pub(crate) fn check(
        &mut self,
        report: &LeaderReport,
        missing_since: Option<Instant>,
        now: Instant,
    ) -> Option<(Leader, LeaderFault)> {
        let patience = self.patience;
        let period = std::mem::replace(&mut self.checked_at, now)..now;
        let unmoved = self.last.filter(|last| last.applied == report.applied);
        let were_rejected = report.stamps_refused > self.last.map_or(0, |last| last.stamps_refused);
        // While this node counts a large vote, its ledger shows the vote as open and lacks all later ballots.
        let is_busy = report.is_behind || (report.is_applying && unmoved.is_some_and(|last| last.is_applying));
        // A single follower can then hold up an honest leader, for example while it waits for a snapshot.
        let may_be_held_up = report.is_irreplaceable && unmoved.is_some() && !were_rejected;
        if let Some(conduct) = self.present() {
            if !may_be_held_up {
                conduct.tenure.add(period, patience);
            }
            if is_busy {
                conduct.since = now;
            }
        }
        self.last = Some(*report);
        let leader = report.leader?;
        if report.has_wrong_tables {
            return Some((leader, LeaderFault::WrongTables));
        }
        let conduct = self.nodes.entry(leader.node).or_insert_with(|| LeaderConduct::new(now));
        conduct.observe_timestamps(were_rejected, patience, now);
        conduct.observe_ballots(missing_since.is_some(), patience, now);
        conduct.overdue = report.overdue.map(|due| {
            let before = conduct.overdue.filter(|(first, _)| *first == due);
            before.unwrap_or((due, now))
        });
        Some((leader, conduct.fault(missing_since, patience)?))
    }
}

impl LeaderConduct {
    fn new(now: Instant) -> Self {
        Self { tenure: Tenure::default(), since: now, submissions: 0, missing_at: now, overdue: None, rejecting: None }
    }

    fn observe_timestamps(&mut self, were_rejected: bool, patience: Duration, now: Instant) {
        if were_rejected {
            let first = self.rejecting.map_or(now, |(first, _)| first);
            self.rejecting = Some((first, now));
        }
        self.rejecting.take_if(|(_, last)| self.tenure.since(*last) >= patience / 2);
    }

    fn observe_ballots(&mut self, are_missing: bool, patience: Duration, now: Instant) {
        if are_missing {
            self.missing_at = now;
        } else if self.tenure.since(self.missing_at) >= patience {
            self.submissions = 0;
        }
    }

    fn fault(&self, missing_since: Option<Instant>, patience: Duration) -> Option<LeaderFault> {
        let too_long = |since: Instant| self.tenure.since(since) >= patience;
        if !too_long(self.since) {
            None
        } else if self.rejecting.is_some_and(|(first, _)| too_long(first)) {
            Some(LeaderFault::StampsAhead)
        } else if self.overdue.is_some_and(|(_, since)| too_long(since)) {
            Some(LeaderFault::ClosesNothing)
        } else if missing_since.is_some_and(too_long) && self.submissions >= SUBMISSIONS_MIN {
            Some(LeaderFault::DropsBallots)
        } else {
            None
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
            is_irreplaceable: false,
            applied: 0,
            is_applying: false,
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
        let overdue = |due| LeaderReport { overdue: Some(due), ..report() };
        assert_eq!(monitor.check(&overdue(5), None, after(20, began)), None);
        assert_eq!(monitor.check(&overdue(5), None, after(29, began)), None);
        let next = monitor.check(&overdue(6), None, after(30, began));
        assert_eq!(next, None, "a fault was reported although another vote is now the earliest overdue one");
        assert_eq!(monitor.check(&overdue(6), None, after(39, began)), None);
        let found = monitor.check(&overdue(6), None, after(40, began));
        assert_eq!(found, Some((FIRST, LeaderFault::ClosesNothing)));
    }

    #[test]
    fn a_leader_is_not_faulty_while_this_node_counts_the_vote() {
        let (mut monitor, began) = watching();
        let applying = |index| LeaderReport { overdue: Some(5), applied: index, is_applying: true, ..report() };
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
    fn an_irreplaceable_leader_answers_only_for_the_time_in_which_it_commits() {
        let (mut monitor, began) = watching();
        let found = (1..100_u64).find(|second| {
            let report = LeaderReport {
                overdue: Some(5),
                is_irreplaceable: true,
                applied: second.saturating_sub(60) / 2,
                ..report()
            };
            monitor.check(&report, None, after(*second, began)).is_some()
        });
        assert_eq!(found, Some(80));
    }

    #[test]
    fn a_leader_with_timestamps_in_the_future_is_faulty() {
        let (mut monitor, began) = watching();
        let refused = |count| LeaderReport { stamps_refused: count, ..report() };
        for seconds in 1..11 {
            let found = monitor.check(&refused(seconds), None, after(seconds, began));
            assert_eq!(found, None, "after {seconds} s");
        }
        let found = monitor.check(&refused(11), None, after(11, began));
        assert_eq!(found, Some((FIRST, LeaderFault::StampsAhead)));
        let found = monitor.check(&refused(11), None, after(16, began));
        assert_eq!(found, None, "a fault was reported although the leader's timestamps are correct again");
    }

    #[test]
    fn a_leader_does_not_escape_by_raising_its_term() {
        let (mut monitor, began) = watching();
        let found = (1..=30).find_map(|second| {
            // Every third second an election is under way.
            let leader = (second % 3 != 0).then_some(Leader { node: 1, term: 3 + second / 3 });
            monitor.count_submission();
            let found = monitor.check(&LeaderReport { leader, ..report() }, Some(began), after(second, began));
            Some((second, found?.1))
        });
        assert_eq!(found, Some((14, LeaderFault::DropsBallots)));
    }

    #[test]
    fn a_node_answers_only_for_the_time_in_which_it_leads() {
        let (mut monitor, began) = watching();
        let mut check = |node, second| {
            let overdue = LeaderReport {
                leader: (node != 0).then_some(Leader { node, term: second }),
                overdue: Some(1),
                ..report()
            };
            monitor.check(&overdue, None, after(second, began)).is_some()
        };
        for (node, second) in [(1, 1), (0, 5), (2, 60), (1, 69), (1, 74)] {
            assert!(!check(node, second), "after {second} s");
        }
        assert!(check(1, 75));
    }

    #[test]
    fn a_cleared_node_begins_anew() {
        let (mut monitor, began) = watching();
        let overdue = LeaderReport { overdue: Some(1), ..report() };
        assert_eq!(monitor.check(&overdue, None, after(1, began)), None);
        assert!(monitor.check(&overdue, None, after(11, began)).is_some());
        monitor.forget(FIRST.node);
        assert_eq!(monitor.check(&overdue, None, after(12, began)), None);
    }
}
