//! Verifies the audit log, in which each entry contains the hash of the one before.

use std::io::{self, BufRead};

use aegis_answers::audit::AuditLogEntry;
use aegis_crypto::Digest;
use aegis_ledger::{AuditEntry, ChainError, ChainVerifier, LedgerTime, LogIndex};

#[derive(Debug, thiserror::Error)]
pub enum AuditExportError {
    #[error(transparent)]
    Read(#[from] io::Error),
    #[error("line {line} is not an audit entry")]
    Form { line: u64, source: serde_json::Error },
    #[error("line {line} has a time before 1970")]
    Time { line: u64 },
    #[error("the audit log is broken at line {line}")]
    Chain { line: u64, source: ChainError },
}

/// Converts an entry as the API shows it. Errors name its `line`.
pub fn audit_entry(read: AuditLogEntry, line: u64) -> Result<AuditEntry, AuditExportError> {
    let time = u64::try_from(read.time.as_millisecond()).map_err(|_| AuditExportError::Time { line })?;
    Ok(AuditEntry {
        seq: read.seq,
        index: LogIndex(read.index),
        time: LedgerTime(time),
        principal: read.principal,
        kind: read.kind,
        payload: read.payload,
        outcome: read.outcome,
        previous: read.previous,
        hash: read.hash,
    })
}

/// Verifies an audit log, entry by entry.
#[derive(Default)]
pub struct AuditVerifier {
    chain: ChainVerifier,
    lines: u64,
    /// An earlier head to look for. `found` is the number of entries that the log had with this head.
    published: Option<Digest>,
    found: Option<u64>,
}

impl AuditVerifier {
    /// Verifies the next line of an export.
    pub fn push_line(&mut self, text: &[u8]) -> Result<AuditEntry, AuditExportError> {
        let line = self.lines.saturating_add(1);
        let read = serde_json::from_slice(text).map_err(|source| AuditExportError::Form { line, source })?;
        self.push(read)
    }

    pub fn push(&mut self, read: AuditLogEntry) -> Result<AuditEntry, AuditExportError> {
        self.lines = self.lines.saturating_add(1);
        let line = self.lines;
        let entry = audit_entry(read, line)?;
        self.chain.push(&entry).map_err(|source| AuditExportError::Chain { line, source })?;
        if self.published == Some(self.chain.head()) {
            self.found = Some(self.chain.entries());
        }
        Ok(entry)
    }

    /// Creates a verifier that also checks whether the log ever had the published head.
    pub fn expecting(published: Option<Digest>) -> Self {
        Self { published, ..Self::default() }
    }

    pub fn verified(&self) -> VerifiedAuditLog {
        VerifiedAuditLog { entries: self.chain.entries(), head: self.chain.head(), found: self.found }
    }
}

/// Reads the entries of an export of the audit log, as `aegis audit export` writes it.
///
/// # Errors
/// If the export cannot be read, or its chain is broken.
pub fn read_audit_export(export: impl BufRead) -> Result<Vec<AuditEntry>, AuditExportError> {
    let mut verifier = AuditVerifier::default();
    export.split(b'\n').map(|line| verifier.push_line(&line?)).collect()
}

/// The part of an audit log that has been verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VerifiedAuditLog {
    pub entries: u64,
    pub head: Digest,
    /// The number of entries that the log had with the published head.
    pub found: Option<u64>,
}
