//! Implements the API's [`Backend`] with Raft and the node's storage.

mod backup;
mod committee;
mod health;
mod members;
mod reads;
mod retry;
mod writes;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::cluster::{
    AutopilotStatus, Leadership, LogLevel, Member, NewLearner, NodeAddresses, NodeLog, NodeNumber, NodeSettings,
    TablesComparison,
};
use aegis_answers::node::{Alarm, ClusterReadings, HealthPart, NodeRole};
use aegis_api::{
    AgentChanges, Backend, BackupReport, ChangeError, Consistency, Contradiction, Credential, LedgerView, LiveSnapshot,
    NodeStatus, ReadError, SeatStanding, SnapshotError, SnapshotStream, SubmitError,
};
use aegis_crypto::{SeatNo, Signatures};
use aegis_drafting::Drafting;
use aegis_ledger::{Answer, ArchiveError, Entry, Genesis, LedgerTime, Level, LogIndex, ReceivedBallot};
use aegis_peers::{Endpoint, NodeId, Peers, SuccessionExchange as _};
use aegis_raft::{Clock as _, MemberAddresses, RaftNode, SystemClock};
use aegis_storage::Store;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tokio::sync::watch;

use self::backup::Backups;
use self::members::MemberDirectory;
use self::retry::LEADER_RETRY;
pub(super) use self::writes::Writes;
use super::alarms::{NodeAlarms, OldData};
use super::backup_progress::BackupProgress;
use super::comparison::{Comparisons, Fork};
use super::connections::Connections;
use super::leaderless::leader;
use super::machine::LedgerProgress;
use super::replica::LedgerReplica;
use super::setup::NodeSetup;
use super::succession::{Successions, authority_keys};
use crate::cluster::admin::{Admin, AdminCommand, AdminOutcome};
use crate::cluster::control::ClusterControl;
use crate::cluster::level::Levels;
use crate::cluster::reports::PeerReports;
use crate::observe::metrics::SampledNode;
use crate::observe::readings::{OwnReading, ReadingCollector};
use crate::observe::recent_lines::LogQuery;
use crate::observe::targets;
use crate::validators::validator_links::ValidatorLinks;

/// Connects the API to a running node.
pub(super) struct NodeBackend {
    genesis: Arc<Genesis>,
    name: String,
    disk_encryption: &'static str,
    store: Store,
    raft: Arc<RaftNode>,
    comparisons: Arc<Comparisons>,
    progress: LedgerProgress,
    drafting: Arc<Drafting>,
    validators: ValidatorLinks,
    /// Verifies signatures, and remembers the valid ones, since the ledger verifies them again when it applies the
    /// entry.
    signatures: Signatures,
    admin: Arc<Admin>,
    levels: Arc<Levels>,
    reports: Arc<PeerReports>,
    writes: Writes,
    readings: ReadingCollector,
    members: MemberDirectory,
    alarms: NodeAlarms,
    backups: Backups,
    backup_progress: Arc<BackupProgress>,
    endpoint: Arc<Endpoint>,
    peers: Peers,
    successions: Arc<Successions>,
}

/// The parts of a node from which its backend is made.
pub(super) struct BackendParts<'a> {
    pub(super) setup: &'a NodeSetup,
    pub(super) replica: &'a LedgerReplica,
    pub(super) cluster: &'a ClusterControl,
    pub(super) connections: &'a Connections,
    /// The witnesses that the node's configuration names.
    pub(super) witnesses: BTreeSet<NodeId>,
    pub(super) writes: Writes,
    pub(super) old_data: OldData,
    pub(super) reading: OwnReading,
    pub(super) disk_encryption: &'static str,
}

