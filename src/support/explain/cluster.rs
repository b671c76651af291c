//! Explains the state of a cluster.

pub(crate) mod bottleneck;
pub(crate) mod comparison;
pub(crate) mod diagnosis;
pub(crate) mod health;
mod quorums;
