//! Tests whether some voters of a cohort copy a common *line* of answers, with random deviations.
//!
//! The line, the noise and the members are fitted by expectation maximisation. Two likelihood ratios then compare this
//! explanation with the honest ones: that each newcomer votes like any other voter, and that the group is a party.
//! Both include the prior of the line, so a line that merely fits a few voters proves nothing.

use super::parties::{AnswerCounts, GivenAnswer, Parties, log_sum};
use crate::numbers::size;

const ITERATIONS: usize = 4;
const MEMBER_CHANCE_MIN: f64 = 0.6;
const NOISE_MIN: f64 = 0.005;
/// No party deviates less often than this.
pub(super) const PARTY_NOISE_MIN: f64 = 0.03;
/// Most parties deviate more often than this.
const NOISE_MAX: f64 = 0.2;
/// An answer is disputed if at most this share of the voters have given it.
const DISPUTED_SHARE_MAX: f64 = 0.8;
/// The shares of honest newcomers who may belong to no party, each with its prior.
const INDEPENDENTS: [(f64, f64); 3] = [(0.02, 0.9), (0.3, 0.08), (1.0, 0.02)];

/// The answer of a group to each disputed decision.
pub(super) struct Line(Vec<Option<GivenAnswer>>);

impl Line {
    pub(super) fn answers(&self) -> Vec<GivenAnswer> {
        self.0.iter().flatten().copied().collect()
    }

    /// Returns how many of these answers are compared, and how many of those differ.
    pub(super) fn compare(&self, answers: &[GivenAnswer]) -> (usize, usize) {
        let differs = answers.iter().filter_map(|it| Some(self.0[it.0]? != *it));
        differs.fold((0, 0), |(all, other), differs| (all + 1, other + usize::from(differs)))
    }
}

/// Voters who joined together, and what is known about the rest.
pub(super) struct Cohort<'a> {
    pub(super) voters: Vec<&'a [GivenAnswer]>,
    pub(super) others: &'a Parties,
    /// The answers of the cohort and of the others.
    pub(super) everybody: &'a AnswerCounts,
}

pub(super) struct Copies {
    pub(super) line: Line,
    /// The positions in the cohort of the voters who probably copy the line.
    pub(super) members: Vec<usize>,
    /// The share of the members' answers that differ from the line.
    pub(super) noise: f64,
    /// The logarithm of the likelihood ratio against newcomers who vote like anybody else.
    pub(super) odds_against_chance: f64,
    /// The logarithm of the likelihood ratio against a party.
    pub(super) odds_against_party: f64,
}

/// A voter's disputed answers, and their likelihoods.
struct Explained {
    answers: Vec<GivenAnswer>,
    as_copy: f64,
    as_partisan: f64,
    as_independent: f64,
}

impl Explained {
    fn as_honest(&self, independents: f64) -> f64 {
        mix(independents, self.as_independent, self.as_partisan)
    }

    fn chance_of_copy(&self, copies: f64, independents: f64) -> f64 {
        let either = mix(copies, self.as_copy, self.as_honest(independents));
        (copies.ln() + self.as_copy - either).exp()
    }
}

fn mix(share: f64, one: f64, other: f64) -> f64 {
    log_sum([share.ln() + one, (1.0 - share).ln() + other])
}

/// Returns the likelihood of a cohort with this share of copies, and the likeliest share of independent voters.
fn likelihood(voters: &[Explained], copies: f64) -> (f64, f64) {
    let each = INDEPENDENTS.map(|(independents, prior)| {
        let voters = voters.iter().map(|it| mix(copies, it.as_copy, it.as_honest(independents)));
        (prior.ln() + voters.sum::<f64>(), independents)
    });
    let best = each.into_iter().max_by(|a, b| a.0.total_cmp(&b.0));
    (log_sum(each.map(|it| it.0)), best.unwrap_or_default().1)
}

/// Returns the odds that a group follows its line more closely than any party does.
fn odds_against_discipline(line: &Line, group: &[&[GivenAnswer]], noise: f64) -> f64 {
    let at = |noise: f64| -> f64 {
        let each = group.iter().map(|it| line.compare(it));
        each.map(|(all, other)| size(other) * noise.ln() + size(all - other) * (1.0 - noise).ln()).sum()
    };
    at(noise) - at(noise.max(PARTY_NOISE_MIN))
}

