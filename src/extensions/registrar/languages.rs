//! Writes the registrar's pages and refusals in the language of their request.
//!
//! A route answers with a [`RegistrarPage`] or a [`JoinRefusal`], whose words have no language yet. So no function that
//! can fail has to know the language.

use aegis_language::Language;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, Method, StatusCode, header};

use crate::login::pages::RegistrarPage;
use crate::refusal::JoinRefusal;

/// Gives the routes the language as an extension of the request, and writes the bodies of pages and refusals.
pub(crate) async fn answer_in_language(mut request: Request, next: Next) -> Response {
    let uri = request.uri().clone();
    // In other requests, the parameter `language` is the language of invitations.
    if request.method() == Method::GET
        && let Some(headers) = Language::redirect(uri.path(), uri.query().unwrap_or_default())
    {
        return (StatusCode::SEE_OTHER, headers).into_response();
    }
    let headers = request.headers().iter();
    let language = Language::of_request(headers.map(|(name, value)| (name.as_str(), value.as_bytes())));
    request.extensions_mut().insert(language);
    let (mut head, body) = next.run(request).await.into_parts();
    let written = match (head.extensions.get::<RegistrarPage>(), head.extensions.get::<JoinRefusal>()) {
        (Some(page), _) => page.html(language, &uri),
        (_, Some(refusal)) => refusal.json(language).to_string(),
        (None, None) => return Response::from_parts(head, body),
    };
    head.headers.remove(header::CONTENT_LENGTH);
    head.headers.append(header::VARY, HeaderValue::from_static("accept-language, cookie"));
    Response::from_parts(head, written.into())
}
