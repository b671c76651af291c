//! Makes the document of a proposal from what its author has written.

mod completion;
mod drafts;
mod options;
mod tiers;

use aegis_answers::proposals::{DocumentMembers, complete_document};
use aegis_crypto::canonicalize;
use aegis_ledger::{AgentId, Document, ProposalNo};
use serde_json::Value;
use serde_json::value::to_raw_value;
use uuid::Uuid;

use crate::error::{ClientError, ProposingError};
use crate::home;
use crate::nodes::Client;
use crate::signing::submit::DOCUMENT_DEPTH_MAX;
pub use drafts::{check_draft, document_of_draft};
pub use options::{TypedOption, add_labelled, add_options};
pub use tiers::TieredDocument;

/// The longest document that the API accepts, in bytes.
pub const DOCUMENT_BYTES_MAX: usize = 64 * 1024;

/// Converts a document to canonical form, and adds the space of the author, or else of the client. Also adds a salt,
/// the [defaults](with_defaults), and the [missing fields](Document::missing_fields).
pub async fn document_of(client: &Client, author: Option<&AgentId>, text: &str) -> Result<String, ClientError> {
    let document = with_defaults(text)?;
    let document = match home::of_author(client, author).await? {
        Some(space) => Document::with_space(&document, &space),
        None => document,
    };
    let document = completion::complete(client, document).await?;
    // A document that leaves no room for a salt is still accepted.
    let salt = salt_for(client, &document).await?;
    let salted = salt.and_then(|salt| with_salt(&document, &salt)).filter(|salted| salted.len() <= DOCUMENT_BYTES_MAX);
    canonical(&salted.unwrap_or(document))
}

/// Converts a document to canonical form, and completes it as nodes complete an unsigned one.
pub fn with_defaults(text: &str) -> Result<String, ClientError> {
    let document = within_limit(canonical(text)?)?;
    let mut members: DocumentMembers = serde_json::from_str(&document).map_err(|_| ClientError::NotAnObject)?;
    complete_document(&mut members).map_err(|fault| ClientError::Invalid(fault.into()))?;
    Ok(within_limit(canonical(&serde_json::to_string(&members).expect("strings and JSON texts are JSON"))?)?)
}

fn within_limit(document: String) -> Result<String, ProposingError> {
    let (found, allowed) = (document.len(), DOCUMENT_BYTES_MAX);
    if found > allowed { Err(ProposingError::TooLong { found, allowed }) } else { Ok(document) }
}

/// Returns a random salt. A chair's copy gets that of its original, if any, since the ledger compares their metadata.
async fn salt_for(client: &Client, document: &str) -> Result<Option<Value>, ClientError> {
    let document: Value = serde_json::from_str(document).unwrap_or_default();
    let link = |name| document["metadata"]["aegis"][name].as_str()?.parse::<ProposalNo>().ok();
    let Some(original) = link("amendment").or_else(|| link("narrows")) else {
        return Ok(Some(Uuid::new_v4().simple().to_string().into()));
    };
    let metadata = client.proposal(original).await?.value.core.metadata;
    Ok(metadata.and_then(|it| serde_json::from_str::<Value>(it.get()).ok()?.get("salt").cloned()))
}

/// Adds `metadata.salt` to a document. It is erased with the proposal's texts, so nobody can then guess them from
/// the digest, which stays. Returns `None` if the document has a salt or is malformed.
fn with_salt(document: &str, salt: &Value) -> Option<String> {
    let mut members: DocumentMembers = serde_json::from_str(document).ok()?;
    let metadata = members.get("metadata").map_or("null", |value| value.get());
    let metadata: Option<DocumentMembers> = serde_json::from_str(metadata).ok()?;
    let mut metadata = metadata.unwrap_or_default();
    if metadata.contains_key("salt") {
        return None;
    }
    metadata.insert("salt".to_owned(), to_raw_value(salt).ok()?);
    members.insert("metadata".to_owned(), to_raw_value(&metadata).ok()?);
    serde_json::to_string(&members).ok()
}

/// Converts a document to canonical form.
pub fn canonical(text: &str) -> Result<String, ClientError> {
    let canonical = canonicalize(text, DOCUMENT_DEPTH_MAX);
    canonical.map_err(|source| {
        let text = text.to_owned();
        ProposingError::Json { text, source }.into()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_document_gets_the_defaults_of_the_api() {
        assert_eq!(
            with_defaults(r#"{"title": "Lunch", "secret": true, "metadata": {"sum": 1.50}}"#).unwrap(),
            r#"{"content":{},"description":"Lunch","metadata":{"aegis":{"results":"secret"},"sum":1.50},"title":"Lunch","type":"decision"}"#
        );
        let refusal = with_defaults(r#"{"title": "Lunch", "secret": "true"}"#).unwrap_err();
        assert_eq!(refusal.to_string(), "`secret`: it must be true or false");
    }

    #[test]
    fn a_salt_changes_nothing_else() {
        let with_salt = |document: &str| with_salt(document, &"3f".into());
        let document = r#"{"content":{"sum":1.50},"metadata":{"aegis":{"results":"secret"}}}"#;
        let salted = with_salt(document).unwrap();
        let (before, _) = salted.split_once(r#","salt":""#).unwrap();
        assert_eq!(format!("{before}}}}}"), document);
        assert_eq!(with_salt(&salted), None);
        assert_eq!(with_salt(r#"{"metadata":7}"#), None);
    }
}
