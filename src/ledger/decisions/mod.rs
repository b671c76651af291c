//! The life cycle of a proposal: submission, voting, certification, and carrying out the decision.

pub(crate) mod after;
pub(crate) mod appeals;
pub(crate) mod approval_rules;
pub(crate) mod approvers;
pub(crate) mod casting;
pub(crate) mod certificates;
pub(crate) mod clock;
pub(crate) mod demands;
pub(crate) mod departures;
pub(crate) mod detection;
pub(crate) mod eligibility;
pub(crate) mod encrypted;
pub(crate) mod given_keys;
pub(crate) mod hidden;
pub(crate) mod hold;
pub(crate) mod overrides;
pub(crate) mod proposals;
pub(crate) mod result;
pub(crate) mod schedule;
pub(crate) mod tiers;
pub(crate) mod trial;
pub(crate) mod truth;
