//! One node goes back to a copy of its folder, and Raft commits a second history.

use std::fs;
use std::process::Command;

use reqwest::StatusCode;
use rustix::process::Signal;

use crate::support::cluster::Cluster;
use crate::support::committee::certificate;

/// Nodes 2 and 4 have a history in which `prop_1` is approved and certified. They are down. Nodes 1 and 3 have rejected it
/// in another one.
pub struct Fork {
    pub cluster: Cluster,
    pub certificate: String,
}

impl Fork {
    pub async fn make() -> Self {
        let mut cluster = Cluster::init_with_committee();
        cluster.start_all();
        cluster.ready().await;
        cluster.attest(1).await;
        let (house, lunch) = (cluster.propose(1, "House").await, cluster.propose(1, "Lunch").await);
        cluster.lead(1).await;
        cluster.settled().await;
        cluster.kill(3);
        let (store, old) = (cluster.node_dir(1).join("store"), cluster.dir.path().join("old"));
        cluster.signal(1, Signal::STOP);
        assert!(Command::new("cp").arg("-a").args([&store, &old]).status().unwrap().success());
        cluster.signal(1, Signal::CONT);
        cluster.lead(1).await;
        let (status, body) = cluster.post(1, "/votes", &house.vote(1, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        let first = certificate(&cluster, 2, "prop_1").await;
        certificate(&cluster, 4, "prop_1").await;
        for id in [2, 4] {
            cluster.stop(id).await;
        }
        cluster.kill(1);

        fs::remove_dir_all(&store).unwrap();
        fs::rename(old, store).unwrap();
        cluster.start_node(1);
        cluster.start_node(3);
        cluster.lead(1).await;
        for vote in [lunch.vote(1, "for"), house.vote(1, "against")] {
            let (status, body) = cluster.post(1, "/votes", &vote).await;
            assert_eq!(status, StatusCode::CREATED, "{body}");
        }
        Self { cluster, certificate: first }
    }

    /// Starts a node of the first history, and checks that it stays out of the second one.
    pub async fn assert_refuses(&mut self, id: u64) {
        let cluster = &mut self.cluster;
        cluster.start_node(id);
        cluster.raises(id, "history_forked").await;
        assert_eq!(cluster.get_root(id, "/readyz").await.0, StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(cluster.get(id, "/proposals/prop_1").await.0, StatusCode::SERVICE_UNAVAILABLE);
        let (_, second) = cluster.get(1, "/proposals/prop_1?consistency=stale").await;
        assert!(second["status"] == "rejected" && second["certified"] == false, "{second}");
    }
}
