//! A node: starts its components in order, and stops them in order.
//!
//! A start opens the disk, then the connections to other nodes, then Raft, and at last the servers for clients, which
//! can answer correctly from the first request. A graceful stop hands leadership over while the node still serves
//! clients, then finishes open requests, and at last stops Raft and closes the disk. If Raft or the disk fails, the
//! process ends instead.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::NodeReading;
use aegis_api::metrics::Exporter;
use aegis_cli::secret;
use aegis_committee::{BallotForwarder, BallotForwarderConfig, DistrustedNodes, MESSAGES, NOTICES};
use aegis_config::{Config, DiskEncryptionPolicy, MemberConfig, RaftConfig, StorageConfig};
use aegis_ledger::{Genesis, query};
use aegis_peers::{
    ClusterId, Credentials, Endpoint, Incarnation, NodeId, PeerAddress, PeerIdentity, PeerServer,
    Peers, StoreId, TransportLimits,
};
use aegis_raft::{
    Admission, Clock, MemberAddresses, RaftNode, RaftParts, RaftSettings, Roster, SystemClock,
};
use aegis_storage::{DiskEncryption, Store};
use anyhow::{Context, Result, bail, ensure};
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::admin::{NodeService, ORDER, Operations, Orders};
use crate::admission::AdmissionControl;
use crate::api_certificate::ApiCertificate;
use crate::autopilot::Autopilot;
use crate::backend::{self, NodeBackend};
use crate::cleaning::FileCleaner;
use crate::comparison::{Comparisons, Reviewer, SnapshotCheck, TABLES};
use crate::edge::{self, ServerTasks};
use crate::hand_over::hand_over_when_disk_is_unusable;
use crate::leader_tasks::LeaderTasks;
use crate::level::{LEVEL, Levels};
use crate::machine::{LedgerMachine, ValidatorLinks};
use crate::observe::{self, Observers};
use crate::readings::{OwnReading, READING, ReadingCollector};
use crate::seat::{self, NodeSeats};
use crate::traces::Traces;

/// How long a stopping leader waits for its successor. A transfer usually takes a small part of this time. If the
/// successor is stopping as well, waiting longer does not help.
const HAND_OVER_DEADLINE: Duration = Duration::from_secs(2);
/// How long a stopping node may take to answer pending writes.
const STOP_DEADLINE: Duration = Duration::from_secs(10);

pub struct Node {
    raft: Arc<RaftNode>,
    seats: NodeSeats,
    edge: ServerTasks,
    peers: JoinHandle<aegis_peers::DrainResult>,
    tasks: Vec<JoinHandle<()>>,
    stop_edge: CancellationToken,
    stop_peers: CancellationToken,
    stop_tasks: CancellationToken,
    renewal: Renewal,
}

/// Reloads the certificates of a running node.
#[derive(Clone)]
pub struct Renewal {
    config: Arc<Config>,
    genesis: Arc<Genesis>,
    endpoint: Arc<Endpoint>,
    api_certificate: Arc<ApiCertificate>,
}

impl Renewal {
    /// Reads the certificates for other nodes and for clients again; new connections use them. If one of them cannot be
    /// used, both old ones stay in use.
    pub fn renew(&self) -> Result<()> {
        let credentials = credentials(&self.config, &self.genesis)?;
        let for_clients = self.api_certificate.successor()?;
        let until = credentials.not_after();
        self.endpoint
            .renew(credentials)
            .context("the new certificate belongs to another node")?;
        observe::certificate_ends(until);
        self.api_certificate.replace(for_clients);
        Ok(())
    }
}

/// The reason why a running node ended.
#[derive(Debug)]
pub enum NodeEnd {
    /// Raft failed; the process must exit with an error.
    Failed(String),
    /// The validator failed; the process must exit with an error.
    SeatFailed(String),
    /// A listener stopped, which never happens in normal operation.
    ListenerEnded(&'static str),
}

impl Node {
    /// Starts a node. It serves clients on the runtime `edge`, and does everything else on the current one.
    pub async fn start(
        config: Config,
        metrics: Exporter,
        traces: Option<Arc<Traces>>,
        edge: &Handle,
    ) -> Result<Self> {
        Self::start_admitting(config, metrics, traces, edge, |admission| admission).await
    }

