//! A growing Merkle tree that stores only the roots of its complete subtrees.

use serde::{Deserialize, Deserializer, Serialize};

use super::{leaf_hash, node_hash, root_of_peaks};
use crate::digest::Digest;
use crate::json;

/// A tree to which leaves are appended. It stores its size and its *peaks*, which are the roots of its complete
/// subtrees, the largest and leftmost first. There is one peak for each 1 bit of the size.
///
/// Deserialization makes the same checks as [`Frontier::from_peaks`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Frontier {
    size: u64,
    peaks: Vec<Digest>,
}

impl Frontier {
    /// The maximum size of a restored tree. It is too large to be reached by appending leaves one by one. Appending
    /// leaves to a restored tree therefore cannot overflow the size.
    pub const RESTORED_SIZE_MAX: u64 = 1 << 62;

    /// Restores a tree from its size and its peaks, the largest first. Returns `None` if the number
    /// of peaks does not fit the size, or if the size is above [`Frontier::RESTORED_SIZE_MAX`].
    pub fn from_peaks(size: u64, peaks: Vec<Digest>) -> Option<Self> {
        let count = usize::try_from(size.count_ones()).ok()?;
        (peaks.len() == count && size <= Self::RESTORED_SIZE_MAX).then_some(Self { size, peaks })
    }

    /// Appends a leaf, given its hash.
    pub fn push(&mut self, leaf_hash: Digest) {
        self.push_with(leaf_hash, |_, _, _| ());
    }

    /// Appends a leaf, given its bytes.
    pub fn push_leaf(&mut self, leaf: &[u8]) {
        self.push(leaf_hash(leaf));
    }

    /// Appends a leaf, given its hash. Calls `note` with the level, index and hash of each subtree that is now
    /// complete, starting with the leaf itself. The levels and indexes are those of [`super::SubtreeHashes`].
    pub fn push_with(&mut self, leaf_hash: Digest, mut note: impl FnMut(u8, u64, Digest)) {
        let (mut level, mut index, mut hash) = (0_u8, self.size, leaf_hash);
        note(level, index, hash);
        // This loop works like a binary counter. While the new subtree is a right child, its left sibling is the last
        // peak, and both form a subtree of the next level.
        while index % 2 == 1 {
            let left = self.peaks.pop().expect("a right subtree has a left sibling");
            hash = node_hash(&left, &hash);
            level = level.checked_add(1).expect("a level is below 64");
            index /= 2;
            note(level, index, hash);
        }
        self.peaks.push(hash);
        self.size = self.size.checked_add(1).expect("nobody appends 2^62 leaves one by one");
    }

    /// The number of leaves.
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// The roots of the complete subtrees, the largest first.
    pub fn peaks(&self) -> &[Digest] {
        &self.peaks
    }

    /// Returns the root of the tree.
    pub fn root(&self) -> Digest {
        root_of_peaks(self.peaks.iter().copied())
    }
}

impl<'de> Deserialize<'de> for Frontier {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields, rename = "Frontier")]
        struct Members {
            size: u64,
            peaks: Vec<Digest>,
        }

        let Members { size, peaks } = Members::deserialize(deserializer)?;
        let found = peaks.len();
        Self::from_peaks(size, peaks).ok_or_else(|| {
            json::refuse(format_args!("a tree of {size} leaves does not have {found} peaks, or is too large"))
        })
    }
}
