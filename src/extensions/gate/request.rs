//! The document of a request for approval.

use aegis_client::proposing::canonical;
use aegis_client::{ApprovalRequest, ClientError};
use aegis_crypto::Digest;
use aegis_ledger::Name;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::json;

use crate::asked::RequiredApprovals;

/// One run of an action, as approvers see it.
pub struct GateRequest<'r, A> {
    pub requester: &'r str,
    pub title: String,
    pub reason: &'r str,
    pub action: &'r A,
    /// The SHA-256 of the number from [`draw_run`](crate::draw_run).
    pub run_sha256: Digest,
}

impl<A: Serialize> GateRequest<'_, A> {
    /// The document that asks the approvers. `use_until` is the latest start of an action that runs later.
    pub fn document(
        &self,
        asked: &RequiredApprovals,
        within_s: u64,
        use_until: Option<Timestamp>,
    ) -> Result<String, ClientError> {
        let asking = ApprovalRequest {
            requester: self.requester,
            title: &self.title,
            reason: self.reason,
            action: self.action,
            approvers: &asked.approvers,
            need: asked.need,
            within_s,
            run_sha256: self.run_sha256,
        };
        let mut document = asking.document()?;
        let mut metadata = asked.metadata.clone();
        if let Some(use_until) = use_until {
            metadata["aegis"]["use_until"] = json!(use_until);
        }
        if !metadata.is_null() {
            document["metadata"] = metadata;
        }
        Ok(document.to_string())
    }

    /// The request for approval that is not sent. It is recorded with an override to show what ran.
    pub fn overridden(&self, rule: &Name, version: u32) -> Result<String, ClientError> {
        let document = json!({
            "type": "approval",
            "title": self.title,
            "description": self.reason,
            "content": {
                "requester": self.requester,
                "run_sha256": self.run_sha256,
                "action": self.action,
            },
            "metadata": {"aegis": {"rule": {"name": rule, "version": version}}},
        });
        canonical(&document.to_string())
    }
}
