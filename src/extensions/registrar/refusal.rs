//! The registrar's answers to requests that fail.

use aegis_answers::ProblemDocument;
use aegis_client::ClientError;
use aegis_client::others::with_causes;
use aegis_explain::ProblemReason;
use aegis_files::state::StateError;
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::INVITATION_RULE;
use axum::Extension;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use serde_json::{Value, json};

use crate::folder::queue::QueueError;
use crate::invitation::NotEnrolled;
use crate::inviter::InviteError;

/// An error answer, in the form of the API's problem documents.
#[derive(Clone)]
pub(crate) struct JoinRefusal {
    status: StatusCode,
    code: &'static str,
    detail: Text,
}

impl JoinRefusal {
    pub(crate) fn detail(&self) -> String {
        self.detail.to_string()
    }

    /// `detail` is always English. `message` has its translation, if there is one.
    pub(crate) fn json(&self, language: Language) -> Value {
        let mut body = json!({"status": self.status.as_u16(), "code": self.code, "detail": self.detail()});
        let message = self.detail.in_language(language);
        if body["detail"] != message {
            body["message"] = message.into();
        }
        body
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

/// [`answer_in_language`](crate::languages::answer_in_language) writes the body.
impl IntoResponse for JoinRefusal {
    fn into_response(self) -> Response {
        let form = [(header::CONTENT_TYPE, "application/problem+json")];
        (self.status, form, Extension(self)).into_response()
    }
}

pub(crate) fn refusal(status: StatusCode, code: &'static str, detail: Text) -> JoinRefusal {
    JoinRefusal { status, code, detail }
}

pub(crate) fn not_signed(detail: Text) -> JoinRefusal {
    refusal(StatusCode::FORBIDDEN, "not_signed", detail)
}

pub(crate) fn used() -> JoinRefusal {
    let detail = t!("registrar-invitation-already-been");
    refusal(StatusCode::CONFLICT, "used", detail)
}

impl From<InviteError> for JoinRefusal {
    fn from(error: InviteError) -> Self {
        match error {
            InviteError::Cluster(error) => error.into(),
            error => refusal(StatusCode::INTERNAL_SERVER_ERROR, "internal", Text::untranslated(with_causes(&error))),
        }
    }
}

impl From<NotEnrolled> for JoinRefusal {
    fn from(error: NotEnrolled) -> Self {
        refusal(StatusCode::FORBIDDEN, "not_invited", error.to_text())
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
                let detail = problem.detail.strip_prefix(&format!("{INVITATION_RULE}: ")).unwrap_or(&problem.detail);
                let detail = match ProblemReason::of_problem(&problem).and_then(|reason| reason.text()) {
                    Some(translated) => Text::english_or(detail, translated),
                    None => Text::untranslated(detail),
                };
                refusal(StatusCode::CONFLICT, "refused", detail)
            }
            error => refusal(StatusCode::BAD_GATEWAY, "cluster", Text::untranslated(error)),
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
            QueueError::Secret(_) | QueueError::State(_) => (StatusCode::INTERNAL_SERVER_ERROR, "internal"),
        };
        refusal(status, code, error.to_text())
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

    #[test]
    fn a_refusal_stays_english_and_has_its_translation_beside_it() {
        let mut translated = used().json(Language::PSEUDO);
        let message = translated.as_object_mut().unwrap().remove("message");
        assert!(!message.unwrap().to_string().is_ascii());
        assert_eq!(translated, used().json(Language::ENGLISH));
        let untranslated = not_signed(Text::untranslated("no")).json(Language::PSEUDO);
        assert_eq!(untranslated.get("message"), None);
    }
}
