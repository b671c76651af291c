//! Registers and reads agents.

use std::collections::BTreeSet;

use aegis_answers::agents::{self, Agent, AgentRegistered, AgentRegistration, AgentResults};
use aegis_answers::people::{self, IDS_MAX};
use aegis_ledger::AgentId;
use serde_json::json;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Registers an agent.
    pub async fn register(&self, agent: &AgentRegistration) -> Result<Answer<AgentRegistered>, ClientError> {
        Answer::parse(self.post_once(agents::REGISTER.template(), agent).await?)
    }

    /// Registers up to [`BATCH_MAX`](aegis_ledger::BATCH_MAX) agents. Each is registered or refused on its own.
    pub async fn register_batch(&self, batch: &[AgentRegistration]) -> Result<Answer<AgentResults>, ClientError> {
        let body = json!({"agents": batch});
        Answer::parse(self.post_once(agents::REGISTER_BATCH.template(), &body).await?)
    }

    /// Reads an agent, even if it was removed.
    pub async fn agent(&self, id: &AgentId) -> Result<Answer<Agent>, ClientError> {
        self.read(&agents::READ.of(id)).await
    }

    /// Lists all agents, including removed ones.
    pub async fn agents(&self) -> Result<Vec<Agent>, ClientError> {
        self.read_all(&agents::LIST.target().largest_pages()).await
    }

    /// Returns those of these agents whose names look like that of another member of their space.
    pub async fn namesakes(&self, agents: &[Agent]) -> Result<BTreeSet<AgentId>, ClientError> {
        let mut namesakes = BTreeSet::new();
        for agents in agents.chunks(IDS_MAX) {
            let ids = Vec::from_iter(agents.iter().map(|agent| agent.agent_id.as_str())).join(",");
            let named = self.read(&people::NAMES.target().with("ids", ids)).await?.value.people;
            namesakes.extend(named.into_iter().filter(|it| it.distinction.is_some()).map(|it| it.agent_id));
        }
        Ok(namesakes)
    }
}
