//! The metrics of writes to the disk.

use std::sync::Arc;

use aegis_api::metrics as catalogue;
use aegis_storage::{AppliedReport, SyncedReport};
use metrics::Histogram;

use super::syncs::LongestSync;
use crate::validators::delays::Delays;

pub(super) struct StorageObserver {
    sync: Histogram,
    pub(super) longest: LongestSync,
    pub(super) delays: Arc<Delays>,
}

impl StorageObserver {
    pub(super) fn new() -> Self {
        Self { sync: catalogue::FSYNC_DURATION.with([]), longest: LongestSync::default(), delays: Arc::default() }
    }
}

impl aegis_storage::StoreObserver for StorageObserver {
    fn synced(&self, report: &SyncedReport) {
        self.sync.record(report.duration.as_secs_f64());
        self.longest.record(report.duration);
        self.delays.record_sync(report.duration);
    }

    fn applied(&self, _: &AppliedReport) {}
}
