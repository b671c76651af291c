//! Collects what a cluster has stored about an agent. Each table [declares](aegis_ledger::duties::Person) the kind of
//! records that has its rows.

use aegis_answers::proposals::ProposalQuery;
use aegis_answers::{
    Page, Target, agents, approval_rules, comments, drafts, erasures, governance, invitations, tokens, votes,
};
use aegis_crypto::json::digits::{is_rounded, parse_quoting};
use aegis_ledger::{AgentId, ProposalNo};
use serde_json::{Value, json};

use crate::error::ClientError;
use crate::nodes::Client;

/// The number of proposals or votes in a page. They can have long texts.
const PAGE: usize = 100;

impl Client {
    /// Reads all records that name an agent, as objects with the members `kind` and `record`. Records stay untyped, so
    /// that they also have the fields that this version does not know.
    ///
    /// This needs the administrator's token, and several requests for each proposal.
    pub async fn export_agent(&self, id: &AgentId) -> Result<Vec<Value>, ClientError> {
        let mut found = Collector { client: self, id: id.as_str(), records: Vec::new() };
        found.keep("agent", self.fetch(&agents::READ.of(id)).await?.read()?);
        let written = ProposalQuery { author: Some(id.as_str()), ..ProposalQuery::default() };
        found.list("proposal", written.target(PAGE)).await?;
        found.list("vote", votes::OF_AGENT.of(id).with("limit", PAGE)).await?;
        found.list("delegation", governance::DELEGATIONS.target().largest_pages()).await?;
        found.list("override", approval_rules::OVERRIDES.target().largest_pages()).await?;
        found.list("erasure", erasures::LIST.target().largest_pages()).await?;
        found.list("token", tokens::LIST.target().largest_pages()).await?;
        found.list("draft", drafts::LIST.target().largest_pages()).await?;
        if let Some(record) = found.read(invitations::READ.of(id)).await? {
            found.keep("invitation", record);
        }
        // Agents can appeal, report and comment without a vote of their own.
        for proposal in self.all_proposals(&ProposalQuery::default()).await? {
            found.about(proposal.proposal_id.0).await?;
        }
        found.audit_entries().await?;
        Ok(found.records)
    }
}

struct Collector<'a> {
    client: &'a Client,
    id: &'a str,
    records: Vec<Value>,
}

impl Collector<'_> {
    fn keep(&mut self, kind: &str, record: Value) {
        if names(&record, self.id) {
            self.records.push(json!({"kind": kind, "record": record}));
        }
    }

    async fn read<A>(&self, target: Target<A>) -> Result<Option<Value>, ClientError> {
        let answer = existing(self.client.fetch(&target).await)?;
        answer.map(|answer| answer.read()).transpose()
    }

    async fn items<P: Page>(&self, list: Target<P>) -> Result<Vec<Value>, ClientError> {
        let items = existing(self.client.fetch_all(&list).await)?.unwrap_or_default();
        items.iter().map(|item| parsed(item.get().as_bytes())).collect()
    }

    async fn list<P: Page>(&mut self, kind: &str, list: Target<P>) -> Result<(), ClientError> {
        for record in self.items(list).await? {
            self.keep(kind, record);
        }
        Ok(())
    }

    async fn about(&mut self, proposal: ProposalNo) -> Result<(), ClientError> {
        let appeal = self.read(governance::APPEAL.of(proposal)).await?;
        let report = self.read(governance::EFFECTIVENESS.of(proposal)).await?;
        let evidence = self.items(governance::EVIDENCE.of(proposal).largest_pages()).await?;
        let thread = self.read(comments::THREAD.of(proposal)).await?;
        let comments = thread.and_then(|thread| thread["comments"].as_array().cloned());
        for (kind, records) in [
            ("appeal", Vec::from_iter(appeal)),
            ("report", Vec::from_iter(report)),
            ("evidence", evidence),
            ("comment", comments.unwrap_or_default()),
        ] {
            for record in records {
                self.keep(kind, json!({"proposal_id": proposal.to_string(), kind: record}));
            }
        }
        Ok(())
    }

    /// Keeps the entries of the audit log that name the agent as the author of a command.
    async fn audit_entries(&mut self) -> Result<(), ClientError> {
        let mut stream = self.client.export_audit().await?;
        let mut rest = Vec::new();
        while let Some(piece) = stream.next().await? {
            rest.extend(piece);
            while let Some(end) = rest.iter().position(|byte| *byte == b'\n') {
                let entry = parsed(rest.drain(..=end).as_slice())?;
                if entry["principal"] == self.id {
                    self.keep("audit_entry", entry);
                }
            }
        }
        Ok(())
    }
}

/// Returns `None` if there is no such record.
fn existing<T>(answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
    match answer {
        Err(ClientError::Refused(problem)) if matches!(problem.status, 404 | 410) => Ok(None),
        answer => answer.map(Some),
    }
}

fn parsed(json: &[u8]) -> Result<Value, ClientError> {
    parse_quoting(&String::from_utf8_lossy(json), is_rounded)
        .map_err(|error| ClientError::Answer { endpoint: "a node".to_owned(), reason: error.to_string() })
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
