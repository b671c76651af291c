//! Refuses settings with which a proposal above the category `standard` would need fewer votes than its policy asks for.
//!
//! The terms of a vote follow from [`OpeningRules::of`], which verifiers also run on old votes and which therefore
//! cannot change. So these checks do not correct the terms: they refuse the document. They run when a proposal is
//! submitted and again when voting opens, since the policy may have changed in between.

use super::OpeningRules;
use crate::documents::Document;
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::rules::{FALLBACK_ROUND, Policy};
use crate::tables::ElectorateRecord;
use crate::types::{Category, Level, Method, PowerSource};

/// The last round in which `for` must reach the threshold.
pub(super) const THRESHOLD_ROUNDS_MAX: u32 = FALLBACK_ROUND - 1;

impl Ledger {
    /// Fails if the author's settings lower the threshold of the document's category. `policy` is that category's.
    pub(crate) fn check_threshold(&self, document: &Document, policy: &Policy) -> Result<(), Refusal> {
        if !document.has_protected_threshold(self.core.level) {
            return Ok(());
        }
        let (asked, default) = (document.category, document.default_category());
        let of_default = self.policy_for(document, default);
        if default > Category::Standard && policy.share_needed() < of_default.share_needed() {
            let reason = Reason::WeakerCategory { default, asked };
            return Err(Refusal::violation("category", reason));
        }
        document.check_threshold(policy, self.core.level)
    }

    /// Fails if the author has switched to or from quadratic voting, although the electors have different weights or
    /// powers. Quadratic voting counts credits instead of power, so the switch would favour some of them.
    pub(super) fn check_credits(
        &self,
        document: &Document,
        policy: &Policy,
        electorate: &ElectorateRecord,
    ) -> Result<(), Refusal> {
        let method = document.method.unwrap_or(policy.method);
        let switches = (method == Method::Quadratic) != (policy.method == Method::Quadratic);
        if !switches || method == Method::Unanimous || !document.has_protected_threshold(self.core.level) {
            return Ok(());
        }
        let mut votes = electorate.electors.iter().map(|it| (it.power, it.credits));
        let first = votes.next();
        if votes.all(|other| Some(other) == first) { Ok(()) } else { Err(weaker_method(document.category, method)) }
    }
}

impl OpeningRules {
    /// Returns true if the author's method drops a demand of the policy's method, whatever the threshold is.
    fn has_weaker_method_than(&self, policy: &Policy) -> bool {
        if self.method == policy.method || self.method == Method::Unanimous {
            return false;
        }
        // In quadratic voting an abstention spends no credits, so it does not weigh as much as a vote.
        let weighs_alike = ![self.method, policy.method].contains(&Method::Quadratic);
        let ignores_abstentions =
            policy.counts_abstentions(policy.method) && !(policy.counts_abstentions(self.method) && weighs_alike);
        let ignores_power = self.power != policy.power && ![self.power, policy.power].contains(&PowerSource::Equal);
        policy.method == Method::Unanimous || ignores_abstentions || ignores_power
    }

    /// Returns true if the arbiter could get a proposal that the policy's own terms would reject. The arbiter decides if
    /// neither side reaches the threshold, so even a higher threshold can help the author.
    fn leaves_more_to_arbiter_than(&self, policy: &Policy) -> bool {
        let can_escalate = self.method == Method::ConfidenceWeighted || self.max_rounds > 1;
        let drops_majority_round = self.max_rounds <= THRESHOLD_ROUNDS_MAX && policy.max_rounds > THRESHOLD_ROUNDS_MAX;
        let differs = (self.method, self.threshold) != (policy.method, policy.threshold);
        policy.arbiter.is_some() && can_escalate && (differs || drops_majority_round)
    }

    /// Returns true if the vote has a round that a simple majority decides, and the policy has none.
    pub(super) const fn adds_majority_round_to(&self, policy: &Policy) -> bool {
        self.max_rounds > THRESHOLD_ROUNDS_MAX && policy.max_rounds <= THRESHOLD_ROUNDS_MAX
    }
}

impl Document {
    pub(super) fn has_protected_threshold(&self, level: Level) -> bool {
        level.protects_thresholds() && self.category > Category::Standard
    }

    /// The part of [`Ledger::check_threshold`] that needs only the policy of the document's category.
    pub(super) fn check_threshold(&self, policy: &Policy, level: Level) -> Result<(), Refusal> {
        let category = self.category;
        if !self.options.is_empty() {
            let reason = Reason::OptionsInCategory(category);
            return Err(Refusal::violation("options", reason));
        }
        let rules = OpeningRules::of(policy, self, level)?;
        if rules.has_weaker_method_than(policy) {
            return Err(weaker_method(category, rules.method));
        }
        if rules.leaves_more_to_arbiter_than(policy) {
            let reason = Reason::ArbiterInCategory(category);
            return Err(Refusal::violation("arbiter", reason));
        }
        if rules.threshold < policy.threshold {
            let least = policy.threshold;
            let reason = Reason::ThresholdOfCategory { category, least };
            return Err(Refusal::violation("consensus_threshold", reason));
        }
        if rules.adds_majority_round_to(policy) {
            let max = THRESHOLD_ROUNDS_MAX;
            let reason = Reason::RoundsOfCategory { category, max };
            return Err(Refusal::violation("max_rounds", reason));
        }
        Ok(())
    }
}

fn weaker_method(category: Category, method: Method) -> Refusal {
    Refusal::violation("method", Reason::MethodInCategory { category, method })
}