impl NodeBackend {
    pub(super) fn new(parts: BackendParts<'_>) -> Self {
        let (setup, replica, cluster) = (parts.setup, parts.replica, parts.cluster);
        Self {
            genesis: Arc::clone(&setup.genesis),
            name: setup.config.node.name.clone(),
            disk_encryption: parts.disk_encryption,
            store: replica.store.clone(),
            raft: Arc::clone(&replica.raft),
            comparisons: Arc::clone(&replica.comparisons),
            progress: replica.progress.clone(),
            drafting: Arc::clone(&replica.drafting),
            validators: replica.validators.clone(),
            signatures: replica.validators.signatures(),
            admin: Arc::clone(&cluster.admin),
            levels: Arc::clone(&cluster.levels),
            reports: Arc::clone(&cluster.reports),
            writes: parts.writes,
            endpoint: Arc::clone(&parts.connections.endpoint),
            peers: replica.peers.clone(),
            successions: Arc::clone(&parts.connections.successions),
            readings: ReadingCollector::new(parts.reading, replica.peers.clone()),
            members: MemberDirectory { witnesses: parts.witnesses, reports: Arc::clone(&cluster.reports) },
            alarms: NodeAlarms::new(setup, replica, Arc::clone(&cluster.reports), parts.old_data),
            backups: Backups::new(replica.store.clone()),
            backup_progress: Arc::clone(&replica.backups),
        }
    }

    async fn change(&self, token: Credential, command: AdminCommand) -> Result<(), ChangeError> {
        self.admin.submit(token, command).await.map(|_| ())
    }
}

impl SampledNode for NodeBackend {
    fn held_seats(&self) -> BTreeSet<SeatNo> {
        self.seats_by_node().into_iter().map(|(_, seat)| seat).collect()
    }

    fn alarms(&self) -> Vec<Alarm> {
        self.alarms.current()
    }
}

