//! Writes the index by space. It follows from the changes of a log entry, so no rule has to remember it.
//!
//! After a cluster has risen to level 7, each log entry also adds some of the older rows. Readers scan the tables
//! themselves until all are added.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use super::owner::{RowOwner, owner};
use crate::memory::{Ledger, SpaceRecord};
use crate::tables::{
    Archive, ArchiveError, Change, ChangedArchive, EventRecord, INDEXED, IndexProgress, Record as _, ScanOrder, Table,
    index_key,
};
use crate::types::SpaceId;

/// A log entry adds older rows until it has read this many of them, or this many bytes.
const ROWS_PER_ENTRY: usize = 1_024;
const BYTES_PER_ENTRY: usize = 1 << 20;

impl Ledger {
    /// Returns true if the next log entry will add older rows to the index.
    pub(crate) fn is_filling_index(&self) -> bool {
        self.core.level.indexes_spaces() && !self.is_index_complete
    }

    /// Adds the changes of the index to those of a log entry. `before` has the tables without the entry.
    pub(crate) fn update_index(&mut self, before: &dyn Archive, changes: &mut Vec<Change>) -> Result<(), ArchiveError> {
        let of_entry = self.index_changes(before, changes)?;
        if self.is_filling_index() {
            changes.extend(self.fill_index(before)?);
        }
        // These come last, since the entry may delete one of the older rows.
        changes.extend(of_entry);
        Ok(())
    }

    /// Returns what the index by space needs if `changes` are written to the tables `before`. [`Self::apply`] does this
    /// itself, so it is only for changes that are made without a log entry.
    /// Fails if the archive cannot be read.
    pub fn index_changes(&self, before: &dyn Archive, changes: &[Change]) -> Result<Vec<Change>, ArchiveError> {
        if !self.core.level.indexes_spaces() {
            return Ok(Vec::new());
        }
        let mut last_values = BTreeMap::new();
        for change in changes.iter().filter(|it| INDEXED.contains(&it.table)) {
            last_values.insert((change.table, &change.key), &change.value);
        }
        let (after, mut index) = (ChangedArchive(before, changes), Vec::new());
        for ((table, row_key), value) in last_values {
            if let Some(value) = value {
                index.extend(self.index_rows(&after, table, row_key, value)?);
            } else if let Some(deleted) = before.get(table, row_key)? {
                let rows = self.index_rows(&after, table, row_key, &deleted)?.into_iter();
                index.extend(rows.map(|row| Change { value: None, ..row }));
            }
        }
        Ok(index)
    }

    fn fill_index(&mut self, archive: &dyn Archive) -> Result<Vec<Change>, ArchiveError> {
        let (first, mut from) = match IndexProgress::read(archive, ())? {
            Some(IndexProgress::Before { table, key }) => (table, key),
            _ => (0, Vec::new()),
        };
        let (mut rows, mut bytes, mut progress) = (Vec::new(), 0_usize, IndexProgress::Complete);
        for table in INDEXED.into_iter().filter(|table| table.id() >= first) {
            let mut visit = |row_key: &[u8], value: &[u8]| {
                let key = row_key.to_vec();
                if rows.len() >= ROWS_PER_ENTRY || bytes >= BYTES_PER_ENTRY {
                    let table = table.id();
                    progress = IndexProgress::Before { table, key };
                    return ControlFlow::Break(());
                }
                bytes = bytes.saturating_add(value.len());
                rows.push((table, key, value.to_vec()));
                ControlFlow::Continue(())
            };
            let from = std::mem::take(&mut from);
            archive.scan(table, &from, None, ScanOrder::Ascending, &mut visit)?;
            if progress != IndexProgress::Complete {
                break;
            }
        }
        self.is_index_complete = progress == IndexProgress::Complete;
        let mut changes = vec![progress.put(())];
        for (table, row_key, value) in rows {
            changes.extend(self.index_rows(archive, table, &row_key, &value)?);
        }
        Ok(changes)
    }

    fn index_rows(
        &self,
        archive: &dyn Archive,
        table: Table,
        row_key: &[u8],
        value: &[u8],
    ) -> Result<Vec<Change>, ArchiveError> {
        let row = |space: Option<SpaceId>| Change {
            table: Table::SpaceIndex,
            key: index_key(space.as_ref(), table, row_key),
            value: Some(Vec::new()),
        };
        if table == Table::Spaces {
            let space = SpaceRecord::decode(value)?;
            let public = space.is_public.then(|| row(None));
            return Ok(public.into_iter().chain([row(Some(space.id))]).collect());
        }
        if self.spaces.is_empty() {
            return Ok(vec![row(None)]);
        }
        // The votes of several spaces can share a row.
        let mut owners = if table == Table::Events {
            let events = EventRecord::decode(value)?.into_events().into_iter();
            events.map(|event| RowOwner::of_event(archive, &event.kind)).collect::<Result<_, _>>()?
        } else {
            vec![owner(table, row_key, value)?]
        };
        owners.dedup();
        let mut spaces = BTreeSet::new();
        for owner in owners {
            spaces.insert(owner.space(archive)?.map(|space| space.id));
        }
        Ok(spaces.into_iter().map(row).collect())
    }
}
