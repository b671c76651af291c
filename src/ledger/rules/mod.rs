//! Policies, and the ethical rules that every proposal has to respect.

pub(crate) mod ethics;
pub(crate) mod meeting;
pub(crate) mod policy;
pub(crate) mod report_weights;
pub(crate) mod requirement;
pub(crate) mod safeguards;
pub(crate) mod secret;
pub(crate) mod tiers;
pub(crate) mod track_record;

pub(crate) use ethics::RuleInput;
pub(crate) use meeting::{MEETING_RULES_FIELD, MeetingRules};
pub(crate) use policy::{
    FALLBACK_ROUND, Policy, ROUNDS_MAX, VOTING_PERIOD_MAX_S, VOTING_PERIOD_MIN_S, initial_policies_digest,
};
pub(crate) use report_weights::{REPORT_WEIGHTS_FIELD, ReportWeights};
pub(crate) use requirement::{Requirement, ShareBase};
pub(crate) use safeguards::{SupportRule, more_than_a_third, round_ms};
pub(crate) use secret::{KEY_SEATS_MIN, SECRET_BALLOTS_MIN, SECRET_REPLACEMENTS_MAX};
pub(crate) use tiers::{TierSet, check_absent_share};
pub(crate) use track_record::TrackRecord;
