//! Writes the document that proposes new values for parameters.

use std::collections::BTreeMap;

use aegis_answers::parameters;
use aegis_ledger::{AgentId, Name, ProblemCode, ProposalType};
use serde::Serialize;
use serde_json::value::RawValue;

use crate::error::ClientError;
use crate::home;
use crate::nodes::Client;

const TITLE_CHARS_MAX: usize = 200;

/// New values, which are set together or not at all.
#[derive(Clone, Debug, Default)]
pub struct ParameterProposal {
    /// `None` deletes a parameter.
    pub values: BTreeMap<Name, Option<Box<RawValue>>>,
    pub condition: ChangeCondition,
    /// By default it names the parameters.
    pub title: Option<String>,
    pub description: Option<String>,
    pub period_s: Option<u64>,
}

/// What must hold when the decision is carried out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ChangeCondition {
    /// The parameters have not changed since the proposal.
    #[default]
    Unchanged,
    /// They have this version. One that was never set has version 0.
    Version(u64),
    /// Nothing; the values also replace those of later proposals.
    Overwrite,
}

#[derive(Serialize)]
struct ChangeDocument<'d> {
    title: &'d str,
    description: &'d str,
    r#type: ProposalType,
    content: ChangeContent<'d>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voting_period_s: Option<u64>,
    open: bool,
}

#[derive(Serialize)]
struct ChangeContent<'d> {
    parameters: &'d BTreeMap<Name, Option<Box<RawValue>>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    if_versions: BTreeMap<&'d Name, u64>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    overwrite: bool,
}

impl ParameterProposal {
    /// Returns the document, for [`document_of`](crate::proposing::document_of). Its vote opens at once.
    pub async fn document(&self, client: &Client, author: Option<&AgentId>) -> Result<String, ClientError> {
        let client = &client.in_space_with_id(home::of_author(client, author).await?.as_ref());
        let mut if_versions = BTreeMap::new();
        for name in self.values.keys() {
            let version = match self.condition {
                ChangeCondition::Unchanged => reported_version(client, name).await?,
                ChangeCondition::Version(version) => version,
                ChangeCondition::Overwrite => break,
            };
            if_versions.insert(name, version);
        }
        let names = Vec::from_iter(self.values.keys().map(Name::as_str)).join(", ");
        let title =
            self.title.clone().unwrap_or_else(|| format!("Change {names}").chars().take(TITLE_CHARS_MAX).collect());
        let overwrite = self.condition == ChangeCondition::Overwrite;
        let document = ChangeDocument {
            title: &title,
            description: self.description.as_deref().unwrap_or(&title),
            r#type: ProposalType::ConfigurationChange,
            content: ChangeContent { parameters: &self.values, if_versions, overwrite },
            voting_period_s: self.period_s,
            open: true,
        };
        Ok(serde_json::to_string(&document).expect("a document has only text keys"))
    }
}

/// The ledger checks the condition, so the answer needs no proof.
async fn reported_version(client: &Client, name: &Name) -> Result<u64, ClientError> {
    match client.read(&parameters::READ.of(name)).await {
        Err(error) if error.refusal() == Some(ProblemCode::UnknownParameter.as_str()) => Ok(0),
        answer => Ok(answer?.parameter.version),
    }
}
