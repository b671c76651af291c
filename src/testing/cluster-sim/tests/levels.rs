//! No cluster serves below level 9. A new one begins at level 1, and so rises in the same way as old data.

use aegis_ledger::Level;
use aegis_simulation::cluster::{Cluster, proposal};

use crate::support::{assert_tables_agree, seconds};

fn level(cluster: &mut Cluster, id: u64) -> u64 {
    cluster.status(id).unwrap()["level"]["number"].as_u64().unwrap()
}

#[test]
fn the_level_rises_although_the_leader_dies_meanwhile() {
    let mut cluster = Cluster::with_committee();
    for id in [1, 2] {
        cluster.start(id);
    }
    // The leader has applied the raise, and its follower does not know yet that it is committed.
    cluster.run_until_fact(seconds(60), |_, fact| format!("{fact:?}").contains("raised the cluster's level"));
    let leader = [1, 2].into_iter().find(|id| cluster.has_logged(*id, "raised the cluster's level")).unwrap();
    cluster.lose_power(leader);
    cluster.begin();
    assert_eq!(level(&mut cluster, 3), u64::from(Level::LATEST.number()));
    let decided = cluster.decide(1, "Roof");
    cluster.certificate(1, &decided);
    assert_tables_agree(&mut cluster);
}

#[test]
fn nothing_is_served_until_a_majority_supports_the_level() {
    let mut cluster = Cluster::of(3);
    cluster.start(1);
    // Node 1 leads, and would begin at the newest level.
    cluster.hold_at_level(9);
    cluster.set("raft.election_timeout_ms_min", 5_000);
    cluster.set("raft.election_timeout_ms_max", 6_000);
    cluster.start(2);
    cluster.logged(1, "could not raise");
    for id in [1, 2] {
        assert!(!cluster.is_ready(id));
        cluster.post(id, "/proposals", &proposal("Too early", 3_600)).is_temporary("level_not_served");
    }
    cluster.cli_ok("cluster transfer-leader 2");
    cluster.node_ready(1);
    assert_eq!(level(&mut cluster, 1), 9);
}
