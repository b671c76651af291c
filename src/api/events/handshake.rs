//! The WebSocket handshake (RFC 6455, section 4). It is an HTTP request, and errors are problem documents as in the
//! REST API.

use std::convert::Infallible;
use std::sync::Arc;

use aegis_ledger::{EventPosition, ProblemCode};
use aegis_locks::Mutex;
use bytes::Bytes;
use http::header::{
    ALLOW, CONNECTION, HOST, ORIGIN, SEC_WEBSOCKET_ACCEPT, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE,
};
use http::request::Parts;
use http::uri::Authority;
use http::{HeaderMap, HeaderValue, Method, Request, StatusCode};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::upgrade::{OnUpgrade, Upgraded};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;

use super::reader::{EventFilter, EventReader};
use crate::backend::Consistency;
use crate::edge::Edge;
use crate::problem::Problem;
use crate::server::call::bearer_token;
use crate::server::query::Query;
use crate::server::reply::{CommonHeaders, HandlerResult, Reply};

/// The path of the WebSocket for events.
pub(crate) const EVENTS_PATH: &str = "/consensus";
/// The maximum length of a request's head, in bytes. Hyper answers longer ones with an empty 431.
const HEAD_BYTES_MAX: usize = 16 * 1024;
/// The version of the WebSocket protocol (RFC 6455).
const VERSION: &str = "13";

/// The reader of a subscription. If its events are no longer stored, the error is the position of the oldest stored one.
pub(super) type Subscription = Result<EventReader, EventPosition>;

/// Answers the first request on a connection. Returns the connection if the request began a subscription.
pub(super) async fn accept_subscription(edge: Arc<Edge>, stream: TcpStream) -> Option<(Upgraded, Subscription)> {
    let accepted: Mutex<Option<(OnUpgrade, Subscription)>> = Mutex::new(None);
    let service = service_fn(|mut request: Request<Incoming>| {
        let (edge, accepted) = (Arc::clone(&edge), &accepted);
        async move {
            let upgrade = hyper::upgrade::on(&mut request);
            let (request, _) = request.into_parts();
            let outcome = accept(&edge, &request).await.map(|(reply, subscription)| {
                let mut accepted = accepted.lock();
                *accepted = Some((upgrade, subscription));
                reply
            });
            Ok::<_, Infallible>(respond(&edge, outcome))
        }
    });
    let served = http1::Builder::new()
        .max_buf_size(HEAD_BYTES_MAX)
        .serve_connection(TokioIo::new(stream), service)
        .with_upgrades()
        .await;
    if let Err(error) = served {
        tracing::debug!(%error, "handshake failed");
    }
    let accepted = accepted.into_inner();
    let (upgrade, subscription) = accepted?;
    match upgrade.await {
        Ok(upgraded) => Some((upgraded, subscription)),
        Err(error) => {
            tracing::debug!(%error, "upgrade failed");
            None
        }
    }
}

pub(super) fn respond(edge: &Edge, outcome: HandlerResult) -> http::Response<crate::server::reply::Body> {
    // After an error, the connection is closed, and the header `Connection: close` announces this. A successful
    // handshake must not have `close`: Node.js 20 refuses a `Connection` header with more than `Upgrade`.
    let closes_connection = outcome.is_err();
    let reply = outcome.unwrap_or_else(|problem| {
        problem.count();
        Reply::of_problem(&problem)
    });
    reply.into_response(CommonHeaders {
        index: Some(edge.service.backend.applied_index()),
        request_id: Some(edge.request_id()),
        closes_connection,
    })
}

pub(super) async fn accept(edge: &Arc<Edge>, request: &Parts) -> Result<(Reply, Subscription), Problem> {
    if request.uri.path() != EVENTS_PATH {
        return Err(Problem::not_found("the WebSocket for events is at /consensus"));
    }
    if request.method != Method::GET {
        return Err(Problem::method_not_allowed().with_header(ALLOW, HeaderValue::from_static("GET")));
    }
    let headers = &request.headers;
    let key = websocket_key(headers)?;
    check_origin(headers, &edge.settings.origins)?;
    let mut parameters = Query::parse(request.uri.query())?;
    let from = parameters.take_parsed("from", "<index>.<ordinal>", |from| from.parse().ok())?;
    parameters.finish()?;
    edge.service.check_is_served().await?;
    let consistency = if edge.settings.reads_need_token { Consistency::Linearizable } else { Consistency::Stale };
    let view = edge.service.backend.view(consistency).await?;
    let filter = EventFilter { from, ..EventFilter::default() };
    Ok((switching(key), EventReader::open(edge, bearer_token(headers), view, filter).await?))
}

fn switching(key: &HeaderValue) -> Reply {
    let accept = HeaderValue::try_from(derive_accept_key(key.as_bytes())).expect("base64 is visible ASCII");
    let mut reply = Reply::bytes("", Bytes::new())
        .status(StatusCode::SWITCHING_PROTOCOLS)
        .header(CONNECTION, HeaderValue::from_static("Upgrade"))
        .header(UPGRADE, HeaderValue::from_static("websocket"))
        .header(SEC_WEBSOCKET_ACCEPT, accept);
    reply.content_type = None;
    reply
}

/// Checks the origin of a web page. Browsers let any page open a WebSocket to any host, and only send the page's
/// origin. Pages of the requested host may read events, and those of the origins in the node's settings.
fn check_origin(headers: &HeaderMap, allowed: &[HeaderValue]) -> Result<(), Problem> {
    let text = |name| headers.get(name).map(|value: &HeaderValue| value.to_str().unwrap_or("null"));
    let Some(origin) = text(ORIGIN) else {
        return Ok(());
    };
    let host = |authority: &str| authority.parse().ok().map(|parsed: Authority| parsed.host().to_lowercase());
    let page = origin.split_once("://").and_then(|(_, authority)| host(authority));
    let is_own = page.is_some() && page == text(HOST).and_then(host);
    if is_own || allowed.iter().any(|allowed| allowed == "*" || allowed == origin) {
        return Ok(());
    }
    let detail = "web pages of this origin may not read events; the setting `api.origins` lists those that may";
    Err(Problem::new(ProblemCode::ForeignOrigin, detail))
}

/// The client's WebSocket key. Fails if the request is not a WebSocket handshake.
fn websocket_key(headers: &HeaderMap) -> Result<&HeaderValue, Problem> {
    let lists_token = |name, token: &str| {
        headers.get_all(name).iter().any(|value| {
            let value = value.to_str().unwrap_or_default();
            value.split(',').any(|item| item.trim().eq_ignore_ascii_case(token))
        })
    };
    let version = headers.get(SEC_WEBSOCKET_VERSION);
    let is_handshake = lists_token(CONNECTION, "upgrade")
        && lists_token(UPGRADE, "websocket")
        && version.is_some_and(|version| version == VERSION);
    match headers.get(SEC_WEBSOCKET_KEY) {
        Some(key) if is_handshake => Ok(key),
        _ => Err(Problem::new(ProblemCode::UpgradeRequired, "this path needs a WebSocket handshake (version 13)")),
    }
}
