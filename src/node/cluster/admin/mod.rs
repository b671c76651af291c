//! Operators' commands that change leadership, membership or the cluster's level.
//!
//! Any node takes a command and forwards it to the leader, over the connections between nodes. A command with an
//! unknown outcome is not retried: the operator checks the list of members and decides whether to repeat the command.

mod error;
mod protocol;

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::cluster::NodeNumber;
use aegis_api::{ChangeError, ClusterOperator, Credential};
use aegis_ledger::{LearnerRecord, MemberChange, codec};
use aegis_peers::{NodeId, Peer, PeerError, PeerRefusal, Peers, RefusalCode};
use aegis_raft::RaftNode;
use bytes::Bytes;

use self::error::AdminError;
pub use self::protocol::ADMIN_COMMAND;
pub(crate) use self::protocol::{AdminCommand, AdminOutcome};
use self::protocol::{AdminRequest, AdminResponse, CHANGE_DEADLINE, encode};
use super::autopilot::Autopilot;
use super::level::Levels;
use super::member_records::member_entry;
use super::reports::PeerReports;
use crate::admission::AdmissionControl;
use crate::observe::targets;

/// Extra time, beyond a command's own deadline, before the forwarding node gives up.
const FORWARD_SLACK: Duration = Duration::from_secs(2);

/// Accepts operators' commands on this node.
pub(crate) struct Admin {
    pub(super) raft: Arc<RaftNode>,
    pub(super) peers: Peers,
    pub(super) admission: Arc<AdmissionControl>,
    pub(super) reports: Arc<PeerReports>,
    pub(super) levels: Arc<Levels>,
    pub(super) autopilot: Arc<Autopilot>,
}

impl Admin {
    /// Carries out a command if this node leads; otherwise forwards it to the leader.
    pub(crate) async fn submit(&self, token: Credential, command: AdminCommand) -> Result<AdminOutcome, ChangeError> {
        let no_leader = ChangeError::NoLeader { retry_after: Duration::from_secs(1) };
        let raft = &self.raft;
        let Some(leader) = raft.status().leader else {
            return Err(no_leader);
        };
        if leader == raft.id() {
            return self.carry_out(Some(&token), command).await.map_err(Into::into);
        }
        match self.forward(leader, &token, command.clone()).await {
            // The command may close the connection to the leader before the leader can answer.
            Err(ChangeError::Failed { .. }) if command.changes(leader) => self.wait_until_visible(&command).await,
            outcome => outcome?.map_err(Into::into),
        }
    }

    /// Waits until this node's list of members shows that a command was carried out.
    async fn wait_until_visible(&self, command: &AdminCommand) -> Result<AdminOutcome, ChangeError> {
        let mut watch = self.raft.watch();
        let changed = watch.wait_for(|status| command.is_visible_in(&status.members));
        match tokio::time::timeout(CHANGE_DEADLINE, changed).await {
            Ok(Some(_)) => Ok(AdminOutcome::Changed),
            Ok(None) => Err(ChangeError::Stopping),
            Err(_) => Err(ChangeError::TimedOut { deadline: CHANGE_DEADLINE }),
        }
    }

    async fn forward(
        &self,
        leader: NodeId,
        token: &str,
        command: AdminCommand,
    ) -> Result<Result<AdminOutcome, AdminError>, ChangeError> {
        let deadline = command.deadline().saturating_add(FORWARD_SLACK);
        let shows_token = !command.only_reads() && self.reports.votes(leader);
        let request = encode(&if shows_token { AdminRequest::V2(command, token) } else { AdminRequest::V1(command) });
        let response =
            self.peers.call(leader, ADMIN_COMMAND, request, deadline).await.map_err(|error| match error {
                error if error.is_without_effect() => ChangeError::Unreachable { node: NodeNumber(leader.get()) },
                PeerError::TimedOut { .. } => ChangeError::TimedOut { deadline },
                error => ChangeError::Failed { reason: error.to_string() },
            })?;
        let AdminResponse::V1(outcome) = codec::decode(&response, "answer to a command")
            .map_err(|error| ChangeError::Failed { reason: error.to_string() })?;
        Ok(outcome)
    }

