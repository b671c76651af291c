//! The first version of every message.

use serde::{Deserialize, Serialize};

use super::{Blob, bounds};

/// A position in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct WireLogId {
    #[serde(deserialize_with = "bounds::term")]
    pub(crate) term: u64,
    #[serde(deserialize_with = "bounds::index")]
    pub(crate) index: u64,
}

/// A node's vote in a term: the candidate for which it voted, and whether a majority has elected this candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct WireVote {
    #[serde(deserialize_with = "bounds::term")]
    pub(crate) term: u64,
    pub(crate) node: u64,
    pub(crate) committed: bool,
}

/// A log entry. Its index is not sent, because it follows from the entry's position in the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct WireEntry<'a> {
    #[serde(deserialize_with = "bounds::term")]
    pub(crate) term: u64,
    #[serde(borrow)]
    pub(crate) record: Blob<'a>,
}

/// Entries that follow `previous` in the log. A heartbeat has none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Append<'a> {
    V1 {
        leader: WireVote,
        previous: Option<WireLogId>,
        committed: Option<WireLogId>,
        #[serde(borrow)]
        entries: Vec<WireEntry<'a>>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AppendAnswer {
    V1 {
        result: AppendResult,
        /// The follower's clock, in milliseconds since the epoch.
        clock_ms: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AppendResult {
    /// The follower's log matches the leader's log up to this position, and is on disk up to there.
    Matches(Option<WireLogId>),
    /// The follower has no entry at this position, or an entry of another term, so it cannot append the new entries.
    Conflicts(WireLogId),
    /// The follower has voted for a leader with a newer term.
    Outvoted(WireVote),
    /// The timestamp of an entry is too far ahead of the follower's clock.
    Ahead { stamp_ms: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ElectionRequest {
    V1 {
        vote: WireVote,
        last: Option<WireLogId>,
        /// True if the current leader asked for this election, or if a majority found it down. The leader's lease then
        /// does not prevent other nodes from voting for the candidate. In a pre-vote, it asks whether the leader is
        /// down.
        transfer: bool,
    },
}

/// The answer to a request for a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum VoteAnswer {
    V1 { vote: WireVote, granted: bool, last: Option<WireLogId> },
}

/// A leader's request that `to` becomes the next leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Transfer {
    V1 {
        leader: WireVote,
        #[serde(deserialize_with = "bounds::node")]
        to: u64,
        last: Option<WireLogId>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum TransferAnswer {
    V1(TransferResult),
}

/// Whether the successor will start an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum TransferResult {
    Accepted,
    Outvoted { actual: WireVote },
    Behind { actual: Option<WireLogId> },
}

/// Commands that a node forwards to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Forward<'a> {
    V1 {
        #[serde(borrow)]
        payloads: Vec<Blob<'a>>,
    },
    /// Each command comes with its caller's credential, which may be empty.
    V2 {
        #[serde(borrow)]
        commands: Vec<(Blob<'a>, Blob<'a>)>,
    },
}

/// The outcomes of the commands, in order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ForwardAnswer<'a> {
    V1 {
        #[serde(borrow)]
        outcomes: Vec<WireOutcome<'a>>,
    },
}

/// The outcome of one command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum WireOutcome<'a> {
    /// The command is committed and applied.
    Applied {
        at: WireLogId,
        #[serde(borrow)]
        answer: Blob<'a>,
    },
    /// The command was not written.
    NotWritten,
    /// The command may have been written, or may still be written later.
    Unknown,
    /// The leader declined the command, and did not write it.
    Declined(WireDecline),
}

/// Why a leader declined a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum WireDecline {
    /// The leader has too many commands in progress.
    Busy,
    /// The leader's disk is nearly full.
    LowSpace { free_bytes: u64, floor_bytes: u64 },
    /// The leader cannot read the command.
    Unreadable,
    /// Known from level 8 on.
    Unauthorized,
}

/// Asks the leader for the index that a linearizable read must wait for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Barrier {
    V1,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum BarrierAnswer {
    V1 {
        /// The index that the reader must have applied, or `None` if this node does not lead or
        /// cannot reach a majority.
        index: Option<u64>,
    },
}

