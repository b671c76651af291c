//! Transfers leadership to another node, and waits until that node leads.
//!
//! The target is [checked](crate::leadership::succession) first: it must be another voter that may lead, has answered recently, has
//! nearly the whole log and has a correct clock. A transfer succeeds only when the target leads. Submissions and reads
//! that arrive during the transfer are held and retried.

use std::time::Duration;

use aegis_peers::NodeId;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::time::{Instant, timeout_at};

use crate::leadership::transfer_error::TransferError;
use crate::members::{matched, silence};
use crate::node::RaftNode;
use crate::types::{Metrics, node_id};

const LOG_TARGET: &str = "aegis_raft::transfer";

/// The result of a graceful stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StopResult {
    /// The new leader, if this node was the leader and transferred leadership.
    pub handed_to: Option<NodeId>,
    /// The number of submitted commands that had no result when the node stopped.
    pub unanswered: usize,
}

impl RaftNode {
    /// Transfers leadership to `to`, and waits at most `deadline` until that node leads.
    pub async fn transfer_leader(&self, to: NodeId, deadline: Duration) -> Result<(), TransferError> {
        let metrics = self.metrics_after_first_answer(Some(to)).await;
        if metrics.current_leader == Some(to.get()) {
            return Ok(());
        }
        if metrics.current_leader != Some(metrics.id) {
            return Err(TransferError::NotLeader { leader: metrics.current_leader.map(node_id) });
        }
        self.succession.check(&metrics, to)?;

        let term = metrics.current_term;
        let mut leadership = self.leadership.clone();
        self.succession.transfer(term, to.get()).await.map_err(|_| TransferError::Stopping)?;
        let decided = leadership.wait_for(|now| now.term > term && now.leader.is_some());
        match timeout_at(Instant::now() + deadline, decided).await {
            Ok(Ok(now)) => match now.leader {
                Some(leader) if leader != to.get() => Err(TransferError::OtherLeads { to, leader: node_id(leader) }),
                _ => Ok(()),
            },
            Ok(Err(_)) => Err(TransferError::Stopping),
            Err(_) => Err(TransferError::TimedOut { to, after: deadline }),
        }
    }

    /// Returns the current metrics. A new leader knows nothing about the other voters until they answer it, so it first
    /// waits at most one election timeout for an answer of `voter`, or of any other voter.
    async fn metrics_after_first_answer(&self, voter: Option<NodeId>) -> Metrics {
        let is_informed = |metrics: &Metrics| {
            let voters = metrics.membership_config.membership().voter_ids();
            let mut awaited =
                voters.filter(|id| *id != metrics.id && voter.is_none_or(|voter| voter.get() == *id)).peekable();
            metrics.current_leader != Some(metrics.id)
                || awaited.peek().is_none()
                || awaited.any(|id| silence(metrics, id).is_some() && matched(metrics, id).is_some())
        };
        let wait = self.core.wait(Some(self.settings.election_timeout_max));
        wait.metrics(is_informed, "the first answer of a voter")
            .await
            .unwrap_or_else(|_| self.core.metrics().borrow_watched().clone())
    }

    /// If this node is the leader, transfers leadership to the voter that has the most log entries.
    pub async fn hand_over(&self, deadline: Duration) -> Result<Option<NodeId>, TransferError> {
        let metrics = self.metrics_after_first_answer(None).await;
        if metrics.current_leader != Some(metrics.id) {
            return Ok(None);
        }
        let successors = self.succession.successors(&metrics);
        let to = node_id(*successors.first().ok_or(TransferError::NoSuccessor)?);
        match self.transfer_leader(to, deadline).await {
            // Any other node may become the leader here, not only the chosen target.
            Err(TransferError::OtherLeads { leader, .. }) if leader.get() != metrics.id => Ok(Some(leader)),
            outcome => outcome.map(|()| Some(to)),
        }
    }

    /// Stops gracefully: transfers leadership, refuses new commands, waits for the results of the submitted ones, and
    /// stops the node. After `deadline`, it skips the steps that are not finished.
    pub async fn step_down_and_stop(&self, deadline: Duration) -> StopResult {
        let until = Instant::now() + deadline;
        let handed_to = self.hand_over(deadline).await.unwrap_or_else(|error| {
            tracing::warn!(target: LOG_TARGET, %error, "stopping without handing leadership over");
            None
        });
        self.submitter.refuse();
        let unanswered = match timeout_at(until, self.submitter.drained()).await {
            Ok(()) => 0,
            Err(_) => self.submitter.pending(),
        };
        self.shutdown().await;
        StopResult { handed_to, unanswered }
    }
}
