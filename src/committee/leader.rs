//! Watches the Raft leader, and counts the complaints about it.

pub(crate) mod complaints;
pub(crate) mod leader_monitor;
pub(crate) mod tenure;
