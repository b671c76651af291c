//! A node goes back to a copy of its disk, and commits a second history with a node that was away.

use std::time::Duration;

use aegis_raft::RaftSettings;

use crate::cluster::{RaftCluster, eventually, id, test_settings};
use crate::journal::FALSEHOOD;

/// Node 2 has committed `first` with node 1. Then node 1 forgets that, and commits `second` with node 3, which reuses
/// the log ids.
async fn forked(first: &[&str], second: &[&str]) -> RaftCluster {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;

    cluster.submit(1, "shared").await.unwrap();
    cluster.agreed(&[1, 2, 3]).await;
    for number in 1..=3 {
        cluster.kill(number).await;
    }
    let copy = cluster.copy_disk(1).await;
    for (other, commands) in [(2, first), (3, second)] {
        cluster.start(1).await;
        cluster.start(other).await;
        for command in commands {
            cluster.submit(1, command).await.unwrap();
        }
        cluster.agreed(&[1, other]).await;
        if other == 2 {
            cluster.kill(1).await;
            cluster.kill(2).await;
            cluster.set_back(1, &copy).await;
        }
    }
    cluster.start(2).await;
    cluster
}

async fn assert_refused(cluster: &RaftCluster, own: &[&str]) {
    let refused = eventually("node 2 refuses the leader", async || cluster.raft(2).forked_leader()).await;
    assert_ne!(refused, id(2));
    cluster.submit(3, "later").await.unwrap();
    assert_eq!(cluster.journal(2), [&["shared"], own].concat());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_does_not_append_a_longer_history_to_its_own() {
    let cluster = forked(&["for"], &["against", "a", "b"]).await;
    assert_refused(&cluster, &["for"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_does_not_acknowledge_a_shorter_history() {
    let cluster = forked(&["for", "a", "b"], &["against"]).await;
    assert_refused(&cluster, &["for", "a", "b"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn followers_refuse_a_command_that_they_know_to_be_false() {
    let settings = RaftSettings { submit_deadline: Duration::from_secs(2), ..test_settings() };
    let cluster = RaftCluster::founded(3, settings).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    let last = cluster.status(follower).last_index;
    cluster.raft(leader).submit(FALSEHOOD.into()).await.unwrap_err();
    assert_eq!(cluster.status(follower).last_index, last);
}
