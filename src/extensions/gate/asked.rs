//! The approvers of a request: named agents, members of groups, or the approvers of a rule.

use aegis_answers::agents::Agent;
use aegis_client::{Client, ClientError};
use aegis_ledger::{AgentId, Name, Principal, Standing};
use serde_json::Value;

use crate::error::GateError;

/// The approvers of a request, and how many of them must approve.
pub struct RequiredApprovals {
    pub approvers: Vec<AgentId>,
    pub need: u32,
    /// The field `metadata` of the request, which names the rule if one applies.
    pub metadata: Value,
}

impl RequiredApprovals {
    /// Reads what a rule asks of a request. The node that answers may lie, but all nodes compare a request with the rule
    /// that it names. So it is enough to check that the request names the rule.
    pub async fn under_rule(client: &Client, rule: &Name, requester: &Principal) -> Result<Self, GateError> {
        let request = client.approval_rule(rule, Some(requester)).await?.value.request;
        let request = request.filter(|it| it.metadata["aegis"]["rule"]["name"] == rule.as_str());
        let request = request.ok_or_else(|| GateError::OtherRule(rule.clone()))?;
        let (need, _) = request.quorum.split_once('/').unwrap_or_default();
        let unreadable = ClientError::context("the node's answer about the approval rule");
        Ok(Self { need: need.parse().map_err(unreadable)?, approvers: request.electorate, metadata: request.metadata })
    }

    /// Asks the named agents, and the active members of the groups except the requester.
    pub async fn named(
        client: &Client,
        need: u32,
        named: &[AgentId],
        groups: &[Name],
        requester: Option<&AgentId>,
    ) -> Result<Self, GateError> {
        let mut approvers = named.to_vec();
        if !groups.is_empty() {
            let members = members(client, groups).await?.into_iter();
            approvers.extend(members.filter(|id| Some(id) != requester && !named.contains(id)));
        }
        Ok(Self { approvers, need, metadata: Value::Null })
    }
}

/// Returns the first of these ids that is the name of a group, and not of an agent.
pub fn group_among<'n>(agents: &[Agent], named: &'n [AgentId]) -> Option<&'n str> {
    let is_group = |name: &&str| {
        let mut groups = agents.iter().flat_map(|agent| &agent.groups);
        groups.any(|group| group.as_str() == *name) && agents.iter().all(|agent| agent.agent_id.as_str() != *name)
    };
    named.iter().map(AgentId::as_str).find(is_group)
}

/// The active members of the groups.
async fn members(client: &Client, groups: &[Name]) -> Result<Vec<AgentId>, GateError> {
    let agents = client.agents().await?;
    for group in groups {
        if !agents.iter().any(|agent| agent.groups.contains(group)) {
            return Err(GateError::EmptyGroup(group.clone()));
        }
    }
    let is_member = |agent: &Agent| groups.iter().any(|group| agent.groups.contains(group));
    let members = agents.into_iter().filter(|agent| agent.status == Standing::Active && is_member(agent));
    Ok(members.map(|agent| agent.agent_id).collect())
}
