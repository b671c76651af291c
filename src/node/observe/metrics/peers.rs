//! The metrics of the connections to other nodes.

use aegis_api::metrics as catalogue;
use aegis_peers::{Direction, FailureKind, NodeId, TransportObserver};

/// The counters of failed connections and requests to other nodes, by kind of failure.
pub(super) struct PeerMetrics;

impl PeerMetrics {
    /// Creates all counters at once, with the value 0, because a monitoring system misses the increase if a counter
    /// first appears with the value 1.
    pub(super) fn new() -> Self {
        for kind in FailureKind::ALL {
            failures(kind).absolute(0);
        }
        Self
    }
}

impl TransportObserver for PeerMetrics {
    fn failed(&self, _: Option<NodeId>, _: Direction, kind: FailureKind) {
        failures(kind).increment(1);
    }
}

fn failures(kind: FailureKind) -> metrics::Counter {
    catalogue::PEER_FAILURES.with([("kind", kind.as_str())])
}
