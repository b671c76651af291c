//! A node in memory. It applies entries one by one, and tests can make it fail.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aegis_answers::cluster::{LogLevel, NodeLog, NodeLogLine, NodeSettings};
use aegis_api::*;
use aegis_crypto::{Digest, SeatNo, Signatures};
use aegis_drafting::{CallFailure, DraftCluster, Drafting};
use aegis_ledger::*;
use aegis_testkit::{CountedTables, Tables};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::future::BoxFuture;
use tempfile::TempDir;
use tokio::sync::{Semaphore, watch};

pub struct TestNodeState {
    pub ledger: Ledger,
    pub tables: Tables,
    pub index: u64,
}

/// The errors that the node simulates.
#[derive(Default)]
pub struct SimulatedErrors {
    pub submit: Option<fn() -> SubmitError>,
    /// A receipt that the leader returns without having written anything.
    pub pretends: Option<Receipt>,
    pub read: Option<fn() -> ReadError>,
    pub change: Option<fn() -> ChangeError>,
    pub snapshot: Option<fn() -> SnapshotError>,
    /// The time that writing a snapshot takes.
    pub snapshot_delay: std::time::Duration,
    pub unready: bool,
    pub panic: bool,
    pub unreadable: bool,
    /// An older state that stale views return.
    pub behind: Option<(Tables, u64)>,
}

pub struct TestNode {
    pub genesis: Genesis,
    pub state: Mutex<TestNodeState>,
    pub faults: Mutex<SimulatedErrors>,
    pub members: Mutex<Vec<Member>>,
    /// The node's seat in the committee.
    pub seat: Mutex<Option<SeatStanding>>,
    pub contradictions: Mutex<Vec<Contradiction>>,
    /// The changes of the cluster that were requested.
    pub orders: Mutex<Vec<String>>,
    /// Ledger time, Unix milliseconds.
    pub now: AtomicU64,
    /// The number of submitted entries.
    pub submitted: AtomicU64,
    /// The size of the last entry, in bytes.
    pub last_bytes: AtomicU64,
    /// The number of views that were read.
    pub views: AtomicU64,
    /// The number of linearizable views that were read.
    pub linearizable: AtomicU64,
    /// The rows that views and log entries have read, and the searches for rows.
    pub rows_read: Arc<AtomicU64>,
    /// Each submission needs a permit, so that tests can delay them.
    pub gate: Semaphore,
    signatures: Signatures,
    agent_changes: Arc<AgentChanges>,
    events: watch::Sender<u64>,
    applied: watch::Sender<()>,
    pub draft_cluster: Arc<LoneNode>,
    drafting: Arc<Drafting>,
}

/// The cluster of a node's drafts. It has no other members.
pub struct LoneNode {
    dir: TempDir,
    pub is_low_on_space: AtomicBool,
    pub leaderless_since_ms: Mutex<Option<u64>>,
}

impl DraftCluster for LoneNode {
    fn peers(&self) -> Vec<u64> {
        Vec::new()
    }

    fn call(&self, _: u64, _: Vec<u8>, _: Duration) -> BoxFuture<'_, Result<Vec<u8>, CallFailure>> {
        unreachable!("there are no peers")
    }

    fn tables(&self) -> Box<dyn Archive> {
        Box::new(Tables::default())
    }

    fn erasures_changed(&self) -> BoxFuture<'_, ()> {
        Box::pin(std::future::pending())
    }

    fn is_up_to_date(&self) -> BoxFuture<'_, bool> {
        Box::pin(std::future::ready(self.leaderless_since_ms().is_none()))
    }

    fn leaderless_since_ms(&self) -> Option<u64> {
        *self.leaderless_since_ms.lock().unwrap()
    }

    fn keeps_time(&self) -> bool {
        false
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(jiff::Timestamp::now().as_millisecond()).unwrap()
    }

    fn is_low_on_space(&self) -> bool {
        self.is_low_on_space.load(Ordering::SeqCst)
    }
}

