//! The members of a space in the order of their names.
//!
//! The tables are sorted by id. To list a space by name, or to notice that two members have the same one, a node has to
//! read all members. It does so once, [keeps](cache) the result, and then reads only the members that have
//! [changed](changes).

mod cache;
mod changes;
mod namesakes;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Bound;
use std::sync::Arc;

use aegis_ledger::{AgentId, AgentRecord, AgentType, Name, Role};

pub(crate) use cache::Directories;
pub use changes::AgentChanges;

use crate::search::{SearchPattern, fold};
use namesakes::Namesakes;

/// What a directory needs to know about an agent. Entries are sorted by name.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DirectoryEntry {
    /// The name without case, accents and punctuation.
    folded: String,
    id: AgentId,
    /// The id without that of its space.
    short_id: String,
    /// Contains every word by which a search can find the member.
    folded_with_id: String,
    groups: BTreeSet<Name>,
    role: Role,
    agent_type: AgentType,
    may_vote: bool,
    is_attested: bool,
    /// Removed members are not listed. But their votes stay, so their names must still be told apart from others.
    is_present: bool,
}

impl DirectoryEntry {
    fn new(id: AgentId, name: &str, id_prefix: &str) -> Self {
        let folded = fold(name).trim().to_owned();
        let short_id = id.as_str().strip_prefix(id_prefix).unwrap_or(id.as_str());
        Self {
            folded_with_id: format!("{folded} {}", fold(short_id)),
            short_id: short_id.to_owned(),
            folded,
            id,
            groups: BTreeSet::new(),
            role: Role::Member,
            agent_type: AgentType::Human,
            may_vote: true,
            is_attested: false,
            is_present: true,
        }
    }

    fn of(record: AgentRecord, id_prefix: &str) -> Self {
        Self {
            is_present: !record.standing.is_final(),
            role: record.role,
            agent_type: record.agent_type,
            may_vote: record.standing.may_vote() && record.role > Role::Reader,
            is_attested: record.is_attested(),
            groups: record.groups,
            ..Self::new(record.id, &record.name, id_prefix)
        }
    }
}

type SortedEntries = BTreeSet<Arc<DirectoryEntry>>;

/// The members of one space.
#[derive(Default)]
pub(crate) struct Directory {
    entries: HashMap<AgentId, Arc<DirectoryEntry>>,
    present: SortedEntries,
    groups: BTreeMap<Name, SortedEntries>,
    namesakes: Namesakes,
}

/// Which members to list.
#[derive(Default)]
pub(crate) struct MemberFilter {
    /// Words of the name or of the distinction.
    pub(crate) words: Option<SearchPattern>,
    /// A member must be in one of these, unless there are none.
    pub(crate) groups: BTreeSet<Name>,
    pub(crate) role: Option<Role>,
    pub(crate) agent_type: Option<AgentType>,
    pub(crate) may_vote: bool,
    pub(crate) is_attested: bool,
}

impl MemberFilter {
    /// Whether the members are exactly those of the space, or of one group.
    fn is_indexed(&self) -> bool {
        let has_traits = self.role.is_some() || self.agent_type.is_some() || self.may_vote || self.is_attested;
        self.words.is_none() && self.groups.len() <= 1 && !has_traits
    }

    /// Checks everything but the words.
    fn admits(&self, entry: &DirectoryEntry) -> bool {
        (self.groups.is_empty() || !self.groups.is_disjoint(&entry.groups))
            && self.role.is_none_or(|role| role == entry.role)
            && self.agent_type.is_none_or(|kind| kind == entry.agent_type)
            && (entry.may_vote || !self.may_vote)
            && (entry.is_attested || !self.is_attested)
    }
}

impl Directory {
    fn insert(&mut self, entry: DirectoryEntry) {
        self.remove(&entry.id);
        let entry = Arc::new(entry);
        self.namesakes.insert(&entry);
        if entry.is_present {
            self.present.insert(Arc::clone(&entry));
            for group in &entry.groups {
                let members = self.groups.entry(group.clone()).or_default();
                members.insert(Arc::clone(&entry));
            }
        }
        self.entries.insert(entry.id.clone(), entry);
    }

