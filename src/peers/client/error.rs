//! The errors of calls, streams and connections to peers.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use thiserror::Error;

use crate::{FailureKind, IdentityError, Incarnation, NodeId, PeerRefusal, PinError, RefusalCode};

/// Why a call or a stream failed.
///
/// Before a caller repeats a request, it must know whether the peer may have carried the request out.
/// [`PeerError::is_without_effect`] returns this.
#[derive(Debug, Error)]
pub enum PeerError {
    /// No address is known for the peer. Nothing was sent.
    #[error("node {node} has no address")]
    UnknownPeer { node: NodeId },
    /// There is no connection to the peer, and none could be opened in time. The request was not sent.
    #[error("node {node} cannot be reached")]
    Unreachable {
        node: NodeId,
        /// Why the last attempt to connect failed; `None` while the first attempt is in progress.
        source: Option<Arc<LinkError>>,
    },
    /// Another node answered at the peer's address. Nothing was sent.
    #[error("node {node} cannot be reached")]
    WrongIdentity { node: NodeId, source: IdentityError },
    /// The maximum number of requests to this peer is in progress, and none of them ended while the caller waited.
    /// Nothing was sent.
    #[error("the limit {bound} of {limit} for node {node} is reached")]
    Saturated {
        node: NodeId,
        /// The name of the limit, which is a field of [`crate::TransportLimits`].
        bound: &'static str,
        limit: u32,
    },
    /// The message exceeds the limit of its method. If the message is the request, nothing was sent. If it is the
    /// answer, the peer has carried the request out.
    #[error("the {what} of {bytes} bytes exceeds the limit of {bytes_max} for {method}")]
    TooLarge { what: CallMessage, method: &'static str, bytes: usize, bytes_max: usize },
    /// The answer did not arrive in time. The peer may have carried the request out.
    #[error("node {node} did not answer {method} within {after:?}")]
    TimedOut { node: NodeId, method: &'static str, after: Duration },
    /// The connection broke after the request was sent. The peer may have carried the request out.
    #[error("the connection to node {node} broke during {method}")]
    Broken { node: NodeId, method: &'static str, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("node {node} refused the request")]
    Refused { node: NodeId, source: PeerRefusal },
    /// The peer uses another version of the protocol. The request was not carried out.
    #[error("node {node} uses protocol version {theirs}, but this node uses {ours}")]
    Version { node: NodeId, ours: u8, theirs: u8 },
}

/// One of the two messages of a call: the request or the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallMessage {
    Request,
    Answer,
}

impl std::fmt::Display for CallMessage {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Request => "request",
            Self::Answer => "answer",
        })
    }
}

impl PeerError {
    /// Returns true if the peer certainly did not carry the request out, so the caller can safely repeat any request.
    pub fn is_without_effect(&self) -> bool {
        match self {
            Self::UnknownPeer { .. }
            | Self::Unreachable { .. }
            | Self::WrongIdentity { .. }
            | Self::Saturated { .. }
            | Self::Version { .. } => true,
            Self::TooLarge { what, .. } => *what == CallMessage::Request,
            Self::Refused { source, .. } => source.code().is_without_effect(),
            Self::TimedOut { .. } | Self::Broken { .. } => false,
        }
    }

    /// The kind of failure, for metrics.
    pub fn kind(&self) -> FailureKind {
        match self {
            Self::UnknownPeer { .. } => FailureKind::Connect,
            Self::Unreachable { source, .. } => source.as_ref().map_or(FailureKind::Connect, |error| error.kind()),
            Self::WrongIdentity { .. } => FailureKind::Identity,
            Self::Saturated { .. } => FailureKind::Saturated,
            Self::TooLarge { .. } => FailureKind::TooLarge,
            Self::TimedOut { .. } => FailureKind::Timeout,
            Self::Broken { .. } => FailureKind::Lost,
            Self::Refused { source, .. } => refusal_kind(source.code()),
            Self::Version { .. } => FailureKind::Version,
        }
    }
}

