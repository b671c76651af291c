//! The words of a search, and how they are compared with texts.
//!
//! Upper and lower case, accents and punctuation do not matter. A word matches the beginning of a word, so `vote` finds
//! `votes`. In scripts without spaces between words, it matches anywhere. In Arabic and Hebrew, it also matches after an
//! article or a preposition that is written as part of the word.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::OnceLock;

use aegis_explain::ProblemReason;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// The longest text that can be searched for, in characters.
const CHARS_MAX: usize = 200;
const PARTS_MAX: usize = 10;
/// The articles, conjunctions and prepositions that Arabic and Hebrew join to the following word.
const JOINED_PREFIXES: [&str; 20] =
    ["ال", "وال", "بال", "كال", "فال", "لل", "و", "ب", "ل", "ف", "ה", "ו", "ב", "ל", "מ", "ש", "וה", "מה", "שה", "וב"];

/// The error of a text that cannot be searched for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum SearchPatternError {
    #[error("there is no word to search for")]
    Empty,
    #[error("search for at most {PARTS_MAX} words and {CHARS_MAX} characters")]
    TooLong,
}

impl SearchPatternError {
    pub(crate) fn reason(&self) -> ProblemReason {
        match self {
            Self::Empty => ProblemReason::search_empty(),
            Self::TooLong => ProblemReason::search_too_long(),
        }
    }
}

/// The words and phrases of a search. A text matches if it contains all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SearchPattern {
    parts: Vec<String>,
    longest_word: String,
}

impl SearchPattern {
    /// Parses words. Words in quotes are a phrase.
    pub(crate) fn parse(text: &str) -> Result<Self, SearchPatternError> {
        if text.chars().count() > CHARS_MAX {
            return Err(SearchPatternError::TooLong);
        }
        let mut parts = Vec::new();
        let is_quote = |character| matches!(character, '"' | '“' | '”' | '„' | '«' | '»');
        for (place, piece) in text.split(is_quote).enumerate() {
            let folded = fold(piece);
            match place % 2 {
                0 => parts.extend(folded.split_whitespace().map(str::to_owned)),
                _ => parts.push(folded.trim().to_owned()),
            }
        }
        parts.retain(|part| !part.is_empty());
        let words = parts.iter().flat_map(|part| part.split(' '));
        let longest_word = words.max_by_key(|word| word.len()).ok_or(SearchPatternError::Empty)?.to_owned();
        if parts.len() <= PARTS_MAX { Ok(Self { parts, longest_word }) } else { Err(SearchPatternError::TooLong) }
    }

    /// Whether a text that is folded already contains all words and phrases.
    pub(crate) fn is_in(&self, folded: &str) -> bool {
        self.parts.iter().all(|part| find_word(folded, part).is_some())
    }

    /// Returns the place of the first word or phrase in a text that contains all of them.
    pub(crate) fn find(&self, text: &str) -> Option<Range<usize>> {
        if !fold_letters(text).contains(&self.longest_word) {
            return None;
        }
        let folded = fold(text);
        let mut first = None;
        for part in &self.parts {
            let place = find_word(&folded, part)?;
            first.get_or_insert(place..place + part.len());
        }
        first.map(|found| original_range(text, found))
    }
}

/// Finds a part at the beginning of a word.
fn find_word(folded: &str, part: &str) -> Option<usize> {
    let is_anywhere = part.chars().next().is_some_and(has_no_spaces);
    let mut places = folded.match_indices(part).map(|(place, _)| place);
    places.find(|place| {
        let (before, after) = (&folded[..*place], &folded[place + part.len()..]);
        (is_anywhere || begins_word(before)) && !after.starts_with(completes_letter)
    })
}

fn begins_word(before: &str) -> bool {
    let is_start = |before: &str| before.is_empty() || before.ends_with(' ');
    let follows = |prefix: &&str| before.strip_suffix(prefix).is_some_and(is_start);
    is_start(before) || JOINED_PREFIXES.iter().any(follows)
}

/// Whether a character turns the one before it into another letter: a Japanese voicing mark, or the final consonant of a
/// Korean syllable.
fn completes_letter(character: char) -> bool {
    matches!(character, '\u{3099}' | '\u{309a}' | '\u{11a8}'..='\u{11ff}')
}

