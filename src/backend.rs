//! Implements the API's [`Backend`] with Raft and the node's storage.

mod undecrypted;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use aegis_answers::RemedyCommand;
use aegis_api::{
    Alarm, AutopilotStatus, Backend, ChangeError, ClusterReadings, Consistency, Contradiction,
    HealthPart, Leadership, LedgerView, Member, NewLearner, NodeAddresses, NodeNumber, NodeRole,
    NodeStatus, ReadError, SeatStanding, SnapshotError, SnapshotStream, SubmitError,
    TablesComparison,
};
use aegis_committee::{BallotForwarder, SeatHandle};
use aegis_crypto::{Digest, SeatNo, Signatures};
use aegis_ledger::{
    Answer, Archive, ArchiveError, Command, Entry, Genesis, LedgerTime, LogIndex, Ordinal, query,
};
use aegis_pbft::{Evidence, Message};
use aegis_peers::ErrorChain;
use aegis_raft::{Clock as _, Decline, MemberAddresses, RaftNode, SystemClock};
use aegis_storage::Store;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp, Unit};
use tokio::sync::{Semaphore, watch};

use crate::admin::{AdminOrder, OrderEffect, Orders, millis};
use crate::admission::AdmissionControl;
use crate::api_certificate::ApiCertificate;
use crate::backup;
use crate::comparison::Comparisons;
use crate::leaderless;
use crate::level::Levels;
use crate::machine::LedgerProgress;
use crate::observe;
use crate::readings::ReadingCollector;
use crate::traces::Traces;

/// Clients are told to retry after this time when a queue is full.
const BUSY_RETRY: Duration = Duration::from_secs(1);
/// Clients are told to retry after this time when there is no leader. An election takes about as long.
const LEADER_RETRY: Duration = Duration::from_secs(1);
/// The alarm `ledger_time_ahead` is raised if ledger time is further ahead of the clocks than this.
/// `raft.clock_tolerance_ms`, the difference that nodes accept, is at most a minute.
const LEDGER_AHEAD_MAX: Duration = Duration::from_secs(60);

/// Connects the API to a running node.
pub struct NodeBackend {
    genesis: Arc<Genesis>,
    name: String,
    disk_encryption: &'static str,
    store: Store,
    admission: Arc<AdmissionControl>,
    raft: Arc<RaftNode>,
    orders: Orders,
    readings: ReadingCollector,
    levels: Arc<Levels>,
    comparisons: Arc<Comparisons>,
    progress: LedgerProgress,
    seats: Vec<SeatHandle>,
    forwarder: Option<BallotForwarder>,
    signatures: Signatures,
    witnesses: BTreeSet<NodeNumber>,
    traces: Option<Arc<Traces>>,
    api_certificate: Arc<ApiCertificate>,
    /// Allows one snapshot at a time, since each reads the whole state.
    snapshots: Arc<Semaphore>,
    raised: Mutex<RaisedAlarms>,
}

/// Since when each alarm has been raised, by its code.
#[derive(Default)]
struct RaisedAlarms(BTreeMap<String, Timestamp>);

impl RaisedAlarms {
    /// Sets the times of the alarms that are raised now. `ahead_ms` is the error of this node's clock.
    fn date(&mut self, alarms: &mut [Alarm], ahead_ms: i64) {
        let now = Timestamp::now();
        let now = now
            .checked_sub(SignedDuration::from_millis(ahead_ms))
            .unwrap_or(now);
        let now = now.round(Unit::Second).unwrap_or(now);
        self.0
            .retain(|code, _| alarms.iter().any(|alarm| alarm.code == *code));
        for alarm in alarms {
            let since = self.0.entry(alarm.code.clone()).or_insert(now);
            alarm.since = Some(*since);
        }
    }
}

