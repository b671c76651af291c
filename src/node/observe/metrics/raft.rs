//! The metrics of replication and snapshots.

use std::time::{Duration, SystemTime};

use aegis_api::metrics as catalogue;
use metrics::{Counter, Histogram};

use super::values::set_time;

pub(super) struct RaftObserver {
    apply: Histogram,
    leader_changes: Counter,
    appends_refused: Counter,
}

impl RaftObserver {
    pub(super) fn new() -> Self {
        let this = Self {
            apply: catalogue::APPLY_DURATION.with([]),
            leader_changes: catalogue::LEADER_CHANGES.with([]),
            appends_refused: catalogue::APPENDS_REFUSED.with([]),
        };
        this.leader_changes.absolute(0);
        this.appends_refused.absolute(0);
        catalogue::SNAPSHOT_LAST_SUCCESS.with([]).set(0.0);
        this
    }
}

impl aegis_raft::Observer for RaftObserver {
    fn applied(&self, _: usize, took: Duration) {
        self.apply.record(took.as_secs_f64());
    }

    fn proposals_failed(&self, count: usize, reason: &'static str) {
        let count = u64::try_from(count).unwrap_or(u64::MAX);
        catalogue::PROPOSALS_FAILED.with([("reason", reason)]).increment(count);
    }

    fn leader_changed(&self, leader: Option<u64>) {
        if leader.is_some() {
            self.leader_changes.increment(1);
        }
    }

    fn append_refused(&self, _: Duration) {
        self.appends_refused.increment(1);
    }

    fn snapshot_written(&self, _: u64, took: Duration) {
        snapshot_written(took);
    }
}

/// Records that a snapshot was written to a file.
pub(crate) fn snapshot_written(took: Duration) {
    catalogue::SNAPSHOT_DURATION.with([]).record(took.as_secs_f64());
    set_time(&catalogue::SNAPSHOT_LAST_SUCCESS, SystemTime::now());
}
