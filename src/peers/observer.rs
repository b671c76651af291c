//! Reports about connections to other nodes, for metrics.

use aegis_words::words;

use crate::{Lane, NodeId};

/// Which side opened a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Direction {
    /// The peer opened it.
    Inbound,
    /// This node opened it.
    Outbound,
}

words! {
    /// The kinds of failure, few enough to be values of a metric's label.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum FailureKind {
        /// There is no connection: the host name cannot be resolved, or the address does not answer.
        Connect = "connect",
        /// The TLS or HTTP/2 handshake failed or took too long.
        Handshake = "handshake",
        /// The certificate names another node, another cluster or neither a node nor a cluster.
        Identity = "identity",
        /// The peer uses another version of the protocol.
        Version = "version",
        /// The peer belongs to another incarnation of the cluster.
        Incarnation = "incarnation",
        /// The peer's data folder is not the one to which its id is bound, or the binding cannot be checked.
        Store = "store",
        /// The peer is not a member of the cluster.
        NotAdmitted = "not-admitted",
        /// A request was refused, by either side.
        Refused = "refused",
        /// A connection broke.
        Lost = "lost",
        /// The peer did not answer a ping in time.
        Silent = "silent",
        /// A call was not answered in time.
        Timeout = "timeout",
        /// A limit in [`crate::TransportLimits`] was reached.
        Saturated = "saturated",
        /// A message exceeds the limit of its method.
        TooLarge = "too-large",
    }
}

/// Receives reports. Methods are called on hot paths, so they must be cheap and must not block. By default they do
/// nothing.
#[expect(unused_variables, reason = "the default methods do nothing")]
pub trait TransportObserver: Send + Sync + 'static {
    /// A connection was opened and its greeting accepted.
    fn connected(&self, peer: NodeId, direction: Direction) {}
    /// A connection that was reported as connected is closed.
    fn disconnected(&self, peer: NodeId, direction: Direction) {}
    /// A message with `bytes` bytes of payload was passed to a connection.
    fn sent(&self, peer: NodeId, lane: Lane, bytes: usize) {}
    /// A message with `bytes` bytes of payload was received.
    fn received(&self, peer: NodeId, lane: Lane, bytes: usize) {}
    /// A connection or a call failed. `peer` is `None` until the peer has proved its identity.
    fn failed(&self, peer: Option<NodeId>, direction: Direction, kind: FailureKind) {}
}

/// An observer that ignores all reports.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoTransportObserver;

impl TransportObserver for NoTransportObserver {}
