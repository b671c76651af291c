//! The metrics of a node. The node's components report to observers, which this module creates.

mod committee;
mod forecast;
pub mod founding;
mod machine;
mod peers;
mod sample;
mod seat;
mod syncs;

use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use aegis_api::metrics as catalogue;
use aegis_config::Config;
use aegis_ledger::{
    Choice, CoreRecord, Event, EventKind, EvidenceKind, Marks, Outcome, Ppb, Status,
};
use aegis_peers::NodeId;
use aegis_storage::{AppliedReport, SyncedReport};
use metrics::{Counter, Gauge, Histogram};

use crate::traces::Traces;
use peers::PeerMetrics;
pub(crate) use sample::{Sources, watch};
use seat::SeatMetrics;
use syncs::LongestSync;

/// A whole number as a metric's value. Beyond 2^53 the last digits are lost, which no
/// graph shows.
#[expect(clippy::cast_precision_loss, reason = "a metric is a float")]
pub(crate) const fn value(number: u64) -> f64 {
    number as f64
}

pub(crate) fn count(items: usize) -> f64 {
    value(u64::try_from(items).unwrap_or(u64::MAX))
}

pub(crate) const fn flag(on: bool) -> f64 {
    if on { 1.0 } else { 0.0 }
}

/// The observers of a node's components. Create them after the metrics recorder is installed: earlier handles record
/// nothing.
pub struct Observers {
    raft: Arc<RaftObserver>,
    storage: Arc<StorageObserver>,
    traces: Option<Arc<Traces>>,
}

impl Observers {
    /// Observers that also report to `traces`.
    #[must_use]
    pub fn new(traces: Option<Arc<Traces>>) -> Self {
        Self {
            raft: Arc::new(RaftObserver::new()),
            storage: Arc::new(StorageObserver::new()),
            traces,
        }
    }

    /// The observer of replication.
    #[must_use]
    pub fn raft(&self) -> Arc<dyn aegis_raft::Observer> {
        Arc::clone(&self.raft) as Arc<dyn aegis_raft::Observer>
    }

    /// The observer of the disk.
    #[must_use]
    pub fn storage(&self) -> Arc<dyn aegis_storage::StoreObserver> {
        Arc::clone(&self.storage) as Arc<dyn aegis_storage::StoreObserver>
    }

    pub(crate) fn recent_syncs(&self) -> LongestSync {
        self.storage.longest.clone()
    }

    /// The observer of the connections to other nodes.
    #[must_use]
    pub fn peers(&self) -> Arc<dyn aegis_peers::TransportObserver> {
        Arc::new(PeerMetrics::new())
    }

    /// The observer of a seat in the committee. If a process holds several seats, each has a number.
    #[must_use]
    pub fn committee(&self, number: Option<usize>) -> Arc<dyn aegis_committee::ValidatorObserver> {
        Arc::new(SeatMetrics::new(number, self.traces.clone()))
    }

    #[must_use]
    pub fn ledger(&self) -> LedgerMetrics {
        LedgerMetrics::new()
    }
}

struct RaftObserver {
    apply: Histogram,
    leader_changes: Counter,
    appends_refused: Counter,
}

impl RaftObserver {
    fn new() -> Self {
        let this = Self {
            apply: catalogue::APPLY_DURATION.with([]),
            leader_changes: catalogue::LEADER_CHANGES.with([]),
            appends_refused: catalogue::APPENDS_REFUSED.with([]),
        };
        this.leader_changes.absolute(0);
        this.appends_refused.absolute(0);
        catalogue::SNAPSHOT_LAST_SUCCESS.with([]).set(0.0);
        catalogue::BACKUP_LAST_SUCCESS.with([]).set(0.0);
        this
    }
}

impl aegis_raft::Observer for RaftObserver {
    fn applied(&self, _: usize, took: Duration) {
        self.apply.record(took.as_secs_f64());
    }

    fn proposals_failed(&self, count: usize, reason: &'static str) {
        let count = u64::try_from(count).unwrap_or(u64::MAX);
        catalogue::PROPOSALS_FAILED
            .with([("reason", reason)])
            .increment(count);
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
    catalogue::SNAPSHOT_DURATION
        .with([])
        .record(took.as_secs_f64());
    set_time(&catalogue::SNAPSHOT_LAST_SUCCESS, SystemTime::now());
}

/// Records when the certificate for other nodes expires.
pub(crate) fn certificate_ends(at: SystemTime) {
    set_time(&catalogue::CERTIFICATE_ENDS, at);
}

/// Records when the certificate for clients expires.
pub(crate) fn api_certificate_ends(at: SystemTime) {
    set_time(&catalogue::API_CERTIFICATE_ENDS, at);
}

/// Records how long another node took to answer; `None` if it did not.
pub(crate) fn round_trip(peer: NodeId, took: Option<Duration>) {
    let peer = peer.to_string();
    let round_trip = catalogue::PEER_ROUND_TRIP.with([("peer", &*peer)]);
    round_trip.set(took.map_or(catalogue::NO_VALUE, |took| took.as_secs_f64()));
}

/// Shows the settings that `aegis doctor` compares with those of other nodes, and with measurements.
pub(crate) fn settings(config: &Config) {
    let Config {
        api,
        raft,
        committee,
        autopilot,
        ..
    } = config;
    for (key, setting) in [
        ("api.open_reads", api.open_reads.into()),
        ("autopilot.replace", autopilot.replace.into()),
        ("autopilot.wait_s", autopilot.wait_s),
        ("committee.complaint_ms", committee.complaint_ms),
        ("raft.clock_tolerance_ms", raft.clock_tolerance_ms),
        ("raft.election_timeout_ms_max", raft.election_timeout_ms_max),
        ("raft.election_timeout_ms_min", raft.election_timeout_ms_min),
        ("raft.heartbeat_ms", raft.heartbeat_ms),
        ("raft.promote_lag_max", raft.promote_lag_max),
    ] {
        catalogue::SETTING.with([("key", key)]).set(value(setting));
    }
}

pub(crate) fn set_time(gauge: &catalogue::Gauge, at: SystemTime) {
    let since_epoch = at.duration_since(UNIX_EPOCH).unwrap_or_default();
    gauge.with([]).set(since_epoch.as_secs_f64());
}

struct StorageObserver {
    sync: Histogram,
    longest: LongestSync,
}

impl StorageObserver {
    fn new() -> Self {
        Self {
            sync: catalogue::FSYNC_DURATION.with([]),
            longest: LongestSync::default(),
        }
    }
}

impl aegis_storage::StoreObserver for StorageObserver {
    fn synced(&self, report: &SyncedReport) {
        self.sync.record(report.duration.as_secs_f64());
        self.longest.record(report.duration);
    }

