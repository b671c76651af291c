//! Reasons for refusing the time zone of a recurring vote.

use serde::{Deserialize, Serialize};

/// Why a series cannot follow a time zone. New variants are appended, since refusals are replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ZoneFault {
    #[error("only a vote that repeats after days, weeks or months can keep its local time")]
    Unused,
    #[error("`name` must be the name of a time zone, like Europe/Berlin")]
    Name,
    #[error("it has {found} changes; list at most {max}")]
    Changes { found: usize, max: usize },
    #[error("the changes must be in the order of time, and at least a day apart")]
    Order,
    #[error("offsets must be between UTC-12 and UTC+14, and differ by at most two hours")]
    Offsets,
}
