//! The cluster's level, and the requests that raise and hold it.

use std::fmt;

use aegis_ledger::Name;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::NodeNumber;

/// The cluster's level determines which rules apply and which formats are written. It rises by itself once every member
/// has supported the next level for a while.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Level)]
pub struct LevelStatus {
    /// The level that applies now.
    pub number: u32,
    /// The highest level that the node supports.
    pub known: u32,
    /// The members that keep the cluster from rising to the next level, with the reasons.
    pub kept_back: Vec<KeptBack>,
    /// The number of seconds until the level rises, or null if a member prevents it or there is no next level.
    pub rises_in_s: Option<u64>,
    /// Policies that still have the default rules of an earlier level. `aegis policy upgrade` proposes the new ones.
    #[schema(value_type = Vec<String>)]
    pub older_policies: Vec<Name>,
}

/// A node's status lacks the cluster's level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the node does not report the cluster's level")]
pub struct LevelUnknown;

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
    /// A newer node has sent a reason that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

impl fmt::Display for KeptBack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = match self.reason {
            Hindrance::Older => "has an older version",
            Hindrance::Silent => "does not answer",
            Hindrance::Holds => "is set to hold the level",
            Hindrance::Unknown => "has a reason that this version does not know",
        };
        write!(f, "node {} {reason}", self.node)
    }
}

/// A request to raise the cluster's level now.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RaiseLevelRequest {
    /// The numbers of members to ignore, because they have an older version or do not answer. A member that does not
    /// support the new level stops until it is upgraded.
    #[serde(default)]
    pub without: Vec<NodeNumber>,
}

/// A request to hold the cluster's level, or to let it rise again.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoldLevelRequest {
    /// True to keep the level from rising, false to let it rise again.
    pub hold: bool,
}