impl TestNode {
    pub fn new(genesis: Genesis) -> Arc<Self> {
        let ledger = Ledger::load(&Tables::default(), &genesis).unwrap();
        let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap();
        let draft_cluster = Arc::new(LoneNode {
            dir: TempDir::new().unwrap(),
            is_low_on_space: AtomicBool::new(false),
            leaderless_since_ms: Mutex::default(),
        });
        let drafts = draft_cluster.dir.path().join("drafts");
        Arc::new(Self {
            drafting: Drafting::new(drafts, draft_cluster.clone()),
            draft_cluster,
            genesis,
            state: Mutex::new(TestNodeState { ledger, tables: Tables::default(), index: 0 }),
            faults: Mutex::default(),
            signatures: Signatures::default(),
            agent_changes: Arc::default(),
            members: Mutex::new(vec![member(1, MemberRole::Voter)]),
            seat: Mutex::default(),
            contradictions: Mutex::default(),
            orders: Mutex::default(),
            now: AtomicU64::new(u64::try_from(now.as_millis()).unwrap()),
            submitted: AtomicU64::new(0),
            last_bytes: AtomicU64::new(0),
            views: AtomicU64::new(0),
            linearizable: AtomicU64::new(0),
            rows_read: Arc::default(),
            gate: Semaphore::new(Semaphore::MAX_PERMITS),
            events: watch::Sender::new(0),
            applied: watch::Sender::new(()),
        })
    }

    /// Applies an entry as if it came from another node.
    pub fn apply(&self, entry: Entry) -> Answer {
        let mut state = self.state.lock().unwrap();
        state.index += 1;
        let (index, stamp) = (LogIndex(state.index), LedgerTime(self.now.load(Ordering::SeqCst)));
        let tables = self.counted(&state.tables);
        // Encode and decode the entry, as if it was sent to another node.
        let entry = Entry::decode(&entry.encode()).unwrap();
        let applied = state.ledger.apply(&tables, index, stamp, entry).unwrap();
        drop(tables);
        self.agent_changes.record(index, &applied.changes);
        state.tables.write(applied.changes);
        let events = query::core(&state.tables).unwrap().events;
        drop(state);
        self.events.send_replace(events);
        self.applied.send_replace(());
        applied.answer
    }

    fn counted(&self, tables: &Tables) -> CountedTables {
        CountedTables { tables: tables.clone(), reads: Arc::clone(&self.rows_read) }
    }

    pub fn advance(&self, ms: u64) {
        self.now.fetch_add(ms, Ordering::SeqCst);
    }

    pub fn now_s(&self) -> i64 {
        i64::try_from(self.now.load(Ordering::SeqCst) / 1_000).unwrap()
    }

    pub fn tables(&self) -> Tables {
        self.state.lock().unwrap().tables.clone()
    }

    pub fn index(&self) -> u64 {
        self.state.lock().unwrap().index
    }

    pub fn set_faults(&self, set: impl FnOnce(&mut SimulatedErrors)) {
        set(&mut self.faults.lock().unwrap());
    }

    /// From now on, stale views return the state that the node has now.
    pub fn fall_behind(&self) {
        let state = self.state.lock().unwrap();
        let behind = (state.tables.clone(), state.index);
        self.faults.lock().unwrap().behind = Some(behind);
    }

    fn order(&self, order: String) -> Result<(), ChangeError> {
        self.orders.lock().unwrap().push(order);
        match self.faults.lock().unwrap().change {
            Some(fault) => Err(fault()),
            None => Ok(()),
        }
    }
}

pub fn member(id: u64, role: MemberRole) -> Member {
    Member {
        id: NodeNumber(id),
        name: format!("n{id}"),
        role: role.into(),
        peer_address: format!("127.0.0.1:{}", 8_004 + 10 * (id - 1)),
        api_address: format!("127.0.0.1:{}", 8_003 + 10 * (id - 1)),
        state: if id == 1 { MemberState::Leading.into() } else { MemberState::Following.into() },
        witness: false,
        lag: Some(0),
        last_contact_ms: None,
        standby: false,
        zone: None,
        silent_since: None,
        last_absence: None,
    }
}

