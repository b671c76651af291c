//! Rules for approvals. The owners of a space set them to say in advance who approves what.

use aegis_answers::approval_rules::{self, ApprovalRuleAnswer};
use aegis_client::Client;
use aegis_explain::approval::listed;
use aegis_explain::time::local;
use aegis_ledger::Name;
use clap::Args;

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(super) struct RulesArgs {
    /// Show only this rule, and who may act without approvals in an emergency
    rule: Option<Name>,
}

pub(super) async fn run(context: &mut Context<'_>, client: &Client, args: &RulesArgs) -> Result<(), Failure> {
    match &args.rule {
        Some(rule) => show(context, client, rule).await,
        None => list(context, client).await,
    }
}

async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = WholeList::read(client, &approval_rules::LIST.target().largest_pages()).await?;
    if list.is_empty() {
        context.console.note("no approval rules are set; to set one, see: aegis approval set-rule --help");
        return context.console.json(&list);
    }
    let mut table =
        TextTable::new(&["RULE", "VERSION", "MUST APPROVE", "VETO", "MAY OVERRIDE", "SPACE REQUIRES RULES"]);
    for rule in list.items() {
        let [veto, required] = [rule.veto, rule.space_requires_rules].map(|is_set| if is_set { "yes" } else { "no" });
        let overriders = match rule.overriders.as_slice() {
            [] => "nobody".to_owned(),
            groups => listed(groups),
        };
        let needed = format!("{} of {}", rule.need, listed(&rule.groups));
        table.row(&[&rule.rule, &rule.version, &needed, &veto, &overriders, &required]);
    }
    context.console.show(&list, table)
}

async fn show(context: &mut Context<'_>, client: &Client, rule: &Name) -> Result<(), Failure> {
    let answer = client.approval_rule(rule, None).await?;
    let ApprovalRuleAnswer { rule, overriders, .. } = answer.value;
    let (name, version) = (&rule.rule, rule.version);
    let (by, at) = (&rule.set_by, local(rule.set_at.timestamp()));
    let (need, groups) = (rule.need, listed(&rule.groups));
    let mut text = format!("{name}, version {version}, set by {by} on {at}\n{need} members of {groups} must approve");
    if rule.veto {
        text.push_str("; one refusal ends a request");
    }
    if !rule.overriders.is_empty() {
        let people: Vec<_> = overriders.iter().map(|agent| &agent.agent_id).collect();
        let groups = listed(&rule.overriders);
        text.push_str(&format!("\nthe members of {groups} may override it in an emergency: {}", listed(&people)));
    }
    if rule.space_requires_rules {
        text.push_str("\nthe space accepts only approvals that follow a rule");
    }
    if let Some(ended) = rule.ended_at {
        text.push_str(&format!("\nended on {}", local(ended.timestamp())));
    }
    context.console.show_answer(&answer.raw, text)
}
