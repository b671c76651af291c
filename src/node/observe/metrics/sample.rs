//! Metrics that are sampled every second, because no event updates them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_api::metrics::{self as catalogue, Exporter, NO_VALUE};
use aegis_crypto::SeatNo;
use aegis_drafting::Drafting;
use aegis_ledger::{Genesis, LedgerTime};
use aegis_raft::{Clock as _, RaftMemberRole, RaftMemberState, RaftNode, SystemClock};
use aegis_storage::Store;
use metrics::Gauge;
use tokio::sync::watch;
use tokio::time::{MissedTickBehavior, interval};

use super::committee::{CommitteeMetrics, CommitteeReading};
use super::flagged::FlaggedVoters;
use super::forecast::DiskForecast;
use super::host::HostReading;
use super::limits;
use super::syncs::{LongestSync, RecentSyncs};
use super::values::{count, flag, set_time, value};
use crate::observe::founding::{self, WorkingCommittee};
use crate::observe::targets;
use crate::panics::end_with;

const SAMPLE_INTERVAL: Duration = Duration::from_secs(1);

/// Provides the figures that no single part of a node has. Both methods may block.
pub(crate) trait SampledNode: Send + Sync {
    /// Returns the committee seats that this node and the members that answer it hold.
    fn held_seats(&self) -> BTreeSet<SeatNo>;

    /// Returns the problems that need an operator's attention.
    fn alarms(&self) -> Vec<Alarm>;
}

/// The parts of a node that are sampled.
#[derive(Clone)]
pub(crate) struct Sources {
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) store: Store,
    pub(crate) genesis: Arc<Genesis>,
    pub(crate) drafting: Arc<Drafting>,
    pub(crate) node: Arc<dyn SampledNode>,
    pub(crate) metrics: Exporter,
    pub(crate) syncs: LongestSync,
    /// Gets the alarms of each sample.
    pub(crate) alarms: watch::Sender<Vec<Alarm>>,
}

/// Samples a node for ever.
pub(crate) async fn watch(sources: Sources) {
    tokio::join!(watch_leader(&sources.raft), watch_state(&sources));
}

/// Returns all metrics in Prometheus' text format. Those of the machine are read only now: they come from many files
/// of the kernel, and nothing else needs them.
pub(crate) fn render(metrics: &Exporter) -> String {
    HostReading::read().show();
    metrics.render() + &aegis_probes::process::render()
}

/// Shows whether there is a leader. The local Raft status is not enough: it names the last leader until another one is
/// elected, even if there is no majority for an election.
async fn watch_leader(raft: &RaftNode) {
    let has_leader = catalogue::HAS_LEADER.with([]);
    let mut confirmed = raft.leader_confirmed();
    confirmed.mark_changed();
    while confirmed.changed().await.is_ok() {
        has_leader.set(flag(*confirmed.borrow_and_update()));
    }
}

