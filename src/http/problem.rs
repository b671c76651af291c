//! The reasons for which the server itself refuses a connection or a body, and their problem documents (RFC 9457).

use std::time::Duration;

use aegis_answers::ProblemDocument;
use aegis_ledger::ProblemCode;
use http::header::{CONTENT_TYPE, RETRY_AFTER, X_CONTENT_TYPE_OPTIONS};
use http::{Response, StatusCode};

/// The prefix of every problem's `type`. The code follows.
const TYPE_PREFIX: &str = "urn:aegis:problem:";

/// The reason for which the server refuses a connection or a request's body before it calls a route.
#[derive(Debug, thiserror::Error)]
pub enum HttpRefusal {
    #[error(
        "your address has reached the maximum number of connections (`api.connections_max`, for events \
         `api.subscribers_max`); reuse a connection, or try again after a pause"
    )]
    TooManyConnections,
    #[error(
        "connections from other machines need TLS: write https:// instead of http://, and trust the cluster's \
         ca.pem (the setting `api.plain_http = true` allows both). If this request had a token, others may have read it: \
         replace it"
    )]
    HttpsRequired,
    #[error("send the body as JSON, with the header `Content-Type: application/json`")]
    NotJson,
    #[error("the body is longer than {0} bytes, the maximum for this route")]
    TooLarge(usize),
    #[error("too many requests are in progress; send this one again after a pause")]
    NoMemory,
    #[error("the body did not arrive within {} s", .0.as_secs())]
    TooSlow(Duration),
    #[error("the body was cut short: {0}")]
    CutShort(axum::Error),
}

impl HttpRefusal {
    pub const fn code(&self) -> ProblemCode {
        match self {
            Self::TooManyConnections => ProblemCode::TooManyConnections,
            Self::HttpsRequired => ProblemCode::HttpsRequired,
            Self::NotJson => ProblemCode::UnsupportedMediaType,
            Self::TooLarge(_) => ProblemCode::BodyTooLarge,
            Self::NoMemory => ProblemCode::Busy,
            Self::TooSlow(_) => ProblemCode::RequestTimeout,
            Self::CutShort(_) => ProblemCode::InvalidBody,
        }
    }

    /// The suggested pause, if the reason goes away by itself.
    pub fn retry_after(&self) -> Option<Duration> {
        matches!(self, Self::TooManyConnections | Self::NoMemory).then_some(Duration::from_secs(1))
    }

    /// The answer of a program that is not a node. A node adds its log index and a request id.
    pub(crate) fn answer(self) -> Response<Vec<u8>> {
        let (status, code) = (status_of(self.code()), self.code().as_str());
        let mut answer = Response::builder()
            .status(status)
            .header(CONTENT_TYPE, "application/problem+json")
            .header(X_CONTENT_TYPE_OPTIONS, "nosniff");
        if let Some(pause) = self.retry_after() {
            answer = answer.header(RETRY_AFTER, pause.as_secs());
        }
        let body = serde_json::to_vec(&problem_document(status, code, self.to_string()));
        let answer = answer.body(body.expect("strings and numbers are JSON"));
        answer.expect("the headers are valid")
    }
}

pub fn status_of(code: ProblemCode) -> StatusCode {
    StatusCode::from_u16(code.status()).expect("the list has valid statuses")
}

/// Creates a document whose title follows from the code: `already_voted` becomes `Already voted`.
pub fn problem_document(status: StatusCode, code: &str, detail: String) -> ProblemDocument {
    let mut title = code.replace('_', " ");
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    ProblemDocument {
        r#type: format!("{TYPE_PREFIX}{code}"),
        title,
        status: status.as_u16(),
        detail,
        code: code.to_owned(),
        ..ProblemDocument::default()
    }
}
