//! Searches for voters who joined together and vote alike.
//!
//! Parties vote alike too, so agreement alone is not enough. The search takes each newcomer's answers as a pattern,
//! and looks at the *cohort* of those who joined at about the same time. Its members who match the pattern are reported
//! only if both of these hold:
//!
//! - **The group has no fringe.** A party has a loyal core and many members who follow it less often. Puppets are
//!   either in the group or far from it.
//! - **The time of joining predicts the answers.** If newcomers matched the pattern only as often as other voters do,
//!   a group of this size would be very unlikely.
//!
//! Only disputed decisions are compared, so voting with everybody else neither hides an agent nor accuses it. The
//! founders of a space are in no cohort.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_ledger::{LedgerTime, Ratio};

/// The smallest group.
const MEMBERS_MIN: usize = 3;
/// The fringe has the voters whose agreement is at most this far below the threshold.
const FRINGE_WIDTH: f64 = 0.2;
/// A group must have at least this many members for each voter in its fringe.
const MEMBERS_PER_FRINGE_MIN: usize = 3;
/// The greatest chance with which one of the cohorts may have such a group by accident.
const CHANCE_MAX: f64 = 0.001;
/// A decision is disputed if at least one voter in this many has answered differently from the pattern.
const VOTERS_PER_DISSENTER_MAX: u32 = 5;
/// Keeps an agreement that is exactly at a limit from falling below it by rounding.
const TOLERANCE: f64 = 1e-9;

/// The meaning of "joined together" and "vote alike".
#[derive(Clone, Copy, Debug)]
pub struct NewcomerCriteria {
    /// A cohort has the agents that joined up to this long before or after one of them.
    pub within_s: u64,
    /// The share of disputed decisions on which a member of a group must answer like the group.
    pub threshold: Ratio,
    /// Voters who answered fewer disputed decisions are not compared.
    pub answers_min: usize,
}

impl Default for NewcomerCriteria {
    fn default() -> Self {
        Self {
            within_s: 86_400,
            threshold: Ratio::new(9, 10).expect("nine tenths are a share"),
            answers_min: 5,
        }
    }
}

/// The number of a decision, and a number that is the same for equal answers to it.
pub(super) type GivenAnswer = (usize, usize);

pub(super) struct VotingRecord {
    pub(super) joined_at: LedgerTime,
    pub(super) answers: Vec<GivenAnswer>,
}

/// The voters who match a pattern.
#[derive(Debug, Default)]
pub(super) struct Lookalikes {
    /// The indices of the cohort's voters who match, in ascending order.
    pub(super) members: Vec<usize>,
    /// The number of the cohort's voters who nearly match.
    fringe: usize,
    /// The number of decisions that were compared.
    pub(super) disputed: u32,
    /// The number of compared voters in the cohort.
    pub(super) newcomers: u32,
    /// The number of compared voters outside of the cohort, and how many of them match.
    pub(super) others: u32,
    pub(super) others_alike: u32,
}

pub(super) struct LookalikeSearch<'v> {
    voters: &'v [VotingRecord],
    criteria: &'v NewcomerCriteria,
    /// The founders joined up to this time.
    founded_at: LedgerTime,
    decisions: usize,
    is_in_group: Vec<bool>,
}

/// Counts how many voters have answered a decision, and how many of them differently from a pattern.
#[derive(Clone, Copy, Default)]
struct Dissent {
    voters: u32,
    dissenters: u32,
}

impl Dissent {
    fn add(&mut self, dissents: bool) {
        self.voters += 1;
        self.dissenters += u32::from(dissents);
    }

    const fn is_dispute(self) -> bool {
        self.dissenters > 0 && self.dissenters * VOTERS_PER_DISSENTER_MAX >= self.voters
    }
}

