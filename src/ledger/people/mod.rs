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
mod sanctions;
pub(crate) mod spaces;
pub(crate) mod tokens;

pub(crate) use agents::Registration;
pub(crate) use custody::refusing_key;
pub(crate) use deciders::{OBJECTION_S, is_decided_by_deciders};
pub(crate) use guests::GuestKeyRecord;
pub(crate) use invitations::record::{InvitationPurpose, InvitationsRecord};
pub(crate) use spaces::unknown;