pub const SNAPSHOT: &[u8] = b"everything that was decided";

impl Backend for TestNode {
    fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    fn submit(&self, entry: Entry, credential: Credential) -> BoxFuture<'_, Result<(LogIndex, Answer), SubmitError>> {
        Box::pin(async move {
            // So every test of the API shows that a leader accepts what a follower has accepted.
            let leader = CallerCheck::new(
                Arc::new(self.genesis.clone()),
                Digest::of(super::world::ADMIN),
                Signatures::default(),
            );
            let is_proven =
                matches!(entry.command, Command::Cast(_)) || leader.proves(&self.tables(), &entry, &credential);
            assert!(is_proven, "{entry:?}");
            self.submitted.fetch_add(1, Ordering::SeqCst);
            let bytes = u64::try_from(entry.clone().encode().len()).unwrap();
            self.last_bytes.store(bytes, Ordering::SeqCst);
            self.gate.acquire().await.unwrap().forget();
            if let Some(fault) = self.faults.lock().unwrap().submit {
                return Err(fault());
            }
            let pretended = self.faults.lock().unwrap().pretends.clone();
            if let Some(receipt) = pretended {
                let index = LogIndex(self.index() + 1);
                return Ok((
                    index,
                    Answer {
                        index,
                        time: LedgerTime(self.now.load(Ordering::SeqCst)),
                        audit_head: Digest::ZERO,
                        outcome: Ok(receipt),
                        level: Level::LATEST,
                    },
                ));
            }
            let next = LogIndex(self.index() + 1);
            let answer = self.apply(entry);
            Ok((next.max(answer.index), answer))
        })
    }

    fn cast(&self, ballots: Vec<ReceivedBallot>) -> BoxFuture<'_, Result<Answer, SubmitError>> {
        Box::pin(async { Ok(self.submit(Entry::casting(ballots).0, Credential::default()).await?.1) })
    }

    fn needs_hints(&self) -> bool {
        self.genesis.committee().is_some()
    }

    fn refusal(&self, entry: &Entry) -> BoxFuture<'_, Option<Answer>> {
        let state = self.state.lock().unwrap();
        let (index, now) = (LogIndex(state.index + 1), self.now.load(Ordering::SeqCst));
        let (ledger, tables) = (&state.ledger, &state.tables);
        let refusal = ledger.refusal_of(tables, index, LedgerTime(now), entry);
        Box::pin(std::future::ready(refusal.unwrap()))
    }

    fn view(&self, consistency: Consistency) -> BoxFuture<'_, Result<LedgerView, ReadError>> {
        Box::pin(async move {
            self.views.fetch_add(1, Ordering::SeqCst);
            let faults = self.faults.lock().unwrap();
            if let Some(fault) = faults.read.filter(|_| consistency == Consistency::Linearizable) {
                return Err(fault());
            }
            if let Some((tables, index)) = faults.behind.as_ref().filter(|_| consistency == Consistency::Stale) {
                return Ok(LedgerView { archive: Box::new(tables.clone()), index: LogIndex(*index) });
            }
            if consistency == Consistency::Linearizable {
                self.linearizable.fetch_add(1, Ordering::SeqCst);
            }
            let state = self.state.lock().unwrap();
            Ok(LedgerView { archive: Box::new(self.counted(&state.tables)), index: LogIndex(state.index) })
        })
    }

    fn now(&self) -> LedgerTime {
        LedgerTime(self.now.load(Ordering::SeqCst))
    }

    fn level(&self) -> Level {
        query::core(&self.state.lock().unwrap().tables).unwrap().level
    }

    fn applied_index(&self) -> LogIndex {
        LogIndex(self.index())
    }

    fn signatures(&self) -> &Signatures {
        &self.signatures
    }

    fn agent_changes(&self) -> Arc<AgentChanges> {
        Arc::clone(&self.agent_changes)
    }

    fn last_erasure(&self) -> LogIndex {
        LogIndex(0)
    }

    fn event_count(&self) -> watch::Receiver<u64> {
        self.events.subscribe()
    }

    fn parameter_changes(&self) -> watch::Receiver<()> {
        self.applied.subscribe()
    }

    fn verdict_changes(&self) -> watch::Receiver<()> {
        self.applied.subscribe()
    }

    fn drafting(&self) -> &Arc<Drafting> {
        &self.drafting
    }

    fn status(&self) -> NodeStatus {
        let panic = self.faults.lock().unwrap().panic;
        assert!(!panic, "the test has requested this panic");
        let index = LogIndex(self.index());
        let level = self.level();
        NodeStatus {
            id: NodeNumber(1),
            name: "n1".to_owned(),
            incarnation: 0,
            succession: None,
            authority_keys: Vec::new(),
            role: aegis_api::NodeRole::Leader,
            leaderless_since: self.draft_cluster.leaderless_since_ms().map(LedgerTime),
            leader: Some(NodeNumber(1)),
            term: 3,
            last_index: index,
            committed_index: index,
            applied_index: index,
            members: self.members.lock().unwrap().clone(),
            removed_members: Vec::new(),
            free_bytes: 1 << 40,
            disk_encryption: "none",
            alarms: vec![Alarm::new(aegis_answers::Condition::LowSpace, "an alarm")],
            backup: None,
            is_contradicted: false,
            version: "0.0.0".to_owned(),
            level: LevelStanding {
                number: level.number(),
                known: Level::LATEST.number(),
                kept_back: Vec::new(),
                rises_in: None,
            },
        }
    }

    fn settings(&self, member: Option<NodeNumber>) -> BoxFuture<'_, Result<NodeSettings, ChangeError>> {
        Box::pin(std::future::ready(Ok(NodeSettings {
            host_names: Vec::new(),
            cluster_id: self.genesis.cluster_id(),
            incarnation: 0,
            restores: 0,
            node_id: member.unwrap_or(NodeNumber(1)),
            settings: Default::default(),
            admin_token_check: 0,
            authorities: Vec::new(),
            certificate: None,
        })))
    }

    fn log_lines(
        &self,
        _: Option<NodeNumber>,
        level: LogLevel,
        from: Option<u64>,
    ) -> BoxFuture<'_, Result<NodeLog, ChangeError>> {
        let line = NodeLogLine { time: jiff::Timestamp::UNIX_EPOCH, level, text: "a line".to_owned() };
        Box::pin(std::future::ready(Ok(NodeLog { lines: vec![line], next: from.unwrap_or(0) + 1, is_cut: false })))
    }

    fn seat(&self) -> Option<SeatStanding> {
        self.seat.lock().unwrap().clone()
    }

    fn contradictions(&self) -> Result<Vec<Contradiction>, ArchiveError> {
        if self.faults.lock().unwrap().unreadable {
            let reason = "as ordered".to_owned();
            return Err(ArchiveError { reason });
        }
        Ok(self.contradictions.lock().unwrap().clone())
    }

    fn members(&self) -> BoxFuture<'_, Result<Vec<Member>, ChangeError>> {
        Box::pin(async move { Ok(self.members.lock().unwrap().clone()) })
    }

    fn transfer_leader(
        &self,
        _: Credential,
        to: NodeNumber,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Leadership, ChangeError>> {
        Box::pin(async move {
            self.order(format!("transfer {to} {}", deadline.as_millis()))?;
            Ok(Leadership { leader: to, term: 4 })
        })
    }

    fn add_learner(
        &self,
        _: Credential,
        learner: NewLearner,
        _: Option<bool>,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move {
            self.order(format!(
                "learner {} {} {} {}",
                learner.id, learner.name, learner.peer_address, learner.api_address
            ))
        })
    }

    fn promote(&self, _: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move { self.order(format!("promote {node}")) })
    }

    fn remove(&self, _: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move { self.order(format!("remove {node}")) })
    }

    fn relocate(
        &self,
        _: Credential,
        node: NodeNumber,
        addresses: NodeAddresses,
    ) -> BoxFuture<'_, Result<(), ChangeError>> {
        let NodeAddresses { peer_address, api_address } = addresses;
        Box::pin(async move { self.order(format!("relocate {node} {peer_address} {api_address}")) })
    }

    fn has_left_address<'a>(&'a self, _: &'a Member) -> BoxFuture<'a, bool> {
        Box::pin(async { false })
    }

    fn is_witness(&self, node: NodeNumber) -> bool {
        node == NodeNumber(9)
    }

    fn refresh_seats(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }

    fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        Vec::new()
    }

    fn trust(&self, _: Credential, node: NodeNumber, _: Option<NodeNumber>) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move { self.order(format!("trust {node}")) })
    }

    fn hold_level(&self, _: Credential, holds: bool) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move { self.order(format!("hold level {holds}")) })
    }

    fn raise_level(&self, _: Credential, without: Vec<NodeNumber>) -> BoxFuture<'_, Result<(), ChangeError>> {
        Box::pin(async move { self.order(format!("raise level without {without:?}")) })
    }

    fn readings(&self) -> BoxFuture<'_, aegis_api::ClusterReadings> {
        Box::pin(async { aegis_api::ClusterReadings::default() })
    }

    fn comparison(&self, index: u64) -> BoxFuture<'_, Result<aegis_api::TablesComparison, ChangeError>> {
        let nodes = Vec::new();
        Box::pin(async move { Ok(aegis_api::TablesComparison { index, nodes }) })
    }

    fn autopilot(&self) -> BoxFuture<'_, Result<AutopilotStatus, ChangeError>> {
        Box::pin(async { Ok(AutopilotStatus::default()) })
    }

    fn snapshot(&self) -> BoxFuture<'_, Result<SnapshotStream, SnapshotError>> {
        Box::pin(async move {
            if let Some(fault) = self.faults.lock().unwrap().snapshot {
                return Err(fault());
            }
            let delay = self.faults.lock().unwrap().snapshot_delay;
            tokio::time::sleep(delay).await;
            let pieces = SNAPSHOT.chunks(5).map(Bytes::from_static).map(Ok);
            let pieces: Vec<std::io::Result<Bytes>> = pieces.collect();
            Ok(SnapshotStream {
                len: u64::try_from(SNAPSHOT.len()).unwrap(),
                digest: Digest::of(SNAPSHOT),
                index: LogIndex(self.index()),
                stream: futures::stream::iter(pieces).boxed(),
            })
        })
    }

    fn live_snapshot(&self) -> Result<LiveSnapshot, SnapshotError> {
        Ok(LiveSnapshot {
            index: LogIndex(self.index()),
            stream: futures::stream::iter([Ok(Bytes::from_static(SNAPSHOT))]).boxed(),
        })
    }

    fn log_file(&self, after: u64, _: u64) -> BoxFuture<'_, Result<Option<Bytes>, SnapshotError>> {
        Box::pin(async move { Ok((after > 0).then_some(Bytes::from_static(SNAPSHOT))) })
    }

    fn report_backup(&self, _: BackupReport) {}

    fn liveness(&self) -> Vec<HealthPart> {
        vec![HealthPart { name: "process".to_owned(), ok: true, detail: "it serves".to_owned() }]
    }

    fn readiness(&self) -> BoxFuture<'_, Vec<HealthPart>> {
        Box::pin(async move {
            vec![HealthPart {
                name: "leader".to_owned(),
                ok: !self.faults.lock().unwrap().unready,
                detail: "node 1".to_owned(),
            }]
        })
    }
}
