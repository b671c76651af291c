//! The order in which the parts of a node start.
//!
//! A start opens the disk, then the connections to other nodes, then Raft, and at last the servers for clients, which
//! can answer correctly from the first request.

use std::sync::Arc;

use aegis_answers::node::{Alarm, NodeReading};
use aegis_api::front::Fronts;
use aegis_api::metrics::Exporter;
use aegis_config::Config;
use anyhow::Result;
use tokio::runtime::Handle;
use tokio::sync::watch;

use super::alarms::OldData;
use super::backend::{BackendParts, NodeBackend, Writes};
use super::conduct::NodeConduct;
use super::connections::Connections;
use super::founders::{FoundingRole, found_cluster, founders};
use super::renewal::Renewal;
use super::replica::LedgerReplica;
use super::running::Node;
use super::seat::NodeSeats;
use super::servers::{ClientServers, NodeService, PeerListener};
use super::setup::NodeSetup;
use super::tasks::BackgroundTasks;
use crate::cluster::control::ClusterControl;
use crate::disk::data_folder::{check_store, disk_encryption, open_store};
use crate::observe::metrics::{Sources, watch_findings};
use crate::observe::readings::OwnReading;
use crate::observe::targets;
use crate::observe::traces::Traces;

/// Starts a node. It serves clients on the runtime `edge`, and does everything else on the current one.
pub async fn start(
    config: Config,
    fronts: Fronts,
    metrics: Exporter,
    traces: Option<Arc<Traces>>,
    edge: &Handle,
    conduct: &dyn NodeConduct,
) -> Result<Node> {
    let (setup, credentials) = NodeSetup::read(config, metrics, traces)?;
    let config = &setup.config;
    check_store(&config.storage.dir)?;
    let disk_encryption = disk_encryption(&config.storage)?;
    let store = open_store(config, &setup.genesis, &setup.observers)?;
    let connections = Connections::new(&setup, &store, credentials)?;

    let replica = LedgerReplica::start(&setup, store, &connections, conduct).await?;
    let seats = NodeSeats::start(&setup, &replica)?;
    let writes = Writes::start(&setup, &replica);
    let cluster = ClusterControl::new(&setup, &replica);

    let (alarms, sampled_alarms) = watch::channel(Vec::new());
    let reading = own_reading(&setup, &replica, &cluster, disk_encryption, sampled_alarms);
    let service = NodeService::new(&replica, &cluster, reading.clone());
    let endpoint = Arc::clone(&connections.endpoint);
    let peer_listener = PeerListener::start(config, endpoint, conduct.service(Arc::new(service))).await?;
    found_cluster(config, &replica.raft).await?;

    let witnesses = founders(config, FoundingRole::Witness)?;
    let old_data = OldData::default();
    let backend = Arc::new(NodeBackend::new(BackendParts {
        setup: &setup,
        replica: &replica,
        cluster: &cluster,
        connections: &connections,
        witnesses: witnesses.keys().copied().collect(),
        writes,
        old_data: old_data.clone(),
        reading,
        disk_encryption,
    }));
    let client_servers = ClientServers::start(&setup, backend.clone(), fronts, edge).await?;

    let sampled = sources(&setup, &replica, Arc::clone(&backend), alarms);
    let mut tasks = BackgroundTasks::start(&setup, &replica, &cluster, witnesses, sampled, edge);
    tasks.spawn_on(edge, watch_findings(Arc::clone(&replica.raft), backend));
    tasks.spawn(old_data.compare(
        Arc::clone(config),
        Arc::clone(&setup.genesis),
        Arc::clone(&replica.raft),
        replica.store.clone(),
    ));
    tracing::info!(
        target: targets::NODE, node = config.node.id, name = %config.node.name, api = %config.api.listen,
        "node started"
    );
    Ok(Node {
        raft: replica.raft,
        store: replica.store,
        seats,
        client_servers,
        peer_listener,
        tasks,
        successions: connections.successions,
        renewal: Renewal::new(&setup, connections.endpoint),
    })
}

fn own_reading(
    setup: &NodeSetup,
    replica: &LedgerReplica,
    cluster: &ClusterControl,
    disk_encryption: &str,
    alarms: watch::Receiver<Vec<Alarm>>,
) -> OwnReading {
    let config = &setup.config;
    OwnReading {
        fixed: NodeReading {
            id: config.node.id,
            name: config.node.name.clone(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            disk_encryption: Some(disk_encryption.to_owned()),
            ..NodeReading::default()
        },
        alarms,
        config: Arc::clone(config),
        host_names: {
            let certificate = Arc::clone(&setup.api_certificate);
            Arc::new(move || certificate.host_names().unwrap_or_default())
        },
        store: replica.store.clone(),
        raft: Arc::clone(&replica.raft),
        contacts: Arc::clone(&cluster.reports.contacts),
        metrics: setup.metrics.clone(),
        certificates: setup.certificates.subscribe(),
    }
}

fn sources(
    setup: &NodeSetup,
    replica: &LedgerReplica,
    backend: Arc<NodeBackend>,
    alarms: watch::Sender<Vec<Alarm>>,
) -> Sources {
    Sources {
        raft: Arc::clone(&replica.raft),
        store: replica.store.clone(),
        genesis: Arc::clone(&setup.genesis),
        drafting: Arc::clone(&replica.drafting),
        node: backend,
        metrics: setup.metrics.clone(),
        syncs: setup.observers.recent_syncs(),
        alarms,
    }
}
