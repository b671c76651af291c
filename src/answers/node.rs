//! A node's status and health, and the documents that it serves about itself.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::SeatName;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::agents::Deciders;
use crate::cluster::{LevelStatus, LevelUnknown, Member, NodeNumber};
use crate::committee::CommitteeStatus;
use crate::condition::Condition;
use crate::path::{ApiPath, Raw};
use crate::values::{Extensible, Time};

pub const STATUS: ApiPath<ClusterStatus> = ApiPath::new("/status");
pub const READINGS: ApiPath<ClusterReadings> = ApiPath::new("/status/nodes");
pub const ACTIVITY: ApiPath<Activity> = ApiPath::new("/status/activity");
pub const GENESIS: ApiPath<Raw> = ApiPath::new("/genesis");
pub const HEALTH: ApiPath<NodeHealth> = ApiPath::new("/health");
pub const LIVEZ: ApiPath<NodeHealth> = ApiPath::new("/livez");
pub const READYZ: ApiPath<NodeHealth> = ApiPath::new("/readyz");
pub const METRICS: ApiPath<Raw> = ApiPath::new("/metrics");
pub const OPENAPI: ApiPath<Raw> = ApiPath::new("/openapi.json");
pub const DOCS: ApiPath<Raw> = ApiPath::new("/docs");
pub const DOCS_INDEX: ApiPath<Raw> = ApiPath::new("/docs/");
pub const DOCS_FILE: ApiPath<Raw> = ApiPath::new("/docs/{file}");

/// The state of a node and its cluster, as far as the node knows.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Status)]
pub struct ClusterStatus {
    /// The cluster's id: SHA-256 of its genesis document.
    #[schema(value_type = String)]
    pub cluster_id: Digest,
    /// The cluster's name.
    pub cluster_name: String,
    /// The cluster's incarnation. It changes when the cluster is restored from a snapshot.
    pub incarnation: u64,
    /// The signed statement with which a restore has ended earlier incarnations. Absent if the node has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub succession: Option<String>,
    /// The public keys of the node's certificate authorities, which verify such a statement.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub authority_keys: Vec<String>,
    /// The URL at which clients reach the cluster, or null if its operator has not set one.
    pub public_url: Option<String>,
    /// The node's number.
    pub node_id: NodeNumber,
    /// The node's name.
    pub node_name: String,
    /// The node's role.
    #[schema(value_type = NodeRole)]
    pub role: Extensible<NodeRole>,
    /// The number of the leader, or null if the node knows none.
    pub leader: Option<NodeNumber>,
    /// The time since which no leader has answered the node, or null while there is a leader. The alarm `no_leader`
    /// names the voting nodes that must run again.
    #[schema(value_type = Option<String>)]
    pub leaderless_since: Option<Time>,
    /// The Raft term.
    pub term: u64,
    /// The index of the last entry in the node's log.
    pub last_index: u64,
    /// The index of the last entry that the node knows to be committed.
    pub committed_index: u64,
    /// The index of the last entry that the node has applied.
    pub applied_index: u64,
    /// The ledger time, which decides whether a deadline has passed: the latest time at which a log entry was written.
    #[schema(value_type = String, required = true)]
    pub ledger_time: Option<Time>,
    /// The members of the cluster.
    pub members: Vec<Member>,
    /// The numbers of the nodes that were members before.
    #[serde(default)]
    pub removed_members: Option<Vec<NodeNumber>>,
    /// The number of proposals in each status.
    pub proposals: BTreeMap<String, u64>,
    /// The committee that certifies decisions, or null if the cluster has none.
    pub committee: Option<CommitteeStatus>,
    /// The free space on the file system of the node's data folder, in bytes.
    pub free_bytes: u64,
    /// Whether the node's data folder is encrypted: by the kernel (`disk`), by the file system (`folder`), as the operator
    /// declares (`declared`), or not (`none`). `unknown` if the node cannot find out.
    #[schema(value_type = String, required = true)]
    pub disk_encryption: Option<String>,
    /// Problems that an operator should look at.
    pub alarms: Vec<Alarm>,
    /// The version of the node's program.
    pub version: String,
    /// The cluster's level, which determines its rules and formats.
    #[schema(value_type = LevelStatus, required = true)]
    pub level: Option<LevelStatus>,
    /// The agents that vote on decisions that affect all spaces.
    #[schema(value_type = Deciders, required = true)]
    pub deciders: Option<Deciders>,
    /// How far the backups reach. Absent if the node has heard of none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<crate::cluster::BackupStatus>,
    /// Whether the node stores drafts, comments or shared state, which snapshots do not contain. Absent if it does not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_drafts: bool,
    /// Whether this node was restored, and the restored cluster has had no leader yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restore_is_pending: bool,
    /// The last restore from a backup. Absent if there was none since level 10.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_restore: Option<LastRestore>,
}

/// A restore from a backup.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct LastRestore {
    /// The time of the restore.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The time of the last entry in the backup. Later ones are lost.
    #[schema(value_type = String, format = DateTime)]
    pub returned_to: Time,
}

