//! Finds out what a power loss has done to RocksDB's write-ahead log and manifest.
//!
//! A disk writes unsynced pages in any order, so intact records can follow a lost one. RocksDB replays the log up to the
//! first damage. That loses nothing if it reaches every batch that is known to be synced, either from the
//! [watermark](crate::watermark) or from [a later batch](crate::engine::batch_end).

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use crate::engine::batch_end;
use crate::engine::engine_files::{manifest, wal_files};
use crate::engine::fragments::{BLOCK_BYTES, FilePart, visit_parts};

/// A disk writes at least this many bytes at once.
const SECTOR_BYTES: u64 = 512;

#[derive(Default)]
pub(crate) struct LogSurvey {
    pub(crate) has_wal: bool,
    /// The last batch that a later one shows to be synced.
    pub(crate) synced: u64,
    /// The file and the offset of the first damage in the write-ahead log.
    pub(crate) damage: Option<(PathBuf, u64)>,
    /// The files in which RocksDB would not stop at the damage, and the lengths with which it does.
    cuts: Vec<(PathBuf, u64)>,
}

impl LogSurvey {
    pub(crate) fn take(db: &Path) -> io::Result<Self> {
        let mut survey = Self::default();
        for path in wal_files(db)?.values() {
            survey.has_wal = true;
            survey.read_wal(path)?;
        }
        survey.read_manifest(manifest(db)?)?;
        Ok(survey)
    }

    fn read_wal(&mut self, path: &Path) -> io::Result<()> {
        let (mut damage, mut record_end) = (None, Vec::new());
        let (mut is_skipping, mut is_overlooked) = (false, false);
        visit_parts(File::open(path)?, |at, part| {
            if is_skipping && at % BLOCK_BYTES == 0 && !part.looks_unused() {
                is_skipping = false;
                is_overlooked = matches!(&part, FilePart::Intact(next) if next.begins_record());
            }
            let FilePart::Intact(fragment) = part else {
                is_skipping |= damage.is_none() && part.looks_unused();
                damage.get_or_insert(at);
                return record_end.clear();
            };
            let data = fragment.data;
            record_end.extend_from_slice(&data[data.len().saturating_sub(batch_end::BYTES)..]);
            if fragment.ends_record() {
                self.synced = self.synced.max(batch_end::synced_before(&record_end).unwrap_or(0));
                record_end.clear();
            }
        })?;
        if let Some(at) = damage {
            self.damage.get_or_insert((path.to_owned(), at));
            // One byte of the damage stays, so that RocksDB does not go on with the next file.
            self.cuts.extend(is_overlooked.then(|| (path.to_owned(), at + 1)));
        }
        Ok(())
    }

    /// Each change of the manifest is synced before the next, and no watermark covers it. So only its last record is
    /// given up, and only if a part of it was never written.
    fn read_manifest(&mut self, path: PathBuf) -> io::Result<()> {
        let (mut damage, mut is_torn) = (None, false);
        visit_parts(File::open(&path)?, |at, part| match part {
            FilePart::Damaged(bytes) if damage.is_none() => {
                (damage, is_torn) = (Some(at), has_unwritten_part(at, bytes));
            }
            FilePart::Intact(next) if next.begins_record() => is_torn = false,
            _ => {}
        })?;
        self.cuts.extend(damage.filter(|_| is_torn).map(|at| (path, at)));
        Ok(())
    }

    /// Prepares the files for RocksDB. Most damage needs no cut.
    pub(crate) fn cut(&self) -> io::Result<()> {
        self.cuts.iter().try_for_each(|(path, len)| File::options().write(true).open(path)?.set_len(*len))
    }

    /// Cuts the files only while `read` runs.
    pub(crate) fn while_cut<T>(&self, read: impl FnOnce() -> T) -> io::Result<T> {
        let mut ends = Vec::new();
        for (path, len) in &self.cuts {
            let (mut file, mut end) = (File::options().read(true).write(true).open(path)?, Vec::new());
            file.seek(SeekFrom::Start(*len))?;
            file.read_to_end(&mut end)?;
            ends.push((file, *len, end));
        }
        let result = self.cut().map(|()| read());
        for (file, len, end) in ends {
            file.write_all_at(&end, len)?;
            file.sync_data()?;
        }
        result
    }
}

/// Returns true if the bytes at this offset end with a zero, or have only zeros in one of their sectors.
fn has_unwritten_part(at: u64, bytes: &[u8]) -> bool {
    let placed = Vec::from_iter((at..).zip(bytes));
    let mut sectors = placed.chunk_by(|_, (next, _)| next % SECTOR_BYTES != 0);
    bytes.ends_with(&[0]) || sectors.any(|sector| sector.iter().all(|(_, byte)| **byte == 0))
}
