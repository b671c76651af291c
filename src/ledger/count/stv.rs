//! The single transferable vote, by the rules of Scottish council elections (The Scottish Local Government Elections
//! Order 2007, schedule 1, rules 45 to 52).
//!
//! It departs from these rules in three points. A ballot counts with its voting power. The ids decide where the rules
//! draw lots. Options that no ballot ranks take no part, so they never get a seat that nobody else can fill.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::mem;

use num_bigint::BigUint;
use serde::{Deserialize, Serialize};

use super::winners::{TieBreaker, count_each_way};
use super::{OptionNo, OptionSet, Weight, Winners};
use crate::types::Ppb;

/// The value of a ballot before a surplus is transferred. Values have five decimals (rule 48).
const FULL_VALUE: u128 = 100_000;

/// The stages of a count. All votes are in parts per billion, rounded down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stv {
    /// The votes that an option needs to be elected.
    pub quota: u128,
    /// The first stage counts the first preferences. Each later one transfers the ballots of one option.
    pub stages: Vec<Stage>,
}

/// A transfer, and the votes after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stage {
    /// `None` in the first stage.
    pub transfer: Option<StageTransfer>,
    /// The votes of the continuing and the elected options.
    pub votes: BTreeMap<OptionNo, u128>,
    /// The votes of all ballots so far that had no further preference.
    pub exhausted: u128,
    /// The votes lost so far because the values of ballots are rounded down.
    pub lost: u128,
    /// The options that are elected in this stage. Those below the quota fill the last seats.
    pub elected: Vec<OptionNo>,
}

/// The transfer of an option's ballots to their next preferences.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageTransfer {
    pub kind: TransferKind,
    pub option: OptionNo,
    /// The surplus, or all votes of the excluded option.
    pub votes: u128,
    /// The ballots and the votes that each option receives.
    pub to: BTreeMap<OptionNo, Weight>,
    /// The ballots without a further preference, and their votes.
    pub exhausted: Weight,
    /// How the option was chosen, if others had the same votes.
    pub tie: Option<StageTie>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TransferKind {
    /// An elected option passes on its votes above the quota.
    Surplus,
    /// The option with the fewest votes leaves the count.
    Exclusion,
}

/// Several options had the largest surplus, or the fewest votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageTie {
    /// The tied options, sorted by id.
    pub options: Vec<OptionNo>,
    /// The earlier stages that removed options from the tie, numbered from 1, latest first.
    pub stages: Vec<u8>,
    /// Whether the id decided in the end.
    pub by_id: bool,
}

/// Counts rankings for a number of seats. Each ballot lists options, best first.
pub fn stv<'a>(
    options: usize,
    seats: usize,
    ballots: impl IntoIterator<Item = (&'a [OptionNo], Weight)>,
) -> (Stv, Winners) {
    let known: OptionSet = OptionNo::all(options).collect();
    let (mut papers, mut cast, mut ranked) = (Vec::new(), Weight::default(), OptionSet::EMPTY);
    for (preferences, weight) in ballots {
        let named = known.intersection(preferences.iter().copied().collect());
        if named == OptionSet::EMPTY {
            continue;
        }
        if weight.power > 0 {
            ranked = ranked.union(named);
        }
        cast.add(weight);
        papers.push(Papers { preferences, weight });
    }
    let quota = quota(cast, seats);
    count_each_way(cast.heads, |breaker| StvCount::new(ranked, seats, quota).run(&papers, breaker))
}

/// Returns the Droop quota (rule 46). It is a whole number of votes, unless ballots have less than one vote on average,
/// as with reputations.
fn quota(cast: Weight, seats: usize) -> u128 {
    let one = u128::from(Ppb::ONE.0);
    let has_whole_votes = cast.power >= u128::from(cast.heads).saturating_mul(one);
    let unit = if has_whole_votes { one } else { 1 };
    let parts = u128::try_from(seats).unwrap_or(u128::MAX).saturating_add(1);
    let units = cast.power.checked_div(parts.saturating_mul(unit));
    units.unwrap_or(0).saturating_add(1).saturating_mul(unit)
}

/// Identical ballots, with the preferences that they have not used yet.
#[derive(Clone, Copy)]
struct Papers<'a> {
    preferences: &'a [OptionNo],
    weight: Weight,
}

