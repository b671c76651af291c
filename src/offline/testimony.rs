//! Finds what a stopped node's seat has signed, and whether a snapshot contains that (ADR 72).

use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;

use aegis_committee::KeyPrefix;
use aegis_crypto::Digest;
use aegis_crypto::merkle::Frontier;
use aegis_ledger::{AuditEntry, ClosingRecord, CoreRecord, Record as _, Statement, Table, TokenNo, TokenRecord, query};
use aegis_node::comparison::has_trusted_tables;
use aegis_pbft::QuorumRecord;
use aegis_storage::{SnapshotReader, StoreView, TablesHasher};
use anyhow::Result;
use serde::{Deserialize, Serialize};

use crate::counted::{ByteProgress, CountedBytes};

/// A point in the audit log. It fixes all entries before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HistoryMark {
    Entry { number: u64, hash: Digest },
    Tree { size: u64, root: Digest },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SeatTestimony {
    pub trusts_tables: bool,
    /// A history with these marks has every closing to which the seat has committed.
    pub signed: BTreeSet<HistoryMark>,
}

impl SeatTestimony {
    pub(crate) fn read(view: &StoreView) -> Result<Self> {
        let (trusts_tables, mut signed) = (has_trusted_tables(view)?, BTreeSet::new());
        for (_, record) in view.committee_records(&[KeyPrefix::Safety as u8])? {
            signed.extend(match QuorumRecord::decode(&record)? {
                Some(QuorumRecord::Stable(head)) => {
                    Some(HistoryMark::Tree { size: head.tree_size, root: head.tree_root })
                }
                Some(QuorumRecord::Prepared(value)) => {
                    let statement = Statement::parse(value.statement())?;
                    Some(HistoryMark::Entry { number: statement.audit_entry, hash: statement.audit_hash })
                }
                None => None,
            });
        }
        // A seat forgets its records when the tables have the certificate of the next committee.
        if let Some(ordinal) = query::newest_certified(view)?.filter(|_| trusts_tables)
            && let Some(closing) = ClosingRecord::read(view, ordinal)?
            && let Some(entry) = AuditEntry::read(view, closing.audit_entry)?
        {
            signed.insert(HistoryMark::Entry { number: entry.seq, hash: entry.hash });
        }
        Ok(Self { trusts_tables, signed })
    }
}

pub struct TablesScan {
    /// The digest of the rows alone. Elections and changes of the members leave it unchanged.
    pub digest: Digest,
    pub core: CoreRecord,
    pub contained: BTreeSet<HistoryMark>,
    /// The valid tokens.
    pub tokens: Vec<TokenNo>,
}

impl TablesScan {
    pub fn of(snapshot: &Path, marks: &BTreeSet<HistoryMark>, progress: ByteProgress<'_>) -> Result<Self> {
        let sizes = BTreeSet::from_iter(marks.iter().filter_map(|mark| match mark {
            HistoryMark::Tree { size, .. } => Some(*size),
            HistoryMark::Entry { .. } => None,
        }));
        let (mut hasher, mut tree) = (TablesHasher::default(), Frontier::default());
        let (mut core, mut contained, mut tokens) = (CoreRecord::default(), BTreeSet::new(), Vec::new());
        let reader = SnapshotReader::new(CountedBytes::new(File::open(snapshot)?, progress))?;
        reader.read::<anyhow::Error>(|chunk| {
            for row in chunk.records() {
                hasher.record(row.table, row.key, row.value);
                match row.table {
                    Table::Core => core = CoreRecord::decode(row.value)?,
                    Table::Tokens if TokenRecord::decode(row.value)?.is_valid_at(core.time) => {
                        tokens.push(TokenNo(u64::from_be_bytes(row.key.try_into()?)))
                    }
                    Table::Audit => {
                        let AuditEntry { seq, hash, .. } = AuditEntry::decode(row.value)?;
                        contained.extend(marks.get(&HistoryMark::Entry { number: seq, hash }));
                        tree.push_leaf(hash.as_bytes());
                        if sizes.contains(&tree.size()) {
                            contained.insert(HistoryMark::Tree { size: tree.size(), root: tree.root() });
                        }
                    }
                    _ => {}
                }
            }
            Ok(())
        })?;
        Ok(Self { digest: hasher.of_rows(), core, contained, tokens })
    }
}
