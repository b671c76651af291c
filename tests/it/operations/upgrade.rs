//! Upgrades: two versions in one cluster, under a load of signed votes.
//!
//! `make upgrade-test FROM=<commit>` provides the older binary. Without one, this binary is limited to level 10, which
//! has the same effect on what the nodes write and send.

use std::path::PathBuf;
use std::process::Command;

use aegis_ledger::Level;
use aegis_testkit::released::NEWEST;
use serde_json::{Value, json};

use crate::extensions::approvals::{Gate, script};
use crate::extensions::clients::{TOLD, run_agents};
use crate::support::cluster::{Cluster, bin, eventually};
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::load::{OnFailure, VoteLoad, assert_nothing_lost};

/// Returns the binary of an older version, if there is one.
pub fn older_binary() -> Option<PathBuf> {
    std::env::var_os("AEGIS_OLDER_BINARY").map(PathBuf::from)
}

fn start_older(cluster: &mut Cluster, id: u64) {
    match older_binary() {
        Some(binary) => cluster.start_binary(id, &binary, |_| {}),
        None => cluster.start_with(id, |command| {
            command.env("AEGIS__CLUSTER__LEVEL", "10").env("AEGIS__CLUSTER__LEVEL_MAX", "10");
        }),
    }
}

/// The field `level` of `/status`.
async fn level(cluster: &Cluster, id: u64) -> Option<Value> {
    Some(cluster.status(id).await?["level"].take())
}

async fn level_is(cluster: &Cluster, id: u64, what: &str, holds: impl Fn(&Value) -> bool) {
    eventually(&format!("node {id} shows {what}"), || async {
        level(cluster, id).await.filter(|level| holds(level)).map(drop)
    })
    .await;
}

