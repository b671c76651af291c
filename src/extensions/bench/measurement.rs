//! The clusters and the agents with which something is measured.

use std::path::PathBuf;

use aegis_answers::agents::Agent;
use aegis_client::temporary::TemporaryAgents;
use aegis_client::{Client, CommandKeys};
use aegis_ledger::Standing;

use crate::PREFIX;
use crate::error::BenchError;
use crate::opened::OpenedProposals;

/// A measurement in a running cluster. Its agents are registered already.
#[derive(Clone, Copy)]
pub struct Measurement<'m> {
    pub client: &'m Client,
    pub agents: &'m TemporaryAgents<'m>,
    pub opened: &'m OpenedProposals,
    /// The processes whose CPU time is reported.
    pub pids: &'m [u32],
}

/// A cluster with a committee that was started for one measurement.
pub struct NewCluster {
    pub endpoints: Vec<String>,
    pub admin_token: PathBuf,
    pub administrator: CommandKeys,
    pub registrar_key: PathBuf,
}

/// Returns the agents of earlier measurements, without guests, and the number of all other agents.
pub async fn registered(client: &Client) -> Result<(Vec<String>, usize), BenchError> {
    let agents = client.agents().await?.into_iter().filter(|agent| agent.status != Standing::Removed);
    let is_temporary = |agent: &Agent| agent.agent_id.as_str().starts_with(PREFIX);
    let (left, others): (Vec<_>, Vec<_>) = agents.partition(is_temporary);
    let left = left.into_iter().filter(|agent| agent.weight > 0);
    Ok((left.map(|agent| agent.agent_id.into()).collect(), others.len()))
}

/// The URL of the leader's API.
pub async fn leader_of(client: &Client) -> Result<String, BenchError> {
    let status = client.status().await?.value;
    let leader = status.leader.and_then(|leader| status.member(leader)).ok_or(BenchError::NoLeader)?;
    Ok(client.endpoint_of(&leader.api_address))
}
