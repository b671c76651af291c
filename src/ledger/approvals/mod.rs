//! Approvals: requests for one action, which the approvers that a rule names permit or refuse.

pub(crate) mod approvers;
pub(crate) mod overrides;
pub(crate) mod rules;

pub(crate) use approvers::{Lapse, RuleGroups};
pub(crate) use overrides::OverrideRecord;
pub(crate) use rules::check_enough;
pub(crate) use rules::required::check_required_rule;
