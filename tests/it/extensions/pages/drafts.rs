//! A browser writes in a draft while the cluster has no majority.

use super::{Steps, journey};
use aegis_testkit::secret;

use crate::support::cluster::Cluster;
use crate::support::files::write_secret;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_browser_and_an_agent_edit_on_nodes_that_cannot_reach_each_other() {
    aegis_testkit::needs!("chromium", "node_modules", "tzdata");
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 2).await;
    let keys = [1, 2].map(|n| {
        let path = cluster.dir.path().join(format!("a{n}.pem"));
        write_secret(&path, &secret(n).to_pem());
        path
    });
    let nodes = [cluster.root(1), cluster.root(2)];
    let mut apart = Steps::start(journey("apart.mjs", &[]).args(nodes).args(keys));

    apart.reaches("both nodes have the draft");
    cluster.kill(3);
    cluster.stop(2).await;
    apart.go_on();
    apart.reaches("the browser has edited");
    cluster.kill(1);
    cluster.start_node(2);
    apart.go_on();
    apart.reaches("the agent has edited");
    cluster.start_node(1);
    apart.go_on();
    apart.ends();
}
