//! Starts a node in the test's own process.

use std::time::Duration;

use aegis_api::front::NO_FRONTS;
use aegis_api::metrics;
use aegis_node::start;
use tokio::runtime::Handle;

use crate::folder::{Charter, ClusterFolder, NodePlan, Ports};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_starts_from_a_new_folder_leads_and_stops() {
    let dir = tempfile::tempdir().unwrap();
    let plan = NodePlan::new(1, "127.0.0.1", Ports::of(8003, 1).unwrap());
    let (folder, _) = ClusterFolder::create(dir.path(), &Charter::named("test"), &[plan]).unwrap();
    let mut config = folder.read_node_config(1).unwrap();
    config.api.listen.set_port(0);
    config.api.events_listen.set_port(0);
    config.peers.listen.set_port(0);

    let (metrics, edge) = (metrics::install().unwrap(), Handle::current());
    let node = start(config, NO_FRONTS, metrics, None, &edge, &aegis_node::Honest);
    let node = node.await.unwrap();
    let leads = tokio::time::timeout(Duration::from_secs(60), node.raft().leads(true));
    leads.await.unwrap();
    node.stop().await.unwrap();
}
