//! The registrar's web pages. They run no scripts, and each page says what to do next.

use aegis_crypto::Digest;
use aegis_explain::sentence;
use axum::response::{Html, IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::{HeaderName, StatusCode, header};

use crate::login::LoginError;
use crate::login::provider::ProviderError;

/// A link to log in.
pub(crate) const LOG_IN: &str = "<p><a href=\"login\">Log in</a></p>";
/// A link to log in with another account.
const LOG_IN_AGAIN: &str = "<p><a href=\"login?again\">Log in with another account</a></p>";
const START: &str = "<p><a href=\"./\">Back to the start</a></p>";
const STYLE: &str = "body{font:1.1rem/1.5 system-ui,sans-serif;max-width:40rem;margin:2rem auto;padding:0 1rem}\
                     h1{line-height:1.2}button{font:inherit;padding:.6rem 1.2rem}pre{overflow-x:auto}";

/// Escapes a text for HTML.
pub(crate) fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for char in text.chars() {
        match char {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\'' => escaped.push_str("&#39;"),
            _ => escaped.push(char),
        }
    }
    escaped
}

pub(crate) fn page(status: StatusCode, body: &str) -> Response {
    titled_page(status, "Take part", body)
}

/// Builds a page that browsers do not cache.
pub(crate) fn titled_page(status: StatusCode, title: &str, body: &str) -> Response {
    let name = HeaderName::from_static;
    let style_hash = STANDARD.encode(Digest::of(STYLE));
    let policy =
        format!("default-src 'none'; style-src 'sha256-{style_hash}'; frame-ancestors 'none'");
    let headers = [
        (header::CACHE_CONTROL, "no-store"),
        (name("referrer-policy"), "no-referrer"),
        (name("x-content-type-options"), "nosniff"),
        (name("content-security-policy"), policy.as_str()),
    ];
    let page = format!(
        "<!doctype html>\n<html lang=\"en\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title>\n<style>{STYLE}</style>\n{body}\n</html>\n"
    );
    (status, headers, Html(page)).into_response()
}

#[derive(Debug)]
pub(crate) struct ErrorPage {
    status: StatusCode,
    reason: String,
    way_on: &'static str,
}

impl ErrorPage {
    pub(crate) fn new(status: StatusCode, reason: impl ToString, way_on: &'static str) -> Self {
        Self {
            status,
            reason: reason.to_string(),
            way_on,
        }
    }

    pub(crate) fn not_found() -> Self {
        Self::new(StatusCode::NOT_FOUND, "There is no such page.", START)
    }
}

impl IntoResponse for ErrorPage {
    fn into_response(self) -> Response {
        let reason = escaped(&sentence(&self.reason));
        page(self.status, &format!("<p>{reason}</p>\n{}", self.way_on))
    }
}

impl From<LoginError> for ErrorPage {
    fn from(error: LoginError) -> Self {
        let (status, way_on) = match &error {
            LoginError::TooMany => (StatusCode::SERVICE_UNAVAILABLE, LOG_IN),
            LoginError::Provider(ProviderError::Away { .. } | ProviderError::Unfit(_)) => {
                (StatusCode::BAD_GATEWAY, LOG_IN)
            }
            LoginError::NoSuchLogin | LoginError::Refused(_) => (StatusCode::FORBIDDEN, LOG_IN),
            LoginError::NotAdmitted(_) => (StatusCode::FORBIDDEN, LOG_IN_AGAIN),
        };
        Self::new(status, error, way_on)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_from_users_is_escaped_in_pages() {
        assert_eq!(
            escaped("Ann <b> & 'co'"),
            "Ann &lt;b&gt; &amp; &#39;co&#39;"
        );
    }

    #[test]
    fn an_error_is_shown_as_a_sentence() {
        assert_eq!(sentence("it is late"), "It is late.");
        assert_eq!(sentence("Try again!"), "Try again!");
    }
}
