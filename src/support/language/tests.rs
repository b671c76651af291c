mod catalogues;

use askama::Template;
use proptest::prelude::*;

use crate::catalogue::{find_in, parse};
use crate::{Language, Text, t};

fn language(tag: &str) -> Language {
    Language::of_tag(tag).unwrap()
}

fn chosen(headers: &[(&'static str, &'static str)]) -> &'static str {
    Language::of_request(headers.iter().map(|(name, value)| (*name, value.as_bytes()))).tag()
}

#[test]
fn the_readers_choice_comes_before_the_browsers() {
    assert_eq!(chosen(&[]), "en");
    for (accepted, expected) in [
        ("de", "de"),
        ("DE-at,en;q=0.9", "de"),
        ("nl, fr;q=0.7, es;q=0.8", "es"),
        ("fr ; q=0.5, de;q=0.5", "fr"),
        ("ar;q=0, *", "en"),
        ("de;q=much, tlh", "en"),
    ] {
        assert_eq!(chosen(&[("accept-language", accepted)]), expected, "{accepted}");
    }
    let browser = ("accept-language", "de");
    assert_eq!(chosen(&[browser, ("cookie", "a=b"), ("cookie", "c=d; aegis-language=ar")]), "ar");
    assert_eq!(chosen(&[browser, ("cookie", "aegis-language=tlh")]), "de");
}

#[test]
fn a_choice_leads_back_to_its_page_and_to_no_other_site() {
    let address = language("fr").address("space=club");
    let [(_, location), (_, cookie), _] = Language::redirect("/decisions", &address[1..]).unwrap();
    assert_eq!(location, "./decisions?space=club");
    assert!(cookie.starts_with("aegis-language=fr; Path=/;"));
    let [(_, location), ..] = Language::redirect("//evil.example/\\x", "language=de").unwrap();
    assert_eq!(location, "./x");
    assert_eq!(Language::redirect("/search", "q=language=de"), None);
}

#[derive(Template)]
#[template(ext = "html", source = r#"<p title="{{ text.plain() }}">{{ text }}</p>"#)]
struct Page {
    text: Text,
}

#[test]
fn a_template_escapes_arguments_and_isolates_them_outside_of_english() {
    let text = t!("language-list", others = "<b>\"\u{e000}1\u{e002}", last = Text::untranslated("x & y"));
    let page = Page { text };
    let escaped = "&#60;b&#62;&#34;\u{e000}1\u{e002}";
    let english = format!("{escaped} and x &#38; y");
    assert_eq!(page.render().unwrap(), format!("<p title=\"{english}\">{english}</p>"));
    assert_eq!(
        page.render_with_values(&language("de")).unwrap(),
        format!("<p title=\"{escaped} und x &#38; y\"><bdi>{escaped}</bdi> und <bdi lang=\"en\">x &#38; y</bdi></p>")
    );
}

#[test]
fn a_tag_becomes_an_element_only_if_the_code_allows_it() {
    let html = |text: Text| text.to_html(Language::ENGLISH);
    let note = || t!("page-translated-by-model");
    assert!(html(note()).ends_with("&#60;a&#62;read them in English&#60;/a&#62;."));
    assert!(html(note().link("?a=\"")).ends_with("<a href=\"?a=&#34;\">read them in English</a>."));
    assert!(note().link("/").to_string().ends_with(", read them in English."));
}

#[test]
fn numbers_keep_their_digits_and_get_the_signs_of_the_language() {
    let days = |count: &str| t!("time-days", count = Text::number(count));
    assert_eq!(days("1"), "1 day");
    assert_eq!(days("1.0"), "1.0 days");
    assert_eq!(days("99999999999999999999999.5"), "99999999999999999999999.5 days");
    assert_eq!(days("1234.5").in_language(language("de")), "1234,5 Tage");
    let grouped = days("1234.5").figures();
    assert_eq!(grouped.to_html(Language::ENGLISH), "<data value=\"1234.5\">1,234.5</data> days");
    assert_eq!(grouped.in_language(language("de")), "1.234,5 Tage");
}

#[test]
fn a_missing_broken_or_outdated_translation_gives_way_to_english() {
    let english = parse("en", "good = A\nmissing = B\nbroken = C\nold = { $new }\ntagged = D\n");
    let german = parse("de", "\u{feff}good = E\r\nbroken = {\r\nold = { $old }\r\ntagged = <i>F</i>\r\n");
    let is_translated = |id| std::ptr::eq(find_in(&german, &english, id).unwrap().0, &german);
    assert_eq!(["good", "missing", "broken", "old", "tagged"].map(is_translated), [true, false, false, false, false]);
}

#[test]
fn the_pseudo_locale_has_no_plain_letters_and_is_longer() {
    let text = t!("page-translated-by-model").link("/");
    let (english, pseudo) = (text.to_string(), text.in_language(Language::PSEUDO));
    assert!(!pseudo.contains(|char: char| char.is_ascii_alphabetic()), "{pseudo}");
    let letters = |text: &str| text.chars().filter(|char| char.is_alphabetic()).count();
    assert!(letters(&pseudo) * 100 >= letters(&english) * 138);
    assert!(text.to_html(Language::PSEUDO).contains("<a href=\"/\">"));
}

#[test]
fn scripts_get_only_the_messages_that_they_name() {
    assert_eq!(
        Language::ENGLISH.script_messages(["time-days", "no such message"]),
        r#"{"time-days":[["count",{"one":[["count"]," day"],"other":[["count"]," days"]},"other"]]}"#
    );
    assert!(!Language::ENGLISH.script_messages(["page-translated-by-model"]).contains('<'));
}

proptest! {
    #[test]
    fn any_header_gives_a_language(value in prop::collection::vec(any::<u8>(), 0..40), words in "[deqar;=,.01 *-]{0,30}") {
        for name in ["cookie", "accept-language"] {
            let found = Language::of_request([(name, &value[..]), (name, words.as_bytes())]);
            prop_assert!(Language::all().any(|known| known == found));
        }
    }

    #[test]
    fn no_argument_adds_markup(name in "\\PC*", digits in "[0-9.eE+-]{0,25}|inf|NaN") {
        let text = t!("language-list", others = name, last = t!("time-days", count = Text::number(digits)));
        for language in Language::all() {
            let html = text.to_html(language).replace("<bdi>", "").replace("</bdi>", "");
            prop_assert!(!html.contains(['<', '>', '"', '\'']), "{html}");
        }
    }
}
