//! Sends entries and snapshots to other nodes, and checks those that arrive.

pub(crate) mod answers;
pub(crate) mod claims;
pub(crate) mod contact;
pub(crate) mod fork;
pub(crate) mod milestones;
pub(crate) mod network;
mod probe;
pub(crate) mod rpc_error;
pub(crate) mod screening;
pub(crate) mod shape;
pub(crate) mod snapshot_transfer;
