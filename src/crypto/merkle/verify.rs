//! Verifies proofs against roots. RFC 9162, sections 2.1.3.2 and 2.1.4.2, describes the algorithms,
//! which also work for the proofs of RFC 6962.

use thiserror::Error;

use super::node_hash;
use crate::digest::Digest;

/// Why a proof is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ProofError {
    #[error("a tree of {size} leaves has no leaf {index}, counted from 0")]
    NoSuchLeaf { index: u64, size: u64 },
    #[error("the older tree has {old} leaves, but the newer one only {new}")]
    Shrunk { old: u64, new: u64 },
    #[error("the proof has only {found} nodes, too few to reach the root")]
    TooShort { found: usize },
    #[error("the proof has {found} nodes, more than are needed to reach the root")]
    TooLong { found: usize },
    #[error("the proof leads to the root {found}, not to {expected}")]
    Root { found: Digest, expected: Digest },
    #[error("the proof leads to the older root {found}, not to {expected}")]
    OldRoot { found: Digest, expected: Digest },
}

/// Checks that the tree with `size` leaves and the root `root` has a leaf with the hash `leaf_hash`
/// at `index`.
pub fn verify_inclusion(
    leaf_hash: &Digest,
    index: u64,
    size: u64,
    proof: &[Digest],
    root: &Digest,
) -> Result<(), ProofError> {
    let last = size.checked_sub(1).filter(|last| index <= *last).ok_or(ProofError::NoSuchLeaf { index, size })?;
    let mut climb = Climb { index, last };
    let mut hash = *leaf_hash;
    for sibling in proof {
        hash = match climb.step(proof.len())? {
            PathSide::Left => node_hash(sibling, &hash),
            PathSide::Right => node_hash(&hash, sibling),
        };
    }
    climb.finish(proof.len())?;
    same_root(hash, root)
}

/// Checks that the tree with `new_size` leaves and the root `new_root` begins with all leaves of the tree with
/// `old_size` leaves and the root `old_root`.
///
/// If the older tree is empty, the check proves nothing about the newer root, because every tree begins with the empty
/// tree.
pub fn verify_consistency(
    old_size: u64,
    old_root: &Digest,
    new_size: u64,
    new_root: &Digest,
    proof: &[Digest],
) -> Result<(), ProofError> {
    if old_size > new_size {
        return Err(ProofError::Shrunk { old: old_size, new: new_size });
    }
    let Some(last_old) = old_size.checked_sub(1) else {
        same_old_root(Digest::of([]), old_root)?;
        no_nodes(proof)?;
        return if new_size == 0 { same_root(*old_root, new_root) } else { Ok(()) };
    };
    if old_size == new_size {
        no_nodes(proof)?;
        return same_root(*old_root, new_root);
    }
    let last_new = new_size.checked_sub(1).expect("the newer tree is the larger one");
    // The climb begins at the largest complete subtree that ends where the older tree ends. If this subtree is the
    // whole older tree, the caller has given its hash, and the proof does not contain it.
    let level = last_old.trailing_ones();
    let mut climb = Climb { index: last_old >> level, last: last_new >> level };
    let (start, siblings) = if old_size.is_power_of_two() {
        (old_root, proof)
    } else {
        proof.split_first().ok_or(ProofError::TooShort { found: 0 })?
    };
    let (mut old, mut new) = (*start, *start);
    for sibling in siblings {
        match climb.step(proof.len())? {
            PathSide::Left => {
                old = node_hash(sibling, &old);
                new = node_hash(sibling, &new);
            }
            // This node is after the end of the older tree.
            PathSide::Right => new = node_hash(&new, sibling),
        }
    }
    climb.finish(proof.len())?;
    same_old_root(old, old_root)?;
    same_root(new, new_root)
}

/// The side on which the next node of the proof is, seen from the path.
enum PathSide {
    Left,
    Right,
}

/// The path from a node up to the root. `index` is the position of the node on its level, and `last` is the position of
/// the last node on this level (`fn` and `sn` in the RFC).
struct Climb {
    index: u64,
    last: u64,
}

impl Climb {
    /// Climbs to the next level at which the node has a sibling. The last node of a level may have no sibling. In this
    /// case, it is also the node of the next level.
    fn step(&mut self, found: usize) -> Result<PathSide, ProofError> {
        if self.last == 0 {
            return Err(ProofError::TooLong { found });
        }
        let side = if self.index % 2 == 1 || self.index == self.last {
            let lonely = self.index.trailing_zeros();
            self.index >>= lonely;
            self.last >>= lonely;
            PathSide::Left
        } else {
            PathSide::Right
        };
        self.index /= 2;
        self.last /= 2;
        Ok(side)
    }

    /// Checks that the climb has reached the root.
    fn finish(&self, found: usize) -> Result<(), ProofError> {
        if self.last != 0 {
            return Err(ProofError::TooShort { found });
        }
        Ok(())
    }
}

fn no_nodes(proof: &[Digest]) -> Result<(), ProofError> {
    let found = proof.len();
    if found > 0 {
        return Err(ProofError::TooLong { found });
    }
    Ok(())
}

fn same_root(found: Digest, expected: &Digest) -> Result<(), ProofError> {
    if found != *expected {
        let expected = *expected;
        return Err(ProofError::Root { found, expected });
    }
    Ok(())
}

fn same_old_root(found: Digest, expected: &Digest) -> Result<(), ProofError> {
    if found != *expected {
        let expected = *expected;
        return Err(ProofError::OldRoot { found, expected });
    }
    Ok(())
}
