//! Counts the complaints about each node, across the terms in which it leads.
//!
//! A seat repeats its complaint every second while the fault lasts, so only recent complaints count. A complaint has no
//! time, and its signature stays valid for the whole epoch. Therefore each sending node counts once, so that a liar gains
//! nothing by replaying the complaints of others. A complaint about a term that ended long ago has waited in a queue,
//! and does not count either.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::{Duration, Instant};

use aegis_crypto::SeatNo;
use aegis_peers::NodeId;

use crate::distrust::Leader;

/// A complaint expires after this time.
const LIFETIME: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug)]
struct ReceivedComplaint {
    seat: SeatNo,
    term: u64,
    at: Instant,
}

#[derive(Debug, Default)]
pub(crate) struct Complaints {
    /// The last complaint, by the accused node and the sender. This node's own complaints have no sender.
    received: BTreeMap<(u64, Option<NodeId>), ReceivedComplaint>,
    /// The recent terms in which this node has followed a leader, each with the time at which it last did.
    terms: VecDeque<(u64, Instant)>,
}

impl Complaints {
    /// Records the term of this node's leader, and forgets what is too old. It must be called regularly.
    pub(crate) fn follow_leader(&mut self, leader: Option<Leader>, now: Instant) {
        let is_recent = |at: Instant| now.saturating_duration_since(at) < LIFETIME;
        let term = leader.map(|leader| leader.term);
        self.received.retain(|_, complaint| is_recent(complaint.at));
        self.terms.retain(|(earlier, at)| is_recent(*at) && Some(*earlier) != term);
        self.terms.extend(term.map(|term| (term, now)));
    }

    /// Records a complaint. Returns true unless it only repeats the sender's last one.
    pub(crate) fn add(&mut self, from: Option<NodeId>, leader: Leader, seat: SeatNo, now: Instant) -> bool {
        let (term, at) = (leader.term, now);
        let complaint = ReceivedComplaint { seat, term, at };
        let before = self.received.insert((leader.node, from), complaint);
        before.is_none_or(|before| before.term < term)
    }

    /// Returns how many seats complain about the node that leads now.
    pub(crate) fn count(&self, leader: Leader) -> usize {
        let term_min = self.terms.front().map_or(leader.term, |(term, _)| *term);
        let counted =
            self.received.iter().filter(|((node, _), complaint)| *node == leader.node && complaint.term >= term_min);
        let seats: BTreeSet<_> = counted.map(|(_, complaint)| complaint.seat).collect();
        seats.len()
    }

    pub(crate) fn forget(&mut self, node: NodeId) {
        self.received.retain(|(accused, _), _| *accused != node.get());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn leader(node: u64, term: u64) -> Leader {
        Leader { node, term }
    }

    /// Lets the node of a seat send that seat's complaint about the present leader. Returns the count.
    fn complain(complaints: &mut Complaints, seat: u8, leader: Leader, now: Instant) -> usize {
        complaints.follow_leader(Some(leader), now);
        complaints.add(NodeId::new(u64::from(seat) + 1), leader, SeatNo(seat), now);
        complaints.count(leader)
    }

    #[test]
    fn complaints_about_one_node_add_up_across_terms() {
        let (mut complaints, now) = (Complaints::default(), Instant::now());
        assert_eq!(complain(&mut complaints, 1, leader(1, 3), now), 1);
        assert_eq!(complain(&mut complaints, 1, leader(1, 4), now), 1);
        assert_eq!(complain(&mut complaints, 2, leader(2, 5), now), 1);
        assert_eq!(complain(&mut complaints, 2, leader(1, 6), now), 2);
        complaints.forget(NodeId::new(1).unwrap());
        assert_eq!(complaints.count(leader(1, 6)), 0);
        assert_eq!(complaints.count(leader(2, 6)), 1);
    }

    #[test]
    fn complaints_do_not_pile_up() {
        let (mut complaints, now) = (Complaints::default(), Instant::now());
        complain(&mut complaints, 1, leader(1, 3), now);
        assert_eq!(complain(&mut complaints, 2, leader(1, 3), now + LIFETIME), 1);
    }

    #[test]
    fn a_liar_that_replays_complaints_counts_once() {
        let (mut complaints, now) = (Complaints::default(), Instant::now());
        complaints.follow_leader(Some(leader(1, 3)), now);
        for seat in 1..=3 {
            complaints.add(NodeId::new(4), leader(1, 3), SeatNo(seat), now);
        }
        assert_eq!(complaints.count(leader(1, 3)), 1);
    }

    #[test]
    fn complaints_that_arrive_long_after_their_term_do_not_count() {
        let (mut complaints, began) = (Complaints::default(), Instant::now());
        complaints.follow_leader(Some(leader(1, 3)), began);
        let now = began + LIFETIME;
        complaints.follow_leader(Some(leader(1, 9)), now);
        for seat in 1..=2 {
            complaints.add(NodeId::new(seat.into()), leader(1, 3), SeatNo(seat), now);
        }
        assert_eq!(complaints.count(leader(1, 9)), 0);
    }
}
