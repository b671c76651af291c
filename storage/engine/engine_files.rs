//! Finds RocksDB's files by their names.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use rocksdb::LiveFile;

/// The file that names the manifest.
pub(crate) const CURRENT: &str = "CURRENT";

/// Returns the files of the write-ahead log by their numbers.
pub(crate) fn wal_files(db: &Path) -> io::Result<BTreeMap<u64, PathBuf>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(db)? {
        let entry = entry?;
        let name = entry.file_name();
        let number = name.to_str().and_then(|name| name.strip_suffix(".log")?.parse::<u64>().ok());
        files.extend(number.map(|number| (number, entry.path())));
    }
    Ok(files)
}

pub(crate) fn manifest(db: &Path) -> io::Result<PathBuf> {
    Ok(db.join(fs::read_to_string(db.join(CURRENT))?.trim_end()))
}

pub(crate) fn table_name(file: &LiveFile) -> &str {
    file.name.trim_start_matches('/')
}
