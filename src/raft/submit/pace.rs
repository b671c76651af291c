//! Limits the rate at which a leader proposes commands to the rate at which a majority applies them.
//!
//! Raft commits an entry once a majority has it on disk, even if they have not applied it. Other nodes may apply
//! entries more slowly than the leader, because they must verify signatures that the leader has already verified.
//! Without a limit, these nodes would be minutes behind after a long load, and so would their readers and the
//! committee.

use std::future::{pending, ready};
use std::time::Duration;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::sync::watch;
use tokio::time::timeout;

use crate::leader_access::LeaderAccess;
use crate::types::{RawId, node_id};
use crate::wire::{self, APPLIED, AwaitApplied};

/// The maximum number of proposed bytes that a majority is not known to have applied.
const WINDOW_BYTES: usize = 1 << 20;
/// The leader asks the other nodes whenever it has proposed this many bytes. If it asked less often, submitters would
/// alternate between long waits and no waits.
const STEP_BYTES: usize = WINDOW_BYTES / 16;

/// How long a leader waits until a majority has applied an index. A slower majority delays the leader, but does not
/// stop it.
pub(crate) const MAJORITY_TIMEOUT: Duration = Duration::from_secs(5);

/// Decides when a leader may propose.
pub(super) struct ProposalLimiter {
    leader_access: LeaderAccess,
    /// The last index that this node has applied.
    applied: watch::Receiver<Option<u64>>,
    /// The number of proposed bytes that a majority is not known to have applied.
    unapplied: usize,
    /// The part of `unapplied` that was proposed since the leader last asked the other nodes.
    unqueried: usize,
    /// The queries in progress. A query ends once a majority has applied the index that this node had applied when the
    /// query began. It returns the number of bytes to subtract from `unapplied`.
    queries: FuturesUnordered<BoxFuture<'static, usize>>,
}

impl ProposalLimiter {
    pub(super) fn new(leader_access: LeaderAccess, applied: watch::Receiver<Option<u64>>) -> Self {
        Self { leader_access, applied, unapplied: 0, unqueried: 0, queries: FuturesUnordered::new() }
    }

    pub(super) const fn may_propose(&self) -> bool {
        self.unapplied < WINDOW_BYTES
    }

    /// Records that this node, as the leader, proposes this many bytes.
    pub(super) fn propose(&mut self, bytes: usize) {
        self.unapplied = self.unapplied.saturating_add(bytes);
        self.unqueried = self.unqueried.saturating_add(bytes);
        if self.unqueried < STEP_BYTES {
            return;
        }
        let bytes = std::mem::take(&mut self.unqueried);
        let (leader_access, index) = (self.leader_access.clone(), *self.applied.borrow());
        self.queries.push(Box::pin(async move {
            if let Some(index) = index {
                majority(leader_access, index).await;
            }
            bytes
        }));
    }

    /// Waits for the end of one query, if one is in progress.
    pub(super) async fn caught_up(&mut self) {
        match self.queries.next().await {
            Some(applied) => self.unapplied = self.unapplied.saturating_sub(applied),
            None => pending().await,
        }
    }
}

/// Waits until a majority of the members has applied this index, which this node has already applied.
async fn majority(leader_access: LeaderAccess, index: u64) {
    let members: Vec<RawId> = {
        let metrics = leader_access.core.metrics();
        let metrics = metrics.borrow_watched();
        let members = metrics.membership_config.membership().nodes();
        members.map(|(id, _)| *id).collect()
    };
    let request = wire::encode(&AwaitApplied::V1 { index });
    let others = members.iter().filter(|member| **member != leader_access.id);
    let answers: FuturesUnordered<_> = others
        .map(|member| {
            let request = request.clone();
            leader_access.peers.call(node_id(*member), APPLIED, request, MAJORITY_TIMEOUT)
        })
        .collect();
    let caught_up = answers.filter(|answer| ready(answer.is_ok())).take(members.len() / 2);
    // After the timeout, the leader continues even without a majority.
    timeout(MAJORITY_TIMEOUT, caught_up.count()).await.ok();
}
