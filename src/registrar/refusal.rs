//! The registrar's answers to requests that fail.

use aegis_client::ClientError;
use aegis_files::state::StateError;
use aegis_ledger::INVITATION_RULE;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use serde_json::json;

use crate::invitation::NotEnrolled;
use crate::inviter::InviteError;
use crate::provider::chain;
use crate::queue::QueueError;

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

pub(crate) fn used() -> JoinRefusal {
    let detail = "the invitation has already been used; ask for another one, or log in again";
    refusal(StatusCode::CONFLICT, "used", detail)
}

impl From<InviteError> for JoinRefusal {
    fn from(error: InviteError) -> Self {
        match error {
            InviteError::Cluster(error) => error.into(),
            error => refusal(StatusCode::INTERNAL_SERVER_ERROR, "internal", chain(&error)),
        }
    }
}

impl From<StateError> for JoinRefusal {
    fn from(error: StateError) -> Self {
        QueueError::State(error).into()
    }
}

impl From<NotEnrolled> for JoinRefusal {
    fn from(error: NotEnrolled) -> Self {
        refusal(StatusCode::FORBIDDEN, "not_invited", error)
    }
}

impl From<ClientError> for JoinRefusal {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::Refused(problem) => {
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
        refusal(status, code, chain(&error))
    }
}
