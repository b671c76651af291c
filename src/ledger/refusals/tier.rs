//! Reasons for refusing a set of tiers, or a proposal that asks for less than its tier.

use serde::{Deserialize, Serialize};

use crate::types::{
    Category, Name, Ratio, RequiredTier, TIER_AMOUNT_MAX, TIER_SETS_MAX, TIERS_MAX, WINDOW_PROPOSALS_MAX,
};

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum TierFault {
    #[error("name a field in `content` or `impact`, or with a rule one in `content.action`")]
    Field,
    #[error("a window lasts from one second to three years")]
    Window,
    #[error("a set has 1 to {TIERS_MAX} tiers")]
    Count,
    #[error(
        "with a rule, each tier needs a number of approvals from 1; without one, the category standard, significant \
         or critical"
    )]
    Kind,
    #[error("a tier can begin at no more than {TIER_AMOUNT_MAX}")]
    TooHigh,
    #[error("list the tiers from the lowest amount up; none can ask for less than the one before")]
    Order,
    #[error("a space can have at most {TIER_SETS_MAX} sets of tiers; end one first")]
    TooManySets,
    #[error("the space has no tiers named {0}; GET /tiers lists those that it has")]
    NoSuchSet(Name),
    #[error("the tiers {0} need a whole number from 0 here, without quotes, a sign or decimals")]
    NotAnAmount(Name),
    #[error(
        "the author has {WINDOW_PROPOSALS_MAX} open or approved proposals in the window of the tiers {0}, which is \
         the maximum"
    )]
    FullWindow(Name),
    #[error("{required}, so the tiers {} need {demand}", .required.set)]
    Unmet { required: RequiredTier, demand: TierDemand },
}

/// What a tier needs and a proposal lacks. New variants are appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum TierDemand {
    #[error("the category {}", .0.as_str())]
    Category(Category),
    #[error("`metadata.aegis.absent` with at least {0}")]
    Absent(Ratio),
    #[error("{0} approvals")]
    Approvals(u32),
    #[error("{need} approvals, but the rule asks only {of} agents")]
    Approvers { need: u32, of: u64 },
    #[error("a vote for or against by all members; leave out `method`, `options` and `electorate`")]
    UsualVote,
    #[error("a regular vote, not an emergency action")]
    NoEmergency,
    #[error("a vote that is not secret, so that delegations count")]
    OpenVote,
}
