//! The client: the connections to all peers.

mod address;
mod destination;
mod dial;
mod error;
mod exchange;
mod link;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_locks::RwLock;
use bytes::Bytes;
use futures::{Stream, StreamExt as _};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;

pub use self::address::{PeerAddress, PeerAddressError};
use self::destination::Destination;
pub(crate) use self::error::refusal_kind;
pub use self::error::{CallMessage, LinkError, PeerError};
use self::exchange::Exchange;
use self::link::{Link, LoggedFailures, PeerAddresses};
use crate::silence::SilenceTimeout;
use crate::{Direction, Endpoint, ExchangeKind, FrameStream, Lane, NodeId, PeerMethod};

/// The connections of this node to its peers. Cheap to clone. Background tasks keep the connections
/// open, with pauses after failures. All connections close when the last clone is dropped.
#[derive(Clone)]
pub struct Peers {
    pool: Arc<Pool>,
    filter: Option<RequestFilter>,
}

/// Gets each message for a peer, and returns the one to send.
pub type RequestFilter = Arc<dyn Fn(PeerMethod, Bytes) -> Bytes + Send + Sync>;

struct Pool {
    endpoint: Arc<Endpoint>,
    /// Other addresses at which some peers may be.
    second_addresses: BTreeMap<NodeId, PeerAddress>,
    runtime: Handle,
    peers: RwLock<BTreeMap<NodeId, PeerConnections>>,
}

/// A peer and its connections. They close when this value is dropped.
struct PeerConnections {
    address: watch::Sender<Destination>,
    second_address: Option<Destination>,
    control: RunningLink,
    bulk: RunningLink,
}

/// A connection and the task that keeps it open.
struct RunningLink {
    link: Arc<Link>,
    _keeper: AbortOnDropHandle<()>,
}

impl PeerConnections {
    fn link(&self, lane: Lane) -> &Arc<Link> {
        match lane {
            Lane::Control => &self.control.link,
            Lane::Bulk => &self.bulk.link,
        }
    }
}

impl Peers {
    /// Creates a pool without peers.
    ///
    /// # Panics
    /// Outside a tokio runtime. The current runtime drives the connections.
    pub fn new(endpoint: Arc<Endpoint>) -> Self {
        Self::with_second_addresses(endpoint, BTreeMap::new())
    }

