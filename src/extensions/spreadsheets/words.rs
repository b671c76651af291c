//! Splits a text into words that can be compared.

use unicode_normalization::UnicodeNormalization as _;

/// Texts are compared by this many characters. One character can decompose into 18.
const COMPARED_CHARS_MAX: usize = 600;

/// Returns the words of a text in lower case, without accents and punctuation.
pub fn words(text: &str) -> Vec<String> {
    let plain = if text.is_ascii() {
        text[..text.len().min(COMPARED_CHARS_MAX)].to_ascii_lowercase()
    } else {
        let is_accent = |char: &char| matches!(char, '\u{300}'..='\u{36f}');
        let start = text.chars().take(COMPARED_CHARS_MAX);
        let parts = start.nfkd().take(COMPARED_CHARS_MAX);
        let plain: String = parts.filter(|char| !is_accent(char)).collect();
        plain.to_lowercase()
    };
    let is_mark = unicode_normalization::char::is_combining_mark;
    let words = plain.split(|char: char| !char.is_alphanumeric() && !is_mark(char)).filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

/// Returns the same text for `Lee, Zoë` and `zoe lee`.
pub fn loosely(name: &str) -> String {
    let mut words = words(name);
    words.sort_unstable();
    words.join(" ")
}
