//! The protocol between Raft nodes: the methods and the versioned messages.
//!
//! Every message is an enum with one variant for each version, encoded with postcard. `latest` re-exports the versions
//! that this node sends. New variants are added at the end, and existing ones never change. The tests check the exact
//! bytes. Messages with trailing bytes are refused. Payloads are not copied, but share the memory of the frame in which
//! they arrived.

mod blob;
mod bounds;
mod convert;
mod v1;

use aegis_peers::{Lane, Methods, NodeId, PeerMethod, PeerRefusal, RefusalCode};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::record::DecodeError;
use crate::types::RaftVote;

pub(crate) use self::blob::Blob;
pub(crate) use self::bounds::{SPARE_TERMS, term_max};
pub(crate) use self::convert::{append_to_core, append_to_wire};
pub(crate) use self::latest::*;

/// The messages in the version that this node sends.
pub(crate) mod latest {
    pub(crate) use super::v1::{
        AppendAnswer, AppendResult, AskClock, AskReach, AwaitApplied, Barrier, BarrierAnswer, ClockAnswer,
        ElectionRequest, Forward, ForwardAnswer, HashedEntry, HistoryEnd, HistoryProof, HistoryQuestion, Inquiry,
        InquiryAnswer, Milestone, MilestoneAnswer, MilestoneRequest, Progress, Question, ReachAnswer, Snapshot,
        SnapshotAnswer, SnapshotResult, SnapshotStep, StreamOpening, Transfer, TransferAnswer, TransferResult,
        VoteAnswer, WireLogId, WireOutcome,
    };
}

/// The largest payload of one command.
pub const COMMAND_BYTES_MAX: usize = 2 << 20;

/// The maximum number of payload bytes in an append or a forwarded batch. Only a single larger entry may exceed it.
pub(crate) const BATCH_BYTES_MAX: usize = 1 << 20;

/// The size of one piece of a snapshot.
pub(crate) const CHUNK_BYTES: usize = 1 << 20;

/// The maximum size of the parts of a message that are not payloads: numbers, lengths and a membership.
const OVERHEAD_BYTES: usize = 256 << 10;

const LARGE: usize = COMMAND_BYTES_MAX + BATCH_BYTES_MAX + OVERHEAD_BYTES;
const SMALL: usize = 64 << 10;

/// A single append: a heartbeat, or entries that are sent outside a stream.
pub(crate) const APPEND: PeerMethod = PeerMethod::call("/raft/append", Lane::Control, LARGE, SMALL);
/// A stream of appends that begins with a proof of the leader's history. The answers arrive in the order of the requests.
pub(crate) const CONTINUE: PeerMethod = PeerMethod::stream("/raft/continue", Lane::Control, LARGE, SMALL);
/// A candidate asks for a vote.
pub(crate) const VOTE: PeerMethod = PeerMethod::call("/raft/vote", Lane::Control, SMALL, SMALL);
/// A node asks whether it would get a vote, before it starts an election.
pub(crate) const PRE_VOTE: PeerMethod = PeerMethod::call("/raft/pre-vote", Lane::Control, SMALL, SMALL);
/// A leader asks its successor to take over.
pub(crate) const TRANSFER: PeerMethod = PeerMethod::call("/raft/transfer", Lane::Control, SMALL, SMALL);
/// A node forwards submitted commands to the leader.
pub(crate) const FORWARD: PeerMethod = PeerMethod::call("/raft/forward", Lane::Control, LARGE, LARGE);
/// A node asks the leader for the index for which a linearizable read must wait.
pub(crate) const BARRIER: PeerMethod = PeerMethod::call("/raft/barrier", Lane::Control, SMALL, SMALL);
/// A leader waits until another node has applied an index. The answer is empty.
pub(crate) const APPLIED: PeerMethod = PeerMethod::call("/raft/applied", Lane::Control, SMALL, SMALL);
/// A node asks for another node's time.
pub(crate) const CLOCK: PeerMethod = PeerMethod::call("/raft/clock", Lane::Control, SMALL, SMALL);
/// A leader that nobody calls asks a voter whom it reaches.
pub(crate) const REACH: PeerMethod = PeerMethod::call("/raft/reach", Lane::Control, SMALL, SMALL);
/// A node asks another member before it believes a leader.
pub(crate) const INQUIRY: PeerMethod = PeerMethod::call("/raft/inquiry", Lane::Control, SMALL, SMALL);
/// A node gives a member a milestone, or asks for it back.
pub(crate) const MILESTONE: PeerMethod = PeerMethod::call("/raft/milestone", Lane::Control, SMALL, SMALL);
/// A leader offers, sends and completes a snapshot.
pub(crate) const SNAPSHOT: PeerMethod =
    PeerMethod::call("/raft/snapshot", Lane::Bulk, CHUNK_BYTES + OVERHEAD_BYTES, SMALL);

