//! Roots and proofs of the transparency tree.

use aegis_crypto::{Digest, merkle};

use super::core;
use crate::tables::{Archive, ArchiveError, StoredTree, provable};

/// Returns the root of the transparency tree over the first `size` audit entries. Returns `None` if there are fewer
/// entries.
pub fn tree_root(archive: &dyn Archive, size: u64) -> Result<Option<Digest>, ArchiveError> {
    if size > core(archive)?.audit_entries {
        return Ok(None);
    }
    merkle::root_of(&StoredTree(archive), size).map(Some)
}

/// Returns a proof that the tree over the first `size` audit entries contains entry number `entry`. Returns `None` if
/// `entry` is not below `size`, or if there are fewer than `size` entries. Like [`consistency_proof`], it reads at most
/// 510 rows for each factor of 256 in the size.
pub fn inclusion_proof(archive: &dyn Archive, entry: u64, size: u64) -> Result<Option<Vec<Digest>>, ArchiveError> {
    if size > core(archive)?.audit_entries {
        return Ok(None);
    }
    provable(merkle::inclusion_proof(&StoredTree(archive), entry, size))
}

/// Returns a proof that the tree over the first `to` audit entries is an extension of the one over the first `from`.
/// Returns `None` if `from` is greater, or if there are fewer entries.
pub fn consistency_proof(archive: &dyn Archive, from: u64, to: u64) -> Result<Option<Vec<Digest>>, ArchiveError> {
    if to > core(archive)?.audit_entries {
        return Ok(None);
    }
    provable(merkle::consistency_proof(&StoredTree(archive), from, to))
}
