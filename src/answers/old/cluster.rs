//! The cluster and its nodes.

use std::collections::BTreeMap;
use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::old::committee::CommitteeSummary;

/// A node's number in its cluster, from 1.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(transparent)]
#[schema(as = NodeId)]
pub struct NodeNumber(pub u64);

impl fmt::Display for NodeNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for NodeNumber {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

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

/// The answer of a node that is too old to report the cluster's level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the node runs an older version, which does not report the cluster's level")]
pub struct LevelUnknown;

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

/// A time during which a node did not answer another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Absence {
    #[schema(value_type = String)]
    pub from: Timestamp,
    #[schema(value_type = String)]
    pub until: Timestamp,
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

/// A problem that an operator should look at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Alarm {
    /// A stable name, like `low_space`.
    pub code: String,
    /// What is wrong and what to do.
    pub detail: String,
    /// The remedy, with which `detail` ends. Null if it has no separate remedy. Absent in answers of older nodes.
    #[serde(default)]
    pub remedy: Option<String>,
    /// Since when the alarm has been raised. Absent in answers of older nodes.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub since: Option<Timestamp>,
}

impl Alarm {
    pub fn new(code: impl Into<String>, detail: impl Into<String>) -> Self {
        Self {
            code: code.into(),
            detail: detail.into(),
            remedy: None,
            since: None,
        }
    }

    /// Adds what to do about the problem.
    #[must_use]
    pub fn with_remedy(self, remedy: impl Into<String>) -> Self {
        let remedy = remedy.into();
        Self {
            detail: format!("{}: {remedy}", self.detail),
            remedy: Some(remedy),
            ..self
        }
    }

    /// Returns what is wrong, without the remedy.
    pub fn problem(&self) -> &str {
        let remedy = self.remedy.as_deref();
        let problem =
            remedy.and_then(|remedy| self.detail.strip_suffix(remedy)?.strip_suffix(": "));
        problem.unwrap_or(&self.detail)
    }
}

/// A node that keeps the cluster from rising to the next level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct KeptBack {
    /// The node's number.
    pub node: NodeNumber,
    /// Why the node keeps the cluster from rising to the next level.
    pub reason: Hindrance,
}

/// Why a node keeps the cluster from rising to the next level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Hindrance {
    /// The node's version does not know the next level.
    Older,
    /// The node does not answer.
    Silent,
    /// An operator has told the node not to let the level rise.
    Holds,
}

impl fmt::Display for KeptBack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = match self.reason {
            Hindrance::Older => "has an older version",
            Hindrance::Silent => "does not answer",
            Hindrance::Holds => "is set to hold the level",
        };
        write!(f, "node {} {reason}", self.node)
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
