//! Searches for newcomers who copy one another.
//!
//! A *cohort* has the voters who joined at about the same time, or all newcomers. The founders of a space are in none.
//! Each cohort is [tested](super::copies) against the voters outside of it.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::{LedgerTime, Ppb, Ratio};

use super::copies::{Cohort, Copies, PARTY_NOISE_MIN};
use super::parties::{GivenAnswer, Parties};
use crate::numbers::size;

const DAY_S: u64 = 86_400;
const MEMBERS_MIN: usize = 3;
/// Copying must explain a group's answers this much better than a party does.
const ODDS_AGAINST_PARTY_MIN: f64 = 3.0;
/// The odds that are needed once a new party is found, since the search would next pick its wings.
const ODDS_AGAINST_WING_MIN: f64 = 1e5;
/// With few other voters, a party can be unknown by chance.
const ABSENCE_CHANCE_MAX: f64 = 0.005;
/// The most voters of a cohort whose answers are tried as a line.
const STARTS_MAX: usize = 16;

/// The meaning of "joined together" and "vote alike".
#[derive(Clone, Copy, Debug)]
pub struct NewcomerCriteria {
    /// A cohort has the agents that joined up to this long before or after one of them. If this is `None`, it is a day,
    /// and all newcomers are one more cohort.
    pub within_s: Option<u64>,
    /// Voters who answer like their group on a smaller share of the disputed decisions are left out.
    pub threshold: Option<Ratio>,
    /// Voters who answered fewer disputed decisions are left out.
    pub answers_min: usize,
}

impl Default for NewcomerCriteria {
    fn default() -> Self {
        Self { within_s: None, threshold: None, answers_min: 5 }
    }
}

pub(super) struct VotingRecord {
    pub(super) joined_at: LedgerTime,
    pub(super) answers: Vec<GivenAnswer>,
}

#[derive(Debug)]
pub(super) struct Lookalikes {
    /// The indices of the voters, in ascending order.
    pub(super) members: Vec<usize>,
    /// The number of decisions that were compared.
    pub(super) disputed: usize,
    /// The number of voters in the cohort.
    pub(super) newcomers: usize,
    /// The number of compared voters outside of the cohort, and how many of them vote like the group.
    pub(super) others: usize,
    pub(super) others_alike: usize,
}

impl Lookalikes {
    /// The chance that a party with the group's share of the cohort has no member among the others.
    fn chance_of_absence(&self) -> f64 {
        (1.0 - size(self.members.len()) / size(self.newcomers)).powf(size(self.others))
    }
}

#[derive(Debug, Default)]
pub(super) struct Findings {
    pub(super) groups: Vec<Lookalikes>,
    /// The voters who vote unusually alike, but as a party would.
    pub(super) partisans: BTreeSet<usize>,
    pub(super) is_cut_short: bool,
}

/// Stops after about `steps_max` comparisons of answers. The founders are those who joined together with the first
/// voter, and before the first vote opened.
pub(super) fn search(
    voters: &[VotingRecord],
    first_opened_at: LedgerTime,
    criteria: &NewcomerCriteria,
    steps_max: usize,
) -> Findings {
    let within_s = criteria.within_s.unwrap_or(DAY_S);
    let first = voters.iter().map(|voter| voter.joined_at).min();
    let founded_at = first.unwrap_or_default().plus_s(within_s).min(first_opened_at);
    let joined_at = |voter: &usize| voters[*voter].joined_at;
    let mut newcomers = Vec::from_iter((0..voters.len()).filter(|it| joined_at(it) > founded_at));
    newcomers.sort_by_key(joined_at);

    let half_period_ms = within_s.saturating_mul(500).max(1);
    let mut cohorts = Vec::new();
    for close in newcomers.chunk_by(|a, b| joined_at(a).0 / half_period_ms == joined_at(b).0 / half_period_ms) {
        let middle = joined_at(&close[close.len() / 2]);
        let from = newcomers.partition_point(|it| joined_at(it).plus_s(within_s) < middle);
        let until = newcomers.partition_point(|it| joined_at(it) <= middle.plus_s(within_s));
        cohorts.push(from..until);
    }
    cohorts.extend(criteria.within_s.is_none().then_some(0..newcomers.len()));
    cohorts.retain(|it| it.len() >= MEMBERS_MIN);
    cohorts.dedup();
    if cohorts.is_empty() {
        return Findings::default();
    }

    let answers = Vec::from_iter(voters.iter().map(|it| &it.answers[..]));
    let (parties, party_of) = Parties::fit(&answers);
    let mut search = Search {
        answers,
        parties,
        party_of,
        criteria,
        cohorts: cohorts.len(),
        accused: BTreeSet::new(),
        steps_left: steps_max,
        found: Findings::default(),
    };
    for cohort in cohorts {
        search.examine(newcomers[cohort].to_vec());
    }
    search.found.partisans.retain(|it| !search.accused.contains(it));
    search.found
}