/// Converts a refusal by the admission control of this node or the leader into the error that clients get.
fn to_submit_error(decline: Decline) -> SubmitError {
    match decline {
        Decline::Busy => SubmitError::Busy {
            retry_after: BUSY_RETRY,
        },
        Decline::LowSpace {
            free_bytes,
            floor_bytes,
        } => SubmitError::LowSpace {
            free_bytes,
            floor_bytes,
        },
        // The leader is too old to read the command. A retry succeeds once it is upgraded, or another node leads.
        Decline::Unreadable => SubmitError::NoLeader {
            retry_after: LEADER_RETRY,
        },
    }
}

/// Returns the leader, or a message for operators if there is none.
fn leader(status: &aegis_raft::RaftStatus) -> Result<aegis_peers::NodeId, String> {
    match &status.leaderless {
        Some(leaderless) => Err(leaderless::describe(leaderless, Timestamp::now())),
        None => status
            .leader
            .ok_or_else(|| "No leader is known yet: the voters are electing one.".to_owned()),
    }
}

/// The components of a [`NodeBackend`].
pub struct BackendParts {
    /// The genesis document, which is the cluster's root of trust.
    pub genesis: Arc<Genesis>,
    /// The node's display name.
    pub name: String,
    /// How the data folder is encrypted.
    pub disk_encryption: &'static str,
    /// The node's storage.
    pub store: Store,
    /// Decides which writes the node refuses, and which leaders.
    pub admission: Arc<AdmissionControl>,
    pub raft: Arc<RaftNode>,
    /// Carries out changes of the cluster.
    pub orders: Orders,
    /// Asks all members about their health.
    pub readings: ReadingCollector,
    /// Tracks the cluster's level.
    pub levels: Arc<Levels>,
    /// Compares the node's tables with those of the others.
    pub comparisons: Arc<Comparisons>,
    /// Reports the ledger's progress.
    pub progress: LedgerProgress,
    /// The node's seats in the committee.
    pub seats: Vec<SeatHandle>,
    /// Sends ballots to the validators, if there is a committee.
    pub forwarder: Option<BallotForwarder>,
    /// Verifies signatures, and remembers the valid ones, since the ledger verifies them again when it applies the
    /// entry.
    pub signatures: Signatures,
    /// The witnesses that the node's configuration names.
    pub witnesses: BTreeSet<NodeNumber>,
    /// The traces of requests, if tracing is on.
    pub traces: Option<Arc<Traces>>,
    /// The TLS certificate of the API.
    pub api_certificate: Arc<ApiCertificate>,
}

impl NodeBackend {
    /// Creates the backend from its components.
    #[must_use]
    pub fn new(parts: BackendParts) -> Self {
        let BackendParts {
            genesis,
            name,
            disk_encryption,
            store,
            admission,
            raft,
            orders,
            readings,
            levels,
            comparisons,
            progress,
            seats,
            forwarder,
            signatures,
            witnesses,
            traces,
            api_certificate,
        } = parts;
        let snapshots = Arc::new(Semaphore::new(1));
        Self {
            genesis,
            name,
            disk_encryption,
            store,
            admission,
            raft,
            orders,
            readings,
            levels,
            comparisons,
            progress,
            seats,
            forwarder,
            signatures,
            witnesses,
            traces,
            api_certificate,
            snapshots,
            raised: Mutex::default(),
        }
    }

    fn view_now(&self) -> Result<LedgerView, ReadError> {
        let view = self.store.view();
        let applied = view.applied().map_err(|error| ReadError::Failed {
            reason: error.to_string(),
        })?;
        let index = LogIndex(applied.map_or(0, |applied| applied.index));
        Ok(LedgerView {
            archive: Box::new(view),
            index,
        })
    }

    /// Returns the committee seats that this node and the members that answer it hold.
    pub(crate) fn held_seats(&self) -> BTreeSet<SeatNo> {
        let seats_by_node = self.seats_by_node().into_iter();
        seats_by_node.map(|(_, seat)| seat).collect()
    }

