//! Creates proofs from the complete subtrees of a tree (RFC 6962, sections 2.1.1 and 2.1.2).

use thiserror::Error;

use super::root_of_peaks;
use crate::digest::Digest;

/// A store of the hashes of complete subtrees.
pub trait SubtreeHashes {
    type Error;

    /// Returns the hash of the complete subtree that has 2^`level` leaves and begins with the leaf
    /// `index` * 2^`level`.
    /// Fails if the tree is too small or if reading fails.
    fn node(&self, level: u8, index: u64) -> Result<Digest, Self::Error>;
}

/// Why a proof cannot be created.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ProveError<E> {
    #[error("a tree of {size} leaves has no leaf {index}, counted from 0")]
    NoSuchLeaf { index: u64, size: u64 },
    #[error("the older tree has {old} leaves, but the newer one only {new}")]
    Shrunk { old: u64, new: u64 },
    #[error("a node of the tree cannot be read")]
    Nodes(#[source] E),
}

/// A subtree, described by its leaves: `len` leaves from the leaf `start` on. The subtree need not be complete. `start`
/// is a multiple of `len` rounded up to a power of two, so each complete subtree inside has an integer index.
#[derive(Clone, Copy)]
struct Subtree {
    start: u64,
    len: u64,
}

impl Subtree {
    const fn of(size: u64) -> Self {
        Self { start: 0, len: size }
    }

    /// Returns the children of a node with at least two leaves. The node is split at k, the largest
    /// power of two below its length.
    fn split(self) -> (Self, Self) {
        let k = self.len.div_ceil(2).next_power_of_two();
        let left = Self { len: k, ..self };
        let right = Self {
            start: self.start.checked_add(k).expect("within the tree"),
            len: self.len.checked_sub(k).expect("k is below the length"),
        };
        (left, right)
    }

    /// Computes the hash from the complete subtrees that the node consists of.
    fn hash<N: SubtreeHashes>(self, nodes: &N) -> Result<Digest, N::Error> {
        let mut peaks = Vec::new();
        let mut start = self.start;
        // There is one complete subtree for each 1 bit of the length.
        for level in (0..64_u8).rev() {
            let len = 1_u64 << level;
            if self.len & len != 0 {
                peaks.push(nodes.node(level, start >> level)?);
                start = start.saturating_add(len);
            }
        }
        Ok(root_of_peaks(peaks.into_iter()))
    }
}

/// Returns the root of the tree of the first `size` leaves.
pub fn root_of<N: SubtreeHashes>(nodes: &N, size: u64) -> Result<Digest, N::Error> {
    Subtree::of(size).hash(nodes)
}

/// Returns the proof that the leaf `index` is in the tree of the first `size` leaves: `PATH` of RFC
/// 6962, section 2.1.1, beginning with the leaf's sibling.
/// Fails if the leaf does not exist or if `nodes` fails.
pub fn inclusion_proof<N: SubtreeHashes>(
    nodes: &N,
    index: u64,
    size: u64,
) -> Result<Vec<Digest>, ProveError<N::Error>> {
    if index >= size {
        return Err(ProveError::NoSuchLeaf { index, size });
    }
    let mut siblings = Vec::new();
    let mut tree = Subtree::of(size);
    while tree.len > 1 {
        let (left, right) = tree.split();
        let (child, sibling) = if index < right.start { (left, right) } else { (right, left) };
        siblings.push(sibling);
        tree = child;
    }
    hashes(nodes, siblings)
}

/// Returns the proof that the tree of the first `new` leaves begins with the tree of the first
/// `old` leaves: `PROOF` of RFC 6962, section 2.1.2. The proof is empty if both sizes are equal. It
/// is also empty if `old` is 0, a case that the RFC does not define: every tree begins with the
/// empty tree.
/// Fails if `old` is greater than `new` or if `nodes` fails.
pub fn consistency_proof<N: SubtreeHashes>(nodes: &N, old: u64, new: u64) -> Result<Vec<Digest>, ProveError<N::Error>> {
    if old > new {
        return Err(ProveError::Shrunk { old, new });
    }
    if old == 0 {
        return Ok(Vec::new());
    }
    let mut siblings = Vec::new();
    let mut tree = Subtree::of(new);
    // Descends to the node that ends where the older tree ends.
    while tree.start.saturating_add(tree.len) != old {
        let (left, right) = tree.split();
        let (child, sibling) = if old <= right.start { (left, right) } else { (right, left) };
        siblings.push(sibling);
        tree = child;
    }
    // If this node is the whole older tree, the verifier already knows its hash, so the proof does not contain it.
    if tree.start > 0 {
        siblings.push(tree);
    }
    hashes(nodes, siblings)
}

/// Returns the hashes of the subtrees that were collected on the way down, the last one first.
fn hashes<N: SubtreeHashes>(nodes: &N, subtrees: Vec<Subtree>) -> Result<Vec<Digest>, ProveError<N::Error>> {
    let hashes = subtrees.into_iter().rev().map(|tree| tree.hash(nodes));
    hashes.collect::<Result<_, _>>().map_err(ProveError::Nodes)
}

/// The leaf hashes of a small tree.
impl SubtreeHashes for Vec<Digest> {
    type Error = std::convert::Infallible;

    fn node(&self, level: u8, index: u64) -> Result<Digest, Self::Error> {
        let len = 1_usize.checked_shl(level.into()).unwrap_or(usize::MAX);
        let leaves = self.chunks(len).nth(usize::try_from(index).unwrap_or(usize::MAX));
        Ok(super::root_of_hashes(leaves.unwrap_or_default()))
    }
}
