//! Rules for approvals. The owners of a space set them to say in advance who approves what.

use aegis_client::{Client, segment};
use aegis_explain::approval::listed;
use aegis_explain::time::local;
use aegis_ledger::Name;
use clap::Args;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use crate::connection::context::{Context, show_all};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;

const RULES: &str = "/approval-rules?limit=1000";

#[derive(Debug, Args)]
pub(super) struct RulesArgs {
    /// Show only this rule, and who may act without approvals in an emergency
    rule: Option<Name>,
}

#[derive(Debug, Deserialize)]
pub(crate) struct ListedRule {
    rule: String,
    pub(crate) version: u32,
    groups: Vec<String>,
    need: u32,
    veto: bool,
    overriders: Vec<String>,
    set_by: String,
    set_at: Timestamp,
    ended_at: Option<Timestamp>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    space_requires_rules: bool,
}

/// A rule, with the agents that may override it.
#[derive(Debug, Deserialize)]
pub(crate) struct KnownRule {
    pub(crate) rule: ListedRule,
    overriders: Vec<ListedOverrider>,
    /// Present if the request to the API names a requester.
    request: Option<PrescribedRequest>,
}

#[derive(Debug, Deserialize)]
struct ListedOverrider {
    agent_id: String,
}

/// The fields of a request for approval that a rule determines. Nodes refuse a request with other values.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct PrescribedRequest {
    pub(crate) electorate: Vec<String>,
    quorum: String,
    pub(crate) metadata: Value,
}

impl PrescribedRequest {
    /// The number of approvals that are needed.
    pub(crate) fn need(&self) -> Result<u32, Failure> {
        let (need, _) = self.quorum.split_once('/').unwrap_or_default();
        need.parse().map_err(Failure::context(
            "the node's answer about the approval rule",
        ))
    }
}

impl KnownRule {
    pub(crate) async fn read(client: &Client, rule: &Name) -> Result<Self, Failure> {
        let path = format!("/approval-rules/{}", segment(rule.as_str()));
        Ok(client.get(&path).await?.read()?)
    }

    pub(crate) fn lets_override(&self, agent: &str) -> bool {
        self.overriders.iter().any(|known| known.agent_id == agent)
    }
}

/// Reads what a rule asks of a request. The node that answers may lie, but all nodes compare a request with the rule
/// that it names. So it is enough to check that the request names the rule.
pub(crate) async fn request_under(
    client: &Client,
    rule: &Name,
    requester: &str,
) -> Result<PrescribedRequest, Failure> {
    let (name, requester) = (segment(rule.as_str()), segment(requester));
    let path = format!("/approval-rules/{name}?requester={requester}");
    let known: KnownRule = client.get(&path).await?.read()?;
    let request = known.request;
    let request = request.filter(|it| it.metadata["aegis"]["rule"]["name"] == rule.as_str());
    request.ok_or_else(|| {
        let what = format!("the node's answer is not a request under the rule {rule}");
        Failure::say(Exit::Failed, what).advise("nobody was asked; try another node")
    })
}

pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    args: &RulesArgs,
) -> Result<(), Failure> {
    match &args.rule {
        Some(rule) => show(context, client, rule).await,
        None => list(context, client).await,
    }
}

async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    if context.wants_json() {
        return show_all(context, client, RULES, "rules").await;
    }
    let rules: Vec<ListedRule> = client.all(RULES, "rules").await?;
    if rules.is_empty() {
        return context.console.note(
            "no approval rules are set; to set one, see: aegis act set-approval-rule --help",
        );
    }
    let mut table = TextTable::new(&[
        "RULE",
        "VERSION",
        "MUST APPROVE",
        "VETO",
        "MAY OVERRIDE",
        "SPACE REQUIRES RULES",
    ]);
    for rule in rules {
        let [veto, required] =
            [rule.veto, rule.space_requires_rules].map(|is_set| if is_set { "yes" } else { "no" });
        let overriders = match rule.overriders.as_slice() {
            [] => "nobody".to_owned(),
            groups => listed(groups),
        };
        let needed = format!("{} of {}", rule.need, listed(&rule.groups));
        table.row(&[
            &rule.rule,
            &rule.version,
            &needed,
            &veto,
            &overriders,
            &required,
        ]);
    }
    context.console.line(table)
}

async fn show(context: &mut Context<'_>, client: &Client, rule: &Name) -> Result<(), Failure> {
    if context.wants_json() {
        let path = format!("/approval-rules/{}", segment(rule.as_str()));
        let answer = client.get(&path).await?;
        return context.show_json(&answer);
    }
    let KnownRule {
        rule, overriders, ..
    } = KnownRule::read(client, rule).await?;
    let (name, version) = (plain(&rule.rule), rule.version);
    let (by, at) = (plain(&rule.set_by), local(rule.set_at));
    let (need, groups) = (rule.need, listed(&rule.groups));
    let mut text = format!(
        "{name}, version {version}, set by {by} on {at}\n{need} members of {groups} must approve"
    );
    if rule.veto {
        text.push_str("; one refusal ends a request");
    }
    if !rule.overriders.is_empty() {
        let people: Vec<_> = overriders.iter().map(|agent| &agent.agent_id).collect();
        let groups = listed(&rule.overriders);
        text.push_str(&format!(
            "\nthe members of {groups} may override it in an emergency: {}",
            listed(&people)
        ));
    }
    if rule.space_requires_rules {
        text.push_str("\nthe space accepts only approvals that follow a rule");
    }
    if let Some(ended) = rule.ended_at {
        text.push_str(&format!("\nended on {}", local(ended)));
    }
    context.console.line(text)
}
