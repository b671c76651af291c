//! Collects what all members report about their health, over the connections between nodes.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::{NodeLog, NodeNumber, NodeSettings};
use aegis_answers::node::{Alarm, ClusterReadings, NodeReading};
use aegis_api::metrics::Exporter;
use aegis_config::Config;
use aegis_crypto::Digest;
use aegis_explain::diagnosed_metrics;
use aegis_ledger::query;
use aegis_locks::Mutex;
use aegis_peers::{Lane, NodeId, PeerMethod, PeerRefusal, Peers, RefusalCode};
use aegis_raft::{RaftMemberRole, RaftNode};
use aegis_storage::Store;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared, join_all};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::task::{JoinError, spawn_blocking};

use super::contacts::Contacts;
use super::recent_lines::{self, LogQuery, RECENT_LINES};
use super::{metrics, targets};

/// The method by which a node asks another for its [`NodeReading`]. The answer is JSON, to which later versions can add
/// members.
pub(crate) const READING: PeerMethod = PeerMethod::call("/reading", Lane::Control, 64, 64 << 10);
/// Like [`READING`], for its [`NodeSettings`].
pub(crate) const SETTINGS: PeerMethod = PeerMethod::call("/settings", Lane::Control, 64, 64 << 10);
/// Like [`READING`], for its [`NodeLog`]. JSON can make each byte of a line six.
pub(crate) const LOG_LINES: PeerMethod = PeerMethod::call("/log-lines", Lane::Bulk, 256, 6 * recent_lines::BYTES_MAX);

const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
const LOG_TIMEOUT: Duration = Duration::from_secs(3);
/// All requests within this time get the same answer, so that clients cannot make a node flood the others.
const SHARED_FOR: Duration = Duration::from_secs(1);

/// A node's answer to another node.
#[derive(Serialize, Deserialize)]
struct PeerReading {
    #[serde(flatten)]
    reading: NodeReading,
    /// Clients only learn which nodes have the same, since the digest would help to guess a weak token.
    admin_token_sha256: Option<Digest>,
}

/// The digests of the certificates for connections to other nodes.
#[derive(Clone)]
pub struct CertificatesInUse {
    pub authorities: Vec<Digest>,
    pub(crate) own: Option<Digest>,
}

/// The source of this node's own reading.
#[derive(Clone)]
pub(crate) struct OwnReading {
    /// The members that never change.
    pub(crate) fixed: NodeReading,
    pub(crate) alarms: watch::Receiver<Vec<Alarm>>,
    pub(crate) metrics: Exporter,
    pub(crate) config: Arc<Config>,
    /// Returns the names in the current certificate of the API.
    pub(crate) host_names: Arc<dyn Fn() -> Vec<String> + Send + Sync>,
    pub(crate) store: Store,
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) contacts: Arc<Contacts>,
    pub(crate) certificates: watch::Receiver<CertificatesInUse>,
}

impl OwnReading {
    async fn read(self) -> Result<PeerReading, JoinError> {
        let members = self.raft.members().into_iter().map(|member| member.id);
        let silent = members.filter(|id| {
            let contact = self.contacts.get(*id);
            contact.is_some_and(|contact| contact.silent_since().is_some())
        });
        let silent_peers = silent.map(NodeId::get).collect();
        // Rendering all metrics would delay the heartbeats.
        spawn_blocking(move || PeerReading {
            reading: NodeReading {
                metrics: diagnosed_metrics(&metrics::render(&self.metrics)),
                alarms: self.alarms.borrow().clone(),
                time: Some(Timestamp::now()),
                silent_peers,
                last_index: self.store.log_bounds().last,
                ..self.fixed
            },
            admin_token_sha256: Some(self.config.cluster.admin_token_sha256),
        })
        .await
    }

    fn settings(&self) -> anyhow::Result<NodeSettings> {
        let in_use = self.certificates.borrow().clone();
        let identity = self.store.identity();
        Ok(NodeSettings {
            cluster_id: identity.cluster_id,
            incarnation: identity.incarnation,
            restores: query::core(&self.store.view())?.restores.into(),
            node_id: NodeNumber(identity.node_id),
            settings: self.config.settings(),
            admin_token_check: self.config.admin_token_check(),
            authorities: in_use.authorities,
            certificate: in_use.own,
            host_names: (self.host_names)(),
        })
    }

    pub(crate) fn answer_with_settings(&self) -> Result<Bytes, PeerRefusal> {
        let settings = self.settings().map_err(PeerRefusal::failed)?;
        Ok(serde_json::to_vec(&settings).map_err(PeerRefusal::failed)?.into())
    }

