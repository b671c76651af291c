//! The list of deletions, which keeps a restore from bringing back what was deleted after its backup.
//!
//! The list has ids and times, and no text. The order of its lines does not matter, so two lists merge line by line.
//!
//! ```text
//! d-7f3k9q2mx4ab deleted
//! prop_17 deleted c-1xw8n4p6hd0r
//! d-2mx4ab7f3k9q submitted prop_17 1801364400000
//! d-2mx4ab7f3k9q cut 00000000000000a1-7:12+5
//! shared-<digest of the name> deleted 00000000000000a1:3
//! ```
//!
//! A submission is listed because an order to erase the proposal also deletes its draft.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_drafts::{DeletedPassage, DraftState, NoteId, SharedDeletion};
use aegis_ledger::ProposalNo;
use futures::stream::{self, Stream, StreamExt as _};

use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::objects::Objects;
use crate::service::Drafting;

#[derive(Debug, Default)]
pub struct DeletionList {
    pub(crate) objects: BTreeSet<ObjectKey>,
    pub(crate) notes: BTreeMap<ObjectKey, BTreeSet<NoteId>>,
    /// The proposals of each draft, with the times of their submission. A draft has several if a restore has lost one.
    pub(crate) submissions: BTreeMap<ObjectKey, BTreeMap<ProposalNo, u64>>,
    pub(crate) passages: BTreeMap<ObjectKey, BTreeSet<DeletedPassage>>,
    /// The deletions of each shared object, by the digest of its key.
    pub(crate) shared: BTreeMap<Digest, BTreeSet<SharedDeletion>>,
}

#[derive(Debug, thiserror::Error)]
#[error("line {0} does not name a deleted draft, passage, comment or shared object, or a submitted draft")]
pub struct BadDeletionLine(usize);

impl DeletionList {
    /// Adds the lines of a saved list.
    pub fn add_lines(&mut self, lines: &str) -> Result<(), BadDeletionLine> {
        let mut numbered = (1..).zip(lines.lines());
        numbered.try_for_each(|(number, line)| self.add_line(line).ok_or(BadDeletionLine(number)))
    }

    /// Adds what the files of a stopped node show. The folder need not exist.
    pub fn add_folder(&mut self, dir: PathBuf) -> Result<(), DraftingError> {
        let mut objects = Objects::of_stopped_node(dir)?;
        for key in all_keys(&objects) {
            let added = self.add_lines(&lines_of(&mut objects, &key)?);
            added.expect("the lines were just written");
        }
        Ok(())
    }

    fn add_line(&mut self, line: &str) -> Option<()> {
        let words: Vec<_> = line.split_whitespace().collect();
        let Some((name, rest)) = words.split_first() else {
            return Some(());
        };
        if let (Some(digest), ["deleted", deletion]) = (name.strip_prefix("shared-"), rest) {
            let deletions = self.shared.entry(digest.parse().ok()?).or_default();
            deletions.insert(deletion.parse().ok()?);
            return Some(());
        }
        let draft = name.parse().map(ObjectKey::Draft);
        let key = draft.or_else(|_| name.parse().map(ObjectKey::Thread)).ok()?;
        match (&key, rest) {
            (_, ["deleted"]) => {
                self.objects.insert(key);
            }
            (_, ["deleted", note]) => {
                let note = note.parse().ok()?;
                self.notes.entry(key).or_default().insert(note);
            }
            (ObjectKey::Draft(_), ["submitted", proposal, at_ms]) => {
                let (proposal, at_ms) = (proposal.parse().ok()?, at_ms.parse().ok()?);
                let proposals = self.submissions.entry(key).or_default();
                proposals.insert(proposal, at_ms);
            }
            (ObjectKey::Draft(_), ["cut", passage]) => {
                let passage = passage.parse().ok()?;
                self.passages.entry(key).or_default().insert(passage);
            }
            _ => return None,
        }
        Some(())
    }
}

impl fmt::Display for DeletionList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for key in &self.objects {
            writeln!(f, "{key} deleted")?;
        }
        for (key, notes) in &self.notes {
            notes.iter().try_for_each(|note| writeln!(f, "{key} deleted {note}"))?;
        }
        for (key, proposals) in &self.submissions {
            for (proposal, at_ms) in proposals {
                writeln!(f, "{key} submitted {proposal} {at_ms}")?;
            }
        }
        for (key, passages) in &self.passages {
            for passage in passages {
                writeln!(f, "{key} cut {passage}")?;
            }
        }
        for (digest, deletions) in &self.shared {
            for deletion in deletions {
                writeln!(f, "shared-{digest} deleted {deletion}")?;
            }
        }
        Ok(())
    }
}

/// Joins two lists, also if they have lines that this version cannot read. Leaves out the passages of deleted drafts.
pub fn merge_deletion_lists(a: &str, b: &str) -> String {
    let lines: BTreeSet<_> = a.lines().chain(b.lines()).collect();
    let is_needed = |line: &&&str| {
        let draft = line.split_once(" cut ").map(|(draft, _)| draft);
        draft.is_none_or(|draft| !lines.contains(&*format!("{draft} deleted")))
    };
    let needed = lines.iter().filter(is_needed);
    needed.flat_map(|line| [*line, "\n"]).collect()
}

impl Drafting {
    /// Streams the lines of this node's [`DeletionList`].
    pub async fn deletions(
        self: Arc<Self>,
    ) -> Result<impl Stream<Item = Result<String, DraftingError>> + Send, DraftingError> {
        let keys = self.worker.read(|it| Ok(all_keys(it))).await?;
        Ok(stream::iter(keys).then(move |key| {
            let worker = Arc::clone(&self.worker);
            async move { worker.read(move |it| lines_of(it, &key)).await }
        }))
    }
}

fn all_keys(objects: &Objects) -> Vec<ObjectKey> {
    objects.keys().cloned().collect()
}

fn lines_of(objects: &mut Objects, key: &ObjectKey) -> Result<String, DraftingError> {
    let crdt = objects.get(key)?;
    if let ObjectKey::Shared(..) = key {
        return Ok(crdt.shared_deletions().map(|it| format!("{key} deleted {it}\n")).collect());
    }
    if crdt.is_deleted() {
        return Ok(format!("{key} deleted\n"));
    }
    let notes = crdt.deleted_notes().map(|note| format!("{key} deleted {note}\n"));
    let submission = DraftState::of(crdt).ok().and_then(|it| it.submission());
    let submission = submission.map(|it| format!("{key} submitted {} {}\n", it.proposal, it.at_ms));
    let passages = crdt.deleted_passages().map(|passage| format!("{key} cut {passage}\n"));
    Ok(notes.chain(submission).chain(passages).collect())
}
