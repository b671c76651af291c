//! Models honest voters as members of parties: a Dirichlet process mixture, fitted by hard assignments.
//!
//! All likelihoods are natural logarithms.

use crate::numbers::size;

/// The weight, in voters, of what is assumed about a party before any member has answered.
const PRIOR_VOTERS: f64 = 1.0;
/// The weight, in voters, of the assumption that a new party opposes a known one.
const OPPOSITION_VOTERS: f64 = 2.0;
const PARTIES_MAX: usize = 12;
const PARTY_SHARE_MIN: f64 = 0.05;
const SWEEPS: usize = 3;

/// The number of a decision, and a number that is the same for equal answers to it.
pub(super) type GivenAnswer = (usize, usize);

/// Counts a group's answers to each decision.
#[derive(Clone, Default)]
pub(super) struct AnswerCounts {
    voters: f64,
    counts: Vec<Vec<f64>>,
    totals: Vec<f64>,
}

impl AnswerCounts {
    pub(super) fn of<'a>(voters: impl Iterator<Item = &'a [GivenAnswer]>) -> Self {
        let mut all = Self::default();
        for answers in voters {
            for &(decision, answer) in answers {
                let decisions = all.totals.len().max(decision + 1);
                all.totals.resize(decisions, 0.0);
                all.counts.resize_with(decisions, || vec![0.0; 2]);
                let counts = &mut all.counts[decision];
                counts.resize(counts.len().max(answer + 1), 0.0);
            }
            all.add(answers, 1.0);
        }
        all
    }

    /// Returns counts without voters, with `total` for each decision, in the proportions `weigh(share, number of answers)`.
    fn reweighted(&self, total: f64, weigh: impl Fn(f64, f64) -> f64) -> Self {
        let mut new = self.clone();
        for (counts, old) in new.counts.iter_mut().zip(&self.totals) {
            let answers = size(counts.len());
            let weight = |count: f64| weigh(count / old.max(1.0), answers).max(1e-6);
            let sum: f64 = counts.iter().copied().map(weight).sum();
            for count in counts {
                *count = total * weight(*count) / sum;
            }
        }
        new.totals.fill(total);
        new.voters = 0.0;
        new
    }

    pub(super) fn add(&mut self, answers: &[GivenAnswer], weight: f64) {
        self.voters += weight;
        for &(decision, answer) in answers {
            self.counts[decision][answer] += weight;
            self.totals[decision] += weight;
        }
    }

    /// The share is NaN if nobody has answered the decision.
    pub(super) fn share(&self, (decision, answer): GivenAnswer) -> f64 {
        self.counts[decision][answer] / self.totals[decision]
    }

    /// The most common answer to each decision.
    pub(super) fn usual_answers(&self) -> impl Iterator<Item = Option<GivenAnswer>> {
        self.counts.iter().enumerate().map(|(decision, counts)| {
            let given = counts.iter().enumerate().filter(|(_, count)| **count > 0.0);
            let (answer, _) = given.max_by(|a, b| a.1.total_cmp(b.1))?;
            Some((decision, answer))
        })
    }

    pub(super) fn emptied(&self) -> Self {
        self.reweighted(0.0, |_, _| 1.0)
    }

    /// The likelihood of the answers of one more member.
    pub(super) fn likelihood(&self, answers: &[GivenAnswer]) -> f64 {
        // A product of 16 shares cannot underflow, and is faster than 16 logarithms.
        let product = |part: &[GivenAnswer]| part.iter().map(|it| self.share(*it)).product();
        answers.chunks(16).map(product).map(f64::ln).sum()
    }

    /// The likelihood of the answers of several more members.
    fn joint_likelihood(mut self, group: &[&[GivenAnswer]]) -> f64 {
        let join = |answers: &&[GivenAnswer]| {
            let likelihood = self.likelihood(answers);
            self.add(answers, 1.0);
            likelihood
        };
        group.iter().map(join).sum()
    }
}

