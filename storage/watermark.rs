//! The number of the last batch that is known to be on disk, stored outside RocksDB.
//!
//! If the newest file of RocksDB's log is missing, or if the log was cut between two records, RocksDB cannot notice
//! this. So the writer numbers its batches, puts the number into each batch, and writes it to this file after every
//! sync. If the log ends with a lower number, it has lost synced writes.
//!
//! The file is overwritten in place and never synced, so its number may be too low, but never too high. It has two
//! slots, each within one disk sector, which are written in turn. So one of them survives if a write is interrupted.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

use crate::files::private_file;

/// The distance between the two slots in bytes, which puts them into different sectors and pages.
const SLOT_SPACING: u64 = 4096;
const SLOT_LEN: usize = 12;

#[derive(Debug)]
pub(crate) struct Watermark {
    file: File,
}

impl Watermark {
    /// Creates the file durably, with this batch in both slots.
    pub(crate) fn create(path: &Path, batch: u64) -> io::Result<()> {
        let file = private_file().create_new(true).open(path)?;
        for slot in 0..2 {
            file.write_all_at(&encode(batch), slot * SLOT_SPACING)?;
        }
        file.sync_all()
    }

    /// Opens the file and returns the number in it; `None` if both slots are damaged.
    pub(crate) fn open(path: &Path) -> io::Result<(Self, Option<u64>)> {
        let file = private_file().open(path)?;
        let mut newest = None;
        for slot in 0..2 {
            let mut bytes = [0; SLOT_LEN];
            match file.read_exact_at(&mut bytes, slot * SLOT_SPACING) {
                Ok(()) => newest = newest.max(decode(bytes)),
                Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {}
                Err(error) => return Err(error),
            }
        }
        Ok((Self { file }, newest))
    }

    /// Records that `batch` and all earlier batches are on disk.
    pub(crate) fn record(&self, batch: u64) -> io::Result<()> {
        self.file.write_all_at(&encode(batch), (batch % 2) * SLOT_SPACING)
    }
}

fn encode(batch: u64) -> [u8; SLOT_LEN] {
    let mut bytes = [0; SLOT_LEN];
    let (number, checksum) = bytes.split_at_mut(size_of::<u64>());
    number.copy_from_slice(&batch.to_be_bytes());
    checksum.copy_from_slice(&crc32c::crc32c(number).to_be_bytes());
    bytes
}

fn decode(bytes: [u8; SLOT_LEN]) -> Option<u64> {
    let (number, checksum) = bytes.split_first_chunk()?;
    (crc32c::crc32c(number).to_be_bytes() == *checksum).then(|| u64::from_be_bytes(*number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_torn_write_keeps_the_previous_number() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("synced");
        Watermark::create(&path, 0).unwrap();
        let (watermark, batch) = Watermark::open(&path).unwrap();
        assert_eq!(batch, Some(0));
        for batch in 1..=5 {
            watermark.record(batch).unwrap();
        }
        assert_eq!(Watermark::open(&path).unwrap().1, Some(5));

        watermark.file.write_all_at(&[0xff], SLOT_SPACING).unwrap();
        assert_eq!(Watermark::open(&path).unwrap().1, Some(4));

        watermark.file.write_all_at(&[0xff], 0).unwrap();
        assert_eq!(Watermark::open(&path).unwrap().1, None);
    }
}