    /// Returns the problems that need an operator's attention.
    pub(crate) fn alarms(&self) -> Vec<Alarm> {
        let mut alarms = Vec::new();
        if let Err(detail) = leader(&self.raft.status()) {
            alarms.push(Alarm::new("no_leader", detail));
        }
        let seats_by_node = self.levels.seats_by_node();
        for (node, seat) in &seats_by_node {
            let other = seats_by_node
                .iter()
                .find(|(other, other_seat)| other_seat == seat && other < node);
            if let Some((other, _)) = other {
                let problem = format!(
                    "nodes {other} and {node} both have the key of committee seat {seat} and may sign \
                     contradicting messages"
                );
                let remedy = "stop one of the two nodes, and give the seat a new key";
                alarms.push(Alarm::new("shared_seat", problem).with_remedy(remedy));
            }
        }
        let clock = self.raft.clock_error();
        if let Some(error) = clock.filter(|error| !error.is_tolerated) {
            let remedy =
                "correct the clock (`chronyc tracking` shows why it is off); no restart is needed";
            alarms.push(Alarm::new("clock_off", error.to_string()).with_remedy(remedy));
        }
        if let Some(ahead) = self.ledger_ahead() {
            let problem = format!(
                "ledger time is {} s ahead of the nodes' clocks, because a clock was wrong when entries were \
                 written, and no deadline passes until the clocks catch up",
                ahead.as_secs()
            );
            let remedy = format!("run {} to correct it now", RemedyCommand::CorrectTime);
            alarms.push(Alarm::new("ledger_time_ahead", problem).with_remedy(remedy));
        }
        alarms.extend(observe::founding::alarm(&self.store));
        alarms.extend(self.disk_alarms());
        alarms.extend(self.comparisons.alarms());
        let now = LedgerTime(SystemClock.now_ms());
        // The error can be ignored here, since a node stops if its store cannot be read.
        let undecrypted = undecrypted::alarm(&self.store.view(), &self.genesis, now);
        alarms.extend(undecrypted.ok().flatten());
        alarms.extend(self.api_certificate.alarm());
        for (node, fault) in self.admission.distrusted() {
            let problem = format!(
                "this node does not accept node {node} as leader, because validators reported it ({})",
                fault.name()
            );
            let remedy = format!(
                "check that node, then run {}",
                RemedyCommand::Trust { id: node.get() }
            );
            alarms.push(Alarm::new("distrusted_node", problem).with_remedy(remedy));
        }
        self.raised
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .date(&mut alarms, clock.map_or(0, |error| error.ahead_ms));
        alarms
    }

    fn disk_alarms(&self) -> Vec<Alarm> {
        let mut alarms = Vec::new();
        if self.store.is_low_on_space() {
            let problem = "free disk space is below `storage.free_floor_mib`";
            let remedy = "free some space or enlarge the disk, or this node may stop; meanwhile a node with more \
                          space leads, if there is one";
            alarms.push(Alarm::new("low_space", problem).with_remedy(remedy));
        }
        if let Some(detail) = self.raft.status().no_space_for_snapshot {
            let problem = format!(
                "this node is too far behind the leader's log and has no space for a snapshot: {detail}"
            );
            alarms.push(Alarm::new("no_space_for_snapshot", problem));
        }
        if let Some(bytes) = self.store.space_awaited_by_cleaning() {
            let problem = format!(
                "erased texts or deleted key shares are still in this node's files; removing them needs {} MiB of \
                 free space",
                bytes.div_ceil(1 << 20)
            );
            let remedy = "free some space or enlarge the disk; the node then cleans its files";
            alarms.push(Alarm::new("no_space_for_cleaning", problem).with_remedy(remedy));
        }
        if let Some(stall) = self.raft.disk_stall() {
            let problem = format!(
                "the disk has not finished a write for {} s",
                stall.as_secs()
            );
            let remedy =
                "check the disk (`dmesg` shows its errors); the node continues when the disk does";
            alarms.push(Alarm::new("disk_stalled", problem).with_remedy(remedy));
        }
        alarms
    }

