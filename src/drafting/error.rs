//! The errors of reads and writes of objects.

use std::io;
use std::sync::Arc;

use aegis_drafts::MergeError;
use aegis_ledger::ArchiveError;

/// Why a node could not read or write an object.
#[derive(Clone, Debug, thiserror::Error)]
pub enum DraftingError {
    #[error("too many requests about drafts are waiting")]
    Busy,
    #[error("this node is low on disk space")]
    LowSpace,
    #[error("the drafts on this node have reached their limit of {} MiB", .bytes_max >> 20)]
    Full { bytes_max: u64 },
    /// After a failed write, the change stays in memory, and the node tries again.
    #[error("cannot read or write the files of drafts: {0}")]
    Disk(Arc<io::Error>),
    #[error("the change does not fit the object: {0}")]
    Merge(String),
    #[error("the message is malformed")]
    Malformed,
    #[error("cannot read the orders to erase texts: {0}")]
    Ledger(String),
    /// The node is stopping, or the work has panicked.
    #[error("the work on drafts was interrupted")]
    Interrupted,
}

impl From<io::Error> for DraftingError {
    fn from(error: io::Error) -> Self {
        Self::Disk(Arc::new(error))
    }
}

impl From<MergeError> for DraftingError {
    fn from(error: MergeError) -> Self {
        Self::Merge(error.to_string())
    }
}

impl From<ArchiveError> for DraftingError {
    fn from(error: ArchiveError) -> Self {
        Self::Ledger(error.reason)
    }
}
