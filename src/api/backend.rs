//! The interface between the HTTP API and the node behind it.
//!
//! This crate knows HTTP, signatures and tokens, but neither Raft nor a disk. The program that assembles a node
//! implements [`Backend`] with both. Ballots go to [`Backend::cast`], and every other change is an [`Entry`] for
//! [`Backend::submit`]. Every read uses a consistent [`LedgerView`] from [`Backend::view`].

use std::io;
use std::sync::Arc;
use std::time::Duration;

pub use aegis_answers::cluster::{
    Absence, AutopilotStatus, BackupKind, BackupReport, BackupStatus, Hindrance, KeptBack, Leadership, Member,
    MemberRole, MemberState, NewLearner, NodeAddresses, NodeNumber, TablesComparison,
};
use aegis_answers::cluster::{LogLevel, NodeLog, NodeSettings};
pub use aegis_answers::node::{Alarm, ClusterReadings, HealthPart, NodeRole};
use aegis_crypto::{Digest, SeatNo, Signatures};
use aegis_drafting::Drafting;
use aegis_ledger::{
    Answer, Archive, ArchiveError, Entry, Genesis, LedgerTime, Level, LogIndex, Ordinal, ReceivedBallot,
};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use tokio::sync::watch;

use crate::directory::AgentChanges;

/// The caller's token or signed statement, which the leader [checks](crate::CallerCheck) again.
pub type Credential = zeroize::Zeroizing<String>;

