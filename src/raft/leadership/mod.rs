//! Leadership, and the leader's tasks other than replication.

pub(crate) mod chores;
pub(crate) mod failover;
pub(crate) mod joint;
pub(crate) mod leaderless;
pub(crate) mod reach;
pub(crate) mod succession;
pub(crate) mod transfer_error;
