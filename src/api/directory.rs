//! The members of a space in the order of their names.
//!
//! The tables are sorted by id. To list a space by name, or to notice that two members have the same one, a node has to
//! read all members. It does so once, and [keeps](cache) the result until a member changes.

mod cache;
mod namesakes;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use aegis_ledger::{AgentId, AgentRecord, Name};

pub(crate) use cache::Directories;

use crate::search::{SearchPattern, fold};

/// What a directory needs to know about an agent.
struct DirectoryEntry {
    /// The name without case, accents and punctuation.
    folded: String,
    id: AgentId,
    name: String,
    groups: BTreeSet<Name>,
    /// Removed members are not listed. But their votes stay, so their names must still be told apart from others.
    is_present: bool,
}

impl From<AgentRecord> for DirectoryEntry {
    fn from(record: AgentRecord) -> Self {
        Self {
            folded: fold(&record.name).trim().to_owned(),
            is_present: !record.standing.is_final(),
            id: record.id,
            name: record.name,
            groups: record.groups,
        }
    }
}

/// The members of one space.
pub(crate) struct Directory {
    /// Sorted by name.
    entries: Vec<DirectoryEntry>,
    positions: HashMap<AgentId, usize>,
    distinctions: HashMap<AgentId, String>,
    present: u64,
    /// The number of members of each group.
    pub(crate) groups: BTreeMap<Name, u64>,
}

/// Which members to list.
#[derive(Default)]
pub(crate) struct MemberFilter {
    /// Words of the name or of the distinction.
    pub(crate) words: Option<SearchPattern>,
    pub(crate) group: Option<Name>,
}

impl Directory {
    fn new(mut entries: Vec<DirectoryEntry>) -> Self {
        entries.sort_unstable_by(|a, b| (&a.folded, &a.id).cmp(&(&b.folded, &b.id)));
        let distinctions = namesakes::distinctions(&entries);
        let (mut present, mut groups) = (0, BTreeMap::new());
        for entry in entries.iter().filter(|entry| entry.is_present) {
            present += 1;
            for group in &entry.groups {
                *groups.entry(group.clone()).or_default() += 1;
            }
        }
        let ids = entries.iter().map(|entry| entry.id.clone());
        Self {
            positions: ids.zip(0..).collect(),
            entries,
            distinctions,
            present,
            groups,
        }
    }

    /// The text that tells a member from others whose names look the same.
    pub(crate) fn distinction(&self, id: &AgentId) -> Option<&str> {
        self.distinctions.get(id).map(String::as_str)
    }

    /// The members that pass a filter, beginning after the member `after`.
    pub(crate) fn members<'d>(
        &'d self,
        filter: &'d MemberFilter,
        after: Option<&AgentId>,
    ) -> impl Iterator<Item = &'d AgentId> + use<'d> {
        let first = after.map_or(0, |id| {
            let position = self.positions.get(id);
            position.map_or(self.entries.len(), |position| position + 1)
        });
        let entries = self.entries.iter().skip(first);
        entries
            .filter(move |entry| self.passes(entry, filter))
            .map(|entry| &entry.id)
    }

    /// The number of members that pass a filter.
    pub(crate) fn count(&self, filter: &MemberFilter) -> u64 {
        match (&filter.words, &filter.group) {
            (None, None) => self.present,
            (None, Some(group)) => self.groups.get(group).copied().unwrap_or(0),
            (Some(_), _) => self.members(filter, None).map(|_| 1).sum(),
        }
    }

    fn passes(&self, entry: &DirectoryEntry, filter: &MemberFilter) -> bool {
        let has_words = |words: &SearchPattern| match self.distinction(&entry.id) {
            Some(distinction) => words.is_in(&format!("{} {}", entry.folded, fold(distinction))),
            None => words.is_in(&entry.folded),
        };
        let group = filter.group.as_ref();
        entry.is_present
            && group.is_none_or(|group| entry.groups.contains(group))
            && filter.words.as_ref().is_none_or(has_words)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) fn entry(id: &str, name: &str) -> DirectoryEntry {
        DirectoryEntry {
            folded: fold(name).trim().to_owned(),
            id: id.parse().unwrap(),
            name: name.to_owned(),
            groups: BTreeSet::new(),
            is_present: true,
        }
    }

    fn found(directory: &Directory, words: &str, after: Option<&str>) -> Vec<String> {
        let filter = MemberFilter {
            words: SearchPattern::parse(words).ok(),
            group: None,
        };
        let after = after.map(|id| id.parse().unwrap());
        let members = directory.members(&filter, after.as_ref());
        members.map(ToString::to_string).collect()
    }

    #[test]
    fn members_are_sorted_and_found_by_name() {
        let removed = DirectoryEntry {
            is_present: false,
            ..entry("old", "Zoe Adler")
        };
        let directory = Directory::new(vec![
            entry("a", "Zoe Adler"),
            entry("b", "Émile Zola"),
            entry("c", " adam Smith"),
            entry("d", "王小明"),
            removed,
        ]);
        assert_eq!(found(&directory, "", None), ["c", "b", "a", "d"]);
        assert_eq!(found(&directory, "", Some("b")), ["a", "d"]);
        assert_eq!(found(&directory, "AD", None), ["c", "a"]);
        assert_eq!(found(&directory, "zo emi", None), ["b"]);
        assert_eq!(found(&directory, "小明", None), ["d"]);
        assert_eq!(found(&directory, "Zoe Adler (a)", None), ["a"]);
        assert_eq!(directory.count(&MemberFilter::default()), 4);
    }
}
