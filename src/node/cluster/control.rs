//! Connects the parts that manage the cluster.

use std::sync::Arc;

use super::admin::Admin;
use super::autopilot::Autopilot;
use super::level::Levels;
use super::reports::PeerReports;
use crate::replica::LedgerReplica;
use crate::setup::NodeSetup;

/// The parts of a node that manage the cluster. They start no task themselves.
pub(crate) struct ClusterControl {
    pub(crate) reports: Arc<PeerReports>,
    pub(crate) levels: Arc<Levels>,
    pub(crate) autopilot: Arc<Autopilot>,
    pub(crate) admin: Arc<Admin>,
}

impl ClusterControl {
    pub(crate) fn new(setup: &NodeSetup, replica: &LedgerReplica) -> Self {
        let config = &setup.config;
        let LedgerReplica { raft, store, peers, admission, .. } = replica;
        let reports = Arc::new(PeerReports::new(setup, replica));
        let levels = Arc::new(Levels::new(config, Arc::clone(raft), store.clone(), Arc::clone(&reports)));
        let autopilot = Arc::new(Autopilot::new(Arc::clone(raft), Arc::clone(&reports), config));
        let admin = Arc::new(Admin {
            raft: Arc::clone(raft),
            peers: peers.clone(),
            admission: Arc::clone(admission),
            reports: Arc::clone(&reports),
            levels: Arc::clone(&levels),
            autopilot: Arc::clone(&autopilot),
        });
        Self { reports, levels, autopilot, admin }
    }
}
