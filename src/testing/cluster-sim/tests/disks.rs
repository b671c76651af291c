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
fn failed_syncs_on_all_nodes_lose_nothing() {
    for restores in [false, true] {
        let mut cluster = begun(Cluster::of(3));
        cluster.fill(1, 5);
        (1..=3).for_each(|id| cluster.set_disk(id, Disk::Failing));
        cluster.try_post(1, "/proposals", None, &proposal("During", 60));
        cluster.until("all nodes have ended", |it| it.running().is_empty().then_some(()));
        (1..=3).for_each(|id| cluster.set_disk(id, Disk::Fast));
        if restores {
            drop(cluster.restore_in_place("restore --survivor 1"))
        } else {
            cluster.start_all()
        }
        cluster.get(3, "/proposals/prop_5").is(200);
        cluster.propose(1, "After");
    }
}
