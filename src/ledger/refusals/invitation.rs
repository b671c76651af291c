//! Reasons for refusing an invitation.

use serde::{Deserialize, Serialize};

/// The `rule` of the refusals that have an [`InvitationFault`].
pub const INVITATION_RULE: &str = "invitation";

/// Why an invitation cannot be recorded, revoked or used. New variants are appended, since refusals are replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvitationFault {
    #[error(
        "the invitation is from somebody who is not an owner or a manager of this space at present; ask for another one"
    )]
    NotAManager,
    #[error("only owners can give weights and ask for replacement keys")]
    NotAnOwner,
    #[error("only the operator can make or replace an invitation that gives a role")]
    RoleByOperator,
    #[error("an invitation can give a role only to a new member of a space other than `default`")]
    RoleOutsideSpace,
    #[error(
        "only the operator can replace the keys of owners, operators, approvers, reviewers, arbiters and programs, \
         and of people who had such rights in the last 30 days"
    )]
    SpecialRights,
    #[error("this member has refused a new key in the last 30 days, so only the operator can give them one")]
    RefusedLately,
    #[error("the invitation was used, revoked or replaced, or it has expired")]
    NotOpen,
    #[error("the space of the invitation does not exist any more")]
    SpaceRemoved,
}
