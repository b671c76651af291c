//! The replacement of a leader whose process has died, and false alarms.

use aegis_raft::RaftSettings;

use crate::cluster::{LONG, RaftCluster, eventually, id, test_settings};

/// No election timeout ends before a step of a test fails. So node 1, the first founder, leads, and every later
/// election is a failover or a transfer.
fn without_timeouts() -> RaftSettings {
    RaftSettings { election_timeout_min: LONG, election_timeout_max: LONG * 2, ..test_settings() }
}

/// Kills the leader, and checks that one election makes `heir` the leader, and that a waiting write reaches it.
async fn assert_fails_over(cluster: &mut RaftCluster, leader: u64, heir: u64) {
    let term = cluster.status(leader).term;
    cluster.kill(leader).await;
    let last = *cluster.numbers().last().unwrap();
    let command = format!("after {leader}");
    cluster.submit(last, &command).await.unwrap();
    assert_eq!((cluster.leader().await, cluster.status(heir).term), (heir, term + 1));
    let journal = cluster.agreed(&cluster.numbers()).await;
    assert_eq!(journal.last(), Some(&command));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn five_voters_replace_two_leaders_in_turn() {
    let mut cluster = RaftCluster::founded(5, without_timeouts()).await;
    assert_fails_over(&mut cluster, 1, 2).await;
    // The dead node 1 would now be the first choice.
    assert_fails_over(&mut cluster, 2, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_longer_log_wins_and_a_learner_follows() {
    let mut cluster = RaftCluster::founded(3, without_timeouts()).await;
    cluster.start(4).await;
    let learner = cluster.node(4);
    cluster.raft(1).add_learner(id(4), learner, None).await.unwrap();
    cluster.agreed(&[1, 2, 3, 4]).await;
    cluster.faults.cut(1, 2);
    cluster.submit(1, "without node 2").await.unwrap();
    assert_fails_over(&mut cluster, 1, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_distrusted_follower_is_passed_over() {
    let mut cluster = RaftCluster::new(without_timeouts());
    cluster.distrusted = Some(id(2));
    for number in [1, 2, 3] {
        cluster.start(number).await;
    }
    cluster.found().await;
    assert_fails_over(&mut cluster, 1, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn false_alarms_depose_nobody() {
    let mut cluster = RaftCluster::founded(3, without_timeouts()).await;
    let term = cluster.status(1).term;
    for (alarmed, other) in [(2, 3), (3, 2)] {
        // The leader refuses both followers, but still reaches one of them.
        for (from, to) in [(other, 1), (alarmed, 1), (1, alarmed)] {
            cluster.refuse(from, to);
        }
        // A node asks again only after it has evaluated the answers.
        let asked = cluster.faults.pre_votes(alarmed);
        eventually("failed rounds of pre-votes", async || {
            (cluster.faults.pre_votes(alarmed) > asked + 2).then_some(())
        })
        .await;
        for (from, to) in [(other, 1), (alarmed, 1), (1, alarmed)] {
            cluster.reconnect(from, to);
        }
        let command = format!("from {alarmed}");
        cluster.submit(alarmed, &command).await.unwrap();
        cluster.agreed(&[1, 2, 3]).await;
        assert_eq!((cluster.leader().await, cluster.status(1).term), (1, term));
    }
    assert_fails_over(&mut cluster, 1, 2).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_loses_all_connections_is_replaced_and_follows() {
    let cluster = RaftCluster::founded(3, without_timeouts()).await;
    let term = cluster.status(1).term;
    for (from, to) in [(1, 2), (1, 3), (2, 1), (3, 1)] {
        cluster.refuse(from, to);
    }
    assert_eq!(cluster.leader_among(&[2, 3]).await, 2);
    for (from, to) in [(1, 2), (1, 3), (2, 1), (3, 1)] {
        cluster.reconnect(from, to);
    }
    assert_eq!((cluster.leader().await, cluster.status(1).term), (2, term + 1));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_graceful_stop_causes_one_election() {
    let mut cluster = RaftCluster::founded(3, without_timeouts()).await;
    let term = cluster.status(1).term;
    let stopped = cluster.raft(1).step_down_and_stop(LONG).await;
    cluster.bury(1).await;
    for number in [2, 3] {
        cluster.submit(number, "after").await.unwrap();
        let status = cluster.status(number);
        assert_eq!((status.leader, status.term), (stopped.handed_to, term + 1));
    }
}
