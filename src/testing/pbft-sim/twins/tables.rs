//! Tables that consist of an audit log.

use aegis_crypto::{Digest, Hasher};
use aegis_ledger::query::Anchor;
use aegis_ledger::{AuditEntry, LedgerTime, LogIndex, Record as _, Table};

const CLOSING: &str = "closing";

#[derive(Clone, Debug, Default)]
pub(super) struct AuditTables(Vec<AuditEntry>);

impl AuditTables {
    pub(super) fn entries(&self) -> &[AuditEntry] {
        &self.0
    }

    pub(super) fn prefix(&self, len: usize) -> Self {
        Self(self.0.iter().take(len).cloned().collect())
    }

    /// Adds a closing, or else a ballot.
    pub(super) fn apply(&mut self, is_closing: bool, payload: Digest) -> &AuditEntry {
        let seq = self.0.len() as u64;
        let mut entry = AuditEntry {
            seq,
            index: LogIndex(seq),
            time: LedgerTime(0),
            principal: String::new(),
            kind: if is_closing { CLOSING } else { "cast" }.to_owned(),
            payload,
            outcome: String::new(),
            previous: self.0.last().map_or(Digest::ZERO, |last| last.hash),
            hash: Digest::ZERO,
        };
        entry.hash = entry.computed_hash();
        self.0.push(entry);
        &self.0[self.0.len() - 1]
    }

    pub(super) fn is_closing(entry: &AuditEntry) -> bool {
        entry.kind == CLOSING
    }

    pub(super) fn closings(&self) -> impl Iterator<Item = &AuditEntry> {
        self.0.iter().filter(|entry| Self::is_closing(entry))
    }

    pub(super) fn anchor(&self) -> Option<Anchor> {
        self.0.last().map(|last| Anchor { entry: last.seq, hash: last.hash })
    }

    pub(super) fn has(&self, anchor: Option<Anchor>) -> bool {
        anchor.is_none_or(|anchor| {
            let mut rows = self.0.iter();
            rows.any(|row| anchor.is_row(Table::Audit, &row.seq.to_be_bytes(), &row.encode()))
        })
    }

    /// Forges the row that an anchor names.
    pub(super) fn forge(&mut self, anchor: Anchor) {
        for row in self.0.iter_mut().filter(|row| row.seq == anchor.entry) {
            row.hash = anchor.hash;
        }
    }

    pub(super) fn digest(&self) -> Digest {
        let hasher = Hasher::tagged("aegis/sim/tables/1");
        self.0.iter().fold(hasher, |hasher, row| hasher.bytes(&row.encode())).finish()
    }
}
