//! Honest mistakes that bring an older history back.

use std::fs;
use std::time::Duration;

use crate::cluster::{Cluster, proposal};
use crate::invariants::Invariant;
use crate::recovery;

/// After this time, the members have a node's milestone on their disks (SECURITY.md).
const REMEMBERED_AFTER: Duration = Duration::from_secs(5);
const OLD_NODES_END_WITHIN: Duration = Duration::from_secs(10);

/// One of three voting nodes loses writes that only one other has. Then the operator follows the doctor.
pub(crate) fn set_back(cluster: &mut Cluster, node: u64, has_witness: bool) {
    let [lagging, knowing] = [node % 3 + 1, (node + 1) % 3 + 1];
    cluster.kill(lagging);
    cluster.copy_folder(node);
    recovery::require(cluster, recovery::takes_writes);
    cluster.run_for(REMEMBERED_AFTER);
    cluster.kill(node);
    if has_witness {
        cluster.kill(knowing);
    }
    cluster.set_back_secretly(node);
    fs::remove_dir_all(cluster.file(node, "copy")).unwrap();
    cluster.start(node);
    cluster.start(lagging);
    cluster.run_for(Duration::from_secs(5));
    cluster.try_post(node, "/proposals", None, &proposal("After the accident", 5));
    cluster.start_all();
    end_alarms(cluster, node, knowing);
}

/// Does what the alarms about a node that was set back ask for.
pub fn end_alarms(cluster: &mut Cluster, node: u64, via: u64) {
    if cluster.file(node, "seat-key.pem").exists() {
        let alarm = cluster.raises(node, "seat_set_back");
        assert!(alarm.contains(&format!("aegis committee rotate-key node-{node} ")), "{alarm}");
        cluster.rotate_key(via, node);
    }
    for id in cluster.ids() {
        if let Some(alarm) = cluster.alarm(id, "node_set_back").filter(|it| it.contains("`rm ")) {
            let (_, rest) = alarm.split_once("`rm ").unwrap();
            fs::remove_file(cluster.world.path(rest.split('`').next().unwrap().trim_matches('\''))).unwrap();
        }
    }
}

/// After a restore in place, all stopped nodes but the last boot from their old disks. The invariants begin anew.
pub fn boot_old_nodes(cluster: &mut Cluster) {
    let mut old = cluster.ids();
    let restored = old.pop().unwrap();
    let swap = |cluster: &Cluster, moves: [(&str, &str); 2]| {
        for (id, (from, to)) in old.iter().flat_map(|id| moves.map(|it| (*id, it))) {
            fs::rename(cluster.file(id, from), cluster.file(id, to)).unwrap();
        }
    };
    swap(cluster, [("store", "restored"), ("restored/replaced-1", "store")]);
    // The two incarnations have the same terms.
    cluster.invariants.begin_anew();
    cluster.invariants.add_liar(restored);
    cluster.start(restored);
    cluster.until("the restored node listens", |it| it.status(restored));
    for id in &old {
        cluster.start(*id);
        cluster.allow_end(*id);
    }
    let ended = cluster.within(cluster.patience(OLD_NODES_END_WITHIN), |it| (it.running() == [restored]).then_some(()));
    Invariant::OneLog.require(ended.is_some(), || "nodes from before the restore still run".to_owned());
    swap(cluster, [("store", "restored/replaced-1"), ("restored", "store")]);
    cluster.kill(restored);
    cluster.invariants.begin_anew();
}
