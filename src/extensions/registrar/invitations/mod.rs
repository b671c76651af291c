//! The invitations that owners and managers look after.

pub(crate) mod invitee_erasure;
pub(crate) mod inviting;
pub(crate) mod owners;
pub(crate) mod roster;
