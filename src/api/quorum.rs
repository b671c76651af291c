//! Predicts how a change of membership affects the quorum.

use std::collections::BTreeSet;

use aegis_crypto::{SeatCount, SeatNo};

use crate::backend::{Member, NodeNumber};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterChange {
    /// A learner becomes a voter.
    Promote(NodeNumber),
    /// A node leaves the cluster.
    Remove(NodeNumber),
}

/// The cluster's fault tolerance after a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumOutlook {
    /// The set of voters stays the same, or the cluster can still lose one of them.
    Safe,
    /// The next failure of a voter stops the cluster.
    Risky(Quorum),
    /// Too few voters would answer, so the change could not even be committed.
    Lost(Quorum),
}

/// The numbers of voters after a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub voters: usize,
    /// The number of voters that answer.
    pub answering: usize,
    /// The number of voters that must answer.
    pub needed: usize,
}

/// Predicts the result of a change from the leader's view of the members. Members count as answering unless they are
/// known to be silent.
pub fn outlook(members: &[Member], change: VoterChange) -> QuorumOutlook {
    let will_vote = |member: &Member| match change {
        VoterChange::Promote(node) => member.votes() || member.id == node,
        VoterChange::Remove(node) => member.votes() && member.id != node,
    };
    if members.iter().all(|member| member.votes() == will_vote(member)) {
        return QuorumOutlook::Safe;
    }
    let voters = members.iter().filter(|member| will_vote(member));
    let quorum = {
        let (voters, answering) = voters.fold((0_usize, 0_usize), |(voters, answering), member| {
            let answers = !member.is_silent();
            (voters + 1, answering + usize::from(answers))
        });
        Quorum { voters, answering, needed: voters / 2 + 1 }
    };
    if quorum.answering < quorum.needed {
        QuorumOutlook::Lost(quorum)
    } else if quorum.answering == quorum.needed {
        QuorumOutlook::Risky(quorum)
    } else {
        QuorumOutlook::Safe
    }
}

/// Checks whether the committee would lose its quorum without a node. Returns the node's seat and the number of
/// remaining seats if so. If fewer seats than a quorum are known even with
/// this node, nothing can be predicted, and the result is `None`.
pub(crate) fn seats_left_without(
    seated: &[(NodeNumber, SeatNo)],
    node: NodeNumber,
    committee: SeatCount,
) -> Option<(SeatNo, usize)> {
    let (_, seat) = *seated.iter().find(|(holder, _)| *holder == node)?;
    let seats = |without: Option<NodeNumber>| {
        let held = seated.iter().filter(|(holder, _)| Some(*holder) != without);
        held.map(|(_, seat)| seat.0).collect::<BTreeSet<_>>().len()
    };
    let (before, after) = (seats(None), seats(Some(node)));
    let quorum = usize::from(committee.quorum());
    (before >= quorum && after < quorum).then_some((seat, after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backend::{MemberRole, MemberState};

    #[test]
    fn removal_is_risky_if_the_committee_loses_its_quorum() {
        let four = SeatCount::new(4).unwrap();
        let held = |seats: &[(u64, u8)]| -> Vec<_> {
            let seats = seats.iter();
            seats.map(|(node, seat)| (NodeNumber(*node), SeatNo(*seat))).collect()
        };
        let all = held(&[(1, 0), (2, 1), (3, 2), (4, 3)]);
        assert_eq!(
            seats_left_without(&all, NodeNumber(1), four),
            None,
            "the removal was called risky, although three seats remain"
        );
        let three = held(&[(1, 0), (2, 1), (4, 3)]);
        assert_eq!(seats_left_without(&three, NodeNumber(1), four), Some((SeatNo(0), 2)));
        assert_eq!(
            seats_left_without(&three, NodeNumber(5), four),
            None,
            "the removal of a node without a seat was called risky"
        );
        let two = held(&[(1, 0), (2, 1)]);
        assert_eq!(
            seats_left_without(&two, NodeNumber(1), four),
            None,
            "the removal was called risky, although too few seats were known before it"
        );
    }

    fn members(states: &[(MemberRole, MemberState)]) -> Vec<Member> {
        (1..)
            .zip(states)
            .map(|(id, (role, state))| Member {
                witness: false,
                id: NodeNumber(id),
                name: format!("n{id}"),
                role: (*role).into(),
                peer_address: String::new(),
                api_address: String::new(),
                state: (*state).into(),
                lag: None,
                last_contact_ms: None,
                standby: false,
                zone: None,
                silent_since: None,
                last_absence: None,
            })
            .collect()
    }

    /// `L` leads, `F` follows, `S` is a silent voter, `?` an unknown one; `l` is a learner
    /// and `s` a silent one.
    fn cluster(text: &str) -> Vec<Member> {
        let states: Vec<_> = text
            .chars()
            .map(|letter| match letter {
                'L' => (MemberRole::Voter, MemberState::Leading),
                'F' => (MemberRole::Voter, MemberState::Following),
                'S' => (MemberRole::Voter, MemberState::Silent),
                '?' => (MemberRole::Voter, MemberState::Unknown),
                'l' => (MemberRole::Learner, MemberState::Following),
                _ => (MemberRole::Learner, MemberState::Silent),
            })
            .collect();
        members(&states)
    }

    fn name(outlook: QuorumOutlook) -> &'static str {
        match outlook {
            QuorumOutlook::Safe => "safe",
            QuorumOutlook::Risky(_) => "risky",
            QuorumOutlook::Lost(_) => "lost",
        }
    }

    #[test]
    fn the_outlook_depends_on_the_voters_after_the_change() {
        let promote = |id| VoterChange::Promote(NodeNumber(id));
        let remove = |id| VoterChange::Remove(NodeNumber(id));
        for (before, change, expected) in [
            ("LFFl", promote(4), "safe"),
            ("LFFl", remove(4), "safe"),
            ("LFF", remove(3), "risky"),
            ("LFFF", remove(4), "safe"),
            ("LFS", remove(3), "risky"),
            ("LFS", remove(2), "lost"),
            ("LFSl", promote(4), "risky"),
            ("LFSs", promote(4), "lost"),
            ("Ll", promote(2), "risky"),
            ("LF", remove(2), "risky"),
            ("LFFFF", remove(5), "safe"),
            ("LFFSS", remove(5), "risky"),
            ("LFFSS", remove(2), "lost"),
            ("???", remove(3), "risky"),
            ("LFF", promote(2), "safe"),
            ("LFF", remove(9), "safe"),
        ] {
            let found = outlook(&cluster(before), change);
            assert_eq!(name(found), expected, "{before} {change:?}: {found:?}");
        }
    }

    #[test]
    fn removing_the_last_voter_loses_the_quorum() {
        let found = outlook(&cluster("L"), VoterChange::Remove(NodeNumber(1)));
        assert_eq!(found, QuorumOutlook::Lost(Quorum { voters: 0, answering: 0, needed: 1 }));
    }
}
