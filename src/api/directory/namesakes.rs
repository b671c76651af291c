//! Tells members apart whose names look the same.
//!
//! Each of them gets a short part of its id. Unlike a number in the order of joining, a member cannot take that from
//! another by changing its own name.

use std::collections::HashMap;

use aegis_ledger::AgentId;

use super::DirectoryEntry;
use crate::search::fold;

/// An id of at most this length was probably chosen by a person, and is shown whole.
const WHOLE_CHARS_MAX: usize = 12;
const PREFIX_CHARS_MIN: usize = 4;

/// Returns the distinction of each member who needs one.
pub(super) fn distinctions(entries: &[DirectoryEntry]) -> HashMap<AgentId, String> {
    let mut by_look: HashMap<String, Vec<&DirectoryEntry>> = HashMap::new();
    for entry in entries {
        by_look.entry(look(&entry.folded)).or_default().push(entry);
    }
    let alike = by_look.iter();
    let alike = alike.filter(|(look, members)| members.len() > 1 || look.is_empty());
    let mut waiting: Vec<String> = alike.map(|(look, _)| look.clone()).collect();
    let mut distinctions = HashMap::new();
    while let Some(shared) = waiting.pop() {
        let members = by_look.remove(&shared).unwrap_or_default();
        for (member, distinction) in shortest_prefixes(members) {
            // Somebody else may have this name together with the distinction as their name.
            waiting.push(look(&fold(&format!("{} {distinction}", member.name))));
            distinctions.insert(member.id.clone(), distinction);
        }
    }
    distinctions
}

/// The shortest beginning of each member's id that no other of these ids has.
fn shortest_prefixes(mut members: Vec<&DirectoryEntry>) -> Vec<(&DirectoryEntry, String)> {
    members.sort_unstable_by_key(|member| own_part(&member.id));
    let ids: Vec<&str> = members.iter().map(|member| own_part(&member.id)).collect();
    let prefix = |place: usize, id: &str| {
        let neighbours = [place.checked_sub(1), Some(place + 1)];
        let neighbours = neighbours.into_iter().filter_map(|place| ids.get(place?));
        let shared = |other: &&str| {
            let pairs = id.bytes().zip(other.bytes());
            pairs.take_while(|(a, b)| a == b).count()
        };
        let chars = match id.len() {
            ..=WHOLE_CHARS_MAX => id.len(),
            _ => PREFIX_CHARS_MIN.max(neighbours.map(shared).max().unwrap_or(0) + 1),
        };
        id.chars().take(chars).collect()
    };
    let members = members.into_iter().enumerate();
    members
        .map(|(place, member)| (member, prefix(place, own_part(&member.id))))
        .collect()
}

/// An id without the id of its space.
fn own_part(id: &AgentId) -> &str {
    let parts = id.space().and_then(|_| id.as_str().split_once('.'));
    parts.map_or(id.as_str(), |(_, own)| own)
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
    use super::super::tests::entry;
    use super::*;

    fn told_apart(members: &[(&str, &str)]) -> Vec<String> {
        let entries: Vec<_> = members.iter().map(|(id, name)| entry(id, name)).collect();
        let found = distinctions(&entries);
        let each = entries.iter().map(|entry| found.get(&entry.id).cloned());
        each.map(Option::unwrap_or_default).collect()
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
        let members = [
            ("4e58894f9bb67b3c.006798eddb37465a", "Ann"),
            ("4e58894f9bb67b3c.006791eddb37465a", "Ann"),
            ("4e58894f9bb67b3c.f00798eddb37465a", "Ann"),
            ("4e58894f9bb67b3c.ann-2", "Ann"),
        ];
        assert_eq!(told_apart(&members), ["006798", "006791", "f007", "ann-2"]);
    }

    #[test]
    fn a_name_cannot_imitate_a_distinction_or_be_invisible() {
        let members = [
            ("a", "Ann"),
            ("b", "Ann"),
            ("c", "Ann (a)"),
            ("d", "\u{200b}"),
        ];
        assert_eq!(told_apart(&members), ["a", "b", "c", "d"]);
    }
}
