//! Recognizes ranks as people write them: `1`, `1st choice`, `Rank 1`, `First choice`, `1. Wahl`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use unicode_normalization::UnicodeNormalization as _;

use crate::names::key;

const ORDINALS: [&str; 10] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];
/// What can follow the number, as in `1st`, `2nd`, `1.` and `1.0`.
const ENDINGS: [&str; 10] = ["", "st", "nd", "rd", "th", ".", ".0", ",0", ",00", "er"];
const PLACE_WORDS: [&str; 15] = [
    "rank",
    "ranked",
    "ranking",
    "choice",
    "preference",
    "pref",
    "place",
    "priority",
    "wahl",
    "rang",
    "präferenz",
    "choix",
    "preferencia",
    "scelta",
    "keuze",
];

const POINT_WORDS: [&str; 10] = ["point", "points", "pt", "pts", "star", "stars", "punkt", "punkte", "punto", "puntos"];
/// The length of the part of a heading that is searched, in bytes. A file without line ends is a single heading.
const HEADING_BYTES_MAX: usize = 200;
/// The most numbers of a heading that are tried as the number of its choice.
const NUMBERS_MAX: usize = 8;

/// The columns for the choices of a ballot.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ChoiceColumns {
    /// The columns, the first choice first.
    pub(crate) columns: Vec<usize>,
    wording: ChoiceWording,
    /// Whether the headings are numbers and nothing else.
    pub(crate) are_bare: bool,
}

/// How clearly a heading says that one of its numbers is that of a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ChoiceWording {
    /// `Option 1` or `Q1`, which can also be a candidate or a question of its own
    Unsaid,
    /// `1. Wahl`, but also the first number of `Ward 1 choice 2`
    Likely,
    /// `Choice 1`, `1st choice`
    Said,
}

/// A word of a heading, in lower case.
struct HeadingWord {
    text: String,
    /// Whether it is a number in parentheses. Tabulators write the id of each column there.
    is_id: bool,
}

impl ChoiceColumns {
    /// Finds the series of headings that differ only in a number, which counts from 1. This works in any language, and with
    /// further numbers in a heading (`Mayor Choice 1 of 5`). No column is in two series.
    pub(crate) fn find<'h>(headings: impl Iterator<Item = (usize, &'h str)>) -> Vec<Self> {
        let mut patterns = BTreeMap::<_, Vec<(u64, usize)>>::new();
        let mut said = Vec::new();
        for (column, heading) in headings {
            let words = split(heading);
            said.extend(said_number(&words).map(|number| (number, column)));
            for (at, number) in numbers(&words) {
                for has_ids in [true, false] {
                    let pattern = (wording(&words, at), has_ids, pattern(&words, at, has_ids));
                    patterns.entry(pattern).or_default().push((number, column));
                }
            }
        }
        let mut all = Vec::new();
        // If the table names each choice once, the rest of the headings may differ: `Your first choice`, `And the second choice?`
        if let Some(columns) = in_order(said).filter(|columns| columns.len() > 1) {
            all.push(Self { columns, wording: ChoiceWording::Said, are_bare: false });
        }
        for ((wording, _, pattern), columns) in patterns.into_iter().rev() {
            let are_bare = pattern == "\0";
            all.extend(runs(&columns).into_iter().map(|columns| Self { columns, wording, are_bare }));
        }
        all.sort_by_key(|series| Reverse((series.columns.len() > 1, series.wording, series.columns.len())));
        let mut taken = BTreeSet::new();
        all.retain(|series| {
            let is_free = series.columns.iter().all(|column| !taken.contains(column));
            taken.extend(series.columns.iter().copied().filter(|_| is_free));
            is_free
        });
        all
    }

    /// Whether the headings have a word like "choice" or "rank" next to their number.
    pub(crate) fn are_said(&self) -> bool {
        self.wording > ChoiceWording::Unsaid
    }
}

/// Returns the columns in the order of their numbers, if these are 1, 2, 3 and so on.
fn in_order(mut columns: Vec<(u64, usize)>) -> Option<Vec<usize>> {
    columns.sort_unstable();
    let numbered = (1..).zip(columns);
    numbered.map(|(expected, (number, column))| (number == expected).then_some(column)).collect()
}

/// Splits numbered columns with the same heading into series. A number that appears again begins the next question.
fn runs(columns: &[(u64, usize)]) -> Vec<Vec<usize>> {
    let mut runs = vec![BTreeMap::new()];
    for (number, column) in columns {
        match runs.last_mut().filter(|run| !run.contains_key(number)) {
            Some(run) => drop(run.insert(*number, *column)),
            None => runs.push(BTreeMap::from([(*number, *column)])),
        }
    }
    let runs = runs.into_iter().map(|run| in_order(run.into_iter().collect()));
    runs.collect::<Option<_>>().unwrap_or_default()
}

/// The words that can be the number of a choice, each with its position.
fn numbers(words: &[HeadingWord]) -> impl Iterator<Item = (usize, u64)> {
    let numbers = words.iter().enumerate().filter_map(|(at, word)| Some((at, ordinal(&word.text)?)));
    numbers.take(NUMBERS_MAX)
}

fn wording(words: &[HeadingWord], at: usize) -> ChoiceWording {
    let is_place = |word: &HeadingWord| PLACE_WORDS.contains(&word.text.as_str());
    let before = words[..at].iter().rev().find(|word| !["no", "nr", "number"].contains(&word.text.as_str()));
    let is_ordinal = words[at].text.ends_with(char::is_alphabetic);
    let is_next = words.get(at + 1).is_some_and(is_place);
    if before.is_some_and(is_place) || (is_ordinal && is_next) {
        ChoiceWording::Said
    } else if is_next {
        ChoiceWording::Likely
    } else {
        ChoiceWording::Unsaid
    }
}

