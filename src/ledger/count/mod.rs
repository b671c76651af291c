//! The voting methods for more than two options.
//!
//! | function | content of a ballot | winner |
//! | --- | --- | --- |
//! | [`plurality`] | one option | the option with the greatest power |
//! | [`approval`] | any number of options | the option with the greatest power |
//! | [`quadratic`] | credits for options | the option with the greatest strength |
//! | [`runoff()`] | a ranking of some options | the option with more than half of the remaining power |
//! | [`schulze()`] | a ranking of some options, which can be equal | the option with the strongest paths |
//! | [`stv()`] | a ranking of some options | the options that reach the quota, or remain for the last seats |
//! | [`shares()`] | any number of options | all options that their supporters can pay for |
//! | [`greedy()`] | any number of options, or points | the options with the most votes, as far as the budget goes |
//!
//! Each function is pure, and returns data with which people can follow the count by hand. The caller can group
//! identical ballots; neither the grouping nor the order changes the result. A ballot contains each option at most
//! once, which is checked when it is accepted. Unknown options are ignored. If no ballot with power names an option,
//! there is no winner.
//!
//! Sums and comparisons are exact for a million electors with a power of 10^15 parts per billion each, and saturate far
//! above that. [`strength_ppb`] and [`shares()`] document what they round.

mod greedy;
mod runoff;
mod schulze;
mod shares;
mod stv;
#[cfg(test)]
mod tests;
mod totals;
mod winners;

use serde::{Deserialize, Serialize};

pub use crate::types::choice::{OPTIONS_MAX, OptionNo};
pub use crate::types::counting::TieRule;
pub use greedy::{GreedyRule, greedy};
pub use runoff::{BrokenTie, Elimination, Runoff, RunoffRound, TiedRunoff, Transfers, runoff, runoff_winners};
pub use schulze::{Preferences, Schulze, SchulzeOrder, schulze, schulze_by_support, schulze_seats};
pub use shares::{Completion, EXACT_MAX, Fraction, Funded, FundedOptions, shares, shares_completed, shares_rounded};
pub use stv::{Stage, StageTie, StageTransfer, Stv, TransferKind, stv};
pub use totals::{SeatTotals, Totals, approval, plurality, quadratic, strength_ppb};
pub use winners::Winners;

/// The number and the total power of identical ballots, or of the ballots for an option.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Weight {
    /// The number of ballots.
    pub heads: u64,
    /// The total power of these ballots, in parts per billion.
    pub power: u128,
}

impl Weight {
    const fn add(&mut self, other: Self) {
        self.heads = self.heads.saturating_add(other.heads);
        self.power = self.power.saturating_add(other.power);
    }
}

/// A set of options, with one bit for each option number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct OptionSet(u64);

impl OptionSet {
    const EMPTY: Self = Self(0);

    fn contains(self, option: OptionNo) -> bool {
        self.0 & option.bit() != 0
    }

    const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Iterates over the options in the order of their ids.
    fn options(self) -> impl Iterator<Item = OptionNo> {
        OptionNo::all(OPTIONS_MAX).filter(move |option| self.contains(*option))
    }
}

impl FromIterator<OptionNo> for OptionSet {
    fn from_iter<I: IntoIterator<Item = OptionNo>>(options: I) -> Self {
        let bits = options.into_iter().map(OptionNo::bit);
        Self(bits.fold(0, |set, bit| set | bit))
    }
}
