//! Elections, replication and reads, and the limits of a replaced leader.

use std::sync::Arc;

use aegis_raft::{BarrierError, Decline, Position, RaftRole, RaftSettings, RaftSubmitError};
use bytes::Bytes;

use crate::cluster::{RaftCluster, eventually, test_settings};
use crate::journal;
use crate::load::CommandLoad;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_cluster_elects_a_leader_and_accepts_writes() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    for (number, command) in [(1, "a"), (2, "b"), (3, "c"), (leader, "a")] {
        cluster.submit(number, command).await.unwrap();
    }
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["a", "b", "c"]);

    for number in [1, 2, 3] {
        let committed = cluster.running(number).committed.lock().unwrap().clone();
        assert!(committed.is_sorted());
        let last = cluster.status(number).applied_index.unwrap();
        assert_eq!(committed.last().map(|position: &Position| position.index), Some(last));
    }
    // Founding the cluster again changes nothing.
    let members = [(1, 1)].map(|(number, node)| (crate::cluster::id(number), cluster.node(node)));
    assert_eq!(cluster.raft(1).bootstrap(members.into()).await, Ok(false));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_voter_becomes_the_leader() {
    let cluster = RaftCluster::founded(1, test_settings()).await;
    let answer = cluster.submit(1, "a").await.unwrap().answer;
    assert_eq!(journal::number(&answer), 1);
    assert_eq!(cluster.raft(1).read_barrier().await.ok(), cluster.status(1).applied_index);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_reads_the_writes_that_it_has_forwarded() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let follower = cluster.follower().await;
    for round in 0..20 {
        let committed = cluster.submit(follower, &format!("x{round}")).await.unwrap();
        for number in [1, 2, 3] {
            let reflected = cluster.raft(number).read_barrier().await.unwrap();
            assert!(reflected >= committed.position.index);
            assert_eq!(cluster.journal(number).len(), round + 1);
        }
    }
    let many = (0..100).map(|n| Bytes::from(format!("m{n}"))).collect();
    let results = cluster.raft(follower).submit_many(many).await.unwrap();
    let numbers: Vec<_> = results.iter().map(|result| journal::number(&result.as_ref().unwrap().answer)).collect();
    assert_eq!(numbers, (21..=120).collect::<Vec<_>>());
}

