//! Looks up an agent that is already registered.

use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_client::{Client, ClientError};
use aegis_crypto::{Digest, Kid};
use aegis_language::Text;
use aegis_ledger::{AgentId, Standing};
use http::StatusCode;

use crate::invitation::Invitation;
use crate::refusal::{JoinRefusal, refusal};

/// A registered agent, with its present and former keys.
pub(crate) struct RegisteredKeys(Agent);

impl RegisteredKeys {
    /// Reads the keys of an agent, even if it was removed. Returns `None` if the id was never used.
    pub(crate) async fn read(client: &Client, id: &AgentId) -> Result<Option<Self>, ClientError> {
        match client.agent(id).await {
            Ok(answer) => Ok(Some(Self(answer.value))),
            Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    pub(crate) fn into_agent(self) -> Agent {
        self.0
    }

    pub(crate) const fn weight(&self) -> u32 {
        self.0.weight
    }

    /// An invitation that gives the agent another key.
    pub(crate) fn invitation(&self, cluster_id: Digest, lasting: Duration) -> Result<Invitation, JoinRefusal> {
        let r#type = self.0.r#type.known().ok_or_else(|| {
            let detail = Text::untranslated("this version of the registrar does not know the agent's type");
            refusal(StatusCode::BAD_GATEWAY, "cluster", detail)
        })?;
        let (id, name) = (self.0.agent_id.clone(), self.0.name.clone());
        Ok(Invitation {
            keys: Some(self.keys()),
            weight: self.weight(),
            ..Invitation::new(cluster_id, id, name, r#type, lasting)
        })
    }

    /// Whether the agent was removed for good.
    pub(crate) fn is_gone(&self) -> bool {
        self.0.status.known().is_some_and(Standing::is_final)
    }

    pub(crate) fn has(&self, kid: &Kid) -> bool {
        self.0.kid == *kid || self.0.more_kids.contains(kid)
    }

    /// A digest of the agent's keys. It changes with each key that the agent gets or loses.
    pub(crate) fn keys(&self) -> Digest {
        let kids = [&self.0.kid].into_iter().chain(&self.0.more_kids);
        let kids: Vec<_> = kids.chain(&self.0.retired_kids).map(Kid::as_str).collect();
        Digest::of(kids.join("\n"))
    }
}

impl Invitation {
    /// If the agent is registered already, makes this an invitation to add a key. Somebody who has lost all keys gets
    /// another one this way.
    pub async fn for_present_keys(self, client: &Client) -> Result<Self, ClientError> {
        let registered = RegisteredKeys::read(client, &self.agent_id).await?;
        Ok(Self {
            keys: registered.as_ref().map(RegisteredKeys::keys),
            weight: registered.as_ref().map_or(self.weight, RegisteredKeys::weight),
            ..self
        })
    }
}
