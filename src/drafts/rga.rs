//! A text as a replicated growable array (RGA; Roh, Jeon, Kim and Lee, 2011).
//!
//! Each character is inserted after a predecessor. Characters with the same predecessor stand in the descending order
//! of their Lamport times. A deleted character keeps its place and loses its content.
//!
//! Unlike in the paper, the ids of characters do not depend on the replica. An edit's key is a digest of its request,
//! and its time follows from its base version. Two replicas that receive the same request therefore create the same
//! characters. The edit then has two tags, and applies once.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, Range};

use serde::{Deserialize, Serialize};

use crate::clock::{ReplicaId, Tag, Version, VersionVector};
use crate::refusal::DraftRefusal;

/// Stands for the content of a deleted character, in memory and in deltas.
const BLANK: char = '\0';

/// Replaces `delete` characters at the position `at`. Positions count code points. All splices of one edit refer to
/// the text before that edit, are in ascending order, and do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Splice {
    pub at: usize,
    pub delete: usize,
    pub insert: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct EditKey {
    /// A digest of the request, without its base version. A retry has the same one.
    pub(crate) request: [u8; 8],
    /// A digest of the base version and the splices. Two replicas can apply one request to different texts.
    pub(crate) splices: [u8; 8],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CharId {
    edit: EditKey,
    /// The position among all characters that the edit inserts.
    offset: usize,
}

/// Consecutive characters of one edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct CharRun {
    first: CharId,
    len: usize,
}

/// Deleted characters that one edit has inserted. The text form is `00000000000000a1-7:12+5`: the edit's tag, the
/// position among its characters, and their number.
///
/// The edit's key is of no use here: it is a digest of the text, so it would confirm a guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DeletedPassage {
    pub(crate) edit: Tag,
    pub(crate) offset: usize,
    pub(crate) len: usize,
}

/// A splice that names characters instead of positions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct IdSplice {
    /// The predecessor of the inserted text. It is `None` at the beginning of the text, and if nothing is inserted.
    after: Option<CharId>,
    deletes: Vec<CharRun>,
    insert: String,
}

/// An edit that any replica can apply once it has the characters that the edit names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TextOp {
    pub(crate) key: EditKey,
    /// The Lamport time, which is greater than that of every edit in the base version.
    pub(crate) time: usize,
    splices: Vec<IdSplice>,
}

impl TextOp {
    pub(crate) fn is_empty(&self) -> bool {
        self.splices.is_empty()
    }

    pub(crate) fn inserted_chars(&self) -> usize {
        let counts = self.splices.iter().map(|it| it.insert.chars().count());
        counts.sum()
    }

    pub(crate) fn inserted_bytes(&self) -> usize {
        self.splices.iter().map(|it| it.insert.len()).sum()
    }

    pub(crate) fn deleted_chars(&self) -> usize {
        self.deletes().fold(0, |sum, run| sum.saturating_add(run.len))
    }

    fn deletes(&self) -> impl Iterator<Item = &CharRun> {
        self.splices.iter().flat_map(|it| &it.deletes)
    }

    fn named_runs(&self) -> impl Iterator<Item = CharRun> {
        let predecessors = self.splices.iter().filter_map(|it| it.after).map(|first| CharRun { first, len: 1 });
        predecessors.chain(self.deletes().copied())
    }
}

#[derive(Clone, Debug)]
struct AppliedEdit {
    /// The inserted texts are empty here. Their characters are the only copy of the content.
    op: TextOp,
    inserted_lens: Vec<usize>,
    chars: Range<usize>,
    tags: Vec<Tag>,
}

#[derive(Clone, Copy, Debug)]
struct Character {
    edit: usize,
    next: Option<usize>,
    /// The number of edits that have deleted it.
    deletions: u32,
    content: char,
}

