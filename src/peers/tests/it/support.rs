//! A small cluster whose nodes all run the same service.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aegis_peers::ca::Ca;
use aegis_peers::{
    ClusterId, Credentials, Direction, DrainResult, Endpoint, FailureKind, FrameStream, Incarnation, Lane, Membership,
    Methods, NodeId, Peer, PeerError, PeerIdentity, PeerMethod, PeerRefusal, PeerServer, PeerService, Peers, PinError,
    StoreId, StreamError, TransportLimits, TransportObserver,
};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt};
use tokio::net::TcpSocket;
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::task::JoinHandle;

pub const CLUSTER: ClusterId = ClusterId([1; 32]);

/// The timeout for steps that must succeed: long enough for a slow machine, and short enough for a failing test.
pub const LONG: Duration = Duration::from_secs(20);

/// Returns its input.
pub const ECHO: PeerMethod = PeerMethod::call("/echo", Lane::Control, 64 << 10, 64 << 10);
/// Returns its input, which may be large.
pub const ECHO_LARGE: PeerMethod = PeerMethod::call("/echo-large", Lane::Bulk, 8 << 20, 8 << 20);
/// Returns the requested number of bytes, although only 100 are allowed.
pub const ANSWER: PeerMethod = PeerMethod::call("/answer", Lane::Control, 8, 100);
/// Always refuses.
pub const FAIL: PeerMethod = PeerMethod::call("/fail", Lane::Control, 100, 100);
/// Answers after the test has opened the gate.
pub const WAIT: PeerMethod = PeerMethod::call("/wait", Lane::Control, 64 << 10, 64 << 10);
/// Returns the caller's id.
pub const WHO: PeerMethod = PeerMethod::call("/who", Lane::Control, 0, 100);
/// Returns each message.
pub const ECHO_EACH: PeerMethod = PeerMethod::stream("/echo-each", Lane::Control, 1 << 20, 1 << 20);
/// Reads one message for each permit of the gate, and returns the length of the message.
pub const GATED: PeerMethod = PeerMethod::stream("/gated", Lane::Bulk, 1 << 20, 100);
/// Sends three messages, and then a refusal.
pub const THREE: PeerMethod = PeerMethod::stream("/three", Lane::Control, 100, 100);
/// Sends messages of 64 KiB without end.
pub const FLOOD: PeerMethod = PeerMethod::stream("/flood", Lane::Bulk, 100, 64 << 10);
/// A method that only callers know.
pub const UNKNOWN: PeerMethod = PeerMethod::call("/unknown", Lane::Control, 100, 100);
/// [`ECHO`], as declared by a caller that allows larger messages.
pub const ECHO_TOO_MUCH: PeerMethod = PeerMethod::call("/echo", Lane::Control, 1 << 20, 1 << 20);

pub fn methods() -> Methods {
    Methods::new([ECHO, ECHO_LARGE, ANSWER, FAIL, WAIT, WHO, ECHO_EACH, GATED, THREE, FLOOD]).unwrap()
}

pub fn node(number: u64) -> NodeId {
    NodeId::new(number).unwrap()
}

pub fn identity(number: u64) -> PeerIdentity {
    PeerIdentity {
        cluster_id: CLUSTER,
        incarnation: Incarnation(1),
        node_id: node(number),
        store_id: StoreId([u8::try_from(number).unwrap(); 16]),
    }
}

/// The members of the cluster, which all nodes of a test share.
#[derive(Default)]
pub struct TestMembers {
    pub admitted: Mutex<BTreeSet<NodeId>>,
    pub pinned: Mutex<BTreeMap<NodeId, StoreId>>,
}

impl TestMembers {
    pub fn of(numbers: impl IntoIterator<Item = u64>) -> Arc<Self> {
        let members = Self::default();
        for number in numbers {
            members.admit(number);
        }
        Arc::new(members)
    }

    pub fn admit(&self, number: u64) {
        self.admitted.lock().unwrap().insert(node(number));
    }

    pub fn expel(&self, number: u64) {
        self.admitted.lock().unwrap().remove(&node(number));
    }
}

impl Membership for TestMembers {
    fn admits(&self, node: NodeId) -> bool {
        self.admitted.lock().unwrap().contains(&node)
    }

    fn pin_store(&self, node: NodeId, presented: StoreId) -> BoxFuture<'_, Result<(), PinError>> {
        let pinned = *self.pinned.lock().unwrap().entry(node).or_insert(presented);
        let outcome = if pinned == presented { Ok(()) } else { Err(PinError::Mismatch { node, pinned, presented }) };
        std::future::ready(outcome).boxed()
    }
}

