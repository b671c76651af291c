//! The approvers of a request: named agents, members of groups, or the approvers of a rule.

use std::collections::BTreeSet;

use aegis_client::Client;
use aegis_ledger::AgentId;
use serde_json::Value;

use super::GateArgs;
use crate::operator::agent;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::approvals::request_under;

/// The approvers of a request, and how many of them must approve.
pub(super) struct RequiredApprovals {
    pub(super) approvers: Vec<String>,
    pub(super) need: u32,
    /// The field `metadata` of the request, which names the rule if one applies.
    pub(super) metadata: Value,
}

impl RequiredApprovals {
    pub(super) async fn of(args: &GateArgs, client: &Client) -> Result<Self, Failure> {
        if let Some(rule) = &args.rule {
            let request = request_under(client, rule, args.requester()).await?;
            return Ok(Self {
                need: request.need()?,
                approvers: request.electorate,
                metadata: request.metadata,
            });
        }
        let mut approvers: Vec<_> = args.of.iter().map(ToString::to_string).collect();
        if !args.groups.is_empty() {
            let named: BTreeSet<_> = approvers.iter().cloned().collect();
            let members = members(args, client).await?;
            approvers.extend(members.into_iter().filter(|id| !named.contains(id)));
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
    let Ok(agents) = agent::all(client).await else {
        return failure;
    };
    let is_group = |name: &&str| {
        let mut groups = agents.iter().flat_map(|agent| &agent.groups);
        groups.any(|group| group == name) && agents.iter().all(|agent| agent.agent_id != *name)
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
async fn members(args: &GateArgs, client: &Client) -> Result<Vec<String>, Failure> {
    let agents = agent::all(client).await?;
    for group in &args.groups {
        if !agents
            .iter()
            .any(|agent| agent.groups.iter().any(|name| name == group.as_str()))
        {
            let what = format!("--group {group}: no agent is in this group");
            return Err(Failure::say(Exit::Usage, what));
        }
    }
    let is_member = |groups: &[String]| {
        let mut wanted = args.groups.iter();
        wanted.any(|group| groups.iter().any(|name| name == group.as_str()))
    };
    let members = agents.into_iter().filter(|agent| {
        let is_other = agent.agent_id != args.requester();
        agent.status == "active" && is_other && is_member(&agent.groups)
    });
    Ok(members.map(|agent| agent.agent_id).collect())
}
