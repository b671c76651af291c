//! Records when each leader last sent this node an append. Raft itself names a dead leader until the next one is elected.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::NodeId;
use tokio::time::Instant;

#[derive(Clone, Default)]
pub(crate) struct LeaderContacts(Arc<Mutex<BTreeMap<NodeId, Instant>>>);

impl LeaderContacts {
    pub(crate) fn record(&self, leader: NodeId) {
        self.0.lock().insert(leader, Instant::now());
    }

    pub(crate) fn was_heard_within(&self, leader: NodeId, time: Duration) -> bool {
        let last = self.0.lock().get(&leader).copied();
        last.is_some_and(|at| at.elapsed() <= time)
    }
}