/// Counts the reports to an observer.
#[derive(Default)]
pub struct Counts {
    pub connected: AtomicUsize,
    pub disconnected: AtomicUsize,
    pub sent_bytes: AtomicUsize,
    pub received_bytes: AtomicUsize,
    pub failures: Mutex<Vec<(Option<NodeId>, Direction, FailureKind)>>,
}

impl Counts {
    pub fn saw(&self, direction: Direction, kind: FailureKind) -> bool {
        let failures = self.failures.lock().unwrap();
        failures.iter().any(|(_, d, k)| (*d, *k) == (direction, kind))
    }

    pub fn connected(&self) -> usize {
        self.connected.load(Ordering::SeqCst)
    }
}

impl TransportObserver for Counts {
    fn connected(&self, _: NodeId, _: Direction) {
        self.connected.fetch_add(1, Ordering::SeqCst);
    }
    fn disconnected(&self, _: NodeId, _: Direction) {
        self.disconnected.fetch_add(1, Ordering::SeqCst);
    }
    fn sent(&self, _: NodeId, _: Lane, bytes: usize) {
        self.sent_bytes.fetch_add(bytes, Ordering::SeqCst);
    }
    fn received(&self, _: NodeId, _: Lane, bytes: usize) {
        self.received_bytes.fetch_add(bytes, Ordering::SeqCst);
    }
    fn failed(&self, peer: Option<NodeId>, direction: Direction, kind: FailureKind) {
        let mut failures = self.failures.lock().unwrap();
        failures.push((peer, direction, kind));
    }
}

/// The service of every node.
pub struct ScriptedService {
    /// The permits that [`WAIT`] and [`GATED`] wait for.
    pub gate: Arc<Semaphore>,
    /// Counts the calls that have reached the gate.
    pub arrived: Arc<Semaphore>,
    /// How [`GATED`] streams ended on the server.
    pub endings: mpsc::UnboundedSender<Result<(), StreamError>>,
}

impl PeerService for ScriptedService {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let (gate, arrived) = (Arc::clone(&self.gate), Arc::clone(&self.arrived));
        async move {
            match method {
                ECHO | ECHO_LARGE => Ok(body),
                ANSWER => {
                    let bytes = u64::from_be_bytes(body[..].try_into().unwrap());
                    Ok(vec![7; usize::try_from(bytes).unwrap()].into())
                }
                FAIL => Err(PeerRefusal::failed("as asked")),
                WAIT => {
                    arrived.add_permits(1);
                    gate.acquire().await.unwrap().forget();
                    Ok(body)
                }
                WHO => Ok(format!("{} {}", from.node_id, from.store_id).into()),
                other => Err(PeerRefusal::unavailable(other.path())),
            }
        }
        .boxed()
    }

    fn stream(
        &self,
        _: Peer,
        method: PeerMethod,
        mut input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        let (gate, endings) = (Arc::clone(&self.gate), self.endings.clone());
        async move {
            let output: FrameStream = match method {
                ECHO_EACH => input,
                GATED => {
                    let (answers, output) = mpsc::channel(1);
                    tokio::spawn(async move {
                        loop {
                            gate.acquire().await.unwrap().forget();
                            match input.next().await {
                                Some(Ok(message)) => {
                                    let length = message.len().to_string();
                                    // The caller may disconnect while its messages still arrive.
                                    answers.send(Ok(Bytes::from(length))).await.unwrap_or(());
                                }
                                Some(Err(error)) => return endings.send(Err(error)).unwrap(),
                                None => return endings.send(Ok(())).unwrap(),
                            }
                        }
                    });
                    tokio_stream(output)
                }
                THREE => {
                    let three = ["1", "2", "3"].map(|text| Ok(Bytes::from(text)));
                    let refusal = Err(StreamError::Refused(PeerRefusal::unavailable("no more")));
                    Box::pin(futures::stream::iter(three.into_iter().chain([refusal])))
                }
                FLOOD => Box::pin(futures::stream::repeat_with(|| Ok(Bytes::from_static(&[0; 64 << 10])))),
                other => return Err(PeerRefusal::unavailable(other.path())),
            };
            Ok(output)
        }
        .boxed()
    }
}

/// A reserved port on which no server listens yet. No other test gets this port while the value exists.
pub struct ReservedPort {
    pub address: SocketAddr,
    _socket: TcpSocket,
}

pub fn vacant() -> ReservedPort {
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_reuseaddr(true).unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    ReservedPort { address: socket.local_addr().unwrap(), _socket: socket }
}

/// Converts a channel to a stream.
pub fn tokio_stream<T: Send + 'static>(
    mut channel: mpsc::Receiver<T>,
) -> std::pin::Pin<Box<dyn futures::Stream<Item = T> + Send>> {
    Box::pin(futures::stream::poll_fn(move |cx| channel.poll_recv(cx)))
}

