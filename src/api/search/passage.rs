//! The part of a text around a match.

use std::ops::Range;

use aegis_answers::search::SearchPassage;

/// How many characters are shown on each side of the match.
const CONTEXT_CHARS: usize = 60;

pub(super) fn around(text: &str, range: Range<usize>) -> SearchPassage {
    let before = text.get(..range.start).unwrap_or_default();
    let after = text.get(range.end..).unwrap_or_default();
    let mut shown_before: Vec<char> = before.chars().rev().take(CONTEXT_CHARS).collect();
    shown_before.reverse();
    let mut passage = SearchPassage {
        before: one_line(shown_before),
        found: one_line(text.get(range).unwrap_or_default().chars()),
        after: one_line(after.chars().take(CONTEXT_CHARS)),
    };
    if before.chars().nth(CONTEXT_CHARS).is_some() {
        passage.before.insert(0, '…');
    }
    if after.chars().nth(CONTEXT_CHARS).is_some() {
        passage.after.push('…');
    }
    passage
}

fn one_line(characters: impl IntoIterator<Item = char>) -> String {
    let characters = characters.into_iter();
    characters.map(|character| if character.is_control() { ' ' } else { character }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_text_is_cut_on_both_sides() {
        let text = format!("{}é\npark bench{}", "a".repeat(80), "b".repeat(80));
        let place = text.find("park").unwrap();
        let passage = around(&text, place..place + 4);
        assert_eq!(passage.before, format!("…{}é ", "a".repeat(58)));
        assert_eq!(passage.found, "park");
        assert_eq!(passage.after, format!(" bench{}…", "b".repeat(54)));
        let short = around("park", 0..4);
        assert_eq!((&*short.before, &*short.after), ("", ""));
    }
}
