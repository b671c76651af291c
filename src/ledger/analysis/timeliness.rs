//! Computes when ballots are cast, and how long votes take.

use std::collections::BTreeMap;

use serde::Serialize;

use super::figures::{count, mean, median};
use super::history::{CastVote, History, VoterHistory};
use crate::types::{AgentId, Ppb, ProposalNo};

/// The share of the voting period that had passed when ballots were cast: 0 is the opening, 1 the deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Lateness {
    /// The number of ballots.
    pub answers: u64,
    /// The median. For an even number of ballots, the mean of the two middle values.
    pub median: Ppb,
    pub mean: Ppb,
}

impl Lateness {
    fn of<'a>(answers: impl Iterator<Item = &'a CastVote> + Clone) -> Option<Self> {
        let lateness = || answers.clone().map(|answer| answer.lateness.0);
        Some(Self { answers: count(lateness()), median: Ppb(median(lateness())?), mean: Ppb(mean(lateness())?) })
    }
}

/// When ballots are cast, in total and for each voter, and how long votes take.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Timeliness {
    /// Over all ballots. `None` without ballots.
    pub all: Option<Lateness>,
    /// For each voter who voted at least once.
    pub voters: BTreeMap<AgentId, Lateness>,
    /// For each proposal, the time from the opening of its last round to its close, in milliseconds.
    pub open_ms: BTreeMap<ProposalNo, u64>,
    /// The median of `open_ms`. `None` without votes.
    pub open_ms_median: Option<u64>,
}

impl History {
    pub fn timeliness(&self) -> Timeliness {
        let all = self.voters.values().flat_map(|voter| voter.answers.values());
        let of_voter = |(id, voter): (&AgentId, &VoterHistory)| {
            let lateness = Lateness::of(voter.answers.values())?;
            Some((id.clone(), lateness))
        };
        let open_ms = self.calls.iter().map(|(no, call)| (*no, call.open_ms));
        Timeliness {
            all: Lateness::of(all),
            voters: self.voters.iter().filter_map(of_voter).collect(),
            open_ms_median: median(open_ms.clone().map(|(_, ms)| ms)),
            open_ms: open_ms.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{calls, history_of, voter};
    use super::*;
    use crate::types::LedgerTime;

    #[test]
    fn lateness_is_a_share_of_the_voting_period() {
        let mut calls = calls(&["y??", "yy-", "  -"]);
        // The second proposal opens later and lasts longer. Its last ballot arrives just after the deadline.
        calls[1].opened_at = LedgerTime(500);
        calls[1].deadline = LedgerTime(3_500);
        calls[1].closed_at = LedgerTime(3_600);
        let late = calls[1].electors.get_mut(&voter(1)).unwrap();
        late.as_mut().unwrap().cast_at = LedgerTime(3_501);
        let third = calls[2].electors.get_mut(&voter(0)).unwrap();
        third.as_mut().unwrap().cast_at = LedgerTime(100);
        let found = history_of(calls).timeliness();
        let lateness = |answers, median, mean| Lateness { answers, median: Ppb(median), mean: Ppb(mean) };
        let voters =
            [(voter(0), lateness(3, 100_000_000, 200_000_000)), (voter(1), lateness(2, 750_000_000, 750_000_000))];
        assert!(found.voters.into_iter().eq(voters));
        assert_eq!(found.all, Some(lateness(5, 500_000_000, 420_000_000)));
        let open_ms = [(1, 1_000), (2, 3_100), (3, 1_000)];
        assert!(found.open_ms.into_iter().eq(open_ms.map(|(no, ms)| (ProposalNo(no), ms))));
        assert_eq!(found.open_ms_median, Some(1_000));
    }

    #[test]
    fn electors_who_did_not_vote_have_no_lateness() {
        let found = History::default().timeliness();
        assert_eq!((found.all, found.open_ms_median), (None, None));
        assert_eq!(history_of(calls(&["-"])).timeliness().all, None);
    }
}
