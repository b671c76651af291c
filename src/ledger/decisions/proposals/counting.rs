//! Checks the counting settings of a proposal against its document and its policy.

use super::OpeningRules;
use crate::documents::{Document, ProposalSettings};
use crate::refusals::Refusal;
use crate::rules::Policy;
use crate::types::Level;

impl ProposalSettings {
    /// Fails if a counting setting is impossible, and otherwise returns the rules of the vote with these settings. It
    /// runs when a proposal is submitted and again when voting opens, since the policy may have changed in between.
    pub(crate) fn check_counting(
        &self,
        document: &Document,
        policy: &Policy,
        level: Level,
    ) -> Result<OpeningRules, Refusal> {
        self.counting.check(document)?;
        let mut rules = OpeningRules::of(policy, document, level)?;
        rules.threshold = self.counting.raise(rules.method, rules.threshold)?;
        Ok(rules)
    }
}
