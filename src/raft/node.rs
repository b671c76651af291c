//! A Raft node: starts and stops its components.

pub(crate) mod change;
pub(crate) mod purge;
pub(crate) mod transfer;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use std::time::Duration;

use aegis_peers::{NodeId, PeerService, Peers};
use aegis_storage::Store;
use bytes::Bytes;
use futures::future::BoxFuture;
use openraft::RaftLogReader as _;
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::errors::{Fatal, RaftError};
use tokio::sync::watch;
use tokio::task::{JoinError, JoinSet};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::addresses::MemberAddresses;
use crate::admission::Admission;
use crate::apply::roster::Roster;
use crate::apply::state::{Core, MachineReader, StateMachine};
use crate::clock::Clock;
use crate::clock::check::{ClockError, ClockOffsets};
use crate::clock::watch::{ClockWatch, others};
use crate::election_pause::ElectionPause;
use crate::leader_access::{LeaderAccess, RaftLeadership};
use crate::leadership::chores::LeaderChores;
use crate::leadership::failover::Failover;
use crate::leadership::leaderless::{ConfirmedCommit, LeaderCheck};
use crate::leadership::reach::LeaderReach;
use crate::leadership::succession::Succession;
use crate::log::backlog::Backlog;
use crate::log::commits::UrgentCommits;
use crate::log::log_store::LogStore;
use crate::log::set_back::Acknowledgements;
use crate::log::stall::UnfinishedWrites;
use crate::machine::{Committed, Machine};
use crate::members::{RaftMember, members, nodes};
use crate::observer::Observer;
use crate::protocol::answers::LaterTerms;
use crate::protocol::contact::LeaderContacts;
use crate::protocol::fork::{ForkWatch, HistoryHashes};
use crate::protocol::milestones::{MilestoneExchange, Milestones, OwnPast};
use crate::protocol::network::NodeClients;
use crate::protocol::screening::{Screening, is_majority};
use crate::protocol::snapshot_transfer::TransferReceiver;
use crate::reads::{BarrierError, ReadBarriers};
use crate::retention::{LogPurger, LogRetention};
use crate::server::Handlers;
use crate::settings::{RaftSettings, SettingsError};
use crate::snapshot::Snapshots;
use crate::snapshot::guard::SnapshotGuard;
use crate::status::{Leaderless, RaftStatus, StatusWatch, fatal};
use crate::submit::congestion::CongestedWrites;
use crate::submit::{Proposer, RaftSubmitError, Submitter};
use crate::types::{RawId, Types, node_id};

/// Why a node did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error("the data folder belongs to node {found}, but node ids start at 1")]
    NodeId { found: u64 },
    #[error("cannot load the state machine")]
    Machine(#[source] io::Error),
    /// The log or the machine's data cannot be used.
    #[error("cannot continue from the log on the disk: {reason}")]
    Core { reason: String },
}

/// Why a cluster was not founded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BootstrapError {
    #[error("node {id} is not among the {members} founding members")]
    NotMember { id: NodeId, members: usize },
    #[error("this node is stopping")]
    Stopping,
}

/// Why a node has not recovered.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecoverError {
    #[error("the cluster has not confirmed the log of this node within {after:?}")]
    TimedOut { after: Duration },
    #[error("this node is stopping")]
    Stopping,
}

/// A running node. Stop it with [`RaftNode::step_down_and_stop`] or [`RaftNode::shutdown`].
pub struct RaftNode {
    pub(crate) id: NodeId,
    pub(crate) settings: RaftSettings,
    pub(crate) core: Core,
    pub(crate) submitter: Submitter,
    pub(crate) leadership: watch::Receiver<RaftLeadership>,
    pub(crate) roster: Arc<Roster>,
    pub(crate) succession: Succession,
    seat: watch::Sender<Option<[u8; 32]>>,
    offsets: Arc<ClockOffsets>,
    acknowledgements: Arc<Acknowledgements>,
    backlog: watch::Receiver<Backlog>,
    unfinished: UnfinishedWrites,
    congested: CongestedWrites,
    snapshots: Snapshots,
    barriers: ReadBarriers,
    machine_reader: MachineReader,
    leader_confirmed: watch::Receiver<bool>,
    confirmed_commit: watch::Receiver<Option<ConfirmedCommit>>,
    leaderless: watch::Receiver<Option<Leaderless>>,
    handlers: Handlers,
    applied: watch::Receiver<Option<u64>>,
    unreadable: watch::Receiver<Option<u64>>,
    stop: CancellationToken,
    tasks: tokio::sync::Mutex<JoinSet<()>>,
}