#[derive(Clone)]
pub(super) struct Parties {
    parties: Vec<AnswerCounts>,
    /// A party without members. It also describes independent voters.
    pub(super) blank: AnswerCounts,
    pub(super) everybody: AnswerCounts,
}

impl Parties {
    /// Also returns the party of each voter.
    pub(super) fn fit(voters: &[&[GivenAnswer]]) -> (Self, Vec<usize>) {
        let everybody = AnswerCounts::of(voters.iter().copied());
        // Both sides are equally likely, but a ranking that few have given stays unlikely.
        let blank = everybody.reweighted(PRIOR_VOTERS, |share, answers| share.clamp(0.1 / answers, 0.2));
        let mut parties = Vec::<AnswerCounts>::new();
        let mut party_of = vec![0; voters.len()];
        for sweep in 0..SWEEPS {
            for (answers, party) in voters.iter().zip(&mut party_of) {
                if sweep > 0 {
                    parties[*party].add(answers, -1.0);
                }
                if parties.len() < PARTIES_MAX && parties.iter().all(|it| it.voters > 0.0) {
                    parties.push(blank.clone());
                }
                let fit = |it: &AnswerCounts| it.voters.max(1.0).ln() + it.likelihood(answers);
                let fits = parties.iter().map(fit).enumerate();
                *party = fits.max_by(|a, b| a.1.total_cmp(&b.1)).map_or(0, |it| it.0);
                parties[*party].add(answers, 1.0);
            }
        }
        let fitted = Self { parties, blank, everybody };
        (fitted, party_of)
    }

    /// Adds a voter with the weight 1, or removes one with -1.
    pub(super) fn add(&mut self, party: usize, answers: &[GivenAnswer], weight: f64) {
        self.parties[party].add(answers, weight);
        self.everybody.add(answers, weight);
    }

    /// The parties that have members, each with the logarithm of its share of the voters.
    fn with_shares(&self) -> impl Iterator<Item = (&AnswerCounts, f64)> {
        let parties = self.parties.iter().filter(|it| it.voters > 0.0);
        parties.map(|it| (it, (it.voters / self.everybody.voters).ln()))
    }

    /// The likelihood of a voter who belongs to one of the parties.
    pub(super) fn likelihood(&self, answers: &[GivenAnswer]) -> f64 {
        log_sum(self.with_shares().map(|(party, share)| share + party.likelihood(answers)))
    }

    /// Returns true if a party follows this line with no more noise, apart from sampling error.
    pub(super) fn have_line(&self, line: &[GivenAnswer], noise: f64) -> bool {
        self.with_shares().any(|(party, share)| {
            let (mut answers, mut deviations) = (0.0, 0.0);
            for &(decision, answer) in line {
                let given = party.totals[decision] - PRIOR_VOTERS;
                answers += given;
                deviations += given - (party.counts[decision][answer] - self.blank.counts[decision][answer]);
            }
            let z_score = |rate: f64| (deviations - rate * answers) / (answers * rate * (1.0 - rate)).sqrt();
            // Among many small parties, one comes close by chance, so they need a clearer agreement.
            let agrees = z_score(0.5) < share - 2.0;
            share.exp() >= PARTY_SHARE_MIN && agrees && z_score(noise) < 3.0
        })
    }

    /// The likelihood of voters who all join one of the parties, or all oppose it.
    pub(super) fn likelihood_as_party(&self, group: &[&[GivenAnswer]]) -> f64 {
        log_sum(self.with_shares().flat_map(|(party, share)| {
            let opposition = party.reweighted(OPPOSITION_VOTERS, |share, _| 1.0 - share);
            [party.clone(), opposition].map(|it| share + it.joint_likelihood(group))
        }))
    }
}

/// Adds numbers that are given as logarithms.
pub(super) fn log_sum(terms: impl IntoIterator<Item = f64>) -> f64 {
    let terms = terms.into_iter().filter(|it| it.is_finite());
    terms.fold(f64::NEG_INFINITY, |a, b| a.max(b) + (-(a - b).abs()).exp().ln_1p())
}
