//! The field `metadata.review` states the expected effect of a decision, and the time until its report is due.
//!
//! The ledger does not read this field, so a document can have anything in its place.

use aegis_ledger::{LedgerTime, Status};
use serde::{Deserialize, Serialize};

use super::{Proposal, ProposalCore};
use crate::values::Time;

/// The expected effect of a decision, and the time for a report on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedReview {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expect: Option<String>,
    /// The report is due this long after the end of voting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u64>,
}

#[derive(Deserialize)]
struct ReviewMetadata {
    review: PlannedReview,
}

impl PlannedReview {
    /// Returns an empty review if the document has none, or something else in its place.
    pub fn of_document(document: &[u8]) -> Self {
        #[derive(Deserialize)]
        struct ReviewedDocument {
            metadata: ReviewMetadata,
        }
        let document = serde_json::from_slice::<ReviewedDocument>(document);
        document.map(|it| it.metadata.review).unwrap_or_default()
    }

    pub const fn is_empty(&self) -> bool {
        self.expect.is_none() && self.after_s.is_none()
    }

    /// The time at which the report is due. Returns `None` unless the decision is final and has no report yet.
    pub fn due_at(&self, status: Status, closed_at: LedgerTime) -> Option<LedgerTime> {
        let awaits_report = matches!(status, Status::Implementation | Status::Monitoring);
        Some(closed_at.plus_s(self.after_s.filter(|_| awaits_report)?))
    }
}

impl ProposalCore {
    /// Returns an empty review if the author has planned none.
    pub fn review(&self) -> PlannedReview {
        let metadata = self.metadata.as_ref().and_then(|it| serde_json::from_str(it.get()).ok());
        metadata.map_or_else(PlannedReview::default, |it: ReviewMetadata| it.review)
    }

    /// Returns true if a report is planned, and is due or can still become due.
    pub fn plans_report(&self) -> bool {
        self.review().after_s.is_some() && !self.status.known().is_some_and(Status::is_final)
    }
}

impl Proposal {
    /// The time at which the report is due. Returns `None` unless the decision is final and has no report yet.
    pub fn report_due_at(&self) -> Option<Time> {
        let (status, closed_at) = (self.status.known()?, self.state.closed_at?);
        self.review().due_at(status, closed_at.0).map(Time)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_values_in_the_place_of_a_review_are_ignored() {
        let read = |metadata: &str| PlannedReview::of_document(format!(r#"{{"metadata":{metadata}}}"#).as_bytes());
        for metadata in
            ["null", "{}", r#"{"review":"by the board"}"#, r#"{"review":{"after_s":-1}}"#, r#"{"review":{"by":"ann"}}"#]
        {
            assert!(read(metadata).is_empty(), "{metadata}");
        }
        let review = read(r#"{"review":{"after_s":18446744073709551615}}"#);
        let due = review.due_at(Status::Monitoring, LedgerTime(1));
        assert_eq!(due, Some(LedgerTime(u64::MAX)));
        assert_eq!(review.due_at(Status::Appealed, LedgerTime(1)), None);
    }
}
