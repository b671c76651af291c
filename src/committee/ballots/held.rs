//! Ballots that nodes have received and that the ledger has neither stored nor rejected for good. A ballot is "settled"
//! when the ledger has done one of the two.
//!
//! Every node also sends the ballots that it receives to the validators. Nearly all of these ballots are in the ledger
//! a moment later. Validators submit missing ballots again, and object to closings that omit them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_ledger::{Ballot, LedgerTime};
use aegis_peers::NodeId;

use crate::distrust::Leader;
use crate::memory::Generations;

/// Maximum number of ballots that are held for each sending node.
pub(crate) const BALLOTS_PER_NODE_MAX: usize = 16_384;
/// If the ledger has settled no ballot for this long, it is not expected to settle the held ballots either.
const STALLED_AFTER: Duration = Duration::from_secs(1);
/// The ledger has skipped a ballot if it has settled another one that arrived this much later. Ballots from different
/// batches and nodes are reordered only within a shorter time.
const OVERTAKEN_BY: Duration = Duration::from_millis(500);
/// After this time a ballot is overdue, even if the ledger is busy.
const OVERDUE: Duration = Duration::from_secs(10);
/// Replaces `OVERDUE` while the node still has many entries to apply, because they may contain the ballot.
const OVERDUE_BEHIND: Duration = Duration::from_secs(60);
/// Maximum size of the ballots that are held for each node, in bytes.
const BYTES_PER_NODE_MAX: usize = 32 << 20;

/// A ballot that the ledger has not settled.
#[derive(Clone, Debug)]
pub(crate) struct HeldBallot {
    pub(crate) ballot: Arc<Ballot>,
    /// The node that sent the ballot.
    from: NodeId,
    /// Time of arrival.
    arrived_at: Instant,
    /// Time of the next check whether the ledger has the ballot.
    check_at: Instant,
    /// The last leader to which this validator submitted the ballot again, and the time of the
    /// first submission to this node, in any term.
    submitted: Option<(Leader, Instant)>,
    /// The time at which this validator first found that the ledger lacks the ballot.
    missed_at: Option<LedgerTime>,
}

#[derive(Debug, Default)]
struct NodeShare {
    ballots: usize,
    bytes: usize,
}

/// The held ballots, by their leaf hashes.
#[derive(Debug, Default)]
pub(crate) struct HeldBallots {
    ballots: BTreeMap<Digest, HeldBallot>,
    check_at: BTreeSet<(Instant, Digest)>,
    shares: BTreeMap<NodeId, NodeShare>,
    settled: Generations<Digest>,
    progress: Option<SettlingProgress>,
}

/// When the ledger last settled held ballots.
#[derive(Clone, Copy, Debug)]
struct SettlingProgress {
    at: Instant,
    /// The latest time of arrival of a settled ballot.
    newest_arrival: Instant,
}

fn size(ballot: &Ballot) -> usize {
    ballot.jws.len() + ballot.justification.as_ref().map_or(0, String::len)
}

impl HeldBallots {
    /// Removes ballots that the ledger has stored or rejected for good.
    pub(crate) fn settle(&mut self, leaves: Vec<Digest>, now: Instant) {
        for leaf in leaves {
            if let Some(arrived_at) = self.ballots.get(&leaf).map(|held| held.arrived_at) {
                let before = self.progress.map_or(arrived_at, |progress| progress.newest_arrival);
                self.progress = Some(SettlingProgress { at: now, newest_arrival: before.max(arrived_at) });
            }
            self.forget(&leaf);
            self.settled.insert(leaf);
        }
    }

    /// Returns true if the ledger should have settled a ballot by now. While the ledger still settles other ballots of
    /// the same age, it is only busy, and submitting ballots again would slow it down further.
    pub(crate) fn is_overdue(&self, held: &HeldBallot, is_behind: bool, now: Instant) -> bool {
        if is_behind {
            return held.age(now) >= OVERDUE_BEHIND;
        }
        let Some(progress) = self.progress else {
            return true;
        };
        let is_stalled = now.saturating_duration_since(progress.at) >= STALLED_AFTER;
        let is_overtaken = progress.newest_arrival >= held.arrived_at + OVERTAKEN_BY;
        is_stalled || is_overtaken || held.age(now) >= OVERDUE
    }

