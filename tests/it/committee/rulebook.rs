//! The rules of governance on real nodes, as people use them.

use serde_json::Value;

use crate::support::cluster::Cluster;
use crate::support::committee::{certificate, verify};

/// The command line's own tests have an election in which plurality, run-off and Condorcet each have another winner.
/// This small one is counted by the cluster.
const ELECTION: &str = "\
# FILE NAME: lunch.soi
# TITLE: Lunch
# DESCRIPTION:
# DATA TYPE: soi
# MODIFICATION TYPE: original
# RELATES TO:
# RELATED FILES:
# PUBLICATION DATE: 2026-01-01
# MODIFICATION DATE: 2026-01-01
# NUMBER ALTERNATIVES: 3
# NUMBER VOTERS: 9
# NUMBER UNIQUE ORDERS: 3
# ALTERNATIVE NAME 1: Old Inn
# ALTERNATIVE NAME 2: Canteen
# ALTERNATIVE NAME 3: Picnic
4: 1,2
3: 3,2
2: 2,3
";

#[tokio::test(flavor = "multi_thread")]
async fn an_election_is_imported_counted_and_certified() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    let file = cluster.data().join("lunch.soi");
    std::fs::write(&file, ELECTION).unwrap();
    let key = cluster.data().join("operator/registrar.pem");
    let args = ["election", "import", file.to_str().unwrap(), "--registrar-key", key.to_str().unwrap()];
    let private = cluster.cli(&[&args[..], &["--space", "board"]].concat());
    let output = String::from_utf8_lossy(&private.stderr);
    assert!(output.contains("only into the space `default`"), "{output}");
    // A refused election leaves nothing behind: neither a proposal nor agents for whom others would wait.
    let endless = [&args[..], &["--period", "999999999"]].concat();
    let refused = cluster.cli(&endless);
    let output = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(1), "{output}");
    assert!(output.contains("the import was undone"), "{output}");
    let agents: Value = serde_json::from_str(&cluster.cli_ok(&["agent", "list", "-o", "json"])).unwrap();
    let agents = agents["agents"].as_array().unwrap();
    assert!(agents.iter().all(|agent| agent["status"] == "removed"), "{agents:?}");
    assert_eq!(cluster.cli_ok(&["proposals", "-o", "json"]).matches("prop_").count(), 0);

    // The voters of the first election have no part in the second, which closes with its last ballot.
    cluster.cli_ok(&args);
    // Four voters prefer the inn to the canteen, and five prefer the canteen to the inn, and so on. So the canteen
    // beats both others.
    let proposal = cluster.cli_ok(&args).trim().to_owned();
    let envelope = certificate(&cluster, 1, &proposal).await;
    verify(&cluster, &envelope);
    let results = cluster.cli_ok(&["results", &proposal]);
    assert!(results.contains("Winner: Canteen"), "{results}");

    for (what, output) in [("participation", "BALLOTS"), ("timeliness", "MEDIAN")] {
        let text = cluster.cli_ok(&["analysis", what]);
        assert!(text.contains(output) && text.lines().count() > 1, "{text}");
    }

    let bundle = cluster.data().join("lunch.bundle");
    let bundle = bundle.to_str().unwrap();
    cluster.cli_ok(&["proposals", "bundle", &proposal, "--out", bundle]);
    let genesis = cluster.data().join("genesis.json");
    let genesis = genesis.to_str().unwrap();
    let output = cluster.cli_ok(&["verify", "--bundle", bundle, "--genesis", genesis]);
    assert!(output.contains("9 ballots make it approved, canteen"), "{output}");
}
