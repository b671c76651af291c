//! The status of a node and its cluster.

use std::collections::BTreeSet;
use std::time::Duration;

use aegis_peers::NodeId;
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::type_config::alias::WatchReceiverOf;
use openraft::{Instant as _, ServerState};
use tokio::sync::watch;
use tokio::time::Instant;

use crate::members::{RaftMember, RaftMemberState, members};
use crate::snapshot::failures::{SnapshotRefusal, TransferFailures, UnwrittenSnapshot};
use crate::types::{Metrics, Types, node_id};

/// A read waits for a leader at least this long, even if the cluster has been without a leader for a long time.
const READ_TIMEOUT_MIN: Duration = Duration::from_millis(500);

/// The current role of a node in Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftRole {
    /// The node is the leader.
    Leader,
    /// The node follows a leader, and votes.
    Follower,
    /// The node has started an election.
    Candidate,
    /// The node receives the log, but has no vote.
    Learner,
    /// The node has stopped.
    Stopped,
}

impl From<ServerState> for RaftRole {
    fn from(state: ServerState) -> Self {
        match state {
            ServerState::Leader => Self::Leader,
            ServerState::Follower => Self::Follower,
            ServerState::Candidate => Self::Candidate,
            ServerState::Learner => Self::Learner,
            ServerState::Shutdown => Self::Stopped,
        }
    }
}

/// The status of a node at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftStatus {
    pub id: NodeId,
    /// The node's role.
    pub role: RaftRole,
    /// The leader, as far as the node knows.
    pub leader: Option<NodeId>,
    /// Set while the cluster has no leader: since when this has been the case, and which voters answer. Until a new
    /// leader is elected, `leader` still names the last one.
    pub leaderless: Option<Leaderless>,
    /// The node's term.
    pub term: u64,
    /// The last index in the node's log.
    pub last_index: Option<u64>,
    /// The last index that the node knows to be committed.
    pub committed_index: Option<u64>,
    /// The last index that the node has applied.
    pub applied_index: Option<u64>,
    /// The last index in the node's latest snapshot.
    pub snapshot_index: Option<u64>,
    /// The last index that was deleted from the node's log.
    pub purged_index: Option<u64>,
    /// On a leader, the time since a majority last answered it.
    pub quorum_silent_for: Option<Duration>,
    /// The members of the cluster.
    pub members: Vec<RaftMember>,
    /// The reason why this node has refused a snapshot that it still needs.
    pub snapshot_refusal: Option<SnapshotRefusal>,
    /// On a leader, the last snapshot for a follower if it could not be written.
    pub unwritten_snapshot: Option<UnwrittenSnapshot>,
    /// The number of submitted commands for which this node has no result yet.
    pub proposals_pending: usize,
    /// The failure that stopped the node, if there was one.
    pub fatal: Option<String>,
    /// The index of the entry because of which this node has left Raft.
    pub unreadable: Option<u64>,
}

impl RaftStatus {
    fn new(metrics: &Metrics, watch: &StatusWatch) -> Self {
        let index = |id: &Option<crate::types::LogId>| id.map(|id| id.index);
        let unreadable = *watch.unreadable.borrow();
        let leaderless = watch.leaderless.borrow().clone();
        let mut members = members(metrics, watch.lease);
        if let Some(leaderless) = &leaderless {
            leaderless.correct(&mut members);
        }
        let unwritten_snapshot = watch
            .transfer_failures
            .unwritten()
            .filter(|unwritten| metrics.state.is_leader() && members.iter().any(|it| it.id == unwritten.follower));
        Self {
            id: node_id(metrics.id),
            role: metrics.state.into(),
            leader: metrics.current_leader.filter(|_| unreadable.is_none()).map(node_id),
            leaderless,
            term: metrics.current_term,
            last_index: metrics.last_log_index,
            committed_index: index(&metrics.local_committed),
            applied_index: *watch.applied.borrow(),
            snapshot_index: index(&metrics.snapshot),
            purged_index: index(&metrics.purged),
            quorum_silent_for: metrics.last_quorum_acked.map(|acked| acked.elapsed()),
            members,
            snapshot_refusal: watch.transfer_failures.refusal(index(&metrics.last_applied)),
            unwritten_snapshot,
            proposals_pending: watch.submitter.pending(),
            fatal: fatal(metrics),
            unreadable,
        }
    }
}

/// Returns the failure that stopped the core, if there was one.
pub(crate) fn fatal(metrics: &Metrics) -> Option<String> {
    match &metrics.running_state {
        Ok(()) | Err(openraft::errors::Fatal::Stopped) => None,
        Err(fatal) => Some(fatal.to_string()),
    }
}

/// A handle with which a caller can wait for changes of a node's status.
#[derive(Clone)]
pub struct StatusWatch {
    pub(crate) metrics: WatchReceiverOf<Types, Metrics>,
    pub(crate) applied: watch::Receiver<Option<u64>>,
    pub(crate) unreadable: watch::Receiver<Option<u64>>,
    pub(crate) lease: Duration,
    pub(crate) submitter: crate::submit::Submitter,
    pub(crate) leaderless: watch::Receiver<Option<Leaderless>>,
    pub(crate) transfer_failures: TransferFailures,
}

impl StatusWatch {
    /// Returns the current status.
    pub fn get(&self) -> RaftStatus {
        RaftStatus::new(&self.metrics.borrow_watched(), self)
    }

    /// Waits until `condition` is true for the status, and returns that status. Returns `None` if the node stops first.
    pub async fn wait_for(&mut self, mut condition: impl FnMut(&RaftStatus) -> bool) -> Option<RaftStatus> {
        loop {
            // This marks the current value as read, so only the next change wakes this task.
            self.metrics.borrow_and_update();
            let status = self.get();
            if condition(&status) {
                return Some(status);
            }
            if status.role == RaftRole::Stopped || self.metrics.changed().await.is_err() {
                return None;
            }
        }
    }
}

/// The state of a cluster without a leader, as one node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leaderless {
    /// The time when a leader last answered this node, in Unix milliseconds. If no leader has answered, the time when
    /// this node started.
    pub since_ms: u64,
    /// The voters that answer this node, including this node if it is a voter.
    pub answering: BTreeSet<NodeId>,
    /// The voters that do not answer this node.
    pub silent: BTreeSet<NodeId>,
    /// Whether the voters do not follow this node any more, because it was removed. They may well have a leader.
    pub is_removed: bool,
    /// The same time as `since_ms`, on the monotonic clock.
    pub(crate) lost_at: Instant,
}

impl Leaderless {
    /// Describes a cluster that has just lost its leader.
    pub fn new(since_ms: u64, answering: BTreeSet<NodeId>, silent: BTreeSet<NodeId>) -> Self {
        Self { since_ms, answering, silent, is_removed: false, lost_at: Instant::now() }
    }

    /// Replaces the member states from Raft, which are out of date because the last leader reported them.
    pub(crate) fn correct(&self, members: &mut [RaftMember]) {
        for member in members {
            member.state =
                if self.silent.contains(&member.id) { RaftMemberState::Silent } else { RaftMemberState::Unknown };
        }
    }

    /// Returns how long there has been no leader.
    pub fn lasted(&self) -> Duration {
        self.lost_at.elapsed()
    }

    /// Returns how long a read waits for a leader: `deadline` minus the time that the cluster has been without a
    /// leader, but at least `READ_TIMEOUT_MIN`.
    pub(crate) fn read_timeout(&self, deadline: Duration) -> Duration {
        let left = deadline.saturating_sub(self.lasted());
        left.max(READ_TIMEOUT_MIN).min(deadline)
    }
}