    fn remove(&mut self, id: &AgentId) {
        let Some(entry) = self.entries.remove(id) else {
            return;
        };
        self.namesakes.remove(&entry);
        self.present.remove(&entry);
        for group in &entry.groups {
            if let Some(members) = self.groups.get_mut(group)
                && members.remove(&entry)
                && members.is_empty()
            {
                self.groups.remove(group);
            }
        }
    }

    /// The text that tells a member from others whose names look the same.
    pub(crate) fn distinction(&self, id: &AgentId) -> Option<&str> {
        self.namesakes.distinction(self.entries.get(id)?)
    }

    /// Returns the number of members that pass a filter, and up to `limit` of them after the member `after`.
    pub(crate) fn members(
        &self,
        filter: &MemberFilter,
        after: Option<&AgentId>,
        limit: usize,
    ) -> (usize, Vec<&AgentId>) {
        let all = match filter.groups.first() {
            Some(group) if filter.groups.len() == 1 => self.groups.get(group),
            _ => Some(&self.present),
        };
        let after = after.map(|id| self.entries.get(id));
        let (Some(all), None | Some(Some(_))) = (all, after) else {
            return (0, Vec::new());
        };
        let after = after.flatten();
        if filter.is_indexed() {
            let first = after.map_or(Bound::Unbounded, Bound::Excluded);
            let page = all.range::<Arc<DirectoryEntry>, _>((first, Bound::Unbounded));
            return (all.len(), page.take(limit).map(|it| &it.id).collect());
        }
        let words = filter.words.as_ref();
        let found = all.iter().filter(|it| filter.admits(it));
        let found: Vec<_> = found.filter(|it| words.is_none_or(|words| self.has_words(it, words))).collect();
        let first = after.map_or(0, |after| found.partition_point(|it| *it <= after));
        let page = found.iter().copied().skip(first).take(limit);
        (found.len(), page.map(|it| &it.id).collect())
    }

    fn has_words(&self, entry: &DirectoryEntry, words: &SearchPattern) -> bool {
        let is_in_label = |distinction| words.is_in(&format!("{} {}", entry.folded, fold(distinction)));
        words.is_in(&entry.folded_with_id)
            && (words.is_in(&entry.folded) || self.namesakes.distinction(entry).is_some_and(is_in_label))
    }

    /// The groups after `after`, each with the number of its members.
    pub(crate) fn groups(&self, after: Option<Name>) -> impl Iterator<Item = (&Name, usize)> {
        let first = after.map_or(Bound::Unbounded, Bound::Excluded);
        let groups = self.groups.range((first, Bound::Unbounded));
        groups.map(|(name, members)| (name, members.len()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SPACE: &str = "4e58894f9bb67b3c.";

    pub(super) fn entry(id: &str, name: &str) -> DirectoryEntry {
        DirectoryEntry::new(format!("{SPACE}{id}").parse().unwrap(), name, SPACE)
    }

    fn found(directory: &Directory, words: &str, after: Option<&str>) -> Vec<String> {
        let filter = MemberFilter { words: SearchPattern::parse(words).ok(), ..MemberFilter::default() };
        let after = after.map(|id| entry(id, "").id);
        let (_, members) = directory.members(&filter, after.as_ref(), 10);
        let short = |id: &AgentId| id.as_str().replace(SPACE, "");
        members.into_iter().map(short).collect()
    }

    #[test]
    fn members_are_sorted_and_found_by_name() {
        let mut directory = Directory::default();
        for (id, name) in
            [("a", "An earlier name"), ("a", "Zoe Adler"), ("b", "Émile Zola"), ("c", " adam Smith"), ("d", "王小明")]
        {
            directory.insert(entry(id, name));
        }
        directory.insert(DirectoryEntry { is_present: false, ..entry("old", "Zoe Adler") });
        assert_eq!(found(&directory, "", None), ["c", "b", "a", "d"]);
        assert_eq!(found(&directory, "", Some("b")), ["a", "d"]);
        assert_eq!(found(&directory, "AD", None), ["c", "a"]);
        assert_eq!(found(&directory, "AD", Some("c")), ["a"]);
        assert_eq!(found(&directory, "zo emi", None), ["b"]);
        assert_eq!(found(&directory, "小明", None), ["d"]);
        assert_eq!(found(&directory, "Zoe Adler (a)", None), ["a"]);
        assert!(found(&directory, "Zola (b)", None).is_empty());
        assert_eq!(directory.members(&MemberFilter::default(), None, 1).0, 4);
    }
}
