//! Overrides of a rule in an emergency.
//!
//! The requester signs a statement that they override the rule, and why. The statement is kept in a file until the
//! cluster has recorded it, since the cluster may be unreachable in an emergency.

use std::fs;
use std::path::Path;
use std::time::Duration;

use aegis_client::{Client, ClientError, CommandKeys};
use aegis_files::secret;
use aegis_ledger::acts::RecordOverride;
use aegis_ledger::{AgentId, Name};
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use crate::error::GateError;

/// How long to wait for the cluster's answer about the rule. After that, the command runs without it.
const ANSWERS_WITHIN: Duration = Duration::from_secs(3);

/// A signed override. It is kept in a file until the cluster has recorded it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptOverride {
    /// The statement that was signed.
    pub statement: String,
    /// The request for approval that was not sent, because the rule was overridden.
    pub document: String,
}

impl KeptOverride {
    pub fn write(&self, file: &Path) -> Result<(), ClientError> {
        let text = serde_json::to_string(self).map_err(ClientError::context("the override"))?;
        secret::create(file, &text).map_err(ClientError::Secret)
    }

    /// Sends the override to the cluster, which records it and reports it to everybody in the space. Sending it twice
    /// does no harm.
    pub async fn record(&self, client: &Client, by: &CommandKeys) -> Result<(), ClientError> {
        let act = RecordOverride { statement: self.statement.clone(), document: Some(self.document.clone()) };
        by.act(client, act.into()).await.map(drop)
    }

    /// Removes the file of an override that the cluster has recorded.
    pub fn remove(file: &Path) -> Result<(), ClientError> {
        let unable = format!("cannot remove {}", file.display());
        fs::remove_file(file).map_err(ClientError::context(unable))
    }
}

/// The newest version of a rule, or `None` if the cluster does not answer. Fails if the agent may not override it.
pub async fn overridden_version(client: &Client, rule: &Name, agent: &AgentId) -> Result<Option<u32>, GateError> {
    let known = match timeout(ANSWERS_WITHIN, client.approval_rule(rule, None)).await {
        Ok(Ok(known)) => known,
        Ok(Err(ClientError::Refused(problem))) if problem.status == 404 => {
            return Err(ClientError::Refused(problem).into());
        }
        Ok(Err(_)) | Err(_) => return Ok(None),
    };
    if known.overriders.iter().any(|it| it.agent_id == *agent) {
        Ok(Some(known.rule.version))
    } else {
        Err(GateError::MayNotOverride { agent: agent.clone(), rule: rule.clone() })
    }
}
