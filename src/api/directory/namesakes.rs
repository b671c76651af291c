//! Tells members apart whose names look the same.
//!
//! Each of them gets a short part of its id. Unlike a number in the order of joining, a member cannot take that from
//! another by changing its own name.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};

use super::DirectoryEntry;
use crate::search::fold;

/// An id of at most this length was probably chosen by a person, and is shown whole.
const WHOLE_CHARS_MAX: usize = 12;
const PREFIX_CHARS_MIN: usize = 4;
/// The length of the longest id, and so of the longest distinction.
const DISTINCTION_CHARS_MAX: usize = 64;

/// The members of a space by the [`look`] of their names.
#[derive(Default)]
pub(super) struct Namesakes {
    /// The look of each name, with the member's short id.
    names: BTreeSet<(String, String)>,
    /// The look of each name together with its shortest distinction, and how many members have it.
    labels: BTreeMap<String, usize>,
}

impl Namesakes {
    pub(super) fn insert(&mut self, entry: &DirectoryEntry) {
        self.names.insert(name_key(entry));
        *self.labels.entry(label(entry)).or_default() += 1;
    }

    pub(super) fn remove(&mut self, entry: &DirectoryEntry) {
        self.names.remove(&name_key(entry));
        let label = label(entry);
        if let Some(members) = self.labels.remove(&label).filter(|members| *members > 1) {
            self.labels.insert(label, members - 1);
        }
    }

    /// If a member needs a distinction, returns the shortest beginning of its id that no namesake has.
    pub(super) fn distinction<'e>(&self, entry: &'e DirectoryEntry) -> Option<&'e str> {
        let key = name_key(entry);
        let (name, id) = &key;
        let before = self.names.range(..&key).next_back();
        let after = self.names.range((Excluded(&key), Unbounded)).next();
        let neighbours = before.into_iter().chain(after);
        let namesakes = neighbours.filter(|(other, _)| other == name);
        let shared = namesakes.map(|(_, other)| {
            let pairs = id.bytes().zip(other.bytes());
            pairs.take_while(|(a, b)| a == b).count()
        });
        let shared = shared.max();
        (shared.is_some() || name.is_empty() || self.imitates_label(name))
            .then(|| id_prefix(&entry.short_id, shared.unwrap_or(0) + 1))
    }

    /// Whether a name looks like that of somebody else together with their distinction.
    fn imitates_label(&self, name: &str) -> bool {
        let mut ends = name.char_indices().map(|(at, it)| at + it.len_utf8()).rev().take(DISTINCTION_CHARS_MAX);
        ends.any(|end| self.labels.contains_key(&name[..end]))
    }
}

fn name_key(entry: &DirectoryEntry) -> (String, String) {
    (look(&entry.folded), entry.short_id.clone())
}

fn label(entry: &DirectoryEntry) -> String {
    look(&entry.folded) + &look(&fold(id_prefix(&entry.short_id, 0)))
}

/// The beginning of an id, with at least this many characters.
fn id_prefix(id: &str, chars: usize) -> &str {
    match id.len() {
        ..=WHOLE_CHARS_MAX => id,
        _ => id.get(..chars.max(PREFIX_CHARS_MIN)).unwrap_or(id),
    }
}

/// Reduces a folded name to what a reader notices. Cyrillic and Greek letters and digits become the Latin letters that
/// they resemble in upper or lower case.
fn look(folded: &str) -> String {
    let letter = |character| match character {
        // The Hangul fillers count as letters, but are invisible.
        ' ' | '\u{115f}' | '\u{1160}' => None,
        'а' | 'α' => Some('a'),
        'в' | 'β' => Some('b'),
        'с' => Some('c'),
        'е' | 'ε' => Some('e'),
        'н' | 'һ' | 'η' => Some('h'),
        'ј' => Some('j'),
        'к' | 'κ' => Some('k'),
        'i' | '1' | 'і' | 'ι' => Some('l'),
        'м' | 'μ' => Some('m'),
        'ν' => Some('n'),
        '0' | 'о' | 'ο' => Some('o'),
        'р' | 'ρ' => Some('p'),
        'ѕ' => Some('s'),
        'т' | 'τ' => Some('t'),
        'х' | 'χ' => Some('x'),
        'у' | 'υ' => Some('y'),
        'ζ' => Some('z'),
        other => Some(other),
    };
    folded.chars().filter_map(letter).collect()
}

#[cfg(test)]
mod tests {
    use super::super::Directory;
    use super::super::tests::entry;

    /// The distinctions of members who join or are renamed in this order.
    fn told_apart(members: &[(&str, &str)]) -> Vec<String> {
        let mut directory = Directory::default();
        for (id, name) in members {
            directory.insert(entry(id, name));
        }
        let ids = members.iter().map(|(id, name)| entry(id, name).id);
        ids.map(|id| directory.distinction(&id).unwrap_or_default().to_owned()).collect()
    }

    #[test]
    fn a_distinction_ends_with_the_name_that_caused_it() {
        let members = [("a", "Ann"), ("b", "Ann"), ("c", "Ann (b)"), ("b", "Ben")];
        assert_eq!(told_apart(&members), ["", "", "", ""]);
    }

    #[test]
    fn names_that_only_look_alike_are_told_apart() {
        for other in [
            "José Lee",
            "JOSÉ LEE",
            " José\u{a0} Lee",
            "Jose\u{301} Lee",
            "Jo\u{200b}sé Lee\u{3164}",
            "J\u{43e}sé L\u{435}e",
            "Ｊosé Lee.",
        ] {
            let members = [("a", "José Lee"), ("b", other), ("c", "Josie Lee")];
            assert_eq!(told_apart(&members), ["a", "b", ""], "{other}");
        }
    }

    #[test]
    fn a_generated_id_is_cut_where_it_differs() {
        let members =
            [("006798eddb37465a", "Ann"), ("006791eddb37465a", "Ann"), ("f00798eddb37465a", "Ann"), ("ann-2", "Ann")];
        assert_eq!(told_apart(&members), ["006798", "006791", "f007", "ann-2"]);
    }

    #[test]
    fn a_name_cannot_imitate_a_distinction_or_be_invisible() {
        let members = [("a", "Ann"), ("b", "Ann"), ("c", "Ann (a)"), ("d", "\u{200b}")];
        assert_eq!(told_apart(&members), ["a", "b", "c", "d"]);
    }
}
