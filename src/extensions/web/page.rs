//! Assembles a page: the template's HTML, the style, and one script.
//!
//! Style and script are part of the page, and its content security policy names them by their SHA-256. So a page needs
//! no other file than its logo, and nothing else can run in it, whatever users have written.

use std::sync::LazyLock;

use aegis_language::Language;
use askama::Template;
use bytes::Bytes;

use crate::invisible::visible;
use crate::scripts::{Script, hash};

const HTML: &str = "text/html; charset=utf-8";
/// The places in a template's HTML for the style and the script. Texts of users cannot contain them, since templates
/// escape `<`.
const STYLE_PLACE: &str = "<style></style>";
/// The beginning of the style element with the colour of a look.
const LOOK_STYLE: &str = "<style data-look>";
const SCRIPT_PLACE: &str = "<script type=\"module\"></script>";

static STYLE: LazyLock<String> = LazyLock::new(|| minified(include_str!("style.css")));
static STYLE_HASH: LazyLock<String> = LazyLock::new(|| hash(&STYLE));
/// Only the page of a draft needs these further rules.
static DRAFT_STYLE: LazyLock<String> = LazyLock::new(|| STYLE.clone() + &minified(include_str!("draft.css")));
static DRAFT_STYLE_HASH: LazyLock<String> = LazyLock::new(|| hash(&DRAFT_STYLE));

/// Removes comments and needless white space from a style sheet.
fn minified(mut rest: &str) -> String {
    let mut css = String::new();
    while let Some((before, comment)) = rest.split_once("/*") {
        css.push_str(before);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    css.push_str(rest);
    let lines = css.lines().map(str::trim).filter(|line| !line.is_empty());
    // Each line ends with a brace, a semicolon or a comma.
    let css: String = lines.collect();
    css.replace(": ", ":")
        .replace("; ", ";")
        .replace(" { ", "{")
        .replace(", ", ",")
        .replace(" > ", ">")
        .replace(";}", "}")
}

/// An answer for a browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HtmlPage {
    pub status: u16,
    pub content_type: &'static str,
    /// The content security policy.
    pub policy: String,
    pub body: Bytes,
}

impl HtmlPage {
    /// Renders a template, and adds the style and the script. `connects` is another origin that the script may ask.
    pub(crate) fn render(
        language: Language,
        status: u16,
        template: &impl Template,
        script: Script,
        connects: Option<&str>,
    ) -> Self {
        let html = html_of(language, template);
        let (style, style_hash) = match script {
            Script::Drafting => (&*DRAFT_STYLE, &*DRAFT_STYLE_HASH),
            _ => (&*STYLE, &*STYLE_HASH),
        };
        let (name, script) = (script, script.bundle(language));
        let look = html.split_once(LOOK_STYLE).and_then(|(_, rest)| rest.split_once("</style>"));
        let look = look.map_or_else(String::new, |(style, _)| format!(" 'sha256-{}'", hash(style)));
        let html = html.replacen(STYLE_PLACE, &format!("<style>{style}</style>"), 1).replacen(
            SCRIPT_PLACE,
            &format!("<script type=\"module\" data-name=\"{name:?}\">{}</script>", script.text),
            1,
        );
        let connects = connects.map_or_else(String::new, |origin| format!(" {origin}"));
        let policy = format!(
            "default-src 'none'; script-src 'sha256-{}'; style-src 'sha256-{}'{look}; connect-src 'self'{connects}; \
             img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'; \
             require-trusted-types-for 'script'; trusted-types 'none'",
            script.hash, style_hash
        );
        Self { status, content_type: HTML, policy, body: html.into() }
    }

    /// Renders a template that has a style, but no script and no form.
    pub(crate) fn without_script(language: Language, status: u16, template: &impl Template) -> Self {
        let style = format!("<style>{}</style>", *STYLE);
        Self {
            status,
            policy: format!(
                "default-src 'none'; style-src 'sha256-{}'; form-action 'none'; base-uri 'none'; \
                 frame-ancestors 'none'",
                *STYLE_HASH
            ),
            ..Self::file(HTML, html_of(language, template).replacen(STYLE_PLACE, &style, 1))
        }
    }

    /// Empties the style and the script, which an open page has already.
    pub(crate) fn bare(self) -> Self {
        let html = String::from_utf8_lossy(&self.body);
        let bare = html.split_once("<style>").and_then(|(head, rest)| {
            let (body, script) = rest.split_once("</style>")?.1.split_once("<script ")?;
            Some(format!("{head}{body}<script {}></script>", script.split_once('>')?.0))
        });
        Self { body: bare.map_or_else(|| self.body.clone(), Bytes::from), ..self }
    }

    /// Renders a part of a page. A script of the page inserts it.
    pub(crate) fn part(language: Language, template: &impl Template) -> Self {
        Self::file(HTML, html_of(language, template))
    }

    pub(crate) fn csv(body: String) -> Self {
        Self::file("text/csv; charset=utf-8", body)
    }

    /// An answer in which nothing may run or be loaded.
    pub(crate) fn file(content_type: &'static str, body: impl Into<Bytes>) -> Self {
        Self { status: 200, content_type, policy: "default-src 'none'".to_owned(), body: body.into() }
    }
}

fn html_of(language: Language, template: &impl Template) -> String {
    let html = template.render_with_values(&language);
    visible(&html.expect("templates only write to memory, and all their values can be shown"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_style_has_no_comments() {
        assert!(!STYLE.contains("/*") && STYLE.contains("--paper"));
        assert!(STYLE.len() < 18_500, "{}", STYLE.len());
    }
}
