//! Ranked choice: instant-runoff voting.
//!
//! Each ballot counts for the remaining option that it ranks highest. As long as no option has more than half of the
//! power of these ballots, the option with the least power is eliminated. Its ballots are transferred to the next
//! remaining option that they rank, or are exhausted.

use std::collections::BTreeMap;
use std::iter;
use std::mem;
use std::slice;

use serde::{Deserialize, Serialize};

use super::winners::{TieBreaker, count_each_way};
use super::{OptionNo, Weight, Winners};

/// The result of an instant runoff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Runoff {
    /// There is at least one round. An option is eliminated after each round but the last.
    pub rounds: Vec<RunoffRound>,
}

/// The rounds of an instant runoff whose tie is undecided. The field has another name than in [`Runoff`], from which
/// released programs would print a winner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TiedRunoff {
    pub counts: Vec<RunoffRound>,
}

impl From<Runoff> for TiedRunoff {
    fn from(Runoff { rounds }: Runoff) -> Self {
        Self { counts: rounds }
    }
}

/// The count of the remaining options in one round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunoffRound {
    /// The remaining options, with the ballots that count for them.
    pub continuing: BTreeMap<OptionNo, Weight>,
    /// The ballots that rank no remaining option.
    pub exhausted: Weight,
    /// The option that is eliminated after this round. `None` in the last round.
    pub elimination: Option<Elimination>,
}

/// The elimination of an option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Elimination {
    /// The option that is eliminated.
    pub option: OptionNo,
    /// How the option was chosen, if others had the same power.
    pub tie: Option<BrokenTie>,
    /// The transfers of the eliminated option's ballots.
    pub transfers: Transfers,
}

/// Several options had the least power, and one of them had to be eliminated.
///
/// The earlier rounds are compared, from the latest to the first. Each of them leaves only those options in the tie
/// that had the least power in it. If several options are left in the end, the one with the greatest id is eliminated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrokenTie {
    /// The tied options, sorted by id.
    pub options: Vec<OptionNo>,
    /// The rounds that removed options from the tie, numbered from 1, latest first.
    pub rounds: Vec<u8>,
    /// Whether the id decided in the end.
    pub by_id: bool,
}

/// The transfers of ballots to other options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfers {
    /// The remaining options that received ballots.
    pub to: BTreeMap<OptionNo, Weight>,
    /// Ballots that rank no remaining option.
    pub exhausted: Weight,
}

/// Ballots that count for an option, each with the options that it ranks below that one.
type OptionBallots<'a> = Vec<(slice::Iter<'a, OptionNo>, Weight)>;

/// Counts rankings. Each ballot lists options, best first.
pub fn runoff<'a>(options: usize, ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>) -> Runoff {
    count(options, ballots, &mut TieBreaker::default())
}

/// Like [`runoff`], but also finds the options that would win if ties were broken in other ways.
pub fn runoff_winners<'a>(
    options: usize,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
) -> (Runoff, Winners) {
    let ballots: Vec<_> = ballots.into_iter().collect();
    let heads = ballots.iter().map(|(_, weight)| weight.heads);
    count_each_way(heads.fold(0, u64::saturating_add), |breaker| {
        let runoff = count(options, ballots.iter().copied(), breaker);
        let winner = runoff.winner().into_iter().collect();
        (runoff, winner)
    })
}

fn count<'a>(
    options: usize,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
    breaker: &mut TieBreaker,
) -> Runoff {
    let mut piles: BTreeMap<_, OptionBallots<'a>> =
        OptionNo::all(options).map(|option| (option, OptionBallots::new())).collect();
    let mut round = RunoffRound {
        continuing: OptionNo::all(options).map(|option| (option, Weight::default())).collect(),
        exhausted: Weight::default(),
        elimination: None,
    };
    let ballots = ballots.into_iter().map(|(ranking, weight)| (ranking.iter(), weight));
    round.receive(&deal(&mut piles, ballots));
    let mut rounds = Vec::new();
    while let Some((option, tie)) = round.next_elimination(&rounds, breaker) {
        let pile = piles.remove(&option).unwrap_or_default();
        let transfers = deal(&mut piles, pile);
        let mut next = round.clone();
        next.continuing.remove(&option);
        next.receive(&transfers);
        round.elimination = Some(Elimination { option, tie, transfers });
        rounds.push(mem::replace(&mut round, next));
    }
    rounds.push(round);
    Runoff { rounds }
}

