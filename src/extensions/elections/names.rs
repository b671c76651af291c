//! The names of candidates: their ids, and the spellings that mean the same name.

use std::collections::BTreeSet;

use aegis_files::text::is_invisible;
use aegis_ledger::OptionId;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use super::fault::{self, FileFault};

/// The longest name of a candidate, in characters.
pub(super) const NAME_CHARS_MAX: usize = 100;
/// The longest title, in characters. Longer ones are cut off.
const TITLE_CHARS_MAX: usize = 200;
/// The longest id that is made from a name, in characters.
const ID_CHARS_MAX: usize = 40;
/// In shorter words, one other letter makes another name rather than a typing error.
const MISTYPED_CHARS_LEAST: usize = 4;

/// Normalizes a text: composed letters (macOS writes accents as separate characters) and single spaces.
fn line(text: &str) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let line: String = words.join(" ").nfc().collect();
    (!line.is_empty() && !line.chars().any(char::is_control)).then_some(line)
}

pub(super) fn name(text: &str) -> Result<String, FileFault> {
    let name = line(text).filter(|name| name.chars().count() <= NAME_CHARS_MAX);
    name.ok_or_else(|| FileFault::Name { found: fault::quoted(text) })
}

pub(super) fn title(text: &str) -> Option<String> {
    line(text).map(|title| title.chars().take(TITLE_CHARS_MAX).collect())
}

/// Replaces the numbers by which a file calls its candidates with the `given` names, and adds those that it does not mention.
pub(super) fn numbered_names(numbers: Vec<String>, given: &[String]) -> Result<Vec<String>, FileFault> {
    if given.is_empty() {
        return Ok(numbers);
    }
    let mut places = Vec::new();
    for number in &numbers {
        let place = number.parse().ok().filter(|place| (1..=given.len()).contains(place));
        places.push(place.ok_or_else(|| FileFault::Unnumbered { found: fault::quoted(number), names: given.len() })?);
    }
    let others: Vec<usize> = (1..=given.len()).filter(|place| !places.contains(place)).collect();
    places.iter().chain(&others).map(|place| name(&given[place - 1])).collect()
}

/// Makes an id from each name. Names with letters outside a to z get a number instead.
pub(super) fn ids(names: &[String]) -> Vec<OptionId> {
    let mut taken = BTreeSet::new();
    let ids = (1..).zip(names).map(|(number, name): (usize, _)| {
        let id = id_of(name).filter(|id| !taken.contains(id)).unwrap_or_else(|| format!("option-{number}"));
        taken.insert(id.clone());
        id.parse().expect("it is plain ASCII and short")
    });
    ids.collect()
}

/// Makes an id like `zoe-adams` from `Zoë Adams`. Returns `None` if the name has other letters than a to z with accents.
fn id_of(name: &str) -> Option<String> {
    let mut id = String::new();
    for char in name.nfd().filter(|char| !is_combining_mark(*char)).take(ID_CHARS_MAX) {
        match char {
            _ if char.is_ascii_alphanumeric() => id.push(char.to_ascii_lowercase()),
            _ if char.is_alphanumeric() => return None,
            _ if id.ends_with('-') || id.is_empty() => {}
            _ => id.push('-'),
        }
    }
    let id = id.trim_end_matches('-').to_owned();
    let is_word = ["for", "against", "abstain", "approve", "reject"].contains(&id.as_str());
    (!id.is_empty() && !is_word && !id.starts_with("option-")).then_some(id)
}

/// Returns what all spellings of a name have in common. They can differ in case, in the width of letters, in full stops,
/// in the style of dashes and quotation marks, and in invisible characters.
pub(super) fn key(text: &str) -> String {
    let lower =
        if text.is_ascii() { text.to_ascii_lowercase() } else { text.nfkc().collect::<String>().to_lowercase() };
    let mut chars = lower.chars().filter(|char| !is_invisible(*char)).peekable();
    let mut key = String::with_capacity(lower.len());
    while let Some(char) = chars.next() {
        key.push(match char {
            '.' | '。' if !chars.peek().is_some_and(char::is_ascii_digit) => ' ',
            '‘' | '’' | '`' => '\'',
            '“' | '”' | '„' => '"',
            '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
            char => char,
        });
    }
    let words: Vec<&str> = key.split_whitespace().collect();
    words.join(" ").trim_end_matches([',', ';', ' ']).to_owned()
}

/// The remark about several spellings that count as the candidate `name`.
pub(super) fn merged(name: &str, others: &BTreeSet<String>) -> Option<String> {
    let others: Vec<_> = others.iter().map(|other| format!("{other:?}")).collect();
    let others = others.join(", ");
    (!others.is_empty()).then(|| format!("{name:?} is also written {others}: they count as one."))
}

/// Whether two names may be meant as one: they differ only in accents, punctuation, the order of their words or one typing
/// error, or one is a part of the other.
pub(super) fn are_similar(a: &str, b: &str) -> bool {
    let (a, b) = (plain_words(a), plain_words(b));
    if a.is_empty() || b.is_empty() {
        return false;
    }
    let only = |these: &[Vec<char>], those: &[Vec<char>]| -> Vec<Vec<char>> {
        let words = these.iter().filter(|word| !those.contains(word));
        words.cloned().collect()
    };
    match (only(&a, &b).as_slice(), only(&b, &a).as_slice()) {
        ([], _) | (_, []) => true,
        ([a], [b]) => is_mistyped(a, b),
        _ => a.concat() == b.concat(),
    }
}

fn plain_words(name: &str) -> Vec<Vec<char>> {
    let plain: String = key(name).nfd().filter(|char| !is_combining_mark(*char)).collect();
    let words = plain.split(|char: char| !char.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.chars().collect()).collect()
}

/// Whether two words differ in one letter, or in the order of two neighbours.
fn is_mistyped(a: &[char], b: &[char]) -> bool {
    if a.len().max(b.len()) < MISTYPED_CHARS_LEAST || a.iter().chain(b).any(char::is_ascii_digit) {
        return false;
    }
    let (mut a, mut b) = (a, b);
    loop {
        (a, b) = match (a, b) {
            ([x, a @ ..], [y, b @ ..]) | ([a @ .., x], [b @ .., y]) if x == y => (a, b),
            _ => break,
        };
    }
    (a.len() <= 1 && b.len() <= 1) || matches!((a, b), ([w, x], [y, z]) if w == z && x == y)
}