pub const METHODS: [PeerMethod; 13] =
    [APPEND, CONTINUE, VOTE, PRE_VOTE, TRANSFER, FORWARD, BARRIER, APPLIED, CLOCK, REACH, INQUIRY, MILESTONE, SNAPSHOT];

/// Returns all methods that a node serves to its peers.
pub fn methods() -> Methods {
    Methods::new(METHODS).expect("the paths of the methods differ")
}

/// Why a message cannot be decoded.
#[derive(Debug, thiserror::Error)]
pub(crate) enum WireError {
    #[error("cannot decode the message")]
    Undecodable(#[source] DecodeError),
    #[error("{count} unexpected bytes follow the message")]
    Trailing { count: usize },
    #[error("the record of entry {index} is invalid")]
    Record { index: u64, source: crate::record::EntryRecordError },
}

impl WireError {
    /// Converts the error to the refusal for the sender.
    pub(crate) fn to_refusal(&self) -> PeerRefusal {
        PeerRefusal::new(RefusalCode::Malformed, self)
    }
}

/// Encodes a small message.
pub(crate) fn encode<T: Serialize>(message: &T) -> Bytes {
    encode_sized(message, 0)
}

/// Encodes a message in one allocation. `payloads` is the number of its payloads, and
/// `payload_bytes` their total size.
pub(crate) fn encode_large<T: Serialize>(message: &T, payloads: usize, payload_bytes: usize) -> Bytes {
    encode_sized(message, SMALL_PARTS_BYTES + payloads * PIECE_BYTES + payload_bytes)
}

fn encode_sized<T: Serialize>(message: &T, capacity: usize) -> Bytes {
    postcard::serialize_with_flavor(message, Vec::with_capacity(capacity))
        .expect("messages are plain data, which always encodes")
        .into()
}

/// The maximum size of the positions and votes in a large message.
const SMALL_PARTS_BYTES: usize = 96;
/// The maximum size of the length and the position that belong to each payload.
const PIECE_BYTES: usize = 24;

/// Decodes a message that borrows from `bytes`.
pub(crate) fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, WireError> {
    match postcard::take_from_bytes(bytes) {
        Ok((message, [])) => Ok(message),
        Ok((_, rest)) => Err(WireError::Trailing { count: rest.len() }),
        Err(error) => Err(WireError::Undecodable(error)),
    }
}

/// Fails unless a message names its sender as leader or candidate. Validators complain about the leader that a message
/// names, but this node stops following the sender. So both must be the same node.
pub(crate) fn check_sender(from: NodeId, vote: &RaftVote) -> Result<(), PeerRefusal> {
    let named = vote.leader_id.voted_for;
    if named == from.get() {
        return Ok(());
    }
    let text = format_args!("node {from} sent a message in the name of node {named}");
    Err(PeerRefusal::new(RefusalCode::Malformed, text))
}

/// Decodes the bytes as each kind of message.
#[cfg(fuzzing)]
pub fn decode_any(frame: &Bytes) {
    macro_rules! each {
        ($($message:ty),*) => { $(drop(decode::<$message>(frame));)* };
    }
    drop(append_to_core(frame));
    each!(
        AppendAnswer,
        AskClock,
        AskReach,
        AwaitApplied,
        Barrier,
        BarrierAnswer,
        ClockAnswer,
        ElectionRequest,
        Forward<'_>
    );
    each!(ForwardAnswer<'_>, HistoryProof, HistoryQuestion, Inquiry, InquiryAnswer, MilestoneAnswer, MilestoneRequest);
    each!(ReachAnswer, Snapshot<'_>, SnapshotAnswer, StreamOpening, Transfer, TransferAnswer, VoteAnswer);
}

#[cfg(test)]
mod tests;
