//! Why a validator stops.

use aegis_crypto::secret::RandomError;
use aegis_ledger::ArchiveError;
use aegis_pbft::{GuardOpenError, GuardSignError};
use aegis_storage::{CommitteeReadError, CommitteeWriteError, Stopped};
use thiserror::Error;
use tokio::task::JoinError;

/// Why the validator has stopped.
#[derive(Debug, Error)]
pub enum ValidatorError {
    #[error("the validator cannot read the ledger")]
    Ledger(#[from] ArchiveError),
    #[error("the validator cannot read its records")]
    Records(#[from] CommitteeReadError),
    #[error("the validator cannot start")]
    Open(#[from] GuardOpenError<DiskError>),
    #[error("the validator cannot sign")]
    Sign(#[from] GuardSignError<DiskError>),
    #[error("the validator cannot save the list of nodes that may not lead")]
    DistrustedNodes(#[source] DiskError),
    #[error("the validator cannot save which entries were backdated")]
    Backdated(#[source] DiskError),
    #[error("the validator cannot save which verdicts it has signed")]
    Verdicts(#[source] DiskError),
    #[error("the validator cannot save evidence")]
    Evidence(#[source] DiskError),
    #[error("the validator cannot save a secret for a joint key")]
    KeySecret(#[source] DiskError),
    #[error("the validator cannot make a secret for a joint key")]
    Random(#[from] RandomError),
    #[error("the seat's work for a secret vote or a verdict failed")]
    Work(#[from] JoinError),
}

impl From<SaveEvidenceError> for ValidatorError {
    fn from(error: SaveEvidenceError) -> Self {
        match error {
            SaveEvidenceError::Read(error) => Self::Records(error),
            SaveEvidenceError::Write(error) => Self::Evidence(error),
        }
    }
}

/// Why records were not written.
#[derive(Debug, Error)]
pub enum DiskError {
    #[error("the store rejects the records")]
    Refused(#[from] CommitteeWriteError),
    /// The store has stopped, so it is unknown whether the records are on disk.
    #[error(transparent)]
    Stopped(#[from] Stopped),
    #[error("the store stopped without confirming that the records are on disk")]
    Unanswered,
}

/// Why evidence was not saved.
#[derive(Debug, Error)]
pub(crate) enum SaveEvidenceError {
    #[error(transparent)]
    Read(#[from] CommitteeReadError),
    #[error(transparent)]
    Write(#[from] DiskError),
}
