//! The Merkle tree of the audit log, on disk.
//!
//! The first file has the hashes of the entries, which are the tree's leaves. Each further file has the nodes that are
//! eight levels higher, as tiles have. The files only grow, and a reader stays below its own size. So it needs no lock,
//! and never sees hashes that are not verified yet.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt as _;
use std::path::Path;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_crypto::merkle::{Frontier, SubtreeHashes, leaf_hash, node_hash};

use super::disk::{self, FileResult, MirrorFileError};

/// The number of the tree's levels in a tile.
pub(crate) const TILE_HEIGHT: u8 = 8;
const HASH_BYTES: usize = 32;
/// These are enough for 2^40 entries.
const FILES: [&str; 5] = ["entries", "level-1", "level-2", "level-3", "level-4"];

/// The first `size` entries of the log.
#[derive(Clone, Debug)]
pub(crate) struct LogTree {
    folder: Arc<Path>,
    files: Arc<[File]>,
    size: u64,
}

impl LogTree {
    /// Opens the tree, and removes the entries above `size`.
    pub(crate) fn open(folder: &Path, size: u64) -> FileResult<Self> {
        disk::create_folder(folder)?;
        let mut options = File::options();
        options.read(true).write(true).create(true);
        let files: io::Result<_> = FILES.iter().map(|name| options.open(folder.join(name))).collect();
        let synced = File::open(folder).and_then(|folder| folder.sync_all());
        let tree = Self { files: synced.and(files).map_err(MirrorFileError::at(folder))?, folder: folder.into(), size };
        tree.remove_unverified()?;
        Ok(tree)
    }

    pub(crate) const fn size(&self) -> u64 {
        self.size
    }

    /// Converts the error of a read.
    pub(crate) fn error(&self, error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> MirrorFileError {
        MirrorFileError::at(&self.folder)(io::Error::other(error))
    }

    /// The number of hashes in the tiles of a level.
    pub(crate) fn hashes_at(&self, tile_level: u8) -> u64 {
        let shift = u32::from(tile_level) * u32::from(TILE_HEIGHT);
        self.size.checked_shr(shift).unwrap_or(0)
    }

    /// The hash of an entry, or `None` if the tree is too small.
    pub(crate) fn entry(&self, number: u64) -> FileResult<Option<Digest>> {
        if number >= self.size {
            return Ok(None);
        }
        let entry = self.entries(number, 1).map_err(|error| self.error(error));
        Ok(entry?.pop())
    }

    /// The hashes of `count` entries.
    pub(crate) fn entries(&self, first: u64, count: u16) -> io::Result<Vec<Digest>> {
        self.read(0, first, count)
    }

    /// The nodes of the tree at the lowest level of a tile.
    pub(crate) fn nodes(&self, tile_level: u8, first: u64, count: u16) -> io::Result<Vec<Digest>> {
        let mut hashes = self.read(tile_level, first, count)?;
        if tile_level == 0 {
            hashes.iter_mut().for_each(|hash| *hash = leaf(hash));
        }
        Ok(hashes)
    }

    fn read(&self, tile_level: u8, first: u64, count: u16) -> io::Result<Vec<Digest>> {
        let is_inside = first.saturating_add(count.into()) <= self.hashes_at(tile_level);
        let file = self.files.get(usize::from(tile_level)).filter(|_| is_inside);
        let file = file.ok_or_else(|| io::Error::other("the tree has no such node"))?;
        let mut hashes = vec![[0; HASH_BYTES]; count.into()];
        file.read_exact_at(hashes.as_flattened_mut(), offset(first))?;
        Ok(hashes.into_iter().map(Digest::from_bytes).collect())
    }

    fn remove_unverified(&self) -> FileResult<()> {
        for (level, file) in (0..).zip(&*self.files) {
            let bytes = offset(self.hashes_at(level));
            let cut = file.metadata().and_then(|found| match found.len() {
                found if found < bytes => Err(io::Error::other("a file of the tree is too short")),
                found if found > bytes => file.set_len(bytes),
                _ => Ok(()),
            });
            cut.map_err(MirrorFileError::at(&self.folder))?;
        }
        Ok(())
    }

    /// Begins to append entries. Only one [`TreeGrowth`] may be in use at a time.
    pub(crate) fn grow(&self) -> FileResult<TreeGrowth> {
        let levels = (0..64_u8).rev().filter(|level| self.size >> level & 1 == 1);
        let peaks: io::Result<_> = levels.map(|level| self.node(level, (self.size >> level) - 1)).collect();
        let frontier = Frontier::from_peaks(self.size, peaks.map_err(|error| self.error(error))?);
        Ok(TreeGrowth { tree: self.clone(), frontier: frontier.expect("there is a peak for each bit of the size") })
    }
}

fn leaf(entry: &Digest) -> Digest {
    leaf_hash(entry.as_bytes())
}

const fn offset(index: u64) -> u64 {
    index.saturating_mul(HASH_BYTES as u64)
}

impl SubtreeHashes for LogTree {
    type Error = io::Error;

