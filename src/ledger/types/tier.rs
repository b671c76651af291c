//! A tier, and the limits of tiers.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::types::{Category, Name, Ratio};

/// The maximum number of sets of tiers in a space.
pub const TIER_SETS_MAX: usize = 16;
/// The maximum number of proposals in one author's window. Each new proposal reads all of them.
pub(crate) const WINDOW_PROPOSALS_MAX: usize = 1_000;
/// The maximum number of tiers in a set.
pub(crate) const TIERS_MAX: usize = 8;
/// The greatest amount at which a tier can begin. Every JSON library reads it exactly.
pub const TIER_AMOUNT_MAX: u64 = 1_000_000_000_000_000;

/// What proposals need if their amount is greater than `over`. A tier has either a `category` or a `need`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tier {
    pub over: u64,
    /// The lowest category of a decision.
    pub category: Option<Category>,
    /// The lowest share of a vote against that each absent elector of a decision counts as.
    pub absent: Option<Ratio>,
    /// The lowest number of approvals of a request.
    pub need: Option<u32>,
}

/// The tier that a proposal is in, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequiredTier {
    /// The name of the set.
    pub set: Name,
    pub tier: Tier,
    /// The proposal's amount. `None` if a request for an approval has none.
    pub amount: Option<u64>,
    /// The sum of the author's other amounts in the window.
    pub earlier: u64,
}

impl RequiredTier {
    /// Combines the tiers of one proposal in several sets into one that asks for as much as any of them.
    pub fn strictest(all: &[Self]) -> Option<Self> {
        let demands = |it: &&Self| (it.tier.category, it.tier.need, it.tier.absent);
        let mut strictest = all.iter().max_by_key(demands)?.clone();
        strictest.tier.absent = all.iter().filter_map(|it| it.tier.absent).max();
        Some(strictest)
    }
}

/// Says why the proposal is in the tier.
impl fmt::Display for RequiredTier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (over, earlier) = (self.tier.over, self.earlier);
        match self.amount {
            None => f.write_str("the request has no amount"),
            Some(amount) if amount > over => write!(f, "the amount is over {over}"),
            Some(_) => write!(f, "the amount is over {over} together with the author's earlier {earlier}"),
        }
    }
}
