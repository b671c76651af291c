//! Detects that the cluster has lost its leader, and finds out which voters still answer.
//!
//! Raft itself does not report this: a follower names its last leader until the next one is elected, even if too few
//! voters are running to elect one. So each node regularly asks its leader to confirm that a majority follows it. After
//! such checks have failed for a few seconds, the node asks each voter whether it still answers.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_peers::{FailureKind, NodeId, PeerError};
use futures::future::join_all;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use crate::apply::roster::Roster;
use crate::clock::Clock;
use crate::clock::check::ClockOffsets;
use crate::leader_access::LeaderAccess;
use crate::log::backlog::Backlog;
use crate::reads::ReadBarriers;
use crate::status::Leaderless;
use crate::types::node_id;
use crate::wire::{self, APPLIED, AwaitApplied};

const LOG_TARGET: &str = "aegis_raft::leaderless";

/// The pause between two leadership checks while there is a leader.
const CONFIRM_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after a failed leadership check. It is shorter, so the node soon notices a new leader.
const RETRY_INTERVAL: Duration = Duration::from_millis(250);
/// The cluster counts as leaderless after leadership checks have failed for this time. An election normally takes less
/// time.
const LOST_AFTER: Duration = Duration::from_secs(3);

/// A leader's word that nothing after an index was committed yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConfirmedCommit {
    pub index: u64,
    /// The time on this node's clock before it asked, in Unix milliseconds.
    pub at_ms: u64,
}

/// The background task that checks whether there is a leader.
pub(crate) struct LeaderCheck {
    /// The leader's lease. A check can take three round trips, so it waits for two leases.
    pub(crate) lease: Duration,
    pub(crate) leader_access: LeaderAccess,
    pub(crate) roster: Arc<Roster>,
    pub(crate) barriers: ReadBarriers,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) offsets: Arc<ClockOffsets>,
    pub(crate) clock_tolerance: Duration,
    /// Publishes whether the last check has reached a leader.
    pub(crate) confirmed: watch::Sender<bool>,
    /// Publishes nothing while this node's clock is ahead of most others.
    pub(crate) commit: watch::Sender<Option<ConfirmedCommit>>,
    /// Publishes the loss of the leader; `None` while there is one.
    pub(crate) leaderless: watch::Sender<Option<Leaderless>>,
    pub(crate) applied: watch::Receiver<Option<u64>>,
    pub(crate) backlog: watch::Sender<Backlog>,
}

impl LeaderCheck {
    /// Repeats the check until `stop` is cancelled.
    pub(crate) async fn run(self, stop: CancellationToken) {
        tokio::select! {
            () = stop.cancelled() => {}
            () = self.check_forever() => {}
        }
    }

    async fn check_forever(&self) {
        let (mut confirmed_at, mut confirmed_ms) = (Instant::now(), self.clock.now_ms());
        loop {
            let at_ms = self.clock.now_ms();
            let committed = self.barriers.leader_index(2 * self.lease).await;
            let is_led = committed.is_some();
            self.confirmed.send_if_modified(|known| std::mem::replace(known, is_led) != is_led);
            if let Some(committed) = committed {
                let applied = *self.applied.borrow();
                self.backlog.send_modify(|backlog| backlog.report(committed, applied, Instant::now()));
                let is_timed = !self.offsets.is_outvoted(at_ms, self.clock_tolerance);
                self.commit.send_replace(is_timed.then_some(ConfirmedCommit { index: committed, at_ms }));
                (confirmed_at, confirmed_ms) = (Instant::now(), self.clock.now_ms());
                self.publish(None);
                sleep(CONFIRM_INTERVAL).await;
                continue;
            }
            if confirmed_at.elapsed() >= LOST_AFTER {
                self.publish(Some(Leaderless { lost_at: confirmed_at, ..self.ask_voters(confirmed_ms).await }));
            }
            sleep(RETRY_INTERVAL).await;
        }
    }

    fn publish(&self, found: Option<Leaderless>) {
        self.leaderless.send_if_modified(|previous| {
            match (&*previous, &found) {
                (_, Some(found)) if found.is_removed => {
                    if !previous.as_ref().is_some_and(|it| it.is_removed) {
                        tracing::error!(target: LOG_TARGET, "this node was removed from the cluster");
                    }
                }
                (None, Some(found)) => {
                    tracing::error!(
                        target: LOG_TARGET,
                        answering = ?found.answering,
                        silent = ?found.silent,
                        "the cluster has no leader: a majority of the voters must be running and connected"
                    );
                }
                (Some(_), None) => tracing::info!(target: LOG_TARGET, "the cluster has a leader again"),
                _ => {}
            }
            let is_new = *previous != found;
            *previous = found;
            is_new
        });
    }

    async fn ask_voters(&self, since_ms: u64) -> Leaderless {
        let voters: Vec<NodeId> = {
            let metrics = self.leader_access.core.metrics();
            let metrics = metrics.borrow_watched();
            let voters = metrics.membership_config.membership().voter_ids();
            voters.map(node_id).collect()
        };
        let answers = join_all(voters.iter().map(|voter| self.ask(*voter))).await;
        let with = |wanted| {
            BTreeSet::from_iter(voters.iter().zip(&answers).filter(|(_, it)| **it == wanted).map(|(id, _)| *id))
        };
        let (answering, rejecting) = (with(VoterAnswer::Answers), with(VoterAnswer::Rejects));
        let own = self.leader_access.id;
        // A node may never get the entry that removes it. It then believes most of the voters that answer.
        let accepting = answering.iter().filter(|it| it.get() != own).count();
        let is_removed = self.roster.removed_members().contains(&own) || rejecting.len() > accepting;
        Leaderless { is_removed, ..Leaderless::new(since_ms, answering, &with(VoterAnswer::Silent) | &rejecting) }
    }

    /// Asks a voter to confirm that it has applied the first log entry.
    async fn ask(&self, voter: NodeId) -> VoterAnswer {
        if voter.get() == self.leader_access.id {
            return VoterAnswer::Answers;
        }
        let question = wire::encode(&AwaitApplied::V1 { index: 0 });
        match self.leader_access.peers.call(voter, APPLIED, question, self.lease).await {
            Err(error) if error.kind() == FailureKind::NotAdmitted => VoterAnswer::Rejects,
            // A voter that refuses the request is running too.
            Ok(_) | Err(PeerError::Refused { .. }) => VoterAnswer::Answers,
            Err(_) => VoterAnswer::Silent,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VoterAnswer {
    Answers,
    /// The voter says that this node is no member.
    Rejects,
    Silent,
}
