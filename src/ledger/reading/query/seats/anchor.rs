//! Checks whether tables, or a certificate, have the same history as this node.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::reading::query::core;
use crate::tables::{Archive, ArchiveError, ClosingRecord, Record, Statement, Table, key};
use crate::types::AuditEntry;

/// The end of an audit log. Its hash covers every earlier entry, so tables continue this log if they have that entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Anchor {
    /// The number of the last entry.
    pub entry: u64,
    pub hash: Digest,
}

impl Anchor {
    /// Returns `None` while the audit log is empty.
    pub fn of(archive: &dyn Archive) -> Result<Option<Self>, ArchiveError> {
        let core = core(archive)?;
        let hash = core.audit_head;
        Ok(core.audit_entries.checked_sub(1).map(|entry| Self { entry, hash }))
    }

    /// Returns true if this row of a table is the anchor's entry.
    pub fn is_row(&self, table: Table, row_key: &[u8], value: &[u8]) -> bool {
        table == Table::Audit
            && row_key == self.entry.to_be_bytes()
            && AuditEntry::decode(value).is_ok_and(|entry| entry.hash == self.hash)
    }

    /// Returns true if the audit log of these tables has another entry in the anchor's place.
    pub fn is_replaced_in(&self, archive: &dyn Archive) -> Result<bool, ArchiveError> {
        let entry = AuditEntry::read(archive, self.entry)?;
        Ok(entry.is_some_and(|entry| entry.hash != self.hash))
    }

    /// Returns true if the audit log of these tables has the anchor's entry.
    pub fn is_in(&self, archive: &dyn Archive) -> Result<bool, ArchiveError> {
        let row_key = key::number(self.entry);
        let row = archive.get(Table::Audit, &row_key)?;
        Ok(row.is_some_and(|value| self.is_row(Table::Audit, &row_key, &value)))
    }
}

/// Returns true if a certified statement shows that the committee has another history than these tables. Certificates
/// of other incarnations show nothing, since a restore gives up a part of the history.
pub fn is_contradicted(archive: &dyn Archive, incarnation: u64, certified: &Statement) -> Result<bool, ArchiveError> {
    let closing = ClosingRecord::read(archive, certified.ordinal)?;
    let Some(closing) = closing.filter(|_| certified.incarnation == incarnation) else {
        return Ok(false);
    };
    let anchor = Anchor { entry: certified.audit_entry, hash: certified.audit_hash };
    Ok(closing.audit_entry != anchor.entry || !anchor.is_in(archive)?)
}
