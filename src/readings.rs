//! Collects what all members report about their health, over the connections between nodes.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use aegis_answers::{Alarm, ClusterReadings, NodeReading};
use aegis_api::metrics::Exporter;
use aegis_explain::diagnosed_metrics;
use aegis_peers::{Lane, NodeId, PeerMethod, PeerRefusal, Peers, RefusalCode};
use aegis_raft::RaftNode;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared, join_all};
use tokio::sync::watch;
use tokio::task::{JoinError, spawn_blocking};

/// The method by which a node asks another for its [`NodeReading`]. The answer is JSON, to which later versions can add
/// members.
pub(crate) const READING: PeerMethod = PeerMethod::call("/reading", Lane::Control, 64, 64 << 10);

const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
/// All requests within this time get the same answer, so that clients cannot make a node flood the others.
const SHARED_FOR: Duration = Duration::from_secs(1);

/// The source of this node's own reading.
#[derive(Clone)]
pub(crate) struct OwnReading {
    /// The members that never change.
    pub(crate) fixed: NodeReading,
    pub(crate) alarms: watch::Receiver<Vec<Alarm>>,
    pub(crate) metrics: Exporter,
}

impl OwnReading {
    async fn read(self) -> Result<NodeReading, JoinError> {
        // Rendering all metrics would delay the heartbeats.
        spawn_blocking(move || NodeReading {
            metrics: diagnosed_metrics(&self.metrics.render()),
            alarms: self.alarms.borrow().clone(),
            ..self.fixed
        })
        .await
    }

    /// Answers the question of another node.
    pub(crate) async fn answer(self) -> Result<Bytes, PeerRefusal> {
        let reading = self.read().await;
        let reading = reading.map_err(|error| PeerRefusal::new(RefusalCode::Failed, error))?;
        let json =
            serde_json::to_vec(&reading).expect("a reading is plain data, which always encodes");
        Ok(json.into())
    }
}

type Collection = Shared<BoxFuture<'static, ClusterReadings>>;

/// Asks all members for their readings.
pub struct ReadingCollector {
    own: OwnReading,
    raft: Arc<RaftNode>,
    peers: Peers,
    /// The newest collection, and when it began.
    newest: Mutex<Option<(Instant, Collection)>>,
}

impl ReadingCollector {
    pub(crate) fn new(own: OwnReading, raft: Arc<RaftNode>, peers: Peers) -> Self {
        Self {
            own,
            raft,
            peers,
            newest: Mutex::default(),
        }
    }

    pub(crate) fn collect(&self) -> Collection {
        let mut newest = self.newest.lock().unwrap_or_else(PoisonError::into_inner);
        newest.take_if(|(began, _)| began.elapsed() > SHARED_FOR);
        let (_, collection) = newest.get_or_insert_with(|| (Instant::now(), self.ask_all()));
        collection.clone()
    }

    fn ask_all(&self) -> Collection {
        let members = self.raft.members().into_iter();
        let asked = members.map(|member| {
            let own = (member.id == self.raft.id()).then(|| self.own.clone());
            let peers = self.peers.clone();
            async move {
                let reading = match own {
                    Some(own) => own.read().await.map_err(Into::into),
                    None => ask(&peers, member.id).await,
                };
                let node = member.id.get();
                let log = |error: &anyhow::Error| tracing::debug!(node, %error, "a node did not report its health");
                reading.inspect_err(log).ok()
            }
        });
        let collected = join_all(asked).map(|nodes| ClusterReadings {
            nodes: nodes.into_iter().flatten().collect(),
        });
        collected.boxed().shared()
    }
}

async fn ask(peers: &Peers, node: NodeId) -> anyhow::Result<NodeReading> {
    let answer = peers.call(node, READING, Bytes::new(), ANSWER_TIMEOUT);
    Ok(NodeReading {
        // A node cannot report in the name of another.
        id: node.get(),
        ..serde_json::from_slice(&answer.await?)?
    })
}
