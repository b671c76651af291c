//! Lists that are read in pages.

use std::ops::ControlFlow;

use crate::tables::proposal_index::{self, IndexCondition};
use crate::tables::{Archive, ArchiveError, ScanOrder, Table, key, last_number};
use crate::types::ProposalNo;

/// The maximum number of rows that a page reads once it has found an item.
pub const ROWS_SCANNED_MAX: usize = 10_000;
/// The maximum number of rows that a page reads to find its first item.
pub const ROWS_SEARCHED_MAX: usize = 200_000;

/// A page of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page<T, C> {
    pub items: Vec<T>,
    /// The position after which the next page begins. `None` if the list has ended.
    pub next: Option<C>,
}

/// The rows of a table between two keys, in ascending or descending order.
pub(super) struct Rows {
    table: Table,
    from: Vec<u8>,
    to: Option<Vec<u8>>,
    order: ScanOrder,
    /// If there are any, only the proposals that meet them are read.
    conditions: Vec<IndexCondition>,
}

impl Rows {
    /// The rows whose keys begin with `prefix`, after the key `after`.
    pub(super) fn under(table: Table, prefix: &[u8], after: Option<&[u8]>) -> Self {
        Self {
            table,
            from: after.map_or_else(|| prefix.to_vec(), |key| [key, &[0]].concat()),
            to: key::after_prefix(prefix),
            order: ScanOrder::Ascending,
            conditions: Vec::new(),
        }
    }

    /// The rows from the key `from` on.
    pub(super) const fn since(table: Table, from: Vec<u8>) -> Self {
        Self { table, from, to: None, order: ScanOrder::Ascending, conditions: Vec::new() }
    }

    /// The rows before the key `to`, in descending order.
    pub(super) const fn before(table: Table, to: Option<Vec<u8>>) -> Self {
        Self { table, from: Vec::new(), to, order: ScanOrder::Descending, conditions: Vec::new() }
    }

    /// The proposals before `before` that meet all conditions, in descending order. The index must be complete.
    pub(super) fn of_proposals(conditions: Vec<IndexCondition>, before: Option<ProposalNo>) -> Self {
        Self { conditions, ..Self::before(Table::Proposals, before.map(key::proposal)) }
    }

    /// Reads rows until the page is full or [`ROWS_SCANNED_MAX`] rows were read. As long as the page is empty, it
    /// continues up to [`ROWS_SEARCHED_MAX`] rows. `read` returns the position of a row and its item, or no item if the
    /// row is filtered out.
    pub(super) fn page<T, C>(
        &self,
        archive: &dyn Archive,
        limit: usize,
        read: impl Fn(&[u8], &[u8]) -> Result<(C, Option<T>), ArchiveError>,
    ) -> Result<Page<T, C>, ArchiveError> {
        let mut items = Vec::new();
        let (mut scanned, mut last, mut more, mut fault) = (0_usize, None, false, None);
        let mut row = |key: &[u8], value: &[u8]| {
            let scanned_max = if items.is_empty() { ROWS_SEARCHED_MAX } else { ROWS_SCANNED_MAX };
            if items.len() >= limit || scanned >= scanned_max {
                more = true;
                return ControlFlow::Break(());
            }
            scanned = scanned.saturating_add(1);
            match read(key, value) {
                Ok((position, item)) => {
                    last = Some(position);
                    items.extend(item);
                    ControlFlow::Continue(())
                }
                Err(error) => {
                    fault = Some(error);
                    ControlFlow::Break(())
                }
            }
        };
        let to = self.to.as_deref();
        if self.conditions.is_empty() {
            archive.scan(self.table, &self.from, to, self.order, &mut row)?;
        } else {
            let before = to.map_or(Ok(u64::MAX), |to| last_number(to, "proposal"))?;
            proposal_index::scan(archive, &self.conditions, ProposalNo(before), &mut row)?;
        }
        match fault {
            Some(error) => Err(error),
            None => Ok(Page { items, next: last.filter(|_| more) }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A table with this many rows, whose keys are their numbers.
    struct NumberedRows(u64);

    impl Archive for NumberedRows {
        fn get(&self, _: Table, _: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
            Ok(None)
        }

        fn scan(
            &self,
            _: Table,
            from: &[u8],
            _: Option<&[u8]>,
            _: ScanOrder,
            visit: crate::tables::archive::Visitor<'_>,
        ) -> Result<(), ArchiveError> {
            let mut keys = (0..self.0).map(key::number).filter(|key| **key >= *from);
            let _ = keys.try_for_each(|key| visit(&key, &[]));
            Ok(())
        }
    }

    /// Returns a page of a table with `rows` rows. Its items are the numbers for which `is_item` returns true.
    fn page(rows: usize, is_item: impl Fn(usize) -> bool) -> (Vec<usize>, Option<usize>) {
        let table = NumberedRows(u64::try_from(rows).unwrap());
        let read = |key: &[u8], _: &[u8]| {
            let number = u64::from_be_bytes(key.try_into().unwrap());
            let number = usize::try_from(number).unwrap();
            Ok((number, Some(number).filter(|number| is_item(*number))))
        };
        let page = Rows::under(Table::Open, &[], None).page(&table, 10, read);
        let page = page.unwrap();
        (page.items, page.next)
    }

    #[test]
    fn a_page_is_empty_only_after_a_long_search() {
        let late = 5 * ROWS_SCANNED_MAX;
        assert_eq!(page(late + 1, |number| number == late), (vec![late], None));
        let (items, next) = page(2 * late, |number| number == late);
        assert_eq!((items, next), (vec![late], Some(late)));
        let (items, next) = page(late, |number| number == 7);
        assert_eq!((items, next), (vec![7], Some(ROWS_SCANNED_MAX - 1)));
        let (items, next) = page(2 * ROWS_SEARCHED_MAX, |_| false);
        assert_eq!((items, next), (vec![], Some(ROWS_SEARCHED_MAX - 1)));
        assert_eq!(page(late, |_| false), (vec![], None));
    }
}
