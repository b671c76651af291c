//! Forecasts whether a vote with two sides and equal power is approved.
//!
//! The remaining ballots follow a beta-binomial distribution with a uniform prior. Each ballot so far counts half,
//! because early voters are not a random sample.

use aegis_answers::advice::Likelihood;
use aegis_ledger::{FrozenTerms, Outcome, Tally};

use crate::numbers::{count, float, rounded};

const BALLOT_WEIGHT: f64 = 0.5;
/// A chance from this on is likely, and one up to its complement is unlikely.
const LIKELY: f64 = 0.8;
/// More remaining ballots than this are drawn in blocks of equal size.
const DRAWS_MAX: u64 = 1_000;

/// The number of voters for, against and abstaining.
pub(crate) type SideHeads = [u64; 3];

/// The rules by which the heads of both sides are judged.
#[derive(Clone, Debug)]
pub(crate) struct TwoSides {
    pub(crate) terms: FrozenTerms,
    pub(crate) round: u32,
}

impl TwoSides {
    fn approves(&self, heads: SideHeads) -> bool {
        let each = self.terms.power_total / u128::from(self.terms.electorate_size.max(1));
        let tally = Tally { heads, power: heads.map(|heads| u128::from(heads) * each), ..Tally::default() };
        tally.supported_outcome(&self.terms.rules(self.round)) == Outcome::Approved
    }

    /// Returns true if `for` has reached the threshold among the ballots so far.
    pub(super) fn is_for_leading(&self, [favour, against, _]: SideHeads) -> bool {
        let threshold = self.terms.threshold;
        favour > against && threshold.is_reached_by(favour.into(), (favour + against).into())
    }

    /// Returns the chance of approval, averaged over the scenarios of the turnout.
    pub(crate) fn chance(&self, heads: SideHeads, turnouts: &[f64]) -> f64 {
        let chances = turnouts.iter().map(|turnout| {
            let remaining = rounded(*turnout).saturating_sub(heads.iter().sum());
            chance_after(heads, remaining, |heads| self.approves(heads))
        });
        chances.sum::<f64>() / float(count(turnouts.len()).max(1))
    }
}

pub(crate) fn likelihood(chance: f64) -> Likelihood {
    match chance {
        chance if chance >= LIKELY => Likelihood::Likely,
        chance if chance <= 1.0 - LIKELY => Likelihood::Unlikely,
        _ => Likelihood::Open,
    }
}

/// Returns the chance of approval after `remaining` more ballots, which abstain as often as those so far.
fn chance_after(heads: SideHeads, remaining: u64, approves: impl Fn(SideHeads) -> bool) -> f64 {
    let [favour, against, abstained] = heads;
    let abstaining = remaining * abstained / (favour + against + abstained + 1);
    let sided = remaining - abstaining;
    let draws = sided.min(DRAWS_MAX);
    let is_enough = |drawn: u64| {
        let more = drawn * sided / draws.max(1);
        approves([favour + more, against + sided - more, abstained + abstaining])
    };
    // More votes for a proposal never harm it, so a binary search finds the number that it needs.
    let (mut needed, mut end) = (0, draws + 1);
    while needed < end {
        let middle = needed.midpoint(end);
        if is_enough(middle) { end = middle } else { needed = middle + 1 }
    }
    let [alpha, beta] = [favour, against].map(|heads| 1.0 + BALLOT_WEIGHT * float(heads));
    beta_binomial_tail(draws, alpha, beta, needed)
}

/// Returns the chance of at least `needed` successes. The terms are computed outwards from the mean, relative to it, so
/// none can overflow.
fn beta_binomial_tail(draws: u64, alpha: f64, beta: f64, needed: u64) -> f64 {
    let n = float(draws);
    let ratio_to_next = |k: f64| (n - k) * (alpha + k) / ((k + 1.0) * (beta + n - k - 1.0));
    let mean = rounded(n * alpha / (alpha + beta));
    let upwards = (mean..draws).scan(1.0, |term, k| {
        *term *= ratio_to_next(float(k));
        Some((k + 1, *term))
    });
    let downwards = (0..mean).rev().scan(1.0, |term, k| {
        *term /= ratio_to_next(float(k));
        Some((k, *term))
    });
    let matters = |(_, term): &(u64, f64)| *term > 1e-12;
    let terms = upwards.take_while(matters).chain(downwards.take_while(matters));
    let (mut tail, mut all) = (0.0, 0.0);
    for (k, term) in terms.chain([(mean, 1.0)]) {
        all += term;
        if k >= needed {
            tail += term;
        }
    }
    tail / all
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Draws from Pólya's urn, one ballot after the other.
    fn by_urn(draws: u64, alpha: f64, beta: f64, needed: u64) -> f64 {
        match (draws, needed) {
            (_, 0) => 1.0,
            (0, _) => 0.0,
            _ => {
                let after_for = by_urn(draws - 1, alpha + 1.0, beta, needed - 1);
                let after_against = by_urn(draws - 1, alpha, beta + 1.0, needed);
                (alpha * after_for + beta * after_against) / (alpha + beta)
            }
        }
    }

    #[test]
    fn the_tail_equals_that_of_an_urn() {
        for (alpha, beta) in [(1.0, 1.0), (4.5, 1.0), (1.5, 30.0)] {
            for draws in 0..10 {
                for needed in 0..=draws + 1 {
                    let tail = beta_binomial_tail(draws, alpha, beta, needed);
                    let expected = by_urn(draws, alpha, beta, needed);
                    assert!((tail - expected).abs() < 1e-9, "{alpha} {beta} {draws}");
                }
            }
        }
    }

    #[test]
    fn large_votes_have_a_chance_between_0_and_1() {
        let majority = |[favour, against, _]: SideHeads| favour > against;
        let chance = |heads| chance_after(heads, 500_000, majority);
        assert!((chance([200_000, 200_000, 9]) - 0.5).abs() < 0.02);
        assert!(chance([220_000, 180_000, 9]) > 0.99);
        assert!(chance([0, 400_000, 0]) < 1e-9);
    }
}
