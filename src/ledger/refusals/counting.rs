//! Reasons for refusing the counting settings of a proposal, or a ballot that breaks them.

use serde::{Deserialize, Serialize};

use crate::types::Ratio;

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum CountingFault {
    #[error("a request for an approval is decided by the number of its approvers; leave this setting out")]
    InApproval,
    #[error("only a vote on options has seats")]
    SeatsWithoutOptions,
    #[error("a vote on a budget has no seats; it funds as many options as the budget allows")]
    SeatsOfBudget,
    #[error("a vote on {options} options can fill 1 to {options} seats, not {seats}")]
    Seats { seats: u32, options: usize },
    #[error("only the methods `approval` and `budget` take a limit of choices")]
    LimitOfMethod,
    #[error("with {options} options, the limit of choices must be from 1 to {options}, not {limit}")]
    Limit { limit: u32, options: usize },
    #[error("only the method `budget` leaves money that a completion could spend")]
    CompletionOfMethod,
    #[error("in a vote for or against, the policy says what a tie means")]
    TieOfSides,
    #[error("a vote on a budget cannot leave a tie undecided; the ids of the options break it")]
    TieOfBudget,
    #[error("only a vote for or against has a threshold")]
    ThresholdOfOptions,
    #[error("the document has a `consensus_threshold` already; leave one of the two out")]
    TwoThresholds,
    #[error("the method `unanimous` needs all votes already")]
    ThresholdOfUnanimous,
    #[error("the denominator of a fraction can be at most 1000000000")]
    LongFraction,
    #[error("a proposal can only raise its threshold; this vote needs {least}, which is more than {asked}")]
    LowerThreshold { least: Ratio, asked: Ratio },
    #[error("at most {limit} of the options, not {found}")]
    TooManyChoices { limit: u32, found: usize },
    #[error("among votes on options, only `plurality` and `approval` can ask for a majority")]
    MajorityOfMethod,
    #[error("a vote for or against needs its threshold already; `absolute` is for elections")]
    MajorityOfSides,
    #[error("only a vote in a meeting can need a majority of those present")]
    PresentOutsideMeeting,
    #[error("`absent` counts those without a ballot already; leave one of the two out")]
    PresentAndAbsent,
    #[error("it needs an election that has an option with the id `none`")]
    NoneMissing,
}
