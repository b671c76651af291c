//! Recognizes ranks as people write them: `1`, `1st choice`, `Rank 1`, `First choice`, `1. Wahl`.

use std::collections::BTreeMap;

use unicode_normalization::UnicodeNormalization as _;

const ORDINALS: [&str; 10] = [
    "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth",
];
/// What can follow the number, as in `1st`, `2nd`, `1.` and `1.0`.
const ENDINGS: [&str; 11] = ["", "st", "nd", "rd", "th", ".", ".0", ",0", "º", "ª", "er"];
const PLACE_WORDS: [&str; 8] = [
    "rank",
    "ranked",
    "ranking",
    "choice",
    "preference",
    "pref",
    "place",
    "priority",
];

/// The columns for the choices of a ballot, the first choice first.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct ChoiceColumns {
    pub(super) columns: Vec<usize>,
    /// Whether the headings contain a word like "choice" or "rank".
    pub(super) are_said: bool,
    /// Whether the headings are numbers and nothing else.
    pub(super) are_bare: bool,
}

impl ChoiceColumns {
    /// Finds headings that differ only in a number, which counts from 1. This works in any language, and with further numbers
    /// in a heading (`Mayor Choice 1 of 5`).
    pub(super) fn find<'h>(headings: impl Iterator<Item = &'h str>) -> Self {
        let mut series = BTreeMap::<String, BTreeMap<u64, usize>>::new();
        for (column, heading) in headings.enumerate() {
            let words = words(heading);
            for (at, word) in words.iter().enumerate() {
                let Some(number) = ordinal(word) else {
                    continue;
                };
                let mut others = words.clone();
                if let Some(word) = others.get_mut(at) {
                    *word = "\0".to_owned();
                }
                series
                    .entry(others.join(" "))
                    .or_default()
                    .entry(number)
                    .or_insert(column);
            }
        }
        let runs = series.into_iter().map(|(others, columns)| {
            let run = (1..)
                .zip(columns)
                .take_while(|(expected, (number, _))| expected == number);
            (
                others,
                run.map(|(_, (_, column))| column).collect::<Vec<_>>(),
            )
        });
        let longest = runs
            .max_by_key(|(_, run)| run.len())
            .filter(|(_, run)| !run.is_empty());
        let Some((others, columns)) = longest else {
            return Self::default();
        };
        Self {
            columns,
            are_said: others.split(' ').any(|word| PLACE_WORDS.contains(&word)),
            are_bare: others == "\0",
        }
    }
}

/// Splits a heading into words. `rank1` becomes two words.
fn words(heading: &str) -> Vec<String> {
    let lower = heading.to_lowercase();
    let mut words: Vec<String> = Vec::new();
    let mut before = None;
    for char in lower.chars() {
        let is_new_number = char.is_ascii_digit() && before.is_some_and(char::is_alphabetic);
        if char.is_alphanumeric() {
            match words
                .last_mut()
                .filter(|_| !is_new_number && before.is_some_and(char::is_alphanumeric))
            {
                Some(word) => word.push(char),
                None => words.push(char.to_string()),
            }
        }
        before = Some(char);
    }
    words
}

/// Parses an ordinal number: `1`, `1st` or `first`.
fn ordinal(word: &str) -> Option<u64> {
    if let Some(at) = ORDINALS.iter().position(|ordinal| *ordinal == word) {
        return u64::try_from(at + 1).ok();
    }
    let digits = word
        .find(|char: char| !char.is_ascii_digit())
        .unwrap_or(word.len());
    let (digits, ending) = word.split_at(digits);
    ENDINGS.contains(&ending).then(|| digits.parse().ok())?
}

/// Parses the rank in a cell.
pub(super) fn rank(cell: &str) -> Option<u64> {
    if cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return cell.parse().ok();
    }
    // Most cells of a large table are names, so this quick check comes first.
    let mut words = cell.split_whitespace();
    let is_ordinal = |word: &str| {
        ORDINALS
            .iter()
            .any(|ordinal| word.eq_ignore_ascii_case(ordinal))
    };
    if !cell.chars().any(char::is_numeric) && !words.any(is_ordinal) {
        return None;
    }
    // Spreadsheets write 1 as `1.00` or `1E+00`.
    if let Ok(number) = cell.parse::<f64>() {
        return number.to_string().parse().ok();
    }
    // Asian keyboards write full-width digits.
    let lower = cell.nfkc().collect::<String>().to_lowercase();
    let mut words = lower
        .split_whitespace()
        .filter(|word| !PLACE_WORDS.contains(word));
    let rank = ordinal(words.next()?)?;
    words.next().is_none().then_some(rank)
}
