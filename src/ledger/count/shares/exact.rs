//! The method of equal shares without rounding.
//!
//! All ballots begin with the same amount of money for each unit of power, and all supporters of an option pay the same
//! for each unit. So ballots that approve the same options always have the same amount left for each unit of power.
//! This amount is stored as a number of equal parts of a unit of money. If a price is not a whole number of parts, all
//! parts are divided into smaller ones.

#![expect(
    clippy::arithmetic_side_effects,
    reason = "numbers of any length do not overflow, nobody pays more than is left, and nothing is divided \
              by a power of zero"
)]

use std::cmp::Ordering;
use std::collections::BTreeMap;

use num_bigint::BigUint;
use num_integer::Integer as _;

use super::{Approvals, Fraction, Funded, FundedOptions};
use crate::count::{OptionNo, OptionSet, Weight};
use crate::types::Ppb;

pub(super) fn count(costs: &[u64], budget: u64, approvals: &Approvals) -> FundedOptions {
    let mut purses = Purses::new(budget, approvals);
    let mut prices: BTreeMap<_, _> =
        OptionNo::all(costs.len()).zip(costs.iter().copied().map(ExactPrice::initial_bound)).collect();
    let mut funded = Vec::new();
    // Prices only rise, as in the rounded version, so a lower bound that is confirmed is the least price.
    while let Some((option, bound)) = least(&prices) {
        match purses.next_bound(option, &bound) {
            Some(price) if price.compare(&bound).is_gt() => {
                prices.insert(option, price);
            }
            Some(price) => {
                prices.remove(&option);
                funded.push(purses.collect(option, &price));
            }
            None => {
                prices.remove(&option);
            }
        }
    }
    FundedOptions::of(funded, budget)
}

/// Returns the option with the least price; the first one if there are several.
fn least(prices: &BTreeMap<OptionNo, ExactPrice>) -> Option<(OptionNo, ExactPrice)> {
    let least = prices.iter().min_by(|(_, a), (_, b)| a.compare(b));
    least.map(|(option, price)| (*option, price.clone()))
}

/// The price of an option for its supporters: `owed / divisor` units of money for each part of power.
#[derive(Clone)]
struct ExactPrice {
    cost: u64,
    owed: BigUint,
    divisor: BigUint,
}

impl ExactPrice {
    /// The lower bound with which the search for a price begins.
    fn initial_bound(cost: u64) -> Self {
        Self { cost, owed: BigUint::ZERO, divisor: BigUint::from(1_u8) }
    }

    /// Compares what supporters pay for each unit of the cost. For an option without a cost this is 0.
    fn compare(&self, other: &Self) -> Ordering {
        let per_unit = |price: &Self| &price.divisor * price.cost.max(1);
        (&self.owed * per_unit(other)).cmp(&(&other.owed * per_unit(self)))
    }
}

/// All ballots that approve the same options.
struct ExactPurse {
    approved: OptionSet,
    weight: Weight,
    /// What is left for each part of power, in parts of a unit of money.
    left: BigUint,
}

struct Purses {
    all: Vec<ExactPurse>,
    /// The number of parts in a unit of money.
    parts: BigUint,
}

impl Purses {
    fn new(budget: u64, approvals: &Approvals) -> Self {
        let purse = |(approved, weight): (&OptionSet, &Weight)| ExactPurse {
            approved: *approved,
            weight: *weight,
            left: budget.into(),
        };
        Self { all: approvals.iter().map(purse).collect(), parts: super::power_cast(approvals).max(1).into() }
    }

    /// Returns a higher lower bound of an option's price, or the same one if it is the price. Returns `None` if the
    /// supporters cannot pay the cost. As in the rounded version, this is a step of Newton's method: supporters with
    /// less money than the bound pay all that they have, and the others share the rest.
    fn next_bound(&self, option: OptionNo, bound: &ExactPrice) -> Option<ExactPrice> {
        let (asked, rest) = (&bound.owed * &self.parts).div_rem(&bound.divisor);
        let exceeds = |left: &BigUint| match asked.cmp(left) {
            Ordering::Equal => rest > BigUint::ZERO,
            Ordering::Greater => true,
            Ordering::Less => false,
        };
        let (mut given, mut power) = (BigUint::ZERO, 0_u128);
        for purse in self.all.iter().filter(|p| p.approved.contains(option)) {
            if !exceeds(&purse.left) {
                power = power.saturating_add(purse.weight.power);
            } else if purse.left > BigUint::ZERO {
                given += &purse.left * purse.weight.power;
            }
        }
        (power > 0).then(|| ExactPrice {
            cost: bound.cost,
            owed: &self.parts * bound.cost - given,
            divisor: &self.parts * power,
        })
    }

    /// Takes the price from the option's supporters.
    fn collect(&mut self, option: OptionNo, price: &ExactPrice) -> Funded {
        let (owed, divisor) = (&price.owed * &self.parts, &price.divisor);
        let common = owed.gcd(divisor);
        let (asked, finer) = (owed / &common, divisor / common);
        self.parts *= &finer;
        let mut supporters = Weight::default();
        for purse in &mut self.all {
            purse.left *= &finer;
            if purse.approved.contains(option) {
                purse.left -= asked.clone().min(purse.left.clone());
                supporters.add(purse.weight);
            }
        }
        let one = u128::from(Ppb::ONE.0);
        Funded {
            option,
            rho: Fraction::of((&price.owed * one, &price.divisor * price.cost.max(1))),
            supporters,
            paid_ppb: u128::from(price.cost).saturating_mul(one),
        }
    }
}
