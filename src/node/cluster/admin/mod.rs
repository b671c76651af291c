//! Operators' commands that change leadership, membership or the cluster's level.
//!
//! Any node takes a command and forwards it to the leader, over the connections between nodes. A command with an
//! unknown outcome is not retried: the operator checks the list of members and decides whether to repeat the command.

mod error;
mod protocol;

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::cluster::NodeNumber;
use aegis_api::ChangeError;
use aegis_ledger::codec;
use aegis_peers::{NodeId, Peer, PeerError, PeerRefusal, Peers, RefusalCode};
use aegis_raft::RaftNode;
use bytes::Bytes;

use self::error::AdminError;
pub use self::protocol::ADMIN_COMMAND;
pub(crate) use self::protocol::{AdminCommand, AdminOutcome};
use self::protocol::{AdminRequest, AdminResponse, CHANGE_DEADLINE, encode};
use super::autopilot::Autopilot;
use super::level::Levels;
use super::reports::PeerReports;
use crate::observe::targets;

/// Extra time, beyond a command's own deadline, before the forwarding node gives up.
const FORWARD_SLACK: Duration = Duration::from_secs(2);

/// Accepts operators' commands on this node.
pub(crate) struct Admin {
    pub(super) raft: Arc<RaftNode>,
    pub(super) peers: Peers,
    pub(super) reports: Arc<PeerReports>,
    pub(super) levels: Arc<Levels>,
    pub(super) autopilot: Arc<Autopilot>,
}

impl Admin {
    /// Carries out a command if this node leads; otherwise forwards it to the leader.
    pub(crate) async fn submit(&self, command: AdminCommand) -> Result<AdminOutcome, ChangeError> {
        let no_leader = ChangeError::NoLeader {
            retry_after: Duration::from_secs(1),
        };
        let raft = &self.raft;
        let Some(leader) = raft.status().leader else {
            return Err(no_leader);
        };
        if leader == raft.id() {
            return self.carry_out(command).await.map_err(Into::into);
        }
        match self.forward(leader, command.clone()).await {
            // The command may close the connection to the leader before the leader can answer.
            Err(ChangeError::Failed { .. }) if command.changes(leader) => {
                self.wait_until_visible(&command).await
            }
            outcome => outcome?.map_err(Into::into),
        }
    }

    /// Waits until this node's list of members shows that a command was carried out.
    async fn wait_until_visible(
        &self,
        command: &AdminCommand,
    ) -> Result<AdminOutcome, ChangeError> {
        let mut watch = self.raft.watch();
        let changed = watch.wait_for(|status| command.is_visible_in(&status.members));
        match tokio::time::timeout(CHANGE_DEADLINE, changed).await {
            Ok(Some(_)) => Ok(AdminOutcome::Changed),
            Ok(None) => Err(ChangeError::Stopping),
            Err(_) => Err(ChangeError::TimedOut {
                deadline: CHANGE_DEADLINE,
            }),
        }
    }

    async fn forward(
        &self,
        leader: NodeId,
        command: AdminCommand,
    ) -> Result<Result<AdminOutcome, AdminError>, ChangeError> {
        let deadline = command.deadline().saturating_add(FORWARD_SLACK);
        let request = encode(&AdminRequest::V1(command));
        let response = self
            .peers
            .call(leader, ADMIN_COMMAND, request, deadline)
            .await
            .map_err(|error| match error {
                error if error.is_without_effect() => ChangeError::Unreachable {
                    node: NodeNumber(leader.get()),
                },
                PeerError::TimedOut { .. } => ChangeError::TimedOut { deadline },
                error => ChangeError::Failed {
                    reason: error.to_string(),
                },
            })?;
        let AdminResponse::V1(outcome) =
            codec::decode(&response, "answer to a command").map_err(|error| {
                ChangeError::Failed {
                    reason: error.to_string(),
                }
            })?;
        Ok(outcome)
    }

    /// Carries out a command that another node has forwarded.
    pub(crate) async fn answer(
        self: Arc<Self>,
        from: Peer,
        body: Bytes,
    ) -> Result<Bytes, PeerRefusal> {
        let AdminRequest::V1(command) = codec::decode(&body, "command")
            .map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
        tracing::info!(
            target: targets::ADMIN, from = from.node_id.get(), order = ?command,
            "command from a peer"
        );
        Ok(encode(&AdminResponse::V1(self.carry_out(command).await)))
    }

    async fn carry_out(&self, command: AdminCommand) -> Result<AdminOutcome, AdminError> {
        let Self {
            raft,
            reports,
            levels,
            autopilot,
            ..
        } = self;
        let deadline = command.deadline();
        let change = async {
            match command {
                AdminCommand::Transfer { to, .. } => {
                    // The last regular answer may be from before the disk became full.
                    reports.ask_again(node_id(to)?).await;
                    if reports.lacks_space(node_id(to)?) {
                        return Err(AdminError::LacksSpace(to));
                    }
                    raft.transfer_leader(node_id(to)?, deadline).await?;
                    let status = raft.status();
                    Ok(AdminOutcome::Leads {
                        leader: to,
                        term: status.term,
                    })
                }
                AdminCommand::AddLearner { id, node } => {
                    raft.add_learner(node_id(id)?, node).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Promote { id } => {
                    raft.promote(node_id(id)?).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Remove { id } => {
                    raft.remove(node_id(id)?).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Autopilot => {
                    let status = serde_json::to_string(&autopilot.status());
                    let failed = |error: serde_json::Error| AdminError::Failed(error.to_string());
                    Ok(AdminOutcome::Autopilot(status.map_err(failed)?))
                }
                AdminCommand::Members => Ok(AdminOutcome::Members(raft.members())),
                AdminCommand::RaiseLevel { without } => {
                    levels.raise(&without).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Relocate {
                    id,
                    peer_addr,
                    api_addr,
                } => {
                    raft.relocate(node_id(id)?, peer_addr, api_addr).await?;
                    Ok(AdminOutcome::Changed)
                }
            }
        };
        let after_ms = u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX);
        // A leadership transfer has its own deadline, and a more helpful error. So this timeout ends a
        // little later.
        let limit = deadline.saturating_add(FORWARD_SLACK / 2);
        tokio::time::timeout(limit, change)
            .await
            .unwrap_or(Err(AdminError::TimedOut { after_ms }))
    }
}

fn node_id(id: u64) -> Result<NodeId, AdminError> {
    NodeId::new(id).ok_or_else(|| AdminError::Invalid("node ids start at 1".to_owned()))
}
