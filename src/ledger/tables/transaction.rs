//! The transaction in which a log entry is applied.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use crate::refusals::{Receipt, Refusal};
use crate::tables::{
    Archive, ArchiveError, Change, DeletedBallots, Departure, DepartureRecord, Record, ScanOrder, Table, Visitor, key,
};
use crate::types::{Event, LedgerTime, LogIndex, ProposalNo, SpaceId};

/// The transaction in which a log entry is applied. It reads the archive, and collects changes and events.
pub(crate) struct Transaction<'a> {
    /// The tables before this log entry, without its changes.
    pub(crate) before: &'a dyn Archive,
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
            before: archive,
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
    pub(crate) fn read<R: Record>(&self, key: R::Key<'_>) -> Result<Option<R>, ArchiveError> {
        self.read_row(&R::row_key(key))
    }

    pub(crate) fn read_row<R: Record>(&self, row_key: &[u8]) -> Result<Option<R>, ArchiveError> {
        match last_change(&self.changes, R::TABLE, row_key) {
            Some(change) => change.value.as_deref().map(R::decode).transpose(),
            None => R::read_row(self.before, row_key),
        }
    }

    /// Returns the departures in a round, sorted by id.
    pub(crate) fn departure_records(&self, no: ProposalNo, round: u32) -> Result<Vec<DepartureRecord>, ArchiveError> {
        let prefix = key::round(no, round);
        let rows = self.rows(Table::Departures, &prefix, &prefix)?;
        rows.values().map(|row| DepartureRecord::decode(row)).collect()
    }

    pub(crate) fn departures(&self, no: ProposalNo, round: u32) -> Result<Vec<Departure>, ArchiveError> {
        let records = self.departure_records(no, round)?.into_iter();
        Ok(records.map(|record| record.departure).collect())
    }

    /// Reads all rows from the key `from` on that have this prefix, including changes by the present log entry.
    pub(crate) fn rows(
        &self,
        table: Table,
        from: &[u8],
        prefix: &[u8],
    ) -> Result<BTreeMap<Vec<u8>, Vec<u8>>, ArchiveError> {
        let end = key::after_prefix(prefix);
        let mut rows = BTreeMap::new();
        self.before.scan(table, from, end.as_deref(), ScanOrder::Ascending, &mut |row_key, value| {
            rows.insert(row_key.to_vec(), value.to_vec());
            ControlFlow::Continue(())
        })?;
        for change in &self.changes {
            if change.table == table && change.key.starts_with(prefix) && *change.key >= *from {
                match &change.value {
                    Some(value) => rows.insert(change.key.clone(), value.clone()),
                    None => rows.remove(&change.key),
                };
            }
        }
        Ok(rows)
    }

    /// Returns an archive for code that also runs outside of transactions. Like [`Self::read`], it returns single
    /// records with the changes of this log entry; scans do not see these changes.
    pub(crate) fn with_changes(&self) -> impl Archive + '_ {
        ChangedArchive(self.before, &self.changes)
    }

    pub(crate) fn put<R: Record>(&mut self, key: R::Key<'_>, record: &R) {
        self.changes.push(record.put(key));
    }

    pub(crate) fn put_row<R: Record>(&mut self, row_key: Vec<u8>, record: &R) {
        self.changes.push(record.put_row(row_key));
    }

    pub(crate) fn remove<R: Record>(&mut self, key: R::Key<'_>) {
        self.delete(R::TABLE, R::row_key(key));
    }

    /// Stores a record that is not read back while the entry is applied.
    pub(crate) fn put_unread<R: Record>(&mut self, key: R::Key<'_>, record: &R) {
        self.unread.push(record.put(key));
    }

    pub(crate) fn mark(&mut self, table: Table, key: Vec<u8>) {
        self.changes.push(Change { table, key, value: Some(Vec::new()) });
    }

    pub(crate) fn delete(&mut self, table: Table, key: Vec<u8>) {
        self.changes.push(Change { table, key, value: None });
    }

    pub(crate) fn deleted_ballots(&self, no: ProposalNo) -> Result<Option<DeletedBallots>, ArchiveError> {
        self.read(no)
    }

    /// Refuses a command that needs the ballots of a decision if they were deleted.
    pub(crate) fn require_ballots(&self, no: ProposalNo) -> Result<(), CommandError> {
        match self.deleted_ballots(no)? {
            Some(deleted) => Err(Refusal::violation("retention", deleted.fault(no).into()).into()),
            None => Ok(()),
        }
    }
}

fn last_change<'a>(changes: &'a [Change], table: Table, key: &[u8]) -> Option<&'a Change> {
    changes.iter().rfind(|change| change.table == table && change.key == key)
}

/// An archive whose single rows include these changes. Its scans do not.
pub(crate) struct ChangedArchive<'a>(pub(crate) &'a dyn Archive, pub(crate) &'a [Change]);

impl Archive for ChangedArchive<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        match last_change(self.1, table, key) {
            Some(change) => Ok(change.value.clone()),
            None => self.0.get(table, key),
        }
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        self.0.scan(table, from, to, order, visit)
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
pub(crate) fn outcome_of<T>(result: Result<T, CommandError>) -> Result<Result<T, Refusal>, ArchiveError> {
    match result {
        Ok(value) => Ok(Ok(value)),
        Err(CommandError::Refused(refusal)) => Ok(Err(refusal)),
        Err(CommandError::Failed(error)) => Err(error),
    }
}
