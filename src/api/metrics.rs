//! The catalogue of all metrics: name, type, unit, help text and buckets.
//!
//! This crate records the metrics of the API. Other crates record theirs through the constants in this module, so that
//! all names are in one place. Creating a handle needs a look-up, so code that records often should keep its handles.

use aegis_http::listener::ConnectionCounts;
use metrics::{Label, Unit};
use metrics_exporter_prometheus::{BuildError, Matcher, PrometheusBuilder, PrometheusHandle};

/// A number that only rises.
#[derive(Debug)]
pub struct Counter {
    name: &'static str,
    unit: Unit,
    help: &'static str,
}

/// A number that rises and falls.
#[derive(Debug)]
pub struct Gauge {
    name: &'static str,
    unit: Unit,
    help: &'static str,
}

/// Counts values by range.
#[derive(Debug)]
pub struct Histogram {
    name: &'static str,
    unit: Unit,
    help: &'static str,
    buckets: &'static [f64],
}

fn labels<'v>(pairs: impl IntoIterator<Item = (&'static str, &'v str)>) -> Vec<Label> {
    pairs.into_iter().map(|(name, value)| Label::new(name, value.to_owned())).collect()
}

macro_rules! series {
    ($($kind:ident: $handle:ident,)+) => {$(
        impl $kind {
            pub const fn name(&self) -> &'static str {
                self.name
            }

            /// The handle of the series with these labels.
            pub fn with<'v>(
                &self,
                pairs: impl IntoIterator<Item = (&'static str, &'v str)>,
            ) -> metrics::$kind {
                metrics::$handle!(self.name, labels(pairs))
            }
        }
    )+};
}

series! {
    Counter: counter,
    Gauge: gauge,
    Histogram: histogram,
}

/// From 0.125 ms to 8 s. A healthy disk syncs within the first five buckets, and a faulty one shows in the last ones.
const SYNC_SECONDS: &[f64] = &[
    0.000_125, 0.000_25, 0.000_5, 0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048,
    4.096, 8.192,
];
/// From 16 µs, the time for a single ballot, to a second.
const APPLY_SECONDS: &[f64] = &[
    0.000_016, 0.000_032, 0.000_064, 0.000_128, 0.000_256, 0.000_512, 0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064,
    0.128, 0.256, 0.512, 1.024,
];
/// From the time of a stale read in memory to the request timeout.
const HTTP_SECONDS: &[f64] = &[
    0.000_125, 0.000_25, 0.000_5, 0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.0, 2.5, 5.0,
    10.0, 30.0,
];
const SNAPSHOT_SECONDS: &[f64] = &[0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 300.0, 1_800.0];
/// From votes by programs, in milliseconds, to votes by people, which take days or weeks.
const DECISION_SECONDS: &[f64] = &[
    0.01,
    0.05,
    0.1,
    0.5,
    1.0,
    5.0,
    15.0,
    60.0,
    300.0,
    900.0,
    3_600.0,
    21_600.0,
    86_400.0,
    259_200.0,
    604_800.0,
    2_592_000.0,
];
/// From the time of one sync on a fast disk to several timeouts.
const PHASE_SECONDS: &[f64] = &[
    0.000_5, 0.001, 0.002, 0.003, 0.005, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192,
    16.384, 65.536,
];
const RATIOS: &[f64] = &[0.1, 0.2, 0.3, 0.333, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1.0];

macro_rules! catalogue {
    ($($kind:ident $constant:ident = $name:literal, $unit:ident $(, $buckets:ident)?; $help:literal)+) => {
        $(
            #[doc = $help]
            pub const $constant: $kind = $kind {
                name: $name,
                unit: Unit::$unit,
                help: $help,
                $(buckets: $buckets,)?
            };
        )+

        /// Gives every metric its help text and unit.
        fn describe() {
            $($constant.describe();)+
        }

        /// The buckets of every histogram, which the exporter must know before the first value.
        fn buckets() -> Vec<(&'static str, &'static [f64])> {
            [$($constant.buckets()),+].into_iter().flatten().collect()
        }

        /// Records a value in one series of each metric.
        #[cfg(test)]
        fn touch() {
            $($constant.touch();)+
        }

        /// The names of all metrics.
        pub const NAMES: &[&str] = &[$($name),+];
    };
}

