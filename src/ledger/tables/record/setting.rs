//! The parameters and modules that decisions have set.

use serde::{Deserialize, Serialize};

use super::Record;
use crate::rules::report_weights::ReportWeights;
use crate::tables::table::Table;
use crate::types::condition::Scalar;
use crate::types::ids::{LedgerTime, ProposalNo};

/// A value that a decision has set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingRecord<T> {
    pub value: T,
    /// When the value was set.
    pub since: LedgerTime,
    /// The decision that set the value.
    pub proposal: ProposalNo,
}

impl Record for SettingRecord<Scalar> {
    const TABLE: Table = Table::Parameters;
    const NAME: &'static str = "parameter";
}

impl Record for SettingRecord<ReportWeights> {
    const TABLE: Table = Table::ReportWeights;
    const NAME: &'static str = "setting";
}

impl Record for SettingRecord<bool> {
    const TABLE: Table = Table::Modules;
    const NAME: &'static str = "module";
}
