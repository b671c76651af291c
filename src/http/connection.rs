//! A client's connection: HTTP/1.1, or HTTP/2 with prior knowledge.
//!
//! A connection without requests is closed after [`HttpLimits::header_timeout`]. An HTTP/2 client is notified first. If
//! the client does not read its last answers, the connection is cut after another [`HttpLimits::write_timeout`], even
//! if the client answers pings.
//!
//! If the head of a request is not valid HTTP, hyper itself sends the answer, which this program cannot change. Only
//! these answers have neither the header `aegis-index` nor a problem document:
//! - Over HTTP/1, a malformed head gets an empty `400 Bad Request`. A head with more than
//!   [`HttpLimits::header_bytes_max`] bytes or `HEADERS_MAX` headers gets an empty `431 Request Header Fields Too
//!   Large`. The connection is then closed.
//! - Over HTTP/2, a head with more than [`HttpLimits::header_bytes_max`] bytes gets an empty `431`. A stream or
//!   connection that violates the protocol is reset without an answer.

use std::convert::Infallible;
use std::io;
use std::net::IpAddr;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use futures::future::BoxFuture;
use http::{Request, Response};
use hyper::body::Incoming;
use hyper::server::conn::{http1, http2};
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use ipnet::IpNet;
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;

use super::activity::Activity;
use super::client;
use super::io::{ClientIo, Protocol};
use super::listener::{self, ConnectionCounts, ListenerLimits, RefusalAnswer, ShutdownStages, refuse};
use super::secure::{self, ArrivedConnection, Security};
use crate::limits::HttpLimits;
use crate::problem::HttpRefusal;
use crate::targets;

/// The maximum number of simultaneous requests on one HTTP/2 connection.
const STREAMS_MAX: u32 = 256;
/// The maximum number of headers in a request.
const HEADERS_MAX: usize = 64;

/// The settings of HTTP/1 and HTTP/2 for a listener.
pub struct Protocols {
    http1: http1::Builder,
    http2: http2::Builder<TokioExecutor>,
}

impl Protocols {
    pub fn new(limits: &HttpLimits) -> Self {
        let header_bytes = limits.header_bytes_max.max(HttpLimits::HEADER_BYTES_MIN);
        let mut http1 = http1::Builder::new();
        http1
            .timer(TokioTimer::new())
            .header_read_timeout(limits.header_timeout)
            .max_buf_size(usize::from(header_bytes))
            .max_headers(HEADERS_MAX);
        let mut http2 = http2::Builder::new(TokioExecutor::new());
        http2
            .timer(TokioTimer::new())
            .keep_alive_interval(limits.header_timeout)
            .keep_alive_timeout(limits.header_timeout)
            .max_concurrent_streams(STREAMS_MAX)
            .max_header_list_size(u32::from(header_bytes));
        Self { http1, http2 }
    }
}

/// The client and the connection of a request.
#[derive(Clone, Copy)]
pub struct RequestSource {
    /// The client's address.
    pub client: IpAddr,
    /// Whether the connection closes after the answer.
    pub closes_connection: bool,
}

/// Answers a request. A handler that keeps the connection, like a WebSocket, must follow the listener's stages itself.
pub type RequestHandler =
    dyn Fn(Request<Body>, RequestSource, &ShutdownStages) -> BoxFuture<'static, Response<Body>> + Send + Sync;

/// Serves the connections of a listener.
pub struct HttpServer {
    /// The listener's name in logs.
    pub name: &'static str,
    pub handler: Box<RequestHandler>,
    pub counts: ConnectionCounts,
    pub limits: HttpLimits,
    pub protocols: Protocols,
    pub security: Option<Security>,
    pub trusted_proxies: Vec<IpNet>,
    pub refusal: Box<RefusalAnswer>,
}

impl HttpServer {
    /// Serves connections until `stop` is cancelled, and returns once all are closed.
    pub async fn serve(self, listener: TcpListener, stop: CancellationToken) {
        let http = Arc::new(self);
        let bounds = ListenerLimits {
            name: http.name,
            counts: http.counts.clone(),
            connections_max: http.limits.connections_max,
            linger: http.limits.linger,
            drain_timeout: http.limits.drain_timeout,
        };
        listener::run(listener, bounds, stop, &*http.refusal, |stream, stages| {
            serve(Arc::clone(&http), stream, stages)
        })
        .await;
    }
}

