//! One attempt to get a batch of submitted commands into the log. This node proposes the batch itself if it leads, and
//! forwards it to the leader if not.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::StreamExt;
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::errors::ClientWriteError;
use openraft::raft::WriteOption;
use tokio::time::{Instant, timeout_at};

use super::{Submission, SubmitOutcome};
use crate::admission::Decline;
use crate::clock::check::ClockOffsets;
use crate::leader_access::LeaderAccess;
use crate::machine::{Committed, Position};
use crate::members::other_voters;
use crate::record;
use crate::types::{RawId, node_id};
use crate::wire::{self, Blob, FORWARD, Forward, ForwardAnswer};

/// Submissions that are proposed together.
pub(super) struct Batch {
    pub(super) submissions: Vec<Submission>,
    /// The earliest deadline of the submissions.
    pub(super) deadline: Instant,
}

/// A batch after an attempt.
pub(super) struct AttemptedBatch {
    pub(super) submissions: Vec<Submission>,
    /// The outcome of each command that had no final outcome before, in order.
    pub(super) outcomes: Vec<SubmitOutcome>,
}

impl Batch {
    /// The total size of the payloads.
    pub(super) fn bytes(&self) -> usize {
        self.payloads().map(Bytes::len).sum()
    }

    fn payloads(&self) -> impl Iterator<Item = &Bytes> {
        self.submissions.iter().flat_map(|submission| submission.open.iter().map(|(_, payload)| payload))
    }

    /// Proposes the batch if `leader` is this node, and forwards it to `leader` if not.
    pub(super) async fn attempt(
        self,
        leader: RawId,
        leader_access: LeaderAccess,
        offsets: Arc<ClockOffsets>,
        clock_tolerance: Duration,
    ) -> AttemptedBatch {
        let outcomes = if leader == leader_access.id {
            let voters = other_voters(&leader_access.core.metrics().borrow_watched());
            match offsets.stamp(&voters, clock_tolerance) {
                Some(stamp_ms) => self.propose(&leader_access, stamp_ms).await,
                None => vec![SubmitOutcome::NotWritten; self.payloads().count()],
            }
        } else {
            self.forward(leader, &leader_access).await
        };
        AttemptedBatch { submissions: self.submissions, outcomes }
    }

    async fn propose(&self, leader_access: &LeaderAccess, stamp_ms: u64) -> Vec<SubmitOutcome> {
        let commands: Vec<_> = self.payloads().map(|payload| record::command(stamp_ms, payload)).collect();
        let count = commands.len();
        let mut outcomes = Vec::with_capacity(count);
        let mut results = match leader_access.core.client_write_many(commands, WriteOption::default()).await {
            Ok(results) => results,
            // The core has stopped, and has accepted none of the commands.
            Err(_) => return vec![SubmitOutcome::NotWritten; count],
        };
        while outcomes.len() < count {
            match timeout_at(self.deadline, results.next()).await {
                Ok(Some(Ok(Ok(written)))) => outcomes.push(SubmitOutcome::Applied(Committed {
                    position: Position { index: written.log_id.index, term: written.log_id.leader_id.term },
                    answer: written.response,
                })),
                Ok(Some(Ok(Err(ClientWriteError::ForwardToLeader(_))))) => outcomes.push(SubmitOutcome::NotWritten),
                // The entry was discarded from this node's log, but another node may still have it.
                Ok(Some(Ok(Err(_)))) => outcomes.push(SubmitOutcome::Unknown),
                // The core has stopped or the deadline has passed, so the remaining outcomes are unknown.
                Ok(Some(Err(_)) | None) | Err(_) => outcomes.resize(count, SubmitOutcome::Unknown),
            }
        }
        outcomes
    }

    fn message(&self, shows_credentials: bool) -> Forward<'_> {
        if !shows_credentials {
            return Forward::V1 { payloads: self.payloads().map(|payload| Blob(payload)).collect() };
        }
        let commands = self.submissions.iter().flat_map(|submission| {
            let open = submission.open.iter();
            open.map(|(_, payload)| (Blob(payload), Blob(&submission.credential)))
        });
        Forward::V2 { commands: commands.collect() }
    }

    /// Forwards the batch to the leader. If another node becomes the leader in the meantime, the old leader has a short
    /// time to answer. After that time, the outcome is unknown.
    async fn forward(&self, leader: RawId, leader_access: &LeaderAccess) -> Vec<SubmitOutcome> {
        let count = self.payloads().count();
        let has_credentials = self.submissions.iter().any(|it| !it.credential.is_empty());
        let shows_credentials =
            has_credentials && other_voters(&leader_access.core.metrics().borrow_watched()).contains(&leader);
        let body = wire::encode_large(&self.message(shows_credentials), count, self.bytes());
        let mut leadership = leader_access.leadership.clone();
        let deposed = async {
            // If the channel is closed, this node is stopping. The call then ends with its own timeout or error.
            if leadership.wait_for(|now| now.leader.is_some_and(|now| now != leader)).await.is_err() {
                std::future::pending::<()>().await;
            }
            tokio::time::sleep(DEPOSED_GRACE).await;
        };
        let timeout = self.deadline.saturating_duration_since(Instant::now());
        let answer = tokio::select! {
            answer = leader_access.peers.call(node_id(leader), FORWARD, body, timeout) => answer,
            _ = tokio::time::timeout_at(self.deadline, deposed) => return vec![SubmitOutcome::Unknown; count],
        };
        match answer {
            Ok(answer) => read_outcomes(&answer, count, has_credentials && !shows_credentials),
            Err(error) if error.is_without_effect() => vec![SubmitOutcome::NotWritten; count],
            Err(error) => {
                tracing::debug!(leader, %error, "could not forward commands to the leader");
                vec![SubmitOutcome::Unknown; count]
            }
        }
    }
}

/// How long a replaced leader may take to answer. In this time it returns the results of the commands that it has
/// replicated. All other commands can safely be submitted again.
const DEPOSED_GRACE: Duration = Duration::from_millis(100);

fn read_outcomes(answer: &Bytes, count: usize, has_withheld: bool) -> Vec<SubmitOutcome> {
    let outcomes = match wire::decode::<ForwardAnswer<'_>>(answer) {
        Ok(ForwardAnswer::V1 { outcomes }) if outcomes.len() == count => outcomes,
        Ok(ForwardAnswer::V1 { outcomes }) => {
            tracing::warn!(
                expected = count,
                found = outcomes.len(),
                "the leader's answer has a wrong number of results"
            );
            return vec![SubmitOutcome::Unknown; count];
        }
        Err(error) => {
            tracing::warn!(%error, "cannot decode the leader's answer");
            return vec![SubmitOutcome::Unknown; count];
        }
    };
    let outcome = |outcome| match outcome {
        wire::WireOutcome::Applied { at, answer: blob } => SubmitOutcome::Applied(Committed {
            position: Position { index: at.index, term: at.term },
            answer: answer.slice_ref(blob.0),
        }),
        wire::WireOutcome::NotWritten => SubmitOutcome::NotWritten,
        wire::WireOutcome::Unknown => SubmitOutcome::Unknown,
        wire::WireOutcome::Declined(why) => match why.into() {
            // This node has yet to learn of the leader's promotion.
            Decline::Unauthorized if has_withheld => SubmitOutcome::NotWritten,
            why => SubmitOutcome::Declined(why),
        },
    };
    outcomes.into_iter().map(outcome).collect()
}
