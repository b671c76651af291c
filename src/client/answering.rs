//! Reads requests for approval for those who answer them.

use aegis_answers::Time;
use aegis_answers::approvals::{ApprovalDetails, ApprovalSelection, RuleVersion};
use aegis_explain::approval::ApprovalEnding;
use aegis_explain::signing::signer_in;
use aegis_ledger::{AgentId, Document, LedgerTime, NamedRule};
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::answer::Answer;
use crate::ballot::CheckedBallotForm;
use crate::consent::has_digest;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

/// The document that an answer signs.
#[derive(Debug, Deserialize)]
struct SignedDocument {
    title: String,
    description: String,
    content: SignedContent,
    metadata: Option<Value>,
}

#[derive(Debug, Deserialize)]
struct SignedContent {
    requester: String,
    action: Box<RawValue>,
}

impl SignedDocument {
    fn is_shown_by(&self, approval: &ApprovalDetails) -> bool {
        let SignedContent { requester, action } = &self.content;
        let shown = (&approval.title, &approval.description, &approval.requester);
        let is_same_action = approval.action.get() == action.get();
        shown == (&self.title, &self.description, requester) && is_same_action
    }

    /// The latest time at which the approval can be used, if the requester has set one.
    fn use_until(&self) -> Option<Time> {
        let settings = self.metadata.as_ref()?.get("aegis")?;
        let until: Timestamp = settings.get("use_until")?.as_str()?.parse().ok()?;
        Some(Time(LedgerTime(until.as_millisecond().try_into().ok()?)))
    }

    fn rule(&self) -> Option<RuleVersion> {
        let settings = self.metadata.as_ref()?.get("aegis")?;
        NamedRule::deserialize(settings.get("rule")?).ok().map(RuleVersion::from)
    }
}

/// An approval as the node's JSON, and in parsed form.
pub type ApprovalWithJson = (Box<RawValue>, ApprovalDetails);

/// Lists all pending approvals, or only those that wait for the agent `me`.
pub async fn pending(client: &Client, me: Option<&AgentId>) -> Result<Vec<ApprovalWithJson>, ClientError> {
    let mut pending = read_all(client, ApprovalSelection::Pending).await?;
    pending.retain(|(_, approval)| me.is_none_or(|me| approval.awaits.contains(me)));
    Ok(pending)
}

pub async fn read_all(client: &Client, selection: ApprovalSelection) -> Result<Vec<ApprovalWithJson>, ClientError> {
    let json = client.fetch_all(&selection.target().largest_pages()).await?;
    let json = json.into_iter().map(|json| {
        let approval = serde_json::from_str(json.get()).map_err(ClientError::context("the node's answer"))?;
        Ok((json, approval))
    });
    json.collect()
}

/// Reads an approval, and the ballot that answers exactly the version that is shown.
pub async fn read(client: &Client, id: &str) -> Result<(CheckedBallotForm, ApprovalDetails), ClientError> {
    let ballot = CheckedBallotForm::read(client, id).await?;
    let approval = as_signed(client.approval(id).await?.value, id, &ballot.document)?;
    Ok((ballot, approval))
}

/// Reads an approval with its document, also if nobody can answer it any more.
pub async fn read_checked(client: &Client, id: &str) -> Result<(Answer<ApprovalDetails>, NodeAnswer), ClientError> {
    let Answer { value, raw } = client.approval(id).await?;
    let document = client.document(id).await?;
    if !has_digest(&document, value.digest) {
        return Err(ClientError::OtherApproval);
    }
    let value = as_signed(value, id, &document)?;
    Ok((Answer { value, raw }, document))
}

/// Fails unless a node's answer describes this document.
fn as_signed(mut approval: ApprovalDetails, id: &str, document: &NodeAnswer) -> Result<ApprovalDetails, ClientError> {
    let text: SignedDocument = document.read()?;
    // These settings come from the signed document, so that no node can change them.
    (approval.use_until, approval.rule) = (text.use_until(), text.rule());
    approval.signer = text.metadata.as_ref().and_then(signer_in);
    let needed = Document::read(&String::from_utf8_lossy(&document.body)).ok().and_then(|it| it.approvals_needed());
    let is_same = approval.approval_id.to_string() == id && needed.is_none_or(|(need, _)| need == approval.need);
    if is_same && text.is_shown_by(&approval) { Ok(approval) } else { Err(ClientError::OtherApproval) }
}

/// Reads why an approval that was pending was not given.
pub async fn read_ending(client: &Client, approval: &ApprovalDetails) -> Result<ApprovalEnding, ClientError> {
    Ok(client.approval(approval.approval_id).await?.why_not_given())
}