    /// A witness or a standby may be run by somebody who is no operator.
    pub(crate) async fn answer_with_log_lines(self, asking: NodeId, query: Bytes) -> Result<Bytes, PeerRefusal> {
        if !self.raft.members().iter().any(|it| it.id == asking && it.role == RaftMemberRole::Voter) {
            return Err(PeerRefusal::new(RefusalCode::Failed, "only a voting node may read the log of another"));
        }
        let query = serde_json::from_slice(&query).map_err(PeerRefusal::failed)?;
        let encoded = spawn_blocking(move || serde_json::to_vec(&RECENT_LINES.read(query))).await;
        Ok(encoded.map_err(PeerRefusal::failed)?.map_err(PeerRefusal::failed)?.into())
    }

    /// Answers the question of another node.
    pub(crate) async fn answer(self) -> Result<Bytes, PeerRefusal> {
        let reading = self.read().await;
        let reading = reading.map_err(|error| PeerRefusal::new(RefusalCode::Failed, error))?;
        let json = serde_json::to_vec(&reading).expect("a reading is plain data, which always encodes");
        Ok(json.into())
    }
}

type Collection = Shared<BoxFuture<'static, ClusterReadings>>;

/// Asks all members for their readings.
pub(crate) struct ReadingCollector {
    own: OwnReading,
    peers: Peers,
    /// The newest collection, and when it began.
    newest: Mutex<Option<(Instant, Collection)>>,
}

impl ReadingCollector {
    pub(crate) fn new(own: OwnReading, peers: Peers) -> Self {
        Self { own, peers, newest: Mutex::default() }
    }

    pub(crate) async fn settings(&self, member: NodeId) -> anyhow::Result<NodeSettings> {
        if member == self.own.raft.id() {
            return self.own.settings();
        }
        let answer = self.peers.call(member, SETTINGS, Bytes::new(), ANSWER_TIMEOUT);
        Ok(serde_json::from_slice(&answer.await?)?)
    }

    pub(crate) async fn log_lines(&self, member: NodeId, query: LogQuery) -> anyhow::Result<NodeLog> {
        if member == self.own.raft.id() {
            return Ok(RECENT_LINES.read(query));
        }
        let answer = self.peers.call(member, LOG_LINES, serde_json::to_vec(&query)?.into(), LOG_TIMEOUT);
        Ok(serde_json::from_slice(&answer.await?)?)
    }

    pub(crate) fn collect(&self) -> Collection {
        let mut newest = self.newest.lock();
        newest.take_if(|(began, _)| began.elapsed() > SHARED_FOR);
        let (_, collection) = newest.get_or_insert_with(|| (Instant::now(), self.ask_all()));
        collection.clone()
    }

    fn ask_all(&self) -> Collection {
        let members = self.own.raft.members().into_iter();
        let asked = members.map(|member| {
            let own = (member.id == self.own.raft.id()).then(|| self.own.clone());
            let peers = self.peers.clone();
            async move {
                let reading = match own {
                    Some(own) => own.read().await.map_err(Into::into),
                    None => ask(&peers, member.id).await,
                };
                let node = member.id.get();
                let log = |error: &anyhow::Error| {
                    tracing::debug!(
                        target: targets::READINGS, node, %error,
                        "a node did not report its health"
                    )
                };
                reading.inspect_err(log).ok()
            }
        });
        let collected = join_all(asked).map(|answers| {
            let answers: Vec<_> = answers.into_iter().flatten().collect();
            for_clients(&answers)
        });
        collected.boxed().shared()
    }
}

fn for_clients(answers: &[PeerReading]) -> ClusterReadings {
    let nodes = answers.iter().map(|answer| {
        let token = answer.admin_token_sha256;
        let mut others = answers.iter().filter(|_| token.is_some());
        let first = others.find(|other| other.admin_token_sha256 == token);
        NodeReading { same_token_as: first.map(|first| first.reading.id), ..answer.reading.clone() }
    });
    ClusterReadings { nodes: nodes.collect() }
}

async fn ask(peers: &Peers, node: NodeId) -> anyhow::Result<PeerReading> {
    let answer = peers.call(node, READING, Bytes::new(), ANSWER_TIMEOUT);
    let mut answer: PeerReading = serde_json::from_slice(&answer.await?)?;
    // A node cannot report in the name of another.
    answer.reading.id = node.get();
    Ok(answer)
}
