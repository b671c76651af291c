//! Cuts the passage of a comment, or the change of a suggestion, out of a draft's text.

use std::ops::Range;

use aegis_answers::drafts::TextSplice;

/// The most characters of a quote.
const QUOTE_CHARS_MAX: usize = 200;
/// The most characters that are shown on each side of a change.
const CONTEXT_CHARS_MAX: usize = 30;
/// A change in a word is shown as a change of the whole word, unless more characters than this are left on one side.
/// Chinese and Japanese have no spaces between their words.
const WORD_CHARS_MAX: usize = 12;

/// A change with the words around it. The old and the new words are never shortened, since an editor accepts all of them.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ChangeExcerpt {
    pub(super) before: String,
    pub(super) old: String,
    pub(super) new: String,
    pub(super) after: String,
}

fn part(text: &[char], range: Range<usize>) -> &[char] {
    let range = range.start..range.end.min(text.len());
    text.get(range).unwrap_or_default()
}

pub(super) fn quote(text: &[char], passage: Range<usize>) -> String {
    let passage = part(text, passage);
    let more = (passage.len() > QUOTE_CHARS_MAX).then_some(&'…');
    passage.iter().take(QUOTE_CHARS_MAX).chain(more).collect()
}

/// The number of characters up to the end of a word that a change touches. `edges` are the outermost characters of the old
/// and the new words on this side.
fn rest_of_word<'c>(outside: impl Iterator<Item = &'c char>, edges: [Option<&char>; 2]) -> usize {
    let word = outside.take_while(|char| char.is_alphanumeric());
    let length = word.take(WORD_CHARS_MAX + 1).count();
    let is_touched = edges.into_iter().flatten().any(|it| it.is_alphanumeric());
    if is_touched && length <= WORD_CHARS_MAX { length } else { 0 }
}

/// The words next to a change within its line, from the nearest character on.
fn context<'c>(outside: impl Iterator<Item = &'c char>) -> Vec<char> {
    let line = outside.take_while(|char| **char != '\n');
    let mut chars: Vec<char> = line.take(CONTEXT_CHARS_MAX + 1).copied().collect();
    if chars.len() > CONTEXT_CHARS_MAX {
        let space = chars.iter().rposition(|char| *char == ' ');
        chars.truncate(space.map_or(CONTEXT_CHARS_MAX, |space| space + 1));
        chars.push('…');
    }
    chars
}

impl ChangeExcerpt {
    /// Shows everything from the first to the last splice as one change.
    pub(super) fn new(text: &[char], splices: &[TextSplice]) -> Self {
        let start = splices.first().map_or(0, |first| first.at);
        let (mut new, mut end) = (Vec::new(), start);
        for splice in splices {
            new.extend(part(text, end..splice.at));
            new.extend(splice.insert.chars());
            end = splice.at.saturating_add(splice.delete);
        }
        let (before, old, after) = (part(text, 0..start), part(text, start..end), part(text, end..text.len()));
        let left = rest_of_word(before.iter().rev(), [old.first(), new.first()]);
        let right = rest_of_word(after.iter(), [old.last(), new.last()]);
        let ((before, left), (right, after)) = (before.split_at(before.len() - left), after.split_at(right));
        // A change that only adds or removes a line break must be visible too.
        let words = |middle: &[char]| String::from_iter([left, middle, right].concat()).replace('\n', "↵\n");
        Self {
            before: context(before.iter().rev()).iter().rev().collect(),
            old: words(old),
            new: words(&new),
            after: context(after.iter()).iter().collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(text: &str, splices: &[(usize, usize, &str)]) -> String {
        let splices = splices.iter().map(|&(at, delete, insert)| TextSplice { at, delete, insert: insert.to_owned() });
        let change = ChangeExcerpt::new(&Vec::from_iter(text.chars()), &Vec::from_iter(splices));
        format!("{}[{}|{}]{}", change.before, change.old, change.new, change.after)
    }

    #[test]
    fn a_change_is_shown_in_whole_words_within_its_line() {
        let text = "Yard\n🌳 Two wood benches in the shade of the old lime tree";
        assert_eq!(shown(text, &[(12, 3, "alnut")]), "🌳 Two [wood|walnut] benches in the shade of the …");
        assert_eq!(shown(text, &[(4, 1, "")]), "Yard[↵\n|]🌳 Two wood benches in the …");
        assert_eq!(shown("a b c", &[(0, 1, "x"), (4, 1, "y")]), "[a b c|x b y]");
    }

    #[test]
    fn positions_outside_of_the_text_show_nothing_of_it() {
        assert_eq!(shown("", &[(9, usize::MAX, "x")]), "[|x]");
        assert_eq!(quote(&['a'], 5..9), "");
    }
}