    /// Starts a node like [`Node::start`]. `admitting` can wrap the node's admission control, which decides which
    /// writes the node accepts as leader, and which leaders it accepts.
    pub async fn start_admitting(
        config: Config,
        metrics: Exporter,
        traces: Option<Arc<Traces>>,
        edge: &Handle,
        admitting: impl FnOnce(Arc<AdmissionControl>) -> Arc<dyn Admission>,
    ) -> Result<Self> {
        let observers = Observers::new(traces.clone());
        let genesis = Arc::new(read_genesis(&config.cluster.genesis)?);
        let credentials = credentials(&config, &genesis)?;
        observe::certificate_ends(credentials.not_after());
        observe::settings(&config);
        let api_certificate = ApiCertificate::read(&config)?;
        api_certificate.announce()?;
        let store = open_store(&config, &genesis, &observers)?;
        let disk_encryption = disk_encryption(&config.storage)?;
        let endpoint = endpoint(&store, credentials, &config)?;
        let roster =
            Roster::open(&store).context("cannot read the members from the data folder")?;
        let endpoint = endpoint.finish(Arc::clone(&roster))?;
        let endpoint = Arc::new(endpoint.with_observer(observers.peers()));
        let renewal = Renewal {
            config: Arc::new(config.clone()),
            genesis: Arc::clone(&genesis),
            endpoint: Arc::clone(&endpoint),
            api_certificate: Arc::clone(&api_certificate),
        };
        let peers =
            Peers::with_second_addresses(Arc::clone(&endpoint), configured_addresses(&config));
        let validators = ValidatorLinks::new(config.committee.keys().len());
        let known = config.known_level();
        let (machine, progress) = LedgerMachine::new(
            Arc::clone(&genesis),
            known,
            validators.clone(),
            observers.ledger(),
            traces.clone(),
        );
        let clock: Arc<dyn Clock> = Arc::new(SystemClock);
        let floor_bytes = u64::from(config.storage.free_floor_mib) << 20;
        // Administrators may form the committee later. Its nodes have the keys of their seats before that.
        let committee = query::newest_committee(&store.view(), &genesis)
            .context("cannot read the committee from the data folder")?;
        let may_have_committee = committee.is_some() || !config.committee.keys().is_empty();
        let distrust = if may_have_committee {
            let distrust = DistrustedNodes::open(store.clone());
            Some(Arc::new(
                distrust.context("cannot read which nodes may not lead")?,
            ))
        } else {
            None
        };
        let admission = Arc::new(AdmissionControl::new(
            store.clone(),
            floor_bytes,
            distrust.clone(),
        ));
        let seat_key = config.committee.key.as_deref().map(secret::read_key);
        let comparisons = Comparisons::open(
            store.clone(),
            Arc::clone(&genesis),
            peers.clone(),
            seat_key.transpose()?,
            validators.clone(),
        )
        .context("cannot read whether this node trusts its tables")?;
        let raft = RaftNode::start(RaftParts {
            settings: raft_settings(&config.raft),
            store: store.clone(),
            peers: peers.clone(),
            roster,
            machine: Box::new(machine),
            admission: admitting(Arc::clone(&admission)),
            guard: Arc::new(SnapshotCheck(Arc::clone(&comparisons))),
            clock: Arc::clone(&clock),
            observer: observers.raft(),
        });
        let raft = Arc::new(raft.await.context("cannot start Raft")?);

        let forwarder = may_have_committee.then(|| {
            BallotForwarder::start(BallotForwarderConfig {
                node: raft.id(),
                peers: peers.clone(),
                inboxes: validators
                    .iter()
                    .flat_map(ValidatorLinks::inboxes)
                    .collect(),
                observer: observers.committee(config.committee.is_trial().then_some(1)),
            })
        });
        let signatures = validators
            .as_ref()
            .map(|validators| validators.signatures.clone())
            .unwrap_or_default();
        let seats = match validators {
            Some(validators) => seat::start_seats(&seat::SeatParts {
                config: &config,
                genesis: Arc::clone(&genesis),
                store: store.clone(),
                peers: peers.clone(),
                leader: seat::LeaderWatch {
                    raft: Arc::clone(&raft),
                    due: progress.due.clone(),
                    clock: Arc::clone(&clock),
                    admission: Arc::clone(&admission),
                    comparisons: Arc::clone(&comparisons),
                },
                distrust: distrust.clone().context("a seat belongs to a committee")?,
                validators,
                observers: &observers,
            })?,
            None => NodeSeats::default(),
        };
        let stop_peers = CancellationToken::new();
        let levels = Arc::new(Levels::new(
            Arc::clone(&raft),
            peers.clone(),
            store.clone(),
            seats.handle_for_nodes(),
            known,
            config.founding_level(),
            config.autopilot.clone(),
        ));
        let autopilot = Arc::new(Autopilot::new(
            Arc::clone(&raft),
            Arc::clone(&levels),
            config.autopilot.clone(),
            config.raft.promote_lag_max,
        ));
        let operations = Operations {
            raft: Arc::clone(&raft),
            levels: Arc::clone(&levels),
            autopilot: Arc::clone(&autopilot),
        };
        let (alarms, sampled_alarms) = watch::channel(Vec::new());
        let reading = OwnReading {
            fixed: NodeReading {
                id: config.node.id,
                name: config.node.name.clone(),
                version: env!("CARGO_PKG_VERSION").to_owned(),
                disk_encryption: Some(disk_encryption.to_owned()),
                ..NodeReading::default()
            },
            alarms: sampled_alarms,
            admin_token_sha256: config.cluster.admin_token_sha256,
            raft: Arc::clone(&raft),
            levels: Arc::clone(&levels),
            metrics: metrics.clone(),
        };
        let service = NodeService::new(
            operations.clone(),
            seats.handle_for_nodes(),
            reading.clone(),
            Arc::clone(&comparisons),
        );
        let server = serve_peers(&config, endpoint, service, stop_peers.clone()).await?;
        if config.is_founder() {
            let founded = raft
                .bootstrap(founders(&config, FoundingRole::Voter)?)
                .await
                .context("cannot found the cluster")?;
            if founded {
                tracing::info!("founded the cluster");
            }
        }
        let witnesses = founders(&config, FoundingRole::Witness)?;
        let readings = ReadingCollector::new(reading, peers.clone());
        let orders = Orders::new(operations, peers);
        let backend = Arc::new(NodeBackend::new(backend::BackendParts {
            genesis,
            name: config.node.name.clone(),
            disk_encryption,
            store: store.clone(),
            admission,
            raft: Arc::clone(&raft),
            orders,
            readings,
            levels: Arc::clone(&levels),
            comparisons: Arc::clone(&comparisons),
            progress: progress.clone(),
            seats: seats.seat_handles(),
            forwarder,
            signatures,
            witnesses: witnesses
                .keys()
                .map(|id| aegis_api::NodeNumber(id.get()))
                .collect(),
            traces: traces.clone(),
            api_certificate: Arc::clone(&api_certificate),
        }));
        let sources = observe::Sources {
            raft: Arc::clone(&raft),
            store: store.clone(),
            backend: Arc::clone(&backend),
            metrics: metrics.clone(),
            syncs: observers.recent_syncs(),
            alarms,
        };
        let stop_edge = CancellationToken::new();
        let serving = serve_edge(
            config.clone(),
            backend,
            Arc::clone(&api_certificate),
            metrics,
            traces.is_some(),
            stop_edge.clone(),
        );
        let edge = edge
            .spawn(serving)
            .await
            .context("the task that starts the API server panicked")??;
        let stop_tasks = CancellationToken::new();
        let cleaner = FileCleaner {
            raft: Arc::clone(&raft),
            store: store.clone(),
            clock: Arc::clone(&clock),
            interval: Duration::from_secs(config.storage.cleaning_interval_s.into()),
            erased: progress.erased.clone(),
            next_erasure: progress.next_erasure.clone(),
        };
        let reviewer = Reviewer {
            comparisons: Arc::clone(&comparisons),
            raft: Arc::clone(&raft),
            clock: Arc::clone(&clock),
            interval: Duration::from_secs(config.storage.comparison_interval_s.into()),
        };
        let leader_tasks = LeaderTasks {
            raft: Arc::clone(&raft),
            store: store.clone(),
            clock,
            stop: stop_tasks.clone(),
        };
        let tasks = vec![
            tokio::spawn(leader_tasks.clone().tick(progress)),
            tokio::spawn(leader_tasks.clone().begin_incarnation()),
            tokio::spawn(leader_tasks.add_witnesses(witnesses)),
            tokio::spawn(until_stopped(
                stop_tasks.clone(),
                hand_over_when_disk_is_unusable(Arc::clone(&raft), Arc::clone(&levels), store),
            )),
            tokio::spawn(until_stopped(stop_tasks.clone(), levels.follow())),
            tokio::spawn(until_stopped(stop_tasks.clone(), autopilot.run())),
            tokio::spawn(comparisons.hash(stop_tasks.clone())),
            tokio::spawn(until_stopped(
                stop_tasks.clone(),
                reviewer.clone().schedule(),
            )),
            tokio::spawn(until_stopped(stop_tasks.clone(), reviewer.run())),
            tokio::spawn(until_stopped(stop_tasks.clone(), cleaner.run())),
            tokio::spawn(until_stopped(stop_tasks.clone(), api_certificate.follow())),
            tokio::spawn(observe::watch(sources, stop_tasks.clone())),
        ];
        tracing::info!(node = config.node.id, name = %config.node.name, api = %config.api.listen, "node started");
        Ok(Self {
            raft,
            seats,
            edge,
            peers: server,
            tasks,
            stop_edge,
            stop_peers,
            stop_tasks,
            renewal,
        })
    }

