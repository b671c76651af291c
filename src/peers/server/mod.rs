//! The server: accepts connections from peers. It limits their number and the duration of handshakes.

mod connection;
mod rejections;
mod session;
mod table;

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use thiserror::Error;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tracing::{debug, info, warn};

use self::rejections::Rejections;
use self::table::PeerTable;
use crate::{Direction, Endpoint, FailureKind, Methods, NodeId, PeerService};

/// The pause after the system had no resources to accept a connection. The system does not signal when it has resources
/// again, so the server simply tries again.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// Accepts connections from peers and passes their requests to a [`PeerService`].
pub struct PeerServer {
    listener: TcpListener,
    local_address: SocketAddr,
    shared: Arc<ServerShared>,
}

/// The state that all connections of a server share.
struct ServerShared {
    endpoint: Arc<Endpoint>,
    methods: Methods,
    service: Arc<dyn PeerService>,
    peers: PeerTable,
    rejections: Rejections,
    /// Limits the accepted connections whose handshake is in progress.
    handshakes: Arc<Semaphore>,
    /// Limits the connections whose handshake is complete.
    connections: Arc<Semaphore>,
    connection_tasks: TaskTracker,
    request_tasks: TaskTracker,
    /// Cancelled when the server begins to stop.
    stopping: CancellationToken,
    /// Cancelled when the server no longer waits for requests in progress.
    aborting: CancellationToken,
}

impl ServerShared {
    /// Reports a rejected peer to the observer and in the log.
    fn reject(&self, node: Option<NodeId>, address: SocketAddr, kind: FailureKind, reason: &dyn std::fmt::Display) {
        let observer = &self.endpoint.observer;
        observer.failed(node, Direction::Inbound, kind);
        self.rejections.report(node, address, kind, reason);
    }
}

impl PeerServer {
    /// Listens at `address`. With port 0, the system chooses a port. Connections wait in the kernel until
    /// [`PeerServer::serve`] is called.
    pub async fn bind(
        address: SocketAddr,
        endpoint: Arc<Endpoint>,
        methods: Methods,
        service: Arc<dyn PeerService>,
    ) -> Result<Self, BindError> {
        let failed = |source| BindError { address, source };
        let listener = TcpListener::bind(address).await.map_err(failed)?;
        let local_address = listener.local_addr().map_err(failed)?;
        let limits = *endpoint.limits();
        let semaphore = |permits: usize| Arc::new(Semaphore::new(permits.min(Semaphore::MAX_PERMITS)));
        Ok(Self {
            listener,
            local_address,
            shared: Arc::new(ServerShared {
                endpoint,
                methods,
                service,
                peers: PeerTable::new(limits),
                rejections: Rejections::default(),
                handshakes: semaphore(limits.handshakes_max),
                connections: semaphore(limits.connections_max),
                connection_tasks: TaskTracker::new(),
                request_tasks: TaskTracker::new(),
                stopping: CancellationToken::new(),
                aborting: CancellationToken::new(),
            }),
        })
    }

    /// The address at which the server listens.
    pub fn local_address(&self) -> SocketAddr {
        self.local_address
    }

    /// Serves until `until` completes. Then the server accepts no more connections. Calls in progress have up to
    /// [`crate::TransportLimits::drain_timeout`] to finish, and streams get an error, so they can end. If the returned
    /// future is dropped, the server stops without waiting.
    pub async fn serve(self, until: impl Future<Output = ()> + Send) -> DrainResult {
        let Self { listener, local_address, shared } = self;
        let _abort_on_drop = shared.aborting.clone().drop_guard();
        info!(address = %local_address, "peer server listening");
        tokio::select! {
            () = until => {}
            () = accept_all(&listener, &shared) => {}
        }
        // From now on, another server can use the port.
        drop(listener);
        drain(&shared).await
    }
}

/// Accepts connections for ever.
async fn accept_all(listener: &TcpListener, shared: &Arc<ServerShared>) {
    loop {
        let handshake =
            Arc::clone(&shared.handshakes).acquire_owned().await.expect("the semaphore of handshakes is never closed");
        let (socket, address) = accept(listener).await;
        let serving = connection::serve(Arc::clone(shared), socket, address, handshake);
        let aborting = shared.aborting.clone();
        shared.connection_tasks.spawn(async move { aborting.run_until_cancelled(serving).await });
    }
}

/// Accepts the next connection.
async fn accept(listener: &TcpListener) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            // A listener for both IPv4 and IPv6 reports an IPv4 address in the form of an IPv6 address, so it is
            // converted back.
            Ok((socket, address)) => {
                let ip = address.ip().to_canonical();
                return (socket, SocketAddr::new(ip, address.port()));
            }
            Err(error) if is_of_one_connection(&error) => {
                debug!(%error, "a connection was closed before it was accepted");
            }
            Err(error) => {
                warn!(%error, "cannot accept connections");
                tokio::time::sleep(ACCEPT_PAUSE).await;
            }
        }
    }
}

/// Returns true if an error of `accept` concerns only one connection, so the server can accept the next one at once.
fn is_of_one_connection(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::ConnectionAborted
            | io::ErrorKind::ConnectionReset
            | io::ErrorKind::ConnectionRefused
            | io::ErrorKind::Interrupted
    )
}

/// Waits until the requests in progress have finished, and drops those that take longer than `drain_timeout`.
async fn drain(shared: &ServerShared) -> DrainResult {
    shared.stopping.cancel();
    shared.connection_tasks.close();
    shared.request_tasks.close();
    let all = async {
        shared.connection_tasks.wait().await;
        shared.request_tasks.wait().await;
    };
    let in_time = tokio::time::timeout(shared.endpoint.limits().drain_timeout, all).await;
    let abandoned = match in_time {
        Ok(()) => 0,
        Err(_) => shared.request_tasks.len(),
    };
    shared.aborting.cancel();
    shared.connection_tasks.wait().await;
    shared.request_tasks.wait().await;
    if abandoned > 0 {
        warn!(abandoned, "peer server stopped with requests in progress");
    } else {
        info!("peer server stopped");
    }
    DrainResult { abandoned }
}

/// The result of stopping a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DrainResult {
    /// The number of calls and streams that were dropped because they did not end in time.
    pub abandoned: usize,
}

/// Why a server cannot listen.
#[derive(Debug, Error)]
#[error("cannot listen for peers at {address}")]
pub struct BindError {
    pub address: SocketAddr,
    pub source: io::Error,
}