catalogue! {
    Gauge HAS_LEADER = "aegis_has_leader", Count;
        "1 if this node can reach a leader that a majority follows, else 0."
    Gauge IS_LEADER = "aegis_is_leader", Count;
        "1 if this node is the leader, else 0."
    Counter LEADER_CHANGES = "aegis_leader_changes_total", Count;
        "Changes of leader that this node has seen."
    Gauge INCARNATION = "aegis_incarnation", Count;
        "The number of the cluster's incarnation. Each restore begins another one."
    Gauge TERM = "aegis_term", Count;
        "The current Raft term."
    Gauge LAST_INDEX = "aegis_last_index", Count;
        "Index of the last entry in this node's log."
    Gauge COMMITTED_INDEX = "aegis_committed_index", Count;
        "Index of the last entry that this node knows to be committed."
    Gauge APPLIED_INDEX = "aegis_applied_index", Count;
        "Index of the last entry that this node has applied."
    Gauge BEHIND = "aegis_behind_seconds", Seconds;
        "For how long this node has lacked entries that its leader has reported as committed."
    Gauge PEER_LAG = "aegis_peer_lag_entries", Count;
        "Log entries that another node lacks. Only the leader has this value, after the other node has answered it."
    Gauge VOTERS = "aegis_voters", Count;
        "Number of nodes with a vote in Raft. Only the leader knows; 0 on other nodes."
    Gauge VOTERS_ANSWERING = "aegis_voters_answering", Count;
        "Number of nodes with a vote in Raft that have answered the leader recently, including the leader; 0 on other nodes."
    Counter APPENDS_REFUSED = "aegis_appends_refused_total", Count;
        "Log entries of the leader that were refused because their timestamps were too far ahead of this node's clock."
    Gauge CLOCK_OFFSET = "aegis_clock_offset_seconds", Seconds;
        "Seconds by which this node's clock is ahead of most other nodes' clocks; negative if it is behind."
    Gauge PEER_ROUND_TRIP = "aegis_peer_round_trip_seconds", Seconds;
        "The shortest round trip to another node in the last half minute."
    Gauge SETTING = "aegis_setting", Count;
        "The value of a configuration key that has to fit those of other nodes; 1 for true and 0 for false."
    Counter PEER_FAILURES = "aegis_peer_failures_total", Count;
        "Failed connections and calls between this node and others."
    Gauge PROPOSALS_PENDING = "aegis_proposals_pending", Count;
        "Raft: writes that this node has sent to the log and that are not committed yet. Not related to proposals on which people vote."
    Counter PROPOSALS_FAILED = "aegis_proposals_failed_total", Count;
        "Raft: writes that this node refused, that failed, or whose outcome is unknown."
    Histogram FSYNC_DURATION = "aegis_fsync_duration_seconds", Seconds, SYNC_SECONDS;
        "Duration of a synced write to the log."
    Gauge FSYNC_RECENT = "aegis_fsync_recent_seconds", Seconds;
        "The node notes the slowest sync of each second, and reports a typical one from the last 30 seconds that had writes. Absent if there were hardly any writes in ten minutes."
    Histogram APPLY_DURATION = "aegis_apply_duration_seconds", Seconds, APPLY_SECONDS;
        "Time to apply a batch of entries and write its changes."
    Histogram SNAPSHOT_DURATION = "aegis_snapshot_duration_seconds", Seconds, SNAPSHOT_SECONDS;
        "Time to write a snapshot file, for a backup or for another node."
    Gauge SNAPSHOT_LAST_SUCCESS = "aegis_snapshot_last_success_timestamp_seconds", Seconds;
        "Unix time at which this node last wrote a snapshot file; 0 before the first."
    Gauge BACKUP_LAST_SUCCESS = "aegis_backup_last_success_timestamp_seconds", Seconds;
        "Unix time of the last full backup; 0 before the first. Failed and stale backups do not count."
    Gauge BACKUP_LAG = "aegis_backup_lag_seconds", Seconds;
        "Age of the oldest write that no backup has, which the loss of all machines would cost. Absent before the first backup."
    Gauge BACKUP_LAST_DRILL = "aegis_backup_last_drill_timestamp_seconds", Seconds;
        "Unix time of the last `aegis restore --dry-run` that has succeeded; 0 before the first."
    Gauge CERTIFICATE_ENDS = "aegis_certificate_end_timestamp_seconds", Seconds;
        "Unix time at which the certificate for other nodes expires."
    Gauge API_CERTIFICATE_ENDS = "aegis_api_certificate_end_timestamp_seconds", Seconds;
        "Unix time at which the certificate for clients expires."
    Gauge SNAPSHOT_INDEX = "aegis_snapshot_index", Count;
        "Index of the last log entry that this node's latest snapshot covers; older entries can be deleted, except the newest 10,000. 0 before the first snapshot."
    Gauge PURGED_INDEX = "aegis_purged_index", Count;
        "Index of the last deleted log entry. A node that lacks this entry gets a snapshot."
    Gauge STORAGE_BYTES = "aegis_storage_bytes", Bytes;
        "Size of the data folder."
    Gauge FAMILY_BYTES = "aegis_column_family_bytes", Bytes;
        "Size of the files of a column family: `ballots`, `events`, `audit`, the other tables in `ledger`, Raft's `log`, or `committee`."
    Gauge DISK_FREE_BYTES = "aegis_disk_free_bytes", Bytes;
        "Free space on the data folder's file system."
    Gauge DISK_FULL = "aegis_disk_full_timestamp_seconds", Seconds;
        "Unix time at which the disk will be full if it fills as fast as in the last day; 0 if it does not fill."
    Gauge LIMIT = "aegis_limit_bytes", Bytes;
        "A limit on something that grows: `snapshot_size` is `storage.snapshot_mib_max`, and `snapshot_space` the free disk space."
    Gauge LIMIT_USED = "aegis_limit_used_bytes", Bytes;
        "The part of a limit that is used. For snapshots it is an estimate of their size, or of the space to receive one."
    Gauge OPEN_FILES_MAX = "aegis_open_files_max", Count;
        "Number of files and connections that the process may open."
    Gauge MEMORY_AVAILABLE = "aegis_memory_available_bytes", Bytes;
        "Memory that is left on this node's machine, or below the limit of its container or systemd unit."
    Gauge CPUS = "aegis_machine_cpus", Count;
        "Number of processors that the node can use, or its CPU quota if that is lower."
    Gauge CPU_BUSY = "aegis_machine_cpu_busy_seconds", Seconds;
        "Time for which the node's processors have been busy, with all programs. With a CPU quota, the time that counts towards the quota."
    Gauge STARTED = "aegis_start_timestamp_seconds", Seconds;
        "Unix time at which this node started."
    Gauge CLEANING_PENDING = "aegis_cleaning_pending", Count;
        "1 while this node's files still contain erased texts, else 0."
    Gauge DRAFTS_BYTES = "aegis_drafts_bytes", Bytes;
        "Size of the files with drafts, comments and shared state."
    Gauge DRAFTS_DIFFERING = "aegis_drafts_differing_nodes", Count;
        "Nodes that have lacked changes of this node's drafts, comments or shared state for more than a minute."
    Gauge TABLES_HASH_DURATION = "aegis_tables_hash_seconds", Seconds;
        "Duration of the last computation of the tables' digest, including its pauses."
    Gauge ALARM = "aegis_alarm", Count;
        "1 if this alarm is active, else 0."
    Gauge FINDING = "aegis_finding", Count;
        "1 if `aegis doctor` would report this problem, else 0. The leader examines the cluster every 15 seconds; without a leader, every node does."
    Gauge MEMBERS = "aegis_members", Count;
        "Number of the cluster's nodes, with or without a vote, as far as this node knows."
    Gauge PROPOSALS = "aegis_proposals", Count;
        "Proposals by status."
    Counter VOTES = "aegis_votes_total", Count;
        "Accepted ballots."
    Counter REFUSALS = "aegis_refusals_total", Count;
        "Refused requests and refused parts of batches."
    Histogram PARTICIPATION = "aegis_participation_ratio", Percent, RATIOS;
        "Share of the electors who voted, for each finished round."
    Histogram DECISION_DURATION = "aegis_decision_duration_seconds", Seconds, DECISION_SECONDS;
        "Time from the opening of voting to its end, for every outcome."
    Gauge COMMITTEE_VIEW = "aegis_committee_view", Count;
        "The PBFT view in which this validator works, or which it asks for. Each view has another primary."
    Gauge COMMITTEE_CHANGING_VIEW = "aegis_committee_changing_view", Count;
        "1 while this validator waits for a new view to begin, else 0."
    Counter COMMITTEE_VIEW_CHANGES = "aegis_committee_view_changes_total", Count;
        "View changes that this validator asked for."
    Gauge COMMITTEE_WATERMARK_LOW = "aegis_committee_watermark_low", Count;
        "The last result (closing) that a stable checkpoint of the committee covers."
    Gauge COMMITTEE_WATERMARK_HIGH = "aegis_committee_watermark_high", Count;
        "The last result that the committee can certify before the next stable checkpoint."
    Gauge COMMITTEE_SEQUENCE = "aegis_committee_sequence", Count;
        "The last result up to which all certificates are recorded."
    Gauge COMMITTEE_UNDECIDED = "aegis_committee_undecided", Count;
        "Results in this node's ledger that wait for a certificate."
    Gauge COMMITTEE_WAITING = "aegis_committee_waiting_seconds", Seconds;
        "Time for which the oldest result has been waiting for its certificate; 0 if none waits."
    Gauge COMMITTEE_UNDECRYPTED = "aegis_committee_undecrypted_seconds", Seconds;
        "Time for which the oldest closed secret vote has been waiting for its decryption; 0 if none waits."
    Gauge COMMITTEE_BUFFERED = "aegis_committee_buffered_messages", Count;
        "Messages that wait for a new view or for a watermark to move."
    Gauge COMMITTEE_SEAT_LAG = "aegis_committee_seat_lag", Count;
        "Number of results by which this seat is behind the others."
    Gauge COMMITTEE_SEAT_SILENT = "aegis_committee_seat_silent_seconds", Seconds;
        "Time for which the node with this seat has been missing; 0 if it can be reached."
    Histogram COMMITTEE_PHASE_DURATION = "aegis_committee_phase_duration_seconds", Seconds, PHASE_SECONDS;
        "Time from the end of voting in this node's ledger to a phase of the committee's agreement."
    Counter COMMITTEE_DROPPED = "aegis_committee_messages_dropped_total", Count;
        "Dropped messages between validators."
    Counter COMMITTEE_EVIDENCE = "aegis_committee_evidence_total", Count;
        "Proofs that a validator contradicted itself."
    Counter COMMITTEE_DISAGREEMENTS = "aegis_committee_disagreements_total", Count;
        "Results proposed by this seat that differ from this node's ledger."
    Gauge COMMITTEE_HELD = "aegis_committee_held_ballots", Count;
        "Ballots that nodes received and that this node's ledger has neither accepted nor refused yet."
    Counter COMMITTEE_RESUBMITTED = "aegis_committee_resubmitted_ballots_total", Count;
        "Ballots that this validator submitted again because the ledger lacked them."
    Counter COMMITTEE_OBJECTIONS = "aegis_committee_objections_total", Count;
        "Objections to results in which a ballot is missing."
    Counter COMMITTEE_CONTESTED = "aegis_committee_contested_total", Count;
        "Results to which enough validators objected, so that the vote is repeated."
    Counter COMMITTEE_COMPLAINTS = "aegis_committee_complaints_total", Count;
        "Complaints about a leader."
    Gauge NODES_DISTRUSTED = "aegis_nodes_distrusted", Count;
        "Nodes that this node does not accept as leader until an administrator allows it."
    Gauge COMMITTEE_ALARM = "aegis_committee_alarm", Count;
        "1 if this node's validator has raised this alarm since the node started, else 0."
    Histogram CONSENSUS_LATENCY = "consensus_latency_seconds", Seconds, DECISION_SECONDS;
        "Time from the opening of voting to its end, only for rounds that approved or rejected the proposal."
    Counter CONSENSUS_ACHIEVED = "consensus_achieved_total", Count;
        "Number of proposals that were approved or rejected."
    Counter BYZANTINE_AGENTS = "byzantine_agents_detected_total", Count;
        "Suspicious ballots that cost their voter reputation or were not counted."
    Gauge AVERAGE_REPUTATION = "consensus_network_avg_reputation", Percent;
        "Mean reputation of the agents that can vote, without guests. It is computed when a reputation or an agent changes."
    Gauge REPUTATION_AGENTS = "aegis_reputation_agents", Count;
        "The same agents, by the range of their reputation."
    Counter FLAGGED_VOTERS = "aegis_flagged_voters_total", Count;
        "Voters with evidence against them, counted once for each finished round whose answers are public."
    Histogram FLAGGED_RATIO = "aegis_flagged_ratio", Percent, RATIOS;
        "Share of the voters with evidence against them, for each such round with at least five voters."
    Counter HTTP_REQUESTS = "aegis_http_requests_total", Count;
        "Answered HTTP requests."
    Histogram HTTP_DURATION = "aegis_http_request_duration_seconds", Seconds, HTTP_SECONDS;
        "Time from the head of a request to the head of its answer."
    Gauge HTTP_IN_FLIGHT = "aegis_http_requests_in_flight", Count;
        "HTTP requests that are being answered."
    Gauge CONNECTIONS = "aegis_connections", Count;
        "Open connections."
    Counter CONNECTIONS_REFUSED = "aegis_connections_refused_total", Count;
        "Connections refused because there were too many."
    Gauge EVENT_SUBSCRIBERS = "aegis_event_subscribers", Count;
        "Clients that are connected to receive events."
    Counter EVENTS_SENT = "aegis_events_sent_total", Count;
        "Events that were sent to clients."
    Counter EVENT_SUBSCRIBERS_CLOSED = "aegis_event_subscribers_closed_total", Count;
        "Event subscriptions that ended, by close code."
    Gauge BUILD_INFO = "aegis_build_info", Count;
        "Always 1; the labels show the running version."
}