/// Serves a connection until the client closes it, a timeout passes, or the stopping listener closes it.
async fn serve(http: Arc<HttpServer>, stream: TcpStream, stages: ShutdownStages) {
    let activity = Activity::new();
    let overdue = first_request_overdue(&activity, http.limits.header_timeout);
    tokio::select! {
        () = serve_requests(&http, stream, &stages, &activity) => {}
        () = stages.abort.cancelled() => {}
        () = overdue => tracing::debug!(target: targets::CONNECTION, "closed a connection on which no request arrived in time"),
    }
}

/// Returns if the first request does not arrive in time. Hyper has a timeout for later requests, but it does not know
/// how long the detection of the protocol took.
async fn first_request_overdue(activity: &Activity, timeout: Duration) {
    tokio::time::sleep(timeout).await;
    if activity.has_had_request() {
        std::future::pending::<()>().await;
    }
}

/// Detects the protocol. If TLS is required and the client does not use it, the client gets an error.
async fn open(http: &HttpServer, stream: TcpStream) -> io::Result<Option<(Protocol, ClientIo)>> {
    match secure::open(http.security.as_ref(), stream).await? {
        ArrivedConnection::Stream(stream) => {
            let opened = ClientIo::open(stream, http.limits.write_timeout).await?;
            Ok(Some(opened))
        }
        ArrivedConnection::Exposed(stream) => {
            refuse(stream, &(http.refusal)(HttpRefusal::HttpsRequired)).await?;
            Ok(None)
        }
    }
}

async fn serve_requests(http: &Arc<HttpServer>, stream: TcpStream, stages: &ShutdownStages, activity: &Arc<Activity>) {
    let limits = http.limits;
    let peer = match stream.peer_addr() {
        Ok(peer) => peer.ip(),
        Err(error) => return tracing::debug!(target: targets::CONNECTION, %error, "client left"),
    };
    let opened = tokio::select! {
        opened = open(http, stream) => opened,
        () = stages.close_idle.cancelled() => return,
    };
    let (protocol, io) = match opened {
        Ok(Some(opened)) => opened,
        Ok(None) => return,
        Err(error) => {
            return tracing::debug!(target: targets::CONNECTION, %error, "connection failed");
        }
    };
    let (request_activity, request_stages) = (Arc::clone(activity), stages.clone());
    let shared_http = Arc::clone(http);
    let service = service_fn(move |request: Request<Incoming>| {
        let active_request = request_activity.begin();
        let request = request.map(Body::new);
        let source = RequestSource {
            client: client::address(peer, request.headers(), &shared_http.trusted_proxies),
            closes_connection: request_stages.stop.is_cancelled(),
        };
        let answered = (shared_http.handler)(request, source, &request_stages);
        async move {
            let response = answered.await;
            Ok::<_, Infallible>(response.map(|body| active_request.answer(body)))
        }
    });
    let io = TokioIo::new(io);
    match protocol {
        Protocol::Http1 => {
            let connection = http.protocols.http1.serve_connection(io, service).with_upgrades();
            let idle = stages.close_idle.cancelled();
            drive(connection, idle, http1::UpgradeableConnection::graceful_shutdown).await;
        }
        Protocol::Http2 => {
            let connection = http.protocols.http2.serve_connection(io, service);
            let idle = async {
                tokio::select! {
                    () = stages.close_idle.cancelled() => {}
                    () = activity.wait_until_idle(limits.header_timeout) => {}
                }
            };
            let stuck = activity.wait_until_idle(limits.header_timeout + limits.write_timeout);
            tokio::select! {
                () = drive(connection, idle, http2::Connection::graceful_shutdown) => {}
                () = stuck => tracing::debug!(target: targets::CONNECTION, "closed a connection without activity"),
            }
        }
    }
}

/// Runs a connection. Once `close` ends, calls `end` to shut it down after the requests in progress.
async fn drive<C>(connection: C, close: impl Future<Output = ()>, end: impl FnOnce(Pin<&mut C>))
where
    C: Future<Output = hyper::Result<()>>,
{
    let mut connection = pin!(connection);
    let ended = tokio::select! {
        ended = connection.as_mut() => ended,
        () = close => {
            end(connection.as_mut());
            connection.await
        }
    };
    if let Err(error) = ended {
        // Clients may disconnect at any time, so this is no error of the server.
        tracing::debug!(target: targets::CONNECTION, %error, "connection failed");
    }
}
