//! Past votes, in the form in which they are analysed.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use super::figures::count;
use crate::types::{AgentId, Choice, LedgerTime, Outcome, Ppb, ProposalNo};

/// How the voting on a proposal ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The proposal was approved or rejected.
    Decided,
    NoQuorum,
    /// There was a quorum, but no round had a majority.
    NoConsensus,
}

impl Ending {
    /// Converts an outcome. Returns `None` for outcomes that are not analysed: voting never opened, was cut short, or
    /// is repeated.
    pub const fn of(outcome: Outcome) -> Option<Self> {
        match outcome {
            Outcome::Approved | Outcome::Rejected => Some(Self::Decided),
            Outcome::NoQuorum => Some(Self::NoQuorum),
            Outcome::NoConsensus | Outcome::Escalated => Some(Self::NoConsensus),
            Outcome::Expired | Outcome::Cancelled | Outcome::Halted | Outcome::Contested | Outcome::Sealed => None,
        }
    }
}

/// The side that a voter took.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    For,
    Against,
    /// An abstention, or a ballot on more than two options. The voter took part, but agrees or disagrees with nobody.
    Neither,
}

impl From<Choice> for Side {
    fn from(choice: Choice) -> Self {
        match choice {
            Choice::For => Self::For,
            Choice::Against => Self::Against,
            Choice::Abstain => Self::Neither,
        }
    }
}

/// An elector's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectorVote {
    pub side: Side,
    /// When the ballot was accepted.
    pub cast_at: LedgerTime,
}

/// The last round of voting on a proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RollCall {
    pub proposal: ProposalNo,
    pub ending: Ending,
    /// The number of rounds. Repetitions of contested rounds do not count, since no disagreement among voters caused
    /// them.
    pub rounds: u32,
    /// When the last round opened.
    pub opened_at: LedgerTime,
    /// The round's deadline.
    pub deadline: LedgerTime,
    /// When the round closed.
    pub closed_at: LedgerTime,
    /// All electors. `None` for those who did not vote.
    pub electors: BTreeMap<AgentId, Option<ElectorVote>>,
}

/// A proposal was added twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the history already has a roll call of {proposal}")]
pub struct RepeatedProposal {
    pub proposal: ProposalNo,
}

/// Past roll calls, sorted by proposal and by voter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub(super) calls: BTreeMap<ProposalNo, RollCallFigures>,
    pub(super) voters: BTreeMap<AgentId, VoterHistory>,
}

/// The figures of a roll call, without the votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RollCallFigures {
    pub(super) ending: Ending,
    pub(super) rounds: u32,
    pub(super) open_ms: u64,
    pub(super) asked: u64,
    pub(super) answered: u64,
    pub(super) favour: u64,
    pub(super) against: u64,
}

impl RollCallFigures {
    fn of(call: &RollCall) -> Self {
        let answers = || call.electors.values().flatten();
        let on = |side| count(answers().filter(|answer| answer.side == side));
        Self {
            ending: call.ending,
            rounds: call.rounds,
            open_ms: call.closed_at.since_ms(call.opened_at),
            asked: count(call.electors.keys()),
            answered: count(answers()),
            favour: on(Side::For),
            against: on(Side::Against),
        }
    }
}

/// The votes of an agent that was an elector at least once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct VoterHistory {
    pub(super) asked: u64,
    pub(super) answers: BTreeMap<ProposalNo, CastVote>,
}

/// A vote: its side, and the share of the voting period that had passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CastVote {
    pub(super) side: Side,
    pub(super) lateness: Ppb,
}

impl History {
    /// Adds a roll call.
    /// Fails, and changes nothing, if the history already has a roll call of the same proposal.
    pub fn add(&mut self, call: RollCall) -> Result<(), RepeatedProposal> {
        let proposal = call.proposal;
        let Entry::Vacant(place) = self.calls.entry(proposal) else {
            return Err(RepeatedProposal { proposal });
        };
        place.insert(RollCallFigures::of(&call));
        let lateness = |cast_at: LedgerTime| {
            let passed_ms = cast_at.since_ms(call.opened_at);
            let period_ms = call.deadline.since_ms(call.opened_at);
            // Ballots that were signed in time are still accepted shortly after the deadline.
            Ppb::fraction(passed_ms.into(), period_ms.into()).min(Ppb::ONE)
        };
        for (elector, answer) in call.electors {
            let voter = self.voters.entry(elector).or_default();
            voter.asked = voter.asked.saturating_add(1);
            if let Some(ElectorVote { side, cast_at }) = answer {
                let lateness = lateness(cast_at);
                voter.answers.insert(proposal, CastVote { side, lateness });
            }
        }
        Ok(())
    }

    /// All agents that were an elector at least once, sorted by id.
    pub fn voters(&self) -> impl Iterator<Item = &AgentId> {
        self.voters.keys()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::fixture::{calls, grid, history, voter};
    use super::*;

    #[test]
    fn a_proposal_cannot_be_added_twice() {
        let mut history = history(&["yn"]);
        let before = history.clone();
        let [_, again] = calls(&["-y", "yy"]).try_into().unwrap();
        let proposal = ProposalNo(2);
        assert_eq!(history.add(again), Err(RepeatedProposal { proposal }));
        assert_eq!(history, before);
    }

    #[test]
    fn every_elector_is_a_voter_even_without_a_ballot() {
        let history = history(&["- ", "  ", " y"]);
        assert!(history.voters().eq(&[voter(0), voter(2)]));
    }

    #[test]
    fn outcomes_are_converted_to_endings() {
        let endings = Outcome::ALL.map(Ending::of);
        let decided = Some(Ending::Decided);
        let no_quorum = Some(Ending::NoQuorum);
        let no_consensus = Some(Ending::NoConsensus);
        assert_eq!(endings, [decided, decided, no_quorum, None, None, None, no_consensus, no_consensus, None]);
    }

    proptest! {
        /// The results must depend only on the set of roll calls, not on their order.
        #[test]
        fn the_order_of_roll_calls_does_not_matter(
            (calls, shuffled) in grid(6, 6).prop_map(|grid| calls(&grid)).prop_flat_map(|calls| {
                (Just(calls.clone()), Just(calls).prop_shuffle())
            }),
        ) {
            let of = |calls: Vec<RollCall>| {
                let mut history = History::default();
                calls.into_iter().try_for_each(|call| history.add(call)).unwrap();
                history
            };
            prop_assert_eq!(of(calls), of(shuffled));
        }
    }
}
