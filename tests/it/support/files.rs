//! The files of the project.

use std::fs;
use std::path::PathBuf;

/// Returns a file of the project. The tests run in the project's folder, but may have been compiled
/// in another copy of it.
pub(crate) fn project(path: &str) -> PathBuf {
    std::env::current_dir().unwrap().join(path)
}

pub(crate) fn read(path: &str) -> String {
    fs::read_to_string(project(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}
