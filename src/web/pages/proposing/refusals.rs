//! Runs the ledger's checks on a new proposal, and says each refusal at the field that has caused it.

use aegis_explain::time::duration;
use aegis_explain::{sentence, share_text};
use aegis_ledger::{Category, Deadline, Document, LedgerTime, Level, Policy, Refusal};
use jiff::Timestamp;

use super::fields::FieldError;
use super::quorum::{self, Electors};

pub(super) struct Opening<'a> {
    pub(super) document: &'a Document,
    pub(super) text: &'a str,
    pub(super) policy: &'a Policy,
    pub(super) level: Level,
    pub(super) at: Timestamp,
    pub(super) electors: Option<Electors>,
}

impl Opening<'_> {
    pub(super) fn check(&self) -> Result<(), FieldError> {
        let Self {
            document, policy, ..
        } = self;
        let asked = document.counting().threshold;
        if document.method.is_none() && asked.is_some_and(|asked| asked < policy.threshold) {
            return Err(FieldError {
                field: "threshold",
                text: format!(
                    "You can only ask for a larger share than the rules do, which is {}.",
                    share_text(policy.threshold)
                ),
            });
        }
        let checked = document.check_opening(self.text, policy, self.level, self.time());
        checked.map_err(|refusal| {
            let general = || FieldError::general(sentence(&refusal.to_string()));
            self.at_field(&refusal).unwrap_or_else(general)
        })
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
            Category::Standard => "A vote".to_owned(),
            category => format!("A {} vote", category.as_str()),
        };
        let (field, text) = match (rule.as_str(), allowed) {
            ("max_rounds", 1) => (
                "rounds",
                format!("{vote} has only one round. Leave the rounds empty."),
            ),
            ("max_rounds", _) => ("rounds", format!("{vote} has at most {allowed} rounds.")),
            ("voting_period", _) => self.period(&vote, self.document.max_rounds.unwrap_or(allowed)),
            ("method", _) => ("majority", sentence(&refusal.to_string())),
            _ => return None,
        };
        Some(FieldError { field, text })
    }

    fn period(&self, vote: &str, rounds: u32) -> (&'static str, String) {
        let (field, period_s) = match self.document.deadline {
            Deadline::At(end) => ("closes", end.since_ms(self.time()) / 1_000),
            Deadline::After(period_s) => ("period", period_s),
            Deadline::Policy => ("period", self.policy.voting_period_s),
        };
        let least_s = self
            .policy
            .voting_period_min_s
            .saturating_mul(rounds.into());
        let text = match (period_s < least_s, rounds) {
            (true, 1) => format!("{vote} lasts at least {}.", duration(least_s)),
            (true, _) => format!(
                "{vote} with {rounds} rounds lasts at least {}.",
                duration(least_s)
            ),
            (false, _) => format!(
                "{vote} lasts at most {}.",
                duration(aegis_ledger::VOTING_PERIOD_MAX_S)
            ),
        };
        (field, text)
    }
}
