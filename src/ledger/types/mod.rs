//! Basic types: ids, numbers, enumerations and events.

pub(crate) mod audit;
pub(crate) mod choice;
pub mod codec;
pub(crate) mod colour;
pub(crate) mod condition;
pub(crate) mod counting;
pub(crate) mod event;
pub(crate) mod ids;
pub(crate) mod image;
pub(crate) mod joint_key;
pub(crate) mod kinds;
pub(crate) mod level;
pub(crate) mod lifecycle;
pub(crate) mod number;
pub(crate) mod numbers;
pub(crate) mod principal;
pub(crate) mod salted;
pub(crate) mod signing;
pub(crate) mod tally_version;
pub(crate) mod tier;

pub(crate) use audit::{AuditContent, AuditEntry, ChainError, ChainVerifier};
pub(crate) use choice::{Alternative, Choice, Marks, OptionNo, Ranking};
pub(crate) use codec::CodecError;
pub(crate) use colour::{Colour, ColourError};
pub(crate) use condition::{Condition, Field, Scalar};
pub(crate) use counting::{CountingSettings, LaterCounting, Majority, NONE_OPTION, PresentRule, TieRule};
pub(crate) use event::{Event, EventKind, EventPosition};
pub(crate) use ids::{
    AgentId, AgentNo, DEFAULT_SPACE, ErasureNo, IdError, LedgerTime, LogIndex, Name, OptionId, Ordinal, ProposalNo,
    SeatName, SpaceId, TokenNo, VoteId,
};
pub(crate) use image::{Image, LogoError};
pub(crate) use joint_key::{JointKeyId, JointKeyMessage, JointKeyStep, SeatSignature};
pub(crate) use kinds::{
    Category, DelegationScope, EarlyClose, ErasureGround, EvidenceKind, Method, Outcome, PowerSource, ProposalType,
    Role, RoundCause, RuleSet, Standing, TakesOptions, Tie, right_side,
};
pub(crate) use level::Level;
pub(crate) use lifecycle::Status;
pub(crate) use number::{Ppb, Ratio, decimal};
pub(crate) use numbers::{BALLOTS_LEFT_OUT, NUMBERS_LEFT_OUT, NUMBERS_LEFT_OUT_MIN, position, position_in_round};
pub(crate) use principal::{AuthorizedGroup, Permission, Principal};
pub(crate) use salted::without_salt;
pub(crate) use signing::{AddressClaim, SignatureId, SigningMessage, SigningStep, SigningTurn};
pub(crate) use tally_version::{
    OPPONENTS_TALLY_VERSION, SECRET_OPPONENTS_TALLY_VERSION, SETTINGS_TALLY_VERSION, SafeguardEdition,
    TALLY_VERSION_MAX, opening_tally_version, released_tally_version, tally_version_with_departures,
};
pub(crate) use tier::{RequiredTier, TIER_AMOUNT_MAX, TIER_SETS_MAX, TIERS_MAX, Tier, WINDOW_PROPOSALS_MAX};