/// The components and settings from which a Raft node is started.
pub struct RaftParts {
    pub settings: RaftSettings,
    /// The node's storage. The node gets the id for which the data folder was created.
    pub store: Store,
    /// The connections to the other nodes.
    pub peers: Peers,
    /// The list of members that the transport consults.
    pub roster: Arc<Roster>,
    /// The replicated state machine.
    pub machine: Box<dyn Machine>,
    /// Decides which commands of other nodes this node proposes.
    pub admission: Arc<dyn Admission>,
    /// Decides which snapshots this node installs.
    pub guard: Arc<dyn SnapshotGuard>,
    /// Decides which entries stay in the log for other nodes.
    pub retention: Arc<dyn LogRetention>,
    /// The node's clock.
    pub clock: Arc<dyn Clock>,
    /// Receives the node's measurements.
    pub observer: Arc<dyn Observer>,
    /// The public key of the node's seat in the committee.
    pub seat: Option<[u8; 32]>,
}

impl RaftNode {
    /// Starts a node with the data in its store. Serve [`RaftNode::service`] to its peers at once, since elections need
    /// it.
    // The future is boxed, so openraft's code is compiled only once, and not for every caller.
    pub fn start(parts: RaftParts) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::start_parts(parts))
    }

    async fn start_parts(parts: RaftParts) -> Result<Self, StartError> {
        let RaftParts { settings, store, peers, roster, machine, admission, guard, retention, clock, observer, seat } =
            parts;
        let identity = *store.identity();
        let id = NodeId::new(identity.node_id).ok_or(StartError::NodeId { found: identity.node_id })?;
        let config = settings.to_config()?;
        let offsets = Arc::new(ClockOffsets::new(Arc::clone(&clock)));

        let snapshots = Snapshots::new(store.clone(), Arc::clone(&guard), Arc::clone(&observer));
        let transfer_failures = snapshots.failures.clone();
        let urgent = UrgentCommits::default();
        let (machine, applied) = StateMachine::start(
            machine,
            store.clone(),
            snapshots.clone(),
            Arc::clone(&roster),
            urgent.clone(),
            Arc::clone(&observer),
        )
        .await
        .map_err(StartError::Machine)?;
        let (machine_reader, unreadable) = (machine.reader(), machine.unreadable.clone());
        let (volume, deadline) = (machine.volume.clone(), settings.submit_deadline);
        let (submitter, queue) = Submitter::new(settings.proposals_max, deadline, Arc::clone(&observer));
        let acknowledgements = Arc::new(Acknowledgements::default());
        let stop = CancellationToken::new();
        let milestones =
            Milestones::open(store.clone()).map_err(|error| StartError::Core { reason: error.to_string() })?;
        let network = NodeClients {
            milestones: milestones.clone(),
            store: store.clone(),
            stop: stop.clone(),
            later_terms: Arc::new(LaterTerms::new(Arc::clone(&roster), Arc::clone(&admission))),
            peers: peers.clone(),
            snapshots: snapshots.clone(),
            acknowledgements: Arc::clone(&acknowledgements),
            submitter: submitter.clone(),
            offsets: Arc::clone(&offsets),
            replication_timeout: settings.replication_timeout,
            lease: settings.election_timeout_max,
            urgent: urgent.clone(),
            roster: Arc::clone(&roster),
        };
        let unfinished = UnfinishedWrites::default();
        let election_pause = ElectionPause::default();
        let mut log =
            LogStore { election_pause: election_pause.clone(), unfinished: unfinished.clone(), store: store.clone() };
        let vote = log.read_vote().await.map_err(|error| StartError::Core { reason: error.to_string() })?;
        let won_term = vote.filter(|it| it.committed && it.leader_id.voted_for == id.get()).map(|it| it.leader_id.term);
        let core = Core::new(id.get(), config, network, log, machine)
            .await
            .map_err(|fatal| StartError::Core { reason: fatal.to_string() })?;

        let (leadership_sender, leadership) = watch::channel(RaftLeadership::default());
        let leader_access = LeaderAccess {
            admission: Arc::clone(&admission),
            id: id.get(),
            core: core.clone(),
            peers: peers.clone(),
            leadership: leadership.clone(),
        };
        let (publish_leaderless, leaderless) = watch::channel(None);
        let (barriers, rounds) =
            ReadBarriers::new(leader_access.clone(), applied.clone(), settings.read_deadline, leaderless.clone());
        let (confirmed, leader_confirmed) = watch::channel(false);
        let (publish_backlog, backlog) = watch::channel(Backlog::default());
        let (commit, confirmed_commit) = watch::channel(None);
        let leader_check = LeaderCheck {
            lease: settings.election_timeout_max,
            roster: Arc::clone(&roster),
            commit,
            leader_access: leader_access.clone(),
            barriers: barriers.clone(),
            clock: Arc::clone(&clock),
            offsets: Arc::clone(&offsets),
            clock_tolerance: settings.clock_tolerance,
            confirmed,
            leaderless: publish_leaderless,
            applied: applied.clone(),
            backlog: publish_backlog,
        };
        let failover = Failover::new(leader_access.clone(), &settings);
        let reach = LeaderReach::new(peers.clone(), leaderless.clone());
        let succession = Succession::new(
            core.clone(),
            Arc::clone(&offsets),
            Arc::clone(&admission),
            settings.clone(),
            election_pause.clone(),
            peers.clone(),
        );
        let screening = Screening {
            id: id.get(),
            won_term,
            core: core.clone(),
            peers: peers.clone(),
            clock: Arc::clone(&clock),
            clock_tolerance: settings.clock_tolerance,
            admission: Arc::clone(&admission),
            observer: Arc::clone(&observer),
            contacts: LeaderContacts::default(),
            forks: ForkWatch::default(),
            claims: Arc::default(),
            milestones: milestones.clone(),
            hashes: HistoryHashes { core: core.clone(), store: store.clone(), guard: Arc::clone(&guard) },
        };
        let handlers = Handlers {
            id: id.get(),
            core: core.clone(),
            clock: Arc::clone(&clock),
            screening: screening.clone(),
            leadership: leadership.clone(),
            applied: applied.clone(),
            submitter: submitter.clone(),
            admission,
            barriers: barriers.clone(),
            failover: failover.clone(),
            reach: reach.clone(),
            roster: Arc::clone(&roster),
            urgent,
            receiver: Arc::new(TransferReceiver::new(screening, store, guard, transfer_failures)),
        };

        let mut tasks = JoinSet::new();
        let proposer =
            Proposer::new(queue, leader_access, applied.clone(), Arc::clone(&offsets), settings.clock_tolerance);
        tasks.spawn(proposer.run(stop.clone()));
        let elector = core.clone();
        let allow = move |is_allowed| elector.runtime_config().elect(is_allowed);
        tasks.spawn(election_pause.run(allow, stop.clone()));
        tasks.spawn(rounds.run(stop.clone()));
        tasks.spawn(leader_check.run(stop.clone()));
        tasks.spawn(failover.run(stop.clone()));
        let leadership_watcher = LeadershipWatcher {
            id: id.get(),
            core: core.clone(),
            peers: peers.clone(),
            roster: Arc::clone(&roster),
            observer,
        };
        tasks.spawn(leadership_watcher.run(leadership_sender, stop.clone()));
        let findings = Arc::clone(&acknowledgements);
        let (seat, told) = watch::channel(seat);
        let exchange = MilestoneExchange { milestones, core: core.clone(), peers: peers.clone(), seat: told, findings };
        tasks.spawn(exchange.run(stop.clone()));
        let clock_watch = ClockWatch {
            core: core.clone(),
            peers,
            offsets: Arc::clone(&offsets),
            tolerance: settings.clock_tolerance,
        };
        tasks.spawn(clock_watch.run(stop.clone()));
        let chores = LeaderChores {
            core: core.clone(),
            offsets: Arc::clone(&offsets),
            succession: succession.clone(),
            reach,
            settings: settings.clone(),
        };
        tasks.spawn(chores.run(stop.clone()));
        let purger = LogPurger {
            core: core.clone(),
            snapshots: snapshots.clone(),
            retention,
            volume,
            log_kept: settings.log_kept,
            log_kept_bytes: settings.log_kept_bytes,
        };
        tasks.spawn(purger.run(stop.clone()));
        tasks.spawn(leave_at(unreadable.clone(), core.clone(), stop.clone()));
        let tasks = tokio::sync::Mutex::new(tasks);

        Ok(Self {
            id,
            settings,
            core,
            submitter,
            leadership,
            roster,
            succession,
            seat,
            offsets,
            acknowledgements,
            backlog,
            unfinished,
            congested: CongestedWrites::default(),
            snapshots,
            barriers,
            machine_reader,
            leader_confirmed,
            confirmed_commit,
            leaderless,
            handlers,
            applied,
            unreadable,
            stop,
            tasks,
        })
    }

    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns how long a write to the log has been waiting for the disk, if the disk has stalled.
    pub fn disk_stall(&self) -> Option<Duration> {
        self.unfinished.stall()
    }

    /// Returns false if this node knows a reason why even an honest leader could commit nothing: it has not been heard for
    /// the time of an election, too few voters answer or have the right time, or this node's disk holds up a write.
    pub fn could_commit(&self, leader: NodeId) -> bool {
        let membership = Arc::clone(&self.core.metrics().borrow_watched().membership_config);
        let followers = membership.voter_ids().filter(|id| *id != leader.get());
        let (own, tolerance) = (self.id.get(), self.settings.clock_tolerance);
        let (contacts, leaderless) = (&self.handlers.screening.contacts, self.leaderless.borrow());
        contacts.was_heard_within(leader, 2 * self.settings.election_timeout_max)
            && (leaderless.as_ref()).is_none_or(|it| it.answering.len() > it.silent.len())
            && !self.offsets.block_leader(followers, own, tolerance)
            && !self.unfinished.is_held_up()
    }

    /// Returns true if a voter does not answer this node, and the others are no majority without the leader.
    pub fn is_irreplaceable(&self, leader: NodeId) -> bool {
        let membership = Arc::clone(&self.core.metrics().borrow_watched().membership_config);
        let followers = membership.voter_ids().filter(|id| *id != leader.get());
        let (answering, silent): (BTreeSet<_>, _) =
            followers.partition(|id| *id == self.id.get() || self.offsets.answers(*id));
        !silent.is_empty() && !is_majority(&membership, &answering)
    }

    /// Returns for how long this node has lacked entries that its leader has reported as committed. A linearizable read
    /// waits for these entries.
    pub fn behind_for(&self) -> Duration {
        let applied = *self.applied.borrow();
        self.backlog.borrow().age(applied, Instant::now())
    }

    /// Returns a channel that says whether this node was set back to an older copy of its data folder.
    pub fn own_past(&self) -> watch::Receiver<OwnPast> {
        self.handlers.screening.milestones.past()
    }

    /// Changes [`RaftParts::seat`].
    pub fn set_seat(&self, key: Option<[u8; 32]>) {
        self.seat.send_replace(key);
    }

    /// Returns true if this node was set back, and no leader has yet replaced the entries that it has lost.
    pub fn lacks_own_entries(&self) -> bool {
        let last = self.core.metrics().borrow_watched().last_applied;
        matches!(&*self.own_past().borrow(), OwnPast::SetBack(lost) if !lost.are_covered_by(last))
    }

    /// Waits until this node finds that its own data folder was set back to an older copy, or as the leader that of a follower.
    /// Each finding goes to only one caller.
    pub async fn next_set_back(&self) -> NodeId {
        node_id(self.acknowledgements.next_set_back().await)
    }

    /// Returns the service that answers this node's peers; see [`methods`](crate::methods).
    pub fn service(&self) -> Arc<dyn PeerService> {
        Arc::new(self.handlers.clone())
    }

    /// Founds a cluster with these voters. Every founding member calls this method with the same members. A node that
    /// already belongs to a cluster ignores the call and returns `false`.
    ///
    /// The founding member with the smallest id starts an election, and the others wait for it. If it is not reachable,
    /// the others start without it. Without this order, all of them would start an election at the same time.
    pub async fn bootstrap(&self, members: BTreeMap<NodeId, MemberAddresses>) -> Result<bool, BootstrapError> {
        if !members.contains_key(&self.id) {
            return Err(BootstrapError::NotMember { id: self.id, members: members.len() });
        }
        let is_first_founder = members.keys().next() == Some(&self.id);
        if !is_first_founder && self.is_founded_within(self.settings.election_timeout_max).await {
            return Ok(false);
        }
        let members: BTreeMap<RawId, MemberAddresses> =
            members.into_iter().map(|(id, node)| (id.get(), node)).collect();
        match self.core.initialize(members).await {
            Ok(()) => Ok(true),
            Err(RaftError::APIError(_)) => Ok(false),
            Err(RaftError::Fatal(_)) => Err(BootstrapError::Stopping),
        }
    }

    /// Returns true if this node belongs to a cluster, or joins one within this time.
    async fn is_founded_within(&self, time: Duration) -> bool {
        let wait = self.core.wait(Some(time));
        let founded = wait.metrics(|now| now.last_log_index.is_some(), "founding");
        founded.await.is_ok()
    }

    /// Submits a command and waits until it is committed and applied.
    pub async fn submit(&self, payload: Bytes) -> Result<Committed, RaftSubmitError> {
        self.submit_for(payload, Bytes::new()).await
    }

    /// Like [`Self::submit`], for a caller whose credential the leader [checks](Admission::admit).
    pub async fn submit_for(&self, payload: Bytes, credential: Bytes) -> Result<Committed, RaftSubmitError> {
        let mut results = self.submitter.submit(vec![payload], credential).await?;
        let result = results.pop().expect("one command has one result");
        if let Err(RaftSubmitError::Unknown { after }) = result {
            self.congested.record(after, &self.handlers.screening.peers);
        }
        result
    }

    /// Returns the deadline of writes, if one has lately missed it on a full link.
    pub fn missed_deadline(&self) -> Option<Duration> {
        self.congested.is_recent().then_some(self.settings.submit_deadline)
    }

    /// Submits several commands and returns a result for each. Other commands may come between them in the log, and one
    /// command may fail while another succeeds.
    pub async fn submit_many(
        &self,
        payloads: Vec<Bytes>,
    ) -> Result<Vec<Result<Committed, RaftSubmitError>>, RaftSubmitError> {
        self.submitter.submit(payloads, Bytes::new()).await
    }

    /// Returns the machine's refusal of a command, without writing to the log. `None` means that the command must be
    /// submitted. Before the machine decides, it applies all entries that were committed when the call began.
    ///
    /// The refusal is reliable only for a command that was never submitted before. An earlier submission of the same
    /// command may still be in progress, and may be accepted later.
    pub async fn refusal(&self, payload: Bytes) -> Option<Committed> {
        let stamp_ms = self.handlers.clock.now_ms();
        // Most commands are accepted, so this local check comes first and saves most calls a request to the leader.
        self.machine_reader.refusal(stamp_ms, payload.clone()).await?;
        self.read_barrier().await.ok()?;
        self.machine_reader.refusal(stamp_ms, payload).await
    }

    /// Calls [`Machine::refresh_metrics`] after the batch that is being applied. The next batch waits meanwhile.
    pub async fn refresh_metrics(&self) {
        self.machine_reader.refresh_metrics().await;
    }

    /// Waits until this node has applied all entries that were committed on any node when the call began. Returns the
    /// index that this node has applied.
    pub async fn read_barrier(&self) -> Result<u64, BarrierError> {
        self.barriers.wait().await
    }

    /// Returns true if a leader that has a majority answers this node within this time. This node may still have
    /// entries to apply.
    pub async fn is_led(&self, within: Duration) -> bool {
        self.barriers.is_led(within).await
    }

    /// Returns a channel with the result of [`Self::is_led`], which this node checks about once a second.
    pub fn leader_confirmed(&self) -> watch::Receiver<bool> {
        self.leader_confirmed.clone()
    }

    /// Returns the commit index that a leader has last confirmed. This node asks about once a second.
    pub fn confirmed_commit(&self) -> Option<ConfirmedCommit> {
        *self.confirmed_commit.borrow()
    }

    /// Returns the leader that this node refuses, because its history lacks entries that this node has committed.
    pub fn forked_leader(&self) -> Option<NodeId> {
        self.handlers.screening.forks.leader().filter(|_| !self.is_leader())
    }

    /// Returns the index of the entry because of which this node has left Raft.
    pub fn unreadable(&self) -> Option<u64> {
        *self.unreadable.borrow()
    }

    /// Returns a channel with the last index that this node has applied.
    pub fn applied(&self) -> watch::Receiver<Option<u64>> {
        self.applied.clone()
    }

    /// After a start, waits until this node's state is at least as new as before the node stopped. For this, the
    /// cluster must confirm the node's log, and the node must apply it.
    pub async fn recovered(&self, deadline: Duration) -> Result<(), RecoverError> {
        match self.core.wait_for_recovery(Some(deadline)).await {
            Ok(_) => Ok(()),
            Err(openraft::metrics::WaitError::Timeout(..)) => Err(RecoverError::TimedOut { after: deadline }),
            Err(openraft::metrics::WaitError::ShuttingDown) => Err(RecoverError::Stopping),
        }
    }

    /// Returns the current status.
    pub fn status(&self) -> RaftStatus {
        self.watch().get()
    }

    /// Returns the difference between this node's clock and the clocks of the other members; `None` if no member has
    /// reported its time recently.
    pub fn clock_error(&self) -> Option<ClockError> {
        let others = others(&self.core.metrics().borrow_watched());
        self.offsets.compare(others, self.settings.clock_tolerance)
    }

    /// Returns a handle that follows the status.
    pub fn watch(&self) -> StatusWatch {
        let lease = self.settings.election_timeout_max;
        StatusWatch {
            metrics: self.core.metrics(),
            applied: self.applied.clone(),
            unreadable: self.unreadable.clone(),
            lease,
            submitter: self.submitter.clone(),
            leaderless: self.leaderless.clone(),
            transfer_failures: self.handlers.receiver.failures.clone(),
        }
    }

    /// Returns true if this node believes that it leads.
    pub fn is_leader(&self) -> bool {
        self.leadership.borrow().leader == Some(self.id().get())
    }

    /// Waits until this node leads, or, if `leads` is false, until it does not lead. Never completes after the node has
    /// stopped.
    pub async fn leads(&self, leads: bool) {
        let mut leadership = self.leadership.clone();
        let id = self.id.get();
        let changed = leadership.wait_for(|now| (now.leader == Some(id)) == leads);
        if changed.await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// The members of the cluster, as this node knows them.
    pub fn members(&self) -> Vec<RaftMember> {
        members(&self.core.metrics().borrow_watched(), self.settings.election_timeout_max)
    }

    /// The numbers of the nodes that were removed, or that a restore has left out.
    pub fn removed_members(&self) -> Vec<u64> {
        self.roster.removed_members()
    }

    /// Returns true if the log has removed this node, or if the voters say so.
    pub fn is_removed(&self) -> bool {
        self.removed_members().contains(&self.id.get()) || self.status().leaderless.is_some_and(|it| it.is_removed)
    }

    /// Completes when a failure has stopped the node. The process must then exit with an error. Never completes if the
    /// node is shut down normally.
    pub async fn failed(&self) -> String {
        tokio::select! {
            reason = self.core_failed() => reason,
            Some(Some(error)) = self.stop.run_until_cancelled(self.first_panic()) => format!("a task failed: {error}"),
        }
    }

    async fn first_panic(&self) -> Option<JoinError> {
        let mut tasks = self.tasks.lock().await;
        loop {
            if let Err(error) = tasks.join_next().await? {
                return Some(error);
            }
        }
    }

    async fn core_failed(&self) -> String {
        // These metrics change only when the term or the members change. Their channel closes when the core stops.
        let mut server = self.core.server_metrics();
        while server.changed().await.is_ok() {}
        if let Some(reason) = fatal(&self.core.metrics().borrow_watched()) {
            return reason;
        }
        // The core has ended without an error. Either the node was shut down, or the core panicked.
        if self.stop.is_cancelled() {
            std::future::pending::<()>().await;
        }
        Fatal::<Types>::Panicked.to_string()
    }

    /// Stops at once. The outcome of commands in progress is unknown. If this node leads, its followers elect a new
    /// leader once its connections have closed, or after the election timeout.
    pub async fn shutdown(&self) {
        self.submitter.refuse();
        self.stop.cancel();
        stop_core(&self.core).await;
        // The machine's thread drops the sender of `applied` when it ends, after the core has stopped.
        let mut applied = self.applied.clone();
        while applied.changed().await.is_ok() {}
        let mut tasks = self.tasks.lock().await;
        while let Some(ended) = tasks.join_next().await {
            if let Err(error) = ended {
                tracing::error!(%error, "a task of the Raft node panicked");
            }
        }
    }
}

