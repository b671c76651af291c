//! Tiers, by which large amounts need more votes or approvals.

use aegis_ledger::{Category, Field, Name, Principal, Ratio, RequiredTier, Tier, TierSet};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::values::{Text, Time};

pub const LIST: ApiPath<TierList> = ApiPath::new("/tiers");

/// The tiers of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TierList {
    /// The sets of tiers, sorted by name. There are at most 16.
    pub sets: Vec<TierSetAnswer>,
}

/// The tiers for one field of the documents in a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = TierSet)]
pub struct TierSetAnswer {
    /// The name of the set.
    #[schema(value_type = String, example = "spending")]
    pub name: Name,
    /// The field with the amount.
    #[schema(value_type = String, example = "content.amount")]
    pub field: Field,
    /// The rule for approvals to whose requests the tiers apply, or null if they apply to decisions.
    #[schema(value_type = Option<String>)]
    pub rule: Option<Name>,
    /// The tiers, the lowest first.
    pub tiers: Vec<TierAnswer>,
    /// For how many seconds an approved amount is added to later amounts of its author, or null if amounts are not added
    /// up.
    pub window_s: Option<u32>,
    /// The sum that would be added to the next amount of `author`, or null without `author`.
    pub earlier: Option<u64>,
    /// Whether a vote in one of the tiers cannot be secret.
    #[serde(default)]
    #[schema(required = true)]
    pub requires_open_votes: bool,
    /// The id of the agent that set the tiers, or `administrator`.
    #[schema(value_type = String)]
    pub set_by: Text<Principal>,
    /// When the tiers were set.
    #[schema(value_type = String, format = DateTime)]
    pub set_at: Time,
}

/// What a proposal needs if its amount is in this tier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Tier)]
pub struct TierAnswer {
    /// Greater amounts are in this tier, or in a higher one.
    pub over: u64,
    /// The lowest `category` of a decision, or null for approvals.
    #[schema(value_type = Option<String>)]
    pub category: Option<Category>,
    /// The lowest `metadata.aegis.absent` of a decision, like `0.1` or `1/3`, or null if it needs none.
    #[schema(value_type = Option<String>)]
    pub absent: Option<Text<Ratio>>,
    /// The lowest number of approvals of a request, or null for decisions.
    pub need: Option<u32>,
}

/// The tier that a proposal is in, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TierOfProposal {
    /// The name of the set of tiers.
    #[schema(value_type = String)]
    pub set: Name,
    /// What the proposal needs.
    pub needs: TierAnswer,
    /// The proposal's amount, or null if a request for an approval has none.
    pub amount: Option<u64>,
    /// The sum of the author's other amounts in the window.
    pub earlier: u64,
}

impl TierSetAnswer {
    pub fn new(set: TierSet, earlier: Option<u64>, requires_open_votes: bool) -> Self {
        Self {
            name: set.name,
            field: set.field,
            rule: set.rule,
            tiers: set.tiers.into_iter().map(TierAnswer::from).collect(),
            window_s: set.window_s,
            earlier,
            requires_open_votes,
            set_by: Text(set.set_by),
            set_at: Time(set.set_at),
        }
    }
}

impl From<TierSetAnswer> for TierSet {
    fn from(set: TierSetAnswer) -> Self {
        Self {
            name: set.name,
            field: set.field,
            rule: set.rule,
            tiers: set.tiers.into_iter().map(Tier::from).collect(),
            window_s: set.window_s,
            set_by: set.set_by.0,
            set_at: set.set_at.0,
        }
    }
}

impl From<Tier> for TierAnswer {
    fn from(tier: Tier) -> Self {
        Self { over: tier.over, category: tier.category, absent: tier.absent.map(Text), need: tier.need }
    }
}

impl From<TierAnswer> for Tier {
    fn from(tier: TierAnswer) -> Self {
        Self { over: tier.over, category: tier.category, absent: tier.absent.map(|Text(share)| share), need: tier.need }
    }
}

impl From<RequiredTier> for TierOfProposal {
    fn from(required: RequiredTier) -> Self {
        Self { set: required.set, needs: required.tier.into(), amount: required.amount, earlier: required.earlier }
    }
}

impl From<TierOfProposal> for RequiredTier {
    fn from(found: TierOfProposal) -> Self {
        Self { set: found.set, tier: found.needs.into(), amount: found.amount, earlier: found.earlier }
    }
}
