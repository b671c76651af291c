//! Tests what an operator sees and can do when machines fail, or disks are damaged or full.

use std::fs;
use std::path::PathBuf;
use std::process::Output;
use std::time::{Duration, Instant};

use aegis_testkit::rights;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::operations::disk::SmallDisk;
use crate::support::cluster::{Cluster, eventually, read};

/// The time limit for commands that need only one node.
const AT_ONCE: Duration = Duration::from_secs(5);

fn text(output: &Output) -> String {
    let both = [&output.stdout[..], &output.stderr].concat();
    String::from_utf8_lossy(&both).into_owned()
}

/// If two of three voters fail, the status says which nodes to bring back, and stale reads still work.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_leader_an_operator_learns_which_nodes_to_bring_back() {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 3).await;
    let proposal = cluster.propose(1, "In an emergency").await.proposal;
    let leader = cluster.leader().await;
    let (other, survivor) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    cluster.proposal_is(survivor, &proposal, "voting").await;
    cluster.kill(leader);
    cluster.kill(other);
    let killed = Instant::now();
    let status = eventually("the survivor names no leader", async || {
        let status = cluster.status(survivor).await?;
        status["leaderless_since"].is_string().then_some(status)
    })
    .await;
    assert!(killed.elapsed() < Duration::from_secs(20), "{status}");
    assert_eq!(status["leader"], Value::Null);
    assert_ne!(status["role"], "leader");
    for member in status["members"].as_array().unwrap() {
        let is_gone = member["id"] != survivor;
        assert_eq!(member["state"] == "silent", is_gone, "{member}");
    }
    let mut gone = [leader, other];
    gone.sort_unstable();
    let advice = format!("Of 3 voters only node {survivor} answers: bring back node {} or {}.", gone[0], gone[1]);
    let began = Instant::now();
    let (health, body) = cluster.get_root(survivor, "/health").await;
    assert_eq!(health, StatusCode::SERVICE_UNAVAILABLE);
    assert_eq!(body["parts"][1]["name"], "leader");
    for said in [&body["parts"][1]["detail"], &body["alarms"][0]["detail"]] {
        let said = said.as_str().unwrap();
        assert!(said.starts_with("No leader since "), "{said}");
        assert!(said.contains(&advice), "{said}");
    }
    let shown = cluster.cli_ok(&["status"]);
    assert!(shown.contains("\nleader     none since "), "{shown}");
    assert!(shown.contains(&advice), "{shown}");
    let results = cluster.cli_ok(&["--stale", "results", &proposal]);
    assert!(results.contains("In an emergency"), "{results}");
    assert!(began.elapsed() < AT_ONCE, "{:?}", began.elapsed());

    // A read that needs a leader fails after the time in which an election would have ended.
    let refused = cluster.cli(&["results", &proposal]);
    assert!(killed.elapsed() < Duration::from_secs(25));
    assert_eq!(refused.status.code(), Some(4), "{}", text(&refused));
    assert!(text(&refused).contains("--stale"), "{}", text(&refused));
    let write = ["--stale", "propose", "--title", "Now"];
    assert_eq!(cluster.cli(&write).status.code(), Some(2));

    cluster.start_node(other);
    cluster.node_ready(survivor).await;
    eventually("the survivor names the new leader", async || {
        let status = cluster.status(survivor).await?;
        let is_well = status["leader"].is_u64() && status["leaderless_since"].is_null();
        is_well.then_some(())
    })
    .await;
    cluster.cli_ok(&["results", &proposal]);
}

/// Returns the largest file in a folder with this extension.
fn largest(folder: PathBuf, ending: &str) -> PathBuf {
    let files = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path());
    let files = files.filter(|path| path.extension().is_some_and(|it| it == ending));
    files.max_by_key(|path| fs::metadata(path).unwrap().len()).unwrap()
}

