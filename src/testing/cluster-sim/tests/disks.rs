//! Disks lose what was not synced, or fail to sync.

use aegis_simulation::cluster::{Cluster, proposal};
use aegis_simulation::protocol::Disk;
use serde_json::json;

use crate::support::begun;

#[test]
fn a_single_node_keeps_large_writes_through_power_losses() {
    let mut cluster = begun(Cluster::of(1));
    let mut large = proposal("Large", 3_600);
    large["content"] = json!({"text": "x".repeat(60_000)});
    for number in 1..=20 {
        cluster.post(1, "/proposals", &large).is(201);
        cluster.lose_power(1);
        cluster.start_all();
        cluster.get(1, &format!("/proposals/prop_{number}")).is(200);
    }
}

#[test]
fn a_leader_whose_sync_fails_ends_for_good_and_the_others_go_on() {
    let mut cluster = begun(Cluster::of(3));
    cluster.propose(1, "Before");
    cluster.set_disk(1, Disk::Failing);
    cluster.try_post(1, "/proposals", None, &proposal("During", 60));
    cluster.until("node 1 has ended", |it| (!it.runs(1)).then_some(()));
    cluster.set_disk(1, Disk::Fast);
    cluster.start(1);
    cluster.allow_end(1);
    cluster.until("node 1 is refused", |it| (!it.runs(1)).then_some(()));
    assert!(cluster.trace.text().contains("must not be used any more"));
    let leader = cluster.leader();
    cluster.get(leader, "/proposals/prop_1").is(200);
    cluster.propose(leader, "After");
}
