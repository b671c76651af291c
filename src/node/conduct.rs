//! The seams at which the simulation turns a node into a liar.

use std::sync::Arc;

use aegis_peers::{PeerService, Peers};
use aegis_raft::Admission;

/// Each method gets a part of an honest node, and returns the part to use.
pub trait NodeConduct {
    fn admission(&self, honest: Arc<dyn Admission>) -> Arc<dyn Admission> {
        honest
    }

    fn peers(&self, honest: Peers) -> Peers {
        honest
    }

    fn service(&self, honest: Arc<dyn PeerService>) -> Arc<dyn PeerService> {
        honest
    }
}

pub struct Honest;

impl NodeConduct for Honest {}
