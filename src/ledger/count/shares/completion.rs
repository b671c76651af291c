//! Completes the method of equal shares by raising the shares ("add1" in Faliszewski and others, "Participatory
//! Budgeting: Data, Tools, and Analysis", 2023).
//!
//! The count is repeated with one more unit of money for each ballot, until no further option fits into the budget, or
//! until the next count would exceed it. The author of a proposal chooses the amounts, so that could take any number of
//! counts. Therefore a binary search takes over after a fixed amount of work.

use serde::{Deserialize, Serialize};

use super::{Approvals, FundedOptions, approvals, exact, rounded};
use crate::count::{OptionNo, OptionSet, Weight};

/// The greatest number of times that the shares are raised by one unit.
const STEPS_MAX: u64 = 2_048;
/// The steps times the size of the election, for elections that are too large for [`STEPS_MAX`] steps.
const WORK_MAX: u64 = 1 << 26;
/// The greatest size of an election times its options that is counted exactly.
const EXACT_WORK_MAX: u64 = 1 << 15;
/// The greatest amount that is shared. Rounded counts cannot overflow up to this amount.
const SHARED_MAX: u64 = 100_000_000_000_000_000;

/// The raise with which a count was completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Completion {
    /// The units of money that were added for each ballot.
    pub added: u64,
    /// The raised budget, which was divided among the ballots.
    pub budget: u64,
}

/// Like [`shares`](super::shares()), but raises the shares to spend more of the budget.
pub fn shares_completed<'a>(
    costs: &[u64],
    budget: u64,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
) -> FundedOptions {
    let election = BudgetElection::new(costs, budget, approvals(ballots));
    let mut best = election.count(Completion { added: 0, budget });
    if election.is_exhaustive(&best) {
        return best;
    }
    let steps = WORK_MAX.checked_div(election.size).unwrap_or(0);
    let share = budget.div_ceil(election.ballots.max(1)).max(1);
    let mut low = 0_u64;
    // The least raise so far that ends the search, with its result unless that exceeds the budget.
    let mut end: Option<(u64, Option<FundedOptions>)> = None;
    loop {
        let added = match &end {
            None if low < steps.min(STEPS_MAX) => low.saturating_add(1),
            None => low.saturating_mul(2).saturating_add(share),
            Some((high, _)) if high.saturating_sub(low) > 1 => low.midpoint(*high),
            Some(_) => return end.and_then(|(_, result)| result).unwrap_or(best),
        };
        match election.count_within_budget(added) {
            Some(result) if !election.is_exhaustive(&result) => (low, best) = (added, result),
            result => end = Some((added, result)),
        }
    }
}

struct BudgetElection<'c> {
    costs: &'c [u64],
    budget: u64,
    approvals: Approvals,
    ballots: u64,
    /// The options that a ballot with power approves.
    supported: OptionSet,
    /// (purses + options) × options, which is about the work of a rounded count.
    size: u64,
    is_exact: bool,
}

impl<'c> BudgetElection<'c> {
    fn new(costs: &'c [u64], budget: u64, approvals: Approvals) -> Self {
        let (mut cast, mut supported) = (Weight::default(), OptionSet::EMPTY);
        for (approved, weight) in &approvals {
            cast.add(*weight);
            if weight.power > 0 {
                supported = supported.union(*approved);
            }
        }
        let [purses, options] = [approvals.len(), costs.len()].map(|len| u64::try_from(len).unwrap_or(u64::MAX));
        let size = purses.saturating_add(options).saturating_mul(options);
        Self {
            costs,
            budget,
            approvals,
            ballots: cast.heads,
            supported,
            size,
            is_exact: size.saturating_mul(options) <= EXACT_WORK_MAX,
        }
    }

    fn count(&self, completion: Completion) -> FundedOptions {
        let counted = if self.is_exact {
            exact::count(self.costs, completion.budget, &self.approvals)
        } else {
            rounded::count(self.costs, completion.budget, &self.approvals)
        };
        FundedOptions {
            completion: Some(completion),
            exact: Some(self.is_exact),
            ..FundedOptions::of(counted.funded, self.budget)
        }
    }

    fn count_within_budget(&self, added: u64) -> Option<FundedOptions> {
        let raise = added.checked_mul(self.ballots.max(1))?;
        let budget = self.budget.checked_add(raise)?;
        let result = (budget <= SHARED_MAX).then(|| self.count(Completion { added, budget }))?;
        self.left_by(&result).map(|_| result)
    }

    /// Returns the rest of the budget, or `None` if the funded options exceed it.
    fn left_by(&self, result: &FundedOptions) -> Option<u64> {
        let funded = result.funded.iter();
        let mut costs = funded.filter_map(|funded| self.costs.get(funded.option.index()));
        costs.try_fold(self.budget, |left, cost| left.checked_sub(*cost))
    }

    /// Returns true if no further option with supporters fits into the budget.
    fn is_exhaustive(&self, result: &FundedOptions) -> bool {
        let left = self.left_by(result).unwrap_or(0);
        let funded = result.funded.iter().map(|funded| funded.option).collect();
        let others = self.supported.without(funded).options();
        others.filter_map(|option| self.costs.get(option.index())).all(|cost| *cost > left)
    }
}
