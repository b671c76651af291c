//! Forecasts of turnout and outcome, and their replay on past votes.
//!
//! No method wins on all real data. So each forecast is replayed on the last votes of a space, next to a simple
//! baseline, and is shown only if it has done better.

pub(crate) mod outcome;
#[cfg(test)]
mod tests;
pub(crate) mod turnout;
mod vote;

use aegis_answers::Decimal;
use aegis_answers::advice::{ForecastQuality, ForecastScore};
use aegis_ledger::Ppb;

use crate::numbers::{chance, float, rounded};
use turnout::TurnoutScenarios;
pub(crate) use vote::{CHECKPOINTS, PastSides, PastVote, VoteProgress};

/// A forecast uses this many earlier votes, at least and at most.
const EARLIER_MIN: usize = 10;
pub(crate) const EARLIER_MAX: usize = 20;
/// The number of votes on which a node replays its forecasts.
pub(crate) const REPLAYED: usize = 50;

/// Returns the last votes that had ended at `time`, or `None` if there are too few. `votes` are sorted by their end,
/// newest first.
pub(crate) fn ended_before<'v>(votes: &[&'v PastVote], time: u64) -> Option<Vec<&'v PastVote>> {
    let ended: Vec<_> = votes.iter().filter(|vote| vote.ended <= time).take(EARLIER_MAX).copied().collect();
    (ended.len() >= EARLIER_MIN).then_some(ended)
}

/// Replays the forecasts on the first `replayed` votes, at a quarter, half and three quarters of their periods. `votes`
/// are sorted by their end, newest first. `quorum` returns the quorum of a vote, given the earlier ones.
pub(crate) fn replay(
    votes: &[&PastVote],
    replayed: usize,
    quorum: impl Fn(&PastVote, &[&PastVote]) -> u64,
) -> ForecastQuality {
    let (mut of_quorum, mut of_outcome) = (BrierSums::default(), BrierSums::default());
    for vote in votes.iter().take(replayed) {
        for (checkpoint, share) in CHECKPOINTS.into_iter().enumerate() {
            let time = vote.time_at(share);
            let Some(earlier) = ended_before(votes, time).filter(|_| time < vote.ended) else {
                continue;
            };
            let (now, quorum) = (vote.progress_at(share), quorum(vote, &earlier));
            let turnouts = TurnoutScenarios::new(now, &earlier);
            // A vote that has its quorum needs no forecast of it.
            if now.voted < quorum {
                let baseline = turnout::baseline(share, quorum, &earlier);
                of_quorum.add(turnouts.chance_of(quorum), baseline, vote.turnout >= quorum);
            }
            if let Some(sides) = vote.sides.as_ref().filter(|_| now.voted > 0) {
                let model = sides.rules.chance(sides.heads[checkpoint], &turnouts.0);
                let baseline = leader_baseline(sides, checkpoint, &earlier);
                of_outcome.add(model, baseline, sides.is_approved);
            }
        }
    }
    ForecastQuality { quorum: of_quorum.score(), outcome: of_outcome.score() }
}

/// Returns the chance of approval if the leading side wins as often as it did before.
fn leader_baseline(vote: &PastSides, checkpoint: usize, earlier: &[&PastVote]) -> f64 {
    let is_for_leading = |it: &PastSides| it.rules.is_for_leading(it.heads[checkpoint]);
    let earlier = earlier.iter().filter_map(|vote| vote.sides.as_ref());
    let begun = earlier.filter(|it| it.heads[checkpoint] != [0; 3]);
    let won = begun.clone().filter(|it| is_for_leading(it) == it.is_approved);
    let leader_wins = chance(won.count(), begun.count());
    if is_for_leading(vote) { leader_wins } else { 1.0 - leader_wins }
}

/// The sums of the squared errors of a model and its baseline.
#[derive(Default)]
struct BrierSums {
    forecasts: u64,
    model: f64,
    baseline: f64,
}

impl BrierSums {
    fn add(&mut self, model: f64, baseline: f64, has_happened: bool) {
        let truth = f64::from(u8::from(has_happened));
        self.forecasts += 1;
        self.model += (model - truth).powi(2);
        self.baseline += (baseline - truth).powi(2);
    }

    /// Returns the means, with four decimals.
    fn score(&self) -> ForecastScore {
        let mean = |sum: f64| sum / float(self.forecasts.max(1));
        let decimal = |sum| Decimal(Ppb(rounded(mean(sum) * 1e4) * 100_000));
        ForecastScore { forecasts: self.forecasts, brier: decimal(self.model), baseline_brier: decimal(self.baseline) }
    }
}
