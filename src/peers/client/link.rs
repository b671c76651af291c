//! One connection to a peer, which a task keeps open.
//!
//! ```text
//!            dial                    accepted
//!   Dialling ----> ... ----------------------------> Up
//!      ^  \                                          |
//!      |   \ failed                                  | lost, or going away
//!      |    v                                        v
//!      +-- Down <------------------------------------+
//!       after a pause, or at once when the address changes or the peer returns
//! ```

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use aegis_locks::Mutex;
use h2::SendStream;
use h2::client::{ResponseFuture, SendRequest};
use http::Request;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};

use super::destination::Destination;
use super::dial::{self, Connection};
use super::{LinkError, LinkStatus};
use crate::limits::permits;
use crate::message::ErrorChain;
use crate::pacing::Pacer;
use crate::wire::Outgoing;
use crate::{Direction, Endpoint, FailureKind, Lane, NodeId, TransportLimits};

/// The addresses at which this node tries to reach a peer.
pub(super) struct PeerAddresses {
    /// The address that the cluster has agreed on. It may change.
    pub(super) address: watch::Receiver<Destination>,
    /// Another address at which the peer may be, from this node's configuration.
    pub(super) second_address: Option<Destination>,
}

/// The connection to a peer on one lane, from the view of callers.
pub(super) struct Link {
    state: watch::Receiver<LinkState>,
    pub(super) calls: Arc<Semaphore>,
    pub(super) call_bytes: Arc<Semaphore>,
    pub(super) streams: Arc<Semaphore>,
}

#[derive(Clone)]
struct LinkState {
    phase: LinkPhase,
    since: Instant,
    last_error: Option<Arc<LinkError>>,
}

#[derive(Clone)]
enum LinkPhase {
    /// An attempt to connect is in progress. Callers wait for its result, unless the previous attempt failed.
    Dialling {
        is_first_attempt: bool,
    },
    Up(Channel),
    Down,
}

/// An open connection.
#[derive(Clone)]
struct Channel {
    requests: SendRequest<Outgoing>,
    pacer: Arc<Pacer>,
    /// Cancelled by the first caller that notices that the connection accepts no more requests.
    retired: CancellationToken,
}

/// A request whose head was sent: the future response, and the stream and the pacer for the request's body.
pub(super) type OpenedRequest = (ResponseFuture, SendStream<Outgoing>, Arc<Pacer>);

impl Link {
    /// Creates the link, and the task that keeps it open at the current address.
    pub(super) fn new(
        endpoint: Arc<Endpoint>,
        node: NodeId,
        lane: Lane,
        addresses: PeerAddresses,
        logged: Arc<LoggedFailures>,
    ) -> (Self, impl Future<Output = ()> + Send) {
        let (sender, state) = watch::channel(LinkState {
            phase: LinkPhase::Dialling { is_first_attempt: true },
            since: Instant::now(),
            last_error: None,
        });
        let link = Self::with_bounds(&endpoint.limits, state);
        let keeper = LinkTask {
            endpoint,
            node,
            lane,
            address: addresses.address,
            second_address: addresses.second_address,
            sender,
            failures: 0,
            logged,
        };
        (link, keeper.run())
    }

    fn with_bounds(limits: &TransportLimits, state: watch::Receiver<LinkState>) -> Self {
        let semaphore = |bound: u32| Arc::new(Semaphore::new(permits(bound)));
        Self {
            state,
            calls: semaphore(limits.calls_in_flight_max),
            call_bytes: semaphore(limits.call_bytes_in_flight_max),
            streams: semaphore(limits.streams_open_max),
        }
    }

