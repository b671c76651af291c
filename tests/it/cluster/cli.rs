//! The command line with real nodes: what a person sees, what a script parses, and how each command
//! ends.

use std::io::{BufRead as _, Read as _};
use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::support::cluster::{Cluster, aegis, aegis_ok, bin, client, eventually};
use crate::support::files::write_secret;
use crate::support::running::Running;

/// Returns the exit code of a command, and everything that it printed.
fn ended(output: &Output) -> (Option<i32>, String) {
    let text = [&output.stdout[..], &output.stderr].concat();
    (output.status.code(), String::from_utf8(text).unwrap())
}

/// Returns the JSON output of a command.
fn json_of(cluster: &Cluster, words: &[&str]) -> Value {
    let words: Vec<_> = ["-o", "json"].iter().chain(words).copied().collect();
    let text = cluster.cli_ok(&words);
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{words:?}: {error}: {text}"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_agent_is_registered_listed_shown_and_removed() {
    let cluster = Cluster::start(1).await;
    let path = |name: &str| cluster.dir.path().join(name).display().to_string();
    let (key, token) = (path("alice.pem"), path("alice.token"));
    let registrar = cluster.data().join("operator/registrar.pem");
    let made: Value = serde_json::from_str(&aegis_ok(&["-o", "json", "keygen", &key])).unwrap();
    let register = [
        "agent",
        "register",
        "alice",
        "--name",
        "Alice",
        "--type",
        "human",
        "--key",
        &key,
        "--registrar-key",
        registrar.to_str().unwrap(),
    ];
    let registered = json_of(&cluster, &register);
    assert_eq!(registered["kid"], made["kid"]);
    assert_eq!(registered["attested"], true);
    let (code, said) = ended(&cluster.cli(&register));
    assert_eq!(code, Some(1), "{said}");
    assert!(said.contains("[agent_exists]"), "{said}");

    let list = json_of(&cluster, &["agent", "list"]);
    assert_eq!(list["agents"][0]["agent_id"], "alice");
    let table = cluster.cli_ok(&["agent", "list"]);
    let row = table.lines().nth(1).unwrap();
    let cells: Vec<_> = row.split_whitespace().collect();
    assert_eq!(cells, ["alice", "human", "1", "active", "yes", "Alice"]);
    let shown = json_of(&cluster, &["agent", "show", "alice"]);
    assert_eq!(shown, list["agents"][0]);
    assert!(cluster.cli_ok(&["agent", "show", "alice"]).contains("Alice"));
    let (code, said) = ended(&cluster.cli(&["agent", "show", "bob"]));
    assert_eq!(code, Some(3), "{said}");

    // With her own token, Alice may do what an agent may do, and nothing else.
    cluster.cli_ok(&["token", "create", "--agent", "alice", "--out", &token]);
    let mode = std::os::unix::fs::PermissionsExt::mode(&std::fs::metadata(&token).unwrap().permissions());
    assert_eq!(mode & 0o777, 0o600);
    let hers = ["--token-file", &token];
    let words = ["propose", "--quiet", "--title", "Lunch"];
    cluster.cli_ok(&hers.iter().chain(&words).copied().collect::<Vec<_>>());
    let words = ["agent", "remove", "alice"];
    let (code, said) = ended(&cluster.cli(&hers.iter().chain(&words).copied().collect::<Vec<_>>()));
    assert_eq!(code, Some(1), "{said}");
    assert!(said.contains("[forbidden]"), "{said}");
    cluster.cli_ok(&words);
    let shown = json_of(&cluster, &["agent", "show", "alice"]);
    assert_eq!(shown["status"], "removed");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proposals_are_made_voted_on_and_listed() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 1).await;
    let key = cluster.dir.path().join("voter.pem");
    let pem = aegis_testkit::secret(1).to_pem();
    write_secret(&key, &pem);
    let decided = json_of(&cluster, &["propose", "--title", "Lunch", "--open"]);
    assert_eq!(decided["status"], "voting");
    let draft = json_of(&cluster, &["propose", "--title", "Dinner", "--type", "policy_update"]);
    assert_eq!(draft["status"], "draft");
    let [decided, draft] = [&decided, &draft].map(|made| made["proposal_id"].as_str().unwrap());
    let vote = ["vote", decided, "for", "--agent", "a1", "--key", key.to_str().unwrap()];
    let first = json_of(&cluster, &vote);
    assert_eq!(first["status"], "recorded");
    // A second ballot would be a different statement, and the voting has ended.
    let (code, said) = ended(&cluster.cli(&vote));
    assert_eq!(code, Some(1), "{said}");
    assert!(said.contains("[voting_closed]"), "{said}");

    let ids = |list: &Value| {
        let proposals = list["proposals"].as_array().unwrap();
        proposals.iter().map(|proposal| proposal["proposal_id"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    for (words, expected) in [
        (&[][..], &[draft, decided][..]),
        (&["--status", "active"], &[draft]),
        (&["--status", "approved"], &[decided]),
        (&["--type", "policy_update"], &[draft]),
        (&["--author", "a1"], &[]),
        (&["--limit", "1"], &[draft]),
    ] {
        let words: Vec<_> = ["proposals"].iter().chain(words).copied().collect();
        assert_eq!(ids(&json_of(&cluster, &words)), expected, "{words:?}");
    }
    let table = cluster.cli_ok(&["proposals", "--status", "approved"]);
    let row = table.lines().nth(1).unwrap();
    assert!(row.starts_with(decided) && row.ends_with("Lunch"), "{table}");
    let results = json_of(&cluster, &["results", decided]);
    assert_eq!(results["results"]["breakdown"]["for"], 1);
    let text = cluster.cli_ok(&["results", decided]);
    assert!(text.starts_with(&format!("{decided}  approved\n")), "{text}");
    let (code, said) = ended(&cluster.cli(&["results", "prop_99"]));
    assert_eq!(code, Some(3), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_exported_audit_log_is_verified_offline_and_an_altered_one_fails() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 5).await;
    let ballot = cluster.propose(1, "To be audited").await;
    for voter in 1..=5 {
        cluster.post(1, "/votes", &ballot.vote(voter, "for")).await;
    }
    let file = cluster.dir.path().join("audit.ndjson");
    let file = file.to_str().unwrap();
    // The entries are the level, the registration, the proposal, five ballots, the closing, and the tick that completes
    // the decision.
    let verified = eventually("the log is complete", || async {
        let verified = json_of(&cluster, &["audit", "verify"]);
        (verified["entries"] == 10).then_some(verified)
    })
    .await;
    let exported = json_of(&cluster, &["audit", "export", "--out", file]);
    assert_eq!(exported, verified);
    let offline: Value = serde_json::from_str(&aegis_ok(&["-o", "json", "audit", "verify", "--file", file])).unwrap();
    assert_eq!(offline, exported);
    let head = exported["head"].as_str().unwrap();
    aegis_ok(&["audit", "verify", "--file", file, "--head", head]);

    let whole = std::fs::read_to_string(file).unwrap();
    let altered = whole.replacen("\"outcome\":\"ok\"", "\"outcome\":\"no\"", 1);
    assert_ne!(altered, whole);
    std::fs::write(file, altered).unwrap();
    let (code, said) = ended(&aegis(&["audit", "verify", "--file", file]));
    assert_eq!(code, Some(5), "{said}");
    assert!(said.contains("the audit log is broken at line 1"), "{said}");
    // A log without its last entries is valid, but has another head.
    let cut: Vec<_> = whole.lines().take(7).collect();
    std::fs::write(file, cut.join("\n")).unwrap();
    aegis_ok(&["audit", "verify", "--file", file]);
    let (code, said) = ended(&aegis(&["audit", "verify", "--file", file, "--head", head]));
    assert_eq!(code, Some(5), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_watched_status_shows_the_new_leader_after_a_transfer() {
    let cluster = Cluster::start(3).await;
    let leader = cluster.leader().await;
    let to = leader % 3 + 1;
    let mut command = Command::new(bin());
    command.args(["-o", "json", "status", "--watch"]).env("AEGIS_ENDPOINT", cluster.endpoints());
    let (watching, mut out) = Running::start(&mut command);
    let mut next = || {
        let mut line = String::new();
        out.read_line(&mut line).unwrap();
        serde_json::from_str::<Value>(&line).unwrap()["leader"].as_u64()
    };
    assert_eq!(next(), Some(leader));

    let number = to.to_string();
    let moved = json_of(&cluster, &["cluster", "transfer-leader", &number, "--wait"]);
    assert_eq!(moved["leader"], to);
    assert_eq!(json_of(&cluster, &["status"])["leader"], to);
    let text = cluster.cli_ok(&["status"]);
    assert!(text.contains(&format!("leader     node {to}")), "{text}");
    eventually("the watched status shows the new leader", || std::future::ready((next() == Some(to)).then_some(())))
        .await;
    watching.interrupt().await;
    let (code, said) = ended(&cluster.cli(&["cluster", "transfer-leader", "9"]));
    assert_eq!(code, Some(1), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_benchmark_counts_the_accepted_ballots() {
    let cluster = Cluster::start(1).await;
    let registrar = cluster.data().join("operator/registrar.pem");
    let table = cluster.dir.path().join("bench.md");
    let runs = json_of(
        &cluster,
        &[
            "bench",
            "--connections",
            "2,4",
            "--duration",
            "5",
            "--warmup",
            "0",
            "--ballots",
            "400",
            "--agents",
            "50",
            "--registrar-key",
            registrar.to_str().unwrap(),
            "--markdown",
            table.to_str().unwrap(),
        ],
    );
    let runs = runs.as_array().unwrap();
    assert_eq!(runs.len(), 2);
    for (run, connections) in runs.iter().zip([2, 4]) {
        assert_eq!(run["connections"], connections);
        assert_eq!(run["votes"], 200, "{run}");
        assert_eq!(run["errors"], json!({}), "{run}");
        assert_eq!(run["exhausted"], true, "{run}");
        assert!(run["p50_us"].as_u64().unwrap() > 0, "{run}");
    }
    let status = cluster.status(1).await.unwrap();
    assert_eq!(status["proposals"]["approved"], 8, "some proposals are undecided: {status}");
    let rows = std::fs::read_to_string(&table).unwrap();
    assert_eq!(rows.lines().filter(|row| row.starts_with("| 2 |")).count(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_trial_cluster_prints_its_token_and_removes_its_files() {
    let (trial, mut out) = Running::start(Command::new(bin()).args(["dev", "--free-ports"]));
    let mut told = String::new();
    while !told.contains("Ctrl-C stops it") {
        let begun = told.len();
        out.read_line(&mut told).unwrap();
        assert!(told.len() > begun, "the watched status shows nothing new: {told}");
    }
    let value = |name: &str| {
        let line = told.lines().find_map(|line| line.strip_prefix(name));
        line.unwrap().split_whitespace().next().unwrap().to_owned()
    };
    let url = format!("{}/api/v1/consensus/audit/export", value("api "));
    let http = client(crate::support::cluster::PATIENCE);
    let anonymous = http.get(&url).send().await.unwrap();
    assert_eq!(anonymous.status(), 401);
    let admin = http.get(&url).bearer_auth(value("token ")).send().await.unwrap();
    assert_eq!(admin.status(), 200);
    let folder = value("folder ");
    assert!(Path::new(&folder).exists());
    trial.interrupt().await;
    assert!(!Path::new(&folder).exists());
    let mut rest = String::new();
    out.read_to_string(&mut rest).unwrap();
    assert_eq!(rest, "");
}

#[test]
fn failed_commands_have_distinct_exit_codes() {
    let nobody = ["--endpoint", "http://127.0.0.1:1", "--timeout", "1", "status"];
    for (words, code) in [
        (&["status", "--no-such-flag"][..], 2),
        (&["--endpoint", "nowhere", "status"], 2),
        (&nobody, 4),
        (&["audit", "verify", "--file", "/nonexistent"], 1),
        (&["cluster", "config", "check", "/dev/null"], 5),
        (&["snapshot", "status", "/dev/null"], 5),
        (&["--version"], 0),
    ] {
        let (found, said) = ended(&aegis(words));
        assert_eq!(found, Some(code), "{words:?}: {said}");
    }
}
