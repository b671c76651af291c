//! Data folders are deleted under running nodes.

use std::fs;

use aegis_simulation::cluster::{Cluster, proposal};

use crate::support::{begun, seconds};

fn delete_folders(cluster: &mut Cluster, nodes: &[u64]) {
    for id in nodes {
        fs::remove_dir_all(cluster.file(*id, "store")).unwrap();
    }
    for id in nodes {
        cluster.metric_is(*id, "aegis_alarm{code=\"files_lost\"}", 1);
        assert_eq!(cluster.alarm(*id, "low_space"), None);
        cluster.post(*id, "/proposals", &proposal("Lost", 60)).is(503);
    }
}

#[test]
fn a_node_without_its_files_neither_leads_nor_counts_for_a_majority() {
    let mut cluster = begun(Cluster::of(3));
    delete_folders(&mut cluster, &[1]);
    let leader = cluster.leader();
    cluster.propose(leader, "Stored twice");
    cluster.kill(if leader == 2 { 3 } else { 2 });
    let answer = cluster.try_post(leader, "/proposals", None, &proposal("Stored once", 60));
    assert!(answer.is_none_or(|answer| answer.status >= 500));
    cluster.ask_to_stop(1);
    cluster.until("node 1 has ended", |it| (!it.runs(1)).then_some(()));
}

#[test]
fn a_cluster_without_any_files_is_saved_and_restored() {
    let mut cluster = begun(Cluster::of(3));
    cluster.open(1, "Roof", 60);
    delete_folders(&mut cluster, &[1, 2, 3]);
    cluster.cli_ok("snapshot save early.snapshot");
    // The leader tries to end the vote meanwhile.
    cluster.run_for(seconds(70));
    assert_eq!(cluster.doctor()["findings"][0]["code"], "files_lost");
    cluster.cli_ok("snapshot save --stale late.snapshot");
    cluster.restore("late.snapshot");
    cluster.get(1, "/proposals/prop_1").is(200);
}
