//! Registers agents with the registrar's key.

use std::collections::BTreeSet;
use std::path::Path;

use aegis_crypto::{Digest, SecretKey};
use aegis_files::secret;
use aegis_ledger::{AgentId, BATCH_MAX};

use crate::error::ClientError;
use crate::nodes::Client;
use crate::signing::statements::NewAgent;

/// The registrar's key, and its cluster.
pub struct Registrar<'r> {
    client: &'r Client,
    pub cluster_id: Digest,
    pub(crate) key: SecretKey,
    /// The ids that are registered already.
    known: BTreeSet<AgentId>,
}

impl<'r> Registrar<'r> {
    /// Reads the registrar's key, and fetches the ids of the registered agents.
    pub async fn new(client: &'r Client, key_file: &Path) -> Result<Self, ClientError> {
        let known = client.agents().await?;
        Ok(Self {
            client,
            cluster_id: client.cluster_id().await?,
            key: secret::read_key(key_file)?,
            known: known.into_iter().map(|agent| agent.agent_id).collect(),
        })
    }

    /// Registers the agents that are not registered yet, in batches. Returns their number.
    pub async fn register(&self, agents: &[(NewAgent, &SecretKey)]) -> Result<usize, ClientError> {
        let missing: Vec<_> = agents
            .iter()
            .filter(|(agent, _)| !self.known.contains(&agent.id))
            .map(|(agent, key)| agent.attested(self.cluster_id, &self.key, key))
            .collect();
        for batch in missing.chunks(BATCH_MAX) {
            self.client.register_batch(batch).await?.all_succeeded()?;
        }
        Ok(missing.len())
    }
}
