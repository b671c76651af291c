//! Repairs RocksDB's write-ahead log and manifest after a power loss.
//!
//! RocksDB accepts a half-written record only at the end of a file. But a file system such as ext4 may have extended
//! the file before the data were written. The record is then followed by zeros, and RocksDB reports the file as
//! damaged. After the zeros are removed, RocksDB finds the end of the log. The [watermark](crate::watermark) then shows
//! whether the log still has all synced writes.

use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

/// No record crosses the end of a block.
const BLOCK_BYTES: u64 = 32 << 10;
/// A record begins with its checksum (4 bytes), the length of its data (2) and its type (1).
const HEADER_BYTES: usize = 7;
const CHECKSUM_MASK: u32 = 0xa282_ead8;

/// The files whose trailing zeros were removed, with their former lengths.
pub(crate) struct TrimmedFiles(Vec<(File, u64)>);

impl TrimmedFiles {
    /// Returns `None` if no file has such zeros.
    pub(crate) fn cut(db: &Path) -> io::Result<Option<Self>> {
        let mut trimmed = Vec::new();
        for path in files(db, |name| is_wal(name) || name.starts_with("MANIFEST-"))? {
            let file = File::options().read(true).write(true).open(path)?;
            let len = file.metadata()?.len();
            let end = end_of_data(&file, len)?;
            if end < len {
                file.set_len(end)?;
                trimmed.push((file, len));
            }
        }
        Ok((!trimmed.is_empty()).then_some(Self(trimmed)))
    }

    /// Adds the removed zeros again.
    pub(crate) fn undo(&self) -> io::Result<()> {
        self.0.iter().try_for_each(|(file, len)| file.set_len(*len))
    }
}

pub(crate) fn has_wal(db: &Path) -> io::Result<bool> {
    Ok(!files(db, is_wal)?.is_empty())
}

/// Returns true if a file of the write-ahead log has lost its end, although the next file exists.
pub(crate) fn is_hole(error: &rocksdb::Error) -> bool {
    let text = error.as_ref();
    text.contains("Mismatched last sequence number") || text.contains("Mismatched size of the WAL")
}

fn is_wal(name: &str) -> bool {
    name.strip_suffix(".log")
        .is_some_and(|number| number.parse::<u64>().is_ok())
}

fn files(db: &Path, chosen: fn(&str) -> bool) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(db)? {
        let entry = entry?;
        if entry.file_name().to_str().is_some_and(chosen) {
            files.push(entry.path());
        }
    }
    Ok(files)
}

/// Returns the offset after the last byte that is not zero or belongs to a complete record.
fn end_of_data(file: &File, len: u64) -> io::Result<u64> {
    let mut end = 0;
    for number in 0..len.div_ceil(BLOCK_BYTES) {
        let mut block = Vec::new();
        file.take(BLOCK_BYTES).read_to_end(&mut block)?;
        if let Some(last) = block.iter().rposition(|byte| *byte != 0) {
            end = number * BLOCK_BYTES + end_of_records(&block).max(last + 1) as u64;
        }
    }
    Ok(end)
}

fn end_of_records(block: &[u8]) -> usize {
    let mut end = 0;
    while let Some(len) = len_of_first_record(&block[end..]) {
        end += len;
    }
    end
}

/// Returns `None` unless the record matches its checksum.
fn len_of_first_record(bytes: &[u8]) -> Option<usize> {
    let (checksum, rest) = bytes.split_first_chunk()?;
    let (len, rest) = rest.split_first_chunk()?;
    let len = usize::from(u16::from_le_bytes(*len));
    let type_and_data = rest.get(..=len)?;
    let expected = crc32c::crc32c(type_and_data)
        .rotate_right(15)
        .wrapping_add(CHECKSUM_MASK);
    (expected.to_le_bytes() == *checksum).then_some(HEADER_BYTES + len)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_complete_record_keeps_its_own_zeros() {
        let dir = tempfile::tempdir().unwrap();
        let db = crate::schema::Db::open_default(dir.path()).unwrap();
        db.put("key", vec![0; 100_000]).unwrap();
        drop(db);
        let wal = files(dir.path(), is_wal).unwrap().remove(0);
        let written = fs::read(&wal).unwrap();
        fs::write(&wal, [&written[..], &[0; 50_000]].concat()).unwrap();
        TrimmedFiles::cut(dir.path()).unwrap();
        assert!(fs::read(&wal).unwrap() == written);
    }

    proptest! {
        #[test]
        fn only_zeros_are_removed_and_they_can_be_restored(data: Vec<u8>, zeros in 1..70_000usize) {
            let dir = tempfile::tempdir().unwrap();
            let path = dir.path().join("MANIFEST-000011");
            let before = [&data[..], &vec![0; zeros]].concat();
            fs::write(&path, &before).unwrap();
            let trimmed = TrimmedFiles::cut(dir.path()).unwrap().unwrap();
            prop_assert!(data.starts_with(&fs::read(&path).unwrap()));
            trimmed.undo().unwrap();
            prop_assert!(fs::read(&path).unwrap() == before);
        }
    }
}
