//! Finds the files that released versions have written, in `tests/data/released`.

use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::path::PathBuf;

use crate::files::project;

/// The commit of the newest release. Only its programs must keep working.
pub const NEWEST: &str = "b478a41";
/// The commits of all releases, from the oldest on.
pub const COMMITS: [&str; 8] = ["7496736", "7534562", "9009866", "f2c475c", "8fd6057", "bd287e7", "cc88a75", NEWEST];

pub fn folder(commit: &str) -> PathBuf {
    project("tests/data/released").join(commit)
}

/// Returns the recorded answers of a release by their file names. A name is the path and the query, with `_` for `/`, `?`,
/// `=` and `&`.
pub fn answers(commit: &str) -> BTreeMap<String, String> {
    let file = File::open(folder(commit).join("answers.tar.zst")).unwrap();
    let mut archive = tar::Archive::new(zstd::Decoder::new(file).unwrap());
    let read = |entry: tar::Entry<'_, _>| {
        let name = entry.path().unwrap().display().to_string();
        (name, io::read_to_string(entry).unwrap())
    };
    archive.entries().unwrap().map(Result::unwrap).map(read).collect()
}
