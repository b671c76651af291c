//! The client's methods, in one file for each resource of the API.

pub(crate) mod advice;
pub(crate) mod agents;
pub(crate) mod analysis;
pub(crate) mod approval_rules;
pub(crate) mod approvals;
pub(crate) mod audit;
pub(crate) mod cluster;
pub(crate) mod committee;
pub(crate) mod drafts;
pub(crate) mod erasures;
pub(crate) mod governance;
pub(crate) mod invitations;
pub(crate) mod meetings;
pub(crate) mod node;
pub(crate) mod proposals;
pub(crate) mod results;
pub(crate) mod search;
pub(crate) mod signers;
pub(crate) mod spaces;
pub(crate) mod tiers;
pub(crate) mod tokens;
pub(crate) mod votes;
