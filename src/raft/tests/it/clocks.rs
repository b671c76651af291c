//! Tests with wrong clocks.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use aegis_raft::{Clock, SystemClock, TransferError};
use tokio::time::timeout;

use crate::cluster::{LONG, RaftCluster, eventually, id, test_settings};

/// A clock that a test can set to a wrong time.
#[derive(Default)]
struct AdjustableClock(AtomicI64);

impl AdjustableClock {
    fn set_ahead(&self, offset: Duration) {
        let offset_ms = i64::try_from(offset.as_millis()).unwrap();
        self.0.store(offset_ms, Ordering::Relaxed);
    }

    fn set_behind(&self, offset: Duration) {
        let offset_ms = i64::try_from(offset.as_millis()).unwrap();
        self.0.store(-offset_ms, Ordering::Relaxed);
    }
}

impl Clock for AdjustableClock {
    fn now_ms(&self) -> u64 {
        SystemClock.now_ms().saturating_add_signed(self.0.load(Ordering::Relaxed))
    }
}

async fn cluster(clocks: &[Arc<AdjustableClock>; 3]) -> RaftCluster {
    let mut cluster = RaftCluster::new(test_settings());
    for (number, clock) in (1..).zip(clocks) {
        cluster.clocks.insert(number, clock.clone());
        cluster.start(number).await;
    }
    cluster.found().await;
    cluster
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_with_a_fast_clock_is_replaced() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let cluster = cluster(&clocks).await;
    let old = cluster.leader().await;
    cluster.submit(old, "on time").await.unwrap();
    clocks[usize::try_from(old).unwrap() - 1].set_ahead(Duration::from_secs(60));

    // No follower accepts the old leader's timestamps, so the write is held until another node leads.
    cluster.submit(old, "late").await.unwrap();
    let new = cluster.leader().await;
    assert_ne!(new, old);
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["on time", "late"]);
    assert_eq!(cluster.status(new).leader, Some(id(new)));
}

/// While all clocks are wrong by the same amount, no node can notice it. Then the clocks are corrected.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn correcting_the_clocks_does_not_stop_writes() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let mut cluster = cluster(&clocks).await;
    let away = cluster.follower().await;
    cluster.kill(away).await;
    for clock in &clocks {
        clock.set_ahead(Duration::from_secs(900));
    }
    let old = cluster.leader().await;
    cluster.submit(old, "ahead").await.unwrap();
    for clock in &clocks {
        clock.set_ahead(Duration::ZERO);
    }
    cluster.submit(old, "corrected").await.unwrap();
    // The node lacks entries whose timestamps are now in the future. It must get them from the same leader or from
    // another one.
    cluster.start(away).await;
    let told = ["ahead", "corrected", "under another leader"];
    eventually("the node that was away has it", async || (cluster.journal(away) == told[..2]).then_some(())).await;
    let leader = cluster.leader().await;
    cluster.kill(leader).await;
    cluster.submit(away, told[2]).await.unwrap();
    let left = cluster.numbers();
    assert_eq!(cluster.agreed(&left).await, told);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_with_a_stopped_clock_is_replaced() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let cluster = cluster(&clocks).await;
    let old = cluster.leader().await;
    cluster.submit(old, "on time").await.unwrap();
    clocks[usize::try_from(old).unwrap() - 1].set_behind(Duration::from_secs(60));

    let new = eventually("another node leads", async || {
        let leader = cluster.leader().await;
        (leader != old).then_some(leader)
    })
    .await;
    cluster.submit(new, "on time again").await.unwrap();
    // The old leader refuses timestamps that are ahead of its own clock, until its clock is corrected.
    let others: Vec<u64> = (1..=3).filter(|number| *number != old).collect();
    let told = ["on time", "on time again"];
    assert_eq!(cluster.agreed(&others).await, told);
    clocks[usize::try_from(old).unwrap() - 1].set_behind(Duration::ZERO);
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, told);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_follower_with_a_wrong_clock_changes_nothing() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let cluster = cluster(&clocks).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    clocks[usize::try_from(follower).unwrap() - 1].set_ahead(Duration::from_secs(60));
    let term = cluster.status(leader).term;
    for round in 0..50 {
        cluster.submit(follower, &format!("{round}")).await.unwrap();
    }
    assert_eq!(cluster.agreed(&[1, 2, 3]).await.len(), 50);
    assert_eq!((cluster.leader().await, cluster.status(leader).term), (leader, term));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_with_a_wrong_clock_cannot_take_over() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let cluster = cluster(&clocks).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    clocks[usize::try_from(follower).unwrap() - 1].set_ahead(Duration::from_secs(60));
    let error = eventually("the follower compares its clock", async || {
        let error = cluster.raft(follower).clock_error()?;
        (!error.is_tolerated).then_some(error)
    })
    .await;
    // The other nodes' time is read between two readings of this clock, so the difference is only about right.
    assert!((59_000..=61_000).contains(&error.ahead_ms), "{error:?}");
    assert!(cluster.raft(leader).clock_error().unwrap().is_tolerated);
    let refused = cluster.raft(leader).transfer_leader(id(follower), LONG).await;
    assert!(matches!(refused, Err(TransferError::WrongClock { .. })), "{refused:?}");
}

const HOUR: Duration = Duration::from_secs(3_600);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_writes_nothing_while_the_only_other_voter_would_refuse_it() {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let mut cluster = cluster(&clocks).await;
    let (leader, away) = (cluster.leader().await, cluster.follower().await);
    cluster.kill(away).await;
    let last = cluster.status(leader).last_index;
    let clock = &clocks[usize::try_from(leader).unwrap() - 1];
    clock.set_ahead(HOUR);
    let mut write = Box::pin(cluster.submit(leader, "held"));
    assert!(timeout(Duration::from_millis(300), &mut write).await.is_err());
    assert_eq!(cluster.status(leader).last_index, last);
    clock.set_ahead(Duration::ZERO);
    write.await.unwrap();
}

/// All clocks are ahead while the leader writes an entry, and are right again when the followers get it.
async fn refused_entry(followers_running: usize) {
    let clocks: [Arc<AdjustableClock>; 3] = Default::default();
    let mut cluster = cluster(&clocks).await;
    let leader = cluster.leader().await;
    let followers: Vec<u64> = (1..=3).filter(|number| *number != leader).collect();
    for clock in &clocks {
        clock.set_ahead(HOUR);
    }
    cluster.submit(leader, "ahead").await.unwrap();
    cluster.agreed(&[1, 2, 3]).await;
    for away in &followers[followers_running..] {
        cluster.kill(*away).await;
    }
    let last = cluster.status(leader).last_index;
    cluster.faults.isolate(leader, 1..=3);
    let is_written = eventually("the entry is in the leader's log", async || {
        (cluster.status(leader).last_index > last).then_some(())
    });
    tokio::select! {
        outcome = cluster.submit(leader, "refused") => panic!("{outcome:?}"),
        () = is_written => {}
    }
    for clock in &clocks {
        clock.set_ahead(Duration::ZERO);
    }
    cluster.faults.heal();
    cluster.submit(followers[0], "on time").await.unwrap();
    let journal = cluster.agreed(&cluster.numbers()).await;
    assert!(journal.contains(&"on time".to_owned()), "{journal:?}");
    if followers_running == 2 {
        assert_eq!(journal, ["ahead", "on time"]);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_only_follower_refuses_its_entry_starts_a_new_term() {
    refused_entry(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_entry_all_followers_refuse_gives_way() {
    refused_entry(2).await;
}
