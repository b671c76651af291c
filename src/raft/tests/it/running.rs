//! Faults after which a cluster must go on by itself: a disk that was set back, a failed transfer, and a leader that
//! nobody can call.

use std::time::Duration;

use aegis_raft::{RaftSettings, TransferError};
use futures::FutureExt as _;
use tokio::time::timeout;

use crate::cluster::{LONG, RaftCluster, eventually, id, test_settings};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_that_was_set_back_is_reported_and_catches_up() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    cluster.kill(follower).await;
    let copy = cluster.copy_disk(follower).await;
    cluster.start(follower).await;
    cluster.submit(leader, "lost").await.unwrap();
    eventually("the follower acknowledges the entry", async || {
        let members = cluster.status(leader).members;
        members.iter().all(|it| it.lag == Some(0)).then_some(())
    })
    .await;
    assert_eq!(cluster.raft(leader).next_set_back().now_or_never(), None);

    cluster.kill(follower).await;
    cluster.set_back(follower, &copy).await;
    cluster.start(follower).await;
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["lost"]);
    let found = timeout(LONG, cluster.raft(leader).next_set_back()).await;
    assert_eq!(found, Ok(id(follower)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_starts_a_new_term_if_its_successor_cannot_win() {
    let settings = RaftSettings {
        election_timeout_min: Duration::from_secs(1),
        election_timeout_max: Duration::from_millis(1_200),
        ..test_settings()
    };
    let mut cluster = RaftCluster::founded(2, settings).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    let term = cluster.status(leader).term;
    // The follower dies so shortly before the transfer that it still seems to be a good successor.
    cluster.kill(follower).await;
    let raft = cluster.raft(leader).clone();
    let transfer = raft.transfer_leader(id(follower), Duration::from_secs(1));
    let failed = transfer.await;
    assert!(matches!(failed, Err(TransferError::TimedOut { .. })), "{failed:?}");
    eventually("a new term", async || (raft.status().term > term).then_some(())).await;
    cluster.start(follower).await;
    cluster.submit(leader, "after").await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_no_voter_can_call_hands_over() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let old = cluster.leader().await;
    let others: Vec<u64> = (1..=3).filter(|number| *number != old).collect();
    for follower in &others {
        cluster.refuse(*follower, old);
    }
    cluster.submit(others[0], "forwarded").await.unwrap();
    cluster.leader_among(&others).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_knows_for_how_long_it_has_been_behind() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    let slowness_ms = &cluster.running(follower).slowness_ms;
    slowness_ms.store(3_000, std::sync::atomic::Ordering::Relaxed);
    cluster.submit(leader, "slow").await.unwrap();
    let behind_for = || cluster.raft(follower).behind_for();
    eventually("the follower is behind", async || (behind_for() > Duration::from_millis(200)).then_some(())).await;
    cluster.agreed(&[1, 2, 3]).await;
    assert_eq!(behind_for(), Duration::ZERO);
}
