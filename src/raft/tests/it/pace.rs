//! Followers that need more time than their leader to apply entries.

use std::sync::atomic::Ordering;
use std::time::Duration;

use aegis_raft::{BarrierError, Decline, RaftSettings, RaftSubmitError};
use bytes::Bytes;
use futures::future::join_all;

use crate::cluster::{LONG, RaftCluster, test_settings};
use crate::load::CommandLoad;

/// A leader proposes at most sixteen commands of this size before a majority has applied them.
const COMMAND_BYTES: usize = 64 << 10;
/// The maximum lag in entries. It is several times sixteen, because several batches are in progress at once.
const LAG_MAX: u64 = 64;

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_leader_waits_for_a_majority_to_apply() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let others = [1, 2, 3].into_iter().filter(|number| *number != leader);
    let others: Vec<u64> = others.collect();
    for number in &others {
        let slowness_ms = &cluster.running(*number).slowness_ms;
        slowness_ms.store(10, Ordering::Relaxed);
    }
    let applied = |number: &u64| cluster.status(*number).applied_index.unwrap();
    let load = CommandLoad::start_padded(&cluster, &[leader], 16, COMMAND_BYTES);
    for _ in 0..20 {
        load.progress(10).await;
        let nearest = others.iter().map(applied).max().unwrap();
        let lag = applied(&leader).saturating_sub(nearest);
        assert!(lag <= LAG_MAX, "the nearest follower lacks {lag} entries");
    }
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_follower_that_is_behind_does_not_report_the_leader() {
    let settings = RaftSettings { read_deadline: Duration::from_millis(200), ..test_settings() };
    let cluster = RaftCluster::founded(3, settings).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    let slowness_ms = &cluster.running(follower).slowness_ms;
    slowness_ms.store(1_000, Ordering::Relaxed);
    cluster.submit(leader, "a command").await.unwrap();
    let raft = cluster.raft(follower);
    let read = raft.read_barrier().await;
    assert_eq!(read, Err(BarrierError::Behind { entries: 1 }));
    assert!(raft.is_led(LONG).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn an_overloaded_leader_refuses_before_the_deadline() {
    let settings = RaftSettings { submit_deadline: Duration::from_secs(3), ..test_settings() };
    let cluster = RaftCluster::founded(3, settings).await;
    let leader = cluster.leader().await;
    for number in [1, 2, 3].into_iter().filter(|number| *number != leader) {
        let slowness_ms = &cluster.running(number).slowness_ms;
        slowness_ms.store(300, Ordering::Relaxed);
    }
    let raft = cluster.raft(leader);
    let mut refused = Vec::new();
    // Commands that are submitted together form one batch. A leader accepts or refuses the whole batch.
    for round in 0..4 {
        let command = |letter| Bytes::from([vec![round], vec![letter; COMMAND_BYTES]].concat());
        let answers = join_all((b'a'..=b'z').map(|letter| raft.submit(command(letter)))).await;
        refused.extend(answers.into_iter().filter_map(Result::err));
    }
    assert!(!refused.is_empty(), "no command was refused, although followers need 300 ms for each");
    let busy = RaftSubmitError::Declined(Decline::Busy);
    assert!(refused.iter().all(|error| *error == busy), "{refused:?}");
}
