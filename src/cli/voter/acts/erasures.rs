//! `aegis act erasures`: lists the orders to erase texts, and shows which nodes have removed the texts from their files.

use aegis_client::{Client, segment};
use aegis_explain::time::local;
use aegis_ledger::ErasureNo;
use jiff::Timestamp;
use serde::Deserialize;

use crate::connection::context::{Context, show_all};
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

pub(crate) const ALL_ERASURES: &str = "/erasures?limit=1000";

/// An order that was just given.
#[derive(Deserialize)]
pub(super) struct ErasureReceipt {
    erasure_id: String,
    due_at: Timestamp,
}

impl ErasureReceipt {
    pub(super) fn describe(&self) -> String {
        let (id, due) = (plain(&self.erasure_id), local(self.due_at));
        format!(
            "{id}: the texts are erased on {due}, but not before the decisions about them are final. \
             `aegis act erasures {id}` shows what stays, and which nodes have done it"
        )
    }
}

#[derive(Deserialize)]
struct ErasureAnswer {
    erasure_id: String,
    agent_id: Option<String>,
    proposal_id: Option<String>,
    ground: String,
    ordered_by: String,
    due_at: Timestamp,
    suspended_until: Option<Timestamp>,
    status: String,
    ended_at: Option<Timestamp>,
    texts: u64,
    /// This and the following fields are only present if one order is read.
    #[serde(default)]
    nodes: Vec<CleanedNode>,
    #[serde(default)]
    waits_for: Vec<UndecidedProposal>,
    #[serde(default)]
    kept_proposals: Vec<String>,
    #[serde(default)]
    keeps_overrides: bool,
    #[serde(default)]
    truncated: bool,
}

#[derive(Deserialize)]
struct UndecidedProposal {
    proposal_id: String,
    status: String,
}

impl UndecidedProposal {
    fn describe(&self) -> String {
        let (id, status) = (plain(&self.proposal_id), plain(&self.status));
        match self.status.as_str() {
            "draft" | "review" => format!(
                "waits    for {id}, on which voting has not begun; cancel the draft: aegis proposals cancel {id}"
            ),
            _ => format!("waits    until the decision on {id} is final (now: {status})"),
        }
    }
}

#[derive(Deserialize)]
struct CleanedNode {
    name: String,
    clean_since: Option<Timestamp>,
}

impl ErasureAnswer {
    fn subject(&self) -> String {
        let subjects = [&self.agent_id, &self.proposal_id];
        let subjects: Vec<_> = subjects.into_iter().flatten().map(|id| plain(id)).collect();
        subjects.join(" on ")
    }

    fn state(&self) -> String {
        match (self.ended_at, self.suspended_until) {
            (Some(ended), _) => format!("{} {}", plain(&self.status), local(ended)),
            (None, Some(until)) => format!("suspended until {}", local(until)),
            (None, None) => format!("{}, due {}", plain(&self.status), local(self.due_at)),
        }
    }

    /// Says what the order waits for, which texts it leaves, and how to erase those.
    fn remains(&self) -> Vec<String> {
        let undecided = self.waits_for.iter();
        let mut lines: Vec<_> = undecided.map(UndecidedProposal::describe).collect();
        let Some(agent) = self.agent_id.as_deref().map(plain) else {
            lines.push(
                "stays    the ids of the proposal's options, in results and events too".into(),
            );
            return lines;
        };
        lines.extend(self.kept_proposals.iter().map(|id| {
            let id = plain(id);
            format!(
                "stays    {id}, which {agent} wrote; to erase it: aegis act erase-proposal {id}"
            )
        }));
        if self.keeps_overrides {
            lines.push(format!(
                "stays    the reasons for overrides; to erase them, from level 6 on: aegis act erase-texts {agent}"
            ));
        }
        if self.truncated {
            lines.push(format!(
                "There may be more proposals; `aegis agent export {agent}` lists all."
            ));
        }
        lines
    }
}

pub(super) async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    if context.wants_json() {
        return show_all(context, client, ALL_ERASURES, "erasures").await;
    }
    let mut table = TextTable::new(&["ID", "TEXTS OF", "STATE", "ERASED", "GROUND", "ORDERED BY"]);
    let orders: Vec<ErasureAnswer> = client.all(ALL_ERASURES, "erasures").await?;
    for order in orders {
        table.row(&[
            &order.erasure_id,
            &order.subject(),
            &order.state(),
            &order.texts.to_string(),
            &order.ground,
            &order.ordered_by,
        ]);
    }
    context.console.line(table)
}

pub(super) async fn show(
    context: &mut Context<'_>,
    client: &Client,
    no: ErasureNo,
) -> Result<(), Failure> {
    let answer = client
        .get(&format!("/erasures/{}", segment(&no.to_string())))
        .await?;
    if context.wants_json() {
        return context.show_json(&answer);
    }
    context.console.line(describe(&answer.read()?))
}

fn describe(order: &ErasureAnswer) -> String {
    let mut text = format!(
        "{}: texts of {}\nstate    {}\nerased   {} texts\nordered  by {}, ground: {}",
        plain(&order.erasure_id),
        order.subject(),
        order.state(),
        order.texts,
        plain(&order.ordered_by),
        plain(&order.ground)
    );
    if order.status != "withdrawn" {
        for line in order.remains() {
            text.push_str(&format!("\n{line}"));
        }
    }
    if order.ended_at.is_some() && order.texts > 0 {
        for node in &order.nodes {
            let state = match node.clean_since {
                Some(at) => format!("reports that its files are clean since {}", local(at)),
                None => "still has the texts in its files".to_owned(),
            };
            text.push_str(&format!("\n{}: {state}", plain(&node.name)));
        }
        text.push_str(
            "\nVotes, signatures and the audit log stay. Backups, sent messages and copies of others are not erased.",
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_receipt_names_the_nodes_whose_files_are_clean() {
        let answer = r#"{"erasure_id":"erasure_1","agent_id":"p-1","proposal_id":"prop_2","ground":"request","ordered_by":"p-1","ordered_at":"2027-01-31T10:00:00Z","due_at":"2027-02-07T10:00:00Z","suspended_until":null,"status":"done","ended_at":"2027-02-07T10:00:00Z","texts":3,"nodes":[{"node":1,"name":"node-1","clean_since":"2027-02-08T10:00:00Z"},{"node":2,"name":"node-2","clean_since":null}]}"#;
        let text = describe(&serde_json::from_str(answer).unwrap());
        assert!(
            text.starts_with("erasure_1: texts of p-1 on prop_2\n"),
            "{text}"
        );
        assert!(
            text.contains("node-1: reports that its files are clean since"),
            "{text}"
        );
        assert!(text.contains("node-2: still has the texts"), "{text}");
    }

    #[test]
    fn a_receipt_says_what_to_order_next() {
        let answer = r#"{"erasure_id":"erasure_1","agent_id":"dee","proposal_id":null,"ground":"request","ordered_by":"dee","due_at":"2027-02-07T10:00:00Z","suspended_until":null,"status":"done","ended_at":"2027-02-07T10:00:00Z","texts":3,"kept_proposals":["prop_4"],"keeps_overrides":true,"truncated":true}"#;
        let text = describe(&serde_json::from_str(answer).unwrap());
        for next in [
            "aegis act erase-proposal prop_4",
            "aegis act erase-texts dee",
            "aegis agent export dee",
        ] {
            assert!(text.contains(next), "{text}");
        }
    }
}