/// Whether a character belongs to a script that has no spaces between words: Thai, Lao, Burmese, Khmer, Chinese or
/// Japanese. Korean counts too, since it joins nouns without a space.
fn has_no_spaces(character: char) -> bool {
    matches!(character, '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1100}'..='\u{11ff}' | '\u{1780}'..='\u{17ff}'
        | '\u{3040}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

/// Removes case, accents and punctuation. Everything between two words becomes one space.
pub(crate) fn fold(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    for character in text.chars() {
        fold_character(character, &mut folded);
    }
    folded
}

/// Gives the same words as [`fold`], but may leave other characters between them. This is much faster.
fn fold_letters(text: &str) -> String {
    let (mut folded, mut rest) = (String::with_capacity(text.len()), text);
    loop {
        let (ascii, others) = rest.split_at(ascii_len(rest.as_bytes()));
        folded.push_str(ascii);
        let mut others = others.chars();
        let Some(character) = others.next() else {
            folded.make_ascii_lowercase();
            return folded;
        };
        folded.push_str(&folded_form(character));
        rest = others.as_str();
    }
}

/// The number of ASCII characters at the beginning of a text.
fn ascii_len(bytes: &[u8]) -> usize {
    const HIGH_BITS: u128 = u128::from_le_bytes([0x80; 16]);
    let (chunks, tail) = bytes.as_chunks();
    for (number, chunk) in chunks.iter().enumerate() {
        let high = u128::from_le_bytes(*chunk) & HIGH_BITS;
        if high != 0 {
            return 16 * number + high.trailing_zeros() as usize / 8;
        }
    }
    if tail.is_ascii() {
        bytes.len()
    } else {
        16 * chunks.len() + tail.iter().take_while(|byte| byte.is_ascii()).count()
    }
}

fn fold_character(character: char, into: &mut String) {
    for part in folded_form(character).chars() {
        if part != ' ' || !into.ends_with(' ') {
            into.push(part);
        }
    }
}

/// Returns the letters of a character, with a space for each other part. The forms of the first 65,536 characters are
/// computed once, in blocks.
fn folded_form(character: char) -> Cow<'static, str> {
    static BLOCKS: [OnceLock<Vec<Box<str>>>; 256] = [const { OnceLock::new() }; 256];
    let [0, 0, block, place] = u32::from(character).to_be_bytes() else {
        return compute_folded_form(character).into();
    };
    let forms = BLOCKS[usize::from(block)].get_or_init(|| {
        let characters = (0..=u8::MAX).map(|place| char::from_u32(u32::from_be_bytes([0, 0, block, place])));
        let forms = characters.map(|it| it.map(compute_folded_form).unwrap_or_default());
        forms.map(String::into_boxed_str).collect()
    });
    Cow::Borrowed(&forms[usize::from(place)])
}

fn compute_folded_form(character: char) -> String {
    let mut form = String::new();
    // Upper case first, since some letters have several lower-case forms.
    let upper = character.nfkd().filter(|part| !is_accent(*part)).flat_map(char::to_uppercase);
    for letter in upper.flat_map(char::to_lowercase) {
        match plain_spelling(letter) {
            Some(plain) => form.push_str(plain),
            None if letter.is_alphanumeric() || is_mark(letter) => form.push(letter),
            None => form.push(' '),
        }
    }
    form
}

fn is_mark(character: char) -> bool {
    !character.is_ascii() && is_combining_mark(character)
}

/// Whether people leave a mark out when they type: accents, the vowel points of Hebrew and Arabic, the nukta, and
/// variation selectors. Other marks, such as the vowels of Indian scripts, make another word.
fn is_accent(character: char) -> bool {
    is_mark(character)
        && matches!(character, '\u{300}'..='\u{8ff}' | '\u{93c}' | '\u{1ab0}'..='\u{1aff}'
            | '\u{1dc0}'..='\u{20ff}' | '\u{fe00}'..='\u{fe2f}' | '\u{e0100}'..='\u{e01ef}')
}

/// Returns how people type a Latin letter that Unicode does not split into a plain letter and an accent.
const fn plain_spelling(letter: char) -> Option<&'static str> {
    Some(match letter {
        'ł' => "l",
        'ø' => "o",
        'đ' | 'ð' => "d",
        'ħ' => "h",
        'ŧ' => "t",
        'æ' => "ae",
        'œ' => "oe",
        'þ' => "th",
        _ => return None,
    })
}

