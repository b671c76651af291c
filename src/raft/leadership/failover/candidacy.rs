//! Decides which follower replaces a leader that is down.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use openraft::raft::{VoteRequest, VoteResponse};

use crate::types::{LogId, RaftVote, RawId, Types};

pub(super) struct VoterState {
    pub(super) id: RawId,
    pub(super) vote: RaftVote,
    pub(super) last: Option<LogId>,
    /// One set, or two during a change of the voters. An election needs a majority of each.
    pub(super) voter_sets: Vec<BTreeSet<RawId>>,
}

impl VoterState {
    fn leader(&self) -> Option<RawId> {
        let leader = self.vote.leader_id.voted_for;
        (self.vote.committed && leader != self.id).then_some(leader)
    }

    fn next_term(&self) -> u64 {
        self.vote.leader_id.term.saturating_add(1)
    }

    pub(super) fn may_replace(&self, leader: RawId) -> bool {
        let is_voter = self.voter_sets.iter().any(|set| set.contains(&self.id));
        is_voter && self.leader() == Some(leader)
    }

    pub(super) fn pre_vote_request(&self) -> VoteRequest<Types> {
        VoteRequest {
            vote: RaftVote::new(self.next_term(), self.id),
            last_log_id: self.last,
            leadership_transfer_from: Some(self.vote),
        }
    }

    /// Returns this node's leader if the candidate is in the same term, and its log is not behind.
    pub(super) fn leader_to_replace(&self, request: &VoteRequest<Types>) -> Option<RawId> {
        self.leader().filter(|_| request.vote.leader_id.term == self.next_term() && request.last_log_id >= self.last)
    }

    /// Returns the number of better candidates among the voters that answered: those with a longer log, or with the
    /// same log and a lower id. They go first, so that the votes are not split. Returns `None` if this node lacks a
    /// majority, or if an election has already begun.
    pub(super) fn rank(
        &self,
        answers: &[(RawId, VoteResponse<Types>)],
        may_lead: impl Fn(RawId) -> bool,
    ) -> Option<u32> {
        let mut supporters = BTreeSet::from([self.id]);
        let mut rank = 0;
        for (voter, answer) in answers {
            if answer.vote.leader_id.term >= self.next_term() {
                return None;
            }
            if answer.vote_granted {
                supporters.insert(*voter);
            }
            let is_better = (answer.last_log_id, Reverse(*voter)) > (self.last, Reverse(self.id));
            rank += u32::from(is_better && may_lead(*voter));
        }
        let is_majority = |set: &BTreeSet<RawId>| set.intersection(&supporters).count() > set.len() / 2;
        self.voter_sets.iter().all(is_majority).then_some(rank)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::log_id;

    const TERM: u64 = 7;
    const LEADER: RawId = 1;

    fn follower(id: RawId, last_index: u64, voters: u64) -> VoterState {
        VoterState {
            id,
            vote: RaftVote::new_committed(TERM, LEADER),
            last: Some(log_id(TERM, last_index)),
            voter_sets: vec![(1..=voters).collect()],
        }
    }

    fn answer(id: RawId, last_index: u64, is_granted: bool) -> (RawId, VoteResponse<Types>) {
        let VoterState { vote, last, .. } = follower(id, last_index, 0);
        (id, VoteResponse::new(vote, last, is_granted))
    }

    #[test]
    fn only_a_voter_that_follows_the_leader_may_replace_it() {
        assert!(follower(2, 10, 3).may_replace(LEADER));
        assert!(!follower(2, 10, 3).may_replace(3));
        assert!(!follower(4, 10, 3).may_replace(LEADER));
        assert!(!follower(LEADER, 10, 3).may_replace(LEADER));
    }

    #[test]
    fn a_candidate_needs_the_same_term_and_a_log_that_is_not_behind() {
        let request = follower(2, 10, 3).pre_vote_request();
        assert_eq!(follower(3, 9, 3).leader_to_replace(&request), Some(LEADER));
        assert_eq!(follower(3, 10, 3).leader_to_replace(&request), Some(LEADER));
        assert_eq!(follower(3, 11, 3).leader_to_replace(&request), None);
        for vote in [
            RaftVote::new_committed(TERM - 1, LEADER),
            RaftVote::new_committed(TERM + 1, LEADER),
            RaftVote::new(TERM, LEADER),
        ] {
            let voter = VoterState { vote, ..follower(3, 10, 3) };
            assert_eq!(voter.leader_to_replace(&request), None);
        }
    }

    #[test]
    fn a_candidate_needs_a_majority_of_each_set_of_voters() {
        let mut candidate = follower(2, 10, 3);
        assert_eq!(candidate.rank(&[], |_| true), None);
        assert_eq!(candidate.rank(&[answer(3, 10, false)], |_| true), None);
        assert_eq!(candidate.rank(&[answer(3, 10, true)], |_| true), Some(0));

        candidate.voter_sets.push((1..=4).collect());
        let answers = [answer(3, 10, true), answer(4, 10, true)];
        assert_eq!(candidate.rank(&answers[..1], |_| true), None);
        assert_eq!(candidate.rank(&answers, |_| true), Some(0));
    }

    #[test]
    fn longer_logs_and_lower_ids_go_first_unless_they_are_distrusted() {
        let candidate = follower(4, 10, 5);
        let answers = [answer(2, 9, true), answer(3, 10, true), answer(5, 11, false)];
        assert_eq!(candidate.rank(&answers, |_| true), Some(2));
        assert_eq!(candidate.rank(&answers, |voter| voter != 5), Some(1));
        assert_eq!(candidate.rank(&answers[..2], |voter| voter != 3), Some(0));
    }

    #[test]
    fn no_second_election_begins() {
        let mut answers = [answer(3, 10, true), answer(4, 10, true), answer(5, 9, false)];
        answers[2].1.vote = RaftVote::new(TERM + 1, 5);
        assert_eq!(follower(2, 10, 5).rank(&answers, |_| true), None);
    }
}
