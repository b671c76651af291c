//! The transparency tree: an RFC 6962 tree whose leaf `i` is the hash of audit entry `i` (32 bytes). With it, anyone
//! can verify that a published checkpoint covers an entry, and that a checkpoint extends an older one.
//!
//! In memory, the tree is a frontier: one digest for each bit of its size. On disk there are only the roots of complete
//! subtrees with 256 leaves, with 256 x 256 leaves and so on, which is about one row for 256 entries. Any other node of
//! the tree is computed from at most 255 rows of one level, or as many audit entries.

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use aegis_crypto::merkle::{self, Frontier, ProveError, SubtreeHashes};

use crate::tables::{Archive, ArchiveError, Change, Record, ScanOrder, Table, Transaction, key};
use crate::types::AuditEntry;

/// Each stored subtree combines 2 to the power of `HEIGHT` stored subtrees of the level below.
const HEIGHT: u8 = 8;

/// Appends the hash of an audit entry, and stores the subtrees that it completes.
pub(crate) fn grow(tree: &mut Frontier, tx: &mut Transaction<'_>, entry: &Digest) {
    let changes = &mut tx.changes;
    tree.push_with(leaf(entry), |height, position, hash| {
        if height > 0 && height.is_multiple_of(HEIGHT) {
            let level = height.div_euclid(HEIGHT);
            changes.push(Change {
                table: Table::Tree,
                key: key::subtree(level, position),
                value: Some(hash.as_bytes().to_vec()),
            });
        }
    });
}

fn leaf(entry: &Digest) -> Digest {
    merkle::leaf_hash(entry.as_bytes())
}

/// Reads the frontier of the tree over the first `size` entries.
pub(crate) fn load(archive: &dyn Archive, size: u64) -> Result<Frontier, ArchiveError> {
    let stored = StoredTree(archive);
    let mut peaks = Vec::new();
    for height in (0..64_u8).rev() {
        let position = size.checked_shr(height.into()).unwrap_or(0);
        if !position.is_multiple_of(2) {
            // The tree has a peak at this height. It is the last complete subtree of this height.
            peaks.push(stored.node(height, position.saturating_sub(1))?);
        }
    }
    Frontier::from_peaks(size, peaks)
        .ok_or_else(|| ArchiveError { reason: format!("the audit tree cannot have {size} entries") })
}

/// The stored part of the tree.
pub(crate) struct StoredTree<'a>(pub(crate) &'a dyn Archive);

impl SubtreeHashes for StoredTree<'_> {
    type Error = ArchiveError;

    fn node(&self, height: u8, position: u64) -> Result<Digest, ArchiveError> {
        let level = height.div_euclid(HEIGHT);
        let count = 1_u64.checked_shl(height.rem_euclid(HEIGHT).into()).unwrap_or(0);
        let first = position.saturating_mul(count);
        let end = first.saturating_add(count);
        let mut subtree = Frontier::default();
        let mut take = |hash: Result<Digest, ArchiveError>| hash.map(|hash| subtree.push(hash));
        match level {
            0 => self.scan(Table::Audit, &key::number(first), &key::number(end), &mut |value| {
                take(AuditEntry::decode(value).map(|entry| leaf(&entry.hash)))
            })?,
            level => self.scan(Table::Tree, &key::subtree(level, first), &key::subtree(level, end), &mut |value| {
                take(root_of_row(value))
            })?,
        }
        if subtree.size() == count {
            return Ok(subtree.root());
        }
        Err(ArchiveError {
            reason: format!("level {level} of the audit tree has {} rows of {count} from {first} on", subtree.size()),
        })
    }
}

impl StoredTree<'_> {
    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        take: &mut dyn FnMut(&[u8]) -> Result<(), ArchiveError>,
    ) -> Result<(), ArchiveError> {
        let mut fault = Ok(());
        self.0.scan(table, from, Some(to), ScanOrder::Ascending, &mut |_, value| match take(value) {
            Ok(()) => ControlFlow::Continue(()),
            Err(error) => {
                fault = Err(error);
                ControlFlow::Break(())
            }
        })?;
        fault
    }
}

fn root_of_row(value: &[u8]) -> Result<Digest, ArchiveError> {
    let bytes = <[u8; 32]>::try_from(value)
        .map_err(|_| ArchiveError { reason: format!("a root of the audit tree has {} bytes", value.len()) })?;
    Ok(Digest::from_bytes(bytes))
}

/// Returns `None` if there is no such proof, and an error if the archive could not be read.
pub(crate) fn provable(
    proof: Result<Vec<Digest>, ProveError<ArchiveError>>,
) -> Result<Option<Vec<Digest>>, ArchiveError> {
    match proof {
        Ok(proof) => Ok(Some(proof)),
        Err(ProveError::NoSuchLeaf { .. } | ProveError::Shrunk { .. }) => Ok(None),
        Err(ProveError::Nodes(error)) => Err(error),
    }
}
