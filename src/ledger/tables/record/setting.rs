//! The parameters and modules that decisions have set.

use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::rules::ReportWeights;
use crate::types::{LedgerTime, ProposalNo, Scalar};

/// A value that a decision has set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingRecord<T> {
    pub value: T,
    /// When the value was set.
    pub since: LedgerTime,
    /// The decision that set the value.
    pub proposal: ProposalNo,
}

record!(SettingRecord<Scalar> in Parameters, "parameter", key::setting(name: &'a str));
record!(SettingRecord<ReportWeights> in ReportWeights, "setting", key::setting(name: &'a str));
record!(SettingRecord<bool> in Modules, "module", key::setting(name: &'a str));
