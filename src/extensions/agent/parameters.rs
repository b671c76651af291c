//! The tool with which a model reads and proposes parameters.

use std::time::Duration;

use aegis_answers::parameters;
use aegis_client::{ChangeCondition, Client, DecidedError, ParameterProposal, ParameterWatch, TrustedSpace, trusted};
use aegis_gate::{GateError, TrustedFiles};
use aegis_ledger::{AgentId, Name};
use aegis_mcp::schemars::{self, JsonSchema};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::error::{AgentError, wrong};

/// How long a read waits for the committee's signatures.
const PROOF_WAIT: Duration = Duration::from_secs(5);
const PAGE: usize = 20;

/// A step with a parameter.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct ParameterAction {
    /// What to do
    #[schemars(extend("enum" = ["get", "list", "history", "propose"]))]
    pub(super) action: String,
    /// The parameter, except for list
    name: Option<String>,
    /// To propose: the new value as JSON text, or null to delete it
    value_json: Option<String>,
    /// To propose: the version that you have read; 0 if never set, -1 for the present one
    #[schemars(with = "Option<i64>")]
    if_version: Option<u64>,
    /// The `next_cursor` of the previous page
    page: Option<String>,
}

impl ParameterAction {
    fn name(&self) -> Result<Name, AgentError> {
        self.name.as_deref().unwrap_or_default().parse().map_err(|error| wrong(format!("`name`: {error}")))
    }

    pub(super) async fn document(&self, client: &Client, author: &AgentId) -> Result<String, AgentError> {
        let value: Result<Option<Box<RawValue>>, _> =
            serde_json::from_str(self.value_json.as_deref().unwrap_or_default());
        let value = value.map_err(|error| wrong(format!("`value_json` is not JSON: {error}")))?;
        let condition = self.if_version.map_or(ChangeCondition::Unchanged, ChangeCondition::Version);
        let proposal =
            ParameterProposal { values: [(self.name()?, value)].into(), condition, ..ParameterProposal::default() };
        Ok(proposal.document(client, Some(author)).await?)
    }

    pub(super) async fn read(
        &self,
        client: &Client,
        agent: &AgentId,
        trust: &TrustedFiles,
    ) -> Result<Value, AgentError> {
        let list = match self.action.as_str() {
            "get" => return self.get(client, agent, trust).await,
            "list" => aegis_answers::governance::PARAMETERS.target().unparsed(),
            "history" => parameters::HISTORY.of(self.name()?).unparsed(),
            _ => return Err(wrong("`action` must be get, list, history or propose")),
        };
        let client = client.in_space_with_id(agent.space().as_ref());
        Ok(client.fetch(&list.with("limit", PAGE).with_some("cursor", self.page.as_ref())).await?.read()?)
    }

    async fn get(&self, client: &Client, agent: &AgentId, trust: &TrustedFiles) -> Result<Value, AgentError> {
        let genesis = trust.genesis.as_deref().ok_or(GateError::NoGenesis)?;
        let (genesis, foundings) = trusted::trusted_documents(genesis, &trust.foundings)?;
        let trusted =
            TrustedSpace { genesis, foundings, space: agent.space(), accepts_uncertified: trust.accepts_uncertified };
        match ParameterWatch::new(client, &trusted, self.name()?).get(PROOF_WAIT).await {
            Ok(found) => Ok(json!(found)),
            Err(DecidedError::Client(error)) => Err(error.into()),
            Err(error) => Err(wrong(error)),
        }
    }
}