/// Stops the core and all tasks when the machine meets an entry that it cannot read.
async fn leave_at(mut unreadable: watch::Receiver<Option<u64>>, core: Core, stop: CancellationToken) {
    if unreadable.wait_for(Option::is_some).await.is_ok() {
        stop.cancel();
        stop_core(&core).await;
    }
}

async fn stop_core(core: &Core) {
    if let Err(error) = core.shutdown().await {
        tracing::warn!(%error, "the Raft core stopped with an error");
    }
}

/// Watches the leader and the members in openraft's metrics, and informs the other components about changes.
struct LeadershipWatcher {
    id: RawId,
    core: Core,
    peers: Peers,
    roster: Arc<Roster>,
    observer: Arc<dyn Observer>,
}

impl LeadershipWatcher {
    async fn run(self, leadership: watch::Sender<RaftLeadership>, stop: CancellationToken) {
        let mut server = self.core.server_metrics();
        let mut connected = BTreeMap::new();
        loop {
            let now = server.borrow_and_update().clone();
            let current = RaftLeadership { term: now.vote.leader_id.term, leader: now.current_leader };
            let before = leadership.send_replace(current);
            if before.leader != current.leader {
                // `current.term` is that of the vote on disk, which can be older than the leader's.
                let term = self.core.metrics().borrow_watched().current_term;
                tracing::info!(leader = current.leader, term, "leader changed");
                self.roster.set_leader(current.leader);
                self.observer.leader_changed(current.leader);
            }
            self.connect(&mut connected, nodes(&now.membership_config));
            tokio::select! {
                changed = server.changed() => if changed.is_err() { break },
                () = stop.cancelled() => break,
            }
        }
        leadership.send_modify(|last| last.leader = None);
    }

    /// Updates the addresses in the transport to the addresses of the members.
    fn connect(&self, connected: &mut BTreeMap<RawId, MemberAddresses>, nodes: BTreeMap<RawId, MemberAddresses>) {
        if *connected == nodes {
            return;
        }
        for (id, node) in nodes.iter().filter(|(id, _)| **id != self.id) {
            match node.peer_addr.parse() {
                Ok(address) => self.peers.set_address(node_id(*id), address),
                Err(error) => tracing::error!(
                    node = id,
                    %error,
                    "the address of a member is invalid; `aegis cluster move` changes it"
                ),
            }
        }
        for id in connected.keys().filter(|id| !nodes.contains_key(id)) {
            self.peers.remove(node_id(*id));
        }
        *connected = nodes;
    }
}
