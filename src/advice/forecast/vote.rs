//! The data of a vote that forecasts use. It says nothing about any single voter.

use super::outcome::{SideHeads, TwoSides};
use crate::numbers::{count, float, rounded};

/// The shares of the period at which forecasts are replayed.
pub(crate) const CHECKPOINTS: [f64; 3] = [0.25, 0.5, 0.75];

/// The state of a vote at some moment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VoteProgress {
    /// The share of the period that has passed.
    pub(crate) share: f64,
    pub(crate) voted: u64,
    pub(crate) electorate_size: u64,
}

/// A vote that ran until its deadline, or until everybody had voted. Its times can have any unit.
#[derive(Clone, Debug)]
pub(crate) struct PastVote {
    pub(crate) opened: u64,
    pub(crate) deadline: u64,
    pub(crate) ended: u64,
    pub(crate) electorate_size: u64,
    pub(crate) quorum: u64,
    pub(crate) turnout: u64,
    /// The share of the period at which each voter arrived, in ascending order. A large vote has a sample.
    pub(crate) arrivals: Vec<f32>,
    /// `None` unless the vote had two sides, equal power and readable ballots.
    pub(crate) sides: Option<PastSides>,
}

#[derive(Clone, Debug)]
pub(crate) struct PastSides {
    pub(crate) rules: TwoSides,
    /// The count at each of the [`CHECKPOINTS`].
    pub(crate) heads: [SideHeads; 3],
    pub(crate) is_approved: bool,
}

impl PastVote {
    pub(super) fn time_at(&self, share: f64) -> u64 {
        self.opened + rounded(float(self.deadline.saturating_sub(self.opened)) * share)
    }

    pub(super) fn voted_at(&self, share: f64) -> u64 {
        let arrived = self.arrivals.partition_point(|it| f64::from(*it) <= share);
        self.turnout * count(arrived) / count(self.arrivals.len()).max(1)
    }

    pub(super) fn progress_at(&self, share: f64) -> VoteProgress {
        VoteProgress { share, voted: self.voted_at(share), electorate_size: self.electorate_size }
    }
}
