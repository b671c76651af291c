//! `aegis agent export`: writes everything that a cluster has stored about an agent.

use aegis_answers::proposals::ProposalQuery;
use aegis_answers::{Page, Target, agents, approval_rules, erasures, governance, votes};
use aegis_client::{Client, ClientError};
use aegis_ledger::AgentId;
use serde_json::{Value, json};

use crate::terminal::failure::Failure;

/// The number of proposals or votes in a page. They can have long texts.
const PAGE: usize = 100;

/// Returns a line of JSON for each record. Each has the members `kind` and `record`. Records stay untyped, so that the
/// export also has the fields that this version does not know.
pub(super) async fn records(client: &Client, id: &AgentId) -> Result<Vec<String>, Failure> {
    let own = id.as_str();
    let agent = client.fetch(&agents::READ.of(id)).await?.read()?;
    let mut found = vec![line("agent", &agent)];
    let written = ProposalQuery {
        author: Some(own),
        ..ProposalQuery::default()
    };
    found.extend(listed(client, own, "proposal", written.target(PAGE)).await?);
    let votes = votes::OF_AGENT.of(id).with("limit", PAGE);
    found.extend(listed(client, own, "vote", votes).await?);
    let delegations = governance::DELEGATIONS.target().largest_pages();
    found.extend(listed(client, own, "delegation", delegations).await?);
    let overrides = approval_rules::OVERRIDES.target().largest_pages();
    found.extend(listed(client, own, "override", overrides).await?);
    let erasures = erasures::LIST.target().largest_pages().with("agent", id);
    found.extend(listed(client, own, "erasure", erasures).await?);
    // Electors can appeal without a vote of their own.
    for proposal in client.all_proposals(&ProposalQuery::default()).await? {
        let proposal = proposal.proposal_id;
        match client.fetch(&governance::APPEAL.of(proposal)).await {
            Ok(appeal) => {
                let appeal: Value = appeal.read()?;
                if names(&appeal, own) {
                    found.push(line(
                        "appeal",
                        &json!({"proposal_id": proposal, "appeal": appeal}),
                    ));
                }
            }
            Err(ClientError::Refused(problem)) if problem.status == 404 => {}
            Err(error) => return Err(error.into()),
        }
    }
    found.extend(audit_entries(client, own).await?);
    Ok(found)
}

/// Returns a line for each record of a list that names the agent.
async fn listed<P: Page>(
    client: &Client,
    id: &str,
    kind: &str,
    list: Target<P>,
) -> Result<Vec<String>, Failure> {
    let records = match client.fetch_all(&list).await {
        // An older node does not have this list.
        Err(ClientError::Refused(problem)) if problem.code == "not_found" => Vec::new(),
        records => records?,
    };
    let mut found = Vec::new();
    for record in records {
        let record =
            serde_json::from_str(record.get()).map_err(Failure::context("the node's answer"))?;
        if names(&record, id) {
            found.push(line(kind, &record));
        }
    }
    Ok(found)
}

fn line(kind: &str, record: &Value) -> String {
    json!({"kind": kind, "record": record}).to_string()
}

/// Whether a record contains the agent's id as a value.
fn names(record: &Value, id: &str) -> bool {
    match record {
        Value::String(text) => text == id,
        Value::Array(items) => items.iter().any(|item| names(item, id)),
        Value::Object(fields) => fields.values().any(|value| names(value, id)),
        _ => false,
    }
}

/// Returns the entries of the audit log that name the agent as the author of a command.
async fn audit_entries(client: &Client, id: &str) -> Result<Vec<String>, Failure> {
    let mut stream = client.export_audit().await?;
    let (mut found, mut rest) = (Vec::new(), Vec::new());
    loop {
        let piece = stream.next().await?;
        let is_last = piece.is_none();
        rest.extend(piece.unwrap_or_default());
        while let Some(end) = rest.iter().position(|byte| *byte == b'\n') {
            let entry: Vec<u8> = rest.drain(..=end).collect();
            let entry: Value =
                serde_json::from_slice(&entry).map_err(Failure::context("an audit entry"))?;
            if entry["principal"] == id {
                found.push(line("audit_entry", &entry));
            }
        }
        if is_last {
            return Ok(found);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_is_about_an_agent_if_it_contains_the_id_as_a_value() {
        let delegation = json!({"from": "ann", "to": "ben", "scopes": [{"of": "cat"}]});
        for (id, expected) in [("ann", true), ("ben", true), ("cat", true), ("from", false)] {
            assert_eq!(names(&delegation, id), expected, "{id}");
        }
    }
}
