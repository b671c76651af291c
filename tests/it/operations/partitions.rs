//! Tests the status and the errors on each side of a network partition, and after it has healed.

use aegis_testkit::rights;
use reqwest::StatusCode;

use crate::support::cluster::{Cluster, eventually};
use crate::support::doctor::finding;
use crate::support::faults::Partition;

/// Waits until `aegis status`, with only this node as its endpoint, prints all these texts.
async fn status_says(cluster: &Cluster, node: u64, expected: &[&str]) {
    eventually(&format!("node {node} says {expected:?}"), async || {
        let status = cluster.cli_ok(&["--endpoint", &cluster.root(node), "status"]);
        expected.iter().all(|text| status.contains(text)).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_side_says_what_it_can_do_and_afterwards_what_happened() {
    aegis_testkit::needs!("iptables");
    if !rights::is_root() {
        return rights::skip("it needs root to add firewall rules");
    }
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 1).await;
    let ballot = cluster.propose(1, "Decided meanwhile").await;
    let away = cluster.leader().await;
    let others = [away % 3 + 1, (away + 1) % 3 + 1];
    let partition = Partition::around(&cluster, away);

    let only_stale = "Meanwhile this node accepts no writes, and answers only stale reads.";
    status_says(&cluster, away, &["Nothing can be decided now.", only_stale]).await;
    let majority = format!("2 of 3 voting nodes answer, and accept reads and writes. Silent: node-{away}.");
    status_says(&cluster, others[0], &[&majority]).await;
    let vote = ballot.vote(1, "for");
    let (write, read) = tokio::join!(cluster.post(away, "/votes", &vote), cluster.get(away, "/proposals"));
    for (status, body) in [write, read] {
        assert_eq!(status, StatusCode::SERVICE_UNAVAILABLE, "{body}");
        let detail = body["detail"].as_str().unwrap();
        assert!(detail.contains("bring back node") && detail.ends_with(only_stale), "{detail}");
    }
    assert_eq!(finding(&cluster, "node_cut_off").await["node"], format!("node-{away}"));
    eventually("the majority accepts the vote", async || {
        let (status, _) = cluster.post(others[0], "/votes", &vote).await;
        status.is_success().then_some(())
    })
    .await;
    for node in others {
        eventually("the node has been missed for a while", async || {
            let status = cluster.status(node).await?;
            let member = &status["members"][usize::try_from(away).unwrap() - 1];
            member["silent_since"].as_str().map(drop)
        })
        .await;
    }

    drop(partition);
    let ended = format!("these votes ended meanwhile: {} approved", ballot.proposal);
    for node in others {
        let absence = format!("node-{away} did not answer node {node} from ");
        status_says(&cluster, node, &[&absence, &ended]).await;
    }

    // A node that has restarted remembers nothing, so the command asks the other endpoints.
    cluster.kill(away);
    cluster.start_node(away);
    cluster.ready().await;
    let leader = cluster.leader().await;
    let follower = others.into_iter().find(|node| *node != leader).unwrap();
    let endpoints = [away, follower].map(|node| cluster.root(node)).join(",");
    eventually("the absence is still reported", async || {
        let status = cluster.cli_ok(&["--endpoint", &endpoints, "status"]);
        status.contains(&format!("node-{away} did not answer node {follower}")).then_some(())
    })
    .await;
}