impl Character {
    const fn is_live(&self) -> bool {
        self.deletions == 0
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Rga {
    /// Characters are stored in the order of their arrival, and linked in the order of the text.
    chars: Vec<Character>,
    first: Option<usize>,
    edits: Vec<AppliedEdit>,
    by_key: BTreeMap<EditKey, usize>,
    by_tag: BTreeMap<ReplicaId, BTreeMap<u64, usize>>,
    live_bytes: usize,
    deleted_chars: usize,
}

impl Rga {
    pub(crate) fn text(&self) -> String {
        let live = self.in_order().filter(|(_, it)| it.is_live());
        live.map(|(_, it)| it.content).collect()
    }

    pub(crate) const fn live_bytes(&self) -> usize {
        self.live_bytes
    }

    pub(crate) const fn typed_chars(&self) -> usize {
        self.chars.len()
    }

    pub(crate) const fn deleted_chars(&self) -> usize {
        self.deleted_chars
    }

    pub(crate) const fn edit_count(&self) -> usize {
        self.edits.len()
    }

    /// Returns a tag of the edit, if it was applied.
    pub(crate) fn tag_of(&self, key: EditKey) -> Option<Tag> {
        self.edit(key)?.tags.first().copied()
    }

    /// Returns a tag of the edit that a request has made, if any.
    pub(crate) fn tag_of_request(&self, request: [u8; 8]) -> Option<Tag> {
        let key = |splices| EditKey { request, splices };
        let (key, _) = self.by_key.range(key([0; 8])..=key([u8::MAX; 8])).next()?;
        self.tag_of(*key)
    }

    fn edit(&self, key: EditKey) -> Option<&AppliedEdit> {
        self.by_key.get(&key).map(|&index| &self.edits[index])
    }

    fn in_order(&self) -> impl Iterator<Item = (usize, &Character)> {
        let indices = std::iter::successors(self.first, |&index| self.chars[index].next);
        indices.map(|index| (index, &self.chars[index]))
    }

    /// Returns the indices of those characters of the run that exist.
    fn indices(&self, run: CharRun) -> Range<usize> {
        let Some(edit) = self.edit(run.first.edit) else {
            return 0..0;
        };
        let Range { start, end } = edit.chars;
        let first = start.saturating_add(run.first.offset).min(end);
        first..first.saturating_add(run.len).min(end)
    }

    fn index(&self, first: CharId) -> Option<usize> {
        self.indices(CharRun { first, len: 1 }).next()
    }

    fn id(&self, index: usize) -> CharId {
        let edit = &self.edits[self.chars[index].edit];
        CharId { edit: edit.op.key, offset: index - edit.chars.start }
    }

    fn live_contents(&self, runs: &[CharRun]) -> impl Iterator<Item = char> {
        let chars = runs.iter().flat_map(|run| &self.chars[self.indices(*run)]);
        chars.filter(|it| it.is_live()).map(|it| it.content)
    }

    /// Returns the size of the text after the edit.
    pub(crate) fn bytes_after(&self, op: &TextOp) -> usize {
        let splices = op.splices.iter();
        let deleted = splices.flat_map(|it| self.live_contents(&it.deletes));
        (self.live_bytes + op.inserted_bytes()).saturating_sub(deleted.map(char::len_utf8).sum())
    }

    fn tags_beyond(&self, vector: &VersionVector) -> impl Iterator<Item = (Tag, usize)> {
        self.by_tag.iter().flat_map(|(&replica, edits)| {
            let later = edits.range((Bound::Excluded(vector.count(replica)), Bound::Unbounded));
            later.map(move |(&counter, &edit)| (Tag { replica, counter }, edit))
        })
    }

    fn edits_outside(&self, version: &Version) -> impl Iterator<Item = usize> {
        let is_outside = |edit: &usize| {
            let tags = &self.edits[*edit].tags;
            !tags.iter().any(|tag| version.contains(*tag))
        };
        let later = self.tags_beyond(version.vector());
        later.map(|(_, edit)| edit).filter(is_outside)
    }

    pub(crate) fn has_edits_outside(&self, version: &Version) -> bool {
        self.edits_outside(version).next().is_some()
    }

    /// Returns the edits that a replica with this state lacks, without the content that was deleted since.
    pub(crate) fn ops_beyond(&self, vector: &VersionVector) -> impl Iterator<Item = (Tag, TextOp)> {
        self.tags_beyond(vector).map(|(tag, edit)| {
            let edit = &self.edits[edit];
            let mut contents = self.chars[edit.chars.clone()].iter().map(|it| it.content);
            let mut op = edit.op.clone();
            for (splice, &len) in op.splices.iter_mut().zip(&edit.inserted_lens) {
                splice.insert.extend(contents.by_ref().take(len));
            }
            (tag, op)
        })
    }

    /// Lists the deleted characters under each tag of their edit, since another copy may know only one.
    pub(crate) fn deleted_passages(&self) -> Vec<DeletedPassage> {
        let mut passages = Vec::new();
        for AppliedEdit { chars, tags, .. } in &self.edits {
            let mut offset = 0;
            for run in self.chars[chars.clone()].chunk_by(|a, b| a.is_live() == b.is_live()) {
                let len = run.len();
                if !run[0].is_live() {
                    passages.extend(tags.iter().map(|&edit| DeletedPassage { edit, offset, len }));
                }
                offset += len;
            }
        }
        passages
    }

    /// Returns the ascending positions of those characters of the passages that the text still has.
    pub(crate) fn live_positions(&self, passages: &BTreeSet<DeletedPassage>) -> Vec<usize> {
        let mut is_named = vec![false; self.chars.len()];
        for &DeletedPassage { edit, offset, len } in passages {
            let edits = self.by_tag.get(&edit.replica);
            if let Some(&index) = edits.and_then(|edits| edits.get(&edit.counter)) {
                let edit = self.edits[index].op.key;
                let first = CharId { edit, offset };
                is_named[self.indices(CharRun { first, len })].fill(true);
            }
        }
        let live = self.in_order().filter(|(_, it)| it.is_live()).enumerate();
        let named = live.filter(|(_, (index, _))| is_named[*index]);
        named.map(|(position, _)| position).collect()
    }

    /// Checks that the edits can be applied in this order.
    pub(crate) fn check<'a>(&self, ops: impl Iterator<Item = &'a TextOp>) -> Result<(), &'static str> {
        let mut added = BTreeMap::new();
        let mut time_max = 0;
        for op in ops {
            if self.by_key.contains_key(&op.key) || added.contains_key(&op.key) {
                continue;
            }
            for run in op.named_runs() {
                let known = self.edit(run.first.edit).map(|it| (it.op.time, it.chars.len()));
                let (time, len) = known
                    .or_else(|| added.get(&run.first.edit).copied())
                    .ok_or("an edit names characters of an unknown edit")?;
                if run.len == 0 || run.first.offset.saturating_add(run.len) > len {
                    return Err("an edit names characters that do not exist");
                }
                if time >= op.time {
                    return Err("an edit is not later than the characters that it names");
                }
            }
            added.insert(op.key, (op.time, op.inserted_chars()));
            time_max = time_max.max(op.time);
        }
        if time_max <= self.edits.len() + added.len() {
            Ok(())
        } else {
            Err("an edit's time is greater than the number of edits")
        }
    }

