//! Explains why a proposal needs more votes or approvals.

use aegis_ledger::{Category, Method, Policy, RequiredTier};

use crate::rules::share_text;
use crate::sentence::sentence;
use crate::standing::absent_rule;

/// Says which tier a proposal is in, and what follows from that. `policy` is that of the tier's category, if it is known.
#[must_use]
pub fn tier_text(required: &RequiredTier, policy: Option<&Policy>) -> String {
    let tier = required.tier;
    let share = policy.map_or_else(String::new, |policy| match policy.method {
        Method::Unanimous => ": it needs the votes of everybody".to_owned(),
        _ => format!(": it needs {}", share_text(policy.threshold)),
    });
    let category = tier
        .category
        .filter(|category| *category > Category::Standard);
    let needs = [
        tier.need.map(|need| format!("{need} must approve")),
        category.map(|category| format!("this proposal is {}{share}", category.as_str())),
        tier.absent.map(|share| absent_rule(&share.to_string())),
    ];
    let needs: Vec<_> = needs.into_iter().flatten().collect();
    sentence(&match needs.is_empty() {
        true => format!("{required}, so all members decide by the usual rule"),
        false => format!("{required}, so {}", needs.join(", and ")),
    })
}
