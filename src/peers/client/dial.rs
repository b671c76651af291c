//! One attempt to connect: TCP, TLS, HTTP/2 and the greeting, each with a timeout.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use h2::client::{ResponseFuture, SendRequest};
use h2::{RecvStream, SendStream};
use http::uri::{Authority, PathAndQuery, Scheme};
use http::{Method as HttpMethod, Request, Response, StatusCode, Uri, Version};
use rustls::pki_types::ServerName;
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_util::task::AbortOnDropHandle;

use super::destination::Destination;
use super::{LinkError, PeerAddress};
use crate::limits::SEND_BUFFER_BYTES;
use crate::message::{BodyReadError, content_length, message_bytes, read_message, version_of};
use crate::method::HELLO_PATH;
use crate::pacing::Pacer;
use crate::refusal::SUCCESSION_FIELD;
use crate::trust::TrustLoss;
use crate::wire::{HELLO_BYTES, Hello, Outgoing, WIRE_VERSION};
use crate::{Endpoint, IdentityError, NodeId, PeerRefusal, RefusalCode, TransportLimits};

/// The authority (host name) of every request. HTTP/2 needs one, but peers ignore it, because TLS has already
/// identified this node.
const AUTHORITY: &str = "aegis";

/// A connection whose greeting was accepted on both sides.
pub(super) struct Connection {
    pub(super) requests: SendRequest<Outgoing>,
    pub(super) pacer: Arc<Pacer>,
    /// The task that drives the connection. It returns the reason why the connection ended.
    pub(super) driver: AbortOnDropHandle<LinkError>,
}

/// The round trips of TLS and the greeting.
const HANDSHAKE_ROUND_TRIPS: u32 = 2;

/// Connects to `node`, after this many attempts have failed.
pub(super) async fn dial(
    endpoint: &Endpoint,
    node: NodeId,
    destination: &Destination,
    failures: u32,
) -> Result<Connection, LinkError> {
    let (limits, address) = (&endpoint.limits, &destination.address);
    let after = limits.connect_timeout_after(failures);
    let resolved = destination.resolve(after).await;
    let began = Instant::now();
    let connected = connect(address, resolved, after).await;
    let (socket, remote) = connected.map_err(|error| destination.failure().unwrap_or(error))?;
    let after = limits.handshake_timeout + began.elapsed() * HANDSHAKE_ROUND_TRIPS;
    let slow = |_| LinkError::Slow { stage: "handshake", address: address.to_string(), after };
    timeout(after, handshake(endpoint, node, socket, remote)).await.map_err(slow)?
}

/// Returns true if a new TCP connection is refused, which means that no process listens there. It waits for no look-up.
pub(super) async fn is_refused(destination: &Destination, within: Duration) -> bool {
    connect(&destination.address, destination.known(), within).await.is_err_and(|error| is_refusal(&error))
}

/// Returns true if another node than `node` listens at `destination`, or none.
pub(super) async fn has_left(endpoint: &Endpoint, node: NodeId, destination: &Destination) -> bool {
    let limit = endpoint.limits.connect_timeout_after(u32::MAX);
    match connect(&destination.address, destination.resolve(limit).await, limit).await {
        Ok((socket, remote)) => {
            matches!(timeout(limit, secure(endpoint, node, socket, remote)).await, Ok(Err(LinkError::Identity { .. })))
        }
        Err(error) => is_refusal(&error),
    }
}

fn is_refusal(error: &LinkError) -> bool {
    matches!(error, LinkError::Connect { source, .. } if source.kind() == std::io::ErrorKind::ConnectionRefused)
}

/// Connects to the first address of a host name that answers. Each address has its own timeout, so an address that
/// drops packets does not prevent an attempt at the next one.
async fn connect(
    address: &PeerAddress,
    resolved: Vec<SocketAddr>,
    after: Duration,
) -> Result<(TcpStream, SocketAddr), LinkError> {
    let failed = |source| LinkError::Connect { address: address.to_string(), source };
    let slow = || LinkError::Slow { stage: "connection", address: address.to_string(), after };
    let mut last = failed(std::io::ErrorKind::AddrNotAvailable.into());
    for remote in resolved {
        match timeout(after, TcpStream::connect(remote)).await {
            Ok(Ok(socket)) => {
                socket.set_nodelay(true).map_err(failed)?;
                return Ok((socket, remote));
            }
            Ok(Err(source)) => last = failed(source),
            Err(_) => last = slow(),
        }
    }
    Err(last)
}

async fn handshake(
    endpoint: &Endpoint,
    node: NodeId,
    socket: TcpStream,
    address: SocketAddr,
) -> Result<Connection, LinkError> {
    let (socket, trust_loss) = secure(endpoint, node, socket, address).await?;
    let (requests, mut http) =
        http2(&endpoint.limits).handshake::<_, Outgoing>(socket).await.map_err(greeting_failed)?;
    let pings = http.ping_pong().expect("the ping handle is taken only once");
    let pacer = Arc::new(Pacer::default());
    let (pinger, limits) = (Arc::clone(&pacer), endpoint.limits);
    // The driver watches the certificate itself, since it goes on when its link has moved to another connection.
    let driver = AbortOnDropHandle::new(tokio::spawn(async move {
        tokio::select! {
            biased;
            source = trust_loss => LinkError::Distrusted { source },
            ended = http => match ended {
                Ok(()) => LinkError::Closed,
                Err(source) => LinkError::Lost { source: source.into() },
            },
            () = pinger.keep_alive(pings, &limits) => LinkError::Silent { after: limits.keep_alive_timeout },
        }
    }));
    let theirs = greet(endpoint, node, requests.clone()).await?;
    let ours = endpoint.identity.incarnation;
    if theirs.incarnation != ours {
        return Err(LinkError::OtherIncarnation { ours, theirs: theirs.incarnation });
    }
    endpoint.membership.pin_store(node, theirs.store_id).await.map_err(LinkError::Store)?;
    Ok(Connection { requests, pacer, driver })
}

