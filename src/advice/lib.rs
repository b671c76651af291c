//! Tells voters and approvers what the ledger already knows about a proposal.
//!
//! Advice never votes, blocks or changes a count, and it is not stored. So this crate may use floats and hash maps. It
//! has no access to clocks, files or sockets: it reads an [`Archive`](aegis_ledger::Archive), and returns answers.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod advise;
mod cache;
mod changes;
mod forecast;
mod history;
mod json;
mod newest;
mod numbers;
mod open_vote;
mod outcomes;
mod past_votes;
mod precedents;
mod similarity;
pub mod summary;
mod sybil;
mod warnings;

pub use advise::{Adviser, forecast_quality};
pub use cache::AdviceCache;
pub use outcomes::OutcomeQuery;
pub use sybil::{NewcomerCriteria, newcomers, tipped_by};
