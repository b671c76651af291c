//! The members of a cluster, and the requests that change them.

use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::values::Extensible;

/// A node's number in its cluster, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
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

/// A member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Member {
    /// The node's number.
    pub id: NodeNumber,
    /// A name for people.
    pub name: String,
    /// The node's role.
    #[schema(value_type = MemberRole)]
    pub role: Extensible<MemberRole>,
    /// The address at which other nodes reach the member, `host:port`.
    pub peer_address: String,
    /// The address at which clients reach the member, `host:port`.
    pub api_address: String,
    /// Whether the member is a witness: a permanent learner with a seat in the committee.
    #[serde(default)]
    #[schema(required = true)]
    pub witness: bool,
    /// The member's state, as far as the node that was asked knows.
    #[schema(value_type = MemberState)]
    pub state: Extensible<MemberState>,
    /// The number of entries that are missing from the member's log. Null if unknown: only the leader knows it.
    pub lag: Option<u64>,
    /// The time since the member last answered the leader, in milliseconds. Null if unknown: only the leader knows it.
    pub last_contact_ms: Option<u64>,
    /// Whether the member is a standby: a learner that can get the vote of a dead node.
    #[serde(default)]
    #[schema(required = true)]
    pub standby: bool,
    /// The member's zone. Null if it has none, or has not answered the node that was asked since that node started.
    pub zone: Option<String>,
    /// The time since which the member has not answered the node that was asked. Null if it answers, and during the
    /// first seconds of its silence.
    #[schema(value_type = Option<String>)]
    pub silent_since: Option<Timestamp>,
    /// The last time during which the member did not answer the node that was asked for ten seconds or more. Null if
    /// there was none since that node started.
    pub last_absence: Option<Absence>,
}

impl Member {
    /// Returns the role to show. The API calls witnesses and standbys learners.
    pub fn shown_role(&self) -> String {
        match self {
            Self { witness: true, .. } => "witness".to_owned(),
            Self { standby: true, .. } => "standby".to_owned(),
            Self { role, .. } => role.to_string(),
        }
    }

    pub fn votes(&self) -> bool {
        self.role == MemberRole::Voter
    }

    pub fn is_silent(&self) -> bool {
        self.state == MemberState::Silent
    }
}

/// A member's role in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MemberRole {
    /// The member counts towards the quorum and may lead.
    Voter,
    /// The member receives the log and neither votes nor leads.
    Learner,
}

/// A member's state, as far as this node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MemberState {
    /// The node leads.
    Leading,
    /// The member has answered the leader recently.
    Following,
    /// The member has not answered the leader recently.
    Silent,
    /// The state is unknown: only the leader knows it, and it did not answer this node.
    Unknown,
}

/// A time during which a node did not answer another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Absence {
    #[schema(value_type = String)]
    pub from: Timestamp,
    #[schema(value_type = String)]
    pub until: Timestamp,
}

/// A node that joins the cluster as a learner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewLearner {
    /// The node's number.
    pub id: NodeNumber,
    /// A name for people.
    pub name: String,
    /// The address at which other nodes reach the node, `host:port`.
    pub peer_address: String,
    /// The address at which clients reach the node, `host:port`.
    pub api_address: String,
}

/// A node's addresses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Place)]
pub struct NodeAddresses {
    /// The address at which other nodes reach the node, `host:port`.
    pub peer_address: String,
    /// The address at which clients reach the node, `host:port`.
    pub api_address: String,
}

/// A request to make a learner a voter.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PromoteRequest {
    /// The learner's number.
    pub id: NodeNumber,
}

/// A committed change of the cluster's membership.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MembershipChanged {
    /// The node's number.
    pub id: NodeNumber,
    /// The node's new role.
    pub role: MemberRole,
}

/// A request to make another node the leader.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferRequest {
    /// The number of the node that should lead.
    pub to: NodeNumber,
    /// The time limit in milliseconds; 10,000 if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u64>,
}

/// The leader, and the term in which it was elected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Leadership {
    /// The number of the leader.
    pub leader: NodeNumber,
    /// The Raft term in which the leader was elected.
    pub term: u64,
}
