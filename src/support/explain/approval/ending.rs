//! Finds out why an approval was not given. The API reports `refused` in every case.

use aegis_answers::approvals::ApprovalDetails;
use aegis_ledger::Status;
use aegis_words::words;

use super::{listed, with_reasons};

words! {
    /// The reason why an approval was not given.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ApprovalEnding {
        /// Too many approvers have refused: the others cannot reach the required number.
        Refused = "refused",
        /// Too few approvers have answered before the deadline.
        TooLate = "expired",
        /// The requester or an administrator has withdrawn the approval.
        Withdrawn = "withdrawn",
        /// Enough approvers agreed, but the approval was withdrawn, an approver has left, or the committee found that an
        /// answer was left out of the count.
        Void = "void",
    }
}

impl ApprovalEnding {
    /// `status` is that of the proposal behind the approval, if it is known.
    pub fn of(approval: &ApprovalDetails, status: Option<Status>) -> Self {
        let most = approval.approved_by.len() + approval.awaits.len();
        let can_succeed = u64::try_from(most).is_ok_and(|most| most >= approval.need);
        match status {
            _ if approval.withdrawn => Self::Withdrawn,
            _ if has_all_signed(approval) => Self::Void,
            // A rule can let one refusal end a request.
            Some(Status::Cancelled) if !approval.refused_by.is_empty() => Self::Refused,
            Some(Status::Cancelled) => Self::Withdrawn,
            _ if can_succeed => Self::TooLate,
            _ => Self::Refused,
        }
    }

    /// Describes the ending to the user.
    pub fn describe(self, approval: &ApprovalDetails) -> String {
        let refused = match approval.refused_by.as_slice() {
            [] => String::new(),
            refused => format!("refused by {}", with_reasons(approval, refused)),
        };
        match self {
            Self::Refused => refused,
            Self::TooLate => {
                let silent = listed(&approval.awaits);
                let also = if refused.is_empty() { "" } else { "\n" };
                format!("too few answered in time; there was no answer from {silent}{also}{refused}")
            }
            Self::Withdrawn => "the request was withdrawn".to_owned(),
            Self::Void => "enough approvers agreed, but the approval is not valid: the request was withdrawn, an \
                           approver has left, or the committee found that an answer was left out"
                .to_owned(),
        }
    }
}

/// Whether enough approvers have signed, whether or not their approvals still count.
fn has_all_signed(approval: &ApprovalDetails) -> bool {
    u64::try_from(approval.approved_by.len()).is_ok_and(|signed| signed >= approval.need)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use serde_json::json;

    use super::*;

    #[test]
    fn each_reason_why_an_approval_was_not_given_is_explained() {
        let approval = |approved: &[&str], refused: &[&str], awaits: &[&str]| -> ApprovalDetails {
            serde_json::from_value(json!({
                "approval_id": "prop_7", "status": "refused", "title": "Deploy", "description": "",
                "requester": "a", "action": {}, "need": 2, "approved_by": approved, "refused_by": refused,
                "awaits": awaits, "reasons": {"c": "Not on a Friday"}, "until": "2027-01-01T00:00:00Z",
                "run_sha256": Digest::ZERO,
            }))
            .unwrap()
        };
        for (approval, status, expected, told) in [
            (
                approval(&["b"], &["c"], &[]),
                Some(Status::Rejected),
                ApprovalEnding::Refused,
                "refused by c (Not on a Friday)",
            ),
            (
                approval(&[], &["c"], &["b", "d"]),
                Some(Status::Rejected),
                ApprovalEnding::TooLate,
                "too few answered in time; there was no answer from b, d\nrefused by c (Not on a Friday)",
            ),
            (
                approval(&["b"], &["c"], &["d"]),
                Some(Status::Cancelled),
                ApprovalEnding::Refused,
                "refused by c (Not on a Friday)",
            ),
            (
                approval(&["b"], &[], &["c"]),
                Some(Status::Cancelled),
                ApprovalEnding::Withdrawn,
                "the request was withdrawn",
            ),
        ] {
            let ending = ApprovalEnding::of(&approval, status);
            assert_eq!((ending, ending.describe(&approval).as_str()), (expected, told));
        }
        let void = ApprovalEnding::of(&approval(&["b", "d"], &[], &["c"]), Some(Status::Cancelled));
        assert_eq!(void, ApprovalEnding::Void);
    }
}