impl Counter {
    fn describe(&self) {
        metrics::describe_counter!(self.name, self.unit, self.help);
    }

    const fn buckets(&self) -> Option<(&'static str, &'static [f64])> {
        None
    }
}

impl Gauge {
    fn describe(&self) {
        metrics::describe_gauge!(self.name, self.unit, self.help);
    }

    const fn buckets(&self) -> Option<(&'static str, &'static [f64])> {
        None
    }
}

impl Histogram {
    fn describe(&self) {
        metrics::describe_histogram!(self.name, self.unit, self.help);
    }

    const fn buckets(&self) -> Option<(&'static str, &'static [f64])> {
        Some((self.name, self.buckets))
    }
}

pub(crate) fn connection_counts(listener: &str) -> ConnectionCounts {
    ConnectionCounts {
        open: CONNECTIONS.with([("listener", listener)]),
        refused: CONNECTIONS_REFUSED.with([("listener", listener)]),
    }
}

fn builder() -> Result<PrometheusBuilder, BuildError> {
    buckets().into_iter().try_fold(PrometheusBuilder::new(), |builder, (name, buckets)| {
        builder.set_buckets_for_metric(Matcher::Full(name.to_owned()), buckets)
    })
}

/// Set a gauge to this if it has no value at the moment. The output then omits its series.
pub const NO_VALUE: f64 = f64::NAN;

