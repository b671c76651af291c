//! The registrar's answers to requests that fail.

use aegis_client::ClientError;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use serde_json::json;

use crate::invitation::NotEnrolled;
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

impl From<NotEnrolled> for JoinRefusal {
    fn from(error: NotEnrolled) -> Self {
        refusal(StatusCode::FORBIDDEN, "not_invited", error)
    }
}

impl From<ClientError> for JoinRefusal {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::Refused(problem) => {
                refusal(StatusCode::CONFLICT, "refused", problem.detail)
            }
            error => refusal(StatusCode::BAD_GATEWAY, "cluster", error),
        }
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
