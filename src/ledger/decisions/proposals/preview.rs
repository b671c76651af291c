//! Runs the checks of an opening that need no tables, so that a form can refuse a proposal before its author signs.

use aegis_crypto::Digest;

use super::{OpeningRules, check_ethics, round_ends};
use crate::documents::{Document, ProposalSettings};
use crate::refusals::Refusal;
use crate::rules::Policy;
use crate::tables::FrozenTerms;
use crate::types::{Category, LedgerTime, Level};
use crate::{SECRET_BALLOTS_MIN, Safeguards};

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

    /// Returns the terms with which voting would open outside of a meeting, for this number of electors.
    pub fn expected_terms(
        &self,
        policy: &Policy,
        level: Level,
        opens_at: LedgerTime,
        electorate_size: u64,
    ) -> Result<FrozenTerms, Refusal> {
        let settings = ProposalSettings::read(self.settings.as_deref(), level)?;
        let rules = settings.check_counting(self, policy, level)?;
        let deadline = round_ends(self, policy, rules.max_rounds, opens_at)?;
        let terms = FrozenTerms::without_electorate(self, &settings, &rules, policy.clone(), opens_at, deadline);
        let mut terms = FrozenTerms { electorate_size, ..terms };
        terms.add_safeguards(self, level);
        terms.deadline = deadline.max(opens_at.plus_ms(terms.round_ms_min(false)));
        let least = if settings.is_secret() { SECRET_BALLOTS_MIN } else { 0 };
        terms.quorum_required = terms.quorum_of(self.quorum).max(least);
        Ok(terms)
    }

    /// Returns the most rounds that the policy allows for the method of this document.
    pub fn rounds_allowed(&self, policy: &Policy, level: Level) -> Result<u32, Refusal> {
        let unlimited = Self { max_rounds: None, ..self.clone() };
        Ok(OpeningRules::of(policy, &unlimited, level)?.max_rounds)
    }
}

impl FrozenTerms {
    pub(super) fn without_electorate(
        document: &Document,
        settings: &ProposalSettings,
        rules: &OpeningRules,
        policy: Policy,
        opened_at: LedgerTime,
        deadline: LedgerTime,
    ) -> Self {
        Self {
            opened_at,
            deadline,
            method: rules.method,
            threshold: rules.threshold,
            power: rules.power,
            max_rounds: rules.max_rounds,
            critical: document.category == Category::Critical,
            options: document.options.clone(),
            budget: document.budget,
            electorate_size: 0,
            power_total: 0,
            electorate_root: Digest::ZERO,
            voting_digest: Digest::ZERO,
            quorum_required: 0,
            policy,
            tally_version: 0,
            joint_key: None,
            counting: settings.counting,
            meeting: None,
            safeguards: None,
        }
    }

    pub(super) fn add_safeguards(&mut self, document: &Document, level: Level) {
        self.tally_version = self.tally_version_at(level);
        self.safeguards = Safeguards::of(document, self, level.safeguard_edition());
    }
}
