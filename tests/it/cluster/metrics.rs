//! Checks that metrics have the correct values.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use reqwest::StatusCode;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, eventually};

fn now_s() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs_f64()
}

/// Converts a whole number to the value of a metric.
fn value(number: u64) -> f64 {
    f64::from(u32::try_from(number).unwrap())
}

async fn last_index(cluster: &Cluster, node: u64) -> u64 {
    cluster.status(node).await.unwrap()["last_index"].as_u64().unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ballots_and_entries_are_counted_on_every_node() {
    let cluster = Cluster::start(3).await;
    cluster.register(1, 8).await;
    let ballot = cluster.propose(1, "To be counted").await;
    let answers = [("for", 4), ("against", 2), ("abstain", 1)];
    let choices = answers.iter().flat_map(|(choice, count)| std::iter::repeat_n(*choice, *count));
    for (voter, choice) in (1..).zip(choices) {
        let node = u64::from(voter) % 3 + 1;
        let vote = ballot.vote(voter, choice);
        let (status, body) = cluster.post(node, "/votes", &vote).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        // Neither a repeated ballot nor a refused one is counted.
        let (status, body) = cluster.post(node, "/votes", &vote).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        let mut earlier = ballot.claims(voter, "against");
        earlier.iat -= 100;
        let earlier = BallotTerms::signed(voter, &earlier);
        let (status, body) = cluster.post(node, "/votes", &earlier).await;
        assert_eq!(status, StatusCode::CONFLICT, "{body}");
    }
    let last = last_index(&cluster, cluster.leader().await).await;
    for node in cluster.ids() {
        // Strangers can read the metrics, so the series has no label for the answer.
        cluster.metric_is(node, "aegis_votes_total", 7.0).await;
        for series in ["aegis_last_index", "aegis_committed_index", "aegis_applied_index"] {
            cluster.metric_is(node, series, value(last)).await;
        }
        let voting = "aegis_proposals{status=\"voting\"}";
        cluster.metric_is(node, voting, 1.0).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_leader_shows_how_far_a_silent_peer_is_behind() {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 40).await;
    let ballot = cluster.propose(1, "Behind its back").await;
    let leader = cluster.leader().await;
    let silent = leader % 3 + 1;
    let lag = |peer: u64| format!("aegis_peer_lag_entries{{peer=\"{peer}\"}}");
    eventually("the leader knows that the peer has everything", async || {
        let status = cluster.status(leader).await?;
        let members = status["members"].as_array()?;
        members.iter().any(|member| member["id"] == silent && member["lag"] == 0).then_some(())
    })
    .await;
    cluster.kill(silent);
    let before = last_index(&cluster, leader).await;
    for voter in 1..=30 {
        let (status, body) = cluster.post(leader, "/votes", &ballot.vote(voter, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let lacks = last_index(&cluster, leader).await - before;
    assert!(lacks >= 30, "{lacks}");
    cluster.metric_is(leader, &lag(silent), value(lacks)).await;
    cluster.metric_is(leader, "aegis_voters", 3.0).await;
    cluster.metric_is(leader, "aegis_voters_answering", 2.0).await;
    cluster.start_node(silent);
    cluster.metric_is(leader, &lag(silent), 0.0).await;
    cluster.metric_is(leader, "aegis_voters_answering", 3.0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_shows_when_it_was_saved() {
    const LAST: &str = "aegis_snapshot_last_success_timestamp_seconds";
    const COUNT: &str = "aegis_snapshot_duration_seconds_count";
    let cluster = Cluster::start(1).await;
    assert_eq!(cluster.metric(1, LAST).await, Some(0.0));
    assert_eq!(cluster.metric(1, COUNT).await.unwrap_or(0.0), 0.0);
    for count in 1..=2 {
        let file = cluster.dir.path().join(format!("{count}.snap"));
        let began = now_s();
        cluster.cli_ok(&["snapshot", "save", file.to_str().unwrap()]);
        let ended = now_s();
        let shown = cluster.metric(1, LAST).await.unwrap();
        assert!((began..=ended).contains(&shown), "{began} {shown} {ended}");
        assert_eq!(cluster.metric(1, COUNT).await, Some(f64::from(count)));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_routes_that_were_used_have_metrics() {
    let cluster = Cluster::start(1).await;
    let routes = async || {
        let metrics = format!("{}/metrics", cluster.root(1));
        let text = cluster.http.get(metrics).send().await.unwrap();
        let text = text.text().await.unwrap();
        let route = |line: &str| {
            let (_, rest) = line.split_once("route=\"")?;
            Some(rest.split('"').next()?.to_owned())
        };
        let series = text.lines().filter(|line| !line.starts_with('#'));
        let routes: BTreeSet<_> = text.lines().filter_map(route).collect();
        (series.count(), routes)
    };
    let (series, used) = routes().await;
    assert!(used.iter().all(|route| ["/readyz", "/metrics"].contains(&&**route)), "{used:?}");
    assert!(series < 400, "a node that did nothing has {series} metrics");
    cluster.register(1, 1).await;
    let (_, used) = routes().await;
    assert!(used.iter().any(|route| route.starts_with("/agents")), "{used:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_leader_shows_no_lag_for_a_node_that_is_down() {
    let mut cluster = Cluster::start(3).await;
    let leader = cluster.leader().await;
    let (down, next) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    let lag = |peer: u64| format!("aegis_peer_lag_entries{{peer=\"{peer}\"}}");
    cluster.metric_is(leader, &lag(down), 0.0).await;
    cluster.kill(down);
    cluster.cli_ok(&["cluster", "transfer-leader", &next.to_string(), "--wait"]);
    cluster.metric_is(next, &lag(leader), 0.0).await;
    assert_eq!(cluster.metric(next, &lag(down)).await, None);
    eventually("the old leader reports no lag, either", async || {
        let old = cluster.metric(leader, &lag(down)).await;
        old.is_none().then_some(())
    })
    .await;
    cluster.start_node(down);
    cluster.metric_is(next, &lag(down), 0.0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failed_connections_between_nodes_are_counted() {
    const FAILED: &str = "aegis_peer_failures_total{kind=\"connect\"}";
    let mut cluster = Cluster::start(3).await;
    let before = cluster.metric(1, FAILED).await.unwrap();
    cluster.kill(2);
    eventually("node 1 has failed to reach node 2", async || {
        let failed = cluster.metric(1, FAILED).await?;
        (failed > before).then_some(())
    })
    .await;
}

/// The keys of all seats are missing, so no node has the metrics of a validator.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn waiting_closings_and_silent_seats_are_counted_without_any_seat() {
    let mut cluster = Cluster::init_with_committee();
    for id in cluster.ids() {
        let config = cluster.node_dir(id).join("node.toml");
        let text = std::fs::read_to_string(&config).unwrap();
        let (without, _) = text.split_once("\n[committee]\n").unwrap();
        std::fs::write(&config, without).unwrap();
    }
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(1).await;
    let silent = |seat: u8| format!("aegis_committee_seat_silent_seconds{{seat=\"{seat}\"}}");
    cluster.metric_is(1, "aegis_committee_undecided", 0.0).await;
    let ballot = cluster.propose(1, "Nobody certifies this").await;
    let (status, body) = cluster.post(1, "/votes", &ballot.vote(1, "for")).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
    for node in cluster.ids() {
        cluster.metric_is(node, "aegis_committee_undecided", 1.0).await;
        for series in ["aegis_committee_waiting_seconds".to_owned(), silent(0), silent(3)] {
            eventually(&format!("{series} of node {node} grows"), async || {
                let seconds = cluster.metric(node, &series).await?;
                (seconds > 1.0).then_some(())
            })
            .await;
        }
    }
}

/// The size of all files in a folder and its subfolders.
fn bytes_in(folder: &Path) -> u64 {
    std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| {
            let entry = entry.unwrap();
            let metadata = entry.metadata().unwrap();
            if metadata.is_dir() { bytes_in(&entry.path()) } else { metadata.len() }
        })
        .sum()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_metric_for_the_data_folder_matches_the_size_of_its_files() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 256).await;
    let file = cluster.dir.path().join("a.snap");
    cluster.cli_ok(&["snapshot", "save", file.to_str().unwrap()]);
    let store = cluster.node_dir(1).join("store");
    eventually("the metric matches the size of the files", async || {
        let shown = cluster.metric(1, "aegis_storage_bytes").await?;
        ((shown - value(bytes_in(&store))).abs() < 0.5).then_some(())
    })
    .await;
}
