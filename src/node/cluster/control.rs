//! Connects the parts that manage the cluster.

use std::sync::Arc;

use aegis_committee::SeatHandle;
use aegis_config::Config;
use aegis_peers::Peers;
use aegis_raft::RaftNode;
use aegis_storage::Store;

use super::admin::Admin;
use super::autopilot::Autopilot;
use super::level::Levels;
use super::reports::PeerReports;

/// The parts of a node that manage the cluster. They start no task themselves.
pub(crate) struct ClusterControl {
    pub(crate) reports: Arc<PeerReports>,
    pub(crate) levels: Arc<Levels>,
    pub(crate) autopilot: Arc<Autopilot>,
    pub(crate) admin: Arc<Admin>,
}

impl ClusterControl {
    pub(crate) fn new(
        config: &Config,
        raft: &Arc<RaftNode>,
        store: &Store,
        peers: &Peers,
        seat: Option<SeatHandle>,
    ) -> Self {
        let reports = Arc::new(PeerReports::new(
            config,
            Arc::clone(raft),
            peers.clone(),
            store.clone(),
            seat,
        ));
        let levels = Arc::new(Levels::new(
            config,
            Arc::clone(raft),
            store.clone(),
            Arc::clone(&reports),
        ));
        let autopilot = Arc::new(Autopilot::new(
            Arc::clone(raft),
            Arc::clone(&reports),
            config.autopilot.clone(),
            config.raft.promote_lag_max,
        ));
        let admin = Arc::new(Admin {
            raft: Arc::clone(raft),
            peers: peers.clone(),
            reports: Arc::clone(&reports),
            levels: Arc::clone(&levels),
            autopilot: Arc::clone(&autopilot),
        });
        Self {
            reports,
            levels,
            autopilot,
            admin,
        }
    }
}
