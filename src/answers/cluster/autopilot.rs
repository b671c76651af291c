//! What the autopilot sees, and which voting nodes it would replace.

use std::fmt;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::NodeNumber;

/// The state of the autopilot, which replaces dead voting nodes by standbys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Autopilot)]
pub struct AutopilotStatus {
    /// Whether the leader replaces dead voting nodes. If false, it only shows what it would do.
    pub replaces: bool,
    /// The time for which a voting node must be silent before it is replaced, in seconds.
    pub wait_s: u64,
    /// The nodes whose setting differs from the leader's, which matters when they lead.
    pub differing: Vec<NodeNumber>,
    /// The nodes that can replace a voting node.
    pub standbys: Vec<Standby>,
    /// The voting nodes that do not answer the leader.
    pub silent: Vec<SilentVoter>,
}

/// A node without a vote that can replace a voting node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Standby {
    /// The node's number.
    pub node: NodeNumber,
    /// The node's zone, or null if it has none.
    pub zone: Option<String>,
    /// Whether the node answers, has nearly the whole log, and has enough free disk space.
    pub ready: bool,
}

/// A voting node that does not answer the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SilentVoter {
    /// The node's number.
    pub node: NodeNumber,
    /// The node's zone, or null if it is unknown.
    pub zone: Option<String>,
    /// The time for which the leader has had no answer from the node, in seconds.
    pub silent_s: u64,
    /// The standby that gets the node's vote, or null if there is an obstacle.
    pub replacement: Option<NodeNumber>,
    /// The time until the node can be replaced, in seconds, or null if there is an obstacle.
    pub due_in_s: Option<u64>,
    /// Why the node cannot be replaced, or null if it can.
    pub obstacle: Option<ReplacementObstacle>,
}

/// Why a dead voting node cannot be replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReplacementObstacle {
    /// Too few voting nodes answer the leader.
    NoMajority,
    /// No standby is ready.
    NoStandby,
    /// After the replacement, the loss of a single zone could stop the cluster, which it could not before.
    ZoneRisk,
    /// The same could happen, depending on the zones of nodes that have not told theirs.
    ZoneUnknown,
    /// A newer node has sent an obstacle that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

impl fmt::Display for ReplacementObstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoMajority => "too few voting nodes answer",
            Self::ZoneUnknown => {
                "the zone of some nodes is unknown, so the loss of one zone might stop the cluster afterwards"
            }
            Self::Unknown => "this version does not know the reason",
            Self::NoStandby => "no standby is ready",
            Self::ZoneRisk => "with any of the standbys, the loss of one zone could stop the cluster",
        })
    }
}
