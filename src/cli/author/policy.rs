//! `aegis policy`: shows the rules that decide proposals.

use std::fmt::Write as _;

use aegis_answers::governance::{POLICY, PolicyInForce};
use aegis_client::Client;
use aegis_ledger::{Level, Policy};
use clap::Subcommand;
use serde_json::{Map, Value, json};

use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::acts::tiers;

#[derive(Debug, Subcommand)]
pub(crate) enum PolicyCommand {
    /// List the policies in force
    List,
    /// Show all rules of a policy
    Show {
        /// The policy's name, like standard
        name: String,
    },
    /// Propose to replace outdated default policies with the newest ones
    Upgrade {
        #[command(flatten)]
        author: Author,
        /// Open voting immediately
        #[arg(long)]
        open: bool,
    },
    /// List the tiers of your space, by which large amounts need more votes or approvals
    Tiers,
}

pub(crate) async fn run(context: &mut Context<'_>, command: &PolicyCommand) -> Result<(), Failure> {
    let client = context.client()?;
    match command {
        PolicyCommand::Tiers => tiers::list(context, &client).await,
        PolicyCommand::List => {
            let answer = client.policies().await?;
            let policies: Vec<_> = answer.policies.iter().map(rules_by_name).collect();
            context.console.show_answer(&answer.raw, list(&policies))
        }
        PolicyCommand::Show { name } => {
            let answer = client.read(&POLICY.of(name)).await?;
            context.console.show_answer(&answer.raw, show(&rules_by_name(&answer)))
        }
        PolicyCommand::Upgrade { author, open } => upgrade(context, &client, author, *open).await,
    }
}

/// The rules of a policy, under the names that authors write.
fn rules_by_name(policy: &PolicyInForce) -> Map<String, Value> {
    serde_json::from_value(json!(policy)).expect("a policy is a JSON object")
}

/// Proposes the newer default policies as one decision. The proposal contains them in full, so that voters see all
/// rules.
async fn upgrade(context: &mut Context<'_>, client: &Client, author: &Author, open: bool) -> Result<(), Failure> {
    let status = client.status().await?;
    let level = status.level()?;
    let Some(known) = Level::from_number(level.number) else {
        return Err(Failure::say(
            Exit::Failed,
            format_args!(
                "the cluster is at level {}, which this version of aegis does not know; upgrade it",
                level.number
            ),
        ));
    };
    let mut newer = Policy::all_first(known);
    newer.retain(|policy| level.older_policies.contains(&policy.name));
    if newer.is_empty() {
        return context.console.show(
            &json!({"proposal_id": null, "level": level.number}),
            format_args!("All default policies belong to the cluster's level, which is {}.", level.number),
        );
    }
    let names: Vec<_> = newer.iter().map(|policy| policy.name.as_str()).collect();
    let names = names.join(", ");
    let document = json!({
        "title": format!("The default policies of level {}: {names}", level.number),
        "description": "Replaces default policies of an earlier level that nobody has changed.",
        "type": "policy_update",
        "content": {"policies": newer},
        "open": open,
    });
    let answer = author.submit(client, &document.to_string()).await?;
    let id = answer.proposal_id;
    context.console.show_answer(&answer.raw, format_args!("{id} {}: {names}", plain(&answer.status.to_string())))
}

/// Formats a rule of a policy.
fn rule(policy: &Map<String, Value>, name: &str) -> String {
    match policy.get(name) {
        None | Some(Value::Null) => "-".to_owned(),
        Some(Value::String(text)) => plain(text),
        Some(Value::Array(items)) if items.is_empty() => "-".to_owned(),
        Some(Value::Array(items)) => {
            let items = items.iter().map(|item| match item {
                Value::String(text) => plain(text),
                other => plain(&other.to_string()),
            });
            items.collect::<Vec<_>>().join(", ")
        }
        Some(other) => plain(&other.to_string()),
    }
}

fn list(policies: &[Map<String, Value>]) -> TextTable {
    let mut table =
        TextTable::new(&["POLICY", ">VERSION", "METHOD", ">THRESHOLD", ">QUORUM", "POWER", ">ROUNDS", "CATEGORIES"]);
    for policy in policies {
        let cells = ["name", "version", "method", "threshold", "quorum_minimum", "power", "max_rounds", "categories"];
        let cells = cells.map(|name| rule(policy, name));
        let cells = cells.each_ref().map(|cell| cell as &dyn std::fmt::Display);
        table.row(&cells);
    }
    table
}

/// The rules by heading, in the order in which they apply to a proposal.
const RULES: [(&str, &[&str]); 5] = [
    ("who may propose, and what", &["open_proposals_per_author", "rules"]),
    ("who votes, with what power", &["power", "credits_per_weight", "awareness_floor", "min_participants", "trusted"]),
    (
        "how long voting lasts",
        &["voting_period_s", "voting_period_min_s", "max_rounds", "early_close", "tally_closes", "vote_change"],
    ),
    (
        "what a decision needs",
        &[
            "method",
            "threshold",
            "quorum_minimum",
            "quorum_heads_min",
            "abstain_counts_quorum",
            "abstain_in_threshold",
            "tie",
            "reputation_threshold",
            "arbiter",
            "accuracy_when_verified",
        ],
    ),
    ("what happens after a decision", &["appeal_window_s", "reviewers", "review_period_s", "implementation_delay_s"]),
];

fn show(policy: &Map<String, Value>) -> String {
    let mut text =
        format!("{}, version {}, for {}", rule(policy, "name"), rule(policy, "version"), rule(policy, "categories"));
    for (heading, names) in RULES {
        write!(text, "\n\n{heading}").expect("writing to a string cannot fail");
        for name in names {
            let mut value = rule(policy, name);
            if let Some(seconds) = policy.get(*name).and_then(Value::as_u64)
                && name.ends_with("_s")
            {
                value = span(seconds);
            }
            let name = name.trim_end_matches("_s").replace('_', " ");
            write!(text, "\n  {name:<26}{value}").expect("writing to a string cannot fail");
        }
    }
    text
}

/// Formats a duration in the largest unit that gives a whole number.
fn span(seconds: u64) -> String {
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute"), (1, "second")];
    let exact = units.into_iter().find(|(unit, _)| seconds.is_multiple_of(*unit));
    let (unit, name) = exact.expect("every duration is a whole number of seconds");
    match seconds / unit {
        0 => "none".to_owned(),
        1 => format!("1 {name}"),
        many => format!("{many} {name}s"),
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Category;

    use super::*;

    #[test]
    fn every_rule_of_a_policy_is_shown() {
        let policy = serde_json::to_value(Policy::initial(Category::Critical)).unwrap();
        let Value::Object(mut policy) = policy else { panic!("{policy}") };
        let shown: Vec<_> = RULES.iter().flat_map(|(_, names)| names.iter()).collect();
        for name in policy.keys().filter(|name| !["name", "version"].contains(&name.as_str())) {
            assert!(shown.contains(&&name.as_str()), "{name}");
        }
        policy.insert("categories".into(), serde_json::json!(["critical"]));
        let text = show(&policy);
        assert!(text.starts_with("critical, version 1, for critical\n"), "{text}");
        assert!(text.contains("  voting period             7 days\n"), "{text}");
        assert!(text.contains("  threshold                 0.9\n"), "{text}");
        assert!(list(&[policy]).to_string().contains("super_majority"));
    }

    #[test]
    fn durations_are_shown_in_the_largest_whole_unit() {
        let texts = [0, 1, 90, 3_600, 259_200].map(span);
        assert_eq!(texts, ["none", "1 second", "90 seconds", "1 hour", "3 days"]);
    }
}
