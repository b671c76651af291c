//! Reads the files of a node, and gives the errors about them their exit codes and advice.

use std::path::Path;

use aegis_config::{Config, ConfigError};
use aegis_offline as offline;
use aegis_offline::SnapshotStatusError;
use aegis_offline::folder::FolderError;

use crate::terminal::failure::{Exit, Failure};

pub(crate) fn load_config(path: &Path) -> Result<Config, Failure> {
    Config::load(path).map_err(|error| {
        let exit = match error {
            ConfigError::Read { .. } => Exit::Failed,
            ConfigError::Variable { .. } | ConfigError::Keys { .. } => Exit::Negative,
        };
        Failure::new(exit, error)
    })
}

/// Checks a configuration and the files that it names, as `aegis serve` does before it starts.
pub(crate) fn check_config(path: &Path) -> Result<Config, Failure> {
    let config = load_config(path)?;
    offline::check_files(&config)
        .map_err(|error| Failure::new(Exit::Negative, error.context(path.display().to_string())))?;
    Ok(config)
}

impl From<SnapshotStatusError> for Failure {
    fn from(error: SnapshotStatusError) -> Self {
        match error {
            SnapshotStatusError::Invalid(error) => Self::new(Exit::Negative, error),
            SnapshotStatusError::Unreadable(error) => Self::failed(error),
        }
    }
}

impl From<FolderError> for Failure {
    fn from(error: FolderError) -> Self {
        match error {
            FolderError::NotOperator(_) => {
                Self::new(Exit::Usage, error).advise("if you have renamed that folder, rename it back to `operator`")
            }
            FolderError::NoGenesis(_) => Self::new(Exit::NotFound, error)
                .advise("copy the cluster's genesis document there; nodes serve it at `GET /genesis`"),
            FolderError::Occupied(_) => Self::failed(error)
                .advise("choose another folder, or remove this one if its cluster is not needed any more"),
            FolderError::UnknownHost { .. } => {
                Self::new(Exit::Usage, error).advise("pass the node's host name or IP address with --host")
            }
            FolderError::Layout(_) | FolderError::NoPorts(_) => Self::new(Exit::Usage, error),
            FolderError::HalfMade { left, source } => Self::from(*source).advise(left),
            FolderError::Secret(_) | FolderError::Other(_) => Self::failed(error),
        }
    }
}
