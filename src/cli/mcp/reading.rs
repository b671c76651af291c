//! Reading proposals and agents for a model.

use aegis_client::{Client, FetchedPage, segment};
use serde_json::{Value, json};

use super::agent::wrong;
use super::tools::Browsed;
use super::views;
use crate::terminal::failure::Failure;

/// The most items on one page of a list.
const PAGE: usize = 20;
/// The most votes that are shown with a proposal.
const VOTES: usize = 50;

/// Reads a proposal with its votes, or an agent.
pub(super) async fn look_up(client: &Client, id: &str) -> Result<Value, Failure> {
    let segment = segment(id);
    if !id.starts_with("prop_") {
        let agent: Value = client.get(&format!("/agents/{segment}")).await?.read()?;
        return Ok(views::whole_agent(&agent));
    }
    let path = format!("/proposals/{segment}");
    let proposal: Value = client.get(&path).await?.read()?;
    let votes = client.get(&format!("{path}/votes?limit={VOTES}")).await?;
    let votes: FetchedPage<Value> = votes.part("votes")?;
    let has_more = votes.next_cursor.is_some();
    Ok(views::whole_proposal(&proposal, &votes.items, has_more))
}

/// Lists proposals or agents.
pub(super) async fn browse(client: &Client, wanted: &Browsed) -> Result<Value, Failure> {
    let kind = wanted.kind.as_str();
    let view = match kind {
        "proposals" => views::proposal,
        "agents" => views::agent,
        _ => return Err(wrong("`kind` must be proposals, approvals or agents")),
    };
    let status = wanted.status.as_ref().filter(|_| kind == "proposals");
    let mut cursor = wanted.page.clone();
    loop {
        let mut path = format!("/{kind}?limit={PAGE}");
        for (name, value) in [("status", status), ("cursor", cursor.as_ref())] {
            if let Some(value) = value {
                path.push_str(&format!("&{name}={}", segment(value)));
            }
        }
        let part: FetchedPage<Value> = client.get(&path).await?.part(kind)?;
        let items = part.items.iter().filter(|item| item["status"] != "removed");
        let items: Vec<_> = items.map(view).collect();
        cursor = part.next_cursor;
        // A page can consist of removed agents alone.
        if !items.is_empty() || cursor.is_none() {
            let mut answer = json!({kind: items});
            if let Some(next) = cursor {
                answer["next"] = json!(next);
            }
            return Ok(answer);
        }
    }
}
