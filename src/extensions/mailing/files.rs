//! Operations on folders that are created with their first file.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use aegis_files::secret::{self, SecretError};
use aegis_files::state::StateError;
use aegis_language::Language;
use aegis_ledger::AgentId;

/// Creates the folders that a file needs.
pub(crate) fn create_parents(file: &Path) -> Result<(), StateError> {
    let folder = secret::parent(file);
    if folder.is_dir() {
        return Ok(());
    }
    create_parents(folder)?;
    match secret::create_folder(folder) {
        // Another process was faster.
        Err(SecretError::Exists { .. }) => Ok(()),
        created => Ok(created?),
    }
}

/// The names in a folder that `parse` accepts, sorted. It must refuse those of temporary files, which begin with a dot.
pub(crate) fn names_in<T: Ord>(folder: &Path, parse: impl Fn(&str) -> Option<T>) -> Result<Vec<T>, StateError> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(StateError::at(folder))?,
    };
    let mut names = Vec::new();
    for entry in entries {
        let name = entry.map_err(StateError::at(folder))?.file_name();
        names.extend(name.to_str().and_then(&parse));
    }
    names.sort();
    Ok(names)
}

/// Files leave English out, so they stay as released versions write them.
pub(crate) fn is_english(language: &Language) -> bool {
    *language == Language::ENGLISH
}

pub(crate) fn name_of(member: &AgentId) -> String {
    hex::encode(member.as_str())
}

pub(crate) fn member_named(name: &str) -> Option<AgentId> {
    String::from_utf8(hex::decode(name).ok()?).ok()?.parse().ok()
}