    /// Applies an edit that [`Self::check`] has accepted. Returns whether this dropped any content.
    pub(crate) fn apply(&mut self, tag: Tag, op: &TextOp) -> bool {
        let new_edit = self.edits.len();
        let edit = *self.by_key.entry(op.key).or_insert(new_edit);
        let tags = self.by_tag.entry(tag.replica).or_default();
        tags.insert(tag.counter, edit);
        if edit != new_edit {
            self.edits[edit].tags.push(tag);
            // This copy of the edit can still have the content that was deleted here.
            let chars = &self.chars[self.edits[edit].chars.clone()];
            return !chars.iter().all(Character::is_live);
        }
        let mut stored = op.clone();
        let take_len = |it: &mut IdSplice| std::mem::take(&mut it.insert).chars().count();
        self.edits.push(AppliedEdit {
            inserted_lens: stored.splices.iter_mut().map(take_len).collect(),
            op: stored,
            chars: self.chars.len()..self.chars.len() + op.inserted_chars(),
            tags: vec![tag],
        });
        for splice in &op.splices {
            let mut previous = splice.after.and_then(|id| self.index(id));
            for content in splice.insert.chars() {
                previous = Some(self.insert(previous, edit, content));
            }
        }
        let bytes_before = self.live_bytes;
        op.deletes().for_each(|run| self.delete(*run));
        self.live_bytes < bytes_before
    }