/// A running server.
pub struct RunningServer {
    pub number: u64,
    pub address: SocketAddr,
    pub gate: Arc<Semaphore>,
    pub arrived: Arc<Semaphore>,
    pub counts: Arc<Counts>,
    pub endings: mpsc::UnboundedReceiver<Result<(), StreamError>>,
    stop: Option<oneshot::Sender<()>>,
    done: JoinHandle<DrainResult>,
}

impl RunningServer {
    pub fn tell_to_stop(&mut self) {
        self.stop.take().unwrap().send(()).unwrap();
    }

    /// Waits until the server has stopped.
    pub async fn stopped(self) -> DrainResult {
        tokio::time::timeout(LONG, self.done).await.unwrap().unwrap()
    }

    /// Waits until `count` calls have reached the gate.
    pub async fn wait_for_arrivals(&self, count: u32) {
        let arrivals = self.arrived.acquire_many(count);
        tokio::time::timeout(LONG, arrivals).await.unwrap().unwrap().forget();
    }
}

/// The parts that a test's nodes share.
pub struct TestCluster {
    pub ca: Ca,
    pub members: Arc<TestMembers>,
    pub limits: TransportLimits,
}

impl TestCluster {
    pub fn new(numbers: impl IntoIterator<Item = u64>) -> Self {
        Self {
            ca: Ca::generate(CLUSTER).unwrap(),
            members: TestMembers::of(numbers),
            limits: TransportLimits { drain_timeout: LONG, ..TransportLimits::default() },
        }
    }

    pub fn credentials(&self, number: u64) -> Credentials {
        credentials(&self.ca, number)
    }

    pub fn endpoint_as(&self, identity: PeerIdentity) -> Endpoint {
        let credentials = self.credentials(identity.node_id.get());
        Endpoint::new(identity, credentials, self.members.clone()).unwrap().with_limits(self.limits).unwrap()
    }

    pub async fn serve(&self, number: u64) -> RunningServer {
        self.serve_at(number, "127.0.0.1:0".parse().unwrap()).await
    }

    pub async fn serve_at(&self, number: u64, address: SocketAddr) -> RunningServer {
        serve(self.endpoint_as(identity(number)), address).await
    }

    /// Creates the client of node `number`.
    pub fn peers(&self, number: u64) -> Peers {
        Peers::new(Arc::new(self.endpoint_as(identity(number))))
    }

    /// Creates the client of node `number`, which knows the address of `server`.
    pub fn peers_to(&self, number: u64, server: &RunningServer) -> Peers {
        let peers = self.peers(number);
        peers.set_address(node(server.number), server.address.into());
        peers
    }
}

pub fn credentials(ca: &Ca, number: u64) -> Credentials {
    let issued = ca.issue(node(number), &[]).unwrap();
    Credentials::from_pem(ca.certificate_pem(), &issued.certificate_pem, &issued.key_pem).unwrap()
}

pub async fn serve(endpoint: Endpoint, address: SocketAddr) -> RunningServer {
    let (counts, gate, arrived) =
        (Arc::new(Counts::default()), Arc::new(Semaphore::new(0)), Arc::new(Semaphore::new(0)));
    let (sender, endings) = mpsc::unbounded_channel();
    let service = Arc::new(ScriptedService { gate: gate.clone(), arrived: arrived.clone(), endings: sender });
    let number = endpoint.identity().node_id.get();
    let endpoint = Arc::new(endpoint.with_observer(counts.clone()));
    let server = PeerServer::bind(address, endpoint, methods(), service).await.unwrap();
    let (stop, stopped) = oneshot::channel();
    RunningServer {
        number,
        address: server.local_address(),
        gate,
        arrived,
        counts,
        endings,
        stop: Some(stop),
        done: tokio::spawn(server.serve(async {
            // When a test ends, it drops the sender, which stops the server.
            stopped.await.unwrap_or(());
        })),
    }
}

/// Repeats `attempt` until it succeeds. Each attempt waits until the connection changes, so attempts are not more
/// frequent than the backoff allows.
pub async fn until_ok<T, F>(mut attempt: impl FnMut() -> F) -> T
where
    F: Future<Output = Result<T, PeerError>>,
{
    until(async || attempt().await.ok()).await
}

/// Repeats `attempt` until it returns a value.
pub async fn until<T>(mut attempt: impl AsyncFnMut() -> Option<T>) -> T {
    let repeated = async {
        loop {
            if let Some(found) = attempt().await {
                return found;
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(LONG, repeated).await.unwrap()
}
