//! The replicated state machine, and the contract between it and this crate.
//!
//! Entries are applied one after another, in the order of the log. The machine reads its data through an [`Archive`]
//! that already contains the changes of every earlier entry, even if they are not on disk yet. The changes of a whole
//! committed batch are written together with the applied position, in one atomic write. Only after that write do
//! submitters get their results, and [`Machine::committed`] is called.
//!
//! **Every command must be idempotent.** If the outcome of a submission is unknown, for example because the leader died
//! after it accepted the command, the command is submitted again. So the same bytes may be applied twice, at two
//! positions. The machine must recognise the second copy by an identity in the command, such as a request id or a
//! signature, and return the same answer as for the first copy.

use std::error::Error;

use aegis_ledger::{Archive, Change};
use bytes::Bytes;

/// The machine's answer to the submitter of a command. This crate does not interpret it.
pub type MachineAnswer = Bytes;

/// A position in the replicated log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The index, from 0. Indexes are never reused, but a restore from a snapshot skips some.
    pub index: u64,
    /// The term of the leader that wrote the entry.
    pub term: u64,
}

/// A committed command that is to be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedEntry {
    /// The command's position in the log.
    pub position: Position,
    /// The leader's clock when it proposed the command, in Unix milliseconds. A later entry may have an earlier time,
    /// if another node with a slower clock has become the leader.
    pub stamp_ms: u64,
    /// The bytes that were submitted.
    pub payload: Bytes,
}

/// The result of applying one command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AppliedCommand {
    /// The writes that result from the command. If a key occurs several times, the last change counts.
    pub changes: Vec<Change>,
    /// The answer to the submitter.
    pub answer: MachineAnswer,
    /// True if a caller on another node waits for the command, so the other nodes must learn at once that it is
    /// committed.
    pub urgent: bool,
    /// True if the node's [guard](crate::SnapshotGuard) must get the tables as they are after this command.
    pub compares: bool,
}

#[derive(Debug, thiserror::Error)]
pub enum MachineError {
    /// The data on disk cannot be read, or are invalid. The node must stop.
    #[error("the state machine failed")]
    Failed(#[source] Box<dyn Error + Send + Sync>),
    /// The machine is unchanged. The node leaves Raft, and keeps its tables.
    #[error("the state machine cannot read the command")]
    Unreadable,
}

impl MachineError {
    /// Wraps the cause.
    pub fn new(cause: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::Failed(cause.into())
    }
}

/// The replicated state machine. Its results may depend only on its inputs, which are the same and in the same order on
/// every node.
pub trait Machine: Send + 'static {
    /// Discards the state in memory and rebuilds it from the data on disk. Called after a start, and after a snapshot
    /// was installed.
    fn load(&mut self, archive: &dyn Archive) -> Result<(), MachineError>;

    /// Announces the commands that are applied next, so that the machine can do some of their work in parallel. Every
    /// command is announced before it is applied, some more than once. The results must not depend on which commands
    /// are announced together.
    fn prepare(&mut self, entries: &[CommittedEntry]) {
        let _ = entries;
    }

    /// Applies one committed command. If the machine's rules refuse the command, the refusal is a normal answer, not an
    /// error.
    fn apply(&mut self, archive: &dyn Archive, entry: CommittedEntry) -> Result<AppliedCommand, MachineError>;

    /// Returns the answer to a command that the machine's rules would refuse now. Returns `None` if they might accept
    /// it. Changes nothing.
    fn refusal(&self, archive: &dyn Archive, entry: &CommittedEntry) -> Result<Option<MachineAnswer>, MachineError> {
        let _ = (archive, entry);
        Ok(None)
    }

    /// Returns true if applying the command certainly takes only a few milliseconds. Such a command may be applied on
    /// the thread that also sends heartbeats.
    fn is_brief(&self, entry: &CommittedEntry) -> bool;

    /// Called when the changes of all entries up to `upto` are on disk and visible to readers. The machine can now
    /// publish events.
    fn committed(&mut self, upto: Position);

    /// Updates metrics that take too long to be computed after every batch. Called between two batches, by
    /// [`RaftNode::refresh_metrics`](crate::RaftNode::refresh_metrics).
    fn refresh_metrics(&self) {}
}

/// A command that was committed and applied, with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    /// The command's position in the log. If the command was written twice, this is one of the two
    /// positions.
    pub position: Position,
    /// The machine's answer.
    pub answer: MachineAnswer,
}