    fn insert(&mut self, mut previous: Option<usize>, edit: usize, content: char) -> usize {
        let priority = |edit: usize| (self.edits[edit].op.time, self.edits[edit].op.key);
        let mut next = previous.map_or(self.first, |index| self.chars[index].next);
        // The descendants of a later character are later too, so this skips whole subtrees.
        while let Some(index) = next
            && priority(self.chars[index].edit) > priority(edit)
        {
            (previous, next) = (next, self.chars[index].next);
        }
        let index = self.chars.len();
        match previous {
            Some(previous) => self.chars[previous].next = Some(index),
            None => self.first = Some(index),
        }
        self.live_bytes += content.len_utf8();
        self.chars.push(Character { edit, next, deletions: 0, content });
        index
    }

    fn delete(&mut self, run: CharRun) {
        let indices = self.indices(run);
        self.deleted_chars += indices.len();
        for character in &mut self.chars[indices] {
            if character.is_live() {
                self.live_bytes -= character.content.len_utf8();
            }
            character.deletions += 1;
            character.content = BLANK;
        }
    }

    pub(crate) fn at(&self, version: &Version) -> TextAtVersion<'_> {
        let mut is_outside = vec![false; self.edits.len()];
        let mut later_deletions = vec![0_u32; self.chars.len()];
        for edit in self.edits_outside(version) {
            if !std::mem::replace(&mut is_outside[edit], true) {
                let runs = self.edits[edit].op.deletes();
                for index in runs.flat_map(|run| self.indices(*run)) {
                    later_deletions[index] += 1;
                }
            }
        }
        let is_visible =
            |(index, it): &(usize, &Character)| !is_outside[it.edit] && it.deletions == later_deletions[*index];
        let visible = self.in_order().filter(is_visible);
        let edits = self.edits.iter().zip(&is_outside);
        let times = edits.filter_map(|(it, is_outside)| (!is_outside).then_some(it.op.time));
        TextAtVersion { rga: self, visible: visible.map(|(index, _)| index).collect(), time: times.max().unwrap_or(0) }
    }

    pub(crate) fn positions(&self) -> CharPositions<'_> {
        let mut live_before = vec![0; self.chars.len()];
        let mut count = 0;
        for (index, character) in self.in_order() {
            live_before[index] = count;
            count += usize::from(character.is_live());
        }
        CharPositions { rga: self, live_before }
    }
}

/// The characters that a text had in a version. Those that were deleted since have no content.
pub(crate) struct TextAtVersion<'a> {
    rga: &'a Rga,
    visible: Vec<usize>,
    time: usize,
}

impl TextAtVersion<'_> {
    /// Compares the length, and the characters that still have their content.
    pub(crate) fn matches(&self, text: &str) -> bool {
        let mut pairs = self.visible.iter().zip(text.chars());
        text.chars().count() == self.visible.len()
            && pairs.all(|(&index, given)| [given, BLANK].contains(&self.rga.chars[index].content))
    }

    /// Returns the position of a passage that occurs exactly once, and was not changed since.
    pub(crate) fn find(&self, passage: &str) -> Option<usize> {
        let chars = self.visible.iter().map(|&index| &self.rga.chars[index]);
        let text: String = chars.map(|it| it.content).collect();
        let start = text.find(passage)?;
        (text.rfind(passage) == Some(start)).then(|| text[..start].chars().count())
    }

    pub(crate) fn id_at(&self, position: usize) -> Option<CharId> {
        self.visible.get(position).map(|&index| self.rga.id(index))
    }

    pub(crate) fn resolve(&self, key: EditKey, splices: &[Splice]) -> Result<TextOp, DraftRefusal> {
        let splices = joined(splices, self.visible.len())?;
        Ok(TextOp { key, time: self.time + 1, splices: splices.into_iter().map(|it| self.with_ids(it)).collect() })
    }

    fn with_ids(&self, splice: Splice) -> IdSplice {
        let deleted = &self.visible[splice.at..splice.at + splice.delete];
        let chars = &self.rga.chars;
        let runs = deleted.chunk_by(|&a, &b| a + 1 == b && chars[a].edit == chars[b].edit);
        let run = |indices: &[usize]| CharRun { first: self.rga.id(indices[0]), len: indices.len() };
        let before = splice.at.checked_sub(1).filter(|_| !splice.insert.is_empty());
        IdSplice {
            after: before.and_then(|position| self.id_at(position)),
            deletes: runs.map(run).collect(),
            insert: splice.insert,
        }
    }

    /// Returns the splices that turn this text into the present one.
    pub(crate) fn splices_to_present(&self) -> Vec<Splice> {
        let mut splices: Vec<Splice> = Vec::new();
        let mut position = 0;
        for (index, character) in self.rga.in_order() {
            let was_visible = self.visible.get(position) == Some(&index);
            if was_visible != character.is_live() {
                let touching = splices.pop_if(|last| last.at + last.delete == position);
                let mut splice = touching.unwrap_or(Splice { at: position, ..Splice::default() });
                if was_visible {
                    splice.delete += 1
                } else {
                    splice.insert.push(character.content)
                }
                splices.push(splice);
            }
            position += usize::from(was_visible);
        }
        splices
    }
}

