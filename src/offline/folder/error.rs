//! Errors that occur when a cluster's folder is read or changed.

use std::io;
use std::path::PathBuf;

use aegis_files::secret::SecretError;

pub(super) type FolderResult<T> = Result<T, FolderError>;

#[derive(Debug, thiserror::Error)]
pub enum FolderError {
    #[error("{} is not the folder `operator` that `aegis init` made", .0.display())]
    NotOperator(PathBuf),
    #[error("there is no {}", .0.display())]
    NoGenesis(PathBuf),
    #[error("{} exists already and is not empty; nothing was changed", .0.display())]
    Occupied(PathBuf),
    #[error("{} has no record of the address of node {node}", dir.display())]
    UnknownHost { dir: PathBuf, node: u64 },
    /// The options do not fit the number of nodes.
    #[error("{0}")]
    Layout(String),
    #[error("there are not enough ports above {0}; choose a lower --port")]
    NoPorts(u16),
    /// After the error `source`, the new files could not be removed.
    #[error("{left}")]
    HalfMade { left: HalfMadeFolder, source: Box<Self> },
    #[error(transparent)]
    Secret(#[from] SecretError),
    #[error(transparent)]
    Other(#[from] anyhow::Error),
}

impl FolderError {
    pub(super) fn other(error: impl Into<anyhow::Error>) -> Self {
        Self::Other(error.into())
    }
}

#[derive(Debug, thiserror::Error)]
#[error("{} is incomplete and cannot be removed ({error}); remove it yourself", dir.display())]
pub struct HalfMadeFolder {
    pub(super) dir: PathBuf,
    pub(super) error: io::Error,
}