    /// Returns a handle that reloads the certificates.
    #[must_use]
    pub fn renewal(&self) -> Renewal {
        self.renewal.clone()
    }

    #[must_use]
    pub fn raft(&self) -> &RaftNode {
        &self.raft
    }

    /// Completes when a component ends that never should.
    pub async fn ended(&mut self) -> NodeEnd {
        tokio::select! {
            reason = self.raft.failed() => NodeEnd::Failed(reason),
            reason = self.seats.failed() => NodeEnd::SeatFailed(reason),
            _ = &mut self.edge.api => NodeEnd::ListenerEnded("api"),
            _ = &mut self.edge.events => NodeEnd::ListenerEnded("events"),
            _ = &mut self.peers => NodeEnd::ListenerEnded("peers"),
        }
    }

    /// Stops gracefully: hands leadership over first, so no request fails.
    pub async fn stop(self) -> Result<()> {
        tracing::info!("stopping");
        let transferred = self.raft.hand_over(HAND_OVER_DEADLINE).await;
        match transferred {
            Ok(Some(to)) => tracing::info!(to = to.get(), "handed leadership over"),
            Ok(None) => {}
            Err(error) => {
                tracing::warn!(%error, "could not hand leadership over; the other voters will elect a leader")
            }
        }
        self.stop_edge.cancel();
        self.edge.api.await.context("the API's task failed")?;
        self.edge
            .events
            .await
            .context("the event stream's task failed")?;
        self.stop_tasks.cancel();
        for task in self.tasks {
            task.await.context("a task of the node failed")?;
        }
        self.seats.stop().await?;
        let stopped = self.raft.step_down_and_stop(STOP_DEADLINE).await;
        if stopped.unanswered > 0 {
            tracing::warn!(
                unanswered = stopped.unanswered,
                "stopped before some writes were answered"
            );
        }
        self.stop_peers.cancel();
        self.peers
            .await
            .context("the server for other nodes failed")?;
        tracing::info!("stopped");
        Ok(())
    }
}

pub(crate) fn read_genesis(path: &Path) -> Result<Genesis> {
    let bytes = std::fs::read(path)
        .with_context(|| format!("cannot read the genesis document {}", path.display()))?;
    Genesis::parse(bytes).with_context(|| {
        format!(
            "{} is not a genesis document that this version can read",
            path.display()
        )
    })
}

/// Reads the files that a configuration names, as a start does, but changes nothing. Returns what would keep the node
/// from starting.
pub(crate) fn check_files(config: &Config) -> Result<()> {
    let genesis = read_genesis(&config.cluster.genesis)?;
    credentials(config, &genesis)?;
    // A start would use an expired certificate, which clients refuse. So this check fails for one.
    ApiCertificate::read(config)?.successor()?;
    for key in config.committee.keys() {
        secret::read_key(key)?;
    }
    check_store(&config.storage.dir)?;
    disk_encryption(&config.storage).map(drop)
}

/// Fails if there is no data folder. A node never creates its own: after losing the old one, it could vote again in a
/// term in which it has voted.
pub(crate) fn check_store(dir: &Path) -> Result<()> {
    ensure!(
        dir.exists(),
        "there is no data folder {}. Is its disk mounted? If it was lost, this node cannot return under its id: \
         remove it from the cluster and add one with a new id (`aegis init --add-node`, `aegis cluster add-learner`)",
        dir.display()
    );
    Ok(())
}

/// Finds out how the data folder is encrypted. Fails if it must be, but is not.
fn disk_encryption(config: &StorageConfig) -> Result<&'static str> {
    let dir = &config.dir;
    let found = match DiskEncryption::of(dir) {
        Err(error) if config.encryption != DiskEncryptionPolicy::Required => {
            tracing::debug!(%error, "cannot find out whether the data folder is encrypted");
            DiskEncryption::Unknown
        }
        found => found
            .with_context(|| format!("cannot find out whether {} is encrypted", dir.display()))?,
    };
    match config.encryption {
        DiskEncryptionPolicy::Declared if !found.is_encrypted() => return Ok("declared"),
        DiskEncryptionPolicy::Required => ensure!(
            found.is_encrypted(),
            "{} is not on an encrypted disk, as far as the kernel knows, but `storage.encryption` is \"required\"; \
             see \"Encryption at rest\" in docs/operations.md",
            dir.display()
        ),
        _ => {}
    }
    Ok(found.as_str())
}

