//! Submits proposals and requests for approval.

use std::collections::BTreeSet;

use aegis_answers::approvals;
use aegis_answers::proposals::{self, ProposalSubmitted};
use aegis_crypto::{Digest, canonicalize};
use serde::Serialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;
use crate::signing::statements::{Signer, signed_document};

/// The deepest nesting of a document that the ledger accepts.
pub const DOCUMENT_DEPTH_MAX: u8 = 16;

/// A request for approval.
pub struct ApprovalRequest<'a, Id, Action> {
    pub requester: &'a str,
    pub title: &'a str,
    pub reason: &'a str,
    pub action: &'a Action,
    pub approvers: &'a [Id],
    /// The number of approvers who must approve.
    pub need: u32,
    /// How long the approvers have to answer.
    pub within_s: u64,
    /// The SHA-256 of a random number that the requester keeps secret. The approval is valid only for the run that
    /// knows the number.
    pub run_sha256: Digest,
}

impl<Id: Ord + Serialize, Action: Serialize> ApprovalRequest<'_, Id, Action> {
    /// The document of the proposal that asks for the approval.
    pub fn document(&self) -> Result<Value, ClientError> {
        let (need, named) = (self.need, self.approvers.len());
        if self.approvers.iter().collect::<BTreeSet<_>>().len() < named {
            return Err(ClientError::RepeatedApprover);
        }
        if !usize::try_from(need).is_ok_and(|need| (1..=named).contains(&need)) {
            return Err(ClientError::TooFewApprovers { need, named });
        }
        Ok(json!({
            "type": "approval",
            "title": self.title,
            "description": self.reason,
            "electorate": self.approvers,
            "quorum": format!("{need}/{named}"),
            "voting_period_s": self.within_s,
            "content": {
                "requester": self.requester,
                "run_sha256": self.run_sha256,
                "action": self.action,
            },
        }))
    }
}

impl Client {
    /// Submits a proposal without a signature, in the name of the token's owner.
    pub async fn submit(&self, document: &impl Serialize) -> Result<Answer<ProposalSubmitted>, ClientError> {
        Answer::parse(self.post_once(proposals::SUBMIT.template(), document).await?)
    }

    /// Signs and submits a proposal. `document` is the text of a JSON object.
    pub async fn submit_signed(
        &self,
        document: &str,
        author: Signer<'_>,
    ) -> Result<Answer<ProposalSubmitted>, ClientError> {
        let document = canonical(document)?;
        self.submit_signed_for(self.cluster_id().await?, &document, author).await
    }

    /// Like [`submit_signed`](Self::submit_signed), but saves a request if the cluster's id is known.
    pub async fn submit_signed_for(
        &self,
        cluster_id: Digest,
        document: &str,
        author: Signer<'_>,
    ) -> Result<Answer<ProposalSubmitted>, ClientError> {
        let body = signed(cluster_id, document, author)?;
        Answer::parse(self.post_same(proposals::SUBMIT.template(), &body).await?)
    }

    /// Like [`submit_signed`](Self::submit_signed), with a `jti`. For a day, the cluster refuses another document with the
    /// same one.
    pub async fn submit_named(
        &self,
        document: &str,
        author: Signer<'_>,
        jti: String,
    ) -> Result<Answer<ProposalSubmitted>, ClientError> {
        let document = canonical(document)?;
        let signature = author.named_proposal(self.cluster_id().await?, &document, jti);
        Answer::parse(self.post_same(proposals::SUBMIT.template(), &signed_document(&document, &signature)).await?)
    }

    /// Signs and submits a request for approval.
    pub async fn request_approval(
        &self,
        cluster_id: Digest,
        request: &ApprovalRequest<'_, impl Ord + Serialize, impl Serialize>,
        requester: Signer<'_>,
    ) -> Result<Answer<ProposalSubmitted>, ClientError> {
        let body = signed(cluster_id, &request.document()?.to_string(), requester)?;
        Answer::parse(self.post_same(approvals::ASK.template(), &body).await?)
    }
}

pub(crate) fn canonical(document: &str) -> Result<String, ClientError> {
    let document = canonicalize(document, DOCUMENT_DEPTH_MAX).map_err(ClientError::Document)?;
    if document.starts_with('{') { Ok(document) } else { Err(ClientError::NotAnObject) }
}

fn signed(cluster_id: Digest, document: &str, author: Signer<'_>) -> Result<Box<RawValue>, ClientError> {
    let document = canonical(document)?;
    let signature = author.proposal(cluster_id, &document);
    Ok(signed_document(&document, &signature))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_names_at_least_as_many_approvers_as_it_needs() {
        let ask = |need, approvers: &[&str]| {
            let request = ApprovalRequest {
                requester: "a",
                title: "Deploy",
                reason: "",
                action: &json!({"deploy": "4f2a"}),
                approvers,
                need,
                within_s: 60,
                run_sha256: Digest::ZERO,
            };
            request.document()
        };
        assert_eq!(ask(2, &["b", "c"]).unwrap()["quorum"], "2/2");
        for (need, approvers) in [(2, &["b"][..]), (0, &["b"]), (1, &[])] {
            let asked = ask(need, approvers);
            let is_too_few = matches!(asked, Err(ClientError::TooFewApprovers { .. }));
            assert!(is_too_few, "{need} of {approvers:?}");
        }
        let twice = ask(1, &["b", "b"]);
        assert!(matches!(twice, Err(ClientError::RepeatedApprover)));
    }
}
