//! The audit log. Each applied command and each closing adds an entry that contains the hash of the previous one.
//! Therefore nobody can change, insert or remove an entry without changing all later hashes.

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use crate::types::{LedgerTime, LogIndex};

/// An entry of the audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditEntry {
    /// Starts at 0.
    pub seq: u64,
    /// Index of the applied entry in the replicated log.
    pub index: LogIndex,
    pub time: LedgerTime,
    /// The principal who gave the command, or `system` for a closing.
    pub principal: String,
    /// The kind of the command, or `closing`.
    pub kind: String,
    /// The digest of the command or of the closing.
    pub payload: Digest,
    /// For a command, `ok` or the code of the refusal. For a closing, its outcome, such as `approved`.
    pub outcome: String,
    /// Hash of the previous entry; zero in the first entry.
    pub previous: Digest,
    /// Hash of all other fields.
    pub hash: Digest,
}

/// The content of an audit entry, without its number and the hash of the previous entry.
pub(crate) struct AuditContent<'a> {
    pub(crate) index: LogIndex,
    pub(crate) time: LedgerTime,
    pub(crate) principal: &'a str,
    pub(crate) kind: &'a str,
    pub(crate) payload: Digest,
    pub(crate) outcome: &'a str,
}

impl AuditEntry {
    /// Creates the entry that follows the one with the hash `previous`.
    pub(crate) fn following(seq: u64, previous: Digest, link: &AuditContent<'_>) -> Self {
        let mut entry = Self {
            seq,
            index: link.index,
            time: link.time,
            principal: link.principal.to_owned(),
            kind: link.kind.to_owned(),
            payload: link.payload,
            outcome: link.outcome.to_owned(),
            previous,
            hash: Digest::ZERO,
        };
        entry.hash = entry.computed_hash();
        entry
    }

    /// Computes the hash of the entry's content. It equals `hash` unless the entry was altered.
    pub fn computed_hash(&self) -> Digest {
        Hasher::tagged("aegis/audit/1")
            .u64(self.seq)
            .u64(self.index.0)
            .u64(self.time.0)
            .bytes(self.principal.as_bytes())
            .bytes(self.kind.as_bytes())
            .digest(&self.payload)
            .bytes(self.outcome.as_bytes())
            .digest(&self.previous)
            .finish()
    }
}

/// The audit log is not valid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ChainError {
    /// An entry is missing or out of order.
    #[error("expected entry {expected}, found entry {found}")]
    Gap {
        /// Number of the entry.
        found: u64,
        /// Number that was expected here.
        expected: u64,
    },
    /// `previous` is not the hash of the previous entry.
    #[error("entry {seq} has {named} as the hash of the previous entry, but that hash is {actual}")]
    Previous {
        /// Number of the entry.
        seq: u64,
        /// Value of the entry's `previous`.
        named: Digest,
        /// Hash of the previous entry.
        actual: Digest,
    },
    /// The hash does not match the entry's content.
    #[error("entry {seq} has the hash {carried}, but the hash of its content is {computed}")]
    Hash {
        /// Number of the entry.
        seq: u64,
        /// Hash that the entry contains.
        carried: Digest,
        /// Hash computed from the entry's content.
        computed: Digest,
    },
}

/// Verifies an audit log entry by entry, in constant memory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainVerifier {
    next: u64,
    head: Digest,
}

impl Default for ChainVerifier {
    fn default() -> Self {
        Self { next: 0, head: Digest::ZERO }
    }
}

impl ChainVerifier {
    /// Verifies the next entry.
    /// Fails if the entry does not follow the last verified one, or if its hash is wrong.
    pub fn push(&mut self, entry: &AuditEntry) -> Result<(), ChainError> {
        if entry.seq != self.next {
            return Err(ChainError::Gap { found: entry.seq, expected: self.next });
        }
        if entry.previous != self.head {
            return Err(ChainError::Previous { seq: entry.seq, named: entry.previous, actual: self.head });
        }
        let computed = entry.computed_hash();
        if computed != entry.hash {
            return Err(ChainError::Hash { seq: entry.seq, carried: entry.hash, computed });
        }
        self.next = self.next.saturating_add(1);
        self.head = entry.hash;
        Ok(())
    }

    /// Number of entries verified so far.
    pub const fn entries(&self) -> u64 {
        self.next
    }

    /// Hash of the last verified entry; zero before the first.
    pub const fn head(&self) -> Digest {
        self.head
    }
}