/// Asks for the time on another node's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AskClock {
    V1,
}

/// The answer to [`AskClock`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ClockAnswer {
    V1 {
        /// Milliseconds since the Unix epoch.
        clock_ms: u64,
    },
}

/// Asks another node to answer once it has applied this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AwaitApplied {
    V1 { index: u64 },
}

/// Asks a follower which voters it can call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AskReach {
    V1,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReachAnswer {
    V1 {
        /// The voters that answer the follower, including itself. `None` if it has not lost its leader.
        answering: Option<Vec<u64>>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Inquiry {
    V1(Question),
}

/// The end of a follower's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HistoryEnd {
    /// The leader that is asked.
    pub(crate) leader: WireVote,
    /// The index of the last committed entry.
    #[serde(deserialize_with = "bounds::index")]
    pub(crate) index: u64,
    /// The digest of that entry, unless it is purged.
    pub(crate) digest: Option<[u8; 32]>,
    /// The number and the hash of the last audit entry.
    pub(crate) anchor: Option<(u64, [u8; 32])>,
}

/// The first message of a leader in a stream that begins with a proof.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum StreamOpening {
    V1 { leader: WireVote },
}

/// The follower's answer to a [`StreamOpening`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum HistoryQuestion {
    V1(Option<HistoryEnd>),
}

/// The leader's answer to a [`HistoryQuestion`]. The appends follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum HistoryProof {
    V1 {
        continues: bool,
        /// The entry before those of the first append, unless it is purged.
        previous: Option<HashedEntry>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HashedEntry {
    pub(crate) id: WireLogId,
    pub(crate) digest: [u8; 32],
}

/// Gives a member a milestone to keep. Without one, it asks for the last one back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MilestoneRequest {
    V1(Option<Milestone>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MilestoneAnswer {
    V1(Option<Milestone>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Milestone {
    pub(crate) progress: Progress,
    /// A MAC, whose key only the node has.
    pub(crate) code: [u8; 32],
}

/// The position of a node: its number of synced writes, its term, and the end of its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Progress {
    /// It changes with each start. Only a milestone from before the start can show a loss.
    pub(crate) run: u64,
    /// It grows with each write that is synced.
    pub(crate) counter: u64,
    pub(crate) term: u64,
    pub(crate) last: Option<WireLogId>,
    /// The public key of the node's seat.
    pub(crate) seat: Option<[u8; 32]>,
}

/// A question about a leader's claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Question {
    /// Asks whether the member knows this node as a voter.
    IsVoter(u64),
    /// Asks whether the member's log has this entry, or was purged beyond it.
    HasEntry(WireLogId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum InquiryAnswer {
    V1 { is_so: bool },
}

/// One step of a snapshot transfer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Snapshot<'a> {
    V1 {
        leader: WireVote,
        last: WireLogId,
        digest: [u8; 32],
        #[serde(borrow)]
        step: SnapshotStep<'a>,
    },
}

/// The steps of a snapshot transfer, in their order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SnapshotStep<'a> {
    /// Announces a file of `bytes` bytes.
    Offer { bytes: u64 },
    /// Sends a part of the file, which begins at `offset`.
    Chunk {
        offset: u64,
        #[serde(borrow)]
        data: Blob<'a>,
    },
    /// Asks the follower to verify and install the complete file.
    Install,
}

/// The answer to a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SnapshotAnswer {
    V1(SnapshotResult),
}

/// How a snapshot transfer continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SnapshotResult {
    /// The follower needs the bytes of the file from this offset on.
    SendFrom { offset: u64 },
    /// The follower's state already contains the snapshot. `vote` is the follower's vote.
    Done { vote: WireVote },
    /// The follower has voted for a leader with a newer term.
    Outvoted { vote: WireVote },
    /// The follower is still checking or installing the file. The leader repeats the step.
    Installing,
    /// The follower's guard has refused the file. The leader sends a newer one.
    Refused,
}