/// Why there is no connection to a peer.
#[derive(Debug, Error)]
pub enum LinkError {
    #[error("cannot resolve the host name in {address}")]
    Resolve { address: String, source: Arc<io::Error> },
    #[error("{address} does not answer")]
    Connect { address: String, source: io::Error },
    /// The connection or the handshake did not complete within its timeout.
    #[error("the {stage} with {address} took more than {after:?}")]
    Slow { stage: &'static str, address: String, after: Duration },
    #[error("the TLS handshake with {address} failed")]
    Tls { address: SocketAddr, source: io::Error },
    /// The certificate at the address belongs to another node.
    #[error("another node than expected answers at {address}")]
    Identity { address: SocketAddr, source: IdentityError },
    /// This node has closed the connection after a renewal of its credentials.
    #[error("the peer's certificate is no longer trusted")]
    Distrusted { source: rustls::Error },
    /// The HTTP/2 handshake or the greeting failed. This error also occurs if the peer does not accept this node's
    /// certificate.
    #[error("the greeting failed")]
    Greeting {
        /// The error of the transport.
        source: Box<dyn std::error::Error + Send + Sync>,
    },
    /// The peer does not follow the protocol.
    #[error("the peer's greeting is malformed")]
    MalformedGreeting,
    #[error("the peer refused the greeting")]
    Refused(#[source] PeerRefusal),
    #[error("the peer uses protocol version {theirs}, but this node uses {ours}")]
    Version {
        /// The version of this node.
        ours: u8,
        /// The version of the peer.
        theirs: u8,
    },
    #[error("the peer belongs to incarnation {theirs} of the cluster, but this node belongs to {ours}")]
    OtherIncarnation { ours: Incarnation, theirs: Incarnation },
    /// The peer's data folder is not the one to which its id is bound, or the binding cannot be checked.
    #[error("the peer's data folder is not accepted")]
    Store(#[source] PinError),
    /// The peer did not answer a keep-alive ping.
    #[error("the peer was silent for {after:?}")]
    Silent { after: Duration },
    #[error("the connection broke")]
    Lost { source: Box<dyn std::error::Error + Send + Sync> },
    /// The peer closed the connection normally.
    #[error("the peer closed the connection")]
    Closed,
}

impl LinkError {
    /// The kind of failure, for metrics.
    pub fn kind(&self) -> FailureKind {
        match self {
            Self::Resolve { .. } | Self::Connect { .. } => FailureKind::Connect,
            Self::Slow { .. }
            | Self::Tls { .. }
            | Self::Distrusted { .. }
            | Self::Greeting { .. }
            | Self::MalformedGreeting => FailureKind::Handshake,
            Self::Identity { .. } => FailureKind::Identity,
            Self::Refused(refusal) => refusal_kind(refusal.code()),
            Self::Version { .. } => FailureKind::Version,
            Self::OtherIncarnation { .. } => FailureKind::Incarnation,
            Self::Store(_) => FailureKind::Store,
            Self::Silent { .. } => FailureKind::Silent,
            Self::Lost { .. } | Self::Closed => FailureKind::Lost,
        }
    }
}

/// Returns the kind of failure that a refusal means.
pub(crate) fn refusal_kind(code: RefusalCode) -> FailureKind {
    match code {
        RefusalCode::NotAdmitted => FailureKind::NotAdmitted,
        RefusalCode::OtherIncarnation => FailureKind::Incarnation,
        RefusalCode::OtherStore | RefusalCode::StoreUnpinned => FailureKind::Store,
        RefusalCode::Version => FailureKind::Version,
        RefusalCode::TooLarge => FailureKind::TooLarge,
        RefusalCode::TooSlow => FailureKind::Timeout,
        RefusalCode::Overloaded => FailureKind::Saturated,
        RefusalCode::Malformed
        | RefusalCode::NoGreeting
        | RefusalCode::UnknownMethod
        | RefusalCode::ShuttingDown
        | RefusalCode::Unavailable
        | RefusalCode::Failed
        | RefusalCode::Unknown => FailureKind::Refused,
    }
}
