//! How far the log was applied.

use bytes::Bytes;

/// The position up to which log entries were applied to the tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// Index of the last applied entry.
    pub index: u64,
    /// The log id and the membership, as the caller encodes them.
    pub bytes: Bytes,
}
