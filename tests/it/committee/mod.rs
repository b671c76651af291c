//! Clusters with a committee: certificates, seats, signed commands and forks.

pub mod auditors;
mod deciders;
mod drill;
mod follower;
mod forked;
mod orders;
mod rulebook;
mod seat_keys;
mod seats;
mod signers;
mod thresholds;
mod trial;
pub mod witnesses;