fn credentials(config: &Config, genesis: &Genesis) -> Result<Credentials> {
    let read = |path: &PathBuf| {
        std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
    };
    let key = secret::read_certificate_key(&config.peers.key)?;
    let credentials = Credentials::from_pem(
        &read(&config.peers.authority)?,
        &read(&config.peers.certificate)?,
        &key,
    )
    .context("the node's certificate cannot be used")?;
    let (certified, configured) = (credentials.node_id().get(), config.node.id);
    ensure!(
        certified == configured,
        "the certificate is for node {certified}, but `node.id` is {configured}"
    );
    let (certified, configured) = (credentials.cluster_id().0, *genesis.cluster_id().as_bytes());
    ensure!(
        certified == configured,
        "the certificate and the genesis document belong to different clusters"
    );
    Ok(credentials)
}

/// Opens the data folder that `aegis init` or a restore created.
pub(crate) fn open_store(
    config: &Config,
    genesis: &Genesis,
    observers: &Observers,
) -> Result<Store> {
    let dir = &config.storage.dir;
    check_store(dir)?;
    let options = storage_options(&config.storage, observers);
    let store = Store::open(dir, &options)
        .with_context(|| format!("cannot open the data folder {}", dir.display()))?;
    let identity = store.identity();
    if identity.cluster_id != genesis.cluster_id() {
        bail!(
            "{} has data of cluster {}, but the genesis document belongs to cluster {}",
            dir.display(),
            identity.cluster_id,
            genesis.cluster_id()
        );
    }
    if identity.node_id != config.node.id {
        bail!(
            "{} belongs to node {}, but `node.id` is {}",
            dir.display(),
            identity.node_id,
            config.node.id
        );
    }
    Ok(store)
}

