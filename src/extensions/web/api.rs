//! Reads the API's answers.

use aegis_answers::{Page, Raw, Target};
use aegis_crypto::Certificate;
use aegis_explain::{ProblemReason, refusal_sentence};
use aegis_language::Text;
use aegis_ledger::{Act, FullResult, OPERATIONS, ProposalNo, Statement};
use bytes::Bytes;
use futures::future::BoxFuture;
use serde::de::DeserializeOwned;

/// The source of a page's data.
pub trait Api: Send + Sync {
    /// Sends a GET request with the reader's rights. Returns the answer's body.
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>>;

    /// Verifies a decision with the reader's own genesis document and counts its ballots again. `None` if this server
    /// cannot do that for the reader, because it is a node that the reader need not trust.
    fn recount(&self, _proposal: ProposalNo) -> BoxFuture<'_, Option<RecountVerdict>> {
        Box::pin(std::future::ready(None))
    }
}

/// The result of a recount on the reader's own machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecountVerdict {
    /// The ballots give the certified result.
    Proven { statement: Box<Statement>, result: FullResult },
    /// The certificate, the ballots or the texts do not match. The value says which.
    Wrong(Text),
    /// There is nothing to verify yet, or this machine cannot verify it. The value says why.
    Impossible(Text),
}

/// A request that failed: the fields of the problem document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    pub status: u16,
    pub code: String,
    pub detail: String,
    pub reason: Option<ProblemReason>,
}

impl ApiError {
    /// Says in a sentence what has failed.
    pub(crate) fn sentence(&self) -> Text {
        refusal_sentence(&self.detail, self.reason.as_ref())
    }

    /// Whether the object does not exist, or must not be shown to the reader.
    pub(crate) fn is_hidden(&self) -> bool {
        matches!(self.status, 401 | 403 | 404)
    }

    pub(crate) const fn is_unavailable(&self) -> bool {
        matches!(self.status, 502..=504)
    }

    /// The error for something that does not exist, or must not be shown to the reader.
    pub(crate) fn hidden() -> Self {
        Self { status: 404, code: "not_found".to_owned(), detail: "there is no such page".to_owned(), reason: None }
    }

    /// An answer that this version cannot read.
    pub(crate) fn unreadable(path: &str, error: &(dyn std::error::Error + 'static)) -> Self {
        tracing::error!(path, error, "the API's answer cannot be read");
        Self {
            status: 500,
            code: "internal".to_owned(),
            detail: "this node's answer cannot be read; its log has the reason".to_owned(),
            reason: None,
        }
    }
}

/// Reads and parses an answer.
pub(crate) async fn read<A: DeserializeOwned>(api: &dyn Api, target: Target<A>) -> Result<A, ApiError> {
    let target = target.unparsed();
    let body = api.get(&target).await?;
    serde_json::from_slice(&body).map_err(|error| ApiError::unreadable(target.as_str(), &error))
}

/// Like `read`, but returns `None` if there is no such object any more, or the reader may not see it.
pub(crate) async fn read_if_visible<A: DeserializeOwned>(
    api: &dyn Api,
    target: Target<A>,
) -> Result<Option<A>, ApiError> {
    match read(api, target).await {
        Ok(found) => Ok(Some(found)),
        Err(error) if error.is_hidden() || error.code == "ballots_deleted" => Ok(None),
        Err(error) => Err(error),
    }
}

/// Reads the items of one page of a list. A list that the reader may not see has none.
pub(crate) async fn visible_items<P: Page + DeserializeOwned>(
    api: &dyn Api,
    list: Target<P>,
) -> Result<Vec<P::Item>, ApiError> {
    let page = read_if_visible(api, list).await?;
    Ok(page.map(|page| page.into_parts().0).unwrap_or_default())
}

/// Returns the statement of a certificate that was read from `path`, without verifying it.
pub(crate) fn statement_in(envelope: &[u8], path: &str) -> Result<Statement, ApiError> {
    let certificate = Certificate::parse(envelope).map_err(|error| ApiError::unreadable(path, &error))?;
    Statement::parse(certificate.statement()).map_err(|error| ApiError::unreadable(path, &error))
}

/// The method and path to which a page's script sends a signed command.
pub(crate) fn act_route(name: &str) -> String {
    let found = (Act::ALL.iter().chain(&OPERATIONS)).find(|operation| operation.name == name);
    let (method, path) = found.expect("templates name only declared commands").route();
    format!("{method} {path}")
}
