//! Authenticated messages between the nodes of a cluster, over HTTP/2 with mutual TLS 1.3.
//!
//! Each node runs a [`PeerServer`] with the [`PeerService`] that it offers and dials its peers
//! through [`Peers`]; both share an [`Endpoint`]. [`ca`] issues the nodes' certificates, and
//! [`Membership`] decides which nodes may connect.
//!
//! # Protocol
//! 1. TCP, then TLS 1.3, in which both sides prove a node id with a certificate of the cluster's
//!    own authority. The client knows which node it expects. ALPN is `h2`.
//! 2. A greeting, `POST /hello`, in which both sides name their incarnation of the cluster and
//!    their data folder. A peer is refused if it belongs to another incarnation, or if it has
//!    returned under its id with another folder.
//! 3. Requests, each a `POST` to the path of a [`PeerMethod`]. A call sends one message and gets one; a
//!    stream sends and gets any number. Every message of a call, and every stream, begins with
//!    [`WIRE_VERSION`]. A [`PeerRefusal`] is sent in header or trailer fields, whose form does not
//!    depend on the version.
//!
//! A node opens one connection to each peer for each [`Lane`]. Answers arrive on the connection of
//! their requests.
//!
//! The crate uses `h2`, the library below hyper, directly. So a call needs no task and no channel
//! of its own, and the crate controls the flow control, which limits the use of memory.
//!
//! # Limits
//! Every queue and message is limited, by [`TransportLimits`] and by the [`PeerMethod`]s. A peer can occupy
//! memory for the flow-control windows of its connections, for the requests of its calls and their
//! answers ([`TransportLimits::call_bytes_in_flight_max`]), and for one message of each of its streams.
//!
//! # Invariants
//! Nothing here knows what the messages mean. Membership is checked again for every request and
//! every message of a stream, so a removed node is cut off at once. The certificate of every open
//! connection is checked again when the credentials are renewed. No lock is held while waiting.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod ca;
mod certificate;
mod client;
mod endpoint;
mod frames;
mod identity;
mod inbound;
mod limits;
mod membership;
mod message;
mod method;
mod observer;
mod pacing;
mod refusal;
mod server;
mod service;
mod silence;
mod tls;
mod trust;
mod wire;

pub use client::{
    CallMessage, LinkError, LinkStatus, PeerAddress, PeerAddressError, PeerError, PeerStatus, Peers, RequestFilter,
};
pub use endpoint::{Endpoint, EndpointError, SuccessionExchange};
pub use frames::{FrameStream, StreamError};
pub use identity::{CertifiedNameError, ClusterId, Incarnation, NodeId, NodeIdError, PeerIdentity, StoreId};
pub use limits::{Backoff, LimitsError, TransportLimits};
pub use membership::{Membership, PinError};
pub use message::ErrorChain;
pub use method::{ExchangeKind, Lane, MESSAGE_BYTES_MAX, Methods, MethodsError, PeerMethod};
pub use observer::{Direction, FailureKind, NoTransportObserver, TransportObserver};
pub use refusal::{PeerRefusal, REFUSAL_TEXT_BYTES_MAX, RefusalCode};
pub use server::{BindError, DrainResult, PeerServer};
pub use service::{Peer, PeerService};
pub use tls::{Credentials, CredentialsError, IdentityError};
pub use wire::WIRE_VERSION;
