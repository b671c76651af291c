//! A witness gets its entries in batches, and its readers do not wait for the next batch.

use std::time::Duration;

use aegis_simulation::cluster::Cluster;

use crate::support::{WITNESS, begun};

const FOLLOWER: u64 = 2;
const WRITES: u32 = 30;

fn with_fast_network() -> Cluster {
    let mut cluster = begun(Cluster::with_committee());
    for id in cluster.ids() {
        cluster.world.network.set_delay(id, Some(Duration::from_micros(100)));
    }
    cluster
}

#[test]
fn a_witness_syncs_less_often_than_a_voter() {
    let mut cluster = with_fast_network();
    let syncs = |cluster: &mut Cluster| {
        cluster.settled();
        [FOLLOWER, WITNESS].map(|id| cluster.metric(id, "aegis_fsync_duration_seconds_count").unwrap())
    };
    let before = syncs(&mut cluster);
    cluster.fill(1, WRITES);
    let after = syncs(&mut cluster);
    let [follower, witness] = [0, 1].map(|node| after[node] - before[node]);
    assert!(follower >= u64::from(WRITES) && 3 * witness < 2 * follower, "{follower} and {witness}");
}

#[test]
fn a_read_after_a_write_takes_about_as_long_on_a_witness_as_on_a_voter() {
    let mut cluster = with_fast_network();
    let [follower_ms, witness_ms] = [FOLLOWER, WITNESS].map(|id| {
        let began = cluster.now_ms();
        for _ in 0..WRITES {
            cluster.fill(1, 1);
            cluster.get(id, "/agents/a1").is(200);
        }
        cluster.now_ms() - began
    });
    assert!(witness_ms <= follower_ms + 2 * u64::from(WRITES), "{follower_ms} and {witness_ms}");
}

#[test]
fn a_witness_reads_no_log_of_another_node() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.get(1, &format!("/cluster/logs?member={WITNESS}")).is(200);
    cluster.get(WITNESS, "/cluster/logs?member=1").is(409);
}