    /// Adds what this node knows about the members to what Raft knows.
    fn describe(&self, members: &[aegis_raft::RaftMember]) -> Vec<Member> {
        let seats_by_node = self.seats_by_node();
        let describe = |known: &aegis_raft::RaftMember| {
            let member = member(known);
            let report = self.levels.standby_report(known.id);
            let contact = self.levels.contact(known.id);
            let learns = member.role == aegis_api::MemberRole::Learner;
            let standby = learns && report.is_standby;
            // A witness that replaced another is in no node's configuration, but holds a committee seat.
            let is_seated = seats_by_node.iter().any(|(node, _)| *node == member.id);
            Member {
                witness: learns && !standby && (self.is_witness(member.id) || is_seated),
                standby,
                zone: report.zone,
                silent_since: contact.as_ref().and_then(|contact| contact.silent_since()),
                last_absence: contact.and_then(|contact| contact.last_absence()),
                ..member
            }
        };
        members.iter().map(describe).collect()
    }

    fn no_leader_to_write_to(&self) -> SubmitError {
        let retry_after = LEADER_RETRY;
        match self.raft.status().leaderless {
            Some(leaderless) => SubmitError::Leaderless {
                detail: leaderless::describe(&leaderless, Timestamp::now()),
                retry_after,
            },
            None => SubmitError::NoLeader { retry_after },
        }
    }

    /// Returns how far ledger time is ahead of the nodes' clocks, if that is more than `LEDGER_AHEAD_MAX`.
    fn ledger_ahead(&self) -> Option<Duration> {
        // The error can be ignored here, since a node stops if its store cannot be read.
        let time = query::core(&self.store.view()).ok()?.time;
        let own_ahead_ms = self.raft.clock_error().map_or(0, |error| error.ahead_ms);
        let now_ms = SystemClock
            .now_ms()
            .saturating_add_signed(own_ahead_ms.saturating_neg());
        let ahead = Duration::from_millis(time.0.saturating_sub(now_ms));
        (ahead > LEDGER_AHEAD_MAX).then_some(ahead)
    }

    fn no_leader_to_read_from(&self) -> ReadError {
        let retry_after = LEADER_RETRY;
        match self.raft.status().leaderless {
            Some(leaderless) => ReadError::Leaderless {
                lasted: leaderless.lasted(),
                detail: leaderless::describe(&leaderless, Timestamp::now()),
                retry_after,
            },
            None => ReadError::NoLeader { retry_after },
        }
    }

    async fn change(&self, order: AdminOrder) -> Result<(), ChangeError> {
        self.orders.submit(order).await.map(|_| ())
    }
}

