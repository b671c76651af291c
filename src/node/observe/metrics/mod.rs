//! The metrics of a node. Its parts report to observers, and a task samples what no event updates.

mod committee;
mod findings;
mod flagged;
mod forecast;
pub(crate) mod gauges;
mod host;
mod ledger;
mod limits;
mod observers;
mod peers;
mod raft;
mod reputations;
mod sample;
mod seat;
mod storage;
mod syncs;
pub(crate) mod values;

pub(crate) use findings::watch_findings;
pub(crate) use ledger::LedgerMetrics;
pub use observers::Observers;
pub(crate) use raft::snapshot_written;
pub(crate) use reputations::follow_reputations;
pub(crate) use sample::{SampledNode, Sources, render, watch};
