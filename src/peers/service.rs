//! The interface of the service that a node offers to its peers.

use std::net::SocketAddr;

use bytes::Bytes;
use futures::future::BoxFuture;

use crate::{FrameStream, NodeId, PeerMethod, PeerRefusal, StoreId};

/// The peer that sent a request, as proved by its certificate and its greeting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Peer {
    /// The node id in the peer's certificate.
    pub node_id: NodeId,
    /// The id of the data folder in the peer's greeting. [`crate::Membership`] has accepted this folder.
    pub store_id: StoreId,
    /// The address from which the peer connected.
    pub address: SocketAddr,
}

/// The handlers of a node's methods. Before the transport calls a handler, it has checked the peer's identity and
/// membership, and the size and version of every message.
pub trait PeerService: Send + Sync + 'static {
    /// Handles a call: returns one message for the message `request`. A handler runs to its end even if the caller no
    /// longer waits, so it need not be safe to cancel. Only a stopping server drops the handler, after
    /// [`crate::TransportLimits::drain_timeout`].
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>>;

    /// Handles a stream: returns a stream of messages for the messages of `input`. They are sent as fast as the caller
    /// accepts them. An error in the returned stream ends it, and the caller receives the error as a refusal. If the
    /// caller disconnects or the server stops, `input` returns an error. If `input` ends without an error, the caller
    /// has sent all its messages.
    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>>;
}