/// The parts of an endpoint for connections to other nodes, except the list of members. That list is read from the disk
/// afterwards.
struct EndpointDraft {
    identity: PeerIdentity,
    credentials: Credentials,
}

fn endpoint(store: &Store, credentials: Credentials, config: &Config) -> Result<EndpointDraft> {
    let found = store.identity();
    let node_id = NodeId::new(config.node.id).context("`node.id` must be at least 1")?;
    let identity = PeerIdentity {
        cluster_id: ClusterId(*found.cluster_id.as_bytes()),
        incarnation: Incarnation(found.incarnation),
        node_id,
        store_id: StoreId(found.store_id),
    };
    Ok(EndpointDraft {
        identity,
        credentials,
    })
}

impl EndpointDraft {
    fn finish(self, roster: Arc<Roster>) -> Result<Endpoint> {
        let endpoint = Endpoint::new(self.identity, self.credentials, roster)
            .context("the node's certificate does not match its data folder")?;
        endpoint
            .with_limits(TransportLimits::default())
            .context("the limits for connections to other nodes are wrong")
    }
}

async fn serve_peers(
    config: &Config,
    endpoint: Arc<Endpoint>,
    service: NodeService,
    stop: CancellationToken,
) -> Result<JoinHandle<aegis_peers::DrainResult>> {
    let methods = aegis_raft::methods()
        .and(ORDER)
        .and_then(|methods| methods.and(MESSAGES))
        .and_then(|methods| methods.and(NOTICES))
        .and_then(|methods| methods.and(LEVEL))
        .and_then(|methods| methods.and(READING))
        .and_then(|methods| methods.and(TABLES))
        .context("two methods have the same path")?;
    let listen = listenable(config.peers.listen);
    let server = PeerServer::bind(listen, endpoint, methods, Arc::new(service))
        .await
        .context("cannot listen for other nodes; check `peers.listen`")?;
    Ok(tokio::spawn(
        server.serve(async move { stop.cancelled().await }),
    ))
}

