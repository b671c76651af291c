//! The Merkle tree of RFC 6962, section 2.1, with SHA-256, and its proofs.
//!
//! The hash of a leaf is `SHA-256(0x00 || leaf)`, and the hash of a node is `SHA-256(0x01 || left || right)`. Because
//! of the different prefixes, a node can never be taken for a leaf. A tree of n leaves is split at the largest power of
//! two below n. The root of an empty tree is the SHA-256 of the empty string.
//!
//! A [`Frontier`] appends leaves and stores only the roots of the complete subtrees. A store of all complete subtrees
//! ([`SubtreeHashes`]) can create proofs that a leaf is in a tree ([`inclusion_proof`]) and that a tree begins with an
//! older one ([`consistency_proof`]). Verifying a proof needs only the roots ([`verify_inclusion`],
//! [`verify_consistency`]).

mod frontier;
mod proof;
mod verify;

use crate::digest::Digest;
use crate::sha256::Sha256;

pub use frontier::Frontier;
pub use proof::{ProveError, SubtreeHashes, consistency_proof, inclusion_proof, root_of};
pub use verify::{ProofError, verify_consistency, verify_inclusion};

const LEAF_PREFIX: [u8; 1] = [0x00];
const NODE_PREFIX: [u8; 1] = [0x01];

pub fn leaf_hash(leaf: &[u8]) -> Digest {
    Digest::from_bytes(Sha256::new().chain(&LEAF_PREFIX).chain(leaf).finish())
}

/// Returns the hash of a node with these children.
pub fn node_hash(left: &Digest, right: &Digest) -> Digest {
    let hasher = Sha256::new().chain(&NODE_PREFIX).chain(left.as_bytes()).chain(right.as_bytes());
    Digest::from_bytes(hasher.finish())
}

/// Returns the root of a tree with these leaves. The function needs memory for one digest for each bit of the number of
/// leaves.
pub fn root<L: AsRef<[u8]>>(leaves: impl Iterator<Item = L>) -> Digest {
    let mut frontier = Frontier::default();
    for leaf in leaves {
        frontier.push_leaf(leaf.as_ref());
    }
    frontier.root()
}

pub fn root_of_hashes(leaf_hashes: &[Digest]) -> Digest {
    let mut frontier = Frontier::default();
    leaf_hashes.iter().for_each(|hash| frontier.push(*hash));
    frontier.root()
}

/// Returns the root of a tree from the roots of its complete subtrees, the largest and leftmost
/// first.
fn root_of_peaks(peaks: impl DoubleEndedIterator<Item = Digest>) -> Digest {
    peaks.rev().reduce(|right, left| node_hash(&left, &right)).unwrap_or_else(|| Digest::of([]))
}

#[cfg(test)]
mod tests;