/// The process's metrics.
#[derive(Clone)]
pub struct Exporter(PrometheusHandle);

impl Exporter {
    /// All metrics in Prometheus' text format.
    pub fn render(&self) -> String {
        let text = self.0.render();
        let lines = text.split_inclusive('\n');
        lines.filter(|line| !line.ends_with(" NaN\n")).collect()
    }

    /// Moves recorded values into their buckets, to free memory. Rendering does this too. Call this every few seconds
    /// in case nobody reads the metrics.
    pub fn run_upkeep(&self) {
        self.0.run_upkeep();
    }
}

#[derive(Debug, thiserror::Error)]
#[error("metrics could not be installed")]
pub struct RecorderError(#[from] BuildError);

/// Installs the process's recorder and describes all metrics. Call this before creating any handle, since earlier
/// handles record nothing.
/// Fails if a recorder was installed before.
pub fn install() -> Result<Exporter, RecorderError> {
    let handle = builder()?.install_recorder()?;
    describe();
    BUILD_INFO.with([("version", env!("CARGO_PKG_VERSION"))]).set(1.0);
    Ok(Exporter(handle))
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::process::{Command, Stdio};

    use super::*;

    impl Counter {
        pub(super) fn touch(&self) {
            self.with([]).increment(1);
        }
    }

    impl Gauge {
        pub(super) fn touch(&self) {
            self.with([]).set(1.0);
        }
    }

    impl Histogram {
        pub(super) fn touch(&self) {
            self.with([]).record(0.5);
        }
    }

    /// The output with one series of each metric.
    fn rendered() -> String {
        let recorder = builder().unwrap().build_recorder();
        let handle = recorder.handle();
        metrics::with_local_recorder(&recorder, || {
            describe();
            touch();
        });
        handle.render()
    }

    #[test]
    fn every_metric_is_rendered_with_its_help_and_type() {
        let text = rendered();
        for name in NAMES {
            assert!(text.contains(&format!("# HELP {name} ")), "{name}");
            assert!(text.contains(&format!("# TYPE {name} ")), "{name}");
        }
        assert!(text.contains("aegis_fsync_duration_seconds_bucket{le=\"0.000125\"}"), "{text}");
        assert!(!text.contains("quantile"), "a histogram has no buckets: {text}");
    }

    #[test]
    fn metric_names_begin_with_aegis_except_four() {
        let exceptions = [
            "consensus_latency_seconds",
            "consensus_achieved_total",
            "consensus_network_avg_reputation",
            "byzantine_agents_detected_total",
        ];
        for name in NAMES {
            assert!(name.starts_with("aegis_") || exceptions.contains(name), "{name}");
        }
        let distinct: std::collections::BTreeSet<_> = NAMES.iter().collect();
        assert_eq!(distinct.len(), NAMES.len());
    }

    #[test]
    fn promtool_accepts_the_metrics() {
        aegis_testkit::needs!("promtool");
        let mut child = Command::new("promtool")
            .args(["check", "metrics"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(rendered().as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        let messages = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(output.status.success() && messages.is_empty(), "{messages}");
    }
}
