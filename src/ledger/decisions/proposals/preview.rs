//! Runs the checks of an opening that need no tables, so that a form can refuse a proposal before its author signs.

use super::{OpeningRules, check_ethics, round_ends};
use crate::documents::{Document, ProposalSettings};
use crate::refusals::Refusal;
use crate::rules::Policy;
use crate::types::{LedgerTime, Level};

impl Document {
    /// Fails if the policy would not let voting open at `opens_at`. `text` is the text of this document.
    pub fn check_opening(
        &self,
        text: &str,
        policy: &Policy,
        level: Level,
        opens_at: LedgerTime,
    ) -> Result<(), Refusal> {
        let settings = ProposalSettings::read(self.settings.as_deref(), level)?;
        self.check_suspension(&settings, level)?;
        if self.has_protected_threshold(level) {
            self.check_threshold(policy, level)?;
        }
        let rules = settings.check_counting(self, policy, level)?;
        if settings.counting.later.meeting.is_none() {
            round_ends(self, policy, rules.max_rounds, opens_at)?;
        }
        settings.check_standing(self, policy, &rules, opens_at)?;
        check_ethics(policy, self, text, level)
    }

    /// Returns the most rounds that the policy allows for the method of this document.
    pub fn rounds_allowed(&self, policy: &Policy, level: Level) -> Result<u32, Refusal> {
        let unlimited = Self { max_rounds: None, ..self.clone() };
        Ok(OpeningRules::of(policy, &unlimited, level)?.max_rounds)
    }
}