    /// Holds a ballot that a node has received, by the leaf hash of its statement, and checks it after `check_after`.
    /// Returns false if there is no room for the ballot. Returns true without holding the ballot if the ledger has
    /// already settled it.
    pub(crate) fn hold(
        &mut self,
        leaf: Digest,
        from: NodeId,
        ballot: Ballot,
        now: Instant,
        check_after: Duration,
    ) -> bool {
        if !self.needs(&leaf) {
            return true;
        }
        let share = self.shares.entry(from).or_default();
        let bytes = share.bytes + size(&ballot);
        if share.ballots >= BALLOTS_PER_NODE_MAX || bytes > BYTES_PER_NODE_MAX {
            return false;
        }
        (share.ballots, share.bytes) = (share.ballots + 1, bytes);
        let check_at = now + check_after;
        self.check_at.insert((check_at, leaf));
        let held =
            HeldBallot { ballot: Arc::new(ballot), from, arrived_at: now, check_at, submitted: None, missed_at: None };
        self.ballots.insert(leaf, held);
        true
    }

    /// Removes a ballot. Returns the node that sent it.
    pub(crate) fn forget(&mut self, leaf: &Digest) -> Option<NodeId> {
        let held = self.ballots.remove(leaf)?;
        self.check_at.remove(&(held.check_at, *leaf));
        if let Some(share) = self.shares.get_mut(&held.from) {
            share.ballots -= 1;
            share.bytes -= size(&held.ballot);
        }
        Some(held.from)
    }

    /// Postpones the next check of a ballot.
    pub(crate) fn postpone(&mut self, leaf: &Digest, until: Instant) {
        if let Some(held) = self.ballots.get_mut(leaf) {
            self.check_at.remove(&(held.check_at, *leaf));
            held.check_at = until;
            self.check_at.insert((until, *leaf));
        }
    }

    /// Records that a ballot is submitted again, and to which leader if one is known.
    pub(crate) fn submit(&mut self, leaf: &Digest, leader: Option<Leader>, now: Instant, clock: LedgerTime) {
        self.miss(leaf, clock);
        if let Some(held) = self.ballots.get_mut(leaf)
            && let Some(leader) = leader
        {
            held.submitted = held.submitted.filter(|(before, _)| before.node == leader.node).or(Some((leader, now)));
        }
    }

    /// Records that the ledger lacks a ballot, and returns since when it does.
    pub(crate) fn miss(&mut self, leaf: &Digest, clock: LedgerTime) -> LedgerTime {
        let held = self.ballots.get_mut(leaf);
        held.map_or(clock, |held| *held.missed_at.get_or_insert(clock))
    }

    /// The ballots that this validator had missed by `time`. It has submitted them again, unless the ledger lacked their
    /// vote too, or the leader had not answered an earlier submission.
    pub(crate) fn missed_by(&self, time: LedgerTime) -> impl Iterator<Item = &Arc<Ballot>> {
        let was_missed = move |held: &&HeldBallot| held.missed_at.is_some_and(|at| at <= time);
        self.ballots.values().filter(was_missed).map(|held| &held.ballot)
    }

    /// Returns true if a ballot must be held: the ledger has not settled it, and it is not held yet.
    pub(crate) fn needs(&self, leaf: &Digest) -> bool {
        !self.settled.contains(leaf) && !self.ballots.contains_key(leaf)
    }

    /// Returns the earliest time at which a ballot was submitted to this leader that the ledger still lacks.
    pub(crate) fn missing_since(&self, leader: Leader) -> Option<Instant> {
        let submitted = self.ballots.values().filter_map(|held| held.submitted);
        submitted.filter_map(|(to, submitted_at)| (to.node == leader.node).then_some(submitted_at)).min()
    }

