//! Refusals as problem documents, like those of nodes.

use aegis_answers::ProblemDocument;
use axum::response::{IntoResponse as _, Response};
use http::{StatusCode, header};

pub(crate) fn problem(status: StatusCode, code: &str, detail: String) -> Response {
    let document = ProblemDocument {
        r#type: format!("urn:aegis:problem:{code}"),
        title: status.canonical_reason().unwrap_or_default().to_owned(),
        status: status.as_u16(),
        detail,
        code: code.to_owned(),
        ..ProblemDocument::default()
    };
    let body = serde_json::to_vec(&document).expect("a problem document has only text keys");
    let headers = [(header::CONTENT_TYPE, "application/problem+json")];
    (status, headers, body).into_response()
}

pub(crate) fn try_later(status: StatusCode, code: &str, detail: String) -> Response {
    ([(header::RETRY_AFTER, "1")], problem(status, code, detail)).into_response()
}
