//! The paths and the bytes of tiles (<https://c2sp.org/tlog-tiles>). An entry of the log is the hash of an audit entry.

use std::{fmt, io};

use aegis_crypto::Digest;
use aegis_crypto::note::log_origin;

use crate::store::tree::{LogTree, TILE_HEIGHT};

/// The number of hashes or entries in a full tile.
pub(crate) const TILE_WIDTH: u16 = 1 << TILE_HEIGHT;
/// Each entry follows its length, as a big-endian number of 16 bits.
const ENTRY_LENGTH: [u8; 2] = 32_u16.to_be_bytes();
const ENTRY_BYTES: usize = 34;

/// The first segment of the paths of an incarnation's log, as <https://c2sp.org/tlog-mirror> has it.
pub(crate) fn origin_hash(cluster: &Digest, incarnation: u64) -> Digest {
    Digest::of(log_origin(cluster, incarnation))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogTile {
    /// `None` for a bundle of entries.
    level: Option<u8>,
    index: u64,
    width: u16,
}

impl LogTile {
    /// The bundles with the entries from `first` on, in a log of `size` entries.
    pub(crate) fn with_entries(first: u64, size: u64) -> impl Iterator<Item = Self> {
        let full = u64::from(TILE_WIDTH);
        (first / full..size.div_ceil(full)).map(move |index| Self {
            level: None,
            index,
            width: u16::try_from(size - index * full).map_or(TILE_WIDTH, |it| it.min(TILE_WIDTH)),
        })
    }

    /// Reads a path like `tile/0/x001/234.p/5`. Each tile has only one.
    pub(crate) fn parse(path: &str) -> Option<Self> {
        let (level, rest) = path.strip_prefix("tile/")?.split_once('/')?;
        let (digits, width) = match rest.split_once(".p/") {
            Some((digits, width)) => (digits, width.parse().ok()?),
            None => (rest, TILE_WIDTH),
        };
        let tile = Self {
            level: match level {
                "entries" => None,
                level => Some(level.parse().ok()?),
            },
            index: digits.replace(['x', '/'], "").parse().ok()?,
            width,
        };
        ((1..=TILE_WIDTH).contains(&width) && tile.to_string() == path).then_some(tile)
    }

    /// The number of the tile's first hash or entry.
    const fn first(self) -> u64 {
        self.index.saturating_mul(TILE_WIDTH as u64)
    }

    /// Returns `None` if the tree is too small.
    pub(crate) fn read(self, tree: &LogTree) -> io::Result<Option<Vec<u8>>> {
        let end = self.first().saturating_add(self.width.into());
        if end > tree.hashes_at(self.level.unwrap_or(0)) {
            return Ok(None);
        }
        let (prefix, hashes): (&[u8], _) = match self.level {
            Some(level) => (&[], tree.nodes(level, self.first(), self.width)?),
            None => (&ENTRY_LENGTH, tree.entries(self.first(), self.width)?),
        };
        let parts = hashes.iter().flat_map(|hash| [prefix, hash.as_bytes()]);
        Ok(Some(parts.collect::<Vec<_>>().concat()))
    }

    /// The length of this bundle of entries.
    pub(crate) fn bytes(self) -> usize {
        usize::from(self.width) * ENTRY_BYTES
    }

    /// Reads this bundle of entries, without those below `first`. Returns `None` if the bytes are something else.
    pub(crate) fn entries_from(self, first: u64, bytes: &[u8]) -> Option<Vec<Digest>> {
        let entries = (bytes.len() == self.bytes()).then(|| bytes.chunks(ENTRY_BYTES))?;
        let entries = entries.skip(first.saturating_sub(self.first()).try_into().ok()?);
        let hash = |entry: &[u8]| entry.strip_prefix(&ENTRY_LENGTH)?.try_into().ok();
        entries.map(|it| hash(it).map(Digest::from_bytes)).collect()
    }
}

impl fmt::Display for LogTile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.level {
            Some(level) => write!(f, "tile/{level}/")?,
            None => f.write_str("tile/entries/")?,
        }
        let groups = self.index.checked_ilog(1_000).unwrap_or(0);
        for group in (1..=groups).rev() {
            write!(f, "x{:03}/", self.index / 1_000_u64.pow(group) % 1_000)?;
        }
        write!(f, "{:03}", self.index % 1_000)?;
        match self.width {
            TILE_WIDTH => Ok(()),
            width => write!(f, ".p/{width}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::merkle::root;
    use tlog_tiles::{Hash, Tile, TileHashReader, TileReader};

    use super::*;
    use crate::store::tree::tests::{entries, grown};

    #[test]
    fn a_tile_has_exactly_one_path() {
        for path in [
            "tile/0/000",
            "tile/2/x001/x234/067.p/255",
            "tile/entries/x001/000.p/1",
            "tile/255/x018/x446/x744/x073/x709/x551/615",
        ] {
            assert_eq!(LogTile::parse(path).unwrap().to_string(), path);
        }
        for path in [
            "tile/0/0",
            "tile/00/000",
            "tile/0/x000/001",
            "tile/0/001/000",
            "tile/0/+00",
            "tile/0/000.p/0",
            "tile/0/000.p/256",
            "tile/0/000.p/300",
            "tile/0/000.p/01",
            "tile/0/000/",
            "tile/0/x018/x446/x744/x073/x709/x551/616",
        ] {
            assert_eq!(LogTile::parse(path), None, "{path}");
        }
    }

    struct ServedTiles(LogTree);

    impl TileReader for ServedTiles {
        fn height(&self) -> u8 {
            TILE_HEIGHT
        }

        fn read_tiles(&self, tiles: &[Tile]) -> Result<Vec<Vec<u8>>, tlog_tiles::Error> {
            let read = |tile: &Tile| {
                // This library also names the height, which the specification has dropped.
                let path = tile.path().replacen("tile/8/", "tile/", 1);
                let tile = LogTile::parse(&path).unwrap_or_else(|| panic!("{path}"));
                tile.read(&self.0).unwrap().unwrap()
            };
            Ok(tiles.iter().map(read).collect())
        }

        fn save_tiles(&self, _: &[Tile], _: &[Vec<u8>]) {}
    }

    #[test]
    fn another_implementation_proves_entries_from_the_tiles() {
        let (folder, entries) = (tempfile::tempdir().unwrap(), entries(66_000));
        let tree = grown(&LogTree::open(folder.path(), 0).unwrap(), &entries);
        let (size, root) = (tree.size(), Hash(*root(entries.iter()).as_bytes()));
        let served = ServedTiles(tree);
        let reader = TileHashReader::new(size, root, &served);
        for number in [0, 255, 256, 65_535, 65_536, 65_999] {
            let proof = tlog_tiles::prove_record(size, number, &reader).unwrap();
            let entry = entries[usize::try_from(number).unwrap()];
            let leaf = tlog_tiles::record_hash(entry.as_bytes());
            tlog_tiles::check_record(&proof, size, root, number, leaf).unwrap();
        }
        let bundles = LogTile::with_entries(65_000, size);
        let read = |tile: LogTile| tile.entries_from(65_000, &tile.read(&served.0).unwrap().unwrap());
        let read: Vec<_> = bundles.flat_map(|tile| read(tile).unwrap()).collect();
        assert_eq!(read, entries[65_000..]);
        for path in ["tile/entries/257", "tile/2/000.p/2", "tile/9/000.p/1"] {
            let tile = LogTile::parse(path).unwrap();
            assert_eq!(tile.read(&served.0).unwrap(), None, "{path}");
        }
    }

    proptest::proptest! {
        #[test]
        fn any_path_is_refused_or_written_back(path in "tile/(entries|[0-9]{1,3})(/x?[0-9]{2,3}){1,8}(\\.p/[0-9]{1,3})?") {
            let tile = LogTile::parse(&path);
            proptest::prop_assert!(tile.is_none_or(|tile| tile.to_string() == path));
        }

        #[test]
        fn a_damaged_bundle_never_gives_the_same_entries(at in 0..102_usize, byte in 1..=255_u8, cut in 0..102_usize) {
            let (tile, entries) = (LogTile::with_entries(0, 3).next().unwrap(), entries(3));
            let entry = |hash: &Digest| [&ENTRY_LENGTH[..], hash.as_bytes()].concat();
            let mut bytes: Vec<u8> = entries.iter().flat_map(entry).collect();
            proptest::prop_assert_eq!(tile.entries_from(0, &bytes), Some(entries.clone()));
            proptest::prop_assert_eq!(tile.entries_from(0, &bytes[..cut]), None);
            bytes[at] ^= byte;
            proptest::prop_assert_ne!(tile.entries_from(0, &bytes), Some(entries));
        }
    }
}
