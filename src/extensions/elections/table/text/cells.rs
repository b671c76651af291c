//! What the text of a cell can mean, in any column.

use super::heading::rank;
use crate::names::key;

/// CIVS and Elekto write this for a candidate whom a ballot compares with nobody.
const NO_OPINION: &str = "no opinion";
/// Cells that mean that the voter has made no choice.
const UNRANKED: [&str; 16] = [
    "",
    "-",
    "--",
    "–",
    "—",
    "n/a",
    "n.a",
    "#n/a",
    NO_OPINION,
    "no preference",
    "no choice",
    "no answer",
    "not ranked",
    "unranked",
    "skipped",
    "(blank)",
];
/// Cells that mean the same in place of a rank. In place of a name, they can also be an option.
const EMPTY_OR_OPTION: [&str; 7] = ["na", "nan", "null", "none", "blank", "abstain", "abstention"];
pub(crate) const TICKED: [&str; 12] =
    ["x", "ok", "✓", "✔", "☑", "✅", "true", "wahr", "on", "checked", "selected", "approve"];
pub(crate) const UNTICKED: [&str; 6] = ["☐", "false", "falsch", "off", "unchecked", "not selected"];
/// These are also the answers to a motion.
pub(crate) const YES: [&str; 7] = ["yes", "y", "ja", "oui", "sí", "si", "sim"];
pub(crate) const NO: [&str; 5] = ["no", "n", "nein", "non", "não"];

pub(crate) fn is_among(cell: &str, words: &[&str]) -> bool {
    // Forms write no-break spaces and full-width letters.
    let plain = (!cell.is_ascii()).then(|| key(cell));
    let cell = plain.as_deref().unwrap_or(cell).trim_end_matches('.');
    words.iter().any(|word| cell.eq_ignore_ascii_case(word))
}

pub(crate) fn is_unranked(cell: &str) -> bool {
    is_among(cell, &UNRANKED)
}

pub(crate) fn is_no_opinion(cell: &str) -> bool {
    is_among(cell, &[NO_OPINION])
}

pub(crate) fn is_empty_or_option(cell: &str) -> bool {
    is_among(cell, &EMPTY_OR_OPTION)
}

/// Whether a cell has a date with the time of day.
pub(crate) fn is_time(cell: &str) -> bool {
    cell.contains(':') && cell.bytes().filter(u8::is_ascii_digit).count() >= 7
}

/// Whether a text has a date or a time of day, like `4 March 2027` or `10:00`.
pub(crate) fn is_date(text: &str) -> bool {
    text.split(|char: char| !char.is_ascii_digit()).filter(|digits| !digits.is_empty()).count() > 1
}

pub(crate) fn is_address(cell: &str) -> bool {
    let is_wallet = cell.len() >= 42 && cell.starts_with("0x");
    is_wallet || (cell.contains('@') && cell.contains('.') && !cell.starts_with('@') && !cell.contains(' '))
}

/// Whether a cell has a number, a tick, or a word for no tick.
pub(crate) fn is_mark(cell: &str) -> bool {
    rank(cell).is_some() || is_word(cell) || is_among(cell, &TICKED) || is_among(cell, &UNTICKED)
}

pub(crate) fn is_word(cell: &str) -> bool {
    is_among(cell, &YES) || is_among(cell, &NO)
}
