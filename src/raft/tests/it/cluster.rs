//! A cluster of nodes in this process.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_peers::ca::Ca;
use aegis_peers::{ClusterId, Credentials, Endpoint, Incarnation, NodeId, PeerIdentity, PeerServer, Peers, StoreId};
use aegis_raft::{
    Clock, Committed, MemberAddresses, NoObserver, Position, RaftMemberState, RaftNode, RaftParts, RaftRole,
    RaftSettings, RaftStatus, RaftSubmitError, Roster, SystemClock,
};
use aegis_storage::{FatalError, Store, StoreOptions};
use bytes::Bytes;
use futures::future::join_all;
use tempfile::TempDir;
use tokio::net::TcpSocket;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};
use tracing_subscriber::EnvFilter;

use crate::faults::{Faulty, NetworkFaults};
use crate::journal::{self, Journal, NoPoison};

/// The timeout for steps that must succeed: long enough for a slow machine, and short enough for a failing test.
pub const LONG: Duration = Duration::from_secs(30);

/// The interval at which conditions are checked.
const GLANCE: Duration = Duration::from_millis(5);

/// The default settings with longer timeouts. A loaded machine can pause a node for a second, which must neither cause
/// an election nor fail a request.
pub fn test_settings() -> RaftSettings {
    RaftSettings {
        election_timeout_min: Duration::from_secs(2),
        election_timeout_max: Duration::from_secs(3),
        submit_deadline: LONG,
        read_deadline: LONG,
        // A cut loses calls but keeps the connection, so only this timeout ends a transfer that began during the cut.
        snapshot_timeout: LONG / 3,
        ..RaftSettings::default()
    }
}

pub fn id(number: u64) -> NodeId {
    NodeId::new(number).unwrap()
}

/// Waits until `condition` returns a value.
pub async fn eventually<T>(what: &str, mut condition: impl AsyncFnMut() -> Option<T>) -> T {
    let found = timeout(LONG, async {
        loop {
            if let Some(found) = condition().await {
                return found;
            }
            sleep(GLANCE).await;
        }
    });
    found.await.unwrap_or_else(|_| panic!("{what} has not happened within {LONG:?}"))
}

/// A reserved port, which no other test gets while this value exists. A server of the test may listen on it.
struct Port {
    address: SocketAddr,
    _socket: TcpSocket,
}

impl Port {
    fn take() -> Self {
        let socket = TcpSocket::new_v4().unwrap();
        socket.set_reuseaddr(true).unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        Self { address: socket.local_addr().unwrap(), _socket: socket }
    }
}

pub struct RunningNode {
    pub raft: Arc<RaftNode>,
    pub store: Store,
    /// The positions that were reported to the machine as committed.
    pub committed: Arc<Mutex<Vec<Position>>>,
    /// An artificial delay for each command that the machine applies.
    pub slowness_ms: Arc<AtomicU64>,
    peers: Peers,
    stop_server: oneshot::Sender<()>,
    server: JoinHandle<()>,
}

/// Nodes, their disks and the network between them.
pub struct RaftCluster {
    ca: Ca,
    cluster_id: Digest,
    ports: BTreeMap<u64, Port>,
    /// No server listens on this port.
    closed_port: Port,
    nodes: BTreeMap<u64, RunningNode>,
    /// Clocks that replace the system's.
    pub clocks: BTreeMap<u64, Arc<dyn Clock>>,
    /// A node that may not lead.
    pub distrusted: Option<NodeId>,
    pub faults: Arc<NetworkFaults>,
    pub settings: RaftSettings,
    /// The folder of the test. It is the last field, so it is deleted after the nodes were dropped.
    dir: TempDir,
}

impl RaftCluster {
    /// Creates a cluster without nodes.
    pub fn new(settings: RaftSettings) -> Self {
        // `RUST_LOG=debug` shows the logs. Installing the subscriber fails if another test has already installed one.
        let logs = tracing_subscriber::fmt().with_test_writer();
        logs.with_env_filter(EnvFilter::from_default_env()).try_init().ok();
        let cluster_id = Digest::of(b"a cluster of a test");
        Self {
            dir: tempfile::tempdir().unwrap(),
            ca: Ca::generate(ClusterId(*cluster_id.as_bytes())).unwrap(),
            cluster_id,
            ports: BTreeMap::new(),
            closed_port: Port::take(),
            nodes: BTreeMap::new(),
            clocks: BTreeMap::new(),
            distrusted: None,
            faults: Arc::default(),
            settings,
        }
    }

    /// Creates a cluster of `voters` voters, numbered from 1, and waits until it has a leader.
    pub async fn founded(voters: u64, settings: RaftSettings) -> Self {
        let mut cluster = Self::new(settings);
        for number in 1..=voters {
            cluster.start(number).await;
        }
        cluster.found().await;
        cluster
    }

