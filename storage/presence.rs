//! Notices that files of an open store were deleted, replaced or cut.
//!
//! Writes to a deleted file succeed, and so do their syncs. The loss would only show at the next start.

use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::database::Layout;
use crate::engine::engine_files::{CURRENT, manifest, table_name, wal_files};
use crate::schema::Db;

/// RocksDB itself deletes the files of the write-ahead log below this number.
const OLDEST_WAL: &str = "rocksdb.min-log-number-to-keep";

/// A file that only grows, as it was last seen.
struct SeenFile {
    path: PathBuf,
    inode: u64,
    len: u64,
}

impl SeenFile {
    fn at(path: &Path) -> io::Result<Self> {
        let found = fs::metadata(path)?;
        Ok(Self { path: path.to_owned(), inode: found.ino(), len: found.len() })
    }

    fn is_lost(&mut self) -> io::Result<bool> {
        let Some(now) =
            unless_missing(Self::at(&self.path))?.filter(|now| now.inode == self.inode && now.len >= self.len)
        else {
            return Ok(true);
        };
        *self = now;
        Ok(false)
    }
}

/// The files without which the next start would fail.
pub(crate) struct NeededFiles {
    dir: PathBuf,
    watermark: SeenFile,
    wal: BTreeMap<u64, SeenFile>,
}

impl NeededFiles {
    pub(crate) fn new(layout: &Layout) -> io::Result<Self> {
        let mut files = Self { dir: layout.db(), watermark: SeenFile::at(&layout.watermark())?, wal: BTreeMap::new() };
        files.add_new_wal()?;
        Ok(files)
    }

    /// RocksDB deletes old files at any time. So a file is lost only if it is still needed after it was missed.
    pub(crate) fn find_lost(&mut self, db: &Db) -> io::Result<Option<PathBuf>> {
        if let Some(path) = self.lost_wal(db)? {
            return Ok(Some(path));
        }
        if self.watermark.is_lost()? {
            return Ok(Some(self.watermark.path.clone()));
        }
        match unless_missing(manifest(&self.dir))? {
            None => Ok(Some(self.dir.join(CURRENT))),
            Some(path) if !path.try_exists()? && path == manifest(&self.dir)? => Ok(Some(path)),
            Some(_) => self.lost_table(db),
        }
    }

    fn add_new_wal(&mut self) -> io::Result<()> {
        for (number, path) in unless_missing(wal_files(&self.dir))?.unwrap_or_default() {
            if let Some(file) = unless_missing(SeenFile::at(&path))? {
                self.wal.entry(number).or_insert(file);
            }
        }
        Ok(())
    }

    fn lost_wal(&mut self, db: &Db) -> io::Result<Option<PathBuf>> {
        self.add_new_wal()?;
        let mut newest_missed = None;
        for (number, file) in &mut self.wal {
            if file.is_lost()? {
                newest_missed = Some(*number);
            }
        }
        let oldest = db.property_int_value(OLDEST_WAL).map_err(io::Error::other)?;
        let oldest = oldest.ok_or_else(|| io::Error::other(format!("{OLDEST_WAL} is unknown")))?;
        self.wal = self.wal.split_off(&oldest);
        Ok(newest_missed.and_then(|number| Some(self.wal.get(&number)?.path.clone())))
    }

    fn lost_table(&self, db: &Db) -> io::Result<Option<PathBuf>> {
        let needed = || {
            let files = db.live_files().map_err(io::Error::other)?.into_iter();
            io::Result::Ok(BTreeSet::from_iter(files.map(|file| self.dir.join(table_name(&file)))))
        };
        let mut missed = needed()?;
        for entry in fs::read_dir(&self.dir)? {
            missed.remove(&entry?.path());
        }
        if missed.is_empty() {
            return Ok(None);
        }
        Ok(missed.intersection(&needed()?).next().cloned())
    }
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
