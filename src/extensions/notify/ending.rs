//! Messages that say how a request for approval ended.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::governance::Effectiveness;
use aegis_answers::plain;
use aegis_client::{Client, ClientError};
use aegis_explain::approval::{ApprovalEnding, listed};
use aegis_explain::time::local;
use aegis_ledger::query::ApprovalStatus;

use crate::cluster::NotifyingCluster;
use crate::notice::Notice;

/// A request that approvers no longer decide on.
#[derive(Debug)]
pub(crate) enum EndedRequest {
    /// The request was approved, and there is no report on the action yet.
    Approved,
    /// The request was not approved.
    Without(ApprovalEnding),
    /// The approval was used, and the requester has reported the result of the action.
    Ran(Effectiveness),
}

impl EndedRequest {
    /// Reads how a request ended. The request must no longer be pending.
    pub(crate) async fn read(client: &Client, approval: &ApprovalDetails) -> Result<Self, ClientError> {
        let id = *approval.approval_id;
        match approval.status.known() {
            Some(ApprovalStatus::Approved) => Ok(Self::Approved),
            Some(ApprovalStatus::Used) => match client.effectiveness(id).await {
                Ok(report) => Ok(Self::Ran(report.value)),
                Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(Self::Approved),
                Err(error) => Err(error),
            },
            _ => Ok(Self::Without(approval.why_not_given())),
        }
    }

    /// Whether nothing more happens to the request.
    pub(crate) const fn is_final(&self) -> bool {
        !matches!(self, Self::Approved)
    }

    /// The message that says how the request ended.
    pub(crate) fn notice(&self, approval: &ApprovalDetails, cluster: &NotifyingCluster) -> Notice {
        let until = approval.use_until.map(|until| local(until.timestamp()));
        let (ending, details) = match self {
            Self::Approved => (
                "was approved",
                match until {
                    _ if approval.status == ApprovalStatus::Used => "The action has begun.".to_owned(),
                    Some(until) => format!("The action may happen once, until {until}."),
                    None => "The action may happen now, once.".to_owned(),
                },
            ),
            Self::Without(ApprovalEnding::Refused) => ("was refused", "The action will not happen.".to_owned()),
            Self::Without(ApprovalEnding::TooLate) => (
                "has expired",
                format!(
                    "Too few answered in time, so the action will not happen. There was no answer from {}.",
                    listed(&approval.awaits)
                ),
            ),
            Self::Without(ApprovalEnding::Withdrawn) => (
                "was withdrawn",
                if approval.withdrawn {
                    "It had been approved, but the action will not happen.".to_owned()
                } else {
                    "Nobody needs to answer any more.".to_owned()
                },
            ),
            Self::Without(ApprovalEnding::Void) => (
                "is not valid",
                "Enough approvers agreed, but the request was withdrawn, an approver has left, or the committee \
                 found that an answer was left out. The action will not happen."
                    .to_owned(),
            ),
            Self::Ran(Effectiveness { effective, report, .. }) => {
                (if *effective { "has run" } else { "has failed" }, format!("The requester reports: {}", plain(report)))
            }
        };
        Notice::ending(approval, cluster, ending, &details)
    }
}

#[cfg(test)]
mod tests {
    use aegis_answers::Text;
    use aegis_crypto::Digest;
    use aegis_ledger::Principal;
    use serde_json::json;

    use super::*;
    use crate::cluster::tests::cluster;

    #[test]
    fn the_subject_says_how_a_request_ended() {
        let approval: ApprovalDetails = serde_json::from_value(json!({
            "approval_id": "prop_7", "status": "approved", "title": "Deploy", "description": "", "requester": "deployer",
            "action": {"deploy": "4f2a"}, "need": 1, "approved_by": ["b"], "refused_by": [], "awaits": ["c"],
            "until": "2027-01-01T00:00:00Z", "use_until": "2027-01-02T00:00:00Z",
            "reasons": {}, "run_sha256": Digest::ZERO,
        }))
        .unwrap();
        let report = Effectiveness {
            effective: false,
            report: "the command ended with exit code 7".to_owned(),
            by: Text(Principal::Administrator),
            time: approval.until,
        };
        for (ended, subject, details) in [
            (EndedRequest::Approved, "was approved", "once, until 2027-01-0"),
            (EndedRequest::Without(ApprovalEnding::TooLate), "has expired", "no answer from c"),
            (EndedRequest::Ran(report), "has failed", "the command ended with exit code 7"),
        ] {
            let notice = ended.notice(&approval, &cluster("prod"));
            let expected = format!("[prod] the request of deployer {subject} (prop_7)");
            assert_eq!(notice.subject, expected);
            let text = notice.text(4_000);
            assert!(text.contains(details), "{text}");
        }
    }
}
