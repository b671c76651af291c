//! The methods that add up votes: plurality, approval and quadratic voting.

use serde::{Deserialize, Serialize};

use super::winners::by_power;
use super::{OptionNo, Weight, Winners};

/// The total of each option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    /// The ballots for each option, by option number. For [`quadratic`], `power` is the strength, and `heads` is the
    /// number of ballots that gave the option at least one credit.
    pub options: Vec<Weight>,
    /// The options with the greatest power, sorted by id. Several options are a tie. Empty if no option has any power.
    pub leaders: Vec<OptionNo>,
}

/// The total of each option, in a result that has no single winner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatTotals {
    pub options: Vec<Weight>,
}

impl From<Totals> for SeatTotals {
    fn from(Totals { options, .. }: Totals) -> Self {
        Self { options }
    }
}

impl SeatTotals {
    /// Gives the seats to the options with the greatest power.
    pub fn winners(&self, seats: usize) -> Winners {
        with_most_power(&self.options, seats)
    }
}

fn with_most_power(totals: &[Weight], seats: usize) -> Winners {
    Winners::of_order(by_power(totals.iter().map(|total| total.power)), seats)
}

impl Totals {
    /// Gives the seats to the options with the greatest power.
    pub fn winners(&self, seats: usize) -> Winners {
        with_most_power(&self.options, seats)
    }

    /// Gives the seats only to options that have more than half of the power of the `valid` ballots. If a seat stays empty
    /// for that reason, and not because an option that `is_none` has won one, this also returns the options for a run-off.
    pub fn winners_by_majority(
        &self,
        seats: usize,
        valid: u128,
        is_none: impl Fn(OptionNo) -> bool,
    ) -> (Winners, Option<Vec<OptionNo>>) {
        let mut winners = self.winners(seats);
        let lacks_majority = |option| !self.has_majority(option, valid);
        let stopped = winners.clone().stop_at(|option| lacks_majority(option) || is_none(option));
        let run_off = stopped.filter(|option| lacks_majority(*option)).map(|_| {
            winners.stop_at(lacks_majority);
            self.run_off(winners.elected.len(), seats)
        });
        (winners, run_off)
    }

    /// Whether an option has more than half of the power of the `valid` ballots.
    fn has_majority(&self, option: OptionNo, valid: u128) -> bool {
        let total = self.options.get(option.index());
        total.is_some_and(|total| total.power > valid.saturating_sub(total.power))
    }

    /// Returns the options for a run-off about the seats that are left after `filled` ones: twice as many as there are seats,
    /// and all that are tied with the last of them.
    pub fn run_off(&self, filled: usize, seats: usize) -> Vec<OptionNo> {
        let places = seats.saturating_sub(filled).saturating_mul(2);
        let Winners { elected, tied } = self.winners(filled.saturating_add(places));
        let others = tied.into_iter().filter(|option| !elected.contains(option));
        elected.iter().copied().chain(others).skip(filled).collect()
    }

    /// Returns the first of the leaders.
    pub fn winner(&self) -> Option<OptionNo> {
        self.leaders.first().copied()
    }

    fn sum(count: usize, marks: impl Iterator<Item = (OptionNo, Weight)>) -> Self {
        let mut options: Vec<_> = OptionNo::all(count).map(|_| Weight::default()).collect();
        for (option, weight) in marks {
            if let Some(total) = options.get_mut(option.index()) {
                total.add(weight);
            }
        }
        let greatest = options.iter().map(|total| total.power).max().unwrap_or(0);
        let leaders = OptionNo::all(count)
            .zip(&options)
            .filter(|(_, total)| total.power == greatest && greatest > 0)
            .map(|(option, _)| option)
            .collect();
        Self { options, leaders }
    }
}

/// Counts ballots for one option each.
pub fn plurality(options: usize, ballots: impl IntoIterator<Item = (OptionNo, Weight)>) -> Totals {
    Totals::sum(options, ballots.into_iter())
}

/// Counts approvals. A ballot counts with its whole power for each option that it approves.
pub fn approval<'a>(options: usize, ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>) -> Totals {
    let marks = ballots.into_iter().flat_map(|(approved, weight)| approved.iter().map(move |option| (*option, weight)));
    Totals::sum(options, marks)
}

/// Counts ballots that spend credits on options. Each ballot comes with the number of identical ballots. Voting power
/// does not count here, since it already determined the number of credits.
pub fn quadratic<'a>(options: usize, ballots: impl IntoIterator<Item = (&'a [(OptionNo, u32)], u64)>) -> Totals {
    let marks = ballots.into_iter().flat_map(|(spent, heads)| {
        let given = spent.iter().filter(|(_, credits)| *credits > 0);
        given.map(move |(option, credits)| {
            let power = strength_ppb(*credits).saturating_mul(u128::from(heads));
            (*option, Weight { heads, power })
        })
    });
    Totals::sum(options, marks)
}

/// Returns the strength of a number of credits: their square root, rounded down to nine decimals.
pub fn strength_ppb(credits: u32) -> u128 {
    const ONE_SQUARED: u128 = 1_000_000_000_000_000_000;
    u128::from(credits).saturating_mul(ONE_SQUARED).isqrt()
}