    fn node(&self, level: u8, index: u64) -> io::Result<Digest> {
        let leaves = 1_u16 << (level % TILE_HEIGHT);
        let first = index.saturating_mul(leaves.into());
        let mut hashes = self.nodes(level / TILE_HEIGHT, first, leaves)?;
        while hashes.len() > 1 {
            let pairs = hashes.as_chunks().0.iter();
            hashes = pairs.map(|[left, right]| node_hash(left, right)).collect();
        }
        Ok(hashes[0])
    }
}

/// Entries that are appended to a tree, but not verified yet.
#[derive(Debug)]
pub(crate) struct TreeGrowth {
    tree: LogTree,
    frontier: Frontier,
}

impl TreeGrowth {
    pub(crate) const fn size(&self) -> u64 {
        self.frontier.size()
    }

    /// After an error, the growth must be dropped.
    pub(crate) fn append(&mut self, entries: &[Digest]) -> FileResult<()> {
        let first = self.size();
        let mut added = FILES.map(|_| Vec::new());
        for entry in entries {
            self.frontier.push_with(leaf(entry), |level, _, node| {
                let bytes = added.get_mut(usize::from(level / TILE_HEIGHT));
                if let Some(bytes) = bytes.filter(|_| level % TILE_HEIGHT == 0) {
                    bytes.extend(if level == 0 { entry } else { &node }.as_bytes());
                }
            });
        }
        for ((level, file), bytes) in (0..).zip(&*self.tree.files).zip(added) {
            let written = file.write_all_at(&bytes, offset(first >> (level * TILE_HEIGHT)));
            written.map_err(MirrorFileError::at(&self.tree.folder))?;
        }
        Ok(())
    }

    /// Returns the larger tree, which is durable, if it has this root. Otherwise it removes the new entries.
    pub(crate) fn finish(self, root: &Digest) -> FileResult<Option<LogTree>> {
        if self.frontier.root() != *root {
            return self.tree.remove_unverified().map(|()| None);
        }
        let size = self.size();
        let grown = LogTree { size, ..self.tree };
        for (level, file) in (0..).zip(&*grown.files) {
            if grown.hashes_at(level) > 0 {
                let synced = file.sync_data();
                synced.map_err(MirrorFileError::at(&grown.folder))?;
            }
        }
        Ok(Some(grown))
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use aegis_crypto::merkle::{root, root_of};

    use super::*;

    pub(crate) fn entries(count: u64) -> Vec<Digest> {
        let entry = |number: u64| Digest::of(number.to_be_bytes());
        (0..count).map(entry).collect()
    }

    /// Appends those of the entries that the tree lacks.
    pub(crate) fn grown(tree: &LogTree, entries: &[Digest]) -> LogTree {
        let mut growth = tree.grow().unwrap();
        for chunk in entries[tree.size().try_into().unwrap()..].chunks(1_000) {
            growth.append(chunk).unwrap();
        }
        growth.finish(&root(entries.iter())).unwrap().unwrap()
    }

    #[test]
    fn a_tree_has_the_root_of_each_earlier_size_after_a_restart() {
        let (folder, entries) = (tempfile::tempdir().unwrap(), entries(66_000));
        let sizes = [0, 1, 2, 255, 256, 257, 700, 65_535, 65_536, 66_000];
        let mut tree = LogTree::open(folder.path(), 0).unwrap();
        for size in sizes {
            let size = grown(&tree, &entries[..size]).size();
            tree = LogTree::open(folder.path(), size).unwrap();
        }
        for size in sizes {
            let found = root_of(&tree, size as u64).unwrap();
            assert_eq!(found, root(entries[..size].iter()), "{size}");
        }
        assert!(root_of(&tree, 66_001).is_err());
    }

    #[test]
    fn entries_that_are_not_verified_leave_no_trace() {
        let (folder, entries) = (tempfile::tempdir().unwrap(), entries(600));
        let stored = || std::fs::read(folder.path().join("entries")).unwrap().len();
        let tree = LogTree::open(folder.path(), 0).unwrap();
        let tree = grown(&tree, &entries[..200]);
        let forged = || {
            let mut growth = tree.grow().unwrap();
            growth.append(&[Digest::ZERO; 400]).unwrap();
            assert_eq!(tree.entry(200).unwrap(), None);
            growth
        };
        assert!(forged().finish(&root(entries.iter())).unwrap().is_none());
        assert_eq!(stored(), 200 * HASH_BYTES);
        drop(forged());
        let tree = LogTree::open(folder.path(), 200).unwrap();
        assert_eq!(stored(), 200 * HASH_BYTES);
        assert_eq!(grown(&tree, &entries).size(), 600);
        assert!(LogTree::open(folder.path(), 601).is_err());
    }
}
