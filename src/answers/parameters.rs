//! Parameters: the values that the members of a space have set by their votes.

use aegis_crypto::Digest;
use aegis_ledger::query::ParameterEvidence;
use aegis_ledger::{Name, ParameterRecord, ProposalNo, ReportWeights, VerdictFile};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::page;
use crate::path::ApiPath;
use crate::values::{Text, Time};

pub const READ: ApiPath<ParameterAnswer> = ApiPath::new("/parameters/{name}");
pub const HISTORY: ApiPath<ParameterHistory> = ApiPath::new("/parameters/{name}/history");

/// A version of a parameter.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Setting_String)]
pub struct Parameter {
    #[schema(value_type = String)]
    pub name: Name,
    /// Any JSON. It is null if this version has deleted the parameter.
    #[schema(value_type = serde_json::Value)]
    pub value: Box<RawValue>,
    /// From 1, without gaps.
    #[serde(default)]
    #[schema(required = true)]
    pub version: u64,
    /// The time from which this applies.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// The id of the proposal that has set it.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
}

/// Converts a stored value. `None` becomes null.
pub fn value_of(stored: Option<String>) -> Box<RawValue> {
    stored.map(|text| RawValue::from_string(text).expect("a stored value is JSON")).unwrap_or_default()
}

impl From<ParameterRecord> for Parameter {
    fn from(ParameterRecord { name, value, version, since, proposal }: ParameterRecord) -> Self {
        Self { name, value: value_of(value), version, since: Time(since), proposal_id: Text(proposal) }
    }
}

/// The newest version of a parameter, with its proof.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ParameterAnswer {
    pub parameter: Parameter,
    /// The cluster's incarnation. A version can go back only when this rises, after a restore.
    pub incarnation: u64,
    /// True until the committee has signed the verdict that covers this version.
    pub unproved: bool,
    /// Null while the version is unproved, and for a value from before level 10.
    pub proof: Option<ParameterProof>,
}

/// Proves that a verdict covers a version of a parameter. docs/formats/parameter.md describes it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ParameterProof {
    /// The exact text with the name, the value and the version.
    pub leaf: String,
    pub index: u64,
    pub size: u64,
    #[schema(value_type = Vec<String>)]
    pub path: Vec<Digest>,
    /// The verdict file, without its document.
    #[schema(value_type = std::collections::BTreeMap<String, serde_json::Value>)]
    pub verdict: VerdictFile,
}

impl ParameterAnswer {
    pub fn new(record: ParameterRecord, incarnation: u64, evidence: ParameterEvidence) -> Self {
        let unproved = evidence == ParameterEvidence::Pending;
        let proof = match evidence {
            ParameterEvidence::Never | ParameterEvidence::Pending => None,
            ParameterEvidence::Proved { index, size, path, verdict } => {
                Some(ParameterProof { leaf: record.leaf(), index, size, path, verdict: *verdict })
            }
        };
        Self { parameter: record.into(), incarnation, unproved, proof }
    }
}

/// A page of the parameters that decisions have set.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ParameterList {
    /// The items of this page.
    pub parameters: Vec<Parameter>,
    /// The weights of the figures in oracles' reports, if a decision has set them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, f64>>)]
    pub report_weights: Option<ReportWeights>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ParameterList, parameters: Parameter);

/// A page of the versions of a parameter, oldest first.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ParameterHistory {
    /// The items of this page.
    pub versions: Vec<Parameter>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ParameterHistory, versions: Parameter);