impl Backend for NodeBackend {
    fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    fn submit(&self, entry: Entry) -> BoxFuture<'_, Result<Answer, SubmitError>> {
        async move {
            // Only the leader checks its free space: a follower has to store everything that the leader accepts.
            if self.raft.is_leader() {
                self.admission.check_space().map_err(to_submit_error)?;
            }
            let is_cast = matches!(entry.command, Command::Cast(_));
            let encoded = Bytes::from(entry.encode());
            if let Some(traces) = &self.traces {
                traces.submitted(&encoded);
            }
            // The validators get ballots before the leader does, so the leader cannot suppress any.
            let forwarder = self.forwarder.as_ref().filter(|_| is_cast);
            if let Some(forwarder) = forwarder {
                forwarder.forward(encoded.clone());
            }
            let committed = self
                .raft
                .submit(encoded)
                .await
                .map_err(|error| match error {
                    aegis_raft::RaftSubmitError::Busy { .. } => SubmitError::Busy {
                        retry_after: BUSY_RETRY,
                    },
                    aegis_raft::RaftSubmitError::NoLeader { .. } => self.no_leader_to_write_to(),
                    aegis_raft::RaftSubmitError::Declined(decline) => to_submit_error(decline),
                    aegis_raft::RaftSubmitError::Stopping => SubmitError::Stopping,
                    aegis_raft::RaftSubmitError::Unknown { .. } => SubmitError::Unknown,
                    aegis_raft::RaftSubmitError::TooLarge { bytes, bytes_max } => {
                        // This is unexpected, since the API limits request bodies to far less.
                        tracing::error!(bytes, bytes_max, "an entry is too large for the log");
                        SubmitError::Unknown
                    }
                });
            let committed = committed.map_err(|error| match forwarder {
                // The validators have the ballot, and submit it to the next leader.
                Some(_) => SubmitError::Held(Box::new(error)),
                None => error,
            })?;
            Answer::decode(&committed.answer).map_err(|error| {
                tracing::error!(%error, "cannot decode the leader's answer to a write");
                SubmitError::Unknown
            })
        }
        .boxed()
    }

    fn refusal(&self, entry: &Entry) -> BoxFuture<'_, Option<Answer>> {
        let payload = Bytes::from(entry.clone().encode());
        async move {
            let refused = self.raft.refusal(payload).await?;
            // If the answer does not decode, the entry is submitted to the log as usual.
            Answer::decode(&refused.answer).ok()
        }
        .boxed()
    }

    fn view(&self, consistency: Consistency) -> BoxFuture<'_, Result<LedgerView, ReadError>> {
        async move {
            if consistency == Consistency::Linearizable {
                self.raft
                    .read_barrier()
                    .await
                    .map_err(|error| match error {
                        aegis_raft::BarrierError::Stopping => ReadError::Stopping,
                        aegis_raft::BarrierError::Busy { .. } => ReadError::Busy {
                            retry_after: BUSY_RETRY,
                        },
                        aegis_raft::BarrierError::Behind { entries } => ReadError::Behind {
                            entries,
                            retry_after: BUSY_RETRY,
                        },
                        aegis_raft::BarrierError::NoLeader { .. } => self.no_leader_to_read_from(),
                    })?;
            }
            self.view_now()
        }
        .boxed()
    }

    fn applied_index(&self) -> LogIndex {
        LogIndex(self.raft.applied().borrow().unwrap_or(0))
    }

    fn signatures(&self) -> &Signatures {
        &self.signatures
    }

    fn last_erasure(&self) -> LogIndex {
        *self.progress.erased.borrow()
    }

    fn event_count(&self) -> watch::Receiver<u64> {
        self.progress.events.clone()
    }

    fn status(&self) -> NodeStatus {
        let status = self.raft.status();
        let index = |index: Option<u64>| LogIndex(index.unwrap_or(0));
        NodeStatus {
            id: NodeNumber(status.id.get()),
            name: self.name.clone(),
            incarnation: self.store.identity().incarnation,
            role: match role(status.role) {
                // This node was the leader, and has lost its majority.
                NodeRole::Leader if status.leaderless.is_some() => NodeRole::Candidate,
                role => role,
            },
            leader: leader(&status).ok().map(|leader| NodeNumber(leader.get())),
            leaderless_since: status
                .leaderless
                .as_ref()
                .map(|leaderless| LedgerTime(leaderless.since_ms)),
            term: status.term,
            last_index: index(status.last_index),
            committed_index: index(status.committed_index),
            applied_index: index(status.applied_index),
            members: self.describe(&status.members),
            free_bytes: self.store.space().map_or(0, |space| space.free_bytes),
            disk_encryption: self.disk_encryption,
            alarms: self.alarms(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            level: self.levels.standing(),
        }
    }

    fn readings(&self) -> BoxFuture<'_, ClusterReadings> {
        self.readings.collect().boxed()
    }

    fn seat(&self) -> Option<SeatStanding> {
        // The first seat is enough, since each of the node's seats knows the progress of all.
        let standing = self.seats.iter().find_map(SeatHandle::status)?;
        let status = standing.status;
        let committed = status.committed.iter();
        Some(SeatStanding {
            epoch: standing.epoch,
            seat: standing.seat,
            view: status.view.0,
            primary: status.primary,
            changing_view: status.changing_view,
            low: Ordinal(status.low.0),
            high: Ordinal(status.high.0),
            certified_through: Ordinal(status.executed.0),
            committed: committed
                .map(|(seat, sequence)| (*seat, Ordinal(sequence.0)))
                .collect(),
            checkpoint: standing.checkpoint.map(|note| note.to_string()),
            head: standing.head.map(|note| note.to_string()),
        })
    }

    fn contradictions(&self) -> Result<Vec<Contradiction>, ArchiveError> {
        let mut encoded_evidence = BTreeSet::new();
        for seat in &self.seats {
            encoded_evidence.extend(seat.evidence().map_err(|error| ArchiveError {
                reason: error.to_string(),
            })?);
        }
        let view = self.store.view();
        let read = encoded_evidence
            .into_iter()
            .map(|encoded| contradiction(&view, &self.genesis, encoded.into()));
        read.collect()
    }

    fn members(&self) -> BoxFuture<'_, Result<Vec<Member>, ChangeError>> {
        async move {
            match self.orders.submit(AdminOrder::Members).await? {
                OrderEffect::Members(members) => Ok(self.describe(&members)),
                _ => Err(unexpected_answer()),
            }
        }
        .boxed()
    }

    fn transfer_leader(
        &self,
        to: NodeNumber,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Leadership, ChangeError>> {
        async move {
            let deadline_ms = u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX);
            let done = self
                .orders
                .submit(AdminOrder::Transfer {
                    to: to.0,
                    deadline_ms,
                })
                .await?;
            Option::from(done).ok_or_else(|| ChangeError::Failed {
                reason: "the leader's answer does not fit the command".to_owned(),
            })
        }
        .boxed()
    }

    fn add_learner(&self, learner: NewLearner) -> BoxFuture<'_, Result<(), ChangeError>> {
        let node = MemberAddresses {
            name: learner.name,
            peer_addr: learner.peer_address,
            api_addr: learner.api_address,
        };
        self.change(AdminOrder::AddLearner {
            id: learner.id.0,
            node,
        })
        .boxed()
    }

    fn promote(&self, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(AdminOrder::Promote { id: node.0 }).boxed()
    }

    fn relocate(
        &self,
        node: NodeNumber,
        addresses: NodeAddresses,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(AdminOrder::Relocate {
            id: node.0,
            peer_addr: addresses.peer_address,
            api_addr: addresses.api_address,
        })
        .boxed()
    }

    fn is_witness(&self, node: NodeNumber) -> bool {
        self.witnesses.contains(&node)
    }

    fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        let own = self.seats.iter().filter_map(SeatHandle::status);
        let own = own.map(|standing| (NodeNumber(self.raft.id().get()), standing.seat));
        let mut seats_by_node: BTreeSet<_> = own.collect();
        seats_by_node.extend(self.levels.seats_by_node());
        seats_by_node.into_iter().collect()
    }

    fn remove(&self, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.change(AdminOrder::Remove { id: node.0 }).boxed()
    }

    fn trust(&self, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        async move {
            let unknown = ChangeError::UnknownMember { node };
            let id = aegis_peers::NodeId::new(node.0).ok_or(unknown)?;
            let Some(distrust) = self.admission.distrust.clone() else {
                return Ok(());
            };
            let failed = |reason: String| ChangeError::Failed { reason };
            let cleared = tokio::task::spawn_blocking(move || distrust.clear(id)).await;
            let cleared = cleared
                .map_err(|error| failed(error.to_string()))?
                .map_err(|error| failed(ErrorChain(&error).to_string()))?;
            if cleared {
                tracing::info!(node = node.0, "the node was cleared and may lead again");
            }
            Ok(())
        }
        .boxed()
    }

    fn hold_level(&self, holds: bool) -> BoxFuture<'_, Result<(), ChangeError>> {
        self.levels.hold(holds).boxed()
    }

    fn raise_level(&self, without: Vec<NodeNumber>) -> BoxFuture<'_, Result<(), ChangeError>> {
        let without: Vec<_> = without.into_iter().map(|node| node.0).collect();
        async move {
            // Check this first: an older leader might not understand the command, and could not explain its refusal.
            let may_rise = self.levels.may_rise(&without).await;
            may_rise.map_err(|by| ChangeError::KeptBack { by })?;
            self.change(AdminOrder::RaiseLevel { without }).await?;
            // Wait until this node has applied the new level, so its next answers show it even if another node leads.
            match self.raft.read_barrier().await {
                Ok(_) => Ok(()),
                Err(aegis_raft::BarrierError::Stopping) => Err(ChangeError::Stopping),
                Err(_) => Err(ChangeError::NoLeader {
                    retry_after: LEADER_RETRY,
                }),
            }
        }
        .boxed()
    }

    fn comparison(&self, index: u64) -> BoxFuture<'_, Result<TablesComparison, ChangeError>> {
        async move {
            let members: Vec<_> = self.raft.members().iter().map(|member| member.id).collect();
            let comparison = self.comparisons.comparison(&members, index).await;
            comparison.map_err(|error| ChangeError::Failed {
                reason: format!("{error:#}"),
            })
        }
        .boxed()
    }

    fn autopilot(&self) -> BoxFuture<'_, Result<AutopilotStatus, ChangeError>> {
        async move {
            match self.orders.submit(AdminOrder::Autopilot).await? {
                OrderEffect::Autopilot(status) => {
                    serde_json::from_str(&status).map_err(|_| unexpected_answer())
                }
                _ => Err(unexpected_answer()),
            }
        }
        .boxed()
    }

    fn snapshot(&self) -> BoxFuture<'_, Result<SnapshotStream, SnapshotError>> {
        async move {
            let permit = Arc::clone(&self.snapshots)
                .try_acquire_owned()
                .map_err(|_| SnapshotError::Busy {
                    retry_after: BUSY_RETRY,
                })?;
            let store = self.store.clone();
            let saved = tokio::task::spawn_blocking(move || {
                // Hold the permit until the file is written, even if the client disconnects.
                let _permit = permit;
                let began = Instant::now();
                let view = store.view();
                let (file, _) = store
                    .snapshots()
                    .save(&view)
                    .map_err(|error| error.to_string())?;
                let open = file.open().map_err(|error| error.to_string())?;
                observe::snapshot_written(began.elapsed());
                Ok::<_, String>((file, open))
            });
            let (file, open) = saved
                .await
                .map_err(|error| SnapshotError::Failed {
                    reason: error.to_string(),
                })?
                .map_err(|reason| SnapshotError::Failed { reason })?;
            Ok(SnapshotStream {
                len: file.bytes,
                digest: file.digest,
                index: LogIndex(file.index),
                stream: backup::pieces(open, file.bytes),
            })
        }
        .boxed()
    }

    fn liveness(&self) -> Vec<HealthPart> {
        let fatal = self.raft.status().fatal;
        vec![HealthPart {
            name: "process",
            ok: fatal.is_none(),
            detail: fatal.unwrap_or_else(|| "running".to_owned()),
        }]
    }

    fn readiness(&self) -> BoxFuture<'_, Vec<HealthPart>> {
        async move {
            let status = self.raft.status();
            let leader = leader(&status);
            let leader = HealthPart {
                name: "leader",
                ok: leader.is_ok(),
                detail: leader.map_or_else(|reason| reason, |leader| format!("node {leader}")),
            };
            let barrier = self.raft.read_barrier().await;
            let read = HealthPart {
                name: "linearizable_read",
                ok: barrier.is_ok(),
                detail: barrier.map_or_else(
                    |error| error.to_string(),
                    |index| format!("at index {index}"),
                ),
            };
            let behind = status
                .committed_index
                .unwrap_or(0)
                .saturating_sub(status.applied_index.unwrap_or(0));
            let caught_up = HealthPart {
                name: "caught_up",
                ok: read.ok,
                detail: format!(
                    "{behind} committed entries were not yet applied when the check began"
                ),
            };
            let mut parts = vec![leader, read, caught_up];
            if self.levels.is_being_founded() {
                parts.push(HealthPart {
                    name: "level",
                    ok: false,
                    detail: "the cluster is being founded".to_owned(),
                });
            }
            parts
        }
        .boxed()
    }
}