    /// Sends the head of a request. If there is no connection, waits only for the first attempt after the last
    /// connection ended. If there is still no connection, nothing is sent, and the error is the reason.
    pub(super) async fn open(&self, head: Request<()>) -> Result<OpenedRequest, Option<Arc<LinkError>>> {
        let channel = self.channel().await?;
        match dial::open(channel.requests, head).await {
            Ok((response, body)) => Ok((response, body, channel.pacer)),
            Err(source) => {
                channel.retired.cancel();
                Err(Some(Arc::new(LinkError::Lost { source: source.into() })))
            }
        }
    }

    async fn channel(&self) -> Result<Channel, Option<Arc<LinkError>>> {
        let mut state = self.state.clone();
        let first_attempt =
            state.wait_for(|state| !matches!(state.phase, LinkPhase::Dialling { is_first_attempt: true })).await;
        match first_attempt {
            Ok(state) => match &state.phase {
                LinkPhase::Up(channel) => Ok(channel.clone()),
                LinkPhase::Down | LinkPhase::Dialling { .. } => Err(state.last_error.clone()),
            },
            // The peer was removed while the caller waited.
            Err(_) => Err(None),
        }
    }

    pub(super) fn status(&self) -> LinkStatus {
        let state = self.state.borrow();
        let pacer = match &state.phase {
            LinkPhase::Up(channel) => Some(&*channel.pacer),
            LinkPhase::Dialling { .. } | LinkPhase::Down => None,
        };
        LinkStatus {
            connected: pacer.is_some(),
            round_trip: pacer.and_then(Pacer::round_trip),
            congested_at: pacer.and_then(Pacer::congested_at),
            since: state.since,
            last_error: state.last_error.clone(),
        }
    }

    /// The last error, for a caller whose timeout ended during the first attempt.
    pub(super) fn last_error(&self) -> Option<Arc<LinkError>> {
        self.state.borrow().last_error.clone()
    }
}

/// Takes `count` permits. Callers are served in order.
pub(super) async fn acquire(semaphore: &Arc<Semaphore>, count: u32) -> OwnedSemaphorePermit {
    Arc::clone(semaphore).acquire_many_owned(count).await.expect("the semaphores of a link are never closed")
}

/// The failures that were already logged for the connections to a peer. All connections to a peer share this list,
/// because they usually fail for the same reason.
#[derive(Default)]
pub(super) struct LoggedFailures(Mutex<BTreeMap<Lane, FailureKind>>);

impl LoggedFailures {
    /// Returns true if a failure must be logged as a warning: no connection to the peer has failed in the same way
    /// since it was last open.
    fn is_new(&self, lane: Lane, kind: FailureKind) -> bool {
        let mut failures = self.0.lock();
        let is_known = failures.values().any(|logged| *logged == kind);
        failures.insert(lane, kind);
        !is_known
    }

    fn forget(&self, lane: Lane) {
        self.0.lock().remove(&lane);
    }
}

/// The task that keeps a connection open.
struct LinkTask {
    endpoint: Arc<Endpoint>,
    node: NodeId,
    lane: Lane,
    address: watch::Receiver<Destination>,
    second_address: Option<Destination>,
    sender: watch::Sender<LinkState>,
    /// The number of failed attempts since the last connection.
    failures: u32,
    logged: Arc<LoggedFailures>,
}

/// Why a connection, or an attempt to connect, ended.
enum LinkEnd {
    /// The peer has a new address.
    Moved,
    Failed(LinkError),
}

impl LinkTask {
    /// Keeps the connection open until the peer is removed, which drops this task.
    async fn run(mut self) {
        loop {
            let had_inbound = self.endpoint.inbound.contains(self.node);
            let ending = match self.dial().await {
                Ok(connection) => self.hold(connection).await,
                Err(ending) => {
                    self.failures = self.failures.saturating_add(1);
                    ending
                }
            };
            match ending {
                LinkEnd::Moved => self.failures = 0,
                LinkEnd::Failed(error) => self.pause(error, had_inbound).await,
            }
        }
    }

