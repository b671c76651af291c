//! Counts how often the voters are divided.

use serde::Serialize;

use super::figures::count;
use super::history::{Ending, History};
use crate::types::{Ppb, Ratio};

/// The number of decisions on which the voters were divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Conflicts {
    /// The number of proposals with a quorum.
    pub decisions: u64,
    /// The number of these on which the smaller side was large enough.
    pub divided: u64,
    /// `divided / decisions`; 0 without decisions.
    pub rate: Ppb,
}

impl History {
    /// Counts the proposals with a quorum on which the smaller side had at least the share `minority` of the voters who
    /// took a side.
    pub fn conflicts(&self, minority: Ratio) -> Conflicts {
        let decisions = || {
            let calls = self.calls.values();
            calls.filter(|call| call.ending != Ending::NoQuorum)
        };
        let divided = decisions().filter(|call| {
            let smaller = call.favour.min(call.against);
            let both = call.favour.saturating_add(call.against);
            // If nobody took a side, the smaller side's share is 0.
            minority.is_reached_by(smaller.into(), both.max(1).into())
        });
        let (divided, decisions) = (count(divided), count(decisions()));
        Conflicts { decisions, divided, rate: Ppb::fraction(divided.into(), decisions.into()) }
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{calls, history, history_of};
    use super::*;

    #[test]
    fn a_conflict_needs_a_large_enough_minority() {
        // One against four is a fifth, regardless of abstentions. Without votes there is no smaller side.
        let history = history(&["yyy?", "yny?", "yny?", "ynn?", "yn??", "??? "]);
        let conflicts = |minority| {
            let found = history.conflicts(minority);
            (found.divided, found.decisions, found.rate)
        };
        assert_eq!(conflicts(Ratio::per_mille(200)), (2, 4, Ppb(500_000_000)));
        assert_eq!(conflicts(Ratio::per_mille(201)), (1, 4, Ppb(250_000_000)));
        assert_eq!(conflicts(Ratio::per_mille(1)).0, 2);
        assert_eq!(conflicts(Ratio::per_mille(0)).0, 4);
    }

    #[test]
    fn proposals_without_a_quorum_do_not_count() {
        let mut calls = calls(&["yyy", "nnn"]);
        calls[0].ending = Ending::NoQuorum;
        calls[1].ending = Ending::NoConsensus;
        let found = history_of(calls).conflicts(Ratio::per_mille(200));
        assert_eq!((found.divided, found.decisions), (2, 2));
        let nothing = History::default().conflicts(Ratio::per_mille(200));
        assert_eq!((nothing.decisions, nothing.rate), (0, Ppb(0)));
    }
}
