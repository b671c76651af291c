//! Chooses the node that a snapshot comes from, and checks that the snapshot is up to date.
//!
//! A linearizable read returns a log index that includes every acknowledged write. A snapshot is fresh if it has reached
//! this index. The command compares the two itself, because a load balancer may pass the two requests to different
//! nodes.

use std::time::Duration;

use aegis_answers::node::ClusterStatus;
use aegis_client::{Answer, AnswerStream, Client, ClientError};
use futures::future::join_all;
use tokio::time::Instant;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

/// The HTTP status of a node that is busy with another snapshot.
const BUSY: u16 = 429;
/// The longest wait for a node that is busy with another snapshot.
const BUSY_WITHIN: Duration = Duration::from_secs(600);
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// The node that a snapshot comes from.
pub(super) struct SnapshotSource {
    node: Client,
    pub(super) endpoint: String,
    /// Whether no leader has confirmed the node's state.
    pub(super) is_stale: bool,
    pub(super) status: ClusterStatus,
    /// The log index that the snapshot must have reached.
    pub(super) index_min: u64,
}

impl SnapshotSource {
    /// Chooses a node that is up to date. If there is none, it chooses the node with the newest state, but only if
    /// the user allows it or has named only one endpoint.
    pub(super) async fn choose(context: &Context<'_>, client: &Client, allows_stale: bool) -> Result<Self, Failure> {
        let patience = Duration::from_secs(context.global.timeout);
        let unconfirmed = match client.linearizable_status().await {
            Ok(status) => return Self::new(client.only(&status.raw.endpoint, patience)?, &status),
            Err(error) if error.is_unanswered() => error,
            Err(error) => return Err(error.into()),
        };
        if !allows_stale && client.endpoints().count() > 1 {
            return Err(Failure::from(unconfirmed).advise(
                "nothing was saved, because no node is known to have all writes; if the cluster has lost its \
                 majority for good, save what is left with --stale",
            ));
        }
        let survivors = client.endpoints().map(|endpoint| async move {
            let node = client.only(endpoint, patience)?;
            let status = node.reading_stale().status().await?;
            Ok::<_, Failure>(Self { is_stale: true, ..Self::new(node, &status)? })
        });
        let survivors = join_all(survivors).await.into_iter().flatten();
        survivors.max_by_key(|survivor| (survivor.status.incarnation, survivor.index_min)).ok_or_else(|| {
            Failure::from(unconfirmed)
                .advise("nothing was saved; without a leader, a node accepts only the administrator's token")
        })
    }

    fn new(node: Client, status: &Answer<ClusterStatus>) -> Result<Self, Failure> {
        Ok(Self {
            node,
            endpoint: status.raw.endpoint.clone(),
            is_stale: false,
            status: status.value.clone(),
            index_min: known_index(status.raw.index, &status.raw.endpoint)?,
        })
    }

    /// Requests the snapshot, and returns it with its log index. Asks again while the node is busy with another one, or
    /// has not caught up.
    pub(super) async fn request(&self, context: &mut Context<'_>) -> Result<(AnswerStream, u64), Failure> {
        let (began, mut is_told) = (Instant::now(), false);
        let timeout = Duration::from_secs(context.global.timeout);
        loop {
            let (reason, patience) = match self.node.snapshot(self.is_stale).await {
                Ok(stream) => match known_index(stream.index(), &self.endpoint)? {
                    index if index >= self.index_min => return Ok((stream, index)),
                    index => {
                        let behind = format!(
                            "its snapshot ends at index {index}, but the cluster has reached {}",
                            self.index_min
                        );
                        (behind, timeout)
                    }
                },
                Err(ClientError::Unserved { problem, .. }) => match problem.status {
                    BUSY => (problem.to_string(), BUSY_WITHIN),
                    _ => (problem.to_string(), timeout),
                },
                Err(error) => return Err(error.into()),
            };
            let endpoint = &self.endpoint;
            if began.elapsed() >= patience {
                let message = format!("{endpoint}: {reason}; nothing was saved");
                return Err(Failure::say(Exit::Unreachable, message));
            }
            if !is_told {
                let waiting = format!("waiting for {endpoint}: {reason}");
                context.console.note(waiting);
                is_told = true;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    pub(super) async fn request_drafts(&self) -> Result<AnswerStream, ClientError> {
        self.node.drafts_backup().await
    }

    pub(super) async fn request_deletions(&self) -> Result<AnswerStream, ClientError> {
        self.node.draft_deletions().await
    }
}

fn known_index(index: Option<u64>, endpoint: &str) -> Result<u64, ClientError> {
    index.ok_or_else(|| ClientError::Answer {
        endpoint: endpoint.to_owned(),
        reason: "it has no header Aegis-Index, which shows how new the state is".to_owned(),
    })
}
