//! What a node logs, for people and for machines.

use std::os::unix::fs::PermissionsExt as _;
use std::process::Stdio;
use std::time::Duration;

use reqwest::StatusCode;
use serde_json::Value;

use crate::support::cluster::{Cluster, read};
use crate::support::files::project;

/// Lets two agents approve one proposal and reject another.
async fn decide_two(cluster: &Cluster) {
    cluster.register(1, 2).await;
    for (title, choice) in [("Good", "for"), ("Bad", "against")] {
        let ballot = cluster.propose(1, title).await;
        for voter in 1..=2 {
            let (status, body) = cluster.post(1, "/votes", &ballot.vote(voter, choice)).await;
            assert_eq!(status, StatusCode::CREATED, "{body}");
        }
    }
}

/// Returns the line of an event without its time, and without everything after the log index.
/// Returns `None` for other lines, which have a level in that place.
fn event(line: &str) -> Option<&str> {
    let (time, rest) = line.split_once(' ')?;
    time.parse::<jiff::Timestamp>().ok()?;
    let word = rest.split(' ').next()?;
    if ["ERROR", "WARN", "INFO"].contains(&word) {
        return None;
    }
    let (event, index) = rest.rsplit_once(" index=")?;
    index.parse::<u64>().ok()?;
    // The duration of a decision is different in each run.
    Some(event.split(" deciding_ms=").next().unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_text_log_has_a_line_for_each_event_with_its_agent() {
    let cluster = Cluster::start(1).await;
    decide_two(&cluster).await;
    let expected = [
        "PROPOSAL_CREATED administrator proposal=prop_1 status=voting",
        "VOTE_CAST a1 proposal=prop_1 vote=vote_1_1 choice=for",
        "VOTE_CAST a2 proposal=prop_1 vote=vote_1_2 choice=for",
        "PROPOSAL_APPROVED system proposal=prop_1 certified=false",
        "PROPOSAL_CREATED administrator proposal=prop_2 status=voting",
        "VOTE_CAST a1 proposal=prop_2 vote=vote_2_1 choice=against",
        "VOTE_CAST a2 proposal=prop_2 vote=vote_2_2 choice=against",
        "PROPOSAL_REJECTED system proposal=prop_2 certified=false",
    ];
    let log = cluster.logged(1, "PROPOSAL_REJECTED").await;
    let output: Vec<_> = log.lines().filter_map(event).collect();
    assert_eq!(output, expected, "{log}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_json_log_file_has_one_document_on_each_line() {
    let mut cluster = Cluster::init(1);
    let file = cluster.dir.path().join("aegis.json");
    cluster.start_all_with(|command| {
        command.env("AEGIS__LOG__FORMAT", "json").env("AEGIS__LOG__FILE", &file);
    });
    cluster.ready().await;
    decide_two(&cluster).await;
    cluster.stop(1).await;
    assert_eq!(read(&cluster.log(1)), "", "the log was also written to standard error");
    let mode = std::fs::metadata(&file).unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o640);
    let lines: Vec<Value> = read(&file)
        .lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}")))
        .collect();
    for line in &lines {
        let time = line["timestamp"].as_str().unwrap();
        time.parse::<jiff::Timestamp>().unwrap();
        assert!(line["level"].is_string() && line["target"].is_string(), "{line}");
    }
    let told: Vec<_> = lines
        .iter()
        .filter(|line| line["event"].is_string())
        .map(|line| (line["event"].as_str().unwrap(), line["principal"].as_str()))
        .collect();
    let (by_admin, by_system) = (Some("administrator"), Some("system"));
    assert_eq!(
        told,
        [
            ("PROPOSAL_CREATED", by_admin),
            ("VOTE_CAST", Some("a1")),
            ("VOTE_CAST", Some("a2")),
            ("PROPOSAL_APPROVED", by_system),
            ("PROPOSAL_CREATED", by_admin),
            ("VOTE_CAST", Some("a1")),
            ("VOTE_CAST", Some("a2")),
            ("PROPOSAL_REJECTED", by_system),
        ]
    );
    let last = lines.last().unwrap();
    assert_eq!(last["message"], "stopped", "the last line is missing: {last}");
}

/// Without a target of its own, a line would get another one whenever its code moves.
#[test]
fn log_lines_of_a_node_name_their_targets() {
    let mut paths = vec![project("src/http"), project("src/node")];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }
        let code = read(&path);
        for level in ["error", "warn", "info", "debug", "trace"] {
            for call in code.split(&format!("tracing::{level}!(")).skip(1) {
                assert!(
                    call.trim_start().starts_with("target: "),
                    "a log line in {} has no target from `targets.rs`",
                    path.display()
                );
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_operator_traces_a_refused_vote_and_reads_debug_lines_without_a_restart() {
    let cluster = Cluster::start(3).await;
    cluster.register(1, 2).await;
    let ballot = cluster.propose(1, "Roof").await;
    cluster.settled().await;
    let (_, refusal) = cluster.post(3, "/votes", &ballot.vote(7, "for")).await;
    let code = refusal["code"].as_str().unwrap();

    let recent = cluster.cli_ok(&["cluster", "logs", "--recent"]);
    let traced = |words: &str| recent.lines().find(|it| it.contains(words)).unwrap_or_else(|| panic!("{recent}"));
    let refused = traced("ballot refused");
    assert!(refused.starts_with("node-3 ") && refused.ends_with("proposal=prop_1 voter=a7"), "{refused}");
    assert!([refused, traced("route=/votes")].iter().all(|it| it.contains(&format!(" code={code} "))), "{recent}");

    let mut follower = cluster.cli_command(&["cluster", "logs", "--level", "debug", "--for", "2s"]);
    let mut follower = follower.stdout(Stdio::piped()).spawn().unwrap();
    while follower.try_wait().unwrap().is_none() {
        for node in 1..=3 {
            cluster.status(node).await;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    let followed = String::from_utf8(follower.wait_with_output().unwrap().stdout).unwrap();
    for node in 1..=3 {
        let mut own = followed.lines().filter(|it| it.starts_with(&format!("node-{node} ")));
        assert!(own.any(|it| it.contains(" DEBUG aegis::http")), "{followed}");
        assert!(!read(&cluster.log(node)).contains(" DEBUG "));
    }
    assert!(!followed.contains("ballot refused") && !followed.contains(" h2::"), "{followed}");

    let file = cluster.dir.path().join("bundle.json");
    cluster.cli(&["doctor", "--bundle", file.to_str().unwrap()]);
    let bundle: Value = serde_json::from_str(&read(&file)).unwrap();
    assert!(bundle["nodes"][2]["log"].to_string().contains("voter=a7"), "{bundle}");
    assert!(bundle["nodes"][2]["settings"]["storage.dir"].is_string(), "{bundle}");
    for secret in [cluster.token.clone(), aegis_crypto::Digest::of(&cluster.token).to_string()] {
        assert!(!read(&file).contains(&secret) && !followed.contains(&secret));
    }
}
