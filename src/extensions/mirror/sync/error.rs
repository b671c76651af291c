//! Why a sync fails.

use std::error::Error;

use aegis_client::ClientError;
use aegis_client::others::{self, one_line};
use aegis_crypto::Digest;

use crate::store::disk::MirrorFileError;

/// A sync has failed. What it has stored so far stays valid.
#[derive(Debug, thiserror::Error)]
pub enum SyncError {
    #[error(transparent)]
    File(#[from] MirrorFileError),
    #[error(transparent)]
    Source(#[from] ClientError),
    #[error(
        "{endpoint} lets nobody read without a token (api.open_reads is false), and a mirror copies only what \
         anybody may read"
    )]
    Closed { endpoint: String },
    #[error("{endpoint} belongs to the cluster {found}, but the genesis document is that of {expected}")]
    OtherCluster { endpoint: String, found: Digest, expected: Digest },
    #[error("{endpoint} has less than this mirror has already")]
    Behind { endpoint: String },
    #[error("{endpoint} is a mirror whose own copy is not complete yet")]
    Unfilled { endpoint: String },
    #[error(
        "no certificate names the committee of epoch {epoch}; if administrators have appointed it, add \
         --accept-founding"
    )]
    UnknownEpoch { epoch: u64 },
    #[error("{endpoint} shows another history than the one that this mirror has")]
    OtherHistory { endpoint: String },
    #[error("{endpoint} sent {what} that is not valid: {reason}")]
    Invalid { endpoint: String, what: &'static str, reason: String },
    #[error("the sync was stopped")]
    Stopped,
}

pub(crate) type SyncResult<T> = Result<T, SyncError>;

impl SyncError {
    /// Whether the next sync may succeed without anybody's help.
    pub const fn is_transient(&self) -> bool {
        matches!(self, Self::Source(_) | Self::Behind { .. } | Self::Unfilled { .. } | Self::UnknownEpoch { .. })
    }

    /// Whether the error is the mirror's own, so that neither another source nor another step can succeed.
    pub(super) const fn is_own(&self) -> bool {
        matches!(self, Self::File(_) | Self::Stopped)
    }
}

/// An error with its causes, on one line of limited length.
pub(super) fn with_causes(error: &dyn Error) -> String {
    one_line(&others::with_causes(error))
}

/// The first error of steps that do not depend on each other.
#[derive(Default)]
pub(super) struct FirstError(Option<SyncError>);

impl FirstError {
    /// Keeps an error for later, unless it is the mirror's own.
    pub(super) fn keep<T>(&mut self, result: SyncResult<T>) -> SyncResult<Option<T>> {
        match result {
            Ok(value) => Ok(Some(value)),
            Err(error) if error.is_own() => Err(error),
            Err(error) => {
                self.0.get_or_insert(error);
                Ok(None)
            }
        }
    }

    pub(super) fn finish(self) -> SyncResult<()> {
        self.0.map_or(Ok(()), Err)
    }
}