impl Cohort<'_> {
    /// About the number of answers that [`Self::copies_of`] reads.
    pub(super) fn steps(&self) -> usize {
        ITERATIONS * self.voters.iter().map(|it| it.len() + 16).sum::<usize>()
    }

    /// Fits a group, beginning with the answers of the voter at this position.
    pub(super) fn copies_of(&self, first: usize, mut noise: f64) -> Copies {
        let mut chances = vec![0.0; self.voters.len()];
        chances[first] = 1.0;
        let (mut line, mut voters, mut copies) = (Line(Vec::new()), Vec::new(), 0.5);
        for iteration in 0..ITERATIONS {
            line = self.line(&chances);
            if iteration > 0 {
                noise = self.noise(&line, &chances).clamp(NOISE_MIN, NOISE_MAX);
            }
            voters = self.explain(&line, noise);
            let (_, independents) = likelihood(&voters, copies);
            for (chance, voter) in chances.iter_mut().zip(&voters) {
                *chance = voter.chance_of_copy(copies, independents);
            }
            copies = (chances.iter().sum::<f64>() + 1.0) / size(chances.len() + 2);
        }
        let members = Vec::from_iter((0..chances.len()).filter(|it| chances[*it] > MEMBER_CHANCE_MIN));
        let group = Vec::from_iter(members.iter().map(|it| &voters[*it].answers[..]));
        let as_copies: f64 = members.iter().map(|it| voters[*it].as_copy).sum();
        let answers = line.answers();
        let prior = mix(0.5, self.others.blank.likelihood(&answers), self.others.likelihood(&answers));
        Copies {
            odds_against_chance: prior + likelihood(&voters, copies).0 - likelihood(&voters, 0.0).0,
            odds_against_party: if self.others.have_line(&answers, noise) {
                0.0
            } else {
                (prior + as_copies - self.others.likelihood_as_party(&group))
                    .max(odds_against_discipline(&line, &group, noise))
            },
            noise: self.noise(&line, &chances),
            line,
            members,
        }
    }

    /// Voting with everybody else neither hides a voter nor accuses one, so only disputed answers count. The others
    /// are also counted alone, since the cohort may outnumber them.
    fn line(&self, chances: &[f64]) -> Line {
        let mut counts = self.everybody.emptied();
        for (answers, chance) in self.voters.iter().zip(chances) {
            counts.add(answers, *chance);
        }
        let is_disputed = |answer: &GivenAnswer| {
            let of_others = self.others.everybody.share(*answer);
            !of_others.is_nan() && of_others.min(self.everybody.share(*answer)) <= DISPUTED_SHARE_MAX
        };
        Line(counts.usual_answers().map(|it| it.filter(is_disputed)).collect())
    }

    fn noise(&self, line: &Line, chances: &[f64]) -> f64 {
        let (mut compared, mut deviations) = (f64::MIN_POSITIVE, 0.0);
        for (answers, chance) in self.voters.iter().zip(chances) {
            let (all, other) = line.compare(answers);
            compared += chance * size(all);
            deviations += chance * size(other);
        }
        deviations / compared
    }

    fn explain(&self, line: &Line, noise: f64) -> Vec<Explained> {
        let blank = &self.others.blank;
        let follows = (1.0 - noise).ln();
        let as_copy = |given: &GivenAnswer| match line.0[given.0].filter(|usual| usual != given) {
            Some(usual) => (noise * blank.share(*given) / (1.0 - blank.share(usual))).ln(),
            None => follows,
        };
        let explain = |answers: &&[GivenAnswer]| {
            let disputed = answers.iter().filter(|it| line.0[it.0].is_some());
            let answers = Vec::from_iter(disputed.copied());
            Explained {
                as_copy: answers.iter().map(as_copy).sum(),
                as_partisan: self.others.likelihood(&answers),
                as_independent: blank.likelihood(&answers),
                answers,
            }
        };
        self.voters.iter().map(explain).collect()
    }
}
