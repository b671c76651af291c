//! The cluster and its nodes.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

pub use crate::cluster::{Absence, Hindrance, KeptBack, LevelUnknown, NodeNumber};
pub use crate::node::Alarm;
use crate::node::NodeReading;
use crate::old::committee::CommitteeSummary;

/// The state of a node, and of the cluster as the node sees it.
#[derive(Clone, Debug, Deserialize)]
pub struct ClusterStatus {
    pub cluster_id: String,
    pub cluster_name: String,
    pub incarnation: u64,
    pub node_id: u64,
    pub role: String,
    pub leader: Option<u64>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub leaderless_since: Option<Timestamp>,
    pub term: u64,
    pub last_index: u64,
    pub applied_index: u64,
    pub members: Vec<ClusterNode>,
    pub proposals: BTreeMap<String, u64>,
    pub committee: Option<CommitteeSummary>,
    pub alarms: Vec<Alarm>,
    pub version: String,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub level: Option<LevelStatus>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub ledger_time: Option<Timestamp>,
    /// The cluster's public address.
    #[serde(default)]
    pub public_url: Option<String>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub deciders: Option<Deciders>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub disk_encryption: Option<String>,
}

impl ClusterStatus {
    /// Returns the cluster's level. Fails if the node is too old to report it.
    pub fn level(self) -> Result<LevelStatus, LevelUnknown> {
        self.level.ok_or(LevelUnknown)
    }
}

/// The cluster's level, and the nodes that keep it from rising.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct LevelStatus {
    pub number: u32,
    pub known: u32,
    pub kept_back: Vec<KeptBack>,
    pub rises_in_s: Option<u64>,
    pub older_policies: Vec<String>,
}

/// A node of the cluster.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct ClusterNode {
    pub id: u64,
    pub name: String,
    pub role: String,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub witness: bool,
    pub state: String,
    pub api_address: String,
    pub lag: Option<u64>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub last_contact_ms: Option<u64>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub last_absence: Option<Absence>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub silent_since: Option<Timestamp>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub standby: bool,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub zone: Option<String>,
}

impl ClusterNode {
    /// Returns the role to show. The API calls witnesses and standbys learners.
    pub fn shown_role(&self) -> &str {
        match self {
            Self { witness: true, .. } => "witness",
            Self { standby: true, .. } => "standby",
            Self { role, .. } => role,
        }
    }

    pub fn votes(&self) -> bool {
        self.role == "voter"
    }

    pub fn is_silent(&self) -> bool {
        self.state == "silent"
    }
}

/// The deciders: the agents who vote on decisions that affect all spaces.
#[derive(Clone, Debug, Deserialize)]
pub struct Deciders {
    pub decided_by: String,
    pub deciders: Vec<String>,
    pub voting_min: Option<u64>,
    pub next: Option<AnnouncedDeciders>,
    pub new_keys: Vec<NewKeyOfDecider>,
    pub restricted_from_level: Option<u32>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct AnnouncedDeciders {
    pub deciders: Vec<String>,
    pub from: Timestamp,
    pub refused_by: Vec<String>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct NewKeyOfDecider {
    pub agent_id: String,
    pub kid: String,
    pub counts_from: Timestamp,
}

impl ClusterStatus {
    /// Returns the reading of the node that gave this status, without metrics.
    pub fn reading(&self) -> NodeReading {
        let own = self.members.iter().find(|member| member.id == self.node_id);
        NodeReading {
            id: self.node_id,
            name: own.map_or_else(|| format!("node {}", self.node_id), |own| own.name.clone()),
            version: self.version.clone(),
            disk_encryption: self.disk_encryption.clone(),
            alarms: self.alarms.clone(),
            ..NodeReading::default()
        }
    }
}