fn said_number(words: &[HeadingWord]) -> Option<u64> {
    let mut said = numbers(words).filter(|(at, _)| wording(words, *at) == ChoiceWording::Said);
    said.next().map(|(_, number)| number)
}

/// Whether a heading is like `Choice 4`.
pub(crate) fn names_choice(heading: &str) -> bool {
    let words = split(heading);
    numbers(&words).any(|(at, _)| wording(&words, at) > ChoiceWording::Unsaid)
}

/// Returns a heading with a placeholder for the number at `at`.
fn pattern(words: &[HeadingWord], at: usize, has_ids: bool) -> String {
    let words = words.iter().enumerate().filter_map(|(place, word)| {
        if place == at { Some("\0") } else { (has_ids || !word.is_id).then_some(word.text.as_str()) }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Returns the points in a heading like `Chair [3 points]`, and the rest of the heading.
pub(crate) fn points(heading: &str) -> Option<(u64, String)> {
    let words: Vec<_> = split(heading).into_iter().map(|word| word.text).collect();
    let is_points = |word: &str| POINT_WORDS.contains(&word);
    let (at, points) = words.iter().enumerate().rev().find_map(|(at, word)| {
        let digits = word.trim_end_matches(char::is_alphabetic);
        let mut around = words[at.saturating_sub(1)..].iter().take(3);
        let has_word = is_points(&word[digits.len()..]) || around.any(|word| is_points(word));
        Some((at, digits.parse().ok().filter(|_| has_word)?))
    })?;
    let rest = words.iter().enumerate().filter(|(place, word)| *place != at && !is_points(word));
    Some((points, rest.map(|(_, word)| word.as_str()).collect::<Vec<_>>().join(" ")))
}

/// Splits a heading like `Rank them [Ann]` into the question and the name.
pub(crate) fn bracketed(heading: &str) -> Option<(&str, &str)> {
    heading.strip_suffix(']')?.rsplit_once('[')
}

/// Returns the question in a heading like `Chair!!Ann` or `Chair: Ann`, without and with the signs after it.
pub(crate) fn prefix(heading: &str) -> Option<(&str, &str)> {
    let end = heading.find(['!', ':', '_', '|', '/', '?', '–']).into_iter().chain(heading.find(" - ")).min()?;
    let name = heading[end..].trim_start_matches(|char: char| !char.is_alphanumeric());
    name.starts_with(char::is_alphabetic).then(|| (heading[..end].trim_end(), &heading[..heading.len() - name.len()]))
}

/// The letters and digits of a heading, in lower case.
pub(crate) fn letters(heading: &str) -> String {
    key(heading).chars().filter(|char| char.is_alphanumeric()).collect()
}

/// Whether a heading has one of these words.
pub(crate) fn has_word(heading: &str, wanted: &[&str]) -> bool {
    split(heading).iter().any(|word| wanted.contains(&word.text.as_str()))
}

/// Splits a heading into words. `rank1` becomes two words.
fn split(heading: &str) -> Vec<HeadingWord> {
    let searched = &heading[..heading.floor_char_boundary(HEADING_BYTES_MAX)];
    // Compatibility forms would turn the ending of `1ª` into a letter.
    let lower = key(&searched.replace(['º', 'ª'], ""));
    let mut words: Vec<HeadingWord> = Vec::new();
    let mut before = None;
    for char in lower.chars() {
        let is_new_number = char.is_ascii_digit() && before.is_some_and(char::is_alphabetic);
        if char.is_alphanumeric() {
            match words.last_mut().filter(|_| !is_new_number && before.is_some_and(char::is_alphanumeric)) {
                Some(word) => word.text.push(char),
                None => words
                    .push(HeadingWord { text: char.to_string(), is_id: before == Some('(') && char.is_ascii_digit() }),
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
    let digits = word.find(|char: char| !char.is_ascii_digit()).unwrap_or(word.len());
    let (digits, ending) = word.split_at(digits);
    ENDINGS.contains(&ending).then(|| digits.parse().ok())?
}

/// Parses the rank in a cell.
pub(crate) fn rank(cell: &str) -> Option<u64> {
    if cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return cell.parse().ok();
    }
    // Most cells of a large table are names, so this quick check comes first.
    let mut words = cell.split_whitespace();
    let is_ordinal = |word: &str| ORDINALS.iter().any(|ordinal| word.eq_ignore_ascii_case(ordinal));
    let is_one_name = cell.starts_with(|char: char| char.is_ascii_alphabetic()) && !cell.contains(char::is_whitespace);
    if (is_one_name || !cell.chars().any(char::is_numeric)) && !words.any(is_ordinal) {
        return None;
    }
    // Spreadsheets write 1 as `1.00` or `1E+00`.
    if let Ok(number) = cell.parse::<f64>() {
        return number.to_string().parse().ok();
    }
    // Asian keyboards write full-width digits.
    let lower = cell.replace(['º', 'ª'], "").nfkc().collect::<String>().to_lowercase();
    let mut words = lower.split_whitespace().filter(|word| !PLACE_WORDS.contains(word));
    let rank = ordinal(words.next()?)?;
    words.next().is_none().then_some(rank)
}

/// Whether the ranks are 1, 2, 3 and so on, in any order, and there is at least one. A 0 stands for no rank.
pub(crate) fn is_proper(ranks: impl Iterator<Item = u64>) -> bool {
    let (mut count, mut seen) = (0, 0_u128);
    for rank in ranks.filter(|rank| *rank > 0) {
        count += 1;
        seen |= 1 << (rank.min(128) - 1);
    }
    count > 0 && seen.trailing_ones() == count
}

pub(crate) fn numbered(column: usize) -> String {
    format!("column {}", column + 1)
}
