//! A backup has every write that was acknowledged before it began, or the command fails.

use std::fs;
use std::path::Path;

use reqwest::{Method, StatusCode};
use serde_json::Value;

use super::proxy::{self, Disturbance};
use super::{BACKUP, api_address, folder, names, save, snapshots, stderr};
use crate::support::cluster::{Cluster, bin, eventually};

/// Starts a cluster whose node 1 is cut off, and lacks the three proposals that the others have.
async fn with_first_node_cut_off(binary: &Path) -> Cluster {
    let mut cluster = Cluster::init_with_committee_by(binary);
    for id in cluster.ids() {
        cluster.start_binary(id, binary, |_| {});
    }
    cluster.ready().await;
    cluster.attest(1).await;
    cluster.stop(1).await;
    cluster.leader_other_than(1).await;
    cluster.ready().await;
    for title in ["One", "Two", "Three"] {
        cluster.propose(2, title).await;
    }
    let elsewhere = format!("{}:8014", cluster.ip(1));
    cluster.start_binary(1, binary, |command| {
        command.env("AEGIS__PEERS__LISTEN", elsewhere);
    });
    eventually("node 1 answers", || cluster.status(1)).await;
    cluster
}

/// `make upgrade-test` runs this test with the nodes of a released version.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_without_a_leader_is_saved_only_on_request() {
    let binary = std::env::var("AEGIS_OLDER_BINARY").unwrap_or_else(|_| bin().to_owned());
    let mut cluster = with_first_node_cut_off(Path::new(&binary)).await;
    let folder = folder(&cluster);
    let into = ["--keep", "1", "--into", folder.to_str().unwrap()];
    let saved = |cluster: &Cluster, options: &[&str]| {
        let output = cluster.cli(&[options, &["-o", "json", "snapshot", "save"], &into].concat());
        assert!(output.status.success(), "{}", stderr(&output));
        let summary: Value = serde_json::from_slice(&output.stdout).unwrap();
        let warns = stderr(&output).contains("may lack acknowledged writes");
        assert_eq!(summary["stale"], warns, "{}", stderr(&output));
        (summary["records"]["proposals"].as_u64().unwrap(), warns)
    };
    assert_eq!(saved(&cluster, &[]), (3, false));
    // While a node is up to date, `--stale` changes nothing.
    assert_eq!(saved(&cluster, &["--stale"]), (3, false));
    assert_eq!(snapshots(&folder).len(), 1);

    // A load balancer passes the request for the snapshot to the node that is cut off.
    let cut_off = api_address(&cluster, 1);
    let balancer = proxy::start(api_address(&cluster, 2), move || Disturbance::OwnStateOf(cut_off)).await;
    let before = names(&folder);
    let behind = save(&cluster, &balancer, &folder).args(["--timeout", "5"]).output().unwrap();
    assert_eq!(behind.status.code(), Some(4), "{}", stderr(&behind));
    assert!(stderr(&behind).contains("but the cluster has reached"), "{}", stderr(&behind));

    cluster.kill(3);
    cluster.kill(4);
    eventually("node 2 has no leader", async || {
        let (status, _) = cluster.get_root(2, "/readyz").await;
        (status != StatusCode::OK).then_some(())
    })
    .await;
    let refused = cluster.cli(&[&["--timeout", "3", "snapshot", "save"][..], &into].concat());
    assert_eq!(refused.status.code(), Some(4), "{}", stderr(&refused));
    assert!(stderr(&refused).contains("--stale"), "{}", stderr(&refused));
    assert_eq!(names(&folder), before);

    let counted = (cluster.metric(1, BACKUP).await, cluster.metric(2, BACKUP).await);
    assert_eq!(saved(&cluster, &["--timeout", "5", "--stale"]), (3, true));
    assert_eq!(saved(&cluster, &["--timeout", "5", "--endpoint", &cluster.root(1)]), (0, true));
    assert_eq!(snapshots(&folder).len(), 3);
    assert_eq!((cluster.metric(1, BACKUP).await, cluster.metric(2, BACKUP).await), counted);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_api_sends_a_snapshot_without_a_leader_but_does_not_count_it() {
    let mut cluster = Cluster::start(2).await;
    cluster.kill(2);
    let get = async |path: &str| cluster.request(Method::GET, 1, path).send().await.unwrap();
    let refused = get("/cluster/snapshot?consistency=linearizable").await;
    assert_eq!(refused.status(), StatusCode::SERVICE_UNAVAILABLE);

    let file = cluster.dir.path().join("survivor");
    fs::write(&file, get("/cluster/snapshot").await.bytes().await.unwrap()).unwrap();
    cluster.cli_ok(&["snapshot", "status", file.to_str().unwrap()]);
    assert_eq!(cluster.metric(1, BACKUP).await, Some(0.0));
}
