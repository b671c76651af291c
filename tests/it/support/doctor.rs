//! Asks `aegis doctor` about a cluster.

use std::process::{Command, Output};

use serde_json::Value;

use crate::support::cluster::{Cluster, aegis, bin, eventually};

/// Runs the doctor, after `alter` has changed its command. Checks that the exit code fits the diagnosis.
pub fn diagnosis(cluster: &Cluster, alter: impl Fn(&mut Command)) -> Option<Value> {
    let mut command = Command::new(bin());
    command
        .args(["-o", "json", "doctor"])
        .env("AEGIS_ENDPOINT", cluster.endpoints())
        .env("AEGIS_TOKEN_FILE", cluster.token_file());
    alter(&mut command);
    let output = command.output().unwrap();
    let found: Value = serde_json::from_slice(&output.stdout).ok()?;
    let expected = if found["healthy"] == true { 0 } else { 5 };
    assert_eq!(output.status.code(), Some(expected), "{found}");
    Some(found)
}

pub fn with_code<'a>(diagnosis: &'a Value, code: &str) -> Option<&'a Value> {
    let mut findings = diagnosis["findings"].as_array()?.iter();
    findings.find(|finding| finding["code"] == code)
}

/// Waits until the doctor finds a problem.
pub async fn finding(cluster: &Cluster, code: &str) -> Value {
    eventually(&format!("the doctor finds {code}"), async || with_code(&diagnosis(cluster, |_| {})?, code).cloned())
        .await
}

pub fn examine_node(cluster: &Cluster, node: u64, more: &[&str]) -> Output {
    let config = cluster.node_dir(node).join("node.toml");
    aegis(&[&["doctor", "--config", config.to_str().unwrap()], more].concat())
}
