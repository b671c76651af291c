//! Compares the renderings with the script that checks them in a browser.

use std::io::Write as _;
use std::process::{Command, Stdio};

use aegis_crypto::Digest;

use super::*;

/// The number of random texts that the script checks.
const RANDOM_TEXTS: usize = 4_000;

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
fn the_script_accepts_every_rendering_and_notices_changes() {
    aegis_testkit::needs!("chromium", "node_modules");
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
