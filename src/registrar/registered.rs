//! What the cluster knows about an agent that is registered already.

use aegis_client::{Client, ClientError, segment};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, Kid};
use aegis_ledger::AgentId;
use serde::Deserialize;

/// The fields of a registered agent that the registrar needs.
#[derive(Deserialize)]
pub(crate) struct RegisteredKeys {
    pub(crate) name: String,
    pub(crate) r#type: AgentType,
    kid: String,
    #[serde(default)]
    more_kids: Vec<String>,
    #[serde(default)]
    retired_kids: Vec<String>,
    status: String,
}

impl RegisteredKeys {
    /// Reads the keys of an agent, even if it was removed. Returns `None` if the id was never used.
    pub(crate) async fn read(client: &Client, id: &AgentId) -> Result<Option<Self>, ClientError> {
        match client
            .get(&format!("/agents/{}", segment(id.as_str())))
            .await
        {
            Ok(answer) => Ok(Some(answer.read()?)),
            Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Whether the agent was removed for good.
    pub(crate) fn is_gone(&self) -> bool {
        ["removed", "terminated"].contains(&self.status.as_str())
    }

    pub(crate) fn has(&self, kid: &Kid) -> bool {
        let mut kids = [&self.kid].into_iter().chain(&self.more_kids);
        kids.any(|known| *known == kid.to_string())
    }

    /// A digest of the agent's keys. It changes with each key that the agent gets or loses.
    pub(crate) fn keys(&self) -> Digest {
        let kids = [&self.kid].into_iter().chain(&self.more_kids);
        let kids: Vec<_> = kids.chain(&self.retired_kids).map(String::as_str).collect();
        Digest::of(kids.join("\n"))
    }
}
