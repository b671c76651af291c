//! Decides questions with a known truth by the ledger's rules, without a log and signatures, so that rules can be compared.

use crate::decisions::proposals::{CONFIDENCE_ROUNDS, CONFIDENCE_THRESHOLD};
use crate::memory::{ConductRecord, TallyRules, side_of_most};
use crate::rules::Policy;
use crate::tables::Tally;
use crate::types::{Category, Choice, LedgerTime, Method, Outcome, PowerSource, Ppb, ProposalNo, right_side};

/// No time passes in a trial, so no score recovers.
const NOW: LedgerTime = LedgerTime(0);

/// A voter's side and confidence, or `None` if it does not answer. It is the same in all rounds.
pub type TrialAnswer = Option<(Choice, Ppb)>;

/// A fixed group of voters who decide one question after another.
#[derive(Clone, Debug)]
pub struct Trial {
    policy: Policy,
    voters: Vec<ConductRecord>,
    questions: u64,
}

impl Trial {
    /// The voters use the policy `panel`.
    pub fn of_panel(voters: usize) -> Self {
        Self { policy: Policy::panel(), voters: vec![ConductRecord::default(); voters], questions: 0 }
    }

    /// The voters use the policy `standard`, with the method `confidence_weighted`.
    pub fn of_confidence(voters: usize, accuracy_when_verified: bool) -> Self {
        let policy = Policy {
            method: Method::ConfidenceWeighted,
            threshold: CONFIDENCE_THRESHOLD,
            max_rounds: CONFIDENCE_ROUNDS,
            power: PowerSource::Reputation,
            accuracy_when_verified,
            ..Policy::initial(Category::Standard)
        };
        Self { policy, ..Self::of_panel(voters) }
    }

    /// Returns the voting power of each voter.
    pub fn powers(&self) -> impl Iterator<Item = Ppb> {
        self.voters.iter().map(|voter| {
            if self.policy.power == PowerSource::Record { voter.record.power() } else { voter.reputation(NOW) }
        })
    }

    /// Returns the side that would win, if any.
    pub fn winner(&self, answers: &[TrialAnswer]) -> Option<Choice> {
        let (policy, mut tally) = (&self.policy, Tally::default());
        let mut power_total = 0_u128;
        for (power, answer) in self.powers().zip(answers) {
            power_total = power_total.saturating_add(power.0.into());
            if let Some((side, confidence)) = *answer {
                let is_weighted = policy.method == Method::ConfidenceWeighted;
                tally.add(side, if is_weighted { power.times(confidence) } else { power });
            }
        }
        let electorate_size = self.size();
        let rules = |round| TallyRules {
            policy,
            method: policy.method,
            threshold: policy.threshold,
            is_threshold_raised: false,
            electorate_size,
            power_total,
            absent: None,
            present: None,
            silent: 0,
            quorum_required: policy.quorum_of(electorate_size, None),
            critical: false,
            round,
            max_rounds: policy.max_rounds,
            has_options: false,
            is_safeguarded: true,
            support: None,
        };
        let mut outcomes = (1..=policy.max_rounds).map(|round| tally.outcome(&rules(round)));
        right_side(outcomes.find(|outcome| *outcome != Outcome::NoConsensus)?)
    }

    /// Decides a question, and then learns from `truth` if it is given.
    pub fn decide(&mut self, answers: &[TrialAnswer], truth: Option<Choice>) -> Option<Choice> {
        let winner = self.winner(answers);
        self.questions = self.questions.saturating_add(1);
        let sides = || answers.iter().map(|answer| answer.map(|(side, _)| side));
        let right = if self.policy.accuracy_when_verified {
            truth
        } else {
            side_of_most(sides().flatten())
                .filter(|(_, heads)| winner.is_some() && heads.saturating_mul(3) > self.voters.len())
                .map(|(side, _)| side)
        };
        for (voter, side) in self.voters.iter_mut().zip(sides()) {
            if let Some((side, right)) = side.zip(right) {
                voter.update_accuracy(NOW, side == right);
            }
            voter.record.set(ProposalNo(self.questions), side.zip(truth).map(|(side, truth)| side == truth));
        }
        winner
    }

    fn size(&self) -> u64 {
        u64::try_from(self.voters.len()).unwrap_or(u64::MAX)
    }
}
