//! The applied position, and the batch that writes it together with changes of the tables.

use std::time::Instant;

use aegis_ledger::{Change, Table};
use rocksdb::{WriteBatch, WriteOptions};

use crate::applied::Applied;
use crate::codec::{self, key};
use crate::fatal::Stopped;
use crate::generation::Generation;
use crate::options::AppliedReport;
use crate::schema::{Family, with_key};

/// The longest key of a record, in bytes.
pub(crate) const KEY_BYTES_MAX: usize = 4 << 10;

/// The longest value of a record, in bytes.
pub(crate) const VALUE_BYTES_MAX: usize = 16 << 20;

/// Why changes were not written. Each of these errors stops the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommitError {
    #[error(
        "a record of the table {table:?} has a key of {key_bytes} and a value of \
         {value_bytes} bytes; at most {KEY_BYTES_MAX} and {VALUE_BYTES_MAX} are allowed"
    )]
    TooLarge { table: Table, key_bytes: usize, value_bytes: usize },
    /// The store no longer writes.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// A batch with the changes of applied entries, and the applied position.
pub(crate) struct StateBatch {
    batch: WriteBatch,
    changes: usize,
}

impl StateBatch {
    pub(crate) fn new<'c>(
        generation: &Generation,
        changes: impl IntoIterator<Item = &'c Change>,
        applied: &Applied,
    ) -> Result<Self, CommitError> {
        let columns = generation.columns();
        let mut batch = WriteBatch::default();
        let mut count = 0;
        for change in changes {
            check_size(change)?;
            generation.announce(change);
            if change.value.is_some() && change.table.level().allows_zstd() {
                generation.use_zstd();
                generation.database().zstd_mark.set();
            }
            let column = columns.get(Family::of(change.table));
            with_key(change.table, &change.key, |key| match &change.value {
                Some(value) => batch.put_cf(column, key, value),
                None => batch.delete_cf(column, key),
            });
            count += 1;
        }
        batch.put_cf(columns.get(Family::Ledger), key::APPLIED, codec::encode_applied(applied.index, &applied.bytes));
        Ok(Self { batch, changes: count })
    }

    /// Returns the RocksDB batch, so the caller can add other writes to it.
    pub(crate) fn into_batch(self) -> WriteBatch {
        self.batch
    }

    /// Writes the batch without a sync.
    pub(crate) fn write(self, generation: &Generation) -> Result<AppliedReport, rocksdb::Error> {
        let bytes = self.batch.size_in_bytes();
        let start = Instant::now();
        generation.database().write(&self.batch, WriteOptions::new())?;
        generation.versions().finish_write();
        Ok(AppliedReport { duration: start.elapsed(), changes: self.changes, bytes })
    }
}

fn check_size(change: &Change) -> Result<(), CommitError> {
    let key_bytes = change.key.len();
    let value_bytes = change.value.as_ref().map_or(0, Vec::len);
    if key_bytes > KEY_BYTES_MAX || value_bytes > VALUE_BYTES_MAX {
        return Err(CommitError::TooLarge { table: change.table, key_bytes, value_bytes });
    }
    Ok(())
}
