//! Converts between the members in Raft's state and those of a snapshot or a restore.

use std::collections::BTreeMap;

use aegis_peers::NodeId;
use aegis_raft::{MemberAddresses, RaftMemberRole};
use aegis_storage::Applied;
use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};

/// A member of a cluster in a snapshot, or in a restore.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SavedMember {
    /// The node's number.
    pub id: u64,
    pub name: String,
    /// Whether the node has a vote in Raft. A node without a vote only receives the log.
    pub voter: bool,
    pub peer_address: String,
    pub api_address: String,
}

pub(crate) fn at(applied: &Applied) -> Result<Vec<SavedMember>> {
    let members = aegis_raft::members_at(applied)?.into_iter();
    let members = members.map(|(id, (node, role))| SavedMember {
        id: id.get(),
        name: node.name,
        voter: role == RaftMemberRole::Voter,
        peer_address: node.peer_addr,
        api_address: node.api_addr,
    });
    Ok(members.collect())
}

pub(crate) fn with_role(members: &[SavedMember], role: RaftMemberRole) -> Result<BTreeMap<NodeId, MemberAddresses>> {
    let members = members.iter().filter(|member| member.voter == (role == RaftMemberRole::Voter));
    let members = members.map(|member| {
        let node = MemberAddresses {
            name: member.name.clone(),
            peer_addr: member.peer_address.clone(),
            api_addr: member.api_address.clone(),
        };
        Ok((NodeId::new(member.id).context("node ids start at 1")?, node))
    });
    members.collect()
}