    /// Returns at most `limit` ballots that have to be checked, the oldest first.
    pub(crate) fn due(&self, now: Instant, limit: usize) -> Vec<(Digest, HeldBallot)> {
        let due = self.check_at.iter().take_while(|(check_at, _)| *check_at <= now);
        due.take(limit)
            .filter_map(|(_, leaf)| {
                let held = self.ballots.get(leaf)?;
                Some((*leaf, held.clone()))
            })
            .collect()
    }

    /// When the next ballot has to be checked.
    pub(crate) fn wake_at(&self) -> Option<Instant> {
        self.check_at.first().map(|(check_at, _)| *check_at)
    }

    pub(crate) fn count(&self) -> usize {
        self.ballots.len()
    }
}

impl HeldBallot {
    /// How long the ballot has been held.
    pub(crate) fn age(&self, now: Instant) -> Duration {
        now.saturating_duration_since(self.arrived_at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHECK_AFTER: Duration = Duration::from_millis(500);

    fn node(id: u64) -> NodeId {
        NodeId::new(id).unwrap()
    }

    fn ballot(number: usize) -> Ballot {
        Ballot { jws: format!("ballot {number}"), justification: Some("because".to_owned()) }
    }

    fn leaf_of(number: usize) -> Digest {
        Digest::of(ballot(number).jws)
    }

    #[test]
    fn a_ballot_is_held_until_it_is_settled() {
        let (mut held, now) = (HeldBallots::default(), Instant::now());
        assert!(held.hold(leaf_of(1), node(1), ballot(1), now, CHECK_AFTER));
        assert!(held.hold(leaf_of(1), node(2), ballot(1), now, CHECK_AFTER), "the same ballot was held twice");
        assert_eq!(held.count(), 1);
        assert!(held.due(now, 9).is_empty());
        assert_eq!(held.wake_at(), Some(now + CHECK_AFTER));
        assert_eq!(held.due(now + CHECK_AFTER, 9).len(), 1);
        held.settle(vec![leaf_of(1), leaf_of(2)], now);
        assert!(
            held.hold(leaf_of(2), node(1), ballot(2), now, CHECK_AFTER),
            "a settled ballot was refused for lack of room"
        );
        assert_eq!((held.count(), held.wake_at()), (0, None));
        assert_eq!(held.shares[&node(1)].bytes, 0);
    }

    #[test]
    fn ballots_are_not_overdue_while_the_ledger_is_only_busy() {
        let (mut held, began) = (HeldBallots::default(), Instant::now());
        let after = |ms: u64| began + Duration::from_millis(ms);
        for (number, ms) in [(0, 0), (1, 0), (2, 100), (3, 600)] {
            held.hold(leaf_of(number), node(1), ballot(number), after(ms), CHECK_AFTER);
        }
        let overdue = |held: &HeldBallots, ms| {
            let due = held.due(after(ms), 9);
            let first = due.iter().find(|(leaf, _)| *leaf == leaf_of(0));
            held.is_overdue(&first.unwrap().1, false, after(ms))
        };
        assert!(overdue(&held, 1_000), "not overdue although the ledger has settled nothing");
        held.settle(vec![leaf_of(1), leaf_of(2)], after(1_000));
        assert!(!overdue(&held, 1_500), "overdue although the ledger still settles ballots of the same age");
        assert!(overdue(&held, 2_000), "not overdue although the ledger has stopped settling ballots");
        held.settle(vec![leaf_of(3)], after(2_000));
        assert!(overdue(&held, 2_100), "not overdue although later ballots were settled first");
        let behind = |ms| held.is_overdue(&held.ballots[&leaf_of(0)], true, after(ms));
        assert!(!behind(59_999), "overdue although the ballot may be in an entry that is not applied yet");
        assert!(behind(60_000), "not overdue after 60 seconds on a node that is behind");
    }

    #[test]
    fn unsettled_ballots_are_checked_again() {
        let (mut held, now) = (HeldBallots::default(), Instant::now());
        for number in 0..3 {
            held.hold(leaf_of(number), node(1), ballot(number), now, CHECK_AFTER);
        }
        let later = now + CHECK_AFTER;
        assert_eq!(held.due(later, 2).len(), 2);
        for (leaf, _) in held.due(later, 9) {
            held.postpone(&leaf, later + CHECK_AFTER);
        }
        assert!(held.due(later, 9).is_empty());
        assert_eq!(held.forget(&leaf_of(0)), Some(node(1)));
        assert_eq!(held.forget(&leaf_of(0)), None);
        assert_eq!(held.due(later + CHECK_AFTER, 9).len(), 2);
        assert_eq!(held.missed_by(LedgerTime(9)).count(), 0);
        held.submit(&leaf_of(1), None, later, LedgerTime(7));
        held.submit(&leaf_of(1), None, later, LedgerTime(9));
        assert_eq!(held.missed_by(LedgerTime(6)).count(), 0);
        assert_eq!(held.missed_by(LedgerTime(7)).count(), 1, "the time of the first submission was overwritten");
    }

    #[test]
    fn the_first_submission_to_a_leader_counts() {
        let (mut held, now) = (HeldBallots::default(), Instant::now());
        let leader = |term| Leader { node: 1, term };
        for number in 1..=2 {
            held.hold(leaf_of(number), node(1), ballot(number), now, CHECK_AFTER);
        }
        assert_eq!(held.missing_since(leader(3)), None);
        held.submit(&leaf_of(1), Some(leader(3)), now + CHECK_AFTER, LedgerTime(5));
        held.submit(&leaf_of(2), Some(leader(3)), now, LedgerTime(5));
        held.submit(&leaf_of(2), Some(leader(3)), now + 2 * CHECK_AFTER, LedgerTime(5));
        assert_eq!(held.missing_since(leader(3)), Some(now));
        assert_eq!(held.missing_since(leader(4)), Some(now));
        let other = Leader { node: 2, term: 5 };
        assert_eq!(held.missing_since(other), None);
        held.settle(vec![leaf_of(2)], now);
        assert_eq!(held.missing_since(leader(3)), Some(now + CHECK_AFTER));
        held.submit(&leaf_of(1), Some(leader(4)), now + 3 * CHECK_AFTER, LedgerTime(5));
        assert_eq!(held.missing_since(leader(4)), Some(now + CHECK_AFTER));
        held.submit(&leaf_of(1), Some(other), now, LedgerTime(5));
        assert_eq!(held.missing_since(leader(4)), None);
    }

    #[test]
    fn each_node_has_its_own_limit() {
        let (mut held, now) = (HeldBallots::default(), Instant::now());
        for number in 0..BALLOTS_PER_NODE_MAX {
            assert!(held.hold(leaf_of(number), node(1), ballot(number), now, CHECK_AFTER));
        }
        let more = ballot(BALLOTS_PER_NODE_MAX);
        assert!(!held.hold(Digest::of(&more.jws), node(1), more.clone(), now, CHECK_AFTER));
        assert!(
            held.hold(Digest::of(&more.jws), node(2), more.clone(), now, CHECK_AFTER),
            "the limit of one node applied to another node"
        );
        held.settle(vec![leaf_of(0)], now);
        let last = ballot(BALLOTS_PER_NODE_MAX + 1);
        assert!(
            held.hold(Digest::of(&last.jws), node(1), last.clone(), now, CHECK_AFTER),
            "no room although a ballot was removed"
        );
        let large = Ballot { jws: "x".repeat(BYTES_PER_NODE_MAX + 1), justification: None };
        assert!(!held.hold(Digest::of(&large.jws), node(3), large.clone(), now, CHECK_AFTER));
    }
}