impl<'v> LookalikeSearch<'v> {
    /// The founders are those who joined together with the first voter, and before the first vote opened.
    pub(super) fn new(
        voters: &'v [VotingRecord],
        first_opened_at: LedgerTime,
        criteria: &'v NewcomerCriteria,
    ) -> Self {
        let first = voters.iter().map(|voter| voter.joined_at).min();
        let first = first.unwrap_or_default();
        let answers = voters.iter().flat_map(|voter| &voter.answers);
        Self {
            voters,
            criteria,
            founded_at: first.plus_s(criteria.within_s).min(first_opened_at),
            decisions: answers.map(|(decision, _)| decision + 1).max().unwrap_or(0),
            is_in_group: vec![false; voters.len()],
        }
    }

    /// Returns the groups, and whether all patterns were tried within about `steps_max` comparisons of answers.
    pub(super) fn run(mut self, steps_max: usize) -> (Vec<Lookalikes>, bool) {
        let answers: usize = self.voters.iter().map(|voter| voter.answers.len()).sum();
        // A pattern is matched twice, and each time all answers are read twice.
        let patterns_max = (steps_max / (4 * answers).max(1)).max(1);
        let models = self.models();
        let mut groups = Vec::new();
        for model in models.iter().copied().take(patterns_max) {
            if let Some(group) = self.group_around(model) {
                for member in &group.members {
                    self.is_in_group[*member] = true;
                }
                groups.push(group);
            }
        }
        (groups, models.len() <= patterns_max)
    }

    /// Returns one newcomer for each way to vote and period of joining, the most common ways first.
    fn models(&self) -> Vec<usize> {
        let period_ms = self.criteria.within_s.saturating_mul(1_000).max(1);
        let mut equals = BTreeMap::new();
        for (index, voter) in self.voters.iter().enumerate() {
            if voter.joined_at > self.founded_at {
                let way = (voter.joined_at.0 / period_ms, &voter.answers);
                equals.entry(way).or_insert((0_usize, index)).0 += 1;
            }
        }
        let mut models = Vec::from_iter(equals.into_values());
        models.sort_by_key(|(count, index)| (Reverse(*count), *index));
        models.into_iter().map(|(_, index)| index).collect()
    }

    fn group_around(&self, model: usize) -> Option<Lookalikes> {
        if self.is_in_group[model] {
            return None;
        }
        let joined_at = self.voters[model].joined_at;
        let first = self.matching(joined_at, self.usual_answers(&[model]));
        if first.members.len() < MEMBERS_MIN {
            return None;
        }
        // The model may have skipped the decisions on which its lookalikes differ from each other.
        let group = self.matching(joined_at, self.usual_answers(&first.members));
        group.is_suspicious().then_some(group)
    }

    /// Returns the most common answer of some voters to each decision.
    fn usual_answers(&self, voters: &[usize]) -> Vec<Option<usize>> {
        let mut counts = vec![BTreeMap::<usize, u32>::new(); self.decisions];
        for (decision, answer) in voters.iter().flat_map(|it| &self.voters[*it].answers) {
            *counts[*decision].entry(*answer).or_default() += 1;
        }
        let usual = |counts: BTreeMap<_, _>| counts.into_iter().max_by_key(|(_, count)| *count);
        let usual = counts.into_iter().map(usual);
        usual.map(|usual| usual.map(|(answer, _)| answer)).collect()
    }

    fn is_in_cohort(&self, voter: &VotingRecord, around: LedgerTime) -> bool {
        let apart_ms = voter.joined_at.0.abs_diff(around.0);
        voter.joined_at > self.founded_at
            && apart_ms <= self.criteria.within_s.saturating_mul(1_000)
    }

