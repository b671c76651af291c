//! Compares the wording of an amendment with that of its motion, word by word.

use std::time::{Duration, Instant};

use aegis_answers::proposals::ProposalCore;
use askama::Template;
use askama::filters::HtmlSafe;
use similar::{Algorithm, DiffOp, DiffTag, capture_diff_slices_deadline};

use super::markdown::without_emphasis;

/// After this time, the rest of a text counts as replaced.
const PATIENCE: Duration = Duration::from_millis(50);

/// Splits a text into words, and single other characters.
fn words(text: &str) -> Vec<&str> {
    let parts = text.split_inclusive(|it: char| !it.is_alphanumeric());
    let parts = parts.flat_map(|part| {
        let (word, sign) = part.split_at(part.trim_end_matches(|it: char| !it.is_alphanumeric()).len());
        [word, sign]
    });
    parts.filter(|it| !it.is_empty()).collect()
}

fn diff(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    capture_diff_slices_deadline(Algorithm::Myers, old, new, Some(Instant::now() + PATIENCE))
}

/// Returns `base` with the changes of both texts. Where they touch the same words, it has those of `first`.
pub(super) fn merged(base: &str, first: &str, second: &str) -> String {
    let mut base = words(base);
    let [mut edits, mut more] = [first, second].map(words).map(|new| {
        let edits = diff(&base, &new).into_iter().filter(|it| it.tag() != DiffTag::Equal);
        Vec::from_iter(edits.map(|it| (it.old_range(), new[it.new_range()].to_vec())))
    });
    more.retain(|(own, _)| edits.iter().all(|(other, _)| own.end < other.start || other.end < own.start));
    edits.append(&mut more);
    edits.sort_by_key(|(range, _)| range.start);
    for (range, new) in edits.into_iter().rev() {
        base.splice(range, new);
    }
    base.concat()
}

/// The title and the text of an amendment, as far as they are changed. Each part has its old and its new words.
#[derive(Template)]
#[template(path = "changed-words.html")]
pub(super) struct ChangedWords(Vec<Vec<(String, String)>>);

impl HtmlSafe for ChangedWords {}

impl ChangedWords {
    pub(super) fn between(motion: &ProposalCore, amendment: &ProposalCore) -> Self {
        let typed = [&motion.description, &amendment.description];
        let shown = typed.map(|text| without_emphasis(text));
        // A change of the marks alone must be visible too.
        let [old, new] = if shown[0] == shown[1] { typed } else { shown.each_ref() };
        let texts = [(&motion.title, &amendment.title), (old, new)];
        let changed = texts.into_iter().filter(|(old, new)| old != new).map(|(old, new)| {
            let (old, new) = (words(old), words(new));
            let part = |it: DiffOp| (old[it.old_range()].concat(), new[it.new_range()].concat());
            diff(&old, &new).into_iter().map(part).collect()
        });
        let mut changed = Vec::from_iter(changed);
        // A proposal without a text repeats its title.
        changed.dedup();
        Self(changed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moved_amendment_never_undoes_the_one_that_has_passed() {
        let moved = |second| merged("600 €, due in March.", "60 €, due in March.", second);
        assert_eq!(moved("600 €, due in June."), "60 €, due in June.");
        assert_eq!(moved("600 €, due in March. Or never."), "60 €, due in March. Or never.");
        assert_eq!(moved("70 €, due in June."), "60 €, due in June.");
    }
}