struct Search<'v> {
    answers: Vec<&'v [GivenAnswer]>,
    /// The voters who are not accused.
    parties: Parties,
    party_of: Vec<usize>,
    criteria: &'v NewcomerCriteria,
    cohorts: usize,
    accused: BTreeSet<usize>,
    steps_left: usize,
    found: Findings,
}

impl Search<'_> {
    fn examine(&mut self, mut cohort: Vec<usize>) {
        cohort.retain(|it| !self.accused.contains(it));
        cohort.sort_unstable();
        let (mut rest, mut odds_min) = (cohort.clone(), ODDS_AGAINST_PARTY_MIN);
        while let Some(copies) = self.likeliest_group(&rest) {
            let members = Vec::from_iter(copies.members.iter().map(|it| rest[*it]));
            rest.retain(|it| members.binary_search(it).is_err());
            let group = self.describe(&cohort, &copies, members);
            if group.members.len() < MEMBERS_MIN {
                continue;
            }
            let may_be_unseen_party = copies.noise >= PARTY_NOISE_MIN && group.chance_of_absence() > ABSENCE_CHANCE_MAX;
            if may_be_unseen_party || copies.odds_against_party < odds_min.ln() {
                self.found.partisans.extend(group.members);
                odds_min = ODDS_AGAINST_WING_MIN;
            } else {
                self.parties = self.parties_without(&group.members);
                self.accused.extend(&group.members);
                self.found.groups.push(group);
            }
        }
    }

    fn parties_without(&self, voters: &[usize]) -> Parties {
        let mut parties = self.parties.clone();
        for voter in voters {
            parties.add(self.party_of[*voter], self.answers[*voter], -1.0);
        }
        parties
    }

    /// Returns `None` if chance can explain the cohort's answers.
    fn likeliest_group(&mut self, voters: &[usize]) -> Option<Copies> {
        if self.found.is_cut_short || voters.len() < MEMBERS_MIN {
            return None;
        }
        let cohort = Cohort {
            voters: voters.iter().map(|it| self.answers[*it]).collect(),
            others: &self.parties_without(voters),
            everybody: &self.parties.everybody,
        };
        let mut groups = Vec::new();
        for (first, noise) in starts(&cohort) {
            if self.steps_left == 0 {
                self.found.is_cut_short = true;
                break;
            }
            self.steps_left = self.steps_left.saturating_sub(cohort.steps());
            groups.push(cohort.copies_of(first, noise));
        }
        // The odds must outweigh the number of pairs from which a group could have grown.
        let odds_min = (size(self.cohorts) * size(voters.len()).powi(2) / 2.0).ln();
        groups.retain(|it| it.members.len() >= MEMBERS_MIN && it.odds_against_chance >= odds_min);
        groups.into_iter().max_by(|a, b| a.odds_against_chance.total_cmp(&b.odds_against_chance))
    }

    /// Leaves out the members who miss the criteria.
    fn describe(&mut self, cohort: &[usize], copies: &Copies, mut members: Vec<usize>) -> Lookalikes {
        self.steps_left = self.steps_left.saturating_sub(self.answers.iter().map(|it| it.len()).sum());
        let compared = |voter: &usize| {
            let (all, other) = copies.line.compare(self.answers[*voter]);
            (all >= self.criteria.answers_min).then_some((all, other))
        };
        let threshold = self.criteria.threshold.map_or(Ppb(0), Ratio::ppb);
        let is_close = |(all, other): (usize, usize)| Ppb::fraction((all - other) as u128, all as u128) >= threshold;
        members.retain(|it| compared(it).is_some_and(is_close));
        let is_other = |it: &usize| cohort.binary_search(it).is_err() && !self.accused.contains(it);
        let others = Vec::from_iter((0..self.answers.len()).filter(is_other).filter_map(|it| compared(&it)));
        let alike = others.iter().filter(|(all, other)| size(*other) <= copies.noise * size(*all));
        Lookalikes {
            members,
            disputed: copies.line.answers().len(),
            newcomers: cohort.len(),
            others: others.len(),
            others_alike: alike.count(),
        }
    }
}

/// Returns the voters whose answers are the most often repeated or the most surprising, each with the noise to assume.
fn starts(cohort: &Cohort<'_>) -> Vec<(usize, f64)> {
    let mut ways = BTreeMap::new();
    for (position, answers) in cohort.voters.iter().enumerate() {
        ways.entry(answers).or_insert((position, 0)).1 += 1;
    }
    let mut starts = Vec::from_iter(ways.into_iter().map(|(answers, (position, count))| {
        let noise = if count >= MEMBERS_MIN { 0.02 } else { 0.25 };
        (size(count) * cohort.others.likelihood(answers), (position, noise))
    }));
    starts.sort_by(|a, b| a.0.total_cmp(&b.0));
    starts.into_iter().take(STARTS_MAX).map(|it| it.1).collect()
}

#[cfg(test)]
mod tests;
