//! Backups and new nodes work however long a snapshot takes, and say why if they do not.

use std::process::Command;
use std::time::Duration;

use reqwest::{Method, StatusCode};
use serde_json::json;

use super::proxy::{self, Disturbance};
use super::{MIDDLE, api_address, folder, names, save, snapshots, stderr};
use crate::support::cluster::{Cluster, eventually};
use crate::support::doctor::{diagnosis, finding, with_code};
use crate::support::faults::{FaultyDisk, SyncFault};

/// The least value of `raft.snapshot_timeout_ms`.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(10);

fn short_log(command: &mut Command) {
    let timeout_ms = TRANSFER_TIMEOUT.as_millis().to_string();
    command
        .env("AEGIS__RAFT__SNAPSHOT_EVERY", "100")
        .env("AEGIS__RAFT__LOG_KEPT", "10")
        .env("AEGIS__RAFT__SNAPSHOT_TIMEOUT_MS", timeout_ms);
}

/// Submits proposals with random texts of this length, until the leader has purged the beginning of its log.
async fn outgrow_the_log(cluster: &Cluster, text_bytes: usize) {
    let leader = cluster.leader().await;
    let mut drawn = vec![0; text_bytes / 2];
    for number in 0..130 {
        getrandom::fill(&mut drawn).unwrap();
        let text = hex::encode(&drawn);
        let document = json!({"title": format!("{number}"), "description": text, "type": "decision", "content": {}});
        let (status, body) = cluster.post(leader, "/proposals", &document).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    eventually("the log is purged", async || {
        let purged = cluster.metric(leader, "aegis_purged_index").await?;
        (purged > 50.0).then_some(())
    })
    .await;
}

async fn has_alarm(cluster: &Cluster, node: u64, code: &str) -> Option<bool> {
    let status = cluster.status(node).await?;
    Some(status["alarms"].as_array()?.iter().any(|it| it["code"] == code))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_may_take_any_time_but_fails_if_it_stops() {
    let (mut cluster, disk) = (Cluster::init(1), FaultyDisk::new());
    cluster.start_all_with(|command| disk.attach(command));
    cluster.ready().await;
    cluster.register(1, 200).await;
    let (node, folder) = (api_address(&cluster, 1), folder(&cluster));
    let save = |endpoint: &str| {
        let mut save = save(&cluster, endpoint, &folder);
        save.args(["--stall-timeout", "3"]).output().unwrap()
    };
    let stalled = proxy::start(node, || Disturbance::StallsAfter(MIDDLE)).await;
    let failed = save(&stalled);
    assert_eq!(failed.status.code(), Some(1), "{}", stderr(&failed));
    assert!(stderr(&failed).contains("no answer in 3.0s"), "{}", stderr(&failed));
    assert_eq!(names(&folder), Vec::<String>::new());

    // A backup does not wait for a file on the node.
    disk.begin(SyncFault::SnapshotsStall);
    let slow = proxy::start(node, || Disturbance::Trickles(Duration::from_millis(400))).await;
    let saved = save(&slow);
    assert!(saved.status.success(), "{}", stderr(&saved));
    disk.end(SyncFault::SnapshotsStall);

    let streamed = folder.join(&snapshots(&folder)[0]);
    let written = cluster.request(Method::GET, 1, "/cluster/snapshot").send();
    let written = written.await.unwrap();
    let file = folder.join("written");
    std::fs::write(&file, written.bytes().await.unwrap()).unwrap();
    let digest = |file: &std::path::Path| {
        let status = cluster.cli_ok(&["snapshot", "status", file.to_str().unwrap()]);
        status.lines().find(|line| line.starts_with("digest")).unwrap().to_owned()
    };
    assert_eq!(digest(&file), digest(&streamed));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_waits_for_a_slow_snapshot_and_a_stalled_one_is_an_alarm() {
    const ALARM: &str = "snapshot_not_written";
    let (mut cluster, disk) = (Cluster::init(1), FaultyDisk::new());
    cluster.start_all_with(|command| {
        short_log(command);
        disk.attach(command);
    });
    cluster.ready().await;
    outgrow_the_log(&cluster, 100).await;
    disk.begin(SyncFault::SnapshotsCrawl);
    let new = cluster.add_node();
    cluster.start_node(new);
    let [peers, api] = [8004, 8003].map(|port| format!("{}:{port}", cluster.ip(new)));
    let add = ["cluster", "add-learner", "2", "--name", "node-2"];
    cluster.cli_ok(&[&add[..], &["--peer-address", &peers, "--api-address", &api]].concat());

    // The file grows by 160 bytes a second at most, so by then it has taken longer than the timeout.
    let files = cluster.node_dir(1).join("store/snapshots");
    eventually("the snapshot has outlasted the timeout", || {
        let sizes = names(&files).into_iter().map(|name| files.join(name).metadata());
        let bytes = sizes.flatten().map(|file| file.len()).max();
        std::future::ready((bytes > Some(160 * (TRANSFER_TIMEOUT.as_secs() + 1))).then_some(()))
    })
    .await;
    assert_eq!(has_alarm(&cluster, 1, ALARM).await, Some(false));

    disk.begin(SyncFault::SnapshotsStall);
    let found = finding(&cluster, ALARM).await;
    let problem = found["problem"].as_str().unwrap();
    assert!(problem.contains("nothing of the snapshot for 10 s"), "{problem}");

    disk.end(SyncFault::SnapshotsCrawl);
    disk.end(SyncFault::SnapshotsStall);
    cluster.logged(new, "snapshot installed").await;
    assert_eq!(has_alarm(&cluster, 1, ALARM).await, Some(false));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_doctor_names_a_limit_that_keeps_a_node_from_catching_up() {
    const ALARM: &str = "snapshot_too_large";
    let limited = |command: &mut Command| {
        short_log(command);
        command.env("AEGIS__STORAGE__SNAPSHOT_MIB_MAX", "1");
    };
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(limited);
    cluster.ready().await;
    cluster.stop(3).await;
    cluster.leader_other_than(3).await;
    outgrow_the_log(&cluster, 16_000).await;
    cluster.start_with(3, limited);
    let found = eventually("the doctor finds the refusal", async || {
        diagnosis(&cluster, |_| {}).filter(|found| with_code(found, ALARM).is_some())
    })
    .await;
    assert_eq!(with_code(&found, ALARM).unwrap()["node"], "node-3");
    let summary = found["summary"].as_str().unwrap();
    assert!(summary.ends_with("stops if another voting node fails."), "{summary}");
    let near = finding(&cluster, "limit_near").await;
    assert!(near["remedy"].as_str().unwrap().contains("snapshot_mib_max"), "{near}");

    cluster.stop(3).await;
    cluster.start_with(3, short_log);
    cluster.logged(3, "snapshot installed").await;
    assert_eq!(has_alarm(&cluster, 3, ALARM).await, Some(false));
}
