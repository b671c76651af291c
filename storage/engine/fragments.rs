//! Reads the format in which RocksDB stores its write-ahead log and its manifest.
//!
//! A file consists of blocks. A record is split into fragments, so that none crosses the end of a block. Unlike RocksDB,
//! this reader also finds the fragments behind a damaged one.

use std::io::{self, Read};

pub(crate) const BLOCK_BYTES: u64 = 32 << 10;
/// A fragment begins with its checksum (4 bytes), the length of its data (2) and its kind (1).
const HEADER_BYTES: usize = 7;
const CHECKSUM_MASK: u32 = 0xa282_ead8;

const WHOLE: u8 = 1;
const FIRST: u8 = 2;
const MIDDLE: u8 = 3;
const LAST: u8 = 4;
/// The kind of the record that says where the previous file ends.
const PREDECESSOR: u8 = 130;

pub(crate) struct Fragment<'a> {
    kind: u8,
    pub(crate) data: &'a [u8],
}

impl<'a> Fragment<'a> {
    /// Returns `None` unless the bytes begin with a fragment that matches its checksum.
    fn parse(bytes: &'a [u8]) -> Option<Self> {
        let (checksum, rest) = bytes.split_first_chunk()?;
        let (len, rest) = rest.split_first_chunk()?;
        let checked = rest.get(..=usize::from(u16::from_le_bytes(*len)))?;
        let (&kind, data) = checked.split_first()?;
        if !matches!(kind, WHOLE | FIRST | MIDDLE | LAST | PREDECESSOR) {
            return None;
        }
        let expected = crc32c::crc32c(checked).rotate_right(15).wrapping_add(CHECKSUM_MASK);
        (expected.to_le_bytes() == *checksum).then_some(Self { kind, data })
    }

    pub(crate) const fn begins_record(&self) -> bool {
        !matches!(self.kind, MIDDLE | LAST)
    }

    pub(crate) const fn ends_record(&self) -> bool {
        !matches!(self.kind, FIRST | MIDDLE)
    }
}

pub(crate) enum FilePart<'a> {
    Intact(Fragment<'a>),
    /// The bytes up to the next intact fragment, or to the end of the block.
    Damaged(&'a [u8]),
}

impl FilePart<'_> {
    /// RocksDB takes a header of zeros for unused space, and silently goes on with the next block.
    pub(crate) fn looks_unused(&self) -> bool {
        matches!(self, Self::Damaged([_, _, _, _, 0, 0, 0, ..]))
    }
}

/// Visits the parts of a file in order, each with its offset.
pub(crate) fn visit_parts(mut file: impl Read, mut visit: impl FnMut(u64, FilePart<'_>)) -> io::Result<()> {
    let (mut block, mut start) = (Vec::new(), 0);
    while file.by_ref().take(BLOCK_BYTES).read_to_end(&mut block)? > 0 {
        let mut at = 0;
        while block.len() - at >= HEADER_BYTES {
            let rest = &block[at..];
            let (len, part) = match Fragment::parse(rest) {
                Some(fragment) => (HEADER_BYTES + fragment.data.len(), FilePart::Intact(fragment)),
                None => {
                    let next = (1..rest.len()).find(|at| Fragment::parse(&rest[*at..]).is_some());
                    let len = next.unwrap_or(rest.len());
                    (len, FilePart::Damaged(&rest[..len]))
                }
            };
            visit(start + at as u64, part);
            at += len;
        }
        start += BLOCK_BYTES;
        block.clear();
    }
    Ok(())
}
