//! The voters of an import are guests, and none of them stays behind.

use std::fs;

use aegis_crypto::Jwk;
use aegis_simulation::cluster::{AGENTS, Cluster};
use aegis_testkit::secret;
use serde_json::json;

use crate::support::{assert_tables_agree, begun};

/// Imports an election, and returns the number of commands that have removed its voters.
fn removals_after_import(cluster: &mut Cluster, voters: u32) -> usize {
    let election = format!("2 1\n{voters} 1 2 0\n0\n\"Tea\"\n\"Coffee\"\n\"What to drink\"\n");
    fs::write(cluster.world.path("tea.blt"), election).unwrap();
    let proposal = cluster.cli_ok("election import tea.blt --registrar-key c/operator/registrar.pem");
    assert_eq!(cluster.certified(2, &proposal).ballots_count, u64::from(voters));
    removals(cluster)
}

/// Checks that no guest is left, and returns the number of commands that have removed agents.
fn removals(cluster: &mut Cluster) -> usize {
    let agents = cluster.list("/agents", "agents");
    let present = agents.iter().filter(|it| it["status"] != "removed");
    assert_eq!(present.count(), AGENTS as usize);
    assert_tables_agree(cluster);
    let audit = cluster.get(1, "/audit?limit=1000").is(200);
    let entries = audit["entries"].as_array().unwrap().iter();
    entries.filter(|it| it["kind"].as_str().unwrap().starts_with("remove_agent")).count()
}

#[test]
fn an_import_removes_its_voters_in_batches() {
    let mut cluster = begun(Cluster::with_committee());
    assert_eq!(removals_after_import(&mut cluster, 101), 2);
}

#[test]
fn an_operator_removes_a_host_with_its_guests() {
    let mut cluster = begun(Cluster::with_committee());
    for (n, id) in (900..).zip(["fair", "fair:1", "fair:2"]) {
        let key = Jwk::from(secret(n).public());
        let guest = json!({"agent_id": id, "name": id, "type": "human", "weight": 0, "public_key": key});
        cluster.post(1, "/agents", &guest).is(201);
    }
    cluster.cli_ok("agent remove fair --guests");
    assert_eq!(removals(&mut cluster), 2);
}
