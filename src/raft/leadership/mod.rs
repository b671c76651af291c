//! Who leads, and what a leader does besides replicating.

pub(crate) mod chores;
pub(crate) mod failover;
pub(crate) mod joint;
pub(crate) mod leaderless;
pub(crate) mod reach;
pub(crate) mod succession;
pub(crate) mod transfer_error;
