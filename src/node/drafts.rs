//! Connects the drafts of a node with its cluster.

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_drafting::{CallFailure, DraftCluster, Drafting, DraftingError, FOLDER};
use aegis_ledger::{Archive, LedgerTime, LogIndex};
use aegis_peers::{ErrorChain, Lane, MESSAGE_BYTES_MAX, NodeId, PeerMethod, PeerRefusal, Peers, RefusalCode};
use aegis_raft::{Clock as _, RaftNode, SystemClock};
use aegis_storage::Store;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tokio::sync::{Mutex, watch};

use super::machine::LedgerProgress;

/// The method for all messages about drafts.
pub(crate) const DRAFTS: PeerMethod = PeerMethod::call("/drafts", Lane::Bulk, MESSAGE_BYTES_MAX, MESSAGE_BYTES_MAX);

struct NodeDraftCluster {
    raft: Arc<RaftNode>,
    store: Store,
    peers: Peers,
    erasures: Mutex<ErasureWatch>,
}

/// An order that erases no text of the ledger changes only the time of the next order.
struct ErasureWatch {
    erased: watch::Receiver<LogIndex>,
    next: watch::Receiver<Option<LedgerTime>>,
}

pub(super) fn open(raft: &Arc<RaftNode>, store: &Store, peers: &Peers, progress: &LedgerProgress) -> Arc<Drafting> {
    let cluster = NodeDraftCluster {
        raft: Arc::clone(raft),
        store: store.clone(),
        peers: peers.clone(),
        erasures: Mutex::new(ErasureWatch { erased: progress.erased.clone(), next: progress.next_erasure.clone() }),
    };
    Drafting::new(store.dir().join(FOLDER), Arc::new(cluster))
}

/// Answers the message of another node.
pub(super) async fn answer(drafting: Arc<Drafting>, body: Bytes) -> Result<Bytes, PeerRefusal> {
    let answer = drafting.answer(body).await;
    answer.map(Bytes::from).map_err(|error| match error {
        DraftingError::Malformed => PeerRefusal::new(RefusalCode::Malformed, error),
        error => PeerRefusal::failed(error),
    })
}

pub(super) fn alarms(drafting: &Drafting) -> Vec<Alarm> {
    let health = drafting.health();
    let differing = health.differing.into_iter().map(|(node, reason)| {
        let problem = format!(
            "node {node} has lacked changes of drafts, comments or shared state for more than a minute ({reason})"
        );
        let remedy = "start that node, or repair its network or disk; it then catches up by itself";
        Alarm::new(Condition::DraftsDiffer, problem).with_remedy(remedy)
    });
    let failing = health.failure.map(|error| {
        let remedy = "check the free space, and the folder `drafts` in the data folder; the node keeps trying";
        Alarm::new(Condition::DraftsNotSaved, error.to_string()).with_remedy(remedy)
    });
    differing.chain(failing).collect()
}

impl DraftCluster for NodeDraftCluster {
    fn peers(&self) -> Vec<u64> {
        self.peers.nodes().into_iter().map(NodeId::get).collect()
    }

    fn call(&self, peer: u64, message: Vec<u8>, timeout: Duration) -> BoxFuture<'_, Result<Vec<u8>, CallFailure>> {
        let peer = NodeId::new(peer).expect("the number comes from `peers`");
        async move {
            let answer = self.peers.call(peer, DRAFTS, message.into(), timeout).await;
            answer.map(Into::into).map_err(|error| CallFailure(ErrorChain(&error).to_string()))
        }
        .boxed()
    }

    fn tables(&self) -> Box<dyn Archive> {
        Box::new(self.store.view())
    }

    fn erasures_changed(&self) -> BoxFuture<'_, ()> {
        async move {
            let ErasureWatch { erased, next } = &mut *self.erasures.lock().await;
            tokio::select! {
                Ok(()) = erased.changed() => {}
                Ok(()) = next.changed() => {}
                // The node is stopping.
                else => std::future::pending().await,
            }
        }
        .boxed()
    }

    fn is_up_to_date(&self) -> BoxFuture<'_, bool> {
        self.raft.read_barrier().map(|read| read.is_ok()).boxed()
    }

    fn leaderless_since_ms(&self) -> Option<u64> {
        self.raft.status().leaderless.map(|it| it.since_ms)
    }

    fn keeps_time(&self) -> bool {
        let is_leader = self.raft.is_leader() && self.leaderless_since_ms().is_none();
        is_leader && self.raft.clock_error().is_none_or(|it| it.is_tolerated)
    }

    fn now_ms(&self) -> u64 {
        SystemClock.now_ms()
    }

    fn is_low_on_space(&self) -> bool {
        self.store.is_low_on_space() || self.store.lost_file().is_some()
    }
}