/// Power times value, without rounding.
type ExactVotes = u128;

const fn in_ppb(votes: ExactVotes) -> u128 {
    votes / FULL_VALUE
}

/// The state of a count.
struct StvCount<'a> {
    seats: usize,
    quota: ExactVotes,
    continuing: OptionSet,
    elected: Vec<OptionNo>,
    /// The ballots of each option, by their value.
    parcels: BTreeMap<OptionNo, BTreeMap<u128, Vec<Papers<'a>>>>,
    votes: BTreeMap<OptionNo, ExactVotes>,
    /// The votes at the end of each stage.
    history: Vec<BTreeMap<OptionNo, ExactVotes>>,
    exhausted: ExactVotes,
    lost: ExactVotes,
}

/// The ballots and the exact votes that each option has received in a stage. `None` stands for exhausted ballots.
type Received = BTreeMap<Option<OptionNo>, Weight>;

impl<'a> StvCount<'a> {
    fn new(options: OptionSet, seats: usize, quota_ppb: u128) -> Self {
        Self {
            seats,
            quota: quota_ppb.saturating_mul(FULL_VALUE),
            continuing: options,
            elected: Vec::new(),
            parcels: BTreeMap::new(),
            votes: options.options().map(|option| (option, 0)).collect(),
            history: Vec::new(),
            exhausted: 0,
            lost: 0,
        }
    }

