//! Explains why a proposal needs more votes or approvals.

use aegis_language::{Text, t};
use aegis_ledger::{Category, Method, Policy, RequiredTier};

use crate::requirement::share_of_policy;

use crate::standing::absent_rule;
use crate::words::category_name;

/// Says which tier a proposal is in, and what follows from that. `policy` is that of the tier's category, if it is known.
pub fn tier_text(required: &RequiredTier, policy: Option<&Policy>) -> Text {
    let (tier, earlier) = (required.tier, required.earlier);
    let reason = match required.amount {
        None => t!("tiers-request-no-amount"),
        Some(amount) if amount > tier.over => t!("tiers-amount-over", limit = tier.over),
        Some(_) => t!("tiers-amount-over-together", limit = tier.over, earlier),
    };
    let category = tier.category.filter(|category| *category > Category::Standard);
    let category = category.map(category_name).map(|category| match policy {
        None => t!("tiers-proposal", category),
        Some(policy) if policy.method == Method::Unanimous => {
            t!("tiers-proposal-needs-votes-everybody", category)
        }
        Some(policy) => t!("tiers-proposal-needs", share = share_of_policy(policy), category),
    });
    let needs = [
        tier.need.map(|need| t!("tiers-must-approve", need)),
        category,
        tier.absent.map(|share| absent_rule(&share.to_string())),
    ];
    let needs = needs.into_iter().flatten().reduce(|first, next| t!("tiers-and", first, next));
    let text = match needs {
        None => t!("tiers-all-members-decide", reason),
        Some(needs) => t!("tiers-reason-and-needs", reason, needs),
    };
    text.sentence()
}
