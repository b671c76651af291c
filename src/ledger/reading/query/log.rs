//! The audit log.

use std::ops::ControlFlow;

use aegis_crypto::Digest;

use super::rows::{Page, Rows};
use crate::tables::{Archive, ArchiveError, Record, ScanOrder, Table, key};
use crate::types::{AuditEntry, ChainError, ChainVerifier};

/// Lists audit entries from number `from` on.
pub fn audit(archive: &dyn Archive, from: u64, limit: usize) -> Result<Page<AuditEntry, u64>, ArchiveError> {
    let rows = Rows::since(Table::Audit, key::number(from));
    rows.page(archive, limit, |_, value| {
        let entry = AuditEntry::decode(value)?;
        Ok((entry.seq, Some(entry)))
    })
}

/// Returns the number of audit entries that the log entries up to `index` have made.
pub fn audit_entries_until(archive: &dyn Archive, index: u64) -> Result<u64, ArchiveError> {
    let (mut low, mut high) = (0, super::core(archive)?.audit_entries);
    while low < high {
        let middle = low.midpoint(high);
        if AuditEntry::read(archive, middle)?.is_some_and(|entry| entry.index.0 <= index) {
            low = middle.saturating_add(1);
        } else {
            high = middle;
        }
    }
    Ok(low)
}

/// The result of verifying the whole audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditVerdict {
    /// The number of valid entries before the first error.
    pub entries: u64,
    /// The hash of the last valid entry.
    pub head: Digest,
    /// The first error, if there is one.
    pub fault: Option<ChainError>,
}

/// Verifies the audit log from its first entry on, in constant memory.
pub fn verify_audit(archive: &dyn Archive) -> Result<AuditVerdict, ArchiveError> {
    let mut verifier = ChainVerifier::default();
    let mut fault = None;
    let mut unreadable = None;
    archive.scan(Table::Audit, &[], None, ScanOrder::Ascending, &mut |_, value| {
        match AuditEntry::decode(value) {
            Ok(entry) => fault = verifier.push(&entry).err(),
            Err(error) => unreadable = Some(error),
        }
        if fault.is_none() && unreadable.is_none() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    })?;
    match unreadable {
        Some(error) => Err(error),
        None => Ok(AuditVerdict { entries: verifier.entries(), head: verifier.head(), fault }),
    }
}
