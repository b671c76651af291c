//! Completes a proposal that the cluster has refused because it asks for less than its tier.
//!
//! Only the ledger knows what an author's window adds up to when the proposal arrives. So a document is first sent as it
//! is.

use aegis_explain::tier_text;
use aegis_ledger::{Document, RequiredTier};

use super::completion::policy_of;
use crate::error::ClientError;
use crate::nodes::Client;

/// A document with everything that its tier needs.
pub struct TieredDocument {
    pub text: String,
    /// Tells the author what was added, and why.
    pub note: String,
}

impl TieredDocument {
    /// Returns `failure` again unless it is about a tier, and names something that the author has left out of `text`.
    pub async fn after(client: &Client, failure: ClientError, text: &str) -> Result<Self, ClientError> {
        let tier = match &failure {
            ClientError::Refused(problem) => problem.tier.as_deref().cloned().map(RequiredTier::from),
            _ => None,
        };
        let Some((tier, document)) = tier.zip(Document::read(text).ok()) else {
            return Err(failure);
        };
        let completed = tier.complete(text, &document);
        if completed == text {
            return Err(failure);
        }
        let policy = match tier.tier.category {
            None => None,
            Some(category) => match policy_of(client, &Document { category, ..document }).await {
                // An author who signs may have no token for reading.
                Err(failure) if failure.refusal().is_some() => None,
                policy => Some(policy?),
            },
        };
        Ok(Self { text: completed, note: tier_text(&tier, policy.as_ref()).to_string() })
    }
}
