//! Finds the splices between two texts, with the algorithm of Myers (1986).
//!
//! Whole words are compared. If two people change the same word, the merged text then has both words, and not a mix of
//! their letters.

use crate::rga::Splice;

/// The search gives up after this many inserted or deleted tokens, which bounds its time and memory.
const DISTANCE_MAX: usize = 1_000;

pub(crate) fn splices(old: &str, new: &str) -> Vec<Splice> {
    let lines = |text| str::split_inclusive(text, '\n').collect::<Vec<_>>();
    between(&words(old), &words(new))
        .or_else(|| between(&lines(old), &lines(new)))
        .unwrap_or_else(|| vec![Splice { at: 0, delete: old.chars().count(), insert: new.to_owned() }])
}

/// Splits a text into words and single other characters.
fn words(mut text: &str) -> Vec<&str> {
    // Most scripts from Thai on have no spaces between their words.
    let is_letter = |it: char| it.is_alphanumeric() && it < '\u{e00}';
    let mut words = Vec::new();
    while let Some(first) = text.chars().next() {
        let len = text.find(|it| !is_letter(it)).unwrap_or(text.len());
        let (word, rest) = text.split_at(len.max(first.len_utf8()));
        words.push(word);
        text = rest;
    }
    words
}

/// A furthest-reaching path on one diagonal, as the numbers of old and new tokens that it has passed.
#[derive(Clone, Copy)]
struct PathEnd {
    old: usize,
    new: usize,
}

/// Extends a path of the previous round by one edit. The path at `index` has `index` deletions. Returns the index of the
/// extended path, and its new end.
fn step(previous: &[PathEnd], index: usize) -> (usize, PathEnd) {
    let inserts = index == 0 || (index < previous.len() && previous[index - 1].old < previous[index].old);
    let from = if inserts { index } else { index - 1 };
    let end =
        PathEnd { old: previous[from].old + usize::from(!inserts), new: previous[from].new + usize::from(inserts) };
    (from, end)
}

fn between(old: &[&str], new: &[&str]) -> Option<Vec<Splice>> {
    let slide = |mut end: PathEnd| {
        while old.get(end.old).is_some_and(|it| new.get(end.new) == Some(it)) {
            end.old += 1;
            end.new += 1;
        }
        end
    };
    let is_complete = |end: &PathEnd| end.old == old.len() && end.new == new.len();
    let mut round = vec![slide(PathEnd { old: 0, new: 0 })];
    let mut earlier = Vec::new();
    while earlier.len() <= DISTANCE_MAX {
        if let Some(index) = round.iter().position(is_complete) {
            return Some(trace_back(&earlier, index, old, new));
        }
        let next = (0..=round.len()).map(|index| slide(step(&round, index).1)).collect();
        earlier.push(std::mem::replace(&mut round, next));
    }
    None
}

fn trace_back(rounds: &[Vec<PathEnd>], mut index: usize, old: &[&str], new: &[&str]) -> Vec<Splice> {
    let mut starts = vec![0];
    for token in old {
        starts.push(starts[starts.len() - 1] + token.chars().count());
    }
    // The path at `index` has `index` deletions, and its other edits are insertions.
    let has_insertions = index < rounds.len();
    let mut splices: Vec<Splice> = Vec::new();
    for round in rounds.iter().rev() {
        let (from, after) = step(round, index);
        let before = round[from];
        // A phrase is replaced as a whole, and not word by word.
        let at = starts[after.old];
        let is_next_close = splices.last().is_some_and(|next| next.at == at + 1);
        if has_insertions && is_next_close && old.get(after.old) == Some(&" ") {
            let insert = " ".to_owned();
            splices.push(Splice { at, delete: 1, insert });
        }
        splices.push(Splice {
            at: starts[before.old],
            delete: starts[after.old] - starts[before.old],
            insert: new[before.new..after.new].concat(),
        });
        index = from;
    }
    splices.reverse();
    splices
}
