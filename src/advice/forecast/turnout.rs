//! Forecasts the final turnout of a vote from the way in which earlier votes went on.

use aegis_answers::advice::TurnoutForecast;

use super::vote::{PastVote, VoteProgress};
use crate::numbers::{chance, count, float, rounded};

/// The final turnouts that a vote would have if it went on like each of the earlier ones, in ascending order.
pub(crate) struct TurnoutScenarios(pub(crate) Vec<f64>);

impl TurnoutScenarios {
    /// A vote that is ahead of an earlier one also gets more late voters, but less than in proportion.
    pub(crate) fn new(now: VoteProgress, earlier: &[&PastVote]) -> Self {
        let voted = float(now.voted);
        let turnout = |vote: &&PastVote| {
            let early = float(vote.voted_at(now.share));
            let late = float(vote.turnout) - early;
            let turnout = voted + late * ((voted + 1.0) / (early + 1.0)).sqrt();
            turnout.min(float(now.electorate_size))
        };
        let mut turnouts: Vec<f64> = earlier.iter().map(turnout).collect();
        turnouts.sort_by(f64::total_cmp);
        Self(turnouts)
    }

    fn reaching(&self, quorum: u64) -> usize {
        self.0.iter().filter(|it| **it >= float(quorum)).count()
    }

    pub(super) fn chance_of(&self, quorum: u64) -> f64 {
        chance(self.reaching(quorum), self.0.len())
    }

    /// Returns `None` if there are no scenarios.
    pub(crate) fn forecast(&self, quorum: u64) -> Option<TurnoutForecast> {
        // A new vote falls into each of the n + 1 gaps between n scenarios equally often.
        let outside = ((self.0.len() + 1) / 10).saturating_sub(1);
        Some(TurnoutForecast {
            low: rounded(self.0.get(outside)?.floor()),
            high: rounded(self.0.iter().nth_back(outside)?.ceil()),
            scenarios: count(self.0.len()),
            reaching_quorum: count(self.reaching(quorum)),
        })
    }
}

/// The baseline is how often earlier votes recovered from being below this quorum.
pub(super) fn baseline(share: f64, quorum: u64, earlier: &[&PastVote]) -> f64 {
    let below = earlier.iter().filter(|vote| vote.voted_at(share) < quorum);
    let recovered = below.clone().filter(|vote| vote.turnout >= quorum);
    chance(recovered.count(), below.count())
}
