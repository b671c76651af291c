//! Notices that writes miss their deadline because a link is too narrow for them.

use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::Peers;
use tokio::time::Instant;

const REMEMBERED_FOR: Duration = Duration::from_mins(10);

#[derive(Default)]
pub(crate) struct CongestedWrites(Mutex<Option<Instant>>);

impl CongestedWrites {
    /// Records a write that has waited this long in vain. A link that was full only at first has not caused that.
    pub(crate) fn record(&self, waited: Duration, peers: &Peers) {
        let links = peers.nodes().into_iter().filter_map(|node| peers.status(node));
        let times = links.flat_map(|it| [it.control.congested_at, it.bulk.congested_at]);
        if times.flatten().any(|at| at.elapsed() < waited / 2) {
            *self.0.lock() = Some(Instant::now());
        }
    }

    pub(crate) fn is_recent(&self) -> bool {
        let last = self.0.lock();
        last.is_some_and(|at| at.elapsed() < REMEMBERED_FOR)
    }
}
