//! Tiers: the greater the amount in a document, the more votes the proposal needs.
//!
//! Tiers never change a vote. The document names its category or its number of approvals as usual, and the ledger
//! refuses one that asks for too little. So released verifiers can recount these votes.

use serde::{Deserialize, Serialize};

use crate::refusals::{Refusal, StandingFault, TierFault};
use crate::rules::VOTING_PERIOD_MAX_S;
use crate::rules::ethics::find;
use crate::types::{
    Category, Field, LedgerTime, Name, Principal, Ratio, RequiredTier, TIER_AMOUNT_MAX, TIERS_MAX, Tier,
};

/// The tiers for one field of the documents in a space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TierSet {
    pub name: Name,
    /// The field with the amount.
    pub field: Field,
    /// The rule for approvals to whose requests the tiers apply. `None` if they apply to decisions.
    pub rule: Option<Name>,
    /// The tiers, the lowest first.
    pub tiers: Vec<Tier>,
    /// How long an approved amount is added to later amounts of its author. `None` if amounts are not added up.
    pub window_s: Option<u32>,
    pub set_by: Principal,
    pub set_at: LedgerTime,
}

impl TierSet {
    /// Checks that the tiers fit each other and the field.
    pub(crate) fn check(&self) -> Result<(), Refusal> {
        let is_for_approvals = self.rule.is_some();
        let parents: &[&str] = if is_for_approvals { &["content.action."] } else { &["content.", "impact."] };
        if !parents.iter().any(|it| self.field.0.starts_with(it)) {
            return Err(Refusal::invalid("field", TierFault::Field));
        }
        let is_period = |seconds: u32| (1..=VOTING_PERIOD_MAX_S).contains(&seconds.into());
        if !self.window_s.is_none_or(is_period) {
            return Err(Refusal::invalid("window_s", TierFault::Window));
        }
        let fits = |tier: &Tier| match (tier.category, tier.need) {
            (Some(category), None) => !is_for_approvals && category != Category::Emergency,
            (None, Some(need)) => is_for_approvals && need > 0 && tier.absent.is_none(),
            _ => false,
        };
        let fault = if !(1..=TIERS_MAX).contains(&self.tiers.len()) {
            TierFault::Count
        } else if !self.tiers.iter().all(fits) {
            TierFault::Kind
        } else if self.tiers.iter().any(|tier| tier.over > TIER_AMOUNT_MAX) {
            TierFault::TooHigh
        } else if !self.tiers.is_sorted_by(Tier::is_below) {
            TierFault::Order
        } else {
            let mut shares = self.tiers.iter().filter_map(|tier| tier.absent);
            return shares.try_for_each(|share| check_absent_share("over", share));
        };
        Err(Refusal::invalid("over", fault))
    }

    /// Reads the amount in the text of a document. Returns `None` if the field is missing.
    /// Fails if the value is not a whole number from 0.
    pub fn amount_in(&self, text: &str) -> Result<Option<u64>, Refusal> {
        let Some(value) = find(text, &self.field) else {
            return Ok(None);
        };
        if !value.bytes().all(|byte| byte.is_ascii_digit()) {
            let fault = TierFault::NotAnAmount(self.name.clone());
            return Err(Refusal::invalid(&self.field.0, fault));
        }
        // A number with too many digits is above every tier.
        Ok(Some(value.parse().unwrap_or(u64::MAX)))
    }

    /// Returns the tier of a proposal, if it is in one. `earlier` is the sum of its author's amounts in the window.
    pub fn tier_of(&self, amount: Option<u64>, earlier: u64) -> Option<RequiredTier> {
        let sum = match amount {
            Some(amount) => amount.saturating_add(earlier),
            None if self.rule.is_some() => u64::MAX,
            None => return None,
        };
        Some(RequiredTier {
            set: self.name.clone(),
            tier: *self.tiers.iter().rfind(|tier| sum > tier.over)?,
            amount,
            earlier,
        })
    }
}

/// Checks the share of a vote against that an absent elector counts as.
pub(crate) fn check_absent_share(field: &str, share: Ratio) -> Result<(), Refusal> {
    if share > Ratio::per_mille(0) && share.is_short() {
        Ok(())
    } else {
        Err(Refusal::invalid(field, StandingFault::AbsentShare))
    }
}

impl Tier {
    fn is_below(&self, next: &Self) -> bool {
        self.over < next.over && self.category <= next.category && self.absent <= next.absent && self.need <= next.need
    }
}
