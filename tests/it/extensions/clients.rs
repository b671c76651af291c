//! Tests the clients in `clients`: agents use them on `aegis dev`, and both languages behave the
//! same.

use std::path::Path;
use std::process::Command;

use crate::extensions::examples::Dev;
use crate::support::cluster::Cluster;
use crate::support::files::project;

/// The expected output of the agents, in either language.
pub const TOLD: &str = "\
a vote by another's key: Refused bad_signature
a node that lies: Mismatch
decided: Drinks approved tea
ballots: 4
counted: true false
a forged signature: Invalid
another cluster: Inconclusive
no certificate: Inconclusive
by a later committee: approved Inconclusive
approved by: demo-2 demo-3
a second use: it was used before
approved by: demo-2 demo-3
a second use: it was used before
refused: refused by demo-3 (Too much)
votes for: demo-1
";

#[test]
fn agents_in_two_languages_decide_once_despite_lost_answers() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    for (program, told) in run_agents(&project("")) {
        assert_eq!(told, TOLD, "{program}");
    }
}

/// Runs the test programs of a working copy with its clients, and returns what each has printed.
pub fn run_agents(copy: &Path) -> [(&'static str, String); 2] {
    // Only the system's own Python finds the packages of the distribution.
    [("/usr/bin/python3", "agents.py"), ("node", "agents.mjs")].map(|(interpreter, program)| {
        let dev = Dev::start();
        let output = Command::new(interpreter)
            .arg(copy.join("tests/clients").join(program))
            .args([dev.text("endpoint"), dev.text("dir")])
            .env("PYTHONDONTWRITEBYTECODE", "1")
            .output()
            .unwrap();
        let [told, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert!(output.status.success(), "{program}: {told}{complaints}");
        (program, told)
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_is_enough_for_a_cluster_with_the_default_settings() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let mut cluster = Cluster::with_defaults();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(2).await;
    let keys = [1, 2].map(|n| {
        let file = cluster.dir.path().join(format!("a{n}.pem"));
        std::fs::write(&file, aegis_testkit::secret(n).to_pem()).unwrap();
        file
    });
    for (interpreter, program) in [("/usr/bin/python3", "closed.py"), ("node", "closed.mjs")] {
        let mut command = Command::new(interpreter);
        command
            .arg(project("tests/clients").join(program))
            .arg(cluster.endpoints())
            .arg(cluster.data().join("genesis.json"));
        let output = command.args(&keys).env("PYTHONDONTWRITEBYTECODE", "1").output().unwrap();
        assert!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

/// `EventSource` can neither send a token nor reconnect after a 503. The client can do both.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_page_follows_events_with_a_token_through_every_interruption() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let mut cluster = Cluster::init(1);
    cluster.start_with(1, |node| {
        node.env("AEGIS__API__OPEN_READS", "false");
    });
    cluster.ready().await;
    cluster.register(1, 2).await;
    let ballot = cluster.propose(1, "To be followed").await;
    for voter in 1..=2 {
        let (_, cast) = cluster.post(1, "/votes", &ballot.vote(voter, "for")).await;
        assert_eq!(cast["status"], "recorded", "{cast}");
    }
    let output = Command::new("node")
        .arg(project("tests/clients/events.mjs"))
        .args([&cluster.root(1), &cluster.token, "5"])
        .output()
        .unwrap();
    let [told, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{told}{complaints}");
    let expected = "\
proposal_created
vote_cast
vote_cast
proposal_updated
consensus_reached
interruptions left: 0
without a token: Refused unauthenticated
";
    assert_eq!(told, expected);
}

/// All releases from 0.3.0 to 0.6.0 have the same `follow`, and the Rust client reads events as it did in them.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_client_gets_every_text_of_an_event() {
    aegis_testkit::needs!("node_modules");
    use proptest::strategy::{Strategy as _, ValueTree as _};
    let mut cluster = Cluster::init(1);
    cluster.start_with(1, |node| {
        node.env("AEGIS__API__OPEN_READS", "true");
    });
    cluster.ready().await;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let any = "x([\n\r\t\u{b}\u{c}\u{1c}-\u{1e}\u{85}\u{2028}\u{2029}\u{feff}\"\\\\]|\n\n|id: |data: |(?s:.)){0,12}x";
    let mut sent = Vec::new();
    for _ in 0..100 {
        let text = any.new_tree(&mut runner).unwrap().current();
        let content = serde_json::json!({&text: [&text]});
        let description = text.replace(|it: char| it.is_control() && it != '\n', "");
        let document = serde_json::json!({"title": "Pasted", "description": description, "content": content});
        let body = format!("{document:#}").replace('\n', "\r\n\n\n");
        let request =
            cluster.request(reqwest::Method::POST, 1, "/proposals").header("content-type", "application/json");
        let answer = request.body(body).send().await.unwrap();
        assert!(answer.status().is_success(), "{document}: {}", answer.text().await.unwrap());
        sent.push(serde_json::json!([description, content]));
    }
    for module in ["clients/js/events.js", "tests/data/released/b478a41/js/events.js"] {
        let mut node = Command::new("node");
        node.args([project("tests/clients/event-texts.mjs"), project(module)]).args([&cluster.root(1), "100"]);
        let output = node.output().unwrap();
        assert!(output.status.success(), "{module}: {}", String::from_utf8_lossy(&output.stderr));
        assert_eq!(serde_json::from_slice::<Vec<serde_json::Value>>(&output.stdout).unwrap(), sent, "{module}");
    }
    let client = aegis_client::Client::new(&[cluster.root(1)], None, None, std::time::Duration::from_secs(30)).unwrap();
    let mut follower = aegis_client::follow::EventFollower::new(&client, "0.0".parse().unwrap());
    for expected in sent {
        let text = follower.next().await.unwrap().text;
        // Python's `splitlines` ends a line at each of these.
        assert!(
            !text.contains([
                '\n', '\r', '\u{b}', '\u{c}', '\u{1c}', '\u{1d}', '\u{1e}', '\u{85}', '\u{2028}', '\u{2029}'
            ])
        );
        let proposal = &serde_json::from_str::<serde_json::Value>(&text).unwrap()["proposal"];
        assert_eq!(serde_json::json!([proposal["description"], proposal["content"]]), expected);
    }
}
