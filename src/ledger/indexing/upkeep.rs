//! Writes the indexes. They follow from the changes of a log entry, so no rule has to remember them.
//!
//! After a cluster has risen to the level of an index, each log entry also adds some of the older rows. Readers scan the
//! tables themselves until all are added.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use super::owner::{RowOwner, owner};
use super::proposals::ProposalIndexer;
use crate::memory::{Ledger, SpaceRecord};
use crate::tables::{
    Archive, ArchiveError, Change, ChangedArchive, EventRecord, INDEXED, Index, IndexProgress, Record as _, ScanOrder,
    Table, index_key,
};
use crate::types::SpaceId;

/// A log entry adds older rows to an index until it has read this many of them, or this many bytes.
const ROWS_PER_ENTRY: usize = 1_024;
const BYTES_PER_ENTRY: usize = 1 << 20;

/// A table, a key and a value.
type OlderRow = (Table, Vec<u8>, Vec<u8>);

impl Ledger {
    fn incomplete_indexes(&self) -> impl Iterator<Item = Index> {
        Index::ALL
            .into_iter()
            .filter(|index| index.exists_at(self.core.level) && !self.complete_indexes.contains(index))
    }

    /// Returns true if the next log entry will add older rows to an index.
    pub(crate) fn is_filling_index(&self) -> bool {
        self.incomplete_indexes().next().is_some()
    }

    pub(crate) fn has_index_by_space(&self) -> bool {
        self.complete_indexes.contains(&Index::Spaces)
    }

    /// Adds the changes of the indexes to those of a log entry. `before` has the tables without the entry.
    pub(crate) fn update_index(&mut self, before: &dyn Archive, changes: &mut Vec<Change>) -> Result<(), ArchiveError> {
        let (mut filled, mut proposals) = (Vec::new(), ProposalIndexer::new(before));
        for index in Vec::from_iter(self.incomplete_indexes()) {
            let (rows, progress) = older_rows(before, index)?;
            self.complete_indexes.extend((progress == IndexProgress::Complete).then_some(index));
            filled.push(progress.put(index));
            for (table, row_key, value) in rows {
                match index {
                    Index::Spaces => filled.extend(self.index_rows(before, table, &row_key, &value)?),
                    Index::Proposals if table == Table::Proposals => {
                        proposals.replace_proposal(before, None, Some(&value))?;
                    }
                    Index::Proposals if changes.iter().any(|it| it.table == table && it.key == row_key) => {}
                    Index::Proposals => proposals.add_events(&row_key, &value)?,
                }
            }
        }
        // These come last, since the entry may change one of the older rows.
        let of_entry = self.changes_of_indexes(before, changes, proposals)?;
        changes.extend(filled.into_iter().chain(of_entry));
        Ok(())
    }

    /// Returns what the indexes need if `changes` are written to the tables `before`. [`Self::apply`] does this
    /// itself, so it is only for changes that are made without a log entry.
    /// Fails if the archive cannot be read.
    pub fn index_changes(&self, before: &dyn Archive, changes: &[Change]) -> Result<Vec<Change>, ArchiveError> {
        self.changes_of_indexes(before, changes, ProposalIndexer::new(before))
    }

    fn changes_of_indexes(
        &self,
        before: &dyn Archive,
        changes: &[Change],
        mut proposals: ProposalIndexer<'_>,
    ) -> Result<Vec<Change>, ArchiveError> {
        if !self.core.level.indexes_spaces() {
            return Ok(Vec::new());
        }
        let mut last_values = BTreeMap::new();
        for change in changes.iter().filter(|it| INDEXED.contains(&it.table)) {
            last_values.insert((change.table, &change.key), change.value.as_deref());
        }
        let (after, mut index) = (ChangedArchive(before, changes), Vec::new());
        let has_proposals = self.core.level.indexes_proposals();
        for ((table, row_key), value) in last_values {
            if has_proposals && table == Table::Proposals {
                let old = before.get(table, row_key)?;
                proposals.replace_proposal(&after, old.as_deref(), value)?;
                if old.is_some() && value.is_some() {
                    // A proposal stays in its space.
                    continue;
                }
            }
            if let Some(value) = value {
                index.extend(self.index_rows(&after, table, row_key, value)?);
                if has_proposals && table == Table::Events {
                    proposals.add_events(row_key, value)?;
                }
            } else if let Some(deleted) = before.get(table, row_key)? {
                let rows = self.index_rows(&after, table, row_key, &deleted)?.into_iter();
                index.extend(rows.map(|row| Change { value: None, ..row }));
            }
        }
        index.extend(proposals.into_changes());
        Ok(index)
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

/// Returns the next rows that an index may lack, and its progress with them.
fn older_rows(archive: &dyn Archive, index: Index) -> Result<(Vec<OlderRow>, IndexProgress), ArchiveError> {
    let (first, mut from) = match IndexProgress::read(archive, index)? {
        Some(IndexProgress::Before { table, key }) => (table, key),
        _ => (0, Vec::new()),
    };
    let (mut rows, mut bytes, mut progress) = (Vec::new(), 0_usize, IndexProgress::Complete);
    for table in index.sources().iter().copied().filter(|table| table.id() >= first) {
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
    Ok((rows, progress))
}
