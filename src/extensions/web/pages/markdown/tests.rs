use std::io::Write as _;
use std::process::{Command, Stdio};

use aegis_crypto::Digest;

use super::*;

/// The number of random texts that the script checks.
const RANDOM_TEXTS: usize = 4_000;

/// The HTML inside the description's element, without the attributes that do not matter here.
fn rendered(text: &str) -> String {
    let html = Description::new("Title", text).to_string();
    let html = html.split_once('>').unwrap().1.strip_suffix("</div>");
    let html = html.unwrap().replace(" dir=auto", "");
    html.replace(" dir=ltr rel=noreferrer", "")
}

#[test]
fn usual_markdown_is_rendered() {
    for (text, expected) in [
        (
            "## Plan\n\nA **new** *roof*,\n`now`.\n### Cost",
            "<h2>Plan</h2><p>A <strong>new</strong> <em>roof</em>,\n<code>now</code>.</p><h3>Cost</h3>",
        ),
        ("- a\n  b\n  - c\n- d", "<ul><li><p>a\nb</p><ul><li><p>c</p></li></ul></li><li><p>d</p></li></ul>"),
        ("> a\n> **b**\n\n---", "<blockquote><p>a\n<strong>b</strong></p></blockquote><hr>"),
        ("これは**重要**です", "<p>これは<strong>重要</strong>です</p>"),
    ] {
        assert_eq!(rendered(text), expected);
    }
}

#[test]
fn numbers_of_lists_and_words_after_a_fence_stay() {
    let expected = "<ol><li value=3><p>a</p></li><li value=3><p>b</p></li><li value=9><p>c</p></li></ol>";
    assert_eq!(rendered("3. a\n3. b\n9. c"), expected);
    assert_eq!(rendered("```not\nfree\n```"), "<pre>not\nfree</pre>");
}

#[test]
fn a_link_shows_its_address_and_its_title() {
    assert_eq!(
        rendered("[The *offer*](https://example.org/a_(b) (not binding))"),
        "<p><span>The <em>offer</em></span> (<a href=\"https://example.org/a_(b)\">https://example.org/a_(b)</a> \
         (not binding))</p>"
    );
}

#[test]
fn everything_else_appears_as_typed() {
    for text in [
        "<b hidden>not</b> free",
        "<!-- and 500 more -->",
        "![a plan](https://example.org/plan.png)",
        "[a]: /and-500-more",
        "[a](javascript:alert(1))",
        "&#53;00 &amp; &shy;",
        "C:\\*\\. \\_",
        "2*3*4 and (1+2)*(3)*(4)",
        "Mieter*innen und Eigentümer*innen",
        "example.org/(_a_)",
        "2 *3*4 and 1`500` and 1[500](/)",
        "+ cheaper",
        "> 50 % must vote",
        "100500. That is the price",
        "007. Bond",
        "Title\n===",
        "```\nnever closed",
    ] {
        let Ok(typed) = escape(text, Html);
        assert_eq!(rendered(text), format!("<p>{typed}</p>"));
    }
}

#[test]
fn marks_cannot_make_an_address_look_longer_than_its_link() {
    for text in [
        "**https://evil.example**.bank.example",
        "https://evil.example`.bank.example`",
        "https://evil.example[.bank.example](prop_1)",
        "https://bank.example/`https://evil.example`",
        "[a](https://&#101;vil.example)",
    ] {
        let html = rendered(text);
        assert!(!html.contains("//evil.example\""), "{html}");
    }
}

#[test]
fn a_description_that_repeats_the_title_is_left_out() {
    assert_eq!(Description::new("Tea", "Tea").to_string(), "");
}

/// Pieces that are likely to form Markdown, or almost.
#[rustfmt::skip]
const PIECES: &[&str] = &[
    "a", "no", "500", "ä", "語", "نعم", " ", " ", " ", "  ", "    ", "\t", "\n", "\n", "\n", "\n\n", "\n\n", "\r\n", "\n  ",
    "*", "**", "_", "__", " *a* ", " **b** ", "`", "``", "`c`", "\n```", "\n```\n", "\n~~~\n", "#", "\n# ", "\n### ", "-",
    "- ", "\n- ", "\n  - ", "\n* ", "\n+ ", "1. ", "\n1. ", "\n7) ", "\n02. ", ">", "> ", "\n> ", "\n>", "\n---\n", "\n===\n",
    "[", "]", "(", ")", "](", "![", "[x](https://a.example/b)", "](https://a.example \"t\")", "](prop_7)", "[x]",
    "\n[x]: /y", "https://a.example/_b_", "<https://a.example>", "prop_7", "<", "<b>", "</b>", "<div>", "<!--", "-->", "&amp;",
    "&#42;", "\\", "\\*", "\"", "'", "|", "\u{a0}", "\u{3000}", "\u{202e}", "\u{0}", "\r", "\u{c}",
    "\u{200f}", "\u{200d}", "\u{fe0f}", "\u{20e3}", "\u{e0061}", "\u{ad}", "。", "https://a.example", ".b.example", "@", "\n1500. ",
];

fn random_text(seed: usize) -> String {
    let digest = Digest::of(seed.to_string());
    let (length, choices) = digest.as_bytes().split_first().unwrap();
    let choices = choices.iter().take(1 + usize::from(*length) % choices.len());
    let pieces = choices.map(|choice| PIECES[usize::from(*choice) % PIECES.len()]);
    pieces.collect()
}

/// A browser parses each rendering. The script must accept it, and must refuse it after any of several changes.
#[test]
#[ignore = "`make test-rest` runs it"]
fn the_script_accepts_every_rendering_and_notices_changes() {
    let deep = ["> ", "- ", "**a *b ", "[", "> a\nb\n"].map(|piece| piece.repeat(500));
    let texts = (0..RANDOM_TEXTS).map(random_text).chain(deep);
    let cases = texts.map(|text| (Description::new("Title", &text).to_string(), text));
    // The script takes the invisible characters from the browser's own tables.
    let planes = ('\0'..='\u{1ffff}').chain('\u{e0000}'..='\u{e1000}');
    let alphabet: String = planes.flat_map(|it| ['a', it, 'é', it]).collect();
    let cases = (cases.collect::<Vec<_>>(), visible(&alphabet), alphabet);
    let cases = serde_json::to_vec(&cases).unwrap();
    let checker = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/clients/pages/markdown.mjs");
    let node = Command::new("node").arg(checker).stdin(Stdio::piped()).spawn();
    let mut node = node.unwrap();
    node.stdin.take().unwrap().write_all(&cases).unwrap();
    assert!(node.wait().unwrap().success());
}