    async fn dial(&mut self) -> Result<Connection, LinkEnd> {
        let is_first_attempt = self.failures == 0;
        self.set_phase(LinkPhase::Dialling { is_first_attempt }, None);
        let address = self.address.borrow_and_update().clone();
        // Every other attempt uses the second address.
        let second_address =
            self.second_address.clone().filter(|it| self.failures % 2 == 1 && it.address != address.address);
        let address = second_address.unwrap_or(address);
        tokio::select! {
            biased;
            () = address_changed(&mut self.address) => Err(LinkEnd::Moved),
            dialled = dial::dial(&self.endpoint, self.node, &address, self.failures) => {
                dialled.map_err(LinkEnd::Failed)
            }
        }
    }

    /// Makes the connection available until it ends.
    async fn hold(&mut self, connection: Connection) -> LinkEnd {
        let Connection { requests, pacer, mut driver } = connection;
        let retired = CancellationToken::new();
        self.failures = 0;
        self.logged.forget(self.lane);
        info!(peer = %self.node, lane = self.lane.as_str(), "peer connected");
        self.endpoint.observer.connected(self.node, Direction::Outbound);
        self.set_phase(LinkPhase::Up(Channel { requests, pacer, retired: retired.clone() }), None);
        let ending = tokio::select! {
            biased;
            () = address_changed(&mut self.address) => LinkEnd::Moved,
            ended = &mut driver => LinkEnd::Failed(ended.unwrap_or_else(|panic| LinkError::Lost {
                source: panic.into(),
            })),
            () = retired.cancelled() => {
                // Requests in progress may finish on this connection, which then closes itself.
                drop(driver.detach());
                LinkEnd::Failed(LinkError::Closed)
            }
        };
        self.endpoint.observer.disconnected(self.node, Direction::Outbound);
        ending
    }

    /// Publishes the reason why the connection is down, and waits before the next attempt. `had_inbound` says whether the
    /// peer was connected to this node when the last attempt began.
    async fn pause(&mut self, error: LinkError, had_inbound: bool) {
        let kind = error.kind();
        // Two nodes that refuse each other's greeting would otherwise end each other's pauses for ever.
        let was_away = !had_inbound && kind == FailureKind::Connect;
        self.endpoint.observer.failed(Some(self.node), Direction::Outbound, kind);
        let delay = self.delay();
        let (peer, lane) = (self.node, self.lane.as_str());
        // A node that was removed says so once, for all its peers.
        if self.logged.is_new(self.lane, kind) && kind != FailureKind::NotAdmitted {
            warn!(%peer, lane, error = %ErrorChain(&error), "peer unreachable");
        } else {
            debug!(%peer, lane, error = %ErrorChain(&error), ?delay, "peer still unreachable");
        }
        self.set_phase(LinkPhase::Down, Some(Arc::new(error)));
        tokio::select! {
            biased;
            () = address_changed(&mut self.address) => self.failures = 0,
            () = self.endpoint.inbound.wait_for(peer, true), if was_away => self.failures = 0,
            () = tokio::time::sleep(delay) => {}
        }
    }

    fn delay(&self) -> std::time::Duration {
        let backoff = self.endpoint.limits.backoff;
        // If the system returns no random number, use the longest pause.
        let sample = getrandom::u32().unwrap_or(u32::MAX);
        backoff.delay(self.failures, sample)
    }

    fn set_phase(&self, phase: LinkPhase, error: Option<Arc<LinkError>>) {
        self.sender.send_modify(|state| {
            let was_up = matches!(state.phase, LinkPhase::Up(_));
            if was_up != matches!(phase, LinkPhase::Up(_)) {
                state.since = Instant::now();
            }
            state.phase = phase;
            state.last_error = error.or(state.last_error.take());
        });
    }
}

/// Waits until the address changes. If the peer is removed, this task is dropped.
async fn address_changed(address: &mut watch::Receiver<Destination>) {
    if address.changed().await.is_err() {
        std::future::pending().await
    }
}
