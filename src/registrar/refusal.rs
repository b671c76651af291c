//! The registrar's answers to requests that fail.

use aegis_answers::ProblemDocument;
use aegis_client::ClientError;
use aegis_client::others::with_causes;
use aegis_files::state::StateError;
use aegis_ledger::INVITATION_RULE;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use serde_json::json;

use crate::folder::queue::QueueError;
use crate::invitation::NotEnrolled;
use crate::inviter::InviteError;

/// An error answer, in the form of the API's problem documents.
pub(crate) struct JoinRefusal {
    status: StatusCode,
    code: &'static str,
    detail: String,
}

impl JoinRefusal {
    pub(crate) fn detail(&self) -> &str {
        &self.detail
    }

    #[cfg(test)]
    pub(crate) const fn code(&self) -> &'static str {
        self.code
    }

    /// Whether the same request would be refused again.
    pub(crate) fn is_final(&self) -> bool {
        self.status.is_client_error()
    }
}

impl IntoResponse for JoinRefusal {
    fn into_response(self) -> Response {
        let body =
            json!({"status": self.status.as_u16(), "code": self.code, "detail": self.detail});
        let form = [(header::CONTENT_TYPE, "application/problem+json")];
        (self.status, form, body.to_string()).into_response()
    }
}

pub(crate) fn refusal(
    status: StatusCode,
    code: &'static str,
    detail: impl ToString,
) -> JoinRefusal {
    let detail = detail.to_string();
    JoinRefusal {
        status,
        code,
        detail,
    }
}

pub(crate) fn not_signed(detail: &str) -> JoinRefusal {
    refusal(StatusCode::FORBIDDEN, "not_signed", detail)
}

pub(crate) fn used() -> JoinRefusal {
    let detail = "the invitation has already been used; ask for another one, or log in again";
    refusal(StatusCode::CONFLICT, "used", detail)
}

impl From<InviteError> for JoinRefusal {
    fn from(error: InviteError) -> Self {
        match error {
            InviteError::Cluster(error) => error.into(),
            error => refusal(
                StatusCode::INTERNAL_SERVER_ERROR,
                "internal",
                with_causes(&error),
            ),
        }
    }
}

impl From<NotEnrolled> for JoinRefusal {
    fn from(error: NotEnrolled) -> Self {
        refusal(StatusCode::FORBIDDEN, "not_invited", error)
    }
}

/// Returns false for trouble of the cluster or of the registrar, such as a full disk or a token that was replaced. Such
/// trouble passes, and must not end a key that waits.
fn is_about_the_request(problem: &ProblemDocument) -> bool {
    !matches!(problem.status, 401 | 408 | 429 | 500..)
        && !matches!(problem.code.as_str(), "stale_seq" | "idempotency_mismatch")
}

impl From<ClientError> for JoinRefusal {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::Refused(problem) if is_about_the_request(&problem) => {
                // The rule's name means nothing to members.
                let detail = problem.detail.strip_prefix(&format!("{INVITATION_RULE}: "));
                refusal(
                    StatusCode::CONFLICT,
                    "refused",
                    detail.unwrap_or(&problem.detail),
                )
            }
            error => refusal(StatusCode::BAD_GATEWAY, "cluster", error),
        }
    }
}

impl From<StateError> for JoinRefusal {
    fn from(error: StateError) -> Self {
        QueueError::from(error).into()
    }
}

impl From<QueueError> for JoinRefusal {
    fn from(error: QueueError) -> Self {
        let (status, code) = match error {
            QueueError::Full => (StatusCode::SERVICE_UNAVAILABLE, "queue_full"),
            QueueError::Refused => (StatusCode::FORBIDDEN, "request_refused"),
            QueueError::UnknownRequest(_) => (StatusCode::NOT_FOUND, "unknown_request"),
            QueueError::Secret(_) | QueueError::State(_) => {
                (StatusCode::INTERNAL_SERVER_ERROR, "internal")
            }
        };
        refusal(status, code, with_causes(&error))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_refusals_by_the_rules_are_final() {
        for (status, code, is_final) in [
            (422, "policy_violation", true),
            (409, "agent_removed", true),
            (401, "unauthenticated", false),
            (409, "stale_seq", false),
            (504, "outcome_unknown", false),
            (507, "low_space", false),
        ] {
            let error = ClientError::Refused(Box::new(ProblemDocument {
                status,
                code: code.to_owned(),
                ..ProblemDocument::default()
            }));
            assert_eq!(JoinRefusal::from(error).is_final(), is_final, "{code}");
        }
    }
}
