//! Operators' commands and their outcomes, as they are sent between nodes.

use std::time::Duration;

use aegis_peers::{Lane, PeerMethod};
use aegis_raft::{MemberAddresses, RaftMember};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::error::AdminError;

/// The method with which a node forwards a command to the leader.
pub const ADMIN_COMMAND: PeerMethod = PeerMethod::call("/admin/order", Lane::Control, 4 << 10, 64 << 10);

/// The deadline of commands that change the membership or the cluster's level.
pub(super) const CHANGE_DEADLINE: Duration = Duration::from_secs(15);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum AdminCommand {
    /// Hand leadership to a voter.
    Transfer {
        to: u64,
        deadline_ms: u64,
    },
    AddLearner {
        id: u64,
        node: MemberAddresses,
    },
    /// Make a learner a voter.
    Promote {
        id: u64,
    },
    Remove {
        id: u64,
    },
    /// List the members with their roles and replication lag.
    Members,
    /// Raise the cluster's level.
    RaiseLevel {
        /// Members that do not have to support the new level.
        without: Vec<u64>,
    },
    /// Change a member's addresses.
    Relocate {
        id: u64,
        peer_addr: String,
        api_addr: String,
    },
    /// Describe which dead voting nodes the leader would replace.
    Autopilot,
    AddWithRole {
        id: u64,
        node: MemberAddresses,
        is_standby: bool,
    },
    /// Tell all members to hold the level, or to release it.
    Hold {
        holds: bool,
    },
    /// Tell a member to accept a node as leader again.
    Trust {
        id: u64,
        member: u64,
    },
}

impl AdminCommand {
    pub(super) const fn only_reads(&self) -> bool {
        matches!(self, Self::Members | Self::Autopilot)
    }

    /// Whether this command removes the node or changes its address.
    pub(super) fn changes(&self, node: aegis_peers::NodeId) -> bool {
        matches!(self, Self::Remove { id } | Self::Relocate { id, .. } if *id == node.get())
    }

    /// Whether the list of members shows that this command was carried out.
    pub(super) fn is_visible_in(&self, members: &[RaftMember]) -> bool {
        match self {
            Self::Remove { id } => members.iter().all(|member| member.id.get() != *id),
            Self::Relocate { id, peer_addr, api_addr } => members.iter().any(|member| {
                let addresses = (&member.node.peer_addr, &member.node.api_addr);
                member.id.get() == *id && addresses == (peer_addr, api_addr)
            }),
            _ => false,
        }
    }

    pub(super) fn deadline(&self) -> Duration {
        match self {
            Self::Transfer { deadline_ms, .. } => Duration::from_millis(*deadline_ms),
            Self::Members | Self::Autopilot => Duration::from_secs(1),
            Self::AddLearner { .. }
            | Self::AddWithRole { .. }
            | Self::Hold { .. }
            | Self::Trust { .. }
            | Self::Promote { .. }
            | Self::Remove { .. }
            | Self::RaiseLevel { .. }
            | Self::Relocate { .. } => CHANGE_DEADLINE,
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum AdminOutcome {
    Changed,
    /// The node `leader` now leads, in this Raft term.
    Leads {
        leader: u64,
        term: u64,
    },
    Members(Vec<RaftMember>),
    /// An [`AutopilotStatus`](aegis_answers::cluster::AutopilotStatus) in JSON, to which later versions can add members.
    Autopilot(String),
}

#[derive(Serialize, Deserialize)]
pub(super) enum AdminRequest<'a> {
    V1(AdminCommand),
    /// With the caller's token.
    V2(AdminCommand, &'a str),
}

#[derive(Serialize, Deserialize)]
pub(super) enum AdminResponse {
    V1(Result<AdminOutcome, AdminError>),
}

pub(super) fn encode<T: Serialize>(message: &T) -> Bytes {
    postcard::to_vec(message).expect("commands are plain data, which always encodes").into()
}
