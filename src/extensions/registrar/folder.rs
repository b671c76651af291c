//! Lists the files in the registrar's folder.

pub(crate) mod invitees;
pub(crate) mod key_notes;
pub(crate) mod queue;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use aegis_crypto::Kid;
use aegis_files::state::StateError;

pub(crate) fn files_of_kind(folder: &Path, extension: &str) -> Result<Vec<PathBuf>, StateError> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(StateError::at(folder))?,
    };
    let mut files = Vec::new();
    for entry in entries {
        let path = entry.map_err(StateError::at(folder))?.path();
        if path.extension().is_some_and(|found| found == extension) {
            files.push(path);
        }
    }
    Ok(files)
}

/// The keys whose thumbprints name the files with an extension.
pub(crate) fn kids_of_files(folder: &Path, extension: &str) -> Result<Vec<Kid>, StateError> {
    let files = files_of_kind(folder, extension)?.into_iter();
    let kids = files.filter_map(|file| file.file_stem()?.to_str()?.parse().ok());
    Ok(kids.collect())
}
