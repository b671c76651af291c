//! The interface between the ledger and the disk.
//!
//! The ledger never writes. [`Ledger::apply`](crate::Ledger::apply) reads history through an [`Archive`] and returns
//! [`Change`]s. The caller writes them in one atomic batch, together with the applied log index. The archive of the
//! next `apply` must already contain these changes, even if they are not on disk yet.

use std::ops::ControlFlow;

use crate::tables::Table;
use crate::types::CodecError;

/// A write that the caller of the ledger must make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub table: Table,
    /// The key. Tables are sorted by its bytes.
    pub key: Vec<u8>,
    /// The encoded record, or `None` to delete the key.
    pub value: Option<Vec<u8>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScanOrder {
    Ascending,
    Descending,
}

/// The archive could not be read, because of a disk failure or a record that cannot be decoded. The command that is
/// being applied is not the cause, so the node must stop instead of refusing the command.
#[derive(Debug, thiserror::Error)]
#[error("cannot read the archive: {reason}")]
pub struct ArchiveError {
    /// The error of the storage engine or decoder.
    pub reason: String,
}

impl From<CodecError> for ArchiveError {
    fn from(error: CodecError) -> Self {
        Self { reason: error.to_string() }
    }
}

/// Called with the key and value of each row of a scan. Returns whether to continue.
pub type Visitor<'a> = &'a mut (dyn FnMut(&[u8], &[u8]) -> ControlFlow<()> + 'a);

/// A consistent, read-only view of the tables.
pub trait Archive: Send + Sync {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError>;

    /// Visits the keys in `[from, to)` in the given order, until the visitor breaks. `None` for `to` means the end of
    /// the table.
    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError>;

    /// Two views with the same version of a group have the same rows in it. `None` means that the version is unknown.
    /// Versions differ between nodes, so no rule may depend on them.
    fn version(&self, _: RowGroup) -> Option<RowVersion> {
        None
    }
}

/// The rows of a table whose keys begin with the same eight bytes, such as those of one proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RowGroup {
    pub table: Table,
    /// `None` stands for all rows.
    pub prefix: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowVersion {
    /// Changes when a snapshot replaces all tables.
    pub generation: u64,
    pub write: u64,
}

impl RowGroup {
    pub fn of_key(table: Table, key: &[u8]) -> Self {
        let bytes = std::array::from_fn(|at| key.get(at).copied().unwrap_or(0));
        Self { table, prefix: Some(u64::from_be_bytes(bytes)) }
    }

    /// Returns a group with all keys in `[from, to)`.
    pub fn of_range(table: Table, from: &[u8], to: Option<&[u8]>) -> Self {
        let start = from.first_chunk::<8>();
        let end = start.and_then(|start| after_prefix(start));
        let is_within = to.zip(end).is_some_and(|(to, end)| *to <= *end);
        Self { table, prefix: start.filter(|_| is_within).map(|start| u64::from_be_bytes(*start)) }
    }
}

/// Returns the smallest key after all keys with this prefix, or `None` if there is none.
pub fn after_prefix(prefix: &[u8]) -> Option<Vec<u8>> {
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if let Some(next) = last.checked_add(1) {
            end.push(next);
            return Some(end);
        }
    }
    None
}

pub(crate) fn last_number(row_key: &[u8], what: &str) -> Result<u64, ArchiveError> {
    let bytes = row_key.last_chunk::<8>();
    bytes
        .map(|bytes| u64::from_be_bytes(*bytes))
        .ok_or_else(|| ArchiveError { reason: format!("a {what} key of {} bytes is too short", row_key.len()) })
}
