//! The life cycle of a proposal: submission, voting, certification, and carrying out the decision.

pub(crate) mod after;
pub(crate) mod casting;
pub(crate) mod certificates;
pub(crate) mod clock;
pub(crate) mod departures;
pub(crate) mod eligibility;
pub(crate) mod given_keys;
pub(crate) mod hidden;
pub(crate) mod hold;
pub(crate) mod proposals;
pub(crate) mod trial;
pub(crate) mod truth;

pub(crate) use after::{EffectivenessRecord, RulingRecord};
pub(crate) use eligibility::{can_vote_with, check_standing, ineligibility_of};
pub(crate) use given_keys::is_signed_with_given_key;
pub(crate) use hidden::{HiddenAnswerFilter, HiddenRounds};
pub(crate) use proposals::{OpeningRules, check_ethics, round_ends};
pub(crate) use truth::TruthRecord;
