//! Comments and suggestions as readers see them, with their positions in the present text.

use std::cell::OnceCell;

use aegis_ledger::AgentId;
use aegis_words::words;

use crate::crdt::Crdt;
use crate::entries::{CommentAnchor, MapEntry, MapKey, StoredComment, StoredSuggestion};
use crate::ids::{DraftText, NoteId};
use crate::rga::{CharPositions, TextOp};

/// A part of a text, in code points. `end` is exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextRange {
    pub field: DraftText,
    pub start: usize,
    pub end: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommentView {
    pub id: NoteId,
    pub author: AgentId,
    pub at_ms: u64,
    pub text: String,
    pub reply_to: Option<NoteId>,
    /// The range is empty if all its words were deleted.
    pub place: Option<TextRange>,
}

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum SuggestionStatus {
        Open = "open",
        /// This wins over a concurrent rejection, since the text has changed.
        Accepted = "accepted",
        Rejected = "rejected",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedChange {
    pub at: usize,
    pub old: String,
    pub new: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestionView {
    pub id: NoteId,
    pub author: AgentId,
    pub at_ms: u64,
    pub field: DraftText,
    pub note: String,
    pub status: SuggestionStatus,
    /// An accepted suggestion has none.
    pub changes: Vec<SuggestedChange>,
}

pub(crate) fn suggested_edit<'a>(crdt: &'a Crdt, id: &NoteId) -> Option<&'a TextOp> {
    match crdt.map().get(&MapKey::SuggestedEdit(id.clone())).next()? {
        MapEntry::SuggestedEdit(_, op) => Some(op),
        _ => None,
    }
}

pub(crate) fn status(crdt: &Crdt, suggestion: &StoredSuggestion) -> SuggestionStatus {
    let rejection = MapKey::Rejection(suggestion.id.clone());
    match crdt.text(suggestion.field).tag_of(suggestion.edit) {
        Some(_) => SuggestionStatus::Accepted,
        None if crdt.map().contains(&rejection) => SuggestionStatus::Rejected,
        None => SuggestionStatus::Open,
    }
}

/// Walks through each text at most once, however many notes point into it.
pub(crate) struct NoteReader<'a> {
    crdt: &'a Crdt,
    positions: [OnceCell<CharPositions<'a>>; 3],
}

impl<'a> NoteReader<'a> {
    pub(crate) fn new(crdt: &'a Crdt) -> Self {
        let positions = Default::default();
        Self { crdt, positions }
    }

    /// The oldest comment comes first.
    pub(crate) fn comments(&self) -> Vec<CommentView> {
        let entries = self.crdt.map().values();
        let views = entries.filter_map(|entry| match entry {
            MapEntry::Comment(comment) => Some(self.comment(comment)),
            _ => None,
        });
        let mut views: Vec<_> = views.collect();
        views.sort_by_key(|it| it.at_ms);
        views
    }

    /// The oldest suggestion comes first.
    pub(crate) fn suggestions(&self) -> Vec<SuggestionView> {
        let entries = self.crdt.map().values();
        let views = entries.filter_map(|entry| match entry {
            MapEntry::Suggestion(suggestion) => Some(self.suggestion(suggestion)),
            _ => None,
        });
        let mut views: Vec<_> = views.collect();
        views.sort_by_key(|it| it.at_ms);
        views
    }

    fn positions(&self, field: DraftText) -> &CharPositions<'a> {
        self.positions[field as usize].get_or_init(|| self.crdt.text(field).positions())
    }

    fn place(&self, anchor: CommentAnchor) -> Option<TextRange> {
        let positions = self.positions(anchor.field);
        let start = positions.before(anchor.first)?;
        Some(TextRange { field: anchor.field, start, end: positions.after(anchor.last)?.max(start) })
    }

    fn comment(&self, comment: &StoredComment) -> CommentView {
        CommentView {
            id: comment.id.clone(),
            author: comment.author.clone(),
            at_ms: comment.at_ms,
            text: comment.text.clone(),
            reply_to: comment.reply_to.clone(),
            place: comment.anchor.and_then(|anchor| self.place(anchor)),
        }
    }

    fn suggestion(&self, suggestion: &StoredSuggestion) -> SuggestionView {
        let status = status(self.crdt, suggestion);
        let edit = suggested_edit(self.crdt, &suggestion.id).filter(|_| status != SuggestionStatus::Accepted);
        let preview = |op| self.positions(suggestion.field).preview(op);
        let changes = edit.into_iter().flat_map(preview).map(|(at, old, new)| SuggestedChange { at, old, new });
        SuggestionView {
            id: suggestion.id.clone(),
            author: suggestion.author.clone(),
            at_ms: suggestion.at_ms,
            field: suggestion.field,
            note: suggestion.note.clone(),
            status,
            changes: changes.collect(),
        }
    }
}