    /// Carries out a command that another node has forwarded.
    pub(crate) async fn answer(self: Arc<Self>, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let request = postcard::from_bytes(&body);
        let (command, token) = match request.map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))? {
            AdminRequest::V1(command) => (command, None),
            AdminRequest::V2(command, token) => (command, Some(token)),
        };
        // Every request for the status asks the leader for the members.
        if !matches!(command, AdminCommand::Members) {
            tracing::info!(target: targets::ADMIN, from = from.node_id.get(), order = ?command, "command from a peer");
        }
        Ok(encode(&AdminResponse::V1(self.carry_out(token, command).await)))
    }

    async fn caller(&self, token: Option<&str>, command: &AdminCommand) -> Result<ClusterOperator, AdminError> {
        if command.only_reads() {
            return Ok(ClusterOperator::SYSTEM);
        }
        if let Some(operator) = token.and_then(|it| self.admission.operator(it)) {
            return Ok(operator);
        }
        // A new leader may not have applied the token yet.
        self.raft.read_barrier().await.map_err(|_| AdminError::NotLeader)?;
        match token {
            Some(token) => self.admission.operator(token).ok_or(AdminError::Unauthorized),
            // An honest sender has yet to learn of this node's promotion. Its caller tries again.
            None => Err(AdminError::NotLeader),
        }
    }

    async fn carry_out(&self, token: Option<&str>, command: AdminCommand) -> Result<AdminOutcome, AdminError> {
        let Self { raft, reports, levels, autopilot, .. } = self;
        let deadline = command.deadline();
        let change = async {
            let by = self.caller(token, &command).await?;
            let record = |id, change| Some(member_entry(&by, NodeId::new(id)?, change));
            match command {
                AdminCommand::Transfer { to, .. } => {
                    // The last regular answer may be from before the disk became full.
                    reports.ask_again(node_id(to)?).await;
                    if reports.lacks_space(node_id(to)?) {
                        return Err(AdminError::LacksSpace(to));
                    }
                    raft.transfer_leader(node_id(to)?, deadline).await?;
                    let status = raft.status();
                    Ok(AdminOutcome::Leads { leader: to, term: status.term })
                }
                AdminCommand::AddLearner { id, node } => {
                    raft.add_learner(node_id(id)?, node, record(id, MemberChange::Add { role: None })).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Hold { holds } => {
                    reports.hold(holds).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Trust { id, member } => {
                    reports.trust(node_id(id)?, node_id(member)?).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::AddWithRole { id, node, is_standby } => {
                    let role = Some(LearnerRecord { is_standby });
                    raft.add_learner(node_id(id)?, node, record(id, MemberChange::Add { role })).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Promote { id } => {
                    raft.promote(node_id(id)?, record(id, MemberChange::Promote)).await?;
                    Ok(AdminOutcome::Changed)
                }
                AdminCommand::Remove { id } => {
                    raft.remove(node_id(id)?, record(id, MemberChange::Remove)).await?;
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
                AdminCommand::Relocate { id, peer_addr, api_addr } => {
                    let change = MemberChange::Move { peer_address: peer_addr.clone(), api_address: api_addr.clone() };
                    raft.relocate(node_id(id)?, peer_addr, api_addr, record(id, change)).await?;
                    Ok(AdminOutcome::Changed)
                }
            }
        };
        let after_ms = u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX);
        // A leadership transfer has its own deadline, and a more helpful error. So this timeout ends a
        // little later.
        let limit = deadline.saturating_add(FORWARD_SLACK / 2);
        tokio::time::timeout(limit, change).await.unwrap_or(Err(AdminError::TimedOut { after_ms }))
    }
}

fn node_id(id: u64) -> Result<NodeId, AdminError> {
    NodeId::new(id).ok_or_else(|| AdminError::Invalid("node ids start at 1".to_owned()))
}