async fn watch_state(sources: &Sources) {
    let mut ticks = interval(SAMPLE_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut sampler = Sampler::new();
    let mut working = None;
    let mut flagged = FlaggedVoters::default();
    set_time(&catalogue::STARTED, SystemTime::now());
    loop {
        ticks.tick().await;
        sampler.sample_raft(&sources.raft);
        sampler.sample_syncs(&sources.syncs);
        sample_drafts(&sources.drafting);
        if let Err(error) = flagged.count_new_rounds(&sources.raft, &sources.store).await {
            let error = format!("{error:#}");
            tracing::warn!(target: targets::SAMPLES, error, "metrics are missing");
        }
        let read = sources.clone();
        let read = move || (read.node.alarms(), SampledValues::read(&read, working));
        // The alarms matter most when the disk cannot be read.
        let reading = tokio::task::spawn_blocking(read).await.map(|(alarms, reading)| {
            sampler.show_alarms(&alarms);
            sources.alarms.send_replace(alarms);
            reading
        });
        match reading {
            Ok(Ok(reading)) => {
                sampler.update(&reading);
                working = reading.working;
            }
            Ok(Err(error)) => tracing::warn!(
                target: targets::SAMPLES, error = format!("{error:#}"),
                "metrics are missing"
            ),
            Err(error) => end_with(error),
        }
    }
}

fn sample_drafts(drafting: &Drafting) {
    if !drafting.is_used() {
        return;
    }
    let health = drafting.health();
    catalogue::DRAFTS_BYTES.with([]).set(value(health.bytes));
    let differing = count(health.differing.len());
    catalogue::DRAFTS_DIFFERING.with([]).set(differing);
}

/// Values that are sampled on a blocking thread, since some are read from the disk.
struct SampledValues {
    free_bytes: u64,
    disk_bytes: u64,
    committee: Option<CommitteeReading>,
    /// The seats of the members that respond.
    held: BTreeSet<SeatNo>,
    working: Option<WorkingCommittee>,
}

impl SampledValues {
    fn read(sources: &Sources, worked: Option<WorkingCommittee>) -> anyhow::Result<Self> {
        let Sources { store, genesis, node, metrics, .. } = sources;
        // Without this call, histograms keep every recorded value in memory until the metrics are scraped.
        metrics.run_upkeep();
        catalogue::INCARNATION.with([]).set(value(store.identity().incarnation));
        limits::sample(store, &sources.raft, &sources.drafting)?;
        for (family, bytes) in store.family_bytes()? {
            catalogue::FAMILY_BYTES.with([("family", family)]).set(value(bytes));
        }
        let (held, now) = (node.held_seats(), LedgerTime(SystemClock.now_ms()));
        Ok(Self {
            working: founding::sample(store, genesis, &held, worked, now)?,
            free_bytes: store.space()?.free_bytes,
            disk_bytes: store.disk_bytes()? + sources.drafting.health().bytes,
            committee: CommitteeReading::read(&store.view(), genesis)?,
            held,
        })
    }
}

struct Sampler {
    is_leader: Gauge,
    term: Gauge,
    last: Gauge,
    committed: Gauge,
    applied: Gauge,
    behind: Gauge,
    snapshot: Gauge,
    purged: Gauge,
    pending: Gauge,
    voters: Gauge,
    voters_answering: Gauge,
    clock_offset: Gauge,
    disk_free: Gauge,
    storage: Gauge,
    disk_forecast: DiskForecast,
    recent_syncs: RecentSyncs,
    committee: CommitteeMetrics,
    /// The codes of the alarms that have been raised.
    alarms: BTreeSet<Condition>,
    /// Peers for which the lag is shown as a metric.
    peers: Vec<String>,
}

impl Sampler {
    fn new() -> Self {
        Self {
            is_leader: catalogue::IS_LEADER.with([]),
            term: catalogue::TERM.with([]),
            last: catalogue::LAST_INDEX.with([]),
            committed: catalogue::COMMITTED_INDEX.with([]),
            applied: catalogue::APPLIED_INDEX.with([]),
            behind: catalogue::BEHIND.with([]),
            snapshot: catalogue::SNAPSHOT_INDEX.with([]),
            purged: catalogue::PURGED_INDEX.with([]),
            pending: catalogue::PROPOSALS_PENDING.with([]),
            voters: catalogue::VOTERS.with([]),
            voters_answering: catalogue::VOTERS_ANSWERING.with([]),
            clock_offset: catalogue::CLOCK_OFFSET.with([]),
            disk_free: catalogue::DISK_FREE_BYTES.with([]),
            storage: catalogue::STORAGE_BYTES.with([]),
            disk_forecast: DiskForecast::default(),
            recent_syncs: RecentSyncs::default(),
            committee: CommitteeMetrics::default(),
            // This metric exists even before the alarm is first raised.
            alarms: BTreeSet::from([Condition::LowSpace]),
            peers: Vec::new(),
        }
    }

    fn update(&mut self, reading: &SampledValues) {
        self.disk_free.set(value(reading.free_bytes));
        self.disk_forecast.add(reading.free_bytes, Instant::now());
        match self.disk_forecast.full_in() {
            Some(left) => set_time(&catalogue::DISK_FULL, SystemTime::now() + left),
            None => catalogue::DISK_FULL.with([]).set(0.0),
        }
        self.storage.set(value(reading.disk_bytes));
        if let Some(committee) = &reading.committee {
            let now = LedgerTime(SystemClock.now_ms());
            self.committee.update(committee, &reading.held, now);
        }
    }

    fn show_alarms(&mut self, raised: &[Alarm]) {
        self.alarms.extend(raised.iter().filter_map(|alarm| alarm.code.known()));
        for code in &self.alarms {
            let is_raised = raised.iter().any(|alarm| alarm.code == *code);
            let alarm = catalogue::ALARM.with([("code", code.code())]);
            alarm.set(flag(is_raised));
        }
    }

    fn sample_syncs(&mut self, longest: &LongestSync) {
        let recent = self.recent_syncs.add(longest.take(), Instant::now());
        let seconds = recent.map_or(NO_VALUE, |recent| recent.as_secs_f64());
        catalogue::FSYNC_RECENT.with([]).set(seconds);
    }

    fn sample_raft(&mut self, raft: &RaftNode) {
        let status = raft.status();
        catalogue::MEMBERS.with([]).set(count(status.members.len()));
        let leads = status.leader == Some(status.id);
        self.is_leader.set(flag(leads));
        self.term.set(value(status.term));
        self.last.set(value(status.last_index.unwrap_or(0)));
        self.committed.set(value(status.committed_index.unwrap_or(0)));
        self.applied.set(value(status.applied_index.unwrap_or(0)));
        self.behind.set(raft.behind_for().as_secs_f64());
        self.snapshot.set(value(status.snapshot_index.unwrap_or(0)));
        self.purged.set(value(status.purged_index.unwrap_or(0)));
        self.pending.set(count(status.proposals_pending));
        let voters = || status.members.iter().filter(|member| leads && member.role == RaftMemberRole::Voter);
        let answering = voters().filter(|member| member.state != RaftMemberState::Silent);
        self.voters.set(count(voters().count()));
        self.voters_answering.set(count(answering.count()));
        let ahead_ms = raft.clock_error().map(|error| error.ahead_ms);
        self.clock_offset.set(ahead_ms.map_or(NO_VALUE, seconds));
        // A node that no longer leads, or a peer that has left, must not show an old lag.
        for peer in self.peers.drain(..) {
            catalogue::PEER_LAG.with([("peer", &*peer)]).set(NO_VALUE);
        }
        for member in status.members.iter().filter(|member| leads && member.id != status.id) {
            let peer = member.id.to_string();
            catalogue::PEER_LAG.with([("peer", &*peer)]).set(member.lag.map_or(NO_VALUE, value));
            self.peers.push(peer);
        }
    }
}

/// Converts signed milliseconds to seconds.
fn seconds(ms: i64) -> f64 {
    let length = Duration::from_millis(ms.unsigned_abs()).as_secs_f64();
    if ms < 0 { -length } else { length }
}
