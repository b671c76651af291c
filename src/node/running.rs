//! A running node, and the order in which its parts stop.
//!
//! A graceful stop hands leadership over while the node still serves clients, then finishes open requests, and at last
//! stops Raft and closes the disk. If Raft, the disk or a task fails, the process ends instead.

use std::sync::Arc;
use std::time::Duration;

use aegis_config::Config;
use aegis_raft::RaftNode;
use aegis_storage::Store;
use anyhow::{Result, anyhow, bail};

use super::renewal::Renewal;
use super::seat::NodeSeats;
use super::servers::{ClientServers, PeerListener};
use super::succession::Successions;
use super::tasks::BackgroundTasks;
use crate::observe::targets;

/// How long a stopping leader waits for its successor. A transfer usually takes a small part of this time. If the
/// successor is stopping as well, waiting longer does not help.
const HAND_OVER_DEADLINE: Duration = Duration::from_secs(2);
/// How long a stopping node may take to answer pending writes.
const STOP_DEADLINE: Duration = Duration::from_secs(10);
/// The time for the steps of a stop that have no deadline of their own, such as closing the disk.
const CLOSING_TIME: Duration = Duration::from_secs(5);

/// A stop that takes longer than this hangs.
pub(super) fn stop_limit(config: &Config) -> Duration {
    let requests = Duration::from_millis(config.api.linger_ms + config.api.drain_timeout_ms);
    HAND_OVER_DEADLINE + requests + STOP_DEADLINE + CLOSING_TIME
}

pub struct Node {
    pub(super) raft: Arc<RaftNode>,
    pub(super) store: Store,
    pub(super) seats: NodeSeats,
    pub(super) client_servers: ClientServers,
    pub(super) peer_listener: PeerListener,
    pub(super) tasks: BackgroundTasks,
    pub(super) renewal: Renewal,
    pub(super) successions: Arc<Successions>,
}

impl Node {
    pub fn raft(&self) -> &RaftNode {
        &self.raft
    }

    /// Completes when a part ends that never should. The process must then exit with the error.
    pub async fn failed(&mut self) -> anyhow::Error {
        let stopped = |listener| anyhow!("the {listener} listener stopped unexpectedly");
        tokio::select! {
            error = self.successions.ended() => error,
            reason = self.raft.failed() => anyhow!("Raft failed: {reason}"),
            error = self.seats.failed() => error,
            error = self.tasks.failed() => anyhow!("a task of the node failed: {error}"),
            listener = self.client_servers.ended() => stopped(listener),
            () = self.peer_listener.ended() => stopped("peers"),
        }
    }

    /// Stops gracefully: hands leadership over first, so no request fails.
    pub async fn stop(self) -> Result<()> {
        tracing::info!(target: targets::NODE, "stopping");
        hand_over(&self.raft).await;
        self.client_servers.stop().await?;
        if let Some(path) = self.store.lost_file() {
            self.store.stop_writing();
            bail!("{} is lost, so the last writes were not stored", path.display());
        }
        self.tasks.stop().await?;
        self.seats.stop().await?;
        stop_raft(&self.raft).await;
        self.peer_listener.stop().await?;
        tracing::info!(target: targets::NODE, "stopped");
        Ok(())
    }
}

async fn hand_over(raft: &RaftNode) {
    match raft.hand_over(HAND_OVER_DEADLINE).await {
        Ok(Some(to)) => {
            tracing::info!(target: targets::NODE, to = to.get(), "handed leadership over")
        }
        Ok(None) => {}
        Err(error) => {
            tracing::warn!(
                target: targets::NODE, %error,
                "could not hand leadership over; the other voters will elect a leader"
            )
        }
    }
}

async fn stop_raft(raft: &RaftNode) {
    let stopped = raft.step_down_and_stop(STOP_DEADLINE).await;
    if stopped.unanswered > 0 {
        tracing::warn!(
            target: targets::NODE,
            unanswered = stopped.unanswered,
            "stopped before some writes were answered"
        );
    }
}
