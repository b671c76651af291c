//! The first endpoint does not know the state of the cluster.

use aegis_simulation::cluster::Cluster;

use crate::support::{begun, seconds};

#[test]
fn a_removed_node_says_so_and_is_not_believed() {
    let mut cluster = begun(Cluster::of(3));
    cluster.lead(2);
    cluster.kill(1);
    cluster.cli_ok("cluster remove 1 --force --yes");
    cluster.start(1);
    cluster.raises(1, "node_removed");
    let status = cluster.cli_ok("status");
    assert!(status.contains("leader     node 2"), "{status}");
    assert!(status.contains("node_removed on node-1"), "{status}");
    cluster.run_for(seconds(20));
    let complaints = cluster.lines(1, "").filter(|it| it.level == "ERROR" || it.message == "peer unreachable");
    assert_eq!(Vec::from_iter(complaints.map(|it| &it.message)), ["this node was removed from the cluster"]);
    let readiness = cluster.get_root(1, "/readyz").unwrap();
    assert!(readiness.status == 503 && !readiness.text.contains("leader"), "{}", readiness.text);
    assert_eq!(cluster.cli_json("status")["leader"], 2);
}

#[test]
fn a_mistyped_address_of_the_leader_is_noticed_and_corrected() {
    let mut cluster = begun(Cluster::of(3));
    let added = cluster.add_node("");
    cluster.start(added);
    cluster.cli_ok("cluster replace 3 --with 4 --yes");
    cluster.kill(3);
    cluster.lead(added);
    cluster.kill(2);
    let to = |host| format!("cluster move 4 --peer-address 127.0.0.{host}:8004 --api-address 127.0.0.{host}:8003");
    let moved = cluster.cli(&to(9));
    assert!(moved.stderr.contains("not at 127.0.0.9:8004"), "{moved:?}");
    cluster.run_for(seconds(15));
    let report = cluster.doctor().to_string();
    assert!(!report.contains("restore") && !report.contains("Nothing can be"), "{report}");
    cluster.cli_ok(&to(4));
    cluster.ready();
}
