//! Creates the observers to which the parts of a node report.

use std::sync::Arc;

use super::ledger::LedgerMetrics;
use super::peers::PeerMetrics;
use super::raft::RaftObserver;
use super::seat::SeatMetrics;
use super::storage::StorageObserver;
use super::syncs::LongestSync;
use crate::observe::traces::Traces;
use crate::validators::delays::Delays;

/// The observers of a node's components. Create them after the metrics recorder is installed: earlier handles record
/// nothing.
#[derive(Clone)]
pub struct Observers {
    raft: Arc<RaftObserver>,
    storage: Arc<StorageObserver>,
    traces: Option<Arc<Traces>>,
}

impl Observers {
    /// Observers that also report to `traces`.
    pub fn new(traces: Option<Arc<Traces>>) -> Self {
        Self { raft: Arc::new(RaftObserver::new()), storage: Arc::new(StorageObserver::new()), traces }
    }

    /// The observer of replication.
    pub(crate) fn raft(&self) -> Arc<dyn aegis_raft::Observer> {
        Arc::clone(&self.raft) as Arc<dyn aegis_raft::Observer>
    }

    /// The observer of the disk.
    pub(crate) fn storage(&self) -> Arc<dyn aegis_storage::StoreObserver> {
        Arc::clone(&self.storage) as Arc<dyn aegis_storage::StoreObserver>
    }

    pub(crate) fn recent_syncs(&self) -> LongestSync {
        self.storage.longest.clone()
    }

    pub(crate) fn delays(&self) -> Arc<Delays> {
        Arc::clone(&self.storage.delays)
    }

    /// The observer of the connections to other nodes.
    pub(crate) fn peers(&self) -> Arc<dyn aegis_peers::TransportObserver> {
        Arc::new(PeerMetrics::new())
    }

    /// The observer of a seat in the committee. If a process holds several seats, each has a number.
    pub(crate) fn committee(&self, number: Option<usize>) -> Arc<dyn aegis_committee::ValidatorObserver> {
        Arc::new(SeatMetrics::new(number, self.traces.clone()))
    }

    pub(crate) fn ledger(&self) -> LedgerMetrics {
        LedgerMetrics::new()
    }
}
