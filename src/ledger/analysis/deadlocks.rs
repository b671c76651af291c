//! Finds out which votes stall, and which voters oppose each other in them.

use std::cmp::Reverse;

use serde::Serialize;

use super::figures::count;
use super::history::{Ending, History, RollCallFigures};
use super::panel::Panel;
use crate::types::AgentId;

/// The maximum number of pairs of opponents in a result.
pub const OPPOSITIONS_MAX: usize = 10;

/// The proposals on which voting stalled. Each is counted in one category.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Deadlocks {
    /// The number of proposals without a quorum.
    pub no_quorum: u64,
    /// The number of proposals with a quorum but without a majority.
    pub no_consensus: u64,
    /// The number of proposals that were decided, but only after more than one round.
    pub several_rounds: u64,
    /// The pairs of voters who opposed each other most often on these proposals, at most [`OPPOSITIONS_MAX`].
    pub oppositions: Vec<Opposition>,
}

/// Two voters who took different sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Opposition {
    /// The two voters, sorted by id.
    pub voters: [AgentId; 2],
    /// The number of proposals on which they took different sides.
    pub opposed: u32,
    /// The number of proposals on which both took a side.
    pub shared: u32,
}

/// The reason why a vote counts as a deadlock.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Deadlock {
    NoQuorum,
    NoConsensus,
    SeveralRounds,
}

impl Deadlock {
    const fn of(call: &RollCallFigures) -> Option<Self> {
        match call.ending {
            Ending::NoQuorum => Some(Self::NoQuorum),
            Ending::NoConsensus => Some(Self::NoConsensus),
            Ending::Decided if call.rounds > 1 => Some(Self::SeveralRounds),
            Ending::Decided => None,
        }
    }
}

impl History {
    /// Returns the deadlocks, and the opponents among the voters of the panel.
    pub fn deadlocks(&self, panel: &Panel) -> Deadlocks {
        let of = |kind| {
            let calls = self.calls.values();
            count(calls.filter(|call| Deadlock::of(call) == Some(kind)))
        };
        Deadlocks {
            no_quorum: of(Deadlock::NoQuorum),
            no_consensus: of(Deadlock::NoConsensus),
            several_rounds: of(Deadlock::SeveralRounds),
            oppositions: self.oppositions(panel),
        }
    }

    fn oppositions(&self, panel: &Panel) -> Vec<Opposition> {
        let agreement = panel.agreement_on(|proposal| {
            let call = self.calls.get(&proposal);
            call.is_some_and(|call| Deadlock::of(call).is_some())
        });
        let mut oppositions = Vec::new();
        for (index, (one, row)) in agreement.voters().iter().zip(agreement.rows()).enumerate() {
            for (other, accord) in agreement.voters().iter().zip(row).skip(index) {
                let opposed = accord.shared.saturating_sub(accord.same);
                if opposed > 0 {
                    oppositions.push((Reverse(opposed), [one, other], accord.shared));
                }
            }
        }
        oppositions.sort_unstable();
        let most = oppositions.into_iter().take(OPPOSITIONS_MAX);
        most.map(|(Reverse(opposed), voters, shared)| Opposition {
            voters: voters.map(AgentId::clone),
            opposed,
            shared,
        })
        .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{calls, everyone, history_of, voter};
    use super::*;

    #[test]
    fn each_deadlock_is_counted_once() {
        // One row for each voter, one column for each proposal (see `fixture`).
        let mut calls = calls(&["yyyyyy", "nnnn?y", "yynnyn", "ynyyyy"]);
        let endings = [
            (Ending::NoQuorum, 3),
            (Ending::NoConsensus, 5),
            (Ending::NoConsensus, 1),
            (Ending::Decided, 2),
            (Ending::Decided, 2),
            (Ending::Decided, 1),
        ];
        for (call, (ending, rounds)) in calls.iter_mut().zip(endings) {
            (call.ending, call.rounds) = (ending, rounds);
        }
        let history = history_of(calls);
        let found = history.deadlocks(&everyone(&history));
        assert_eq!((found.no_quorum, found.no_consensus, found.several_rounds), (1, 2, 2));
        // The last proposal was no deadlock, so the sides taken on it do not count.
        let oppositions: Vec<_> =
            found.oppositions.into_iter().map(|found| (found.voters, found.opposed, found.shared)).collect();
        let expected = [([0, 1], 4, 4), ([1, 3], 3, 4), ([2, 3], 3, 5), ([0, 2], 2, 5), ([1, 2], 2, 4), ([0, 3], 1, 5)];
        assert_eq!(oppositions, expected.map(|(pair, opposed, shared)| (pair.map(voter), opposed, shared)));
    }

    #[test]
    fn only_the_most_frequent_opponents_are_listed() {
        let mut calls = calls(&["y", "y", "y", "y", "n", "n", "n", "n"]);
        calls[0].ending = Ending::NoConsensus;
        let history = history_of(calls);
        let oppositions = history.deadlocks(&everyone(&history)).oppositions;
        assert_eq!(oppositions.len(), OPPOSITIONS_MAX);
        assert_eq!(oppositions[0].voters, [0, 4].map(voter));
        assert_eq!(oppositions[9].voters, [2, 5].map(voter));
    }
}