    /// Founds the cluster on every running node, and waits until all of them follow a leader.
    pub async fn found(&self) {
        let members: BTreeMap<_, _> = self.nodes.keys().map(|number| (id(*number), self.node(*number))).collect();
        let founding = self.nodes.values().map(|node| node.raft.bootstrap(members.clone()));
        for founded in join_all(founding).await {
            founded.unwrap();
        }
        let leader = self.leader().await;
        let all_follow = |status: &RaftStatus| {
            status.members.iter().all(|member| {
                member.id.get() == leader || (member.state == RaftMemberState::Following && member.lag == Some(0))
            })
        };
        self.raft(leader).watch().wait_for(all_follow).await.unwrap();
        self.agreed(&self.numbers()).await;
    }

    /// The addresses of a node.
    pub fn node(&self, number: u64) -> MemberAddresses {
        let peer_addr = self.ports[&number].address.to_string();
        MemberAddresses { name: format!("node-{number}"), peer_addr, api_addr: "127.0.0.1:8003".into() }
    }

    /// The data folder of a node.
    pub fn path(&self, number: u64) -> PathBuf {
        self.dir.path().join(number.to_string())
    }

    /// Starts a node with its old disk, or with a new one.
    pub async fn start(&mut self, number: u64) {
        let store = self.open(number).await;
        let running = self.start_on(number, store).await;
        self.nodes.insert(number, running);
    }

    async fn open(&mut self, number: u64) -> Store {
        self.ports.entry(number).or_insert_with(Port::take);
        let path = self.path(number);
        if !path.exists() {
            let identity = aegis_storage::Identity {
                cluster_id: self.cluster_id,
                node_id: number,
                incarnation: 0,
                store_id: rand_store_id(),
            };
            Store::create(&path, &identity).unwrap();
        }
        // A node that was just stopped may still have its data folder open for a moment.
        eventually("opening a data folder", async || Store::open(&path, &options()).ok()).await
    }

    async fn start_on(&self, number: u64, store: Store) -> RunningNode {
        let roster = Roster::open(&store).unwrap();
        let certificate = self.ca.issue(id(number), &[]).unwrap();
        let credentials =
            Credentials::from_pem(self.ca.certificate_pem(), &certificate.certificate_pem, &certificate.key_pem);
        let identity = PeerIdentity {
            cluster_id: ClusterId(*self.cluster_id.as_bytes()),
            incarnation: Incarnation(0),
            node_id: id(number),
            store_id: StoreId(store.identity().store_id),
        };
        let endpoint = Arc::new(Endpoint::new(identity, credentials.unwrap(), roster.clone()).unwrap());
        let (committed, slowness_ms) = (Arc::default(), Arc::default());
        let clock = self.clocks.get(&number).cloned();
        let peers = Peers::new(Arc::clone(&endpoint));
        let parts = RaftParts {
            seat: None,
            settings: self.settings.clone(),
            store: store.clone(),
            peers: peers.clone(),
            roster,
            machine: Box::new(Journal::new(Arc::clone(&committed), Arc::clone(&slowness_ms))),
            admission: Arc::new(NoPoison { distrusted: self.distrusted }),
            guard: Arc::new(aegis_raft::NoGuard),
            retention: Arc::new(aegis_raft::NoRetention),
            clock: clock.unwrap_or_else(|| Arc::new(SystemClock)),
            observer: Arc::new(NoObserver),
        };
        let raft = Arc::new(RaftNode::start(parts).await.unwrap());
        let service = Arc::new(Faulty { node: number, faults: Arc::clone(&self.faults), service: raft.service() });
        let address = self.ports[&number].address;
        let server = PeerServer::bind(address, endpoint, aegis_raft::methods(), service).await.unwrap();
        let (stop_server, stopped) = oneshot::channel::<()>();
        let server = tokio::spawn(async move {
            server
                .serve(async {
                    stopped.await.ok();
                })
                .await;
        });
        RunningNode { raft, store, committed, slowness_ms, peers, stop_server, server }
    }

    /// Stops a node at once, without handing leadership over.
    pub async fn kill(&mut self, number: u64) {
        let node = self.nodes.remove(&number).unwrap();
        node.server.abort();
        node.raft.shutdown().await;
        drop(node.stop_server);
    }

    /// Removes a node whose core has already stopped.
    pub async fn bury(&mut self, number: u64) {
        let node = self.nodes.remove(&number).unwrap();
        drop(node.stop_server);
        node.server.abort();
    }

