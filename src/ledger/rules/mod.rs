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
