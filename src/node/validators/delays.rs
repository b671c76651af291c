//! Measures how long the seats take for a step of the committee: a sync, and the way of a message.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_committee::SeatDelays;
use aegis_locks::Mutex;
use aegis_peers::NodeId;

/// Three slow syncs show a slow disk, and three fast ones that it has recovered.
const SYNCS_KEPT: usize = 5;

#[derive(Default)]
pub(crate) struct Delays {
    syncs: Mutex<[Duration; SYNCS_KEPT]>,
    others: Mutex<BTreeMap<NodeId, Duration>>,
}

impl Delays {
    pub(crate) fn record_sync(&self, took: Duration) {
        let mut syncs = self.syncs.lock();
        syncs.rotate_right(1);
        syncs[0] = took;
    }

    /// `delay` is `None` for a node that is silent, or has no seat.
    pub(crate) fn record_other(&self, node: NodeId, delay: Option<Duration>) {
        let mut others = self.others.lock();
        others.remove(&node);
        others.extend(delay.map(|delay| (node, delay)));
    }

    pub(crate) fn forget_all_but(&self, members: &[NodeId]) {
        self.others.lock().retain(|node, _| members.contains(node));
    }
}

impl SeatDelays for Delays {
    fn own(&self) -> Duration {
        let mut syncs = *self.syncs.lock();
        syncs.sort_unstable();
        syncs[SYNCS_KEPT / 2]
    }

    fn others(&self) -> Vec<Duration> {
        self.others.lock().values().copied().collect()
    }
}