    /// Closes the connections that `from` has opened to `to`, and refuses new ones, at most until `from` starts an
    /// election.
    pub fn refuse(&self, from: u64, to: u64) {
        let address = self.closed_port.address.into();
        self.nodes[&from].peers.set_address(id(to), address);
    }

    pub fn reconnect(&self, from: u64, to: u64) {
        let address = self.ports[&to].address.into();
        self.nodes[&from].peers.set_address(id(to), address);
    }

    /// Deletes the disk of a stopped node.
    pub async fn wipe(&mut self, number: u64) {
        drop(self.open(number).await);
        std::fs::remove_dir_all(self.path(number)).unwrap();
    }

    /// Copies the disk of a stopped node.
    pub async fn copy_disk(&mut self, number: u64) -> TempDir {
        drop(self.open(number).await);
        let copy = tempfile::tempdir().unwrap();
        copy_folder(&self.path(number), &copy.path().join("disk"));
        copy
    }

    /// Replaces the disk of a stopped node by a copy.
    pub async fn set_back(&mut self, number: u64, copy: &TempDir) {
        self.wipe(number).await;
        copy_folder(&copy.path().join("disk"), &self.path(number));
    }

    pub fn running(&self, number: u64) -> &RunningNode {
        &self.nodes[&number]
    }

    pub fn raft(&self, number: u64) -> &Arc<RaftNode> {
        &self.nodes[&number].raft
    }

    pub fn numbers(&self) -> Vec<u64> {
        self.nodes.keys().copied().collect()
    }

    pub fn status(&self, number: u64) -> RaftStatus {
        self.raft(number).status()
    }

    /// Waits until all running nodes name the same running node as leader, and returns it.
    pub async fn leader(&self) -> u64 {
        self.leader_among(&self.numbers()).await
    }

    /// Waits until all of `numbers` name the same one of them as leader, and returns it.
    pub async fn leader_among(&self, numbers: &[u64]) -> u64 {
        eventually("agreement on a leader", async || {
            let mut leaders = numbers.iter().map(|number| self.status(*number).leader);
            let leader = leaders.next()??;
            let is_agreed = leaders.all(|other| other == Some(leader));
            let leads = numbers.contains(&leader.get()) && self.status(leader.get()).role == RaftRole::Leader;
            (is_agreed && leads).then(|| leader.get())
        })
        .await
    }

    /// Returns a running node that does not lead.
    pub async fn follower(&self) -> u64 {
        let leader = self.leader().await;
        self.numbers().into_iter().find(|number| *number != leader).unwrap()
    }

    pub async fn submit(&self, number: u64, command: &str) -> Result<Committed, RaftSubmitError> {
        self.raft(number).submit(Bytes::copy_from_slice(command.as_bytes())).await
    }

    /// Reads the journal of a node from its disk.
    pub fn journal(&self, number: u64) -> Vec<String> {
        let commands = journal::read(&self.nodes[&number].store.view());
        commands.into_iter().map(|command| String::from_utf8(command).unwrap()).collect()
    }

    /// Waits until all of `numbers` have applied the same index, and checks that their journals are
    /// equal. Returns the journal.
    pub async fn agreed(&self, numbers: &[u64]) -> Vec<String> {
        eventually("agreement on the applied index", async || {
            let mut applied = numbers.iter().map(|number| {
                let status = self.status(*number);
                (status.applied_index == status.last_index).then_some(status.applied_index)
            });
            let first = applied.next()??;
            applied.all(|other| other == Some(first)).then_some(())
        })
        .await;
        for number in numbers {
            assert_eq!(self.raft(*number).forked_leader(), None, "node {number}");
        }
        let mut journals = numbers.iter().map(|number| self.journal(*number));
        let first = journals.next().unwrap();
        for other in journals {
            assert_eq!(other, first);
        }
        first
    }
}

fn copy_folder(from: &Path, to: &Path) {
    let copied = Command::new("cp").arg("-a").args([from, to]).status();
    assert!(copied.unwrap().success());
}

/// The failure of a node's disk must not end the process, because all tests run in it. The node detects the failure
/// itself. At the end of a test, the folders are deleted before the nodes have stopped, which also causes such
/// failures.
fn options() -> StoreOptions {
    let on_fatal = |error: &FatalError| tracing::error!(%error, "a disk has failed");
    StoreOptions { on_fatal: Arc::new(on_fatal), ..StoreOptions::default() }
}

/// Returns a random id for a data folder.
fn rand_store_id() -> [u8; 16] {
    use std::hash::{BuildHasher, RandomState};
    let word = || RandomState::new().hash_one(0).to_ne_bytes();
    let mut id = [0; 16];
    id[..8].copy_from_slice(&word());
    id[8..].copy_from_slice(&word());
    id
}