/// Checks splices against a text of `len` characters, drops empty ones, and joins those that touch.
fn joined(splices: &[Splice], len: usize) -> Result<Vec<Splice>, DraftRefusal> {
    let mut joined: Vec<Splice> = Vec::new();
    let mut previous_end = 0;
    for splice in splices {
        let end = splice.at.saturating_add(splice.delete);
        if end > len {
            return Err(DraftRefusal::Invalid(format!(
                "a splice ends at {end}, but the text of the base version has {len} code points"
            )));
        }
        if splice.at < previous_end {
            return Err(DraftRefusal::invalid("splices must be in ascending order, and must not overlap"));
        }
        if splice.insert.contains(BLANK) {
            return Err(DraftRefusal::invalid("a text cannot contain U+0000"));
        }
        previous_end = end;
        match joined.last_mut() {
            Some(last) if last.at + last.delete == splice.at => {
                last.delete += splice.delete;
                last.insert += &splice.insert;
            }
            _ if splice.delete == 0 && splice.insert.is_empty() => {}
            _ => joined.push(splice.clone()),
        }
    }
    Ok(joined)
}

/// Finds characters in the present text. A deleted character is where it would stand.
pub(crate) struct CharPositions<'a> {
    rga: &'a Rga,
    live_before: Vec<usize>,
}

impl CharPositions<'_> {
    pub(crate) fn before(&self, id: CharId) -> Option<usize> {
        self.rga.index(id).map(|index| self.live_before[index])
    }

    pub(crate) fn after(&self, id: CharId) -> Option<usize> {
        let index = self.rga.index(id)?;
        Some(self.live_before[index] + usize::from(self.rga.chars[index].is_live()))
    }

    /// Returns the position, the old text and the new text of each change that an edit would make.
    pub(crate) fn preview(&self, op: &TextOp) -> Vec<(usize, String, String)> {
        let changes = op.splices.iter().flat_map(|it| self.preview_splice(it));
        changes.filter(|(_, old, new)| old != new).collect()
    }

    /// Text that others have typed between the deleted characters stays, so a splice can have become several changes.
    fn preview_splice(&self, splice: &IdSplice) -> Vec<(usize, String, String)> {
        let start = match splice.deletes.first() {
            Some(run) => self.before(run.first),
            None => splice.after.and_then(|id| self.after(id)),
        };
        let mut end = start.unwrap_or(0);
        let mut changes = Vec::new();
        let mut change = (end, String::new(), splice.insert.clone());
        let indices = splice.deletes.iter().flat_map(|run| self.rga.indices(*run));
        for index in indices.filter(|&index| self.rga.chars[index].is_live()) {
            let at = self.live_before[index];
            if at != end {
                changes.push(std::mem::replace(&mut change, (at, String::new(), String::new())));
            }
            change.1.push(self.rga.chars[index].content);
            end = at + 1;
        }
        changes.push(change);
        changes
    }
}
