//! Checks the settings `absent` and `hold_s` against the document and the policy.

use super::OpeningRules;
use crate::documents::{AnswerVisibility, Deadline, Document, ProposalSettings};
use crate::refusals::{Refusal, StandingFault};
use crate::rules::{Policy, check_absent_share};
use crate::types::{EarlyClose, LedgerTime, Method};

const ABSENT: &str = "metadata.aegis.absent";
const HOLD: &str = "metadata.aegis.hold_s";

impl ProposalSettings {
    /// Fails if absent electors cannot count against the proposal, or if it cannot be a standing vote. Voting opens at
    /// `opens_at`.
    pub(super) fn check_standing(
        &self,
        document: &Document,
        policy: &Policy,
        rules: &OpeningRules,
        opens_at: LedgerTime,
    ) -> Result<(), Refusal> {
        if let Some(share) = self.counting.absent {
            check_absent_share(ABSENT, share)?;
            self.check_majority(rules).map_err(|fault| Refusal::invalid(ABSENT, fault))?;
        }
        let Some(hold_s) = self.counting.hold_s else {
            return Ok(());
        };
        let period_s = match document.deadline {
            Deadline::At(deadline) => deadline.since_ms(opens_at) / 1_000,
            Deadline::After(period_s) => period_s,
            Deadline::Policy => policy.voting_period_s,
        };
        self.check_majority(rules)
            .and_then(|()| self.check_hold(document, policy, hold_s, period_s))
            .map_err(|fault| Refusal::invalid(HOLD, fault))
    }

    fn check_majority(&self, rules: &OpeningRules) -> Result<(), StandingFault> {
        if !matches!(rules.method, Method::SimpleMajority | Method::SuperMajority) {
            Err(StandingFault::NoMajority)
        } else if rules.max_rounds > 1 {
            Err(StandingFault::SeveralRounds)
        } else if self.is_secret() {
            Err(StandingFault::Secret)
        } else {
            Ok(())
        }
    }

    fn check_hold(
        &self,
        document: &Document,
        policy: &Policy,
        hold_s: u64,
        period_s: u64,
    ) -> Result<(), StandingFault> {
        let least_s = policy.voting_period_min_s;
        let never_closes_early = policy.early_close == EarlyClose::Never;
        if !document.is_question() {
            Err(StandingFault::NotADecision)
        } else if self.results != AnswerVisibility::Always {
            Err(StandingFault::Hidden)
        } else if !policy.vote_change || policy.tally_closes || never_closes_early {
            Err(StandingFault::Policy)
        } else if hold_s < least_s {
            Err(StandingFault::TooShort { least_s })
        } else if hold_s >= period_s {
            Err(StandingFault::TooLong { period_s })
        } else {
            Ok(())
        }
    }
}
