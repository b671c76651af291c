//! Says why an approval was not given.

use aegis_answers::approvals::ApprovalDetails;
use aegis_ledger::query::ApprovalEnding;

use super::{listed, with_reasons};

pub fn describe_ending(approval: &ApprovalDetails) -> String {
    let refused = match approval.refused_by.as_slice() {
        [] => String::new(),
        refused => format!("refused by {}", with_reasons(approval, refused)),
    };
    match approval.why_not_given() {
        ApprovalEnding::Refused => refused,
        ApprovalEnding::TooLate => {
            let silent = listed(&approval.awaits);
            let also = if refused.is_empty() { "" } else { "\n" };
            format!("too few answered in time; there was no answer from {silent}{also}{refused}")
        }
        ApprovalEnding::Withdrawn => "the request was withdrawn".to_owned(),
        ApprovalEnding::Void => {
            "enough approvers agreed, but the approval is not valid: the request was withdrawn, an \
                                 approver has left, or the committee found that an answer was left out"
                .to_owned()
        }
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use serde_json::json;

    use super::*;

    #[test]
    fn each_reason_why_an_approval_was_not_given_is_explained() {
        for (ending, expected) in [
            ("refused", "refused by c (Not on a Friday)"),
            ("expired", "too few answered in time; there was no answer from b, d\nrefused by c (Not on a Friday)"),
            ("withdrawn", "the request was withdrawn"),
        ] {
            let approval = json!({
                "approval_id": "prop_7", "status": "refused", "ending": ending, "title": "Deploy", "description": "",
                "requester": "a", "action": {}, "need": 2, "approved_by": [], "refused_by": ["c"], "awaits": ["b", "d"],
                "reasons": {"c": "Not on a Friday"}, "until": "2027-01-01T00:00:00Z", "run_sha256": Digest::ZERO,
            });
            assert_eq!(describe_ending(&serde_json::from_value(approval).unwrap()), expected);
        }
    }
}
