//! A node's connections to the other nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_config::Config;
use aegis_peers::{
    ClusterId, Credentials, Endpoint, Incarnation, NodeId, PeerAddress, PeerIdentity, Peers, StoreId, TransportLimits,
};
use aegis_raft::Roster;
use aegis_storage::Store;
use anyhow::{Context, Result};

use super::setup::NodeSetup;
use super::succession::Successions;

pub(super) struct Connections {
    /// The members that may connect.
    pub(super) roster: Arc<Roster>,
    pub(super) endpoint: Arc<Endpoint>,
    pub(super) peers: Peers,
    pub(super) successions: Arc<Successions>,
}

impl Connections {
    /// Prepares the connections. Each is opened when it is first used.
    pub(super) fn new(setup: &NodeSetup, store: &Store, credentials: Credentials) -> Result<Self> {
        let identity = identity(store, &setup.config)?;
        let roster = Roster::open(store).context("cannot read the members from the data folder")?;
        let endpoint = Endpoint::new(identity, credentials, Arc::<Roster>::clone(&roster))
            .context("the node's certificate does not match its data folder")?
            .with_limits(TransportLimits::default())
            .context("the limits for connections to other nodes are wrong")?;
        let successions = Successions::open(store)?;
        let endpoint = Arc::new(endpoint.with_observer(setup.observers.peers()).with_succession(successions.clone()));
        let addresses = configured_addresses(&setup.config);
        Ok(Self {
            roster,
            peers: Peers::with_second_addresses(Arc::clone(&endpoint), addresses),
            endpoint,
            successions,
        })
    }
}

fn identity(store: &Store, config: &Config) -> Result<PeerIdentity> {
    let found = store.identity();
    let node_id = NodeId::new(config.node.id).context("`node.id` must be at least 1")?;
    Ok(PeerIdentity {
        cluster_id: ClusterId(*found.cluster_id.as_bytes()),
        incarnation: Incarnation(found.incarnation),
        node_id,
        store_id: StoreId(found.store_id),
    })
}

/// Returns the members' addresses in the configuration. Connections fall back to them: if all nodes have moved, they
/// must reach each other before they can agree on their new addresses.
fn configured_addresses(config: &Config) -> BTreeMap<NodeId, PeerAddress> {
    let members = config.cluster.members.iter();
    let addresses = members.filter_map(|member| {
        let address = member.peer_address.parse().ok()?;
        Some((NodeId::new(member.id)?, address))
    });
    addresses.collect()
}
