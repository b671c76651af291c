//! The approvers of a request: named agents, members of groups, or the approvers of a rule.

use aegis_answers::agents::Agent;
use aegis_client::Client;
use aegis_ledger::{AgentId, Principal, Standing};
use serde_json::Value;

use super::GateArgs;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::approvals::request_under;

/// The approvers of a request, and how many of them must approve.
pub(super) struct RequiredApprovals {
    pub(super) approvers: Vec<AgentId>,
    pub(super) need: u32,
    /// The field `metadata` of the request, which names the rule if one applies.
    pub(super) metadata: Value,
}

impl RequiredApprovals {
    pub(super) async fn of(args: &GateArgs, client: &Client) -> Result<Self, Failure> {
        if let Some(rule) = &args.rule {
            let requester = args.author.agent().cloned();
            let requester = requester.map_or(Principal::Administrator, Principal::Agent);
            let (request, need) = request_under(client, rule, &requester).await?;
            return Ok(Self {
                need,
                approvers: request.electorate,
                metadata: request.metadata,
            });
        }
        let mut approvers = args.of.clone();
        if !args.groups.is_empty() {
            let members = members(args, client).await?;
            approvers.extend(members.into_iter().filter(|id| !args.of.contains(id)));
        }
        Ok(Self {
            approvers,
            need: args.need.unwrap_or_default(),
            metadata: Value::Null,
        })
    }
}

/// Adds advice to the refusal of a request if `--of` names a group instead of an agent.
pub(super) async fn explain_refusal(args: &GateArgs, client: &Client, failure: Failure) -> Failure {
    if failure.refusal() != Some("unknown_agent") {
        return failure;
    }
    // The refusal is the error to report, also if the requester may not list agents.
    let Ok(agents) = client.agents().await else {
        return failure;
    };
    let is_group = |name: &&str| {
        let mut groups = agents.iter().flat_map(|agent| &agent.groups);
        groups.any(|group| group.as_str() == *name)
            && agents.iter().all(|agent| agent.agent_id.as_str() != *name)
    };
    match args.of.iter().map(AgentId::as_str).find(is_group) {
        Some(group) => failure.advise(format_args!(
            "{group} is a group. Ask its members with --group {group}, or follow a rule with --rule NAME; `aegis \
             approvals rules` lists the rules"
        )),
        None => failure,
    }
}

/// The active members of the groups that `--group` names, except the requester.
async fn members(args: &GateArgs, client: &Client) -> Result<Vec<AgentId>, Failure> {
    let agents = client.agents().await?;
    for group in &args.groups {
        if !agents.iter().any(|agent| agent.groups.contains(group)) {
            let what = format!("--group {group}: no agent is in this group");
            return Err(Failure::say(Exit::Usage, what));
        }
    }
    let is_member = |agent: &Agent| args.groups.iter().any(|group| agent.groups.contains(group));
    let members = agents.into_iter().filter(|agent| {
        let is_other = Some(&agent.agent_id) != args.author.agent();
        agent.status == Standing::Active && is_other && is_member(agent)
    });
    Ok(members.map(|agent| agent.agent_id).collect())
}
