//! Commands for people who propose.

mod changes;
pub(crate) mod election;
pub(crate) mod policy;
pub(crate) mod proposals;
pub(crate) mod propose;
