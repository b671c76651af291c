//! Reasons for refusing the settings `absent` and `hold_s`.

use serde::{Deserialize, Serialize};

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum StandingFault {
    #[error("the share for absent electors is more than 0, with a denominator of at most 1000000000")]
    AbsentShare,
    #[error("this needs the method simple_majority or super_majority")]
    NoMajority,
    #[error("this needs a vote with one round; set `max_rounds` to 1")]
    SeveralRounds,
    #[error("this is not possible in a secret vote")]
    Secret,
    #[error("voters must see whether a standing vote is passing, so its results cannot be hidden")]
    Hidden,
    #[error("only a proposal of the type `decision` without an `action` can be a standing vote")]
    NotADecision,
    #[error(
        "a standing vote needs a policy with `vote_change`, without `tally_closes`, and whose `early_close` is not \
         `never`"
    )]
    Policy,
    #[error("the hold must last at least {least_s} s, which is the policy's shortest voting period")]
    TooShort { least_s: u64 },
    #[error("the hold must be shorter than the voting period of {period_s} s; choose a longer period")]
    TooLong { period_s: u64 },
}