/// Replaces `[::]`, which means all addresses, with `0.0.0.0` on systems without IPv6.
pub(crate) fn listenable(address: SocketAddr) -> SocketAddr {
    let all = SocketAddr::new(Ipv6Addr::UNSPECIFIED.into(), 0);
    if address.ip() != all.ip() || std::net::TcpListener::bind(all).is_ok() {
        return address;
    }
    SocketAddr::new(Ipv4Addr::UNSPECIFIED.into(), address.port())
}

async fn serve_edge(
    config: Config,
    backend: Arc<NodeBackend>,
    api_certificate: Arc<ApiCertificate>,
    metrics: Exporter,
    traces: bool,
    stop: CancellationToken,
) -> Result<ServerTasks> {
    let listen = |address, key: &'static str| async move {
        TcpListener::bind(listenable(address))
            .await
            .with_context(|| format!("cannot listen at {address}; check `{key}`"))
    };
    let api = listen(config.api.listen, "api.listen").await?;
    let events = listen(config.api.events_listen, "api.events_listen").await?;
    edge::serve(
        &config,
        backend,
        &api_certificate,
        metrics,
        traces,
        (api, events),
        &stop,
    )
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FoundingRole {
    Voter,
    /// The member is a witness. It becomes a learner when the first leader adds it.
    Witness,
}

/// Returns the founding members with this role.
pub(crate) fn founders(
    config: &Config,
    role: FoundingRole,
) -> Result<BTreeMap<NodeId, MemberAddresses>> {
    let members = config.cluster.members.iter();
    members
        .filter(|founder| founder.witness == (role == FoundingRole::Witness))
        .map(member)
        .collect()
}

fn member(member: &MemberConfig) -> Result<(NodeId, MemberAddresses)> {
    let id = NodeId::new(member.id).context("node ids start at 1")?;
    let node = MemberAddresses {
        name: member.name.clone(),
        peer_addr: member.peer_address.clone(),
        api_addr: member.api_address.clone(),
    };
    Ok((id, node))
}

/// Returns the members' addresses in the configuration. Connections fall back to them: if all nodes have moved, they
/// must reach each other before they can agree on their new addresses.
fn configured_addresses(config: &Config) -> BTreeMap<NodeId, PeerAddress> {
    let members = config.cluster.members.iter();
    let addresses = members.filter_map(|member| {
        let address = member.peer_address.parse().ok()?;
        Some((NodeId::new(member.id)?, address))
    });
    addresses.collect()
}

fn raft_settings(config: &RaftConfig) -> RaftSettings {
    let ms = Duration::from_millis;
    RaftSettings {
        heartbeat_interval: ms(config.heartbeat_ms),
        election_timeout_min: ms(config.election_timeout_ms_min),
        election_timeout_max: ms(config.election_timeout_ms_max),
        replication_timeout: ms(config.replication_timeout_ms),
        snapshot_every: config.snapshot_every,
        log_kept: config.log_kept,
        snapshot_timeout: ms(config.snapshot_timeout_ms),
        clock_tolerance: ms(config.clock_tolerance_ms),
        submit_deadline: ms(config.submit_deadline_ms),
        read_deadline: ms(config.read_deadline_ms),
        proposals_max: config.proposals_max,
        transfer_lag_max: config.transfer_lag_max,
        promote_lag_max: config.promote_lag_max,
    }
}

/// Converts the storage settings, and adds the observer that measures the disk.
pub(crate) fn storage_options(
    config: &StorageConfig,
    observers: &Observers,
) -> aegis_storage::StoreOptions {
    let mib = |mib: u32| u64::from(mib) << 20;
    let bytes = |mib: u32| usize::try_from(u64::from(mib) << 20).unwrap_or(usize::MAX);
    aegis_storage::StoreOptions {
        block_cache_bytes: bytes(config.cache_mib),
        memtable_bytes: bytes(config.memtable_mib),
        wal_bytes: mib(config.wal_mib),
        log_tail_bytes: bytes(config.log_tail_mib),
        ballast_bytes: mib(config.ballast_mib),
        free_floor_bytes: mib(config.free_floor_mib),
        snapshots_kept: usize::try_from(config.snapshots_kept).unwrap_or(usize::MAX),
        snapshot_bytes_max: mib(config.snapshot_mib_max),
        observer: observers.storage(),
        ..aegis_storage::StoreOptions::default()
    }
}

async fn until_stopped(stop: CancellationToken, work: impl Future<Output = ()>) {
    tokio::select! {
        () = stop.cancelled() => {}
        () = work => {}
    }
}
