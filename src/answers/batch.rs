//! The error if an item of a batch was refused.

use crate::text::plain;

/// An item of a batch was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cannot {what}: {} [{}]", plain(detail), plain(code))]
pub struct ItemRefused {
    /// What the batch was for, like "register agents".
    pub what: String,
    pub code: String,
    pub detail: String,
}
