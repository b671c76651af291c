//! Approvals: requests for one action, which the approvers that a rule names permit or refuse.

pub(crate) mod approvers;
pub(crate) mod overrides;
pub(crate) mod rules;
