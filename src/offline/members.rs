//! Converts between the members in Raft's state and those of the command line.

use std::collections::BTreeMap;

use aegis_cli::SavedMember;
use aegis_peers::NodeId;
use aegis_raft::{MemberAddresses, RaftMemberRole};
use aegis_storage::Applied;
use anyhow::{Context as _, Result};

pub(super) fn at(applied: &Applied) -> Result<Vec<SavedMember>> {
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

pub(super) fn with_role(
    members: &[SavedMember],
    role: RaftMemberRole,
) -> Result<BTreeMap<NodeId, MemberAddresses>> {
    let members = members
        .iter()
        .filter(|member| member.voter == (role == RaftMemberRole::Voter));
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
