//! Replaces dead voting nodes by standbys: nodes that receive the log and have no vote yet.
//!
//! Only the leader knows which nodes answer, so only the leader acts. A replaced node keeps its number and its place in
//! the cluster. When it returns, it receives the log, and is a standby itself.

mod plan;
mod steps;
mod zones;

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::{AutopilotStatus, NodeNumber, SilentVoter, Standby};
use aegis_api::ClusterOperator;
use aegis_config::{AutopilotConfig, Config};
use aegis_ledger::{LearnerRecord, MemberChange};
use aegis_locks::Mutex;
use aegis_peers::NodeId;
use aegis_raft::{RaftMember, RaftMemberRole, RaftMemberState, RaftNode};
use tokio::time::{MissedTickBehavior, interval};

use super::member_records::{learner_role, member_entry};
use super::reports::PeerReports;
use crate::observe::targets;
use plan::{DeadVoter, Observations, SeenMember};
use steps::StepLog;

/// How often the leader checks which members answer.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

pub(crate) struct Autopilot {
    raft: Arc<RaftNode>,
    reports: Arc<PeerReports>,
    config: AutopilotConfig,
    /// The most log entries that a standby may lack.
    lag_max: u64,
    /// The founding witnesses.
    witnesses: Vec<u64>,
    seen: Mutex<Observations>,
}

impl Autopilot {
    pub(crate) fn new(raft: Arc<RaftNode>, reports: Arc<PeerReports>, config: &Config) -> Self {
        let witnesses = config.cluster.members.iter().filter(|it| it.witness);
        Self {
            raft,
            reports,
            config: config.autopilot.clone(),
            lag_max: config.raft.promote_lag_max,
            witnesses: witnesses.map(|it| it.id).collect(),
            seen: Mutex::default(),
        }
    }

    const fn wait(&self) -> Duration {
        Duration::from_secs(self.config.wait_s)
    }

    /// Watches the members while this node leads, and replaces dead voting nodes if the configuration allows it.
    pub(crate) async fn run(self: Arc<Self>) {
        let mut ticks = interval(CHECK_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut steps = StepLog::default();
        loop {
            ticks.tick().await;
            if !self.raft.is_leader() {
                steps = StepLog::default();
                self.raft.leads(true).await;
                continue;
            }
            self.record_roles().await;
            self.observe();
            let now = Instant::now();
            steps.update(&self.seen.lock(), &self.config, now);
            let due = self.seen.lock().due(self.wait(), now);
            if let Some((dead, standby)) = due.filter(|_| self.config.replace) {
                self.replace(dead, standby).await;
            }
        }
    }

    /// A learner that has joined below level 8, or without a role, keeps the one that it reports first.
    async fn record_roles(&self) {
        let members = self.raft.members().into_iter();
        for RaftMember { id, .. } in members
            .filter(|it| it.role == RaftMemberRole::Learner && learner_role(&self.reports.store, it.id).is_none())
        {
            let (report, is_witness) = (self.reports.standby_report(id), self.witnesses.contains(&id.get()));
            let role = LearnerRecord { is_standby: report.is_standby && !is_witness };
            let entry = member_entry(&ClusterOperator::SYSTEM, id, MemberChange::KeepRole(role));
            if (is_witness || report.replaces.is_some())
                && let Err(error) = self.raft.submit(entry).await
            {
                tracing::warn!(target: targets::AUTOPILOT, node = id.get(), %error, "autopilot: cannot record the role of a node; will retry");
            }
        }
    }

    async fn replace(&self, dead: NodeId, standby: NodeId) {
        let (node, by) = (dead.get(), standby.get());
        let record = Some(member_entry(&ClusterOperator::SYSTEM, dead, MemberChange::Replace { by }));
        match self.raft.replace_voter(dead, standby, record).await {
            Ok(()) => tracing::warn!(
                target: targets::AUTOPILOT, node, by,
                "autopilot: the standby votes now"
            ),
            Err(error) => {
                tracing::error!(
                    target: targets::AUTOPILOT, node, by, %error,
                    "autopilot: the voting node was not replaced; will retry"
                )
            }
        }
    }

    fn observe(&self) {
        let status = self.raft.status();
        let members = status.members.iter().map(|member| self.see(member)).collect();
        self.seen.lock().observe(status.term, members, Instant::now());
    }

    fn see(&self, member: &RaftMember) -> SeenMember {
        let report = self.reports.standby_report(member.id);
        let lag = member.lag.unwrap_or(0);
        SeenMember {
            id: member.id,
            votes: member.role == RaftMemberRole::Voter,
            answers: matches!(member.state, RaftMemberState::Leading | RaftMemberState::Following),
            is_standby: self.reports.is_standby(member.id),
            is_current: lag <= self.lag_max && !self.reports.lacks_space(member.id),
            zone: report.zone,
        }
    }

    /// Describes what this node, as the leader, would do.
    pub(crate) fn status(&self) -> AutopilotStatus {
        self.observe();
        let now = Instant::now();
        let seen = self.seen.lock();
        let members = seen.members();
        let differs = |member: &&SeenMember| {
            let replaces = self.reports.standby_report(member.id).replaces;
            replaces.is_some_and(|replaces| replaces != self.config.replace)
        };
        let voters = members.iter().filter(|member| member.votes);
        let standbys = members.iter().filter(|member| member.is_standby && !member.votes);
        AutopilotStatus {
            replaces: self.config.replace,
            wait_s: self.config.wait_s,
            differing: voters.filter(differs).map(|member| number(member.id)).collect(),
            standbys: standbys
                .map(|member| Standby { node: number(member.id), zone: member.zone.clone(), ready: member.is_ready() })
                .collect(),
            silent: seen.dead_voters(self.wait(), now).into_iter().map(|dead| self.describe(dead)).collect(),
        }
    }

    fn describe(&self, dead: DeadVoter) -> SilentVoter {
        let replacement = dead.replacement.ok();
        SilentVoter {
            node: number(dead.id),
            zone: self.reports.standby_report(dead.id).zone,
            silent_s: dead.silent_for.as_secs(),
            replacement: replacement.map(|(standby, _)| number(standby)),
            due_in_s: replacement.map(|(_, due_in)| due_in.as_secs()),
            obstacle: dead.replacement.err(),
        }
    }
}

const fn number(id: NodeId) -> NodeNumber {
    NodeNumber(id.get())
}
