//! The winners of a count, and the ties that decide between them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

use super::{OptionNo, OptionSet};
use crate::types::TieRule;

/// The greatest number of counts in each of the two searches for other winners.
const COUNTS_MAX: u64 = 256;
/// The number of counts times the number of ballots, for elections that are too large for [`COUNTS_MAX`] counts.
const COUNTED_BALLOTS_MAX: u64 = 1 << 22;

/// The options that win seats. An option that is in both lists has won only because a tie was broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Winners<T = OptionNo> {
    /// The winners, in the order of their election. An option that no ballot names never wins, so seats can stay empty.
    pub elected: Vec<T>,
    /// The options that are tied for the last seats, sorted by id.
    pub tied: Vec<T>,
}

impl<T> Default for Winners<T> {
    fn default() -> Self {
        Self { elected: Vec::new(), tied: Vec::new() }
    }
}

impl Winners {
    /// Fills the seats from groups of equal options, best first. Each group is sorted by id.
    pub(crate) fn of_order(order: impl IntoIterator<Item = Vec<OptionNo>>, seats: usize) -> Self {
        let mut winners = Self::default();
        for group in order {
            let free = seats.saturating_sub(winners.elected.len());
            winners.elected.extend(group.iter().take(free));
            if (1..group.len()).contains(&free) {
                winners.tied = group;
            }
        }
        winners
    }

    /// Leaves the seat of the first winner that `is_barred` empty, and all later ones. Returns that winner.
    pub fn stop_at(&mut self, is_barred: impl Fn(OptionNo) -> bool) -> Option<OptionNo> {
        let first = self.elected.iter().position(|option| is_barred(*option))?;
        let barred = self.elected.split_off(first);
        if !self.elected.iter().any(|option| self.tied.contains(option)) {
            self.tied.clear();
        }
        barred.first().copied()
    }

    /// Applies a rule for ties.
    #[must_use]
    pub fn under(mut self, rule: TieRule) -> Self {
        if rule == TieRule::Undecided {
            self.elected.retain(|option| !self.tied.contains(option));
        }
        self
    }
}

/// Returns the options that have power in groups of equal ones, best first.
pub(super) fn by_power(powers: impl ExactSizeIterator<Item = u128>) -> impl Iterator<Item = Vec<OptionNo>> {
    let mut order: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (option, power) in OptionNo::all(powers.len()).zip(powers) {
        if power > 0 {
            order.entry(Reverse(power)).or_default().push(option);
        }
    }
    order.into_values()
}

/// Breaks the ties of one count.
#[derive(Default)]
pub(super) struct TieBreaker {
    /// The position of the option to take in each of the first ties. In later ties it is the first option.
    plan: Vec<usize>,
    /// The number of options in each tie so far.
    sizes: Vec<usize>,
    /// The options of all ties so far.
    involved: Vec<OptionNo>,
    /// An option that is never taken from a tie.
    spared: Option<OptionNo>,
}

impl TieBreaker {
    /// Takes one of the options. The first is the one that the rules take.
    pub(super) fn pick(&mut self, options: &[OptionNo]) -> Option<OptionNo> {
        if options.len() < 2 {
            return options.first().copied();
        }
        let planned = self.plan.get(self.sizes.len()).copied();
        self.sizes.push(options.len());
        self.involved.extend(options);
        let mut others = options.iter().filter(|option| Some(**option) != self.spared);
        others.nth(planned.unwrap_or(0)).copied()
    }

    /// Returns the plans that break one more tie differently, the latest tie first.
    fn variations(&self) -> impl Iterator<Item = Vec<usize>> {
        let unplanned = self.sizes.iter().enumerate().skip(self.plan.len());
        unplanned.rev().flat_map(move |(tie, size)| {
            (1..*size).map(move |position| {
                let mut plan = self.plan.clone();
                plan.resize(tie, 0);
                plan.push(position);
                plan
            })
        })
    }
}

/// Counts an election with transfers, and finds out whether its ties matter.
///
/// Most ties in such a count are between options that lose anyway. So the count is repeated with the ties broken in
/// other ways, and the options that win only in some of the counts are tied. The number of ways can grow exponentially,
/// so it is limited, and those that differ least from the first count come first. An option that has to survive many ties
/// would be found last. So if the limit is reached, each option that has not won yet gets a count in which it survives all.
pub(super) fn count_each_way<R>(ballots: u64, count: impl Fn(&mut TieBreaker) -> (R, Vec<OptionNo>)) -> (R, Winners) {
    let counts = COUNTED_BALLOTS_MAX.checked_div(ballots).unwrap_or(0);
    let counts = usize::try_from(counts.clamp(2, COUNTS_MAX)).expect("it is at most 256");
    let mut breaker = TieBreaker::default();
    let (result, elected) = count(&mut breaker);
    let mut always: OptionSet = elected.iter().copied().collect();
    let mut sometimes = always;
    let mut count_again = |breaker: &mut TieBreaker| {
        let others: OptionSet = count(breaker).1.into_iter().collect();
        always = always.intersection(others);
        sometimes = sometimes.union(others);
        others
    };
    let mut losers: OptionSet = breaker.involved.iter().copied().collect();
    losers = losers.without(elected.iter().copied().collect());
    let mut plans: VecDeque<_> = breaker.variations().take(counts).collect();
    for _ in 1..counts {
        let Some(plan) = plans.pop_front() else {
            break;
        };
        breaker = TieBreaker { plan, ..TieBreaker::default() };
        losers = losers.without(count_again(&mut breaker));
        plans.extend(breaker.variations().take(counts.saturating_sub(plans.len())));
    }
    if !plans.is_empty() {
        for loser in losers.options().take(counts) {
            count_again(&mut TieBreaker { spared: Some(loser), ..TieBreaker::default() });
        }
    }
    let tied = sometimes.without(always).options().collect();
    (result, Winners { elected, tied })
}
