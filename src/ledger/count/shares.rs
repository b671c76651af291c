//! Budgets: the method of equal shares with cost utilities (Peters, Pierczyński and Skowron, "Proportional
//! Participatory Budgeting with Additive Utilities", 2021). Shares depend on voting power.
//!
//! The budget is divided among the ballots in proportion to their power, and an option is paid only by its supporters.
//! Each pays in proportion to its power, or all that it has left. `rho` is what a supporter with a power of one pays
//! for each unit of the option's cost. The option with the least `rho` is funded, then the next, until the supporters
//! of no option can pay for it. The rest of the budget is not spent, unless the count is
//! [completed](shares_completed).
//!
//! Amounts are exact fractions, which become longer with each funded option. For elections larger than [`EXACT_MAX`]
//! this would take too long, so amounts are rounded to billionths there. The same holds for proposals that opened at
//! level 1 ([`shares_rounded`]).

mod completion;
mod exact;
mod rounded;

use std::collections::{BTreeMap, BTreeSet};

use num_bigint::BigUint;
use num_integer::Integer as _;
use serde::{Deserialize, Serialize};

use super::{OptionNo, OptionSet, Weight};
use crate::types::Ppb;
pub use completion::{Completion, shares_completed};
#[cfg(test)]
pub(super) use rounded::portion;

/// The greatest number of different ballots times options that is counted exactly. Ballots are different if they
/// approve different options.
pub const EXACT_MAX: usize = 1 << 18;

/// The funded options, and the rest of the budget.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FundedOptions {
    /// Absent unless the count was [completed](shares_completed).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub completion: Option<Completion>,
    /// Whether all amounts are exact. Absent for proposals that opened at level 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exact: Option<bool>,
    /// The funded options, in the order in which they were chosen.
    pub funded: Vec<Funded>,
    /// The part of the budget that was not spent, in parts per billion of the budget's unit.
    pub left_ppb: u128,
}

/// A funded option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Funded {
    pub option: OptionNo,
    /// What a supporter with a power of one paid for each unit of the cost. Supporters with less money paid all that
    /// they had.
    pub rho: Fraction,
    /// All ballots that approve the option, including those that had no money left.
    pub supporters: Weight,
    /// What the supporters paid in total, in parts per billion of the budget's unit. It is the cost, and more if
    /// payments were rounded up.
    pub paid_ppb: u128,
}

/// A fraction in lowest terms. The numbers can have any length, and are strings in JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fraction {
    #[serde(with = "text")]
    pub numerator: BigUint,
    /// Never zero.
    #[serde(with = "text")]
    pub denominator: BigUint,
}

/// The weight of all ballots that approve the same options.
type Approvals = BTreeMap<OptionSet, Weight>;

impl FundedOptions {
    /// Computes what the funded options leave of the budget.
    fn of(funded: Vec<Funded>, budget: u64) -> Self {
        let budget_ppb = u128::from(budget).saturating_mul(u128::from(Ppb::ONE.0));
        let left_ppb = funded.iter().fold(budget_ppb, |left, funded| left.saturating_sub(funded.paid_ppb));
        Self { completion: None, exact: None, funded, left_ppb }
    }

    pub fn winners(&self) -> BTreeSet<OptionNo> {
        self.funded.iter().map(|funded| funded.option).collect()
    }
}

/// Counts approvals and funds options. Each ballot lists the options that it approves.
pub fn shares<'a>(
    costs: &[u64],
    budget: u64,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
) -> FundedOptions {
    let approvals = approvals(ballots);
    let is_exact = approvals.len().saturating_mul(costs.len()) <= EXACT_MAX;
    let counted =
        if is_exact { exact::count(costs, budget, &approvals) } else { rounded::count(costs, budget, &approvals) };
    FundedOptions { exact: Some(is_exact), ..counted }
}

/// Like [`shares`], but always rounds amounts to billionths.
pub fn shares_rounded<'a>(
    costs: &[u64],
    budget: u64,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
) -> FundedOptions {
    rounded::count(costs, budget, &approvals(ballots))
}

fn approvals<'a>(ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>) -> Approvals {
    let mut approvals = Approvals::new();
    for (approved, weight) in ballots {
        let approved = approved.iter().copied().collect();
        approvals.entry(approved).or_default().add(weight);
    }
    approvals
}

fn power_cast(approvals: &Approvals) -> u128 {
    let powers = approvals.values().map(|weight| weight.power);
    powers.fold(0, u128::saturating_add)
}

impl Fraction {
    /// Creates a fraction. The denominator must not be zero.
    fn of((numerator, denominator): (impl Into<BigUint>, impl Into<BigUint>)) -> Self {
        let (numerator, denominator) = (numerator.into(), denominator.into());
        let divisor = numerator.gcd(&denominator);
        Self { numerator: numerator.div_floor(&divisor), denominator: denominator.div_floor(&divisor) }
    }
}

mod text {
    use aegis_crypto::json;
    use num_bigint::BigUint;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(number: &BigUint, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(number)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<BigUint, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}