impl ClusterStatus {
    /// Returns the cluster's level. Fails if the answer lacks it.
    pub fn level(&self) -> Result<&LevelStatus, LevelUnknown> {
        self.level.as_ref().ok_or(LevelUnknown)
    }

    pub fn member(&self, id: NodeNumber) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    /// Returns the reading of the node that gave this status, without metrics.
    pub fn reading(&self) -> NodeReading {
        let own = self.member(self.node_id);
        NodeReading {
            has_seat: self.committee.as_ref().is_some_and(|it| it.view.is_some()),
            id: self.node_id.0,
            name: own.map_or_else(|| format!("node {}", self.node_id), |own| own.name.clone()),
            version: self.version.clone(),
            disk_encryption: self.disk_encryption.clone(),
            alarms: self.alarms.clone(),
            last_index: Some(self.last_index),
            ..NodeReading::default()
        }
    }
}

/// A node's current role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Role)]
pub enum NodeRole {
    /// The node leads.
    Leader,
    /// The node votes and follows the leader.
    Follower,
    /// The node is a candidate in an election, or is a leader that has lost its majority.
    Candidate,
    /// The node receives the log but does not vote.
    Learner,
    /// The node has stopped.
    Stopped,
}

/// A problem that an operator should look at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Alarm {
    /// A stable name, like `low_space`.
    #[schema(value_type = String)]
    pub code: Extensible<Condition>,
    /// The other node that the alarm is about. Absent if it is about the node that raises it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about_node: Option<NodeNumber>,
    /// The name of the seat that the alarm is about. Absent if it is about none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub about_seat: Option<SeatName>,
    /// What is wrong and what to do.
    pub detail: String,
    /// The remedy, with which `detail` ends. Null if it has no separate remedy.
    #[serde(default)]
    pub remedy: Option<String>,
    /// Since when the alarm has been raised.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub since: Option<Timestamp>,
}

impl Alarm {
    pub fn new(condition: Condition, detail: impl Into<String>) -> Self {
        let (code, detail) = (condition.into(), detail.into());
        Self { code, about_node: None, about_seat: None, detail, remedy: None, since: None }
    }

    #[must_use]
    pub fn about_node(self, node: u64) -> Self {
        Self { about_node: Some(NodeNumber(node)), ..self }
    }

    #[must_use]
    pub fn about_seat(self, seat: Option<SeatName>) -> Self {
        Self { about_seat: seat, ..self }
    }

    /// Adds what to do about the problem.
    #[must_use]
    pub fn with_remedy(self, remedy: impl Into<String>) -> Self {
        let remedy = remedy.into();
        Self { detail: format!("{}: {remedy}", self.detail), remedy: Some(remedy), ..self }
    }

    /// Returns what is wrong, without the remedy.
    pub fn problem(&self) -> &str {
        let remedy = self.remedy.as_deref();
        let problem = remedy.and_then(|remedy| self.detail.strip_suffix(remedy)?.strip_suffix(": "));
        problem.unwrap_or(&self.detail)
    }
}

/// The votes and decisions of the last minutes, in the spaces that the caller may read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Activity {
    /// The start of the first interval.
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// The length of each interval, in seconds.
    pub interval_s: u64,
    /// The number of ballots in each interval. The last interval is not over yet.
    pub votes: Vec<u64>,
    /// The number of decisions that were certified in each interval, or that were made if there is no committee.
    pub decisions: Vec<u64>,
}

/// The health of all members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ClusterReadings {
    /// The members that answered.
    pub nodes: Vec<NodeReading>,
}

/// The health report of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NodeReading {
    /// The node's number.
    pub id: u64,
    /// The node's name.
    pub name: String,
    /// The version of the node's program.
    pub version: String,
    /// Whether the node's data folder is encrypted, as in its status.
    pub disk_encryption: Option<String>,
    /// The alarms that the node has raised.
    pub alarms: Vec<Alarm>,
    /// The node's metrics about its machine and its settings, by name and labels.
    pub metrics: BTreeMap<String, f64>,
    /// The index of the last entry in the node's log.
    #[serde(default)]
    pub last_index: Option<u64>,
    /// The time on the node's clock.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub time: Option<Timestamp>,
    /// The numbers of the members that do not answer the node.
    #[serde(default)]
    pub silent_peers: Vec<u64>,
    /// The number of the first member that has the same administrator's token as this one.
    #[serde(default)]
    pub same_token_as: Option<u64>,
    /// This is known only from the node's own status.
    #[serde(skip)]
    pub has_seat: bool,
}

impl NodeReading {
    pub fn raises(&self, condition: Condition) -> bool {
        self.alarms.iter().any(|alarm| alarm.code == condition)
    }
}

/// The health of a node.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Health)]
pub struct NodeHealth {
    /// `ok` or `failing`.
    pub status: String,
    /// The checks on which the status depends.
    pub parts: Vec<HealthPart>,
    /// Problems that an operator should look at.
    pub alarms: Vec<Alarm>,
}

/// One of the checks that a node's health depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HealthPart {
    /// A stable name, like `leader`.
    pub name: String,
    /// Whether the check passed.
    pub ok: bool,
    /// What the check found.
    pub detail: String,
}
