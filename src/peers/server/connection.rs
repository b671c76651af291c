//! One connection, from its handshake to its end.

use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;

use h2::server::Connection;
use thiserror::Error;
use tokio::net::TcpStream;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{sleep, timeout};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;
use tracing::debug;

use super::ServerShared;
use super::session::Session;
use crate::limits::SEND_BUFFER_BYTES;
use crate::message::ErrorChain;
use crate::tls::{ALPN, certified_node};
use crate::trust::TrustLoss;
use crate::wire::Outgoing;
use crate::{Direction, FailureKind, IdentityError, NodeId, TransportLimits};

type Http = Connection<TlsStream<TcpStream>, Outgoing>;

/// Why a connection was closed before it could carry a request.
#[derive(Debug, Error)]
enum HandshakeError {
    #[error("the socket cannot be set up")]
    Socket(#[source] io::Error),
    #[error("the TLS handshake failed")]
    Tls(#[source] io::Error),
    #[error("the certificate does not belong to a node of this cluster")]
    Identity(#[from] IdentityError),
    #[error("the peer does not speak HTTP/2")]
    Protocol,
    #[error("the HTTP/2 handshake failed")]
    Http2(#[source] h2::Error),
    #[error("the handshake took too long")]
    Slow,
}

impl HandshakeError {
    fn kind(&self) -> FailureKind {
        match self {
            Self::Identity(_) => FailureKind::Identity,
            Self::Tls(source) if IdentityError::within(source).is_some() => FailureKind::Identity,
            _ => FailureKind::Handshake,
        }
    }
}

/// Serves `socket` until it is closed or the server stops.
pub(super) async fn serve(
    shared: Arc<ServerShared>,
    socket: TcpStream,
    address: SocketAddr,
    handshake_permit: OwnedSemaphorePermit,
) {
    let limits = *shared.endpoint.limits();
    let outcome = tokio::select! {
        () = shared.stopping.cancelled() => return,
        outcome = timeout(limits.handshake_timeout, handshake(&shared, socket)) => outcome,
    };
    drop(handshake_permit);
    let (http, node, trust_loss) = match outcome.unwrap_or(Err(HandshakeError::Slow)) {
        Ok(outcome) => outcome,
        Err(error) => {
            return shared.reject(None, address, error.kind(), &ErrorChain(&error));
        }
    };
    let Ok(_connected) = Arc::clone(&shared.connections).try_acquire_owned() else {
        let reason = format_args!("the limit connections_max of {} is reached", limits.connections_max);
        return shared.reject(Some(node), address, FailureKind::Saturated, &reason);
    };
    let _inbound = shared.endpoint.inbound.add(node);
    let session = Arc::new(Session::new(shared, node, address));
    drive(http, trust_loss, &session, &limits).await;
    if session.is_greeted() {
        let observer = &session.shared().endpoint.observer;
        observer.disconnected(node, Direction::Inbound);
    }
}

async fn handshake(shared: &ServerShared, socket: TcpStream) -> Result<(Http, NodeId, TrustLoss), HandshakeError> {
    socket.set_nodelay(true).map_err(HandshakeError::Socket)?;
    let (credentials, trust) = shared.endpoint.credentials();
    let socket = TlsAcceptor::from(credentials.server_config()).accept(socket).await.map_err(HandshakeError::Tls)?;
    let (_, tls) = socket.get_ref();
    if tls.alpn_protocol() != Some(ALPN) {
        return Err(HandshakeError::Protocol);
    }
    let certificate =
        tls.peer_certificates().and_then(<[_]>::first).expect("the handshake fails without a client certificate");
    let node = certified_node(certificate, credentials.cluster_id())?;
    let trust_loss = trust.loss(tls);
    let http = http2(shared.endpoint.limits()).handshake(socket).await.map_err(HandshakeError::Http2)?;
    Ok((http, node, trust_loss))
}

fn http2(limits: &TransportLimits) -> h2::server::Builder {
    let mut builder = h2::server::Builder::new();
    let streams = limits.http2_streams_max();
    let resets = usize::try_from(streams).unwrap_or(usize::MAX);
    builder
        .initial_window_size(limits.stream_window_bytes)
        .initial_connection_window_size(limits.connection_window_bytes())
        .max_frame_size(limits.frame_bytes_max)
        .max_header_list_size(limits.header_bytes_max)
        .max_send_buffer_size(SEND_BUFFER_BYTES)
        .max_concurrent_streams(streams)
        // Frames may still arrive for requests that the server has already refused. This is not a fault of the peer, so
        // it must not close the connection.
        .max_concurrent_reset_streams(resets)
        // A peer may cancel all its calls at the same time. This is not a fault either.
        .max_pending_accept_reset_streams(resets);
    builder
}

/// Drives the connection, and starts a task for each of its requests. The tasks may run longer than the connection
/// exists.
async fn drive(mut http: Http, mut trust_loss: TrustLoss, session: &Arc<Session>, limits: &TransportLimits) {
    let shared = session.shared();
    let pings = http.ping_pong().expect("the ping handle is taken only once");
    let mut silent = pin!(session.pacer.keep_alive(pings, limits));
    let mut greeting_due = pin!(sleep(limits.handshake_timeout));
    let mut stopping = pin!(shared.stopping.cancelled());
    let mut greeting_refused = pin!(session.greeting_refused().cancelled());
    let slot = session.enter();
    let mut superseded = pin!(slot.superseded.cancelled());
    let mut is_closing = false;
    loop {
        let accepted = tokio::select! {
            biased;
            // This comes first, so that a peer cannot keep its connection by sending requests without a pause.
            reason = &mut trust_loss => {
                let reason = format_args!("its certificate is no longer trusted: {reason}");
                return session.reject(FailureKind::Handshake, &reason);
            }
            accepted = http.accept() => accepted,
            () = &mut stopping, if !is_closing => {
                is_closing = true;
                http.graceful_shutdown();
                continue;
            }
            () = &mut greeting_refused, if !is_closing => {
                is_closing = true;
                http.graceful_shutdown();
                continue;
            }
            () = &mut superseded => {
                return debug!(peer = %session.node(), "superseded by a newer connection");
            }
            () = &mut silent => return session.report_ping_timeout(),
            // Another task handles the greeting, so the greeting may have arrived after this loop started to wait.
            () = &mut greeting_due, if !session.is_greeted() && !is_closing => {
                if session.is_greeted() {
                    continue;
                }
                return session.reject(FailureKind::Handshake, &"no greeting arrived in time");
            }
        };
        match accepted {
            Some(Ok((request, respond))) => session.start(request, respond),
            Some(Err(error)) => {
                return debug!(peer = %session.node(), error = %ErrorChain(&error), "connection broke");
            }
            None => return debug!(peer = %session.node(), "peer left"),
        }
    }
}
