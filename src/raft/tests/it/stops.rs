//! Transfers of leadership and stops of nodes. Neither may cause a failed request.

use std::time::Duration;

use aegis_raft::{RaftSettings, RaftStatus, RaftSubmitError, TransferError};
use futures::future::join_all;
use tokio::time::timeout;

use crate::cluster::{LONG, RaftCluster, id, test_settings};
use crate::load::CommandLoad;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_fails_when_leadership_is_transferred() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let load = CommandLoad::start(&cluster, &[1, 2, 3], 24);
    for _ in 0..6 {
        load.progress(100).await;
        let leader = cluster.leader().await;
        let to = leader % 3 + 1;
        // Reads that arrive during the transfer must be held, too.
        let reads = join_all([1, 2, 3].map(|number| cluster.raft(number).read_barrier()));
        let (moved, reads) = tokio::join!(cluster.raft(leader).transfer_leader(id(to), LONG), reads);
        moved.unwrap();
        assert_eq!(cluster.leader().await, to);
        assert!(reads.iter().all(Result::is_ok), "{reads:?}");
    }
    load.progress(100).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_can_transfer_leadership_right_after_its_election() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let mut leader = cluster.leader().await;
    for round in 0..20 {
        let raft = cluster.raft(leader);
        let leads = |status: &RaftStatus| status.leader == Some(id(leader));
        raft.watch().wait_for(leads).await.unwrap();
        leader = if round % 2 == 0 {
            let to = leader % 3 + 1;
            raft.transfer_leader(id(to), LONG).await.unwrap();
            to
        } else {
            raft.hand_over(LONG).await.unwrap().unwrap().get()
        };
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_fails_during_a_rolling_restart() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    for _ in 0..3 {
        let load = CommandLoad::start(&cluster, &[1, 2, 3], 24);
        load.progress(100).await;
        let leader = cluster.leader().await;
        let stopped = cluster.raft(leader).step_down_and_stop(LONG).await;
        assert_ne!(stopped.handed_to, None);
        assert_eq!(stopped.unanswered, 0);
        load.progress(100).await;
        let report = load.finish().await;
        assert_eq!(report.failed, []);

        cluster.bury(leader).await;
        cluster.start(leader).await;
        report.check(&cluster.agreed(&[1, 2, 3]).await);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stopping_a_follower_fails_no_request() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let load = CommandLoad::start(&cluster, &[1, 2, 3], 24);
    load.progress(100).await;
    let follower = cluster.follower().await;
    let stopped = cluster.raft(follower).step_down_and_stop(LONG).await;
    assert_eq!((stopped.handed_to, stopped.unanswered), (None, 0));
    let refused = cluster.submit(follower, "too late").await;
    assert_eq!(refused, Err(RaftSubmitError::Stopping));
    load.progress(100).await;
    assert_eq!(load.finish().await.failed, []);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_transferred_only_to_a_suitable_voter() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    let raft = cluster.raft(leader).clone();
    let transfer = async |to| raft.transfer_leader(id(to), LONG).await;

    assert_eq!(transfer(leader).await, Ok(()));
    assert_eq!(transfer(9).await, Err(TransferError::NotVoter { to: id(9) }));
    cluster.start(4).await;
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    assert_eq!(transfer(4).await, Err(TransferError::NotVoter { to: id(4) }));
    let elsewhere = cluster.raft(follower).transfer_leader(id(4), LONG).await;
    assert_eq!(elsewhere, Err(TransferError::NotLeader { leader: Some(id(leader)) }));

    cluster.faults.isolate(follower, [1, 2, 3]);
    crate::cluster::eventually("refusal of a silent target", async || {
        matches!(raft.status().members.iter().find(|member| member.id == id(follower))?.silent_for, Some(silent) if silent > cluster.settings.election_timeout_min).then_some(())
    })
    .await;
    assert!(matches!(transfer(follower).await, Err(TransferError::Silent { .. })));
    assert_eq!(cluster.leader_among(&[leader]).await, leader);
    cluster.submit(leader, "still here").await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_not_transferred_to_a_voter_that_lags() {
    let settings = RaftSettings { transfer_lag_max: 0, ..test_settings() };
    let cluster = RaftCluster::founded(3, settings).await;
    let load = CommandLoad::start(&cluster, &[1, 2, 3], 24);
    // If the target happens to have the whole log at this moment, it becomes the leader, and the test continues with
    // the next node.
    let refused = crate::cluster::eventually("refusal of a target that lags", async || {
        let leader = cluster.leader().await;
        let to = id(leader % 3 + 1);
        cluster.raft(leader).transfer_leader(to, LONG).await.err()
    })
    .await;
    assert!(matches!(refused, TransferError::Lagging { lag, lag_max: 0, .. } if lag > 0), "{refused:?}");
    assert_eq!(load.finish().await.failed, []);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_leadership_transfer_is_reported() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    // The target passes the check. Then it is disconnected, before the leader asks it to take over.
    cluster.faults.isolate(follower, [1, 2, 3]);
    let after = Duration::from_millis(50);
    let failed = cluster.raft(leader).transfer_leader(id(follower), after).await;
    assert_eq!(failed, Err(TransferError::TimedOut { to: id(follower), after }));

    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != follower).collect();
    cluster.submit(leader, "in spite of it").await.unwrap();
    cluster.raft(leader).read_barrier().await.unwrap();
    cluster.faults.heal();
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["in spite of it"]);
    assert_eq!(others.len(), 2);
}

/// The test covers brief commands and other commands, because they are applied on different threads.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_panic_of_the_state_machine_stops_the_node() {
    for command in ["panic", "panic!"] {
        let cluster = RaftCluster::founded(1, RaftSettings::default()).await;
        let raft = cluster.raft(1);
        let submitted = cluster.submit(1, command);
        let failed = async { timeout(LONG, raft.failed()).await.unwrap() };
        let (answer, reason) = tokio::join!(submitted, failed);
        assert!(matches!(answer, Err(RaftSubmitError::Unknown { .. })), "{answer:?}");
        assert!(reason.contains("the state machine panicked"), "{reason}");
    }
}
