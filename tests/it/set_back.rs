//! A node whose data folder was set back to an older copy.

use std::process::Command;

use crate::cluster::{Cluster, eventually};
use crate::committee::AGENTS;
use crate::doctor::finding;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_that_was_set_back_catches_up_and_needs_a_new_key() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.lead(1).await;
    let (store, copy) = (
        cluster.node_dir(3).join("store"),
        cluster.dir.path().join("copy"),
    );
    cluster.kill(3);
    let copied = Command::new("cp").arg("-a").args([&store, &copy]).status();
    assert!(copied.unwrap().success());
    cluster.start_node(3);
    cluster.attest(AGENTS).await;
    eventually("node 3 has acknowledged all entries", async || {
        (cluster.status(1).await?["members"][2]["lag"] == 0).then_some(())
    })
    .await;
    assert_eq!(cluster.alarm(1, "node_set_back").await, None);

    cluster.kill(3);
    std::fs::remove_dir_all(&store).unwrap();
    std::fs::rename(&copy, &store).unwrap();
    cluster.start_node(3);
    cluster.node_ready(3).await;
    let found = finding(&cluster, "node_set_back").await;
    assert!(
        found["problem"].as_str().unwrap().starts_with("node 3 "),
        "{found}"
    );
    assert!(
        found["remedy"].as_str().unwrap().contains("a new key"),
        "{found}"
    );

    cluster.rotate_key(3).await;
    eventually("the alarm ends", async || {
        cluster
            .alarm(1, "node_set_back")
            .await
            .is_none()
            .then_some(())
    })
    .await;
}