    /// Removes the decisions from a pattern that were disputed neither among all voters nor outside of the cohort. The
    /// latter matters if the cohort outnumbers the others.
    fn keep_disputed(&self, around: LedgerTime, pattern: &mut [Option<usize>]) {
        let mut dissent = vec![(Dissent::default(), Dissent::default()); self.decisions];
        for voter in self.voters {
            let is_outside = !self.is_in_cohort(voter, around);
            for (decision, answer) in &voter.answers {
                let dissents = pattern[*decision] != Some(*answer);
                let (all, outside) = &mut dissent[*decision];
                all.add(dissents);
                if is_outside {
                    outside.add(dissents);
                }
            }
        }
        for (answer, (all, outside)) in pattern.iter_mut().zip(dissent) {
            answer.take_if(|_| !all.is_dispute() && !outside.is_dispute());
        }
    }

    /// Compares all voters with a pattern, except those who are in a group already.
    fn matching(&self, around: LedgerTime, mut pattern: Vec<Option<usize>>) -> Lookalikes {
        self.keep_disputed(around, &mut pattern);
        let threshold = u32::try_from(self.criteria.threshold.ppb().0).unwrap_or(u32::MAX);
        let threshold = f64::from(threshold) / 1e9 - TOLERANCE;
        let mut found = Lookalikes {
            disputed: pattern.iter().flatten().map(|_| 1).sum(),
            ..Lookalikes::default()
        };
        let voters = self.voters.iter().enumerate();
        for (index, voter) in voters.filter(|(index, _)| !self.is_in_group[*index]) {
            let Some(agreement) = self.agreement(voter, &pattern) else {
                continue;
            };
            if !self.is_in_cohort(voter, around) {
                found.others += 1;
                found.others_alike += u32::from(agreement >= threshold);
                continue;
            }
            found.newcomers += 1;
            if agreement >= threshold {
                found.members.push(index);
            } else if agreement >= threshold - FRINGE_WIDTH {
                found.fringe += 1;
            }
        }
        found
    }

    /// Returns the share of a voter's answers that match a pattern, or `None` if too few can be compared.
    fn agreement(&self, voter: &VotingRecord, pattern: &[Option<usize>]) -> Option<f64> {
        let (mut compared, mut equal) = (0_u32, 0_u32);
        for (decision, answer) in &voter.answers {
            if let Some(usual) = pattern[*decision] {
                compared += 1;
                equal += u32::from(usual == *answer);
            }
        }
        let is_enough = compared as usize >= self.criteria.answers_min.max(1);
        is_enough.then(|| f64::from(equal) / f64::from(compared))
    }
}

impl Lookalikes {
    fn is_suspicious(&self) -> bool {
        let members = self.members.len();
        members >= MEMBERS_MIN.max(MEMBERS_PER_FRINGE_MIN * self.fringe)
            && self.chance() <= CHANCE_MAX
    }

    /// The chance that any cohort of this size has so many matching voters, if they match as often as the others do.
    fn chance(&self) -> f64 {
        // Laplace's rule of succession gives a rate above 0 even if no other voter matches.
        let rate = f64::from(self.others_alike + 1) / f64::from(self.others + 2);
        let cohorts = f64::from(self.newcomers + self.others) / f64::from(self.newcomers);
        let members = u32::try_from(self.members.len()).unwrap_or(u32::MAX);
        // The pattern was taken from one of the members, so that one matches for certain.
        cohorts * binomial_tail(self.newcomers - 1, members - 1, rate)
    }
}

/// The chance of at least `least` successes in `trials`, each of which succeeds at a `rate` between 0 and 1.
fn binomial_tail(trials: u32, least: u32, rate: f64) -> f64 {
    // The terms are kept as logarithms, since the first ones can be too small for a float.
    let log_odds = (rate / (1.0 - rate)).ln();
    let mut log_term = f64::from(trials) * (1.0 - rate).ln();
    let mut tail = 0.0;
    for successes in 0..=trials {
        if successes >= least {
            tail += log_term.exp();
        }
        log_term += log_odds + (f64::from(trials - successes) / f64::from(successes + 1)).ln();
    }
    tail
}

#[cfg(test)]
mod tests;
