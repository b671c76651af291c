//! Tests that build, send, resume and install snapshots.

use aegis_raft::RaftSettings;

use crate::cluster::{RaftCluster, eventually, id, test_settings};
use crate::load::CommandLoad;

/// Settings with frequent snapshots and short logs.
fn frequent() -> RaftSettings {
    RaftSettings { snapshot_every: 100, log_kept: 50, ..test_settings() }
}

/// Waits until a node has purged its log beyond `index`.
async fn purged(cluster: &RaftCluster, number: u64, index: u64) {
    eventually("a purge of the log", async || cluster.status(number).purged_index.filter(|purged| *purged > index))
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_few_large_entries_are_purged_too() {
    let cluster = RaftCluster::founded(3, RaftSettings { log_kept_bytes: 8 << 20, ..test_settings() }).await;
    let (leader, command) = (cluster.leader().await, "x".repeat(1 << 18));
    let mut last = 0;
    for _ in 0..64 {
        last = cluster.submit(leader, &command).await.unwrap().position.index;
    }
    purged(&cluster, leader, last - 33).await;
    assert!(cluster.status(leader).purged_index < Some(last - 16));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_is_sent_a_snapshot_under_load() {
    let mut cluster = RaftCluster::founded(3, frequent()).await;
    let load = CommandLoad::start_padded(&cluster, &[1, 2, 3], 16, 2_000);
    load.progress(2_000).await;
    let leader = cluster.leader().await;
    purged(&cluster, leader, 500).await;

    cluster.start(4).await;
    let raft = cluster.raft(leader).clone();
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    eventually("promotion", async || raft.promote(id(4), None).await.ok()).await;
    load.progress(200).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3, 4]).await);
    // The new node has never stored the entries that the snapshot covers.
    assert!(cluster.status(4).purged_index > Some(100));

    cluster.kill(4).await;
    cluster.start(4).await;
    cluster.raft(4).recovered(crate::cluster::LONG).await.unwrap();
    report.check(&cluster.agreed(&[1, 2, 3, 4]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_lags_far_behind_is_sent_a_snapshot() {
    let mut cluster = RaftCluster::founded(3, frequent()).await;
    cluster.submit(1, "before").await.unwrap();
    cluster.agreed(&[1, 2, 3]).await;
    let away = cluster.follower().await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != away).collect();
    cluster.kill(away).await;
    let load = CommandLoad::start(&cluster, &others, 16);
    load.progress(1_000).await;
    let leader = cluster.leader_among(&others).await;
    purged(&cluster, leader, 500).await;
    cluster.start(away).await;
    load.progress(100).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&[1, 2, 3]).await);
    purged(&cluster, away, 100).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transfer_survives_lost_messages() {
    let settings = RaftSettings { replication_timeout: std::time::Duration::from_millis(300), ..frequent() };
    let mut cluster = RaftCluster::founded(3, settings).await;
    let load = CommandLoad::start_padded(&cluster, &[1, 2, 3], 16, 8_000);
    load.progress(1_000).await;
    let report = load.finish().await;
    let leader = cluster.leader().await;
    purged(&cluster, leader, 500).await;

    cluster.start(4).await;
    cluster.raft(leader).add_learner(id(4), cluster.node(4), None).await.unwrap();
    cluster.faults.lose(30_000);
    report.check(&cluster.agreed(&[leader, 4]).await);
    cluster.faults.heal();
    report.check(&cluster.agreed(&[1, 2, 3, 4]).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_that_waits_for_a_snapshot_gets_no_later_entries() {
    let cluster = RaftCluster::founded(3, frequent()).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    cluster.faults.spare_proofs();
    cluster.faults.cut(leader, follower);
    let load = CommandLoad::start(&cluster, &[leader], 8);
    load.progress(200).await;
    load.finish().await;
    purged(&cluster, leader, 20).await;

    // The leader now opens a stream only to send a new commit index.
    let unanswered = cluster.faults.unanswered_streams();
    cluster.submit(leader, "last").await.unwrap();
    eventually("the end of a stream", async || (cluster.faults.unanswered_streams() > unanswered).then_some(())).await;
    cluster.faults.heal();

    let first = eventually("a command on the follower", async || cluster.journal(follower).into_iter().next());
    assert_eq!(first.await, cluster.journal(leader)[0]);
    cluster.agreed(&[1, 2, 3]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restarted_node_continues_from_its_snapshot_and_log() {
    let mut cluster = RaftCluster::founded(1, frequent()).await;
    let load = CommandLoad::start(&cluster, &[1], 16);
    load.progress(1_000).await;
    let report = load.finish().await;
    purged(&cluster, 1, 500).await;
    let before = cluster.journal(1);
    cluster.kill(1).await;
    cluster.start(1).await;
    assert_eq!(cluster.leader().await, 1);
    assert_eq!(cluster.journal(1), before);
    report.check(&before);
    cluster.submit(1, "after").await.unwrap();
    assert_eq!(cluster.journal(1).len(), before.len() + 1);
}

/// Returns the size of a snapshot that a node has received in part.
fn partly_received(cluster: &RaftCluster, number: u64) -> u64 {
    let files = std::fs::read_dir(cluster.path(number).join("snapshots")).unwrap();
    let partial =
        files.map(|file| file.unwrap()).filter(|file| file.file_name().as_encoded_bytes().ends_with(b".partial"));
    partial.map(|file| file.metadata().map_or(0, |metadata| metadata.len())).sum()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transfer_continues_after_a_restart() {
    let mut cluster = RaftCluster::founded(1, frequent()).await;
    let load = CommandLoad::start_padded(&cluster, &[1], 16, 64_000);
    load.progress(400).await;
    let report = load.finish().await;
    purged(&cluster, 1, 200).await;
    // The transfer would start again if there were a newer snapshot, so wait until none is due.
    eventually("the last snapshot", async || {
        let status = cluster.status(1);
        (status.last_index? < status.snapshot_index? + 100).then_some(())
    })
    .await;

    cluster.start(2).await;
    cluster.raft(1).add_learner(id(2), cluster.node(2), None).await.unwrap();
    let received = eventually("a part of the snapshot", async || {
        Some(partly_received(&cluster, 2)).filter(|bytes| *bytes > 2 << 20)
    })
    .await;
    cluster.kill(2).await;
    let before = cluster.faults.bulk_bytes();
    cluster.start(2).await;
    report.check(&cluster.agreed(&[1, 2]).await);

    let snapshots = std::fs::read_dir(cluster.path(1).join("snapshots")).unwrap();
    let whole = snapshots.map(|file| file.unwrap().metadata().unwrap().len()).max().unwrap();
    let after = cluster.faults.bulk_bytes() - before;
    assert!(after + received < whole + (2 << 20), "{after} of {whole} bytes were sent after {received}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transfer_that_never_ends_does_not_prevent_a_purge() {
    let settings = RaftSettings { replication_timeout: std::time::Duration::from_secs(600), ..frequent() };
    let mut cluster = RaftCluster::founded(1, settings).await;
    let load = CommandLoad::start_padded(&cluster, &[1], 16, 64_000);
    load.progress(400).await;
    load.finish().await;
    purged(&cluster, 1, 200).await;
    cluster.start(2).await;
    let leader = cluster.raft(1);
    leader.add_learner(id(2), cluster.node(2), None).await.unwrap();
    eventually("a part of the snapshot", async || (partly_received(&cluster, 2) > 0).then_some(())).await;
    cluster.faults.cut(1, 2);

    cluster.submit(1, "erasure").await.unwrap();
    let last = cluster.status(1).last_index.unwrap();
    leader.purge_log(last, std::time::Duration::from_secs(30)).await.unwrap();
    purged(&cluster, 1, last - 1).await;
}

/// Returns the complete snapshot files of a node.
fn snapshot_files(cluster: &RaftCluster, number: u64) -> Vec<std::path::PathBuf> {
    let files = std::fs::read_dir(cluster.path(number).join("snapshots")).unwrap();
    let paths = files.map(|file| file.unwrap().path());
    let finished = |path: &std::path::PathBuf| path.extension().is_some_and(|it| it == "snapshot");
    paths.filter(finished).collect()
}

/// A damaged snapshot file must not affect followers that need a snapshot, nor the next start of the node.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_damaged_snapshot_file_is_renamed() {
    let mut cluster = RaftCluster::founded(1, frequent()).await;
    let load = CommandLoad::start_padded(&cluster, &[1], 16, 2_000);
    load.progress(400).await;
    let report = load.finish().await;
    purged(&cluster, 1, 200).await;
    let raft = cluster.raft(1).clone();
    cluster.start(2).await;
    raft.add_learner(id(2), cluster.node(2), None).await.unwrap();
    report.check(&cluster.agreed(&[1, 2]).await);

    let files = snapshot_files(&cluster, 1);
    assert!(!files.is_empty(), "no snapshot file was written for node 2");
    for file in &files {
        let mut bytes = std::fs::read(file).unwrap();
        let middle = bytes.len() / 2;
        bytes[middle] ^= 1;
        std::fs::write(file, bytes).unwrap();
    }
    cluster.start(3).await;
    raft.add_learner(id(3), cluster.node(3), None).await.unwrap();
    report.check(&cluster.agreed(&[1, 3]).await);
    let damaged = cluster.path(1).join("snapshots/damaged");
    assert!(damaged.exists(), "the damaged file was deleted instead of renamed");

    drop(raft);
    cluster.kill(1).await;
    std::fs::remove_file(&damaged).unwrap();
    let last = std::fs::read_dir(cluster.path(1).join("snapshots")).unwrap();
    let last = last.count();
    assert!(last > 0, "no new snapshot file was written for node 3");
    for file in snapshot_files(&cluster, 1) {
        std::fs::write(file, "no snapshot").unwrap();
    }
    cluster.start(1).await;
    assert_eq!(cluster.leader().await, 1);
    assert!(damaged.exists());
    cluster.submit(1, "after").await.unwrap();
}
