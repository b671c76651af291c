//! Dead voting nodes are replaced by standbys, with real processes.

use std::process::Command;

use serde_json::Value;

use crate::cluster::{Cluster, eventually};

pub fn autopilot(cluster: &Cluster) -> Option<Value> {
    let output = cluster.cli(&["-o", "json", "autopilot"]);
    serde_json::from_slice(&output.stdout).ok()
}

/// The numbers of the voting nodes, as a node sees them.
pub async fn voters(cluster: &Cluster, id: u64) -> Option<Vec<u64>> {
    let status = cluster.status(id).await?;
    let members = status["members"].as_array()?.iter();
    let voters = members.filter(|member| member["role"] == "voter");
    voters.map(|member| member["id"].as_u64()).collect()
}

pub async fn standby_is_ready(cluster: &Cluster, node: u64) {
    eventually("the standby is ready", async || {
        let status = autopilot(cluster)?;
        let mut standbys = status["standbys"].as_array()?.iter();
        let is_ready = standbys.any(|standby| standby["node"] == node && standby["ready"] == true);
        is_ready.then_some(())
    })
    .await;
}

/// Makes a running node a member without a vote.
pub fn add_learner(cluster: &Cluster, node: u64) {
    let [peer, api] = [8004, 8003].map(|port| format!("{}:{port}", cluster.ip(node)));
    let (id, name) = (node.to_string(), format!("node-{node}"));
    let words = ["cluster", "add-learner", &id, "--name", &name];
    let addresses = ["--peer-address", &peer, "--api-address", &api];
    cluster.cli_ok(&[&words[..], &addresses].concat());
}

/// Adds a standby to a cluster, and waits until it is ready. `alter` changes the command that starts it.
async fn add_standby(cluster: &mut Cluster, alter: impl FnOnce(&mut Command)) -> u64 {
    let added = cluster.add_node();
    cluster.start_with(added, |command| {
        alter(command);
        command.env("AEGIS__AUTOPILOT__STANDBY", "true");
    });
    add_learner(cluster, added);
    standby_is_ready(cluster, added).await;
    added
}

#[test]
fn a_witness_cannot_be_a_standby() {
    let cluster = Cluster::init_with_committee();
    let mut check = Command::new(crate::cluster::bin());
    check
        .args(["config", "check"])
        .arg(cluster.node_dir(4).join("node.toml"));
    let output = check
        .env("AEGIS__AUTOPILOT__STANDBY", "true")
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(5), "{stderr}");
    assert!(stderr.contains("a witness never gets a vote"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dead_voter_is_replaced_and_returns_as_a_standby() {
    let acting = |command: &mut Command| {
        command
            .env("AEGIS__AUTOPILOT__REPLACE", "true")
            .env("AEGIS__AUTOPILOT__WAIT_S", "5")
            // The next level waits for all members.
            .env("AEGIS__CLUSTER__LEVEL", "2");
    };
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(acting);
    cluster.ready().await;
    eventually("all nodes answer", async || {
        let text = cluster.cli_ok(&["autopilot"]);
        text.starts_with("All voting nodes answer.\nThere is no standby.")
            .then_some(())
    })
    .await;

    let added = add_standby(&mut cluster, acting).await;

    // The first node that fails is a follower, and the second one the leader.
    let follower = cluster.leader().await % 3 + 1;
    cluster.kill(follower);
    let rest: Vec<u64> = (1..=4).filter(|node| *node != follower).collect();
    eventually("the standby has the vote", async || {
        (voters(&cluster, added).await? == rest).then_some(())
    })
    .await;
    let held_back = format!("level 3 is held back: node {follower} does not answer");
    eventually("the replaced node keeps the level back", async || {
        cluster
            .cli_ok(&["status"])
            .contains(&held_back)
            .then_some(())
    })
    .await;
    cluster.start_with(follower, acting);
    standby_is_ready(&cluster, follower).await;
    let leader = cluster.leader().await;
    cluster.kill(leader);
    let rest: Vec<u64> = (1..=4).filter(|node| *node != leader).collect();
    eventually("the returned node has a vote again", async || {
        (voters(&cluster, follower).await? == rest).then_some(())
    })
    .await;
    cluster.start_with(leader, acting);
    cluster.ready().await;
    cluster.assert_states_agree().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn at_first_the_autopilot_only_says_what_it_would_do_and_how_to_move_a_seat() {
    let watching = |command: &mut Command| {
        command.env("AEGIS__AUTOPILOT__WAIT_S", "5");
    };
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all_with(watching);
    cluster.ready().await;
    cluster.attest(1).await;
    let standby = add_standby(&mut cluster, watching).await;
    let dead = cluster.leader().await % 3 + 1;
    cluster.kill(dead);
    let text = eventually("the replacement is due", async || {
        let text = String::from_utf8(cluster.cli(&["autopilot"]).stdout).unwrap();
        let is_due = text.contains(&format!("Node {standby} would get its vote now."));
        (is_due && text.contains("rotate-key")).then_some(text)
    })
    .await;
    // The witness, node 4, is no standby.
    assert!(text.contains("Standbys: node 5 (ready)\n"), "{text}");
    let leader = cluster.leader().await;
    cluster
        .logged(leader, "would replace a voting node now")
        .await;
    assert_eq!(voters(&cluster, leader).await.unwrap(), [1, 2, 3]);
    let status = cluster.status(standby).await.unwrap();
    assert_eq!(status["members"][3]["witness"], true, "{status}");

    let command = text.lines().last().unwrap().replace('\'', "");
    let words: Vec<_> = command.split_whitespace().collect();
    let seat = format!("node-{dead}");
    assert_eq!(
        words[..5],
        ["aegis", "committee", "rotate-key", &seat, "--public-key"]
    );
    cluster.cli_ok(&words[1..]);
    let vote = cluster.ballot(leader, "prop_1").await.vote(1, "for");
    let (status, body) = cluster.post(leader, "/votes", &vote).await;
    assert!(status.is_success(), "{body}");
    eventually(
        "the standby has the seat, and is still a standby",
        async || {
            let status = cluster.status(leader).await?;
            let is_seated = status["committee"]["silent_seats"].as_array()?.is_empty();
            let member = &status["members"][4];
            (is_seated && member["standby"] == true && member["witness"] == false).then_some(())
        },
    )
    .await;
}