/// Converts a range of the folded text to a range of the original.
fn original_range(text: &str, folded: Range<usize>) -> Range<usize> {
    let (mut written, mut range) = (String::with_capacity(text.len()), text.len()..text.len());
    for (place, character) in text.char_indices() {
        let before = written.len();
        fold_character(character, &mut written);
        if before <= folded.start && folded.start < written.len() {
            range.start = place;
        }
        if written.len() >= folded.end {
            range.end = place + character.len_utf8();
            break;
        }
    }
    range
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn found<'t>(pattern: &str, text: &'t str) -> Option<&'t str> {
        let range = SearchPattern::parse(pattern).unwrap().find(text);
        range.map(|range| &text[range])
    }

    #[test]
    fn words_match_without_case_accents_and_punctuation() {
        for (pattern, text, expected) in [
            ("park", "A new Park-bench", Some("Park")),
            ("bench park", "A new Park-bench", Some("bench")),
            ("vote", "the votes", Some("vote")),
            ("ote", "the votes", None),
            ("cafe", "Im Café.", Some("Café")),
            ("CAFÉ", "im cafe", Some("cafe")),
            ("strasse", "Hauptstraße, Straße", Some("Straße")),
            ("\"park bench\"", "a park,  bench", Some("park,  bench")),
            ("\"park bench\"", "a park with a bench", None),
            ("“park bench”", "park bench", Some("park bench")),
            ("don't", "I don’t know", Some("don")),
            ("ΟΔΟΣ", "η οδός", Some("οδός")),
            ("公園", "新しい公園のベンチ", Some("公園")),
            ("길", "새 길", Some("길")),
            ("3.5", "3.5 t", Some("3")),
            ("Lodzi", "w Łodzi", Some("Łodzi")),
            ("Tromso", "i Tromsø", Some("Tromsø")),
            ("\"Da Nang\"", "ở Đà Nẵng", Some("Đà Nẵng")),
            ("oeuvre", "une Œuvre", Some("Œuvre")),
            ("حديقة", "في الحديقة", Some("حديقة")),
            ("ديقة", "في الحديقة", None),
            ("גינה", "על הגינה", Some("גינה")),
            ("벤치", "공원벤치를", Some("벤치")),
            ("벤치", "벤칭", None),
            ("किताब", "एक किताब", Some("किताब")),
            ("कुतुब", "एक किताब", None),
            ("ガス", "都市ｶﾞｽ", Some("ｶﾞｽ")),
            ("カス", "ガス", None),
            ("スカ", "スガ", None),
        ] {
            assert_eq!(found(pattern, text), expected, "{pattern} in {text}");
        }
    }

    #[test]
    fn a_search_without_words_or_with_too_many_is_refused() {
        for empty in ["", "  ", "\"\"", "?!"] {
            assert_eq!(SearchPattern::parse(empty), Err(SearchPatternError::Empty));
        }
        for long in ["a ".repeat(11), "a".repeat(201)] {
            assert_eq!(SearchPattern::parse(&long), Err(SearchPatternError::TooLong));
        }
    }

    proptest! {
        #[test]
        fn the_fast_folding_keeps_every_word(text in "([ -~]{0,20}\\PC){0,6}[ -~]{0,20}") {
            let (folded, letters) = (fold(&text), fold_letters(&text));
            let words = letters.split(|it: char| it.is_ascii() && !it.is_ascii_alphanumeric());
            prop_assert!(words.filter(|word| !word.is_empty()).eq(folded.split_whitespace()));
        }

        #[test]
        fn every_word_of_a_text_is_found_in_it(text in "\\PC{0,40}", other in "\\PC{0,10}") {
            for word in text.split_whitespace() {
                if let Ok(pattern) = SearchPattern::parse(word) {
                    let range = pattern.find(&text);
                    prop_assert!(range.is_some_and(|range| text.get(range).is_some()), "{word}");
                }
            }
            if let Ok(pattern) = SearchPattern::parse(&other)
                && let Some(range) = pattern.find(&text)
            {
                prop_assert!(text.get(range).is_some());
            }
        }
    }
}
