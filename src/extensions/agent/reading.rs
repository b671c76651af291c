//! Reading proposals and agents for a model.

use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_answers::{Page, Target, agents, votes};
use aegis_client::consent::DescribedDocument;
use aegis_client::{Client, ClientError};
use aegis_explain::DocumentEffect;
use aegis_ledger::{AgentId, Standing};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use super::tools::Browsed;
use super::views;
use crate::error::{AgentError, wrong};

/// The most items on one page of a list.
const PAGE: usize = 20;
/// The most votes that are shown with a proposal.
const VOTES: usize = 50;

/// Reads a proposal with its votes, or an agent.
pub(super) async fn look_up(client: &Client, id: &str) -> Result<Value, AgentError> {
    if !id.starts_with("prop_") {
        let agent = client.read(&agents::READ.of(id)).await?;
        return Ok(views::whole_agent(&agent).into());
    }
    let (proposal, document) = client.checked_proposal(id).await?;
    let first_votes = votes::OF_PROPOSAL.of(id).with("limit", VOTES);
    let (votes, next) = match proposal.state.ballots_deleted {
        Some(_) => (Vec::new(), None),
        None => client.read(&first_votes).await?.value.into_parts(),
    };
    let shown = views::whole_proposal(&proposal, &votes, next.is_some());
    let mut shown: Value = shown.map_err(ClientError::context("the proposal"))?.into();
    if proposal.state.ballots_deleted.is_some() {
        shown["ballots_deleted"] = true.into();
    }
    let described = DescribedDocument::of_text(client, *proposal.proposal_id, &document.body, Some(proposal.digest));
    Ok(with_effect(shown, described.await?))
}

/// Adds the advice for `reader` to a proposal or an approval that is not decided yet, if there is any.
pub(super) async fn with_advice(client: &Client, reader: &AgentId, id: &str, mut shown: Value) -> Value {
    let is_open = matches!(shown["status"].as_str(), Some("draft" | "review" | "voting" | "pending"));
    if is_open && let Ok(proposal) = id.parse() {
        let lines = client.advice_in_passing(proposal, Some(reader)).await;
        if !lines.is_empty() {
            let lines = lines.iter().map(|it| format!("{}: {}", it.topic, it.text));
            shown["advice"] = lines.collect();
        }
    }
    shown
}

/// Lists proposals or agents.
pub(super) async fn browse(client: &Client, wanted: &Browsed) -> Result<Value, AgentError> {
    let cursor = wanted.page.clone();
    match wanted.kind.as_str() {
        "proposals" => {
            let query = ProposalQuery { status: wanted.status.as_deref(), ..ProposalQuery::default() };
            let view = |proposal: &Proposal| Some(views::proposal(proposal));
            page(client, query.target(PAGE), cursor, view).await
        }
        "agents" => {
            let list = agents::LIST.target().with("limit", PAGE);
            let view = |agent: &agents::Agent| (agent.status != Standing::Removed).then(|| views::agent(agent));
            page(client, list, cursor, view).await
        }
        _ => Err(wrong("`kind` must be proposals, approvals or agents")),
    }
}

/// Reads the next page of which `view` shows an item. A page can consist of removed agents alone.
async fn page<P: Page + DeserializeOwned>(
    client: &Client,
    list: Target<P>,
    mut cursor: Option<String>,
    view: fn(&P::Item) -> Option<Map<String, Value>>,
) -> Result<Value, AgentError> {
    loop {
        let target = list.clone().with_some("cursor", cursor);
        let (items, next) = client.read(&target).await?.value.into_parts();
        let items: Vec<_> = items.iter().filter_map(view).collect();
        if !items.is_empty() || next.is_none() {
            let mut answer = json!({(P::ITEMS): items});
            if let Some(next) = next {
                answer["next"] = json!(next);
            }
            return Ok(answer);
        }
        cursor = next;
    }
}

/// Adds to a proposal what its document does, and what is not proved about it.
pub(super) fn with_effect(mut shown: Value, DescribedDocument { effect, doubts, .. }: DescribedDocument) -> Value {
    let effect = match effect {
        DocumentEffect::Signer(_) => Some(effect.text()),
        _ => effect.remark().map(|remark| remark.to_string()),
    };
    if let Some(shown) = shown.as_object_mut() {
        shown.append(&mut views::filled(json!({"effect": effect, "not_proved": doubts})));
    }
    shown
}