impl Backend for NodeBackend {
    fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    fn submit(&self, entry: Entry, credential: Credential) -> BoxFuture<'_, Result<(LogIndex, Answer), SubmitError>> {
        self.writes.submit(entry, credential).boxed()
    }

    fn cast(&self, ballots: Vec<ReceivedBallot>) -> BoxFuture<'_, Result<Answer, SubmitError>> {
        self.writes.cast(ballots).boxed()
    }

    fn needs_hints(&self) -> bool {
        self.writes.needs_hints()
    }

    fn refusal(&self, entry: &Entry) -> BoxFuture<'_, Option<Answer>> {
        let payload = Bytes::from(entry.clone().encode());
        self.writes.refusal(payload).boxed()
    }

    fn view(&self, consistency: Consistency) -> BoxFuture<'_, Result<LedgerView, ReadError>> {
        reads::view(&self.raft, &self.store, &self.comparisons, consistency).boxed()
    }

    fn now(&self) -> LedgerTime {
        LedgerTime(SystemClock.now_ms())
    }

    fn applied_index(&self) -> LogIndex {
        LogIndex(self.raft.applied().borrow().unwrap_or(0))
    }

    fn level(&self) -> Level {
        *self.progress.level.borrow()
    }

    fn signatures(&self) -> &Signatures {
        &self.signatures
    }

    fn agent_changes(&self) -> Arc<AgentChanges> {
        Arc::clone(&self.progress.agent_changes)
    }

    fn last_erasure(&self) -> LogIndex {
        *self.progress.erased.borrow()
    }

    fn event_count(&self) -> watch::Receiver<u64> {
        self.progress.events.clone()
    }

    fn parameter_changes(&self) -> watch::Receiver<()> {
        self.progress.parameters.clone()
    }

    fn verdict_changes(&self) -> watch::Receiver<()> {
        self.progress.verdicts.clone()
    }

    fn drafting(&self) -> &Arc<Drafting> {
        &self.drafting
    }

    fn status(&self) -> NodeStatus {
        let status = self.raft.status();
        let index = |index: Option<u64>| LogIndex(index.unwrap_or(0));
        NodeStatus {
            id: NodeNumber(status.id.get()),
            name: self.name.clone(),
            incarnation: self.store.identity().incarnation,
            succession: self.successions.own().map(str::to_owned),
            authority_keys: authority_keys(&self.endpoint),
            role: match role(status.role) {
                // This node was the leader, and has lost its majority.
                NodeRole::Leader if status.leaderless.is_some() => NodeRole::Candidate,
                role => role,
            },
            leader: leader(&status).ok().map(|leader| NodeNumber(leader.get())),
            leaderless_since: status.leaderless.as_ref().map(|leaderless| LedgerTime(leaderless.since_ms)),
            term: status.term,
            last_index: index(status.last_index),
            committed_index: index(status.committed_index),
            applied_index: index(status.applied_index),
            members: self.members.describe(&status.members),
            removed_members: self.raft.removed_members().into_iter().map(NodeNumber).collect(),
            free_bytes: self.store.space().map_or(0, |space| space.free_bytes),
            disk_encryption: self.disk_encryption,
            alarms: self.alarms.current(),
            backup: self.backup_progress.status(),
            is_contradicted: matches!(self.comparisons.fork(&self.raft), Some(Fork::Quorum | Fork::Tables)),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            level: self.levels.standing(),
        }
    }

    fn settings(&self, member: Option<NodeNumber>) -> BoxFuture<'_, Result<NodeSettings, ChangeError>> {
        async move {
            let node = member.unwrap_or(NodeNumber(self.raft.id().get()));
            let settings = self.readings.settings(node_id(node)?).await;
            settings.map_err(|error| {
                tracing::debug!(target: targets::BACKEND, node = node.0, %error, "a node did not report its settings");
                ChangeError::Unreachable { node }
            })
        }
        .boxed()
    }

    fn log_lines(
        &self,
        member: Option<NodeNumber>,
        level: LogLevel,
        from: Option<u64>,
    ) -> BoxFuture<'_, Result<NodeLog, ChangeError>> {
        async move {
            let node = member.unwrap_or(NodeNumber(self.raft.id().get()));
            let lines = self.readings.log_lines(node_id(node)?, LogQuery { level, from }).await;
            lines.map_err(|error| {
                tracing::debug!(target: targets::BACKEND, node = node.0, %error, "a node did not send its log lines");
                ChangeError::Unreachable { node }
            })
        }
        .boxed()
    }

    fn readings(&self) -> BoxFuture<'_, ClusterReadings> {
        self.readings.collect().boxed()
    }

    fn seat(&self) -> Option<SeatStanding> {
        committee::standing(&self.validators.handles())
    }

    fn contradictions(&self) -> Result<Vec<Contradiction>, ArchiveError> {
        committee::contradictions(&self.validators.handles(), &self.store, &self.genesis)
    }

    fn members(&self) -> BoxFuture<'_, Result<Vec<Member>, ChangeError>> {
        async move {
            match self.admin.submit(Credential::default(), AdminCommand::Members).await? {
                AdminOutcome::Members(members) => Ok(self.members.describe(&members)),
                _ => Err(unexpected_answer()),
            }
        }
        .boxed()
    }

    fn transfer_leader(
        &self,
        token: Credential,
        to: NodeNumber,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Leadership, ChangeError>> {
        async move {
            let deadline_ms = u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX);
            let transfer = AdminCommand::Transfer { to: to.0, deadline_ms };
            match self.admin.submit(token, transfer).await? {
                AdminOutcome::Leads { leader, term } => Ok(Leadership { leader: NodeNumber(leader), term }),
                _ => Err(unexpected_answer()),
            }
        }
        .boxed()
    }

    fn add_learner(
        &self,
        token: Credential,
        learner: NewLearner,
        standby: Option<bool>,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        let node =
            MemberAddresses { name: learner.name, peer_addr: learner.peer_address, api_addr: learner.api_address };
        let id = learner.id.0;
        let command = match standby {
            Some(is_standby) => AdminCommand::AddWithRole { id, node, is_standby },
            None => AdminCommand::AddLearner { id, node },
        };
        self.change(token, command).boxed()
    }

    fn promote(&self, token: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(token, AdminCommand::Promote { id: node.0 }).boxed()
    }

    fn relocate(
        &self,
        token: Credential,
        node: NodeNumber,
        addresses: NodeAddresses,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(
            token,
            AdminCommand::Relocate { id: node.0, peer_addr: addresses.peer_address, api_addr: addresses.api_address },
        )
        .boxed()
    }

    fn has_left_address<'a>(&'a self, member: &'a Member) -> BoxFuture<'a, bool> {
        match (NodeId::new(member.id.0), member.peer_address.parse()) {
            (Some(node), Ok(address)) => self.peers.has_left(node, address).boxed(),
            _ => std::future::ready(false).boxed(),
        }
    }

    fn is_witness(&self, node: NodeNumber) -> bool {
        self.members.is_witness(node)
    }

    fn refresh_seats(&self) -> BoxFuture<'_, ()> {
        self.reports.ask_all().boxed()
    }

    fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        self.reports.seats_by_node()
    }

    fn remove(&self, token: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(token, AdminCommand::Remove { id: node.0 }).boxed()
    }

    fn trust(
        &self,
        token: Credential,
        node: NodeNumber,
        member: Option<NodeNumber>,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        async move {
            let (own, id) = (self.raft.id(), node_id(node)?);
            let member = member.map_or(Ok(own), node_id)?;
            if member == own || (id != own && self.reports.votes(own)) {
                self.reports.trust(id, member).await
            } else {
                self.change(token, AdminCommand::Trust { id: node.0, member: member.get() }).await
            }
        }
        .boxed()
    }

    fn hold_level(&self, token: Credential, holds: bool) -> BoxFuture<'_, Result<(), ChangeError>> {
        if self.reports.votes(self.raft.id()) {
            self.reports.hold(holds).boxed()
        } else {
            self.change(token, AdminCommand::Hold { holds }).boxed()
        }
    }

    fn raise_level(&self, token: Credential, without: Vec<NodeNumber>) -> BoxFuture<'_, Result<(), ChangeError>> {
        let without: Vec<_> = without.into_iter().map(|node| node.0).collect();
        async move {
            // A leader with the previous version cannot tell that a higher level exists, so this node checks first.
            let may_rise = self.levels.may_rise(&without).await;
            may_rise.map_err(|by| ChangeError::KeptBack { by })?;
            self.change(token, AdminCommand::RaiseLevel { without }).await?;
            // Wait until this node has applied the new level, so its next answers show it even if another node leads.
            match self.raft.read_barrier().await {
                Ok(_) => Ok(()),
                Err(aegis_raft::BarrierError::Stopping) => Err(ChangeError::Stopping),
                Err(_) => Err(ChangeError::NoLeader { retry_after: LEADER_RETRY }),
            }
        }
        .boxed()
    }

    fn comparison(&self, index: u64) -> BoxFuture<'_, Result<TablesComparison, ChangeError>> {
        async move {
            let members: Vec<_> = self.raft.members().iter().map(|member| member.id).collect();
            let comparison = self.comparisons.comparison(&members, index).await;
            comparison.map_err(|error| ChangeError::Failed { reason: format!("{error:#}") })
        }
        .boxed()
    }

    fn autopilot(&self) -> BoxFuture<'_, Result<AutopilotStatus, ChangeError>> {
        async move {
            match self.admin.submit(Credential::default(), AdminCommand::Autopilot).await? {
                AdminOutcome::Autopilot(status) => serde_json::from_str(&status).map_err(|_| unexpected_answer()),
                _ => Err(unexpected_answer()),
            }
        }
        .boxed()
    }

    fn snapshot(&self) -> BoxFuture<'_, Result<SnapshotStream, SnapshotError>> {
        self.backups.snapshot().boxed()
    }

    fn live_snapshot(&self) -> Result<LiveSnapshot, SnapshotError> {
        self.backups.live_snapshot()
    }

    fn log_file(&self, after: u64, until: u64) -> BoxFuture<'_, Result<Option<Bytes>, SnapshotError>> {
        self.backups.log_file(after, until).boxed()
    }

    fn report_backup(&self, report: BackupReport) {
        self.backup_progress.report(report, self.applied_index().0);
    }

    fn liveness(&self) -> Vec<HealthPart> {
        health::liveness(&self.raft)
    }

    fn readiness(&self) -> BoxFuture<'_, Vec<HealthPart>> {
        health::readiness(&self.raft, &self.store, &self.progress, &self.comparisons).boxed()
    }
}

fn node_id(node: NodeNumber) -> Result<NodeId, ChangeError> {
    NodeId::new(node.0).ok_or(ChangeError::UnknownMember { node })
}

fn unexpected_answer() -> ChangeError {
    ChangeError::Failed { reason: "the leader's answer does not fit the command".to_owned() }
}

const fn role(role: aegis_raft::RaftRole) -> NodeRole {
    match role {
        aegis_raft::RaftRole::Leader => NodeRole::Leader,
        aegis_raft::RaftRole::Follower => NodeRole::Follower,
        aegis_raft::RaftRole::Candidate => NodeRole::Candidate,
        aegis_raft::RaftRole::Learner => NodeRole::Learner,
        aegis_raft::RaftRole::Stopped => NodeRole::Stopped,
    }
}
