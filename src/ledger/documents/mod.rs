//! The documents that people sign: proposals with their settings and effects, and ballots.

pub(crate) mod approvals;
pub(crate) mod ballot;
pub(crate) mod counting;
pub(crate) mod document;
pub(crate) mod effects;
pub(crate) mod policies;
pub(crate) mod repeats;
mod safeguards;
pub(crate) mod settings;
pub(crate) mod signed_ballot;
mod tiers;
pub(crate) mod zone;