    fn run(mut self, papers: &[Papers<'a>], breaker: &mut TieBreaker) -> (Stv, Vec<OptionNo>) {
        let mut received = Received::new();
        self.deal(papers, FULL_VALUE, &mut received);
        self.credit(&received);
        let mut stages = vec![self.end_stage(None)];
        while let Some(transfer) = self.next_transfer(breaker) {
            stages.push(self.end_stage(Some(transfer)));
        }
        let quota = in_ppb(self.quota);
        (Stv { quota, stages }, self.elected)
    }

    fn vacancies(&self) -> usize {
        self.seats.saturating_sub(self.elected.len())
    }

    fn votes_of(&self, option: OptionNo) -> ExactVotes {
        self.votes.get(&option).copied().unwrap_or(0)
    }

    /// Gives each ballot to the next continuing option that it ranks.
    fn deal(&mut self, papers: &[Papers<'a>], value: u128, received: &mut Received) {
        for papers in papers {
            let mut preferences = papers.preferences.iter();
            let next = preferences.find(|option| self.continuing.contains(**option));
            received
                .entry(next.copied())
                .or_default()
                .add(Weight { heads: papers.weight.heads, power: papers.weight.power.saturating_mul(value) });
            if let Some(next) = next {
                let parcels = self.parcels.entry(*next).or_default();
                parcels
                    .entry(value)
                    .or_default()
                    .push(Papers { preferences: preferences.as_slice(), weight: papers.weight });
            }
        }
    }

    /// Adds the received votes to the totals, and returns their sum.
    fn credit(&mut self, received: &Received) -> ExactVotes {
        let mut sum: ExactVotes = 0;
        for (option, weight) in received {
            let total = match option {
                Some(option) => self.votes.entry(*option).or_default(),
                None => &mut self.exhausted,
            };
            *total = total.saturating_add(weight.power);
            sum = sum.saturating_add(weight.power);
        }
        sum
    }

    /// Elects the options that have the quota (rule 47), or all that continue if there are seats for them (rule 52).
    fn end_stage(&mut self, transfer: Option<StageTransfer>) -> Stage {
        let mut elected: Vec<_> = self.continuing.options().collect();
        if elected.len() > self.vacancies() {
            elected.retain(|option| self.votes_of(*option) >= self.quota);
        }
        elected.sort_by_key(|option| Reverse(self.votes_of(*option)));
        self.continuing = self.continuing.without(elected.iter().copied().collect());
        self.elected.extend(&elected);
        self.history.push(self.votes.clone());
        let votes = self.votes.iter();
        Stage {
            transfer,
            votes: votes.map(|(option, votes)| (*option, in_ppb(*votes))).collect(),
            exhausted: in_ppb(self.exhausted),
            lost: in_ppb(self.lost),
            elected,
        }
    }

    /// Transfers the largest surplus (rule 49), or else excludes the option with the fewest votes (rule 50). Returns
    /// `None` if the count is over.
    fn next_transfer(&mut self, breaker: &mut TieBreaker) -> Option<StageTransfer> {
        if self.vacancies() == 0 || self.continuing == OptionSet::EMPTY {
            return None;
        }
        let mut with_surplus = self.elected.clone();
        with_surplus.retain(|option| self.votes_of(*option) > self.quota);
        with_surplus.sort_unstable();
        let (kind, among) = if with_surplus.is_empty() {
            (TransferKind::Exclusion, self.continuing.options().collect())
        } else {
            (TransferKind::Surplus, with_surplus)
        };
        let (option, tie) = self.choose(kind, among, breaker)?;
        Some(self.transfer(kind, option, tie))
    }

    /// Chooses the option whose ballots are transferred. A tie is broken by the latest stage in which the votes differ
    /// (rules 49 and 51).
    fn choose(
        &self,
        kind: TransferKind,
        among: Vec<OptionNo>,
        breaker: &mut TieBreaker,
    ) -> Option<(OptionNo, Option<StageTie>)> {
        let others = among.len();
        let options = kind.first_among(among, &self.votes);
        let (mut left, mut stages) = (options.clone(), Vec::new());
        for (number, votes) in (1..=u8::MAX).zip(&self.history).rev() {
            let tied = left.len();
            left = kind.first_among(left, votes);
            if left.len() < tied {
                stages.push(number);
            }
        }
        let by_id = left.len() > 1;
        if kind == TransferKind::Exclusion {
            left.reverse();
            // Options without votes are excluded one after the other, and the order matters only if one gets a seat.
            let have_no_votes = left.iter().all(|option| self.votes_of(*option) == 0);
            if have_no_votes && others.saturating_sub(left.len()) >= self.vacancies() {
                left.truncate(1);
            }
        }
        let tie = (options.len() > 1).then_some(StageTie { options, stages, by_id });
        Some((breaker.pick(&left)?, tie))
    }

    fn transfer(&mut self, kind: TransferKind, option: OptionNo, tie: Option<StageTie>) -> StageTransfer {
        let held = self.votes.remove(&option).unwrap_or(0);
        self.continuing = self.continuing.without([option].into_iter().collect());
        let mut moved = held;
        if kind == TransferKind::Surplus {
            self.votes.insert(option, self.quota);
            moved = held.saturating_sub(self.quota);
        }
        let mut received = Received::new();
        for (value, papers) in mem::take(self.parcels.entry(option).or_default()) {
            self.deal(&papers, reduced(value, moved, held), &mut received);
        }
        let arrived = self.credit(&received);
        self.lost = self.lost.saturating_add(moved.saturating_sub(arrived));
        let rounded = |weight: Weight| Weight { power: in_ppb(weight.power), ..weight };
        let exhausted = rounded(received.remove(&None).unwrap_or_default());
        let to = received.into_iter();
        StageTransfer {
            kind,
            option,
            votes: in_ppb(moved),
            to: to.filter_map(|(option, weight)| Some((option?, rounded(weight)))).collect(),
            exhausted,
            tie,
        }
    }
}

impl TransferKind {
    /// Keeps the options with the most votes for a surplus, and those with the fewest for an exclusion.
    fn first_among(self, mut options: Vec<OptionNo>, votes: &BTreeMap<OptionNo, ExactVotes>) -> Vec<OptionNo> {
        let all = options.iter().map(|option| votes.get(option));
        let first = match self {
            Self::Surplus => all.max(),
            Self::Exclusion => all.min(),
        };
        options.retain(|option| Some(votes.get(option)) == first);
        options
    }
}

/// Returns the value of a ballot after an option passes on `moved` of the votes that it `held` (rule 48).
#[expect(clippy::arithmetic_side_effects, reason = "numbers of any length do not overflow, and `held` exceeds `moved`")]
fn reduced(value: u128, moved: ExactVotes, held: ExactVotes) -> u128 {
    if moved >= held {
        return value;
    }
    u128::try_from(BigUint::from(moved) * value / held).expect("it is less than `value`")
}