async fn secure(
    endpoint: &Endpoint,
    node: NodeId,
    socket: TcpStream,
    address: SocketAddr,
) -> Result<(TlsStream<TcpStream>, TrustLoss), LinkError> {
    let failed = |source: std::io::Error| match IdentityError::within(&source) {
        Some(identity) => LinkError::Identity { address, source: identity.clone() },
        None => LinkError::Tls { address, source },
    };
    let (credentials, trust) = endpoint.credentials();
    let config = credentials.client_config(node).map_err(|error| failed(std::io::Error::other(error)))?;
    // This name is neither sent nor checked. The verifier checks the node's id instead.
    let name = ServerName::IpAddress(address.ip().into());
    let socket = TlsConnector::from(Arc::new(config)).connect(name, socket).await.map_err(failed)?;
    let trust_loss = trust.loss(socket.get_ref().1);
    Ok((socket, trust_loss))
}

fn http2(limits: &TransportLimits) -> h2::client::Builder {
    let mut builder = h2::client::Builder::new();
    let streams = usize::try_from(limits.http2_streams_max()).unwrap_or(usize::MAX);
    builder
        .initial_window_size(limits.stream_window_bytes)
        .initial_connection_window_size(limits.connection_window_bytes())
        .max_frame_size(limits.frame_bytes_max)
        .max_header_list_size(limits.header_bytes_max)
        .max_send_buffer_size(SEND_BUFFER_BYTES)
        .initial_max_send_streams(streams)
        // An answer may arrive after the caller has given up. This is not a fault of the peer, so it must not close the
        // connection.
        .max_concurrent_reset_streams(streams)
        .enable_push(false);
    builder
}

async fn greet(endpoint: &Endpoint, node: NodeId, requests: SendRequest<Outgoing>) -> Result<Hello, LinkError> {
    let hello = Hello { incarnation: endpoint.identity.incarnation, store_id: endpoint.identity.store_id }.encode();
    let head = request(HELLO_PATH, Some(hello.len()));
    let (response, mut body) = open(requests, head).await.map_err(greeting_failed)?;
    body.send_data(Outgoing::message(hello), true).map_err(greeting_failed)?;
    let response = response.await.map_err(greeting_failed)?;
    if let Some(refusal) = refused(&response) {
        let statement = response.headers().get(SUCCESSION_FIELD).and_then(|it| it.to_str().ok());
        if let Some((succession, statement)) = endpoint.succession.as_ref().zip(statement) {
            succession.receive(node, statement, endpoint);
        }
        return Err(match refusal.code() {
            RefusalCode::Version => LinkError::Version { ours: WIRE_VERSION, theirs: version_of(response.headers()) },
            _ => LinkError::Refused(refusal),
        });
    }
    let answer = match read_answer(response, HELLO_BYTES - 1, drop).await {
        Ok(answer) => answer,
        Err(BodyReadError::Version { ours, theirs }) => {
            return Err(LinkError::Version { ours, theirs });
        }
        Err(BodyReadError::Broken(error)) => return Err(greeting_failed(error)),
        Err(_) => return Err(LinkError::MalformedGreeting),
    };
    Hello::decode(&answer).ok_or(LinkError::MalformedGreeting)
}

fn greeting_failed(source: h2::Error) -> LinkError {
    LinkError::Greeting { source: source.into() }
}

/// Creates the head of a request: for a call with a message of `bytes` bytes, or for a stream.
pub(super) fn request(path: &'static str, bytes: Option<usize>) -> Request<()> {
    let mut uri = http::uri::Parts::default();
    uri.scheme = Some(Scheme::HTTPS);
    uri.authority = Some(Authority::from_static(AUTHORITY));
    uri.path_and_query = Some(PathAndQuery::from_static(path));
    let mut request = Request::new(());
    *request.method_mut() = HttpMethod::POST;
    *request.version_mut() = Version::HTTP_2;
    *request.uri_mut() = Uri::from_parts(uri).expect("the scheme, the authority and the path are set");
    if let Some(bytes) = bytes {
        let length = content_length(bytes);
        request.headers_mut().insert(http::header::CONTENT_LENGTH, length);
    }
    request
}

/// Sends the head of a request.
pub(super) async fn open(
    requests: SendRequest<Outgoing>,
    head: Request<()>,
) -> Result<(ResponseFuture, SendStream<Outgoing>), h2::Error> {
    requests.ready().await?.send_request(head, false)
}

/// Returns the refusal in `response`, if there is one.
pub(super) fn refused(response: &Response<RecvStream>) -> Option<PeerRefusal> {
    if response.status() == StatusCode::OK {
        return None;
    }
    let refusal = PeerRefusal::from_fields(response.headers());
    Some(refusal.unwrap_or_else(|| PeerRefusal::new(RefusalCode::Unknown, response.status())))
}

/// Reads the answer to a call.
pub(super) async fn read_answer(
    response: Response<RecvStream>,
    bytes_max: usize,
    advanced: impl Fn(usize),
) -> Result<bytes::Bytes, BodyReadError> {
    let bytes = message_bytes(response.headers(), bytes_max)?;
    read_message(&mut response.into_body(), bytes, advanced).await
}
