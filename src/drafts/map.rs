//! An observed-remove map (Almeida, Shoker and Baquero, 2018).
//!
//! Each entry has the tag of the change that wrote it. A write or a removal removes only the entries that it has seen,
//! so a concurrent write survives. An entry that the object's version vector contains and its map lacks was removed.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::clock::{Tag, VersionVector};
use crate::entries::{MapEntry, MapKey, RegisterName};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Removals {
    /// An operation lists what it removes.
    Listed(BTreeSet<Tag>),
    /// A repair lists the sender's live entries. All others that the sender has seen are removed.
    AllExcept(BTreeSet<Tag>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ObservedMap {
    entries: BTreeMap<Tag, MapEntry>,
    by_key: BTreeMap<MapKey, BTreeSet<Tag>>,
    encoded_bytes: usize,
}

impl ObservedMap {
    pub(crate) const fn encoded_bytes(&self) -> usize {
        self.encoded_bytes
    }

    pub(crate) fn tagged(&self) -> impl Iterator<Item = (Tag, &MapEntry)> {
        self.entries.iter().map(|(tag, entry)| (*tag, entry))
    }

    pub(crate) fn tags(&self, key: &MapKey) -> impl Iterator<Item = Tag> + use<'_> {
        self.by_key.get(key).into_iter().flatten().copied()
    }

    pub(crate) fn contains(&self, key: &MapKey) -> bool {
        self.by_key.contains_key(key)
    }

    /// Returns the entries of a key. There are several after concurrent writes.
    pub(crate) fn get(&self, key: &MapKey) -> impl Iterator<Item = &MapEntry> + use<'_> {
        self.tags(key).map(|tag| &self.entries[&tag])
    }

    /// Returns one entry of each key, in the order of the keys. All replicas choose the same one.
    pub(crate) fn values(&self) -> impl Iterator<Item = &MapEntry> {
        let tags = self.by_key.values().filter_map(BTreeSet::first);
        tags.map(|tag| &self.entries[tag])
    }

    /// Returns the stamp and the value of the last write to a register.
    pub(crate) fn register(&self, name: RegisterName) -> Option<(u64, &str)> {
        let entries = self.get(&MapKey::Register(name));
        let writes = entries.filter_map(|entry| match entry {
            MapEntry::Register { stamp_ms, value, .. } => Some((*stamp_ms, value.as_str())),
            _ => None,
        });
        writes.max()
    }

    pub(crate) fn insert(&mut self, tag: Tag, entry: MapEntry) {
        self.encoded_bytes += entry.encoded_bytes();
        self.by_key.entry(entry.key()).or_default().insert(tag);
        self.entries.insert(tag, entry);
    }

    /// Applies the removals of a replica that has seen `seen`. Returns whether any entry was removed.
    pub(crate) fn remove(&mut self, removals: &Removals, seen: &VersionVector) -> bool {
        let tags: Vec<Tag> = match removals {
            Removals::Listed(tags) => tags.iter().copied().collect(),
            Removals::AllExcept(live) => {
                let is_removed = |tag: &Tag| seen.contains(*tag) && !live.contains(tag);
                self.entries.keys().copied().filter(is_removed).collect()
            }
        };
        let count_before = self.entries.len();
        tags.into_iter().for_each(|tag| self.remove_tag(tag));
        self.entries.len() < count_before
    }

    /// Removes the note that a key belongs to, if it was deleted. Returns whether any entry was removed.
    pub(crate) fn remove_if_deleted(&mut self, key: &MapKey) -> bool {
        let (MapKey::Note(id) | MapKey::SuggestedEdit(id) | MapKey::Rejection(id) | MapKey::DeletedNote(id)) = key
        else {
            return false;
        };
        if !self.contains(&MapKey::DeletedNote(id.clone())) {
            return false;
        }
        let keys = MapKey::of_note(id);
        let tags: Vec<Tag> = keys.iter().flat_map(|key| self.tags(key)).collect();
        tags.iter().for_each(|tag| self.remove_tag(*tag));
        !tags.is_empty()
    }

    fn remove_tag(&mut self, tag: Tag) {
        let Some(entry) = self.entries.remove(&tag) else {
            return;
        };
        self.encoded_bytes -= entry.encoded_bytes();
        let key = entry.key();
        if let Some(tags) = self.by_key.get_mut(&key) {
            tags.remove(&tag);
            if tags.is_empty() {
                self.by_key.remove(&key);
            }
        }
    }
}
