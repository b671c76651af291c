//! Standbys, and what the autopilot says about them.

use std::process::Command;

use serde_json::Value;

use crate::support::cluster::{Cluster, eventually};

pub fn autopilot(cluster: &Cluster) -> Option<Value> {
    let output = cluster.cli(&["-o", "json", "cluster", "autopilot"]);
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

#[test]
fn a_witness_cannot_be_a_standby() {
    let cluster = Cluster::init_with_committee();
    let mut check = Command::new(crate::support::cluster::bin());
    check.args(["cluster", "config", "check"]).arg(cluster.node_dir(4).join("node.toml"));
    let output = check.env("AEGIS__AUTOPILOT__STANDBY", "true").output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(5), "{stderr}");
    assert!(stderr.contains("a witness never gets a vote"), "{stderr}");
}
