//! A replicated object, and the deltas that change it.
//!
//! A delta leads from one version vector to another, and applies to any state that covers the first. An operation is
//! a delta with one change. A repair has everything that a peer lacks. A whole state is the delta from the empty
//! vector. Merging is commutative, associative and idempotent.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{Digest, Hasher};
use aegis_ledger::AgentId;
use serde::{Deserialize, Serialize};

use crate::clock::{ReplicaId, Tag, Version, VersionVector};
use crate::entries::{MapEntry, MapKey, RegisterName};
use crate::ids::{DraftText, NoteId};
use crate::limits::{CHARACTERS_DELETED_MAX, CHARACTERS_TYPED_MAX, MAP_BYTES_MAX, MERGE_FACTOR, NOTES_DELETED_MAX};
use crate::map::{ObservedMap, Removals};
use crate::refusal::{DraftRefusal, check_count};
use crate::rga::{Rga, TextOp};

/// The replica that makes a change, and the time on its clock.
#[derive(Clone, Copy, Debug)]
pub struct Writer {
    pub replica: ReplicaId,
    pub now_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delta(DeltaFormat);

/// New formats go at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum DeltaFormat {
    Deletion,
    V1(Box<ChangesV1>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct ChangesV1 {
    since: VersionVector,
    until: VersionVector,
    changed_at_ms: u64,
    /// Edits are grouped by replica, so that its id is written once.
    edits: BTreeMap<ReplicaId, BTreeMap<u64, (DraftText, TextOp)>>,
    entries: BTreeMap<Tag, MapEntry>,
    removals: Removals,
}

impl ChangesV1 {
    fn add_edit(&mut self, tag: Tag, field: DraftText, op: TextOp) {
        let edits = self.edits.entry(tag.replica).or_default();
        edits.insert(tag.counter, (field, op));
    }

    fn edits(&self) -> impl Iterator<Item = (Tag, DraftText, &TextOp)> {
        self.edits.iter().flat_map(|(&replica, edits)| {
            let edits = edits.iter();
            edits.map(move |(&counter, (field, op))| (Tag { replica, counter }, *field, op))
        })
    }
}

impl Delta {
    /// Deletes an object for good. This wins over all other changes.
    pub const fn deletion() -> Self {
        Self(DeltaFormat::Deletion)
    }

    /// Whether the delta changes nothing, like that of a repeated request.
    pub fn is_empty(&self) -> bool {
        matches!(&self.0, DeltaFormat::V1(changes) if changes.since.covers(&changes.until))
    }

    pub fn encode(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("a delta can be encoded")
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, MergeError> {
        postcard::from_bytes_exact(bytes).map_err(|_| MergeError::Invalid("its bytes cannot be decoded"))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MergeError {
    #[error("the delta depends on changes that are missing here")]
    Gap,
    #[error("the delta is invalid: {0}")]
    Invalid(&'static str),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Merged {
    pub changed: bool,
    /// Whether text or entries were removed. Earlier deltas still contain them, so a file of these must be rewritten.
    pub dropped_content: bool,
}

/// The state of a draft, a thread or a shared object on one node.
#[derive(Clone, Debug, Default)]
pub struct Crdt {
    clock: VersionVector,
    changed_at_ms: u64,
    texts: [Rga; 3],
    map: ObservedMap,
    is_deleted: bool,
}

impl Crdt {
    pub const fn clock(&self) -> &VersionVector {
        &self.clock
    }

    pub fn version(&self) -> Version {
        self.clock.clone().into()
    }

    pub fn knows(&self, version: &Version) -> bool {
        version.is_within(&self.clock)
    }

    /// Whether the object was deleted, or has a change that the version lacks.
    pub fn has_news_for(&self, version: &Version) -> bool {
        self.is_deleted || !version.vector().covers(&self.clock)
    }

    /// Replicas have the same digest if they have applied the same changes.
    pub fn digest(&self) -> Digest {
        Hasher::tagged("aegis/draft-state/v1")
            .u8(self.is_deleted.into())
            .bytes(self.version().to_string().as_bytes())
            .finish()
    }

    pub const fn is_deleted(&self) -> bool {
        self.is_deleted
    }

    pub const fn changed_at_ms(&self) -> u64 {
        self.changed_at_ms
    }

    /// Returns the authors of all comments and suggestions.
    pub fn authors(&self) -> BTreeSet<&AgentId> {
        let notes = self.map.values().filter_map(MapEntry::authorship);
        notes.map(|(_, author, _)| author).collect()
    }

    /// Removes the comments and suggestions that an agent wrote until the given time.
    pub fn erase_author(&self, writer: &Writer, agent: &AgentId, until_ms: u64) -> Delta {
        let mut operation = self.operation(writer);
        for (id, author, at_ms) in self.map.tagged().filter_map(|(_, it)| it.authorship()) {
            if author == agent && at_ms <= until_ms {
                operation.remove_note(id);
            }
        }
        operation.finish()
    }

    /// Lists the comments, suggestions and copies that somebody has deleted.
    pub fn deleted_notes(&self) -> impl Iterator<Item = &NoteId> {
        self.map.values().filter_map(|entry| match entry {
            MapEntry::DeletedNote(id) => Some(id),
            _ => None,
        })
    }

    /// Deletes comments, suggestions and copies again that a restore has brought back.
    pub fn delete_notes(&self, writer: &Writer, ids: &BTreeSet<NoteId>) -> Delta {
        let mut operation = self.operation(writer);
        for id in ids {
            let deleted = operation.delete_note(id);
            deleted.expect("a deletion has no limits");
        }
        operation.finish()
    }

    /// Lets people edit and submit a draft again whose proposal a restore has lost.
    pub fn remove_submission(&self, writer: &Writer) -> Delta {
        let mut operation = self.operation(writer);
        operation.remove(&MapKey::Submission);
        operation.finish()
    }

    /// Returns what a replica with the given state lacks. It contains no deleted content.
    pub fn delta_since(&self, known: &VersionVector) -> Delta {
        if self.is_deleted {
            return Delta::deletion();
        }
        let unknown = self.map.tagged().filter(|(tag, _)| !known.contains(*tag));
        let mut changes = ChangesV1 {
            since: self.clock.meet(known),
            until: self.clock.clone(),
            changed_at_ms: self.changed_at_ms,
            edits: BTreeMap::new(),
            entries: unknown.map(|(tag, entry)| (tag, entry.clone())).collect(),
            removals: Removals::AllExcept(self.map.tagged().map(|(tag, _)| tag).collect()),
        };
        for field in DraftText::ALL {
            for (tag, op) in self.text(field).ops_beyond(known) {
                changes.add_edit(tag, field, op);
            }
        }
        Delta(DeltaFormat::V1(Box::new(changes)))
    }

    /// Applies a delta, which may come from a dishonest node. After an error, nothing has changed.
    pub fn merge(&mut self, delta: &Delta) -> Result<Merged, MergeError> {
        match &delta.0 {
            _ if self.is_deleted => Ok(Merged::default()),
            DeltaFormat::Deletion => {
                *self = Self::default();
                self.is_deleted = true;
                Ok(Merged { changed: true, dropped_content: true })
            }
            DeltaFormat::V1(changes) if self.clock.covers(&changes.until) => Ok(Merged::default()),
            DeltaFormat::V1(changes) if !self.clock.covers(&changes.since) => Err(MergeError::Gap),
            DeltaFormat::V1(changes) => self.merge_changes(changes),
        }
    }

    fn merge_changes(&mut self, changes: &ChangesV1) -> Result<Merged, MergeError> {
        let is_new = |tag: Tag| !self.clock.contains(tag);
        let mut edits: Vec<_> = changes.edits().filter(|(tag, ..)| is_new(*tag)).collect();
        // The order of Lamport times is a causal order.
        edits.sort_by_key(|(_, _, op)| (op.time, op.key));
        self.check(changes, &edits).map_err(MergeError::Invalid)?;

        let mut dropped_content = self.map.remove(&changes.removals, &changes.until);
        for (tag, entry) in changes.entries.iter().filter(|(tag, _)| is_new(**tag)) {
            self.map.insert(*tag, entry.clone());
            dropped_content |= self.map.remove_if_deleted(&entry.key());
        }
        for (tag, field, op) in edits {
            dropped_content |= self.texts[field as usize].apply(tag, op);
        }
        self.clock.join(&changes.until);
        self.changed_at_ms = self.changed_at_ms.max(changes.changed_at_ms);
        Ok(Merged { changed: true, dropped_content })
    }

    fn check(&self, changes: &ChangesV1, edits: &[(Tag, DraftText, &TextOp)]) -> Result<(), &'static str> {
        let edit_tags = || edits.iter().map(|(tag, ..)| *tag);
        let mut tags = edit_tags().chain(changes.entries.keys().copied());
        if !tags.all(|tag| changes.until.contains(tag)) {
            return Err("a change lies outside of its version vector");
        }
        if changes.entries.values().any(|it| it.check().is_err()) {
            return Err("an entry is too large");
        }
        let (mut typed, mut deleted) = (self.sum(Rga::typed_chars), self.sum(Rga::deleted_chars));
        for (_, field, op) in edits {
            if self.text(*field).tag_of(op.key).is_none() {
                typed = typed.saturating_add(op.inserted_chars());
                deleted = deleted.saturating_add(op.deleted_chars());
            }
        }
        if typed > MERGE_FACTOR * CHARACTERS_TYPED_MAX || deleted > MERGE_FACTOR * CHARACTERS_DELETED_MAX {
            return Err("it inserts or deletes too many characters");
        }
        DraftText::ALL.into_iter().try_for_each(|field| {
            let of_field = edits.iter().filter(|(_, of, _)| *of == field);
            self.text(field).check(of_field.map(|(_, _, op)| *op))
        })
    }

    pub(crate) const fn text(&self, field: DraftText) -> &Rga {
        &self.texts[field as usize]
    }

    /// Adds up a figure of the three texts.
    pub(crate) fn sum(&self, figure: fn(&Rga) -> usize) -> usize {
        self.texts.iter().map(figure).sum()
    }

    pub(crate) const fn map(&self) -> &ObservedMap {
        &self.map
    }

    pub(crate) fn check_known(&self, version: &Version) -> Result<(), DraftRefusal> {
        let known = self.knows(version).then_some(());
        known.ok_or(DraftRefusal::UnknownVersion)
    }

    pub(crate) fn operation(&self, writer: &Writer) -> OperationBuilder<'_> {
        OperationBuilder {
            map: &self.map,
            writer: *writer,
            removed: BTreeSet::new(),
            changes: ChangesV1 {
                since: self.clock.clone(),
                until: self.clock.clone(),
                changed_at_ms: writer.now_ms,
                edits: BTreeMap::new(),
                entries: BTreeMap::new(),
                removals: Removals::Listed(BTreeSet::new()),
            },
        }
    }
}

/// Collects the changes of one request.
pub(crate) struct OperationBuilder<'a> {
    map: &'a ObservedMap,
    writer: Writer,
    removed: BTreeSet<Tag>,
    changes: ChangesV1,
}

impl OperationBuilder<'_> {
    pub(crate) const fn now_ms(&self) -> u64 {
        self.writer.now_ms
    }

    fn next_tag(&mut self) -> Tag {
        self.changes.until.advance(self.writer.replica)
    }

    pub(crate) fn edit(&mut self, field: DraftText, op: TextOp) -> Tag {
        let tag = self.next_tag();
        self.changes.add_edit(tag, field, op);
        tag
    }

    /// Replaces the entries that have the same key.
    pub(crate) fn put(&mut self, entry: MapEntry) -> Result<(), DraftRefusal> {
        entry.check()?;
        if let MapKey::Note(id) = entry.key() {
            self.check_new_note(id)?;
        }
        if let MapKey::Note(_) | MapKey::SuggestedEdit(_) = entry.key() {
            let bytes = self.map.encoded_bytes() + entry.encoded_bytes();
            let what = "bytes of comments, suggestions and copies";
            check_count(bytes, MAP_BYTES_MAX, what, "remove some")?;
        }
        self.remove(&entry.key());
        let tag = self.next_tag();
        self.changes.entries.insert(tag, entry);
        Ok(())
    }

    fn check_new_note(&self, id: NoteId) -> Result<(), DraftRefusal> {
        if self.map.contains(&MapKey::DeletedNote(id)) {
            let error = "what this request added was deleted; use a new id";
            return Err(DraftRefusal::Conflict(error.to_owned()));
        }
        let is_deletion = |entry: &&MapEntry| matches!(entry, MapEntry::DeletedNote(_));
        let count = self.map.values().filter(is_deletion).count();
        let what = "deleted comments, suggestions and copies";
        check_count(count, NOTES_DELETED_MAX, what, "continue in a new draft")
    }

    pub(crate) fn write(&mut self, name: RegisterName, value: String) -> Result<(), DraftRefusal> {
        let replaced = self.map.register(name);
        let earliest_ms = replaced.map_or(0, |(stamp_ms, _)| stamp_ms.saturating_add(1));
        self.put(MapEntry::Register { name, stamp_ms: self.now_ms().max(earliest_ms), value })
    }

    pub(crate) fn remove(&mut self, key: &MapKey) {
        self.removed.extend(self.map.tags(key));
    }

    fn remove_note(&mut self, id: &NoteId) {
        MapKey::of_note(id).iter().for_each(|key| self.remove(key));
    }

    /// Deletes a note for good, on whichever nodes it was added.
    pub(crate) fn delete_note(&mut self, id: &NoteId) -> Result<(), DraftRefusal> {
        self.remove_note(id);
        self.put(MapEntry::DeletedNote(id.clone()))
    }

    pub(crate) fn finish(mut self) -> Delta {
        // A removal needs a tag too. Otherwise the version vectors would not show that replicas differ.
        if !self.removed.is_empty() && self.changes.since == self.changes.until {
            self.next_tag();
        }
        self.changes.removals = Removals::Listed(self.removed);
        Delta(DeltaFormat::V1(Box::new(self.changes)))
    }
}
