//! Serves the proxy over HTTP on a loopback address, so that it can run as another user than the model's program.

use std::time::Duration;

use aegis_crypto::Digest;
use aegis_http::HttpService;
use aegis_mcp::front::ProxyFront;
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::response::IntoResponse as _;
use axum::routing::any;
use futures::FutureExt as _;
use http::StatusCode;
use http::header::{AUTHORIZATION, ORIGIN};
use tokio::net::TcpListener;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

/// Allowed calls can be larger than a request for approval.
const BODY_BYTES_MAX: usize = 4 << 20;
const CONNECTIONS_MAX: usize = 128;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Serves `/mcp` to hosts that send the token, until `stop` is cancelled.
pub async fn listen(front: ProxyFront, listener: TcpListener, token: &str, stop: CancellationToken) {
    let front = front.over_http(stop.clone());
    // The time that a comparison of digests takes says nothing about the token.
    let expected = Digest::of(format!("Bearer {token}"));
    let answer = move |request: Request| async move {
        let (mut head, body) = request.into_parts();
        // Only browsers send it, and no page may call the proxy.
        if head.headers.contains_key(ORIGIN) {
            return StatusCode::FORBIDDEN.into_response();
        }
        if head.headers.remove(AUTHORIZATION).map(|given| Digest::of(given.as_bytes())) != Some(expected) {
            return StatusCode::UNAUTHORIZED.into_response();
        }
        match timeout(REQUEST_TIMEOUT, to_bytes(body, BODY_BYTES_MAX)).await {
            Ok(Ok(body)) => front.answer(head, body).await.map(Body::new),
            Ok(Err(_)) => StatusCode::PAYLOAD_TOO_LARGE.into_response(),
            Err(_) => StatusCode::REQUEST_TIMEOUT.into_response(),
        }
    };
    let service = HttpService {
        name: "proxy",
        routes: Router::new(),
        uploads: Router::new().route("/mcp", any(answer)),
        listener,
        trusted_proxies: Vec::new(),
        connections_max: CONNECTIONS_MAX,
        request_timeout: REQUEST_TIMEOUT,
        stop: stop.cancelled_owned().boxed(),
    };
    service.serve().await;
}