    /// Creates a pool without peers that knows a second address for some nodes. Attempts to connect alternate between
    /// the first and the second address. This is for peers that have moved before the cluster could agree on their new
    /// address.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn with_second_addresses(endpoint: Arc<Endpoint>, second_addresses: BTreeMap<NodeId, PeerAddress>) -> Self {
        Self {
            pool: Arc::new(Pool { endpoint, second_addresses, runtime: Handle::current(), peers: RwLock::default() }),
            filter: None,
        }
    }

    /// Returns a handle of the same connections whose messages pass through `filter`.
    #[must_use]
    pub fn with_filter(self, filter: RequestFilter) -> Self {
        Self { filter: Some(filter), ..self }
    }

    fn filtered(&self, method: PeerMethod) -> impl Fn(Bytes) -> Bytes + use<> {
        let filter = self.filter.clone();
        move |message| match &filter {
            Some(filter) => filter(method, message),
            None => message,
        }
    }

    /// Sets the address of `node`, and connects to it. If the address has changed, this node tries the new address at
    /// once, and requests in progress at the old address fail.
    pub fn set_address(&self, node: NodeId, address: PeerAddress) {
        let mut peers = self.pool.peers.write();
        match peers.get(&node) {
            Some(entry) if entry.address.borrow().address == address => {}
            Some(entry) => drop(entry.address.send_replace(Destination::new(address))),
            None => {
                peers.insert(node, self.pool.entry(node, address));
            }
        }
    }

    /// Closes the connections to `node` and forgets it. Requests in progress fail.
    pub fn remove(&self, node: NodeId) {
        let removed = self.pool.peers.write().remove(&node);
        // Dropping the entry stops tasks, so this must happen after the lock is released.
        drop(removed);
    }

    /// The second addresses, also of nodes that are not peers.
    pub fn second_addresses(&self) -> &BTreeMap<NodeId, PeerAddress> {
        &self.pool.second_addresses
    }

    /// The peers that have an address.
    pub fn nodes(&self) -> Vec<NodeId> {
        self.pool.peers.read().keys().copied().collect()
    }

    /// Sends `body` to `method` on the node `to`, and waits for the answer. The call may take a round trip and `timeout`,
    /// and longer while large messages advance. If the connection is down and waits for its next attempt, the call fails at
    /// once.
    ///
    /// After an error, [`PeerError::is_without_effect`] tells whether it is safe to repeat the call.
    ///
    /// # Panics
    /// If `method` is a stream.
    pub async fn call(
        &self,
        to: NodeId,
        method: PeerMethod,
        body: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, PeerError> {
        assert_eq!(method.shape(), ExchangeKind::Call, "{} is a stream", method.path());
        let body = self.filtered(method)(body);
        self.observe(to, self.exchange(to, method, timeout)?.call(body).await)
    }

    /// Opens a stream to `method` on the node `to`. Sends the messages of `input` as fast as the peer accepts them, and
    /// returns the peer's messages. `timeout` limits how long the peer may take to accept the stream. An open stream
    /// has no time limit. If the returned stream is dropped, it ends, and `input` is dropped as well.
    ///
    /// # Panics
    /// If `method` is a call.
    pub async fn stream(
        &self,
        to: NodeId,
        method: PeerMethod,
        input: impl Stream<Item = Bytes> + Send + 'static,
        timeout: Duration,
    ) -> Result<FrameStream, PeerError> {
        assert_eq!(method.shape(), ExchangeKind::Stream, "{} is a call", method.path());
        let input = input.map(self.filtered(method));
        let opened = self.exchange(to, method, timeout)?.stream(input).await;
        self.observe(to, opened)
    }

    /// Returns the state of the connections to `node`, or `None` if the node has no address.
    pub fn status(&self, node: NodeId) -> Option<PeerStatus> {
        let peers = self.pool.peers.read();
        let entry = peers.get(&node)?;
        Some(PeerStatus {
            address: entry.address.borrow().address.clone(),
            control: entry.control.link.status(),
            bulk: entry.bulk.link.status(),
        })
    }

    /// Waits until `node` has a connection to this node's server.
    pub async fn connected_from(&self, node: NodeId) {
        self.pool.endpoint.inbound.wait_for(node, true).await;
    }

    /// Waits until `node` has no connection to this node's server.
    pub async fn disconnected_from(&self, node: NodeId) {
        self.pool.endpoint.inbound.wait_for(node, false).await;
    }

    /// Returns true if the process of `node` seems to have ended: it is connected in neither direction, and its
    /// addresses refuse a new connection now. A machine that does not answer `within` this time is not down.
    pub async fn is_down(&self, node: NodeId, within: Duration) -> bool {
        let destinations = match self.pool.peers.read().get(&node) {
            Some(entry) if !entry.control.link.status().connected && !self.pool.endpoint.inbound.contains(node) => {
                let first = entry.address.borrow().clone();
                [entry.second_address.clone().filter(|second| second.address != first.address), Some(first)]
            }
            _ => return false,
        };
        for destination in destinations.iter().flatten() {
            if !dial::is_refused(destination, within).await {
                return false;
            }
        }
        true
    }

    /// Returns true if `node`, which may be this one, certainly does not listen at `address`.
    pub async fn has_left(&self, node: NodeId, address: PeerAddress) -> bool {
        dial::has_left(&self.pool.endpoint, node, &Destination::new(address)).await
    }

    /// The round trip to `node`; zero without a connection.
    pub fn round_trip(&self, node: NodeId) -> Duration {
        self.status(node).and_then(|status| status.control.round_trip).unwrap_or_default()
    }

    fn exchange(&self, node: NodeId, method: PeerMethod, timeout: Duration) -> Result<Exchange, PeerError> {
        let link = match self.pool.peers.read().get(&node) {
            Some(entry) => Arc::clone(entry.link(method.lane())),
            None => return Err(PeerError::UnknownPeer { node }),
        };
        // A peer can delay its answers to pings, but only up to `keep_alive_timeout`.
        let round_trip = link.status().round_trip.unwrap_or_default();
        Ok(Exchange {
            endpoint: Arc::clone(&self.pool.endpoint),
            runtime: self.pool.runtime.clone(),
            link,
            node,
            method,
            timeout,
            silence: SilenceTimeout::new(timeout + round_trip),
        })
    }

    fn observe<T>(&self, to: NodeId, outcome: Result<T, PeerError>) -> Result<T, PeerError> {
        if let Err(error) = &outcome {
            let observer = &self.pool.endpoint.observer;
            observer.failed(Some(to), Direction::Outbound, error.kind());
        }
        outcome
    }
}

impl Pool {
    fn entry(&self, node: NodeId, address: PeerAddress) -> PeerConnections {
        let (address, dialled) = watch::channel(Destination::new(address));
        let second_address = self.second_addresses.get(&node).cloned().map(Destination::new);
        let logged = Arc::new(LoggedFailures::default());
        let keep = |lane| {
            let endpoint = Arc::clone(&self.endpoint);
            let addresses = PeerAddresses { address: dialled.clone(), second_address: second_address.clone() };
            let (link, keeper) = Link::new(endpoint, node, lane, addresses, Arc::clone(&logged));
            RunningLink { link: Arc::new(link), _keeper: AbortOnDropHandle::new(self.runtime.spawn(keeper)) }
        };
        PeerConnections { control: keep(Lane::Control), bulk: keep(Lane::Bulk), address, second_address }
    }
}

/// The state of the connections to a peer.
#[derive(Clone, Debug)]
pub struct PeerStatus {
    /// The address at which this node tries to reach the peer.
    pub address: PeerAddress,
    /// The connection for small, urgent messages.
    pub control: LinkStatus,
    /// The connection for large messages.
    pub bulk: LinkStatus,
}

/// The state of a connection.
#[derive(Clone, Debug)]
pub struct LinkStatus {
    /// Whether the connection is open.
    pub connected: bool,
    /// The time of a ping that waits behind no data.
    pub round_trip: Option<Duration>,
    /// The last time at which the peer confirmed bytes while more were waiting for the link.
    pub congested_at: Option<tokio::time::Instant>,
    /// The time since when the connection has been open or down.
    pub since: Instant,
    /// The reason why the last attempt failed or the last connection ended; `None` if neither has happened yet.
    pub last_error: Option<Arc<LinkError>>,
}
