//! Writes the snapshot of a view. Only one chunk is in memory at a time.

use std::io::{self, Write};
use std::ops::ControlFlow;

use aegis_crypto::Digest;
use aegis_ledger::{Archive, ArchiveError, ScanOrder, Table, Visitor};
use sha2::{Digest as _, Sha256};

use super::{
    CHUNK_BYTES, CHUNK_BYTES_MAX, FrameKind, HEADER_BYTES_MAX, HEADER_HEAD, LZ4_VERSION, MAGIC, RECORD_HEAD,
    SnapshotHeader, SnapshotInfo, ZSTD_VERSION, position,
};
use crate::applied::Applied;
use crate::compression::allows_zstd;
use crate::schema::ZSTD_LEVEL;
use crate::state::{KEY_BYTES_MAX, VALUE_BYTES_MAX};
use crate::view::StoreView;

/// Why a snapshot was not written.
#[derive(Debug, thiserror::Error)]
pub enum SaveError {
    #[error("there is nothing to save: no log entry was applied yet")]
    NothingApplied,
    #[error("the applied position has {found} bytes; a snapshot allows {max}")]
    Header { found: usize, max: usize },
    /// The tables cannot be read.
    #[error(transparent)]
    Archive(#[from] ArchiveError),
    #[error("cannot write the snapshot")]
    Io(#[from] io::Error),
}

/// Writes the snapshot of a view to `sink`, which should be buffered. The caller must sync the file.
pub fn write_snapshot(view: &StoreView, sink: impl Write) -> Result<SnapshotInfo, SaveError> {
    let header = SnapshotHeader::of(view)?.ok_or(SaveError::NothingApplied)?;
    let tables = view.reader();
    Encoder::begin(sink, header, allows_zstd(&tables)?)?.tables(|table, visit| tables.scan_once(table, visit))
}

/// Like [`write_snapshot`], for `tables` that follow from those of `view` by the entries up to `applied`.
pub fn write_later_snapshot(
    view: &StoreView,
    tables: &dyn Archive,
    applied: Applied,
    sink: impl Write,
) -> Result<SnapshotInfo, SaveError> {
    let header = SnapshotHeader { applied, ..SnapshotHeader::of(view)?.ok_or(SaveError::NothingApplied)? };
    let encoder = Encoder::begin(sink, header, allows_zstd(&view.reader())?)?;
    encoder.tables(|table, visit| tables.scan(table, &[], None, ScanOrder::Ascending, visit))
}

struct Encoder<W> {
    sink: HashingWriter<W>,
    header: SnapshotHeader,
    raw: Vec<u8>,
    uses_zstd: bool,
    records: [u64; Table::ALL.len()],
    chunks: u64,
    raw_bytes: u64,
}

impl<W: Write> Encoder<W> {
    fn begin(sink: W, header: SnapshotHeader, uses_zstd: bool) -> Result<Self, SaveError> {
        let version = if uses_zstd { ZSTD_VERSION } else { LZ4_VERSION };
        let mut sink = HashingWriter::new(sink);
        sink.write(&encode_header(version, &header)?)?;
        Ok(Self {
            sink,
            header,
            raw: Vec::with_capacity(CHUNK_BYTES),
            uses_zstd,
            records: [0; Table::ALL.len()],
            chunks: 0,
            raw_bytes: 0,
        })
    }

    fn tables(
        mut self,
        scan: impl Fn(Table, Visitor<'_>) -> Result<(), ArchiveError>,
    ) -> Result<SnapshotInfo, SaveError> {
        for table in Table::ALL {
            let mut outcome = Ok(());
            scan(table, &mut |key, value| {
                outcome = self.record(table, key, value);
                if outcome.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
            })?;
            outcome?;
        }
        self.finish()
    }

    fn record(&mut self, table: Table, key: &[u8], value: &[u8]) -> io::Result<()> {
        self.raw.push(table.id());
        self.raw.extend_from_slice(&length(key.len(), KEY_BYTES_MAX).to_be_bytes());
        self.raw.extend_from_slice(&length(value.len(), VALUE_BYTES_MAX).to_be_bytes());
        self.raw.extend_from_slice(key);
        self.raw.extend_from_slice(value);
        self.records[position(table)] += 1;
        self.raw_bytes += (RECORD_HEAD + key.len() + value.len()) as u64;
        if self.raw.len() >= CHUNK_BYTES {
            self.chunk()?;
        }
        Ok(())
    }

    fn chunk(&mut self) -> io::Result<()> {
        if self.raw.is_empty() {
            return Ok(());
        }
        let (kind, compressed) = if self.uses_zstd {
            (FrameKind::ZstdChunk, zstd::bulk::compress(&self.raw, ZSTD_LEVEL)?)
        } else {
            (FrameKind::Lz4Chunk, lz4_flex::block::compress(&self.raw))
        };
        let raw_len = length(self.raw.len(), CHUNK_BYTES_MAX);
        self.sink.frame(kind, raw_len, &compressed)?;
        self.raw.clear();
        self.chunks += 1;
        Ok(())
    }

    fn finish(mut self) -> Result<SnapshotInfo, SaveError> {
        self.chunk()?;
        let footer = self.footer();
        let len = length(footer.len(), footer.len());
        self.sink.frame(FrameKind::Footer, len, &footer)?;
        let (bytes, digest) = self.sink.finish()?;
        Ok(SnapshotInfo {
            header: self.header,
            records: self.records,
            chunks: self.chunks,
            raw_bytes: self.raw_bytes,
            bytes,
            digest,
        })
    }

    fn footer(&self) -> Vec<u8> {
        let mut footer = Vec::new();
        footer.extend_from_slice(&self.chunks.to_be_bytes());
        footer.extend_from_slice(&self.raw_bytes.to_be_bytes());
        let counts = Table::ALL.into_iter().zip(self.records);
        let counts = counts.filter(|(table, records)| table.is_in_all_versions() || *records > 0);
        for (table, records) in counts {
            footer.push(table.id());
            footer.extend_from_slice(&records.to_be_bytes());
        }
        footer
    }
}

/// Converts a length to the four bytes that it has in the file.
fn length(len: usize, max: usize) -> u32 {
    debug_assert!(len <= max);
    u32::try_from(len).expect("records that are too long for a snapshot are never committed")
}

fn encode_header(version: u16, header: &SnapshotHeader) -> Result<Vec<u8>, SaveError> {
    let applied = &header.applied;
    let len = HEADER_HEAD + applied.bytes.len();
    if len > HEADER_BYTES_MAX {
        return Err(SaveError::Header { found: applied.bytes.len(), max: HEADER_BYTES_MAX - HEADER_HEAD });
    }
    let mut bytes = Vec::with_capacity(len + 18);
    bytes.extend_from_slice(&MAGIC);
    bytes.extend_from_slice(&version.to_be_bytes());
    bytes.extend_from_slice(&length(len, HEADER_BYTES_MAX).to_be_bytes());
    bytes.extend_from_slice(header.cluster_id.as_bytes());
    bytes.extend_from_slice(&header.incarnation.to_be_bytes());
    bytes.extend_from_slice(&applied.index.to_be_bytes());
    bytes.extend_from_slice(&applied.bytes);
    let checksum = crc32c::crc32c(&bytes);
    bytes.extend_from_slice(&checksum.to_be_bytes());
    Ok(bytes)
}

/// Counts and hashes the bytes that are written.
struct HashingWriter<W> {
    inner: W,
    hash: Sha256,
    bytes: u64,
}

impl<W: Write> HashingWriter<W> {
    fn new(inner: W) -> Self {
        Self { inner, hash: Sha256::new(), bytes: 0 }
    }

    fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.hash.update(bytes);
        self.bytes += bytes.len() as u64;
        self.inner.write_all(bytes)
    }

    fn frame(&mut self, kind: FrameKind, raw_len: u32, bytes: &[u8]) -> io::Result<()> {
        let mut head = [0; 9];
        head[0] = kind as u8;
        head[1..5].copy_from_slice(&raw_len.to_be_bytes());
        head[5..9].copy_from_slice(&length(bytes.len(), bytes.len()).to_be_bytes());
        let checksum = crc32c::crc32c_append(crc32c::crc32c(&head), bytes);
        self.write(&head)?;
        self.write(&checksum.to_be_bytes())?;
        self.write(bytes)
    }

    fn finish(mut self) -> io::Result<(u64, Digest)> {
        let digest = Digest::from_bytes(self.hash.finalize().into());
        self.inner.write_all(digest.as_bytes())?;
        self.inner.flush()?;
        Ok((self.bytes + digest.as_bytes().len() as u64, digest))
    }
}
