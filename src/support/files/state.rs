//! Small files in which a program keeps its state across restarts. Only their owner may read them.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::{fs, io};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::secret::{self, SecretError};

/// A state file or its folder cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum StateError {
    #[error(transparent)]
    Secret(#[from] SecretError),
    /// The operating system refuses an operation, or the content is not valid.
    #[error("{}", path.display())]
    File { path: PathBuf, source: Box<dyn Error + Send + Sync> },
}

impl StateError {
    /// Adds the path to an error. For use with `map_err`.
    pub fn at<E: Error + Send + Sync + 'static>(path: &Path) -> impl FnOnce(E) -> Self {
        move |source| Self::File { path: path.to_owned(), source: Box::new(source) }
    }
}

/// Parses a file that holds one value as text. Returns `None` if there is no such file.
pub fn read<T>(path: &Path) -> Result<Option<T>, StateError>
where
    T: FromStr<Err: Error + Send + Sync + 'static>,
{
    let value = secret::read_if_there(path)?.map(|text| text.parse());
    value.transpose().map_err(StateError::at(path))
}

/// Parses a JSON file. Returns `None` if there is no such file.
pub fn read_json<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, StateError> {
    let value = secret::read_if_there(path)?.map(|text| serde_json::from_str(&text));
    value.transpose().map_err(StateError::at(path))
}

/// Creates or replaces a JSON file. Readers see the old content or the new one, never a part.
pub fn write_json(path: &Path, value: &impl Serialize) -> Result<(), StateError> {
    let text = serde_json::to_string(value).map_err(StateError::at(path))?;
    Ok(secret::replace(path, &text)?)
}

/// Removes a file if it exists.
pub fn remove(path: &Path) -> Result<(), StateError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(StateError::at(path)(error)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_file_is_no_error_but_a_damaged_one_is() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("next");
        assert_eq!(read_json::<u8>(&path).unwrap(), None);
        write_json(&path, &300).unwrap();
        assert_eq!(read::<u16>(&path).unwrap(), Some(300));
        let error = read_json::<u8>(&path).unwrap_err();
        assert_eq!(error.to_string(), path.display().to_string());
        assert!(error.source().unwrap().to_string().contains("300"));
        for _ in 0..2 {
            remove(&path).unwrap();
        }
        assert_eq!(read::<u16>(&path).unwrap(), None);
    }
}
