//! Internal requests to a node's own routes, for callers that came through GraphQL, MCP or a web page. They have the caller's token
//! and limits, and are logged like other requests.

use aegis_answers::BASE;
use aegis_api::front::PageReader;
use aegis_crypto::json::digits;
use aegis_explain::ProblemReason;
use aegis_http::RequestSource;
use axum::Router;
use axum::body::{Body, Bytes};
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::request::Parts;
use http::{HeaderName, HeaderValue, Method, Request, Response, StatusCode};
use http_body_util::{BodyExt as _, Limited};
use serde::Deserialize as _;
use serde_json::Value;
use tower::ServiceExt as _;

/// The maximum length of an answer, in bytes.
const ANSWER_BYTES_MAX: usize = 4 * 1024 * 1024;
/// A draft or a thread comes with all its comments, which alone can have 4 MiB.
const DISCUSSION_BYTES_MAX: usize = 4 * ANSWER_BYTES_MAX;
const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

#[derive(Clone)]
pub(crate) struct InternalRoutes(pub(crate) Router);

/// The request failed: the status and the fields of the problem document.
#[derive(Debug)]
pub(crate) struct OperationError {
    pub(crate) status: StatusCode,
    pub(crate) detail: String,
    pub(crate) code: String,
    pub(crate) reason: Option<ProblemReason>,
}

impl InternalRoutes {
    /// Sends a GET request to a path below the API's base path, on behalf of the caller whose request has this head.
    /// Returns the JSON text of the answer.
    pub(crate) async fn get(&self, head: &Parts, path: &str) -> Result<Bytes, OperationError> {
        let bytes_max = if path.starts_with("/drafts/") || path.ends_with("/comments") {
            DISCUSSION_BYTES_MAX
        } else {
            ANSWER_BYTES_MAX
        };
        read_answer(self.forward(head, path).await?, bytes_max).await
    }

    /// Sends a GET request like `get`, and returns the whole response.
    pub(crate) async fn forward(&self, head: &Parts, path: &str) -> Result<Response<Body>, OperationError> {
        self.send(head, Method::GET, path, Body::empty()).await
    }

    /// Sends a POST request, like `get`.
    pub(crate) async fn post(&self, head: &Parts, path: &str, body: &Value) -> Result<Bytes, OperationError> {
        let body = Body::from(digits::unwrap(&body.to_string()));
        read_answer(self.send(head, Method::POST, path, body).await?, ANSWER_BYTES_MAX).await
    }

    async fn send(
        &self,
        head: &Parts,
        method: Method,
        path: &str,
        body: Body,
    ) -> Result<Response<Body>, OperationError> {
        let uri = format!("{}{path}", BASE).parse();
        let mut request = Request::new(body);
        *request.uri_mut() = uri.map_err(|_| OperationError::new("the arguments do not form a valid path"))?;
        let headers = request.headers_mut();
        if method == Method::POST {
            headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
        }
        for name in [AUTHORIZATION, IDEMPOTENCY_KEY] {
            if let Some(value) = head.headers.get(&name) {
                headers.insert(name, value.clone());
            }
        }
        *request.method_mut() = method;
        if let Some(source) = head.extensions.get::<RequestSource>() {
            request.extensions_mut().insert(*source);
        }
        if let Some(reader) = head.extensions.get::<PageReader>() {
            request.extensions_mut().insert(reader.clone());
        }
        let Ok(response) = self.0.clone().oneshot(request).await;
        Ok(response)
    }
}

impl OperationError {
    fn new(detail: impl Into<String>) -> Self {
        Self {
            status: StatusCode::BAD_REQUEST,
            detail: detail.into(),
            code: "invalid_request".to_owned(),
            reason: None,
        }
    }
}

/// Parses the JSON answer of a route. Its long numbers are [wrapped](digits::wrap).
pub(crate) fn parse(answer: &[u8]) -> Result<Value, OperationError> {
    let answer = digits::wrap(&String::from_utf8_lossy(answer), digits::is_rounded);
    serde_json::from_str(&answer).map_err(|_| OperationError::new("the node's answer is not JSON"))
}

async fn read_answer(response: Response<Body>, bytes_max: usize) -> Result<Bytes, OperationError> {
    let status = response.status();
    let body = Limited::new(response.into_body(), bytes_max);
    let too_long = |_| OperationError::new("the answer is too long; ask for fewer items with `limit`");
    let body = body.collect().await.map_err(too_long)?.to_bytes();
    if status.is_success() {
        return Ok(body);
    }
    let answer: Value =
        serde_json::from_slice(&body).map_err(|_| OperationError::new(format!("the node answered {status}")))?;
    let text = |member: &str| answer[member].as_str().unwrap_or_default().to_owned();
    Err(OperationError {
        status,
        detail: text("detail"),
        code: text("code"),
        reason: ProblemReason::deserialize(&answer).ok(),
    })
}