fn unexpected_answer() -> ChangeError {
    ChangeError::Failed {
        reason: "the leader's answer does not fit the command".to_owned(),
    }
}

/// Converts stored evidence into the form that clients get. It was verified before it was stored.
fn contradiction(
    archive: &dyn Archive,
    genesis: &Genesis,
    encoded: Bytes,
) -> Result<Contradiction, ArchiveError> {
    let unreadable = |reason: String| ArchiveError {
        reason: format!("evidence against a validator: {reason}"),
    };
    let evidence = Evidence::decode(&encoded).map_err(|error| unreadable(error.to_string()))?;
    let epoch = evidence.scope.epoch;
    let committee = query::committee(archive, genesis, epoch)?
        .ok_or_else(|| unreadable(format!("epoch {epoch} is unknown")))?
        .committee()
        .map_err(|error| unreadable(error.to_string()))?;
    let kind = evidence.first.kind();
    let no_claim = || unreadable(format!("a {kind} message cannot contradict another"));
    let (view, sequence, first) = claim(&evidence, &evidence.first).ok_or_else(no_claim)?;
    let (_, _, second) = claim(&evidence, &evidence.second).ok_or_else(no_claim)?;
    let seat = evidence.first.signer(committee.seats());
    Ok(Contradiction {
        seat: seat.ok_or_else(no_claim)?,
        epoch,
        kind,
        view,
        sequence,
        first,
        second,
        encoded,
    })
}