    fn applied(&self, _: &AppliedReport) {}
}

/// Counts the events of the ledger as this node applies them.
pub struct LedgerMetrics {
    votes: [Counter; Choice::ALL.len()],
    option_votes: Counter,
    hidden_votes: Counter,
    reputation: Gauge,
    statuses: [Gauge; Status::ALL.len()],
    participation: Histogram,
    latency: Histogram,
    achieved: Counter,
}

impl LedgerMetrics {
    fn new() -> Self {
        let this = Self {
            votes: Choice::ALL.map(|choice| catalogue::VOTES.with([("answer", choice.as_str())])),
            option_votes: catalogue::VOTES.with([("answer", "options")]),
            hidden_votes: catalogue::VOTES.with([("answer", "hidden")]),
            reputation: catalogue::AVERAGE_REPUTATION.with([]),
            statuses: Status::ALL
                .map(|status| catalogue::PROPOSALS.with([("status", status.as_str())])),
            participation: catalogue::PARTICIPATION.with([]),
            latency: catalogue::CONSENSUS_LATENCY.with([]),
            achieved: catalogue::CONSENSUS_ACHIEVED.with([]),
        };
        for counter in
            this.votes
                .iter()
                .chain([&this.option_votes, &this.hidden_votes, &this.achieved])
        {
            counter.absolute(0);
        }
        for kind in EvidenceKind::ALL {
            if !kind.is_for_review() {
                detected(kind).absolute(0);
            }
        }
        this
    }

    /// Starts from a ledger that was loaded from disk.
    pub fn loaded(&self, core: &CoreRecord) {
        self.count_statuses(&core.statuses);
    }

    /// Shows how many proposals have each status.
    pub fn count_statuses(&self, statuses: &[u64; Status::ALL.len()]) {
        for (gauge, count) in self.statuses.iter().zip(statuses) {
            gauge.set(value(*count));
        }
    }

    pub fn count_event(&self, event: &Event) {
        match &event.kind {
            EventKind::VoteCast {
                marks: Marks::Hidden,
                ..
            } => self.hidden_votes.increment(1),
            EventKind::VoteCast { marks, .. } => {
                let sides = self.votes.iter().zip(Choice::ALL);
                let side = sides.filter(|(_, choice)| Some(*choice) == marks.side());
                let counter = side.map(|(counter, _)| counter).next();
                counter.unwrap_or(&self.option_votes).increment(1);
            }
            EventKind::EvidenceFound { kind, .. } => {
                if !kind.is_for_review() {
                    detected(*kind).increment(1);
                }
            }
            EventKind::ConsensusReached {
                outcome,
                participation,
                deciding_ms,
                ..
            } => {
                self.decided(
                    *outcome,
                    *participation,
                    Duration::from_millis(*deciding_ms),
                );
            }
            EventKind::ProposalCreated { .. }
            | EventKind::ProposalUpdated { .. }
            | EventKind::HabitsFound { .. }
            | EventKind::ErasureOrdered { .. }
            | EventKind::KeyAdded { .. }
            | EventKind::TextsErased { .. }
            | EventKind::CommitteeFounded { .. }
            | EventKind::ApprovalOverridden { .. } => {}
        }
    }

    /// Shows the mean reputation of all agents.
    pub fn average_reputation(&self, average: Ppb) {
        self.reputation.set(value(average.0) / value(Ppb::ONE.0));
    }

    fn decided(&self, outcome: Outcome, participation: Ppb, deciding: Duration) {
        let seconds = deciding.as_secs_f64();
        catalogue::DECISION_DURATION
            .with([("outcome", outcome.as_str())])
            .record(seconds);
        if matches!(
            outcome,
            Outcome::Approved | Outcome::Rejected | Outcome::NoQuorum
        ) {
            self.participation
                .record(value(participation.0) / value(Ppb::ONE.0));
        }
        if matches!(outcome, Outcome::Approved | Outcome::Rejected) {
            self.latency.record(seconds);
            self.achieved.increment(1);
        }
    }
}

fn detected(kind: EvidenceKind) -> Counter {
    catalogue::BYZANTINE_AGENTS.with([("kind", kind.as_str())])
}
