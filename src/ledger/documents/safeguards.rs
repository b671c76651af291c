//! Reads what the [safeguards](crate::SupportRule) need from a document.

use crate::documents::{Deadline, Document};
use crate::rules::round_ms;
use crate::tables::{FrozenTerms, Safeguards};

impl Safeguards {
    /// Returns `None` for an approval, which names the number of its approvers.
    pub fn of(document: &Document, frozen: &FrozenTerms) -> Option<Self> {
        let period_s = match document.deadline {
            Deadline::After(period_s) => Some(period_s),
            Deadline::Policy => Some(frozen.policy.voting_period_s),
            Deadline::At(_) => None,
        };
        let period_s = period_s.filter(|_| frozen.meeting.is_none());
        (!document.is_approval()).then(|| Self {
            changes_cluster: document.change().is_some(),
            round_ms: period_s.map(|period_s| round_ms(period_s, frozen.max_rounds)),
        })
    }
}
