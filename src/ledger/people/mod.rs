//! Agents with their keys, roles, spaces, delegations and voting power.

pub(crate) mod agents;
pub(crate) mod conduct;
pub(crate) mod custody;
pub(crate) mod deciders;
pub(crate) mod delegations;
pub(crate) mod emptied;
pub(crate) mod groups;
pub(crate) mod guests;
pub(crate) mod invitations;
pub(crate) mod keys;
pub(crate) mod names;
pub(crate) mod newcomers;
pub(crate) mod operators;
pub(crate) mod power;
pub(crate) mod removal;
pub(crate) mod spaces;
pub(crate) mod tokens;
