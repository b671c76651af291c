//! Helps to investigate a Sybil attack, in which one person votes through many agents.
//!
//! [`newcomers`] finds agents that joined together and vote alike, and [`tipped_by`] the decisions that agents have
//! changed. Both only read, and see only the answers that their [`Archive`](aegis_ledger::Archive) shows.

mod copies;
mod lookalikes;
mod newcomers;
mod parties;
mod tipped;

pub use lookalikes::NewcomerCriteria;
pub use newcomers::newcomers;
pub use tipped::tipped_by;
