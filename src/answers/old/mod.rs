//! Readers' types that the types of the resources replace.

pub(crate) mod agents;
pub(crate) mod cluster;
pub(crate) mod committee;
pub(crate) mod proposals;
pub(crate) mod search;
