//! What operators do: back up, restore, add nodes and replace them.

use reqwest::{Method, StatusCode};
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, HttpAnswer, aegis, aegis_ok, eventually};
use crate::support::load::{OnFailure, VoteLoad, assert_nothing_lost};

async fn prepared(voters: u32) -> (Cluster, BallotTerms) {
    let cluster = Cluster::start(3).await;
    cluster.register(1, voters).await;
    let ballot = cluster.propose(1, "To be kept").await;
    (cluster, ballot)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_under_load_restores_into_a_new_incarnation() {
    let (mut cluster, ballot) = prepared(300).await;
    let ballots = [ballot.clone()];
    let load = VoteLoad::start(&cluster, &ballots, 299, 4, OnFailure::Repeat);
    load.reached(100).await;
    let file = cluster.dir.path().join("backup.snap");
    let path = file.to_str().unwrap().to_owned();
    let follower = cluster.leader().await % 3 + 1;
    cluster.cli_ok(&["--endpoint", &cluster.root(follower), "snapshot", "save", &path]);
    load.finish().await;
    assert!(
        !std::fs::read_dir(cluster.dir.path())
            .unwrap()
            .any(|entry| { entry.unwrap().file_name().to_string_lossy().starts_with(".aegis-partial-") })
    );
    let summary: Value = serde_json::from_str(&aegis_ok(&["-o", "json", "snapshot", "status", &path])).unwrap();
    let kept = summary["records"]["ballots"].as_u64().unwrap();
    assert!((100..=299).contains(&kept), "{summary}");
    finds_every_flipped_bit(&path);

    for id in cluster.ids() {
        cluster.stop(id).await;
        std::fs::rename(cluster.node_dir(id), cluster.dir.path().join(format!("old-{id}"))).unwrap();
    }
    let data = cluster.data();
    let data = data.to_str().unwrap();
    let hosts: Vec<String> = cluster.ids().into_iter().map(|id| cluster.ip(id).to_string()).collect();
    let mut rebuild = vec!["init", "--rebuild", "--dir", data, "--nodes", "3"];
    rebuild.extend(hosts.iter().flat_map(|host| ["--host", host.as_str()]));
    aegis_ok(&rebuild);
    let configs: Vec<String> =
        cluster.ids().into_iter().map(|id| cluster.node_dir(id).join("node.toml").display().to_string()).collect();
    let mut restore = vec!["snapshot", "restore", &path, "--to"];
    restore.extend(configs.iter().map(String::as_str));
    aegis_ok(&restore);
    let again = aegis(&restore);
    assert!(!again.status.success(), "the same folder was restored twice");

    cluster.start_all();
    cluster.ready().await;
    let results = cluster.results(2, &ballot.proposal).await;
    assert_eq!(results["results"]["total_votes"].as_u64(), Some(kept));
    let (status, body) = cluster.post(3, "/votes", &ballot.vote(300, "for")).await;
    assert_eq!(status, StatusCode::CREATED, "voting does not continue after the restore: {body}");
    let status = cluster.status(1).await.unwrap();
    assert_ne!(status["incarnation"], json!(0), "{status}");
    eventually("the audit log contains the restore", || async {
        let (_, page) = cluster.get(1, "/audit?limit=1000").await;
        page.to_string().contains("restored").then_some(())
    })
    .await;

    // A member of the old incarnation returns, and ends as soon as it reaches a peer.
    cluster.kill(3);
    std::fs::rename(cluster.node_dir(3), cluster.dir.path().join("new-3")).unwrap();
    std::fs::rename(cluster.dir.path().join("old-3"), cluster.node_dir(3)).unwrap();
    cluster.start_node(3);
    assert_eq!(cluster.ended(3).await.code(), Some(1));
    cluster.logged(3, "a restore has replaced this node's cluster").await;
}

fn finds_every_flipped_bit(path: &str) {
    let whole = std::fs::read(path).unwrap();
    let damaged = format!("{path}.damaged");
    for place in (0..whole.len()).step_by(whole.len() / 40) {
        let mut bytes = whole.clone();
        bytes[place] ^= 1 << (place % 8);
        std::fs::write(&damaged, &bytes).unwrap();
        let output = aegis(&["snapshot", "status", &damaged]);
        assert_eq!(output.status.code(), Some(5), "byte {place}");
    }
    std::fs::write(&damaged, &whole[..whole.len() - 1]).unwrap();
    assert_eq!(aegis(&["snapshot", "status", &damaged]).status.code(), Some(5));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_is_replaced_by_one_with_a_new_id() {
    let (mut cluster, ballot) = prepared(60).await;
    for voter in 1..=20 {
        let (status, body) = cluster.post(1, "/votes", &ballot.vote(voter, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let added = cluster.add_node();
    assert_eq!(added, 4);
    cluster.start_node(4);
    let (peer, api) = (format!("{}:8004", cluster.ip(4)), format!("{}:8003", cluster.ip(4)));
    let words = ["cluster", "add-learner", "4", "--name", "node-4", "--peer-address", &peer, "--api-address", &api];
    cluster.cli_ok(&words);
    cluster.node_ready(4).await;
    eventually("the learner has caught up and may vote", || async {
        cluster.cli(&["cluster", "promote", "4", "--yes"]).status.success().then_some(())
    })
    .await;
    let leader = cluster.leader().await;
    cluster.cli_ok(&["cluster", "remove", &leader.to_string(), "--yes"]);
    cluster.kill(leader);
    let rest: Vec<_> = cluster.running();
    assert_eq!(rest.len(), 3);
    let results = cluster.results(4, &ballot.proposal).await;
    assert_eq!(results["results"]["total_votes"], 20, "{results}");
    let next = [cluster.propose(rest[0], "After the replacement").await];
    let outcome = VoteLoad::start_at(&cluster, &rest, &next, 60, 4, OnFailure::Repeat).finish().await;
    assert_nothing_lost(&cluster, 4, &outcome, &next).await;
    cluster.assert_states_agree().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_step_that_risks_the_quorum_is_refused_unless_forced() {
    let (mut cluster, ballot) = prepared(3).await;
    let leader = cluster.leader().await;
    let (down, other) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    cluster.kill(down);
    cluster.knows_silent(leader).await;
    let remove = |node: u64, words: &[&str]| {
        let node = node.to_string();
        let words: Vec<_> = ["cluster", "remove", &node, "--yes"].iter().chain(words).copied().collect();
        let output = cluster.cli(&words);
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        (output.status.code(), stderr)
    };

    // If the live node were removed, the rest would have no majority to agree on that. So `--force`
    // does not help, either.
    for words in [&[][..], &["--force"]] {
        let (code, stderr) = remove(other, words);
        assert_eq!(code, Some(1), "{stderr}");
        assert!(stderr.contains("quorum_lost"), "{stderr}");
    }
    // Without the dead node, both remaining nodes must always run.
    let (code, stderr) = remove(down, &[]);
    assert_eq!(code, Some(1), "{stderr}");
    assert!(
        stderr.contains("warning: after this change, 2 of 2 voters would be reachable, and at least 2 must be")
            && stderr.contains("--force"),
        "{stderr}"
    );
    let path = format!("/cluster/members/{down}");
    let refused = HttpAnswer::to(cluster.request(Method::DELETE, other, &path)).await;
    assert_eq!((refused.status, refused.body["code"].as_str()), (StatusCode::CONFLICT, Some("quorum_risk")));
    let members = async || {
        let status = cluster.status(leader).await.unwrap();
        let members = status["members"].as_array().unwrap();
        members.iter().map(|member| member["id"].as_u64().unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(members().await, [1, 2, 3], "a refused change has changed the members");

    let (code, stderr) = remove(down, &["--force"]);
    assert_eq!(code, Some(0), "{stderr}");
    assert!(!members().await.contains(&down));
    // Then the two cannot spare a node. Removing one is a risk again, and is refused without
    // `--force`.
    let (code, stderr) = remove(other, &[]);
    assert_eq!(code, Some(1), "{stderr}");
    assert!(stderr.contains("warning: after this change, 1 of 1"), "{stderr}");
    let (status, body) = cluster.post(other, "/votes", &ballot.vote(1, "for")).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
}
