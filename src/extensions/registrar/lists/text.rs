//! Cleans and compares the texts in a list's cells.

use aegis_language::{Text, ToText, t};
use unicode_normalization::UnicodeNormalization as _;

/// The longest quotation of a cell in a message, in characters.
const QUOTED_CHARS_MAX: usize = 60;
/// The longest mail address (RFC 5321).
const ADDRESS_BYTES_MAX: usize = 254;

/// Returns the start of a cell for a message.
pub(super) fn quoted(cell: &str) -> String {
    let shown = cell.chars().filter(|char| !is_invisible(*char)).map(|char| if char.is_control() { ' ' } else { char });
    shown.take(QUOTED_CHARS_MAX).collect()
}

/// Removes what comes along when people copy a text: invisible characters, repeated spaces, and the separate accents of
/// macOS.
pub(super) fn cleaned(cell: &str) -> String {
    let composed: String;
    let text = if cell.is_ascii() {
        cell
    } else {
        composed = cell.chars().filter(|char| !is_invisible(*char)).nfc().collect();
        &composed
    };
    let words: Vec<_> = text.trim().split([' ', '\u{a0}', '\u{202f}']).filter(|word| !word.is_empty()).collect();
    words.join(" ")
}

/// The joiners U+200C and U+200D are not among these, since Persian and Indian names need them.
const fn is_invisible(char: char) -> bool {
    matches!(char, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'
        | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Whether a cell is an address, a number or the like, and so no part of a name.
pub(super) fn is_data(cell: &str) -> bool {
    cell.contains(|char: char| char == '@' || char.is_ascii_digit())
}

/// Returns the mail address in a cell like `ann@example.org` or `Ann <ann@example.org>`, if there is exactly one.
pub(super) fn address(cell: &str) -> Option<&str> {
    let address = named_address(cell).map_or(cell, |(_, address)| address);
    let address = address.strip_prefix("mailto:").unwrap_or(address);
    let (user, host) = address.split_once('@')?;
    let fits = |part: &str, marks: &str| {
        let is_plain = |char: char| char.is_alphanumeric() || marks.contains(char);
        let mut labels = part.split('.');
        labels.all(|label| !label.is_empty() && label.chars().all(is_plain))
    };
    let is_address = address.len() <= ADDRESS_BYTES_MAX
        && fits(user, "!#$%&'*+-/=?^_`{|}~")
        && fits(host, "-")
        && host.contains('.');
    is_address.then_some(address)
}

/// Splits `Ann <ann@example.org>`, as mail programs copy it, or `Ann (ann@example.org)`.
pub(super) fn named_address(cell: &str) -> Option<(&str, &str)> {
    let in_angles = || cell.strip_suffix('>')?.split_once('<');
    let (name, address) = in_angles().or_else(|| cell.strip_suffix(')')?.rsplit_once('('))?;
    let name = name.trim().trim_matches('"');
    (address.contains('@') && !name.contains('@')).then_some((name, address.trim()))
}

/// Names some lines, like `lines 3, 4 and 9`.
pub(super) fn lines(numbers: &[u64]) -> Text {
    const NAMED_MAX: usize = 8;
    let named = numbers.iter().take(NAMED_MAX).map(ToText::to_text);
    let count = numbers.len().saturating_sub(NAMED_MAX);
    let more = (count > 0).then(|| t!("registrar-more-lines", count));
    let lines = Text::list(named.chain(more));
    t!("registrar-lines", count = numbers.len(), lines)
}
