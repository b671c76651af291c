//! The index by space, with which a list of one space reads no rows of the others.
//!
//! For each row of an [indexed table](INDEXED), the index has the row's key under its space. A space's own record is
//! also under `default` if the space is public.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use crate::tables::{Archive, ArchiveError, ScanOrder, Table, Visitor, key};
use crate::types::SpaceId;

/// The tables that are read as lists, in the order of their ids. Once a level is released, its list cannot change.
pub(crate) const INDEXED: [Table; 14] = [
    Table::Agents,
    Table::Proposals,
    Table::Open,
    Table::Closings,
    Table::Events,
    Table::Delegations,
    Table::Judgements,
    Table::Spaces,
    Table::ApprovalRules,
    Table::Overrides,
    Table::Erasures,
    Table::Retention,
    Table::Invitations,
    Table::Signers,
];

/// The number of keys that a scan reads from each space at a time.
const KEYS_PER_READ: usize = 128;

/// Returns the key under which the index has a row. `None` stands for `default`.
pub(crate) fn index_key(space: Option<&SpaceId>, table: Table, row_key: &[u8]) -> Vec<u8> {
    [&key::of_space(space)[..], &[table.id()], row_key].concat()
}

/// Returns the keys of the first rows of a space in a table, at most `limit`.
pub(crate) fn first_keys(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    table: Table,
    limit: usize,
) -> Result<Vec<Vec<u8>>, ArchiveError> {
    IndexedRange::new(table, &[], None, ScanOrder::Ascending).keys(archive, space, limit)
}

/// The rows of a table whose keys are in `[from, to)`.
pub(crate) struct IndexedRange {
    table: Table,
    from: Vec<u8>,
    to: Option<Vec<u8>>,
    order: ScanOrder,
}

impl IndexedRange {
    pub(crate) fn new(table: Table, from: &[u8], to: Option<&[u8]>, order: ScanOrder) -> Self {
        Self { table, from: from.to_vec(), to: to.map(<[u8]>::to_vec), order }
    }

    /// Like [`Archive::scan`], but visits only the rows of these spaces.
    pub(crate) fn scan(
        mut self,
        archive: &dyn Archive,
        spaces: &[Option<SpaceId>],
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        loop {
            let mut keys = BTreeSet::new();
            for space in spaces {
                keys.extend(self.keys(archive, space.as_ref(), KEYS_PER_READ)?);
            }
            let mut keys = Vec::from_iter(keys);
            if self.order == ScanOrder::Descending {
                keys.reverse();
            }
            // A space may have unread keys among the later ones.
            keys.truncate(KEYS_PER_READ);
            for row_key in &keys {
                if let Some(value) = archive.get(self.table, row_key)?
                    && visit(row_key, &value).is_break()
                {
                    return Ok(());
                }
            }
            let is_full = keys.len() == KEYS_PER_READ;
            match (keys.pop().filter(|_| is_full), self.order) {
                (None, _) => return Ok(()),
                (Some(last), ScanOrder::Ascending) => self.from = [&last[..], &[0]].concat(),
                (Some(last), ScanOrder::Descending) => self.to = Some(last),
            }
        }
    }

    /// Returns the first keys of one space, at most `limit`.
    pub(crate) fn keys(
        &self,
        archive: &dyn Archive,
        space: Option<&SpaceId>,
        limit: usize,
    ) -> Result<Vec<Vec<u8>>, ArchiveError> {
        let prefix = index_key(space, self.table, &[]);
        let from = index_key(space, self.table, &self.from);
        let to = match &self.to {
            Some(to) => Some(index_key(space, self.table, to)),
            None => key::after_prefix(&prefix),
        };
        let mut keys = Vec::new();
        let mut visit = |found: &[u8], _: &[u8]| {
            keys.extend(found.strip_prefix(&*prefix).map(<[u8]>::to_vec));
            if keys.len() < limit { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        };
        archive.scan(Table::SpaceIndex, &from, to.as_deref(), self.order, &mut visit)?;
        Ok(keys)
    }
}
