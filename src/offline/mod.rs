//! The commands that need a node's code, but no running node.

pub(crate) mod authority;
mod members;
pub(crate) mod new_store;
mod packing;
mod random;
pub(crate) mod restore;
pub(crate) mod snapshot_status;
pub(crate) mod start_check;
