//! Reads what a text says about the best and the worst number: `3 = best`, `1 (worst)`, `Rate them`.

use super::heading::has_word;

pub(crate) const RANKING_WORDS: [&str; 4] = ["rank", "ranks", "ranked", "ranking"];
#[rustfmt::skip]
const RATING_WORDS: [&str; 9] = [
    "rate", "rating", "ratings", "score", "scores", "stars", "points", "satisfied", "satisfaction",
];
/// These mean scores also beside a word like `rank`.
const POINT_WORDS: [&str; 6] = ["points", "stars", "pts", "punkte", "sterne", "puntos"];
#[rustfmt::skip]
const BEST: [&str; 13] = [
    "best", "highest", "top", "most", "favourite", "favorite", "excellent", "great", "beste", "besten", "mejor",
    "meilleur", "first",
];
#[rustfmt::skip]
const WORST: [&str; 10] = [
    "worst", "lowest", "least", "poor", "bad", "schlechteste", "schlechtesten", "peor", "pire", "last",
];
/// What stands between a number and its meaning.
const LINKS: [&str; 11] = ["=", ":", "-", "(", "is", "being", "for", "means", "as", "ist", "to"];
const FILLERS: [&str; 9] = ["the", "your", "my", "you", "very", "a", "am", "der", "die"];
/// The length of the part of a text that is searched, in bytes.
const SEARCHED_BYTES_MAX: usize = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BestNumber {
    Lowest,
    Highest,
}

pub(crate) fn asks_for_ratings(question: &str) -> bool {
    has_word(question, &RATING_WORDS) && !has_word(question, &RANKING_WORDS)
}

pub(crate) fn speaks_of_scores(text: &str) -> bool {
    match direction(text) {
        Some(best) => best == BestNumber::Highest,
        None => asks_for_ratings(text) || has_word(text, &POINT_WORDS) || explains_a_higher_number(text),
    }
}

/// A text like `5 = sehr gut` gives a number a meaning, in words that need not be known here.
fn explains_a_higher_number(text: &str) -> bool {
    let tokens = tokens(&text[..text.floor_char_boundary(SEARCHED_BYTES_MAX)]);
    tokens.windows(3).any(|it| {
        it[0].parse().is_ok_and(|number: u8| number > 1)
            && ["=", "is", "being", "means", "ist"].contains(&it[1])
            && it[2].starts_with(char::is_alphabetic)
    })
}

/// Returns the number in a cell like `1 (best)`, `2 - good` or `5 stars`.
pub(crate) fn labelled(cell: &str) -> Option<u64> {
    let label = cell.trim_start_matches(|char: char| char.is_ascii_digit());
    let words = ["st", "nd", "rd", "th"].iter().fold(label, |label, end| label.strip_prefix(end).unwrap_or(label));
    let is_label = words.starts_with([' ', '(', '=', ':', '-']) && !words.contains(char::is_numeric);
    cell[..cell.len() - label.len()].parse().ok().filter(|_| is_label)
}

/// Returns the best number, if the text says which it is.
pub(crate) fn direction(text: &str) -> Option<BestNumber> {
    if !text.contains(char::is_alphabetic) {
        return None;
    }
    let lower = text[..text.floor_char_boundary(SEARCHED_BYTES_MAX)].to_lowercase();
    let tokens = tokens(&lower);
    let says = |a: &[&str], b: &[&str]| {
        tokens.windows(3).any(|it| a.contains(&it[0]) && (b.contains(&it[1]) || b.contains(&it[2])))
    };
    if says(&["higher", "highest"], &["better", "best", "wins"]) {
        return Some(BestNumber::Highest);
    }
    let said = tokens.iter().enumerate().filter_map(|(at, word)| {
        let is_best = BEST.contains(word);
        let number = (is_best || WORST.contains(word)).then(|| number_of(&tokens, at))??;
        Some(if is_best == (number > 1) { BestNumber::Highest } else { BestNumber::Lowest })
    });
    said.max()
}

/// Returns the number that the word at `at` describes. In `your 3 best` and `1 to 5 (best first)` there is none.
fn number_of(tokens: &[&str], at: usize) -> Option<u64> {
    let rest = &tokens[at + 1..];
    let is_word = |token: &&&str| token.starts_with(char::is_alphabetic) && !["is", "gets"].contains(token);
    let words = rest.iter().take(3).take_while(is_word).count();
    let after = match rest[words..] {
        _ if tokens[at] == "top" => None,
        ["=" | "is" | "gets", number, ..] | ["(", number, ")", ..] if words < 2 => number.parse().ok(),
        _ => None,
    };
    let is_order = rest[..words].iter().any(|word| ["first", "to"].contains(word));
    let before = at.checked_sub(2).filter(|link| LINKS.contains(&tokens[link + 1]) && !is_order);
    after.or_else(|| tokens[before?].parse().ok())
}

/// Splits a text into words, numbers and signs.
fn tokens(text: &str) -> Vec<&str> {
    let parts = text.split_inclusive(|char: char| !char.is_alphanumeric());
    let parts = parts.flat_map(|part| {
        let word = part.trim_end_matches(|char: char| !char.is_alphanumeric());
        let sign = part[word.len()..].trim();
        [word, if sign == "–" { "-" } else { sign }]
    });
    parts.filter(|token| !token.is_empty() && !FILLERS.contains(token)).collect()
}
