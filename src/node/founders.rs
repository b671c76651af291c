//! The members with which a cluster is founded.

use std::collections::BTreeMap;

use aegis_config::{Config, MemberConfig};
use aegis_peers::NodeId;
use aegis_raft::{MemberAddresses, RaftNode};
use anyhow::{Context, Result};

use crate::observe::targets;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FoundingRole {
    Voter,
    /// The member is a witness. It becomes a learner when the first leader adds it.
    Witness,
}

/// Founds the cluster if this node is one of its founders and has no log yet.
pub(super) async fn found_cluster(config: &Config, raft: &RaftNode) -> Result<()> {
    if config.is_founder() {
        let founded =
            raft.bootstrap(founders(config, FoundingRole::Voter)?).await.context("cannot found the cluster")?;
        if founded {
            tracing::info!(target: targets::NODE, "founded the cluster");
        }
    }
    Ok(())
}

/// Returns the founding members with this role.
pub(super) fn founders(config: &Config, role: FoundingRole) -> Result<BTreeMap<NodeId, MemberAddresses>> {
    let members = config.cluster.members.iter();
    members.filter(|founder| founder.witness == (role == FoundingRole::Witness)).map(member).collect()
}

fn member(member: &MemberConfig) -> Result<(NodeId, MemberAddresses)> {
    let id = NodeId::new(member.id).context("node ids start at 1")?;
    let node = MemberAddresses {
        name: member.name.clone(),
        peer_addr: member.peer_address.clone(),
        api_addr: member.api_address.clone(),
    };
    Ok((id, node))
}
