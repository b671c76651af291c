//! Names deleted passages and deleted shared objects without their content, so that an older copy can delete them too.

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use aegis_crypto::Hasher;
use aegis_ledger::IdError;

use crate::clock::{ReplicaId, Tag};
use crate::crdt::{Crdt, Delta, Writer};
use crate::edit::encoded;
use crate::entries::{Generation, MapKey};
use crate::ids::{DraftText, id_error, short_digest};
use crate::rga::{DeletedPassage, EditKey, Splice};
use crate::shared::Shared;

/// Marks where a passage is missing. The copy lacks what was written instead, so without a mark it would read as a text
/// that nobody wrote.
const GAP: &str = "[…]";

/// Says that a shared object is deleted if this replica has registered it before this generation. The text form is
/// `00000000000000a1:3`.
///
/// The generation alone is not enough, since it begins at 0 again after a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SharedDeletion {
    replica: ReplicaId,
    generation: Generation,
}

impl Crdt {
    pub fn deleted_passages(&self) -> impl Iterator<Item = DeletedPassage> {
        let texts = DraftText::ALL.into_iter().map(|field| self.text(field));
        texts.flat_map(|text| text.deleted_passages())
    }

    /// Replaces those of the passages that this copy still has by a mark. All nodes with this copy make the same edit.
    pub fn delete_passages(&self, writer: &Writer, passages: &BTreeSet<DeletedPassage>) -> Delta {
        let mut operation = self.operation(writer);
        for field in DraftText::ALL {
            let text = self.text(field);
            let positions = text.live_positions(passages);
            let gap = |run: &[usize]| Splice { at: run[0], delete: run.len(), insert: GAP.to_owned() };
            let splices: Vec<_> = positions.chunk_by(|a, b| a + 1 == *b).map(gap).collect();
            if splices.is_empty() {
                continue;
            }
            let content = encoded(&(text.edit_count(), &splices));
            let digest = short_digest(Hasher::tagged("aegis/draft-gaps/v1").bytes(&content));
            let key = EditKey { request: digest, splices: digest };
            let op = text.at(&self.version()).resolve(key, &splices);
            operation.edit(field, op.expect("the positions are in the text"));
        }
        operation.finish()
    }

    pub fn shared_deletions(&self) -> impl Iterator<Item = SharedDeletion> {
        let generation = Shared::of(self).generation();
        let writers = self.clock().latest().filter(move |_| generation > 0);
        writers.map(move |Tag { replica, .. }| SharedDeletion { replica, generation })
    }

    /// Whether one of the deletions came after this copy of a shared object.
    pub fn is_deleted_by(&self, deletions: &BTreeSet<SharedDeletion>) -> bool {
        let generation = Shared::of(self).generation();
        let mut registrations = self.map().tags(&MapKey::Declaration(generation));
        registrations.any(|tag| {
            let mut later = deletions.iter().filter(|it| it.generation > generation);
            later.any(|it| it.replica == tag.replica)
        })
    }
}

impl fmt::Display for DeletedPassage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Tag { replica, counter } = self.edit;
        write!(f, "{replica}-{counter}:{}+{}", self.offset, self.len)
    }
}

impl FromStr for DeletedPassage {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let parse = || {
            let (edit, range) = text.split_once(':')?;
            let ((replica, counter), (offset, len)) = (edit.split_once('-')?, range.split_once('+')?);
            Some(Self {
                edit: Tag { replica: ReplicaId::parse(replica)?, counter: counter.parse().ok()? },
                offset: offset.parse().ok()?,
                len: len.parse().ok()?,
            })
        };
        parse().ok_or_else(|| id_error(text, "a deleted passage"))
    }
}

impl fmt::Display for SharedDeletion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.replica, self.generation)
    }
}

impl FromStr for SharedDeletion {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let parse = || {
            let (replica, generation) = text.split_once(':')?;
            Some(Self { replica: ReplicaId::parse(replica)?, generation: generation.parse().ok()? })
        };
        parse().ok_or_else(|| id_error(text, "the deletion of a shared object"))
    }
}
