//! Completes a proposal with the fields that it needs.

use aegis_ledger::{Document, Policy};

use crate::error::{ClientError, ProposingError};
use crate::nodes::Client;

/// Adds what the author has left out to a canonical document. An invalid document stays as it is, since the cluster
/// says what is wrong with it.
pub(super) async fn complete(client: &Client, text: String) -> Result<String, ClientError> {
    let Some(document) = Document::read(&text).ok().filter(Document::may_lack_fields) else {
        return Ok(text);
    };
    let policy = policy_of(client, &document).await?;
    Ok(document.completed(&text, &policy))
}

/// Returns the policy that applies to a document: the choice of its space, or else that of the cluster.
pub(super) async fn policy_of(client: &Client, document: &Document) -> Result<Policy, ClientError> {
    let category = document.category;
    let spaces = match document.space {
        Some(_) => client.spaces().await?,
        None => Vec::new(),
    };
    let mut spaces = spaces.iter();
    let space = spaces.find(|space| Some(&space.id) == document.space.as_ref());
    let policies = client.policies().await?.value;
    policies.into_policy_of(category, space).ok_or(ProposingError::NoPolicy(category).into())
}
