//! Snapshots: the tables at one applied position, in a single file.
//!
//! The same file is sent to a node that lags behind, kept in `<dir>/snapshots/`, and saved and
//! restored by operators. Numbers are big-endian.
//!
//! ```text
//! magic          8   "AEGISNAP"
//! version        2   1, or 2 if chunks may be compressed with zstd
//! header length  4
//! header             cluster id 32, incarnation 8, applied index 8, applied bytes
//! checksum       4   CRC-32C of everything above
//!
//! chunk, repeated:
//!   kind         1   1 for LZ4, 3 for zstd
//!   raw length   4
//!   length       4
//!   checksum     4   CRC-32C of the three fields above and the bytes below
//!   bytes            an LZ4 block or a zstd frame of records, each:
//!                    table 1, key length 4, value length 4, key, value
//!
//! footer:
//!   kind         1   2
//!   raw length   4   equal to the length
//!   length       4
//!   checksum     4   as in a chunk
//!   bytes            chunks 8, records' bytes 8, then for each table: id 1, records 8
//!                    (tables that released version 7496736 lacks: only if they have records)
//! digest        32   SHA-256 of everything above
//! ```
//!
//! Records are in ascending order of table and key, without duplicates. A chunk ends with the
//! record with which it reaches [`CHUNK_BYTES`], and before a table with another compression.
//! Nothing in the file depends on the node or the clock: the same state at the same position gives
//! the same bytes on every node, so a transfer can continue with another leader.
//!
//! A reader trusts no length: each has a limit, and only one chunk is in memory. A file is known to
//! be complete only when [`SnapshotReader::read`] has returned.

mod decode;
mod digest;
mod encode;
pub(crate) mod estimate;
mod files;
pub(crate) mod install;
mod receive;
mod replay;
mod restore;

use std::io;

use aegis_crypto::Digest;
use aegis_ledger::{ArchiveError, Table};

pub use decode::{Chunk, SnapshotReader, SnapshotRecord};
pub use digest::{TablesHasher, tables_digest};
pub use encode::{SaveError, write_later_snapshot, write_snapshot};
pub use files::{SnapshotDir, SnapshotFile, verify};
pub use install::InstallError;
pub use receive::{ReceiveError, SnapshotReceiver, VerifiedSnapshot};
pub use replay::ReplayTables;
pub use restore::{RestoreError, restore};

use crate::applied::Applied;
use crate::state::{KEY_BYTES_MAX, VALUE_BYTES_MAX};
use crate::view::StoreView;

const MAGIC: [u8; 8] = *b"AEGISNAP";
/// The version of the format that released versions read.
const LZ4_VERSION: u16 = 1;
/// The version of the format for tables that [allow zstd](crate::compression), and the newest that can be read.
const ZSTD_VERSION: u16 = 2;
/// A chunk ends with the record with which it reaches this size, in bytes before compression.
const CHUNK_BYTES: usize = 256 << 10;
/// The size of the table, the key length and the value length, which precede each record.
const RECORD_HEAD: usize = 9;
/// The largest chunk, in bytes before compression.
const CHUNK_BYTES_MAX: usize = CHUNK_BYTES + RECORD_HEAD + KEY_BYTES_MAX + VALUE_BYTES_MAX;
/// The longest header, in bytes. Its variable part is the membership.
const HEADER_BYTES_MAX: usize = 64 << 10;
/// The longest footer, in bytes, with every possible table.
const FOOTER_BYTES_MAX: usize = 16 + 9 * 256;
/// The size of the header's fields before the applied position, in bytes.
const HEADER_HEAD: usize = 48;

/// The first byte of a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
enum FrameKind {
    Lz4Chunk = 1,
    Footer = 2,
    ZstdChunk = 3,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotHeader {
    /// SHA-256 of the cluster's genesis document.
    pub cluster_id: Digest,
    /// The incarnation of the cluster.
    pub incarnation: u64,
    /// The applied position of the tables.
    pub applied: Applied,
}

impl SnapshotHeader {
    /// Returns the header for a view, or `None` if no entry was applied yet.
    fn of(view: &StoreView) -> Result<Option<Self>, ArchiveError> {
        let identity = view.identity();
        Ok(view.applied()?.map(|applied| Self {
            cluster_id: identity.cluster_id,
            incarnation: identity.incarnation,
            applied,
        }))
    }
}

/// A snapshot that was completely written or read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotInfo {
    pub header: SnapshotHeader,
    /// The number of records in each table, in the order of [`Table::ALL`].
    pub records: [u64; Table::ALL.len()],
    pub chunks: u64,
    /// The size of all records before compression.
    pub raw_bytes: u64,
    /// The size of the file.
    pub bytes: u64,
    /// The SHA-256 of the file without its last 32 bytes, which contain this digest.
    pub digest: Digest,
}

impl SnapshotInfo {
    /// Returns the number of records in a table.
    pub fn records_of(&self, table: Table) -> u64 {
        self.records[position(table)]
    }
}

/// The index of a table in [`Table::ALL`].
fn position(table: Table) -> usize {
    usize::from(table.id())
}

/// Why a file is not a complete and unchanged snapshot.
#[derive(Debug, thiserror::Error)]
pub enum BadSnapshot {
    #[error("cannot read the snapshot")]
    Io(#[source] io::Error),
    /// The file ends before the end of the snapshot.
    #[error("the snapshot is cut off after {at} bytes")]
    Truncated {
        /// The number of bytes in the file.
        at: u64,
    },
    #[error("the file is not a snapshot: it begins with {found:02x?}")]
    Magic { found: [u8; 8] },
    #[error("the snapshot has format {found}, but this version knows only the formats up to {ZSTD_VERSION}")]
    Newer { found: u16 },
    /// A length is outside its limits.
    #[error("the length of the {part} is {found}, which is not between {min} and {max}")]
    Length { part: &'static str, found: usize, min: usize, max: usize },
    #[error("the {part} has the checksum {stored:08x}, but its bytes give {computed:08x}")]
    Checksum {
        /// The header, a chunk or the footer.
        part: &'static str,
        stored: u32,
        computed: u32,
    },
    /// A part is neither a chunk nor the footer.
    #[error("the snapshot has a part of the unknown kind {found}")]
    Kind { found: u8 },
    /// A chunk cannot be decompressed, or has a wrong length.
    #[error("cannot decompress a chunk: {reason}")]
    Compression { reason: String },
    #[error("a record belongs to the unknown table {id}")]
    Table { id: u8 },
    #[error("a record is cut off by the end of its chunk")]
    Record,
    #[error("a record of the table {table:?} is out of order")]
    Order { table: Table },
    #[error("the footer counts {stored} {what}, but {found} were read")]
    Count { what: String, stored: u64, found: u64 },
    /// The content of the file does not match its digest.
    #[error("the snapshot has the digest {stored}, but its bytes give {computed}")]
    Digest { stored: Digest, computed: Digest },
    #[error("the snapshot is followed by more bytes")]
    Trailing,
}
