//! Commands for people who propose.

mod changes;
pub(crate) mod election;
mod faults;
pub(crate) mod policy;
pub(crate) mod proposals;
pub(crate) mod propose;