/// The node and the cluster behind the API.
pub trait Backend: Send + Sync + 'static {
    /// The genesis document, which identifies the cluster and is its root of trust.
    fn genesis(&self) -> &Genesis;

    /// Writes an entry to the log and returns once it is applied. A node that does not lead forwards the entry. Every
    /// entry is idempotent (a ballot by its bytes, others by a request key), so the implementation can repeat an entry
    /// with an unknown result until its deadline.
    ///
    /// Returns the entry's index too. The answer to a repeated request has an earlier one.
    fn submit(&self, entry: Entry, credential: Credential) -> BoxFuture<'_, Result<(LogIndex, Answer), SubmitError>>;

    /// Like [`submit`](Self::submit), for an entry with ballots that this node has verified.
    fn cast(&self, ballots: Vec<ReceivedBallot>) -> BoxFuture<'_, Result<Answer, SubmitError>>;

    /// Whether ballots should be [verified for other nodes](aegis_ledger::SignedBallot::verify_for_others).
    fn needs_hints(&self) -> bool;

    /// Checks whether the ledger would refuse an entry now, without writing it to the log. `None` means that the entry
    /// has to be submitted. Only call this for an entry that nobody has submitted yet: a copy that is still on its way
    /// might be accepted.
    fn refusal(&self, entry: &Entry) -> BoxFuture<'_, Option<Answer>> {
        let _ = entry;
        Box::pin(std::future::ready(None))
    }

    /// A consistent view of the tables.
    fn view(&self, consistency: Consistency) -> BoxFuture<'_, Result<LedgerView, ReadError>>;

    /// The time on this node's clock.
    fn now(&self) -> LedgerTime;

    /// The last log index that this node has applied.
    fn applied_index(&self) -> LogIndex;

    /// The cluster's level, as far as this node has applied the log.
    fn level(&self) -> Level;

    /// A cache of the signatures that this node has verified, so that they are not verified again when the entry is
    /// applied.
    fn signatures(&self) -> &Signatures;

    /// The agents that the latest log entries have changed.
    fn agent_changes(&self) -> Arc<AgentChanges>;

    /// The last log entry that erased texts, or 0.
    fn last_erasure(&self) -> LogIndex;

    /// The number of events that this node has applied so far. A stale view that is read later contains at least that
    /// many.
    fn event_count(&self) -> watch::Receiver<u64>;

    /// Changes when a verdict is given or signed.
    fn verdict_changes(&self) -> watch::Receiver<()>;

    /// Changes when a parameter of any space has changed.
    fn parameter_changes(&self) -> watch::Receiver<()>;

    /// The drafts, threads and shared objects of this node.
    fn drafting(&self) -> &Arc<Drafting>;

    /// The state of the node and its cluster, as far as the node knows.
    fn status(&self) -> NodeStatus;

    /// Returns the settings of a member, by default of this node.
    fn settings(&self, member: Option<NodeNumber>) -> BoxFuture<'_, Result<NodeSettings, ChangeError>>;

    /// Returns the recent log lines of a member, by default of this node.
    fn log_lines(
        &self,
        member: Option<NodeNumber>,
        level: LogLevel,
        from: Option<u64>,
    ) -> BoxFuture<'_, Result<NodeLog, ChangeError>>;

    /// Returns the health reports of this node and of the members that answer.
    fn readings(&self) -> BoxFuture<'_, ClusterReadings>;

    /// The state of this node's seat in the committee; `None` if it has no seat.
    fn seat(&self) -> Option<SeatStanding>;

    /// The stored proofs against validators that contradicted themselves. They are read from the disk, so do not call
    /// this method on a thread that serves connections.
    /// Fails if the disk could not be read.
    fn contradictions(&self) -> Result<Vec<Contradiction>, ArchiveError>;

    /// The members as the leader sees them. A node that does not lead asks the leader.
    fn members(&self) -> BoxFuture<'_, Result<Vec<Member>, ChangeError>>;

    /// Hands the leadership over and answers once `to` leads, or fails by `deadline`.
    fn transfer_leader(
        &self,
        token: Credential,
        to: NodeNumber,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Leadership, ChangeError>>;

    /// Adds a node that receives the log and does not vote; answers once the change is
    /// committed.
    fn add_learner(
        &self,
        token: Credential,
        learner: NewLearner,
        standby: Option<bool>,
    ) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Makes a learner a voter; answers once the change is committed.
    fn promote(&self, token: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Changes a member's addresses; answers once the change is committed.
    fn relocate(
        &self,
        token: Credential,
        node: NodeNumber,
        addresses: NodeAddresses,
    ) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Whether another node listens at a member's peer address, or none.
    fn has_left_address<'a>(&'a self, member: &'a Member) -> BoxFuture<'a, bool>;

    /// Whether a node is a witness: it was set up to receive the log and hold a committee seat, without a vote in Raft.
    fn is_witness(&self, node: NodeNumber) -> bool;

    /// The members that report a seat in the committee, each with its seat.
    fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)>;

    /// Asks the members for their seats now. The last answers can be some seconds old.
    fn refresh_seats(&self) -> BoxFuture<'_, ()>;

    /// Takes a node out of the cluster; answers once the change is committed.
    fn remove(&self, token: Credential, node: NodeNumber) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Accepts a node as leader again, after this node stopped accepting it because validators had complained about it.
    /// Changes nothing if the node may lead already. With `member`, that member does so instead of this node.
    fn trust(
        &self,
        token: Credential,
        node: NodeNumber,
        member: Option<NodeNumber>,
    ) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// If `holds` is true, keeps the cluster's level from rising, so that all nodes can still return to an older
    /// version. Otherwise lets it rise again.
    fn hold_level(&self, token: Credential, holds: bool) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Raises the cluster to the next level now, even if the members in `without` do not support that level. A member
    /// that does not support it stops until it is upgraded.
    fn raise_level(&self, token: Credential, without: Vec<NodeNumber>) -> BoxFuture<'_, Result<(), ChangeError>>;

    /// Asks every member for the digest of its tables after a log entry.
    fn comparison(&self, index: u64) -> BoxFuture<'_, Result<TablesComparison, ChangeError>>;

    /// Which dead voting nodes the leader would replace. A node that does not lead asks the leader.
    fn autopilot(&self) -> BoxFuture<'_, Result<AutopilotStatus, ChangeError>>;

    /// A snapshot of the state now, as a stream of the file that `restore` reads. The node first writes the whole
    /// file, and fails if that makes no progress.
    fn snapshot(&self) -> BoxFuture<'_, Result<SnapshotStream, SnapshotError>>;

    /// Streams a snapshot while the node encodes it, without writing a file first.
    fn live_snapshot(&self) -> Result<LiveSnapshot, SnapshotError>;

    /// Encodes the applied entries after `after` as a log file. It may end before `until`. `None` if they were purged.
    fn log_file(&self, after: u64, until: u64) -> BoxFuture<'_, Result<Option<Bytes>, SnapshotError>>;

    fn report_backup(&self, report: BackupReport);

    /// The checks of `/livez`, which show whether the process works.
    fn liveness(&self) -> Vec<HealthPart>;

    /// The checks of `/readyz`: whether the node knows a leader, can do a linearizable read, and has applied the newest
    /// log entries.
    fn readiness(&self) -> BoxFuture<'_, Vec<HealthPart>>;
}

