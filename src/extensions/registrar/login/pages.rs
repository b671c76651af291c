//! The registrar's web pages. They run no scripts, and each page says what to do next.

use aegis_crypto::Digest;
use aegis_language::{Language, Text, ToText, t};
use aegis_mailing::ALLOW_PATH;
use axum::Extension;
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::{HeaderName, StatusCode, Uri, header};

use crate::login::LoginError;
use crate::login::provider::ProviderError;

/// The path to which the provider sends a browser back.
pub(crate) const CALLBACK_PATH: &str = "/callback";
const STYLE: &str = "body{font:1.1rem/1.5 system-ui,sans-serif;max-width:40rem;margin:2rem auto;padding:0 1rem;\
                     overflow-wrap:anywhere}\
                     h1{line-height:1.2}button{font:inherit;padding:.6rem 1.2rem}pre{overflow-x:auto;direction:ltr}\
                     footer{margin-top:3rem}";

pub(crate) fn paragraph(text: Text) -> Text {
    text.within("p", &[])
}

/// A paragraph that is one link.
pub(crate) fn link(words: Text, address: &str) -> Text {
    paragraph(words.within("a", &[("href", address)]))
}

pub(crate) fn log_in() -> Text {
    link(t!("registrar-log-in"), "login")
}

/// A page that browsers do not cache.
#[derive(Clone)]
pub(crate) struct RegistrarPage {
    title: Text,
    body: Text,
    /// A command for a terminal, as HTML. It ends the page.
    command: Option<String>,
}

impl RegistrarPage {
    pub(crate) fn new(paragraphs: impl IntoIterator<Item: ToText>) -> Self {
        Self::titled(t!("registrar-title"), Text::joined(paragraphs, "\n"))
    }

    pub(crate) const fn titled(title: Text, body: Text) -> Self {
        Self { title, body, command: None }
    }

    pub(crate) fn with_command(self, html: String) -> Self {
        Self { command: Some(html), ..self }
    }

    /// `uri` is the address at which the page was requested.
    pub(crate) fn html(&self, language: Language, uri: &Uri) -> String {
        let (tag, direction) = (language.tag(), language.direction());
        let [title, body, footer] =
            [&self.title.plain(), &self.body, &footer(language, uri)].map(|text| text.to_html(language));
        let command = self.command.as_ref().map_or_else(String::new, |command| format!("<pre>{command}</pre>\n"));
        format!(
            "<!doctype html>\n<html lang=\"{tag}\" dir=\"{direction}\">\n\
             <meta name=\"viewport\" content=\"width=device-width\">\n\
             <title>{title}</title>\n<style>{STYLE}</style>\n{body}\n{command}{footer}\n</html>\n"
        )
    }
}

/// Lists the languages, and says if a model has translated the page.
fn footer(language: Language, uri: &Uri) -> Text {
    let is_allowing = uri.path().starts_with(ALLOW_PATH.trim_end_matches("{token}"));
    // A link cannot repeat a login or a form, so it leads to the start page.
    let address = |other: Language| match uri.path() {
        CALLBACK_PATH => format!("./{}", other.address("")),
        _ if is_allowing => format!("../../{}", other.address("")),
        _ => other.address(uri.query().unwrap_or_default()),
    };
    let choices = Language::all().map(|other| {
        let (address, current) = (address(other), (other == language).to_string());
        let attributes = [("href", &*address), ("lang", other.tag()), ("rel", "nofollow"), ("aria-current", &current)];
        Text::verbatim(other.name()).within("a", &attributes)
    });
    let label = t!("languages-language").in_language(language);
    let choices = Text::joined(choices, " · ").within("nav", &[("aria-label", &label)]);
    let note = t!("page-translated-by-model").link(address(Language::ENGLISH));
    let note = language.is_model_translated().then(|| paragraph(note));
    Text::joined([Some(choices), note], "\n").within("footer", &[])
}

/// [`answer_in_language`](crate::languages::answer_in_language) writes the body.
impl IntoResponse for RegistrarPage {
    fn into_response(self) -> Response {
        let name = HeaderName::from_static;
        let style_hash = STANDARD.encode(Digest::of(STYLE));
        let policy = format!("default-src 'none'; style-src 'sha256-{style_hash}'; frame-ancestors 'none'");
        let headers = [
            (header::CONTENT_TYPE, "text/html; charset=utf-8"),
            (header::CACHE_CONTROL, "no-store"),
            (name("referrer-policy"), "no-referrer"),
            (name("x-content-type-options"), "nosniff"),
            (name("content-security-policy"), policy.as_str()),
        ];
        (headers, Extension(self)).into_response()
    }
}

#[derive(Debug)]
pub(crate) struct ErrorPage {
    status: StatusCode,
    body: Text,
}

impl ErrorPage {
    pub(crate) fn new(status: StatusCode, reason: Text, way_on: Option<Text>) -> Self {
        let body = Text::joined([Some(paragraph(reason.sentence())), way_on], "\n");
        Self { status, body }
    }

    pub(crate) fn not_found() -> Self {
        let start = link(t!("registrar-back-start"), "./");
        Self::new(StatusCode::NOT_FOUND, t!("registrar-there-no-such-page"), Some(start))
    }
}

impl IntoResponse for ErrorPage {
    fn into_response(self) -> Response {
        (self.status, RegistrarPage::new([self.body])).into_response()
    }
}

impl From<LoginError> for ErrorPage {
    fn from(error: LoginError) -> Self {
        let (status, way_on) = match &error {
            LoginError::TooMany => (StatusCode::SERVICE_UNAVAILABLE, log_in()),
            LoginError::Provider(ProviderError::Away { .. } | ProviderError::Unfit(_)) => {
                (StatusCode::BAD_GATEWAY, log_in())
            }
            LoginError::NoSuchLogin | LoginError::Refused(_) => (StatusCode::FORBIDDEN, log_in()),
            LoginError::NotAdmitted(_) => {
                (StatusCode::FORBIDDEN, link(t!("registrar-log-another-account"), "login?again"))
            }
        };
        Self::new(status, error.to_text(), Some(way_on))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_is_shown_as_a_sentence_in_the_language_of_the_reader() {
        let page = RegistrarPage::new([ErrorPage::from(LoginError::TooMany).body]);
        let uri = Uri::from_static("/login?again");
        let [english, other] = [Language::ENGLISH, Language::PSEUDO].map(|it| page.html(it, &uri));
        assert!(english.contains("<p>Too many people") && english.contains("minutes.</p>"));
        assert!(other.contains("<html lang=\"en-XA\" dir=\"ltr\">") && !other.contains("people"));
        assert!(other.contains("href=\"?again&#38;language=en\""), "{other}");
    }
}
