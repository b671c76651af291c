//! The transaction in which a log entry is applied.

use crate::refusals::answer::Receipt;
use crate::refusals::refusal::Refusal;
use crate::tables::archive::{Archive, ArchiveError, Change, Table};
use crate::tables::record::Record;
use crate::types::event::Event;
use crate::types::ids::{LedgerTime, LogIndex, SpaceId};

/// The transaction in which a log entry is applied. It reads the archive, and collects changes and events.
pub(crate) struct Transaction<'a> {
    pub(crate) archive: &'a dyn Archive,
    pub(crate) index: LogIndex,
    pub(crate) time: LedgerTime,
    /// The leader's timestamp. Ledger time can be later.
    pub(crate) stamp: LedgerTime,
    pub(crate) changes: Vec<Change>,
    /// Changes that are not read back while the entry is applied. They are kept apart so that `read` has fewer to
    /// search.
    unread: Vec<Change>,
    pub(crate) events: Vec<Event>,
    /// The latest events, if they are votes that will share a row.
    pub(crate) unstored_votes: Vec<Event>,
    /// The space that the command concerns, if any.
    pub(crate) concerned_space: Option<SpaceId>,
}

impl<'a> Transaction<'a> {
    pub(crate) const fn new(archive: &'a dyn Archive, index: LogIndex, stamp: LedgerTime) -> Self {
        Self {
            archive,
            index,
            time: stamp,
            stamp,
            changes: Vec::new(),
            unread: Vec::new(),
            events: Vec::new(),
            unstored_votes: Vec::new(),
            concerned_space: None,
        }
    }

    /// A read-only transaction.
    pub(crate) const fn reading(archive: &'a dyn Archive) -> Self {
        Self::new(archive, LogIndex(0), LedgerTime(0))
    }

    /// Records that the command concerns a space. Agents of other spaces then cannot see its audit entry.
    pub(crate) fn record_space(&mut self, space: &SpaceId) {
        self.concerned_space.get_or_insert_with(|| space.clone());
    }

    /// Returns the events, and the changes to write.
    pub(crate) fn finish(mut self) -> (Vec<Event>, Vec<Change>) {
        self.changes.append(&mut self.unread);
        (self.events, self.changes)
    }

    /// Reads a record. Changes that this log entry has made so far are visible.
    pub(crate) fn read<R: Record>(&self, key: &[u8]) -> Result<Option<R>, ArchiveError> {
        let pending = self
            .changes
            .iter()
            .rev()
            .find(|change| change.table == R::TABLE && change.key == key);
        match pending {
            Some(change) => change.value.as_deref().map(R::decode).transpose(),
            None => R::read(self.archive, key),
        }
    }

    pub(crate) fn put<R: Record>(&mut self, key: Vec<u8>, record: &R) {
        self.changes.push(record.put(key));
    }

    /// Stores a record that is not read back while the entry is applied.
    pub(crate) fn keep<R: Record>(&mut self, key: Vec<u8>, record: &R) {
        self.unread.push(record.put(key));
    }

    pub(crate) fn mark(&mut self, table: Table, key: Vec<u8>) {
        self.changes.push(Change {
            table,
            key,
            value: Some(Vec::new()),
        });
    }

    pub(crate) fn delete(&mut self, table: Table, key: Vec<u8>) {
        self.changes.push(Change {
            table,
            key,
            value: None,
        });
    }
}

/// The result of a command.
pub(crate) type CommandResult = Result<Receipt, CommandError>;

/// Why a command was not carried out. `Refused` is the same on every replica; `Failed` is a failure of this node.
#[derive(Debug)]
pub(crate) enum CommandError {
    Refused(Refusal),
    Failed(ArchiveError),
}

impl From<Refusal> for CommandError {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<ArchiveError> for CommandError {
    fn from(error: ArchiveError) -> Self {
        Self::Failed(error)
    }
}

/// Separates refusals, which are regular results, from failures of the node.
pub(crate) fn outcome_of<T>(
    result: Result<T, CommandError>,
) -> Result<Result<T, Refusal>, ArchiveError> {
    match result {
        Ok(value) => Ok(Ok(value)),
        Err(CommandError::Refused(refusal)) => Ok(Err(refusal)),
        Err(CommandError::Failed(error)) => Err(error),
    }
}