/// A node that finds a damaged table stops, and at each further start says that it has to be replaced.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_a_damaged_table_asks_to_be_replaced() {
    let mut cluster = Cluster::start(1).await;
    cluster.register(1, 500).await;
    cluster.stop(1).await;
    // When the database is opened again, it writes its log into table files.
    cluster.start_node(1);
    cluster.ready().await;
    cluster.stop(1).await;
    let file = largest(cluster.node_dir(1).join("store/db"), "sst");
    let mut bytes = fs::read(&file).unwrap();
    // Damage only data blocks, which are read on demand, and not the metadata at the end of the file.
    let blocks = bytes.len() / 2;
    bytes[64..blocks].fill(0xa5);
    fs::write(&file, bytes).unwrap();
    cluster.start_node(1);
    let status = cluster.ended(1).await;
    assert!(!status.success(), "{status}");
    let marked = cluster.node_dir(1).join("store/failed");
    assert!(marked.exists(), "{}", read(&cluster.log(1)));
    for _ in 0..2 {
        let before = read(&cluster.log(1)).len();
        cluster.start_node(1);
        assert!(!cluster.ended(1).await.success());
        let output = read(&cluster.log(1))[before..].to_owned();
        assert!(output.contains("aegis cluster replace"), "{output}");
    }
}

/// A follower without space for a snapshot reports that, keeps running, and installs the snapshot once there is space.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_without_space_for_a_snapshot_waits_for_it() {
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init(3);
    let disk = SmallDisk::under(&cluster.node_dir(3).join("store"), 256);
    let small = |command: &mut std::process::Command| {
        command.env("AEGIS__RAFT__SNAPSHOT_EVERY", "100").env("AEGIS__RAFT__LOG_KEPT", "20");
    };
    cluster.start_all_with(small);
    cluster.ready().await;
    cluster.stop(3).await;
    // Random texts do not compress, so the snapshot is large.
    let mut drawn = vec![0; 25_000];
    for number in 0..400 {
        getrandom::fill(&mut drawn).unwrap();
        let content = json!({"text": hex::encode(&drawn)});
        let document = json!({"title": format!("{number}"), "description": "", "type": "decision", "content": content});
        let (status, body) = cluster.post(1, "/proposals", &document).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let leader = cluster.leader().await;
    eventually("the log entries that the follower lacks are purged", async || {
        let purged = cluster.metric(leader, "aegis_purged_index").await?;
        (purged > 200.0).then_some(())
    })
    .await;

    // Above the required minimum, this leaves space for the snapshot file of about 20 MB, but not for the tables.
    let hog = disk.fill_but(64 + 30);
    cluster.start_with(3, small);
    eventually("the follower reports that it lacks space", async || {
        let status = cluster.status(3).await?;
        let alarms = status["alarms"].to_string();
        alarms.contains("no_space_for_snapshot").then_some(())
    })
    .await;
    drop(hog);
    cluster.node_ready(3).await;
    cluster.assert_states_agree().await;
    cluster.logged(3, "snapshot installed").await;
}

/// Proposals that the ledger would refuse are not written to the log.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn large_proposals_that_are_refused_do_not_fill_the_logs() {
    let cluster = Cluster::start(3).await;
    cluster.register(1, 1).await;
    // The proposal names an elector who is not registered, so it is refused.
    let document = |size: usize| {
        json!({
            "title": "Refused", "description": "", "type": "decision", "open": true,
            "content": {"text": "x".repeat(size)}, "electorate": ["nobody"],
        })
    };
    let last_index = async || {
        let (_, status) = cluster.get(1, "/status?consistency=linearizable").await;
        status["last_index"].as_u64().unwrap()
    };
    let before = last_index().await;
    for node in (1..=3).cycle().take(12) {
        let (status, refused) = cluster.post(node, "/proposals", &document(50_000)).await;
        assert_eq!(refused["code"], "unknown_agent", "{refused}");
        assert!(status.is_client_error());
    }
    assert_eq!(last_index().await, before, "a refused proposal was written to the log");

    // A request with an idempotency key may already be in progress, so it goes through the log, with the same refusal.
    let refused = cluster.post_keyed(2, "/proposals", "name", &document(50_000)).await;
    assert_eq!(refused.body["code"], "unknown_agent");
    assert_eq!(last_index().await, before + 1);
    let again = cluster.post_keyed(3, "/proposals", "name", &document(50_000)).await;
    assert_eq!(again.body["code"], "unknown_agent");
    assert!(again.body["detail"].to_string().contains("the stored answer"));
}