/// A command of a newer version must not get into the log of older nodes, because all of them would stop when they
/// apply it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_refuses_commands_that_it_cannot_read() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let follower = cluster.follower().await;
    let unreadable = RaftSubmitError::Declined(Decline::Unreadable);
    let poison = || Bytes::from_static(journal::POISON);
    let refused = cluster.raft(follower).submit(poison()).await;
    assert_eq!(refused, Err(unreadable.clone()));

    let around = vec!["a".into(), poison(), "b".into()];
    let results = cluster.raft(follower).submit_many(around).await.unwrap();
    assert_eq!(results[1], Err(unreadable));
    assert!(results[0].is_ok() && results[2].is_ok(), "{results:?}");
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["a", "b"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn commands_above_the_limits_are_refused_at_once() {
    let settings = RaftSettings { proposals_max: 4, ..test_settings() };
    let cluster = RaftCluster::founded(1, settings).await;
    let bytes_max = aegis_raft::COMMAND_BYTES_MAX;
    let refused = cluster.raft(1).submit(vec![0; bytes_max + 1].into()).await;
    assert_eq!(refused, Err(RaftSubmitError::TooLarge { bytes: bytes_max + 1, bytes_max }));
    cluster.raft(1).submit(vec![b'x'; bytes_max].into()).await.unwrap();

    let five = (0..5).map(|n| Bytes::from(format!("{n}"))).collect();
    let refused = cluster.raft(1).submit_many(five).await;
    assert!(matches!(refused, Err(RaftSubmitError::Busy { limit: 4, .. })), "{refused:?}");
}

/// The follower has enough free disk space, but the leader does not.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_with_a_full_disk_declines_forwarded_commands() {
    let settings = RaftSettings { proposals_max: 4, ..test_settings() };
    let mut cluster = RaftCluster::founded(3, settings).await;
    let follower = cluster.follower().await;
    cluster.kill(follower).await;
    cluster.settings = test_settings();
    cluster.start(follower).await;

    let five = (0..5).map(|n| Bytes::from(format!("{n}"))).collect();
    let results = cluster.raft(follower).submit_many(five).await.unwrap();
    assert_eq!(results, vec![Err(RaftSubmitError::Declined(Decline::Busy)); 5]);
    cluster.submit(follower, "one").await.unwrap();
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["one"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_write_is_lost_when_the_leader_is_killed() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != leader).collect();
    let load = CommandLoad::start(&cluster, &others, 16);
    load.progress(100).await;
    cluster.kill(leader).await;
    load.progress(100).await;
    let heir = cluster.leader_among(&others).await;
    let mut members = cluster.status(heir).members.into_iter();
    let dead = members.find(|member| member.id.get() == leader).unwrap();
    assert_eq!(dead.lag, None, "the status shows a lag for a stopped node");
    cluster.start(leader).await;
    load.progress(100).await;
    let report = load.finish().await;

    // No submission may fail, because its deadline is longer than an election.
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restarted_cluster_keeps_its_state() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let load = CommandLoad::start(&cluster, &[1, 2, 3], 8);
    load.progress(200).await;
    let report = load.finish().await;
    let journal = cluster.agreed(&[1, 2, 3]).await;
    report.check(&journal);
    for number in [1, 2, 3] {
        cluster.kill(number).await;
    }
    for number in [1, 2, 3] {
        cluster.start(number).await;
    }
    for number in [1, 2, 3] {
        cluster.raft(number).recovered(crate::cluster::LONG).await.unwrap();
        assert_eq!(cluster.journal(number), journal);
    }
    cluster.submit(1, "after").await.unwrap();
    assert_eq!(cluster.agreed(&[1, 2, 3]).await.len(), journal.len() + 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_isolated_leader_accepts_no_reads_or_writes() {
    let settings = RaftSettings {
        submit_deadline: std::time::Duration::from_secs(2),
        read_deadline: std::time::Duration::from_secs(2),
        ..test_settings()
    };
    let cluster = RaftCluster::founded(3, settings).await;
    let old = cluster.leader().await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != old).collect();
    cluster.submit(old, "before").await.unwrap();
    cluster.faults.isolate(old, [1, 2, 3]);

    // The read and the write are sent at once. The old leader's lease may still be valid then, while the other nodes
    // elect a new leader.
    let (write, read, new) = tokio::join!(
        cluster.submit(old, "into the void"),
        cluster.raft(old).read_barrier(),
        cluster.leader_among(&others),
    );
    let after = std::time::Duration::from_secs(2);
    assert!(matches!(write, Err(RaftSubmitError::Unknown { .. } | RaftSubmitError::NoLeader { .. })), "{write:?}");
    assert_eq!(read, Err(BarrierError::NoLeader { after }));

    // The old leader still believes that it leads, but the other nodes refuse the confirmation that it needs for a
    // read.
    cluster.submit(new, "elsewhere").await.unwrap();
    let read = cluster.raft(old).read_barrier().await;
    assert!(matches!(read, Err(BarrierError::NoLeader { .. })), "{read:?}");
    assert_eq!(cluster.submit(old, "again").await, Err(RaftSubmitError::NoLeader { after }));
    assert_eq!(cluster.journal(old), ["before"]);

    cluster.faults.heal();
    assert_eq!(cluster.leader().await, new);
    cluster.submit(old, "healed").await.unwrap();
    let journal = cluster.agreed(&[1, 2, 3]).await;
    assert_eq!(journal, ["before", "elsewhere", "healed"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_returning_follower_does_not_cause_an_election() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    let term = cluster.status(leader).term;
    cluster.faults.isolate(follower, [1, 2, 3]);
    eventually("silence of the follower", async || {
        let members = cluster.raft(leader).members();
        let member = members.iter().find(|member| member.id.get() == follower)?;
        (member.state == aegis_raft::RaftMemberState::Silent).then_some(())
    })
    .await;
    cluster.submit(leader, "without you").await.unwrap();
    cluster.faults.heal();
    assert_eq!(cluster.agreed(&[1, 2, 3]).await, ["without you"]);
    assert_eq!((cluster.leader().await, cluster.status(leader).term), (leader, term));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_continues_with_one_of_two_followers() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let lonely = cluster.follower().await;
    let term = cluster.status(leader).term;
    cluster.faults.cut(leader, lonely);
    let load = CommandLoad::start(&cluster, &[leader], 8);
    // This is long enough for the isolated node to reach its election timeout more than once.
    let silent = |status: &aegis_raft::RaftStatus| {
        let member = status.members.iter().find(|member| member.id.get() == lonely);
        member.and_then(|member| member.silent_for) > Some(cluster.settings.election_timeout_max * 3)
    };
    load.progress(50).await;
    cluster.raft(leader).watch().wait_for(silent).await.unwrap();
    load.progress(50).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    assert_eq!(cluster.status(leader).term, term);
    cluster.faults.heal();
    report.check(&cluster.agreed(&[1, 2, 3]).await);
    assert_eq!((cluster.leader().await, cluster.status(leader).term), (leader, term));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_messages_lose_no_entries() {
    let settings = RaftSettings { replication_timeout: std::time::Duration::from_millis(300), ..test_settings() };
    let cluster = RaftCluster::founded(3, settings).await;
    cluster.faults.lose(30_000);
    let load = CommandLoad::start(&cluster, &[1, 2, 3], 16);
    load.progress(300).await;
    cluster.faults.heal();
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_status_shows_the_leader_and_the_members() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    cluster.submit(leader, "a").await.unwrap();
    cluster.agreed(&[1, 2, 3]).await;
    let caught_up = |status: &aegis_raft::RaftStatus| {
        status.members.iter().filter(|member| member.id != status.id).all(|member| member.lag == Some(0))
    };
    let status = cluster.raft(leader).watch().wait_for(caught_up).await.unwrap();
    assert_eq!((status.role, status.leader), (RaftRole::Leader, Some(crate::cluster::id(leader))));
    assert_eq!((status.proposals_pending, status.fatal.clone()), (0, None));
    assert_eq!(status.members.len(), 3);
    assert!(status.members.iter().all(|member| member.role == aegis_raft::RaftMemberRole::Voter));

    let follower = cluster.follower().await;
    let status = cluster.status(follower);
    assert_eq!((status.role, status.leader), (RaftRole::Follower, Some(crate::cluster::id(leader))));
    assert!(status.members.iter().all(|member| member.lag.is_none()));
    let mut watch = cluster.raft(follower).watch();
    let raft = Arc::clone(cluster.raft(follower));
    raft.shutdown().await;
    assert_eq!(watch.wait_for(|_| false).await, None);
}
