//! Runs the ledger's checks on a new proposal, and says each refusal at the field that has caused it.

use aegis_answers::results::{Counting, VoteRule};
use aegis_explain::time::duration;
use aegis_explain::{category_name, share_of_policy};
use aegis_language::{Text, t};
use aegis_ledger::{Category, Deadline, Document, LedgerTime, Level, Policy, Refusal, SECRET_BALLOTS_MIN};
use jiff::Timestamp;

use super::fields::FieldError;
use super::quorum::{self, Electors};

pub(super) struct Opening<'a> {
    pub(super) document: &'a Document,
    pub(super) text: &'a str,
    pub(super) policy: &'a Policy,
    pub(super) level: Level,
    pub(super) at: Timestamp,
    pub(super) is_secret: bool,
    pub(super) electors: Option<Electors>,
}

impl Opening<'_> {
    pub(super) fn check(&self) -> Result<(), FieldError> {
        let Self { document, policy, .. } = self;
        let asked = document.counting().threshold;
        if document.method.is_none() && asked.is_some_and(|asked| asked < policy.threshold) {
            return Err(FieldError {
                field: "threshold",
                text: t!("propose-you-can-only-ask-larger", share = share_of_policy(policy)),
            });
        }
        let checked = document.check_opening(self.text, policy, self.level, self.time());
        checked.map_err(|refusal| {
            let general = || FieldError::of_refusal(&refusal);
            self.at_field(&refusal).unwrap_or_else(general)
        })
    }

    /// Says how the vote is decided, in the words of its own page. A meeting has its own rules.
    pub(super) fn rules(&self) -> Result<Vec<Text>, FieldError> {
        let counting = self.document.counting();
        let Some(Electors(size)) = self.electors.filter(|_| counting.later.meeting.is_none()) else {
            return Ok(Vec::new());
        };
        if self.is_secret && size < SECRET_BALLOTS_MIN {
            let text = t!("propose-too-few-for-secrecy", needed = SECRET_BALLOTS_MIN, size);
            return Err(FieldError { field: "results", text });
        }
        let terms = self.document.expected_terms(self.policy, self.level, self.time(), size);
        let terms = terms.map_err(|refusal| FieldError::of_refusal(&refusal))?;
        let rules = aegis_explain::rules(&VoteRule::from(&terms), Counting::of(&terms.counting).as_ref());
        Ok(rules.into_iter().map(Text::figures).collect())
    }

    fn time(&self) -> LedgerTime {
        LedgerTime(self.at.as_millisecond().unsigned_abs())
    }

    fn at_field(&self, refusal: &Refusal) -> Option<FieldError> {
        let Refusal::PolicyViolation { rule, .. } = refusal else {
            return None;
        };
        if rule == "quorum" {
            return Some(quorum::too_low(self.policy, self.electors));
        }
        let allowed = self.document.rounds_allowed(self.policy, self.level).ok()?;
        let vote = match self.document.category {
            Category::Standard => t!("propose-vote"),
            category => t!("propose-a-vote-category", category = category_name(category)),
        };
        let (field, text) = match (rule.as_str(), allowed) {
            ("max_rounds", 1) => ("rounds", t!("propose-only-one-round", vote)),
            ("max_rounds", _) => ("rounds", t!("propose-most-round-rounds", vote, allowed)),
            ("voting_period", _) => self.period(&vote, self.document.max_rounds.unwrap_or(allowed)),
            ("method", _) => ("majority", FieldError::of_refusal(refusal).text),
            _ => return None,
        };
        Some(FieldError { field, text })
    }

    fn period(&self, vote: &Text, rounds: u32) -> (&'static str, Text) {
        let (field, period_s) = match self.document.deadline {
            Deadline::At(end) => ("closes", end.since_ms(self.time()) / 1_000),
            Deadline::After(period_s) => ("period", period_s),
            Deadline::Policy => ("period", self.policy.voting_period_s),
        };
        let least_s = self.policy.voting_period_min_s.saturating_mul(rounds.into());
        let text = match (period_s < least_s, rounds) {
            (true, 1) => t!("propose-lasts-least", least_s = duration(least_s), vote),
            (true, _) => t!("propose-round-rounds-lasts-least", least_s = duration(least_s), vote, rounds),
            (false, _) => {
                t!("propose-lasts-most", voting_period_max_s = duration(aegis_ledger::VOTING_PERIOD_MAX_S), vote)
            }
        };
        (field, text)
    }
}
