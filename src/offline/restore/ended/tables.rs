//! Compares the rows of a snapshot with those of a later state.

use std::collections::BTreeMap;
use std::ops::Bound;

use aegis_ledger::{Archive, ArchiveError, Record, ScanOrder, Table, Visitor};

/// Copies of the rows of some tables.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct CopiedTables(BTreeMap<Table, BTreeMap<Vec<u8>, Vec<u8>>>);

impl CopiedTables {
    pub(super) fn insert(&mut self, table: Table, key: &[u8], value: &[u8]) {
        self.0.entry(table).or_default().insert(key.to_vec(), value.to_vec());
    }
}

impl Archive for CopiedTables {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        Ok(self.0.get(&table).and_then(|rows| rows.get(key)).cloned())
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let range = (Bound::Included(from), to.map_or(Bound::Unbounded, |to| Bound::Excluded(to.max(from))));
        let mut rows = self.0.get(&table).into_iter().flat_map(|rows| rows.range::<[u8], _>(range));
        let is_last = |(key, value): &(&Vec<u8>, &Vec<u8>)| visit(key, value).is_break();
        match order {
            ScanOrder::Ascending => rows.find(is_last),
            ScanOrder::Descending => rows.rfind(is_last),
        };
        Ok(())
    }
}

/// Reads all rows of a table as they are stored.
pub(super) fn rows(archive: &dyn Archive, table: Table) -> Result<BTreeMap<Vec<u8>, Vec<u8>>, ArchiveError> {
    let mut rows = BTreeMap::new();
    archive.scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
        rows.insert(key.to_vec(), value.to_vec());
        std::ops::ControlFlow::Continue(())
    })?;
    Ok(rows)
}

/// The two states of a row.
pub(super) struct RowPair<R> {
    pub(super) key: Vec<u8>,
    pub(super) before: Option<R>,
    pub(super) after: Option<R>,
}

/// The tables of a snapshot, and those of a later state.
#[derive(Clone, Copy)]
pub(super) struct States<'a> {
    pub(super) before: &'a dyn Archive,
    pub(super) after: &'a dyn Archive,
}

impl States<'_> {
    /// Returns the rows that differ.
    pub(super) fn changed<R: Record>(self) -> Result<Vec<RowPair<R>>, ArchiveError> {
        let (before, after) = (rows(self.before, R::TABLE)?, rows(self.after, R::TABLE)?);
        let keys = before.keys().chain(after.keys().filter(|key| !before.contains_key(*key)));
        let keys = keys.filter(|key| before.get(*key) != after.get(*key));
        let decode = |row: Option<&Vec<u8>>| row.map(|row| R::decode(row)).transpose();
        let pairs = keys.map(|key| {
            Ok(RowPair { key: key.clone(), before: decode(before.get(key))?, after: decode(after.get(key))? })
        });
        pairs.collect()
    }
}
