//! The metrics from which problems are found.

use std::collections::BTreeMap;

use aegis_answers::node::NodeReading;

pub(super) const BACKUP_SAVED: &str = "aegis_backup_last_success_timestamp_seconds";
pub(super) const BEHIND: &str = "aegis_behind_seconds";
pub(super) const CERTIFICATE_ENDS: &str = "aegis_certificate_end_timestamp_seconds";
pub(super) const CLOCK_OFFSET: &str = "aegis_clock_offset_seconds";
pub(super) const COMMITTEE_ALARM: &str = "aegis_committee_alarm";
pub(super) const COMMITTEE_DISAGREEMENTS: &str = "aegis_committee_disagreements_total";
pub(super) const COMMITTEE_EVIDENCE: &str = "aegis_committee_evidence_total";
pub(super) const COMMITTEE_WAITING: &str = "aegis_committee_waiting_seconds";
pub const DISK_FREE: &str = "aegis_disk_free_bytes";
pub(super) const DISK_FULL: &str = "aegis_disk_full_timestamp_seconds";
pub(super) const LIMIT: &str = "aegis_limit_bytes";
pub(super) const LIMIT_USED: &str = "aegis_limit_used_bytes";
pub(super) const MEMORY_AVAILABLE: &str = "aegis_memory_available_bytes";
pub(super) const OPEN_FILES_MAX: &str = "aegis_open_files_max";
pub(super) const RECENT_SYNC: &str = "aegis_fsync_recent_seconds";
pub(super) const ROUND_TRIP: &str = "aegis_peer_round_trip_seconds";
pub(super) const SETTING: &str = "aegis_setting";
pub(super) const STARTED: &str = "aegis_start_timestamp_seconds";

const ALL: [&str; 18] = [
    BACKUP_SAVED,
    BEHIND,
    CERTIFICATE_ENDS,
    CLOCK_OFFSET,
    COMMITTEE_ALARM,
    COMMITTEE_DISAGREEMENTS,
    COMMITTEE_EVIDENCE,
    COMMITTEE_WAITING,
    DISK_FREE,
    DISK_FULL,
    LIMIT,
    LIMIT_USED,
    MEMORY_AVAILABLE,
    OPEN_FILES_MAX,
    RECENT_SYNC,
    ROUND_TRIP,
    SETTING,
    STARTED,
];

/// Reads metrics in the text format of Prometheus. Values that are no finite numbers are left out.
pub fn read_metrics(text: &str) -> BTreeMap<String, f64> {
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    let metrics = lines.filter_map(|line| {
        let (name, value) = line.rsplit_once(' ')?;
        let value: f64 = value.parse().ok()?;
        value.is_finite().then(|| (name.to_owned(), value))
    });
    metrics.collect()
}

/// Like [`read_metrics`], but returns only those that a diagnosis needs.
pub fn diagnosed_metrics(text: &str) -> BTreeMap<String, f64> {
    let mut metrics = read_metrics(text);
    metrics.retain(|series, _| ALL.iter().any(|name| series.starts_with(name)));
    metrics
}

/// Returns the series of a metric, each with the value of one of its labels.
pub(super) fn labelled<'a>(
    node: &'a NodeReading,
    metric: &'a str,
    label: &'a str,
) -> impl Iterator<Item = (&'a str, f64)> {
    node.metrics.iter().filter_map(move |(series, value)| {
        let mut labels = series.strip_prefix(metric)?.strip_prefix('{')?.split(',');
        let quoted = labels.find_map(|pair| pair.strip_prefix(label)?.strip_prefix('='))?;
        Some((quoted.split('"').nth(1)?, *value))
    })
}

/// Returns the value of a key of the node's configuration.
pub(super) fn setting(node: &NodeReading, key: &str) -> Option<f64> {
    let mut settings = labelled(node, SETTING, "key");
    settings.find_map(|(name, value)| (name == key).then_some(value))
}