/// Adds each ballot to the pile of the next remaining option that it ranks. Eliminated options never return, so a
/// ballot can skip them for good.
fn deal<'a>(
    piles: &mut BTreeMap<OptionNo, OptionBallots<'a>>,
    ballots: impl IntoIterator<Item = (slice::Iter<'a, OptionNo>, Weight)>,
) -> Transfers {
    let mut transfers = Transfers::default();
    for (mut ranking, weight) in ballots {
        if let Some(option) = ranking.find(|option| piles.contains_key(option)) {
            piles.entry(*option).or_default().push((ranking, weight));
            transfers.to.entry(*option).or_default().add(weight);
        } else {
            transfers.exhausted.add(weight);
        }
    }
    transfers
}

impl Runoff {
    /// Returns the option with more than half of the remaining power in the last round. Returns `None` if no ballot
    /// with power ranks an option.
    pub fn winner(&self) -> Option<OptionNo> {
        self.rounds.last()?.winner()
    }
}

impl RunoffRound {
    fn receive(&mut self, transfers: &Transfers) {
        for (option, weight) in &transfers.to {
            self.continuing.entry(*option).or_default().add(*weight);
        }
        self.exhausted.add(transfers.exhausted);
    }

    fn continuing_power(&self) -> u128 {
        let powers = self.continuing.values().map(|weight| weight.power);
        powers.fold(0, u128::saturating_add)
    }

    fn winner(&self) -> Option<OptionNo> {
        let total = self.continuing_power();
        let mut options = self.continuing.iter();
        options.find(|(_, weight)| weight.power > total.saturating_sub(weight.power)).map(|(option, _)| *option)
    }

    /// Returns the option that is eliminated after this round. Returns `None` if the round has a winner, or no ballots
    /// with power are left.
    fn next_elimination(&self, earlier: &[Self], breaker: &mut TieBreaker) -> Option<(OptionNo, Option<BrokenTie>)> {
        if self.winner().is_some() || self.continuing_power() == 0 {
            return None;
        }
        let options = self.least(self.continuing.keys().copied().collect());
        let mut left = options.clone();
        let mut rounds = Vec::new();
        for (number, round) in (1..=u8::MAX).zip(earlier).rev() {
            let tied = left.len();
            left = round.least(left);
            if left.len() < tied {
                rounds.push(number);
            }
        }
        let eliminated = breaker.pick(&self.ways_to_break(&options, &left))?;
        let tie = (options.len() > 1).then_some(BrokenTie { options, rounds, by_id: left.len() > 1 });
        Some((eliminated, tie))
    }

    /// Returns the options that could be eliminated, beginning with the one that is. Of the `tied` options, the earlier
    /// rounds have `left` some.
    fn ways_to_break(&self, tied: &[OptionNo], left: &[OptionNo]) -> Vec<OptionNo> {
        let Some(eliminated) = left.last().copied() else {
            return Vec::new();
        };
        let others = match self.continuing.get(&eliminated) {
            // Options without votes are eliminated one after the other, so their order changes nothing.
            Some(Weight { power: 0, .. }) => &[],
            // A tie of all remaining options is one for the first place, whatever the earlier rounds were.
            _ if tied.len() == self.continuing.len() => tied,
            _ => left,
        };
        let others = others.iter().rev().filter(|other| **other != eliminated);
        iter::once(eliminated).chain(others.copied()).collect()
    }

    /// Returns those of the given options that have the least power in this round.
    fn least(&self, mut options: Vec<OptionNo>) -> Vec<OptionNo> {
        let power = |option: &OptionNo| self.continuing.get(option).map(|weight| weight.power);
        let least = options.iter().map(power).min().flatten();
        options.retain(|option| power(option) == least);
        options
    }
}
