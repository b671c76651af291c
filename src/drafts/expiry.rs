//! Decides when a draft is deleted without an order.

use crate::limits::{DAY_MS, KEPT_AFTER_SUBMISSION_MS, KEPT_WHILE_IDLE_MS};

/// The time from which a draft ages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftAge {
    Open { changed_at_ms: u64 },
    Submitted { at_ms: u64 },
}

impl DraftAge {
    /// Returns `None` if the draft stays. `retention_days` is for how long its space keeps the texts of standard proposals,
    /// if it has such a rule.
    pub fn expires_at_ms(self, retention_days: Option<u32>) -> Option<u64> {
        match self {
            Self::Submitted { at_ms } => Some(at_ms.saturating_add(KEPT_AFTER_SUBMISSION_MS)),
            Self::Open { changed_at_ms } => {
                let kept_ms = u64::from(retention_days?).saturating_mul(DAY_MS).max(KEPT_WHILE_IDLE_MS);
                Some(changed_at_ms.saturating_add(kept_ms))
            }
        }
    }
}