/// Returns the view, the sequence number and the digest that a validator's message asserts.
fn claim(evidence: &Evidence, message: &Message) -> Option<(Option<u64>, Ordinal, Digest)> {
    let (view, sequence, digest) = match message {
        Message::PrePrepare(message) => (
            Some(message.view),
            message.sequence,
            message.value.full_digest(),
        ),
        Message::Prepare(message) => (Some(message.view), message.sequence, message.digest),
        Message::Commit(message) => (Some(message.view), message.sequence, message.value.digest()),
        Message::Checkpoint(message) => {
            let text = evidence.scope.note(&message.head).to_text();
            (None, message.head.sequence, Digest::of(text))
        }
        Message::ViewChange(_)
        | Message::NewView(_)
        | Message::Certificate(_)
        | Message::Stable(_) => return None,
    };
    Some((view.map(|view| view.0), Ordinal(sequence.0), digest))
}

const fn role(role: aegis_raft::RaftRole) -> NodeRole {
    match role {
        aegis_raft::RaftRole::Leader => NodeRole::Leader,
        aegis_raft::RaftRole::Follower => NodeRole::Follower,
        aegis_raft::RaftRole::Candidate => NodeRole::Candidate,
        aegis_raft::RaftRole::Learner => NodeRole::Learner,
        aegis_raft::RaftRole::Stopped => NodeRole::Stopped,
    }
}

fn member(member: &aegis_raft::RaftMember) -> Member {
    Member {
        id: NodeNumber(member.id.get()),
        name: member.node.name.clone(),
        role: match member.role {
            aegis_raft::RaftMemberRole::Voter => aegis_api::MemberRole::Voter,
            aegis_raft::RaftMemberRole::Learner => aegis_api::MemberRole::Learner,
        },
        peer_address: member.node.peer_addr.clone(),
        api_address: member.node.api_addr.clone(),
        state: match member.state {
            aegis_raft::RaftMemberState::Leading => aegis_api::MemberState::Leading,
            aegis_raft::RaftMemberState::Following => aegis_api::MemberState::Following,
            aegis_raft::RaftMemberState::Silent => aegis_api::MemberState::Silent,
            aegis_raft::RaftMemberState::Unknown => aegis_api::MemberState::Unknown,
        },
        witness: false,
        lag: member.lag,
        last_contact_ms: member.silent_for.map(millis),
        standby: false,
        zone: None,
        silent_since: None,
        last_absence: None,
    }
}
