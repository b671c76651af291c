//! The method of equal shares with amounts in parts per billion of the budget's unit.
//!
//! Shares are rounded down and payments are rounded up, so the budget is never exceeded. Both are rounded once for all
//! ballots that approve the same options, no matter how the caller groups them. An option that needs all of its
//! supporters' money may therefore lack a few billionths, and is not funded then.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use super::{Approvals, Fraction, Funded, FundedOptions};
use crate::count::{OptionNo, OptionSet, Weight};
use crate::types::Ppb;

const ONE_PPB: u128 = Ppb::ONE.0 as u128;

/// Counts the approvals. Apart from the documented rounding, the result is exact for costs and budgets up to 10^15.
pub(super) fn count(costs: &[u64], budget: u64, approvals: &Approvals) -> FundedOptions {
    let budget_ppb = u128::from(budget).saturating_mul(ONE_PPB);
    let mut purses = purses(budget_ppb, approvals);
    let mut prices: BTreeMap<_, _> =
        OptionNo::all(costs.len()).zip(costs.iter().copied().map(RoundedPrice::initial_bound)).collect();
    let mut funded = Vec::new();
    // Supporters only lose money, so prices only rise, and an option's earlier price is a lower bound of its present
    // price. If the least of all bounds is confirmed when it is computed again, it is the least of all prices, and the
    // others need not be computed.
    while let Some((option, bound)) = least(&prices) {
        match bound.next_bound(option, &purses) {
            Some(price) if price != bound => {
                prices.insert(option, price);
            }
            Some(price) => {
                prices.remove(&option);
                funded.push(price.collect(option, &mut purses));
            }
            None => {
                prices.remove(&option);
            }
        }
    }
    FundedOptions::of(funded, budget)
}

/// Returns the option with the least price; the first one if there are several.
fn least(prices: &BTreeMap<OptionNo, RoundedPrice>) -> Option<(OptionNo, RoundedPrice)> {
    let least = prices.iter().min_by(|(_, a), (_, b)| a.compare(b));
    least.map(|(option, price)| (*option, *price))
}

/// All ballots that approve the same options, and what is left of their share.
struct RoundedPurse {
    approved: OptionSet,
    weight: Weight,
    left_ppb: u128,
}

fn purses(budget_ppb: u128, approvals: &Approvals) -> Vec<RoundedPurse> {
    let cast = super::power_cast(approvals);
    let purse = |(approved, weight): (&OptionSet, &Weight)| RoundedPurse {
        approved: *approved,
        weight: *weight,
        left_ppb: portion(budget_ppb, weight.power, cast).0,
    };
    approvals.iter().map(purse).collect()
}

/// The price of an option for its supporters: `owed_ppb / power` for each part of power.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RoundedPrice {
    cost: u64,
    owed_ppb: u128,
    power: u128,
}

impl RoundedPrice {
    /// The lower bound with which the search for a price begins.
    const fn initial_bound(cost: u64) -> Self {
        Self { cost, owed_ppb: 0, power: 1 }
    }

    /// Returns a higher lower bound, or the same one if it is the price. Returns `None` if the supporters cannot pay
    /// the cost.
    ///
    /// Supporters with less money than this price asks pay all that they have, and the others share the rest. Some of
    /// these may not have enough money either, so the next bound can be higher again. This is Newton's method on a
    /// concave function, the sum that a price raises. The bound never exceeds the price, and the missing amount times
    /// the power that shares it falls to a quarter or less with each step.
    fn next_bound(self, option: OptionNo, purses: &[RoundedPurse]) -> Option<Self> {
        let cost_ppb = u128::from(self.cost).saturating_mul(ONE_PPB);
        let (mut left_ppb, mut given_ppb, mut power) = (0_u128, 0_u128, 0_u128);
        for purse in purses.iter().filter(|p| p.approved.contains(option)) {
            left_ppb = left_ppb.saturating_add(purse.left_ppb);
            if self.exceeds(purse) {
                given_ppb = given_ppb.saturating_add(purse.left_ppb);
            } else {
                power = power.saturating_add(purse.weight.power);
            }
        }
        (power > 0 && left_ppb >= cost_ppb).then_some(Self {
            cost: self.cost,
            owed_ppb: cost_ppb.saturating_sub(given_ppb),
            power,
        })
    }

    fn exceeds(&self, purse: &RoundedPurse) -> bool {
        product(self.owed_ppb, purse.weight.power) > product(purse.left_ppb, self.power)
    }

    /// Takes the price from the option's supporters.
    fn collect(self, option: OptionNo, purses: &mut [RoundedPurse]) -> Funded {
        let mut supporters = Weight::default();
        let mut paid_ppb = 0_u128;
        for purse in purses.iter_mut().filter(|p| p.approved.contains(option)) {
            let (whole, rest) = portion(self.owed_ppb, purse.weight.power, self.power);
            let asked = whole.saturating_add(u128::from(rest > 0));
            let payment = asked.min(purse.left_ppb);
            purse.left_ppb = purse.left_ppb.saturating_sub(payment);
            paid_ppb = paid_ppb.saturating_add(payment);
            supporters.add(purse.weight);
        }
        Funded { option, rho: Fraction::of(self.rho()), supporters, paid_ppb }
    }

    /// Returns the price for each unit of the cost, as a fraction. Money and power are both in parts per billion, which
    /// cancel out. For an option without a cost it is 0.
    fn rho(&self) -> (u128, u128) {
        let divisor = self.power.saturating_mul(u128::from(self.cost.max(1)));
        (self.owed_ppb, divisor)
    }

    fn compare(&self, other: &Self) -> Ordering {
        let ((a, whole_a), (b, whole_b)) = (self.rho(), other.rho());
        product(a, whole_b).cmp(&product(b, whole_a))
    }
}

/// Returns the full 256-bit product, high half first, so products can be compared.
fn product(a: u128, b: u128) -> (u128, u128) {
    let (low, high) = a.carrying_mul(b, 0);
    (high, low)
}

/// Returns `amount_ppb * power / whole` and the remainder; 0 if `whole` is 0.
///
/// The product can reach 10^45, which does not fit in 128 bits, so units and billionths are divided one after the
/// other, as in long division. With up to 10^15 units and a power of up to 10^21, no intermediate result exceeds 10^36.
/// Only the quotient can overflow, if `power` exceeds `whole`. It saturates then, and is more than any voter has.
pub(in crate::count) fn portion(amount_ppb: u128, power: u128, whole: u128) -> (u128, u128) {
    let divided = |dividend: u128| {
        let quotient = dividend.checked_div(whole).unwrap_or(0);
        (quotient, dividend.checked_rem(whole).unwrap_or(0))
    };
    let (units, billionths) = (amount_ppb / ONE_PPB, amount_ppb % ONE_PPB);
    let (high, carried) = divided(units.saturating_mul(power));
    let carried = carried.saturating_mul(ONE_PPB);
    let (low, rest) = divided(carried.saturating_add(billionths.saturating_mul(power)));
    (high.saturating_mul(ONE_PPB).saturating_add(low), rest)
}