/// How fresh a read must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// The read shows every write that any node acknowledged before the read began.
    Linearizable,
    /// The read shows what this node has applied.
    Stale,
}

/// A consistent view of the tables and the log index that it reflects.
pub struct LedgerView {
    pub archive: Box<dyn Archive>,
    /// The index of the last log entry that the tables reflect.
    pub index: LogIndex,
}

/// Why an entry was not written, or why its outcome is unknown.
#[derive(Clone, Debug, thiserror::Error)]
pub enum SubmitError {
    /// Too many entries wait already; nothing was written.
    #[error("too many writes are waiting")]
    Busy {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// No leader accepted the entry in time; nothing was written.
    #[error("no leader accepted the write")]
    NoLeader {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// No leader has answered for longer than an election takes; nothing was written.
    #[error("{detail}")]
    Leaderless {
        /// The error message, which names the voting nodes that must run again.
        detail: String,
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// The node has another history than the leader or the committee; nothing was written.
    #[error("{FORKED}")]
    Forked,
    /// Files of the node's data folder are gone; nothing was written.
    #[error("this node has lost files of its data folder, and accepts no writes; its operator must run `aegis doctor`")]
    FilesLost,
    /// Nothing was written.
    #[error("{UNAUTHORIZED}")]
    Unauthorized,
    /// The entry may or may not have been written.
    #[error("it is not known whether the write happened")]
    Unknown,
    /// There is too little free disk space; nothing was written.
    #[error("there are {free_bytes} bytes of free disk space, but writes need {floor_bytes}")]
    LowSpace {
        free_bytes: u64,
        /// The least free space that writes need, in bytes.
        floor_bytes: u64,
    },
    /// The node is stopping; nothing was written.
    #[error("the node is stopping")]
    Stopping,
    /// No leader confirmed the ballot or statement, but validators keep it and submit it to the next leader. So it may still count.
    #[error("{0}, but validators keep it")]
    Held(Box<SubmitError>),
}

const UNAUTHORIZED: &str = "the leader does not accept the token or the signature: it has just ended, or the nodes \
                            have different values of `cluster.admin_token_sha256`";

const FORKED: &str = "the cluster's history has forked, so this node accepts no writes and answers only stale reads; \
                      its operator must run `aegis doctor`";

/// Why a view could not be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// Too many reads wait already.
    #[error("too many reads are waiting")]
    Busy {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// No leader confirmed the read in time.
    #[error("no leader confirmed the read")]
    NoLeader {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// No leader has answered for longer than an election takes.
    #[error("{detail}")]
    Leaderless {
        /// How long no leader has answered.
        lasted: Duration,
        /// The error message, which names the voting nodes that must run again.
        detail: String,
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// The node has another history than the leader or the committee.
    #[error("{FORKED}")]
    Forked,
    /// There is a leader, but this node has not applied all entries that the read must reflect.
    #[error("the node must apply {entries} committed entries first")]
    Behind {
        /// The number of entries to apply first.
        entries: u64,
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// The disk could not be read, which also stops the node.
    #[error("the tables cannot be read: {reason}")]
    Failed {
        /// The error message of the storage engine.
        reason: String,
    },
    /// The node is stopping.
    #[error("the node is stopping")]
    Stopping,
}

/// The state of a node and its cluster, as far as the node knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeStatus {
    /// The node's number.
    pub id: NodeNumber,
    pub name: String,
    /// The number of the cluster's incarnation. A restore begins the next one.
    pub incarnation: u64,
    /// The statement with which the last restore has ended earlier incarnations.
    pub succession: Option<String>,
    /// The keys with which the node verifies such a statement.
    pub authority_keys: Vec<String>,
    /// The node's role.
    pub role: NodeRole,
    /// The leader, as far as the node knows.
    pub leader: Option<NodeNumber>,
    /// The time since which no leader has answered the node; `None` while there is a leader.
    pub leaderless_since: Option<LedgerTime>,
    pub term: u64,
    /// The last entry in the node's log.
    pub last_index: LogIndex,
    /// The last entry that the node knows to be committed.
    pub committed_index: LogIndex,
    /// The last entry that the node has applied.
    pub applied_index: LogIndex,
    pub members: Vec<Member>,
    pub removed_members: Vec<NodeNumber>,
    /// Free space on the data folder's file system, in bytes.
    pub free_bytes: u64,
    /// How the data folder is encrypted: `disk`, `folder`, `declared`, `none` or `unknown`.
    pub disk_encryption: &'static str,
    /// The alarms that are raised.
    pub alarms: Vec<Alarm>,
    pub backup: Option<BackupStatus>,
    /// True if the tables have another history than the committee has signed.
    pub is_contradicted: bool,
    pub version: String,
    /// The cluster's level, and what the next level waits for.
    pub level: LevelStanding,
}

/// The cluster's level, which determines its rules and formats, and what the next level waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LevelStanding {
    /// The level that applies now.
    pub number: u32,
    /// The highest level that the node knows.
    pub known: u32,
    /// The members that keep the next level back.
    pub kept_back: Vec<KeptBack>,
    /// The time until the level rises by itself, if no member keeps it back.
    pub rises_in: Option<Duration>,
}

fn join_members(members: &[KeptBack]) -> String {
    let members: Vec<_> = members.iter().map(KeptBack::to_string).collect();
    members.join(", ")
}

/// The state of a node's seat in the committee in the current epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeatStanding {
    pub epoch: u64,
    /// The node's seat.
    pub seat: SeatNo,
    /// The view in which the seat's validator works, or which it asks for.
    pub view: u64,
    pub primary: SeatNo,
    /// Whether the validator waits for this view to begin.
    pub changing_view: bool,
    pub low: Ordinal,
    pub high: Ordinal,
    /// The last closing up to which all certificates are recorded.
    pub certified_through: Ordinal,
    /// The newest closing to which each seat committed, as far as the node knows.
    pub committed: Vec<(SeatNo, Ordinal)>,
    /// The newest stable checkpoint, as a signed note in the committee's own format.
    pub checkpoint: Option<String>,
    /// The newest checkpoint in the format for the tools of other transparency logs, signed by a quorum, as a signed
    /// note.
    pub head: Option<String>,
    /// Like `head`, with quantum-safe cosignatures.
    pub post_quantum_head: Option<String>,
}

/// Proof that a validator contradicted itself: two signed messages of which an honest validator signs at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    /// The seat that signed both messages.
    pub seat: SeatNo,
    pub epoch: u64,
    /// The type of both messages, like `prepare`.
    pub kind: &'static str,
    /// The view in which the messages were signed. `None` for checkpoints, which belong to no view.
    pub view: Option<u64>,
    /// The closing to which the messages refer.
    pub sequence: Ordinal,
    /// The digest that the first message contains.
    pub first: Digest,
    /// The digest that the second message contains.
    pub second: Digest,
    /// Both messages with their signatures, encoded.
    pub encoded: Bytes,
}

/// Why a change of leadership, membership or level failed.
#[derive(Debug, thiserror::Error)]
pub enum ChangeError {
    #[error("{UNAUTHORIZED}")]
    Unauthorized,
    /// There is no such member.
    #[error("node {node} is not a member")]
    UnknownMember { node: NodeNumber },
    /// The node is a member already.
    #[error("node {node} is a member already")]
    AlreadyMember { node: NodeNumber },
    /// The change is not possible for a member with this role.
    #[error("node {node} is a {}, but it must be a {}", role_name(*.role), role_name(*.expected))]
    WrongRole {
        node: NodeNumber,
        /// The node's role.
        role: MemberRole,
        /// The role that the member must have.
        expected: MemberRole,
    },
    /// The last voter cannot leave.
    #[error("node {node} is the last voter")]
    LastVoter { node: NodeNumber },
    /// Too many entries are missing from the member's log.
    #[error("node {node} lacks {lag} log entries, more than the allowed {max}")]
    Lagging {
        node: NodeNumber,
        /// The number of missing entries.
        lag: u64,
        /// The maximum number of missing entries.
        max: u64,
    },
    /// The member does not answer.
    #[error("node {node} does not answer")]
    Unreachable { node: NodeNumber },
    /// Some members prevent the cluster's level from rising.
    #[error(
        "{}; repair or upgrade these nodes, or continue without them: they then stop until they are upgraded",
        join_members(by)
    )]
    KeptBack {
        /// The members that keep the level from rising, with the reasons.
        by: Vec<KeptBack>,
    },
    /// The member's disk is nearly full, so it would accept no writes as a leader.
    #[error("node {node} has less free disk space than `storage.free_floor_mib`; free some space there first")]
    LacksSpace { node: NodeNumber },
    /// Another change of membership or leadership is in progress.
    #[error("another change is in progress")]
    InProgress,
    /// The request can never be accepted.
    #[error("{reason}")]
    Invalid {
        /// The error message, which says what is wrong and what would be right.
        reason: String,
    },
    /// No leader accepted the change in time; nothing changed.
    #[error("no leader accepted the change")]
    NoLeader {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// The change was not completed by the deadline, but may still happen.
    #[error("the change was not completed within {} ms", .deadline.as_millis())]
    TimedOut {
        /// How long the node waited for the change.
        deadline: Duration,
    },
    /// The node is stopping.
    #[error("the node is stopping")]
    Stopping,
    #[error("the change failed: {reason}")]
    Failed {
        /// The error message of Raft or of the leader.
        reason: String,
    },
}

const fn role_name(role: MemberRole) -> &'static str {
    match role {
        MemberRole::Voter => "voter",
        MemberRole::Learner => "learner",
    }
}

/// A snapshot that is being sent.
pub struct SnapshotStream {
    /// The size in bytes.
    pub len: u64,
    /// The SHA-256 of the whole file.
    pub digest: Digest,
    /// The index of the last log entry that the snapshot reflects.
    pub index: LogIndex,
    /// The content. An error ends the stream early, which the client notices by the length.
    pub stream: BoxStream<'static, io::Result<Bytes>>,
}

/// A snapshot that is sent while it is made, so its length and digest are not known yet.
pub struct LiveSnapshot {
    /// The index of the last log entry that the snapshot reflects.
    pub index: LogIndex,
    /// The content. An error ends the stream early, which the client notices by the missing digest at the end.
    pub stream: BoxStream<'static, io::Result<Bytes>>,
}

/// Why a snapshot could not be made.
#[derive(Debug, thiserror::Error)]
pub enum SnapshotError {
    /// Another snapshot is being made.
    #[error("another snapshot is being made")]
    Busy {
        /// The delay before the next attempt.
        retry_after: Duration,
    },
    /// The node is stopping.
    #[error("the node is stopping")]
    Stopping,
    /// Making the snapshot failed.
    #[error("the snapshot failed: {reason}")]
    Failed {
        /// The error message.
        reason: String,
    },
}
