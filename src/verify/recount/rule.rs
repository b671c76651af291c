//! Checks that a bundle proves an approval under a certain rule.

use aegis_ledger::{Name, NamedRule, Outcome, SpaceId};

use crate::checks::{Checks, VerifyError};
use crate::fault::RuleFault;
use crate::recount::ProvenBundle;

/// The rule that an approval must follow.
#[derive(Clone, Debug)]
pub struct DemandedRule {
    /// The rule's space, or `None` for `default`. The owners of any space can give a rule any name.
    pub space: Option<SpaceId>,
    pub name: Name,
    /// The rule's version, or `None` if any version is accepted.
    pub version: Option<u32>,
}

impl DemandedRule {
    /// Checks that the bundle's request follows this rule and was approved.
    ///
    /// # Errors
    /// The check failed.
    pub fn check(&self, checks: &mut Checks<'_>, proven: &ProvenBundle) -> Result<(), VerifyError> {
        let found = |rule: &&NamedRule| format!("the request was approved under {rule}");
        checks.check("rule", self.rule_of(proven), found).map(drop)
    }

    fn rule_of<'p>(&self, proven: &'p ProvenBundle) -> Result<&'p NamedRule, RuleFault> {
        let found = proven.approvers().and_then(|it| it.rule.as_ref()).ok_or(RuleFault::NoRule)?;
        let demanded = NamedRule {
            space: self.space.clone(),
            name: self.name.clone(),
            version: self.version.unwrap_or(found.version),
        };
        if *found != demanded {
            let found = found.clone();
            return Err(RuleFault::OtherRule { found, demanded });
        }
        match proven.decision().statement.outcome {
            Outcome::Approved => Ok(found),
            outcome => Err(RuleFault::NotApproved(outcome)),
        }
    }
}
