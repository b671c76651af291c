//! The words for the reason of a refusal. A script shows them in place of `detail`.

use std::collections::BTreeMap;

use aegis_explain::ProblemReason;

use crate::invisible::visible;
use crate::page::HtmlPage;
use crate::request::BrowserRequest;

const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// Answers `/refusal?reason=R&NAME=VALUE`.
pub(super) fn part(request: &BrowserRequest<'_>) -> HtmlPage {
    let mut arguments = BTreeMap::from_iter(form_urlencoded::parse(request.query.as_bytes()).into_owned());
    let reason = arguments.remove("reason").unwrap_or_default();
    let text = ProblemReason { reason, arguments }.text();
    match text {
        Some(text) => HtmlPage::file(PLAIN_TEXT, visible(&text.in_language(request.language))),
        None => {
            HtmlPage { status: 404, ..HtmlPage::file(PLAIN_TEXT, "there is no such reason, or it lacks an argument") }
        }
    }
}

#[cfg(test)]
mod tests {
    use aegis_language::Language;

    use super::*;

    fn answer(query: &str) -> (u16, String) {
        let page = part(&BrowserRequest {
            path: "refusal",
            query,
            reader: None,
            signs: false,
            form: None,
            language: Language::ENGLISH,
        });
        (page.status, String::from_utf8(page.body.to_vec()).unwrap())
    }

    #[test]
    fn every_reason_has_a_message_that_shows_all_its_arguments() {
        for (reason, names) in ProblemReason::ALL {
            let values = || names.iter().zip(701..);
            let arguments = values().map(|(name, value)| format!("&{name}={value}"));
            let (status, words) = answer(&format!("reason={reason}{}", String::from_iter(arguments)));
            assert!(status == 200 && words.contains(' '), "{reason}: {words}");
            assert!(!words.starts_with(char::is_uppercase) && !words.ends_with('.'), "{words}");
            assert!(values().all(|(_, value)| words.contains(&value.to_string())), "{words}");
        }
    }

    #[test]
    fn an_unknown_or_incomplete_reason_is_not_found() {
        for query in ["", "reason=weather", "reason=too_many_keys"] {
            assert_eq!(answer(query).0, 404, "{query}");
        }
    }
}