fn keeps_back(node: u64, reason: &str) -> Value {
    json!([{"node": node, "reason": reason}])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_can_be_upgraded_node_by_node_and_back_again() {
    let binary = older_binary().unwrap_or_else(|| bin().into());
    let mut cluster = Cluster::init_with_committee_by(&binary);
    for id in cluster.ids() {
        start_older(&mut cluster, id);
    }
    cluster.ready().await;
    let (before, next) = (10, 11);
    level_is(&cluster, 1, "the level of the older version", |level| level["number"] == before).await;
    cluster.attest(400).await;
    let mut ballots = Vec::new();
    for number in 1..=10 {
        ballots.push(cluster.propose(1, &format!("Number {number}")).await);
    }
    // One voter does not vote yet, so no proposal closes early.
    let load = VoteLoad::start(&cluster, &ballots, 399, 2, OnFailure::Repeat);
    load.reached(20).await;

    for id in cluster.ids() {
        cluster.stop(id).await;
        cluster.start_node(id);
        cluster.node_ready(id).await;
        if id == 2 {
            cluster.stop(id).await;
            start_older(&mut cluster, id);
            cluster.node_ready(id).await;
        }
    }
    level_is(&cluster, 1, "who keeps the level back", |level| {
        level["number"] == before && level["kept_back"] == keeps_back(2, "older")
    })
    .await;
    // Node 2 could not even propose the new level, and says so, too.
    cluster.cli_ok(&["cluster", "transfer-leader", "2"]);
    for raise in [&["cluster", "level", "raise"][..], &["cluster", "level", "raise", "--without", "2"]] {
        let refused = cluster.cli(raise);
        let stderr = String::from_utf8_lossy(&refused.stderr).into_owned();
        assert!(!refused.status.success(), "node 2, an older version, has raised the level");
        assert!(stderr.contains("node 2 has an older version"), "{stderr}");
    }
    cluster.stop(2).await;
    cluster.start_node(2);
    cluster.node_ready(2).await;
    level_is(&cluster, 1, "that it rises", |level| {
        level["kept_back"] == json!([]) && level["rises_in_s"].as_u64() > Some(500)
    })
    .await;
    let outcome = load.stop_after(100).await;
    cluster.assert_states_agree().await;

    cluster.cli_ok(&["cluster", "level", "hold"]);
    assert!(!cluster.cli(&["cluster", "level", "raise"]).status.success());
    let released = cluster.cli_ok(&["cluster", "level", "release"]);
    assert!(released.contains("not held any more"), "{released}");
    cluster.cli_ok(&["cluster", "level", "raise"]);
    for id in cluster.ids() {
        level_is(&cluster, id, "the next level", |level| level["number"] == next).await;
    }
    let voted = cluster.post(3, "/votes", &ballots[0].vote(400, "for")).await;
    assert_eq!(voted.0, 201, "{}", voted.1);
    assert_nothing_lost(&cluster, 1, &outcome, &ballots).await;
    cluster.assert_states_agree().await;
    cluster.assert_nobody_is_convicted().await;

    // Now there is no way back: the older version reports this, and stops.
    cluster.stop(3).await;
    start_older(&mut cluster, 3);
    assert!(!cluster.ended(3).await.success());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unreachable_member_delays_the_level_until_an_operator_decides() {
    let mut cluster = Cluster::init(5);
    let at_level_nine = |command: &mut Command| {
        command.env("AEGIS__CLUSTER__LEVEL", "9");
    };
    for id in 1..=4 {
        cluster.start_with(id, at_level_nine);
    }
    cluster.ready().await;
    cluster.register(1, 3).await;
    cluster.propose(1, "Before").await;
    for id in [1, 4] {
        level_is(&cluster, id, "who is away", |level| {
            level["number"] == 9 && level["kept_back"] == keeps_back(5, "silent")
        })
        .await;
    }
    let shown = cluster.cli_ok(&["cluster", "level"]);
    assert!(shown.contains("node 5 does not answer"), "{shown}");
    assert!(!cluster.cli(&["cluster", "level", "raise"]).status.success());
    let shown = cluster.cli_ok(&["cluster", "level", "raise", "--without", "5"]);
    assert!(shown.contains("level      10"), "{shown}");
    cluster.start_with(5, at_level_nine);
    cluster.node_ready(5).await;
    cluster.assert_states_agree().await;
}

/// Creates a command of the older version for a cluster of this version.
fn older_command(four: &Four, words: &[&str]) -> Command {
    let mut command = Command::new(older_binary().unwrap_or_else(|| bin().into()));
    command.args(words).env("AEGIS_ENDPOINT", four.endpoints().join(",")).current_dir(four.path("."));
    command
}

/// Runs a command of the older version with the administrator's token. It must succeed.
fn run_older(four: &Four, words: &[&str]) -> String {
    let mut command = older_command(four, words);
    let command = command.env("AEGIS_TOKEN_FILE", "c/operator/admin.token");
    let output = command.output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success(), "{words:?}: {stderr}");
    String::from_utf8(output.stdout).unwrap()
}

async fn at_the_newest_level() -> Four {
    let four = Four::start().await;
    let status = four.ask(&["-o", "json", "status"]).unwrap();
    assert_eq!(status["level"]["number"], Level::LATEST.number());
    four
}

/// Lets the older version run a script once `b` and `c` have approved it. `asked` says who must approve.
fn gate_with_older(four: &Four, asked: &[&str]) {
    script(four, "#!/bin/sh\nexit 7\n");
    let gate = ["gate", "--agent", "a", "--key", "a.pem"];
    let command = ["--genesis", "c/genesis.json", "--", "./deploy.sh"];
    let words = [&gate[..], asked, &command].concat();
    let gate = Gate::begin(&mut older_command(four, &words));
    for agent in ["b", "c"] {
        let key = format!("{agent}.pem");
        let approve = ["approvals", "approve", &gate.id, "--yes"];
        run_older(four, &[&approve[..], &["--agent", agent, "--key", &key]].concat());
    }
    let (code, stderr) = gate.end();
    assert_eq!(code, Some(7), "{stderr}");
}

/// People and programs keep the commands that they have when the cluster's nodes get a newer version.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn older_commands_work_with_a_cluster_at_the_newest_level() {
    let four = at_the_newest_level().await;
    let run = |words: &[&str]| run_older(&four, words);
    let proposal = run(&["propose", "--quiet", "--open", "--title", "Still here?"]);
    let proposal = proposal.trim();
    for agent in ["a", "b", "c"] {
        let key = format!("{agent}.pem");
        run(&["vote", "--agent", agent, "--key", &key, proposal, "for"]);
    }
    run(&["proposals", "certificate", proposal, "--wait", "--out", "certificate"]);
    run(&["proposals", "bundle", proposal, "--out", "bundle"]);
    let genesis = ["--genesis", "c/genesis.json"];
    run(&[&["verify", "certificate"][..], &genesis].concat());
    run(&[&["verify", "--bundle", "bundle"][..], &genesis].concat());
    gate_with_older(&four, &["--need", "2", "--of", "b,c"]);
    run(&["space", "group", "ops", "b", "c"]);
    run(&["approval", "set-rule", "deploy", "ops", "2"]);
    gate_with_older(&four, &["--rule", "deploy"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn older_commands_take_part_in_a_secret_vote_at_the_newest_level() {
    let four = at_the_newest_level().await;
    let run = |words: &[&str]| run_older(&four, words);
    run(&["policy", "allow-secret-votes"]);
    for agent in ["d", "e"] {
        let key = format!("{agent}.pem");
        run(&["keygen", &key]);
        let register = ["agent", "register", agent, "--type", "human", "--key", &key];
        run(&[&register[..], &["--registrar-key", "c/operator/registrar.pem"]].concat());
    }
    let propose = ["-o", "json", "propose", "--open", "--secret", "--title", "Chair"];
    let proposed = eventually("a joint key is ready", async || four.ask(&propose)).await;
    let proposal = proposed["proposal_id"].as_str().unwrap();
    let genesis = ["--genesis", "c/genesis.json"];
    let answers = ["for", "for", "for", "against", "against"];
    for (agent, answer) in ["a", "b", "c", "d", "e"].into_iter().zip(answers) {
        let key = format!("{agent}.pem");
        let vote = ["vote", proposal, answer, "--agent", agent, "--key", &key];
        run(&[&vote[..], &genesis].concat());
    }
    run(&["proposals", "certificate", proposal, "--wait"]);
    run(&["proposals", "bundle", proposal, "--out", "bundle"]);
    let verified = run(&[&["verify", "--bundle", "bundle"][..], &genesis].concat());
    assert!(verified.contains("3 for, 2 against"), "{verified}");
}

#[test]
#[ignore = "it needs the history of the repository; `make upgrade-test` runs it"]
fn the_clients_of_the_newest_release_vote_wait_and_verify() {
    let copy = tempfile::tempdir().unwrap();
    let script = r#"git archive "$0" clients tests/clients | tar -x -C "$1""#;
    let mut extract = Command::new("bash");
    extract.args(["-o", "pipefail", "-c", script, NEWEST]).arg(copy.path()).current_dir(project(""));
    assert!(extract.status().unwrap().success());
    for (program, told) in run_agents(copy.path()) {
        assert_eq!(told, TOLD, "{program}");
    }
}
