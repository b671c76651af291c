//! Moves the reasons of old ballots to the table of texts.
//!
//! Up to level 3, reasons are stored by their digest, so voters with the same words share a row, and nobody can erase one
//! of these reasons alone. After the cluster has risen to level 4, each log entry copies some of them to rows of their
//! own. Then the old rows are deleted. No text is erased before that.

use std::ops::ControlFlow;

use crate::memory::{Ledger, MovedReasons};
use crate::tables::{ArchiveError, BallotRecord, Change, Record, ScanOrder, Table, Transaction};
use crate::texts::rows_after;

/// How many ballots a log entry checks, and how many old rows it deletes.
const ROWS_PER_ENTRY: usize = 256;

impl Ledger {
    /// Begins to move the reasons of all earlier ballots.
    pub(crate) fn begin_moving_reasons(&mut self, tx: &mut Transaction<'_>) {
        if self.core.votes > 0 {
            self.erasures.set_moved(tx, Some(MovedReasons::Copied(Vec::new())));
        }
    }

    /// Moves some reasons. Returns true if there was something to do.
    pub(crate) fn move_reasons(&mut self, tx: &mut Transaction<'_>) -> Result<bool, ArchiveError> {
        let next = match &self.erasures.moved {
            None => return Ok(false),
            Some(MovedReasons::Copied(after)) => Some(match copy_reasons(tx, after)? {
                Some(last) => MovedReasons::Copied(last),
                None => MovedReasons::Deleted(Vec::new()),
            }),
            Some(MovedReasons::Deleted(after)) => delete_old_rows(tx, after)?.map(MovedReasons::Deleted),
        };
        self.erasures.set_moved(tx, next);
        Ok(true)
    }
}

/// Copies the reasons of some ballots. Returns the key of the last ballot, or `None` if there are no more.
fn copy_reasons(tx: &mut Transaction<'_>, after: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
    // The smallest key after `after`.
    let from = if after.is_empty() { Vec::new() } else { [after, &[0]].concat() };
    let (mut reasons, mut last, mut rows) = (Vec::new(), None, 0);
    let mut fault = Ok(());
    let mut visit = |row_key: &[u8], value: &[u8]| {
        match BallotRecord::decode(value) {
            Ok(ballot) => reasons.extend(ballot.justification.map(|reason| (row_key.to_vec(), reason.digest))),
            Err(error) => fault = Err(error),
        }
        last = Some(row_key.to_vec());
        rows = usize::saturating_add(rows, 1);
        if rows < ROWS_PER_ENTRY && fault.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    };
    tx.before.scan(Table::Ballots, &from, None, ScanOrder::Ascending, &mut visit)?;
    fault?;
    for (row_key, digest) in reasons {
        if let Some(text) = tx.before.get(Table::Justifications, digest.as_bytes())? {
            tx.changes.push(Change { table: Table::Texts, key: row_key, value: Some(text) });
        }
    }
    Ok(last)
}

/// Deletes some of the rows that are sorted by digest, after the key `after`. Returns the last key, or `None` if there are
/// no more.
fn delete_old_rows(tx: &mut Transaction<'_>, after: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
    let old = rows_after(tx.before, Table::Justifications, &[], after, ROWS_PER_ENTRY)?;
    let last = old.last().cloned();
    for row_key in old {
        tx.delete(Table::Justifications, row_key);
    }
    Ok(last)
}
