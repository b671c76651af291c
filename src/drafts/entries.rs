//! The values in an object's map. Their encoding is stored and sent, so new variants go at the end.

use std::str::FromStr;

use aegis_ledger::{AgentId, IdError, ProposalNo};
use aegis_words::words;
use serde::{Deserialize, Serialize};

use crate::clock::{ReplicaId, Version};
use crate::ids::{DraftText, NoteId, id_error};
use crate::limits::{CHARACTERS_TYPED_MAX, COMMENT_BYTES_MAX, LABEL_BYTES_MAX, SET_ITEM_BYTES_MAX, TEXT_BYTES_MAX};
use crate::refusal::{DraftRefusal, check_size};
use crate::rga::{CharId, EditKey, TextOp};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Texts {
    pub title: String,
    pub text: String,
    pub options: String,
}

impl Texts {
    pub fn get(&self, field: DraftText) -> &str {
        match field {
            DraftText::Title => &self.title,
            DraftText::Text => &self.text,
            DraftText::Options => &self.options,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptCopy {
    pub id: NoteId,
    pub author: AgentId,
    pub at_ms: u64,
    pub name: String,
    pub texts: Texts,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DraftSubmission {
    pub proposal: ProposalNo,
    /// The version that the owner signed.
    pub version: Version,
    pub at_ms: u64,
}

/// The first and the last character that a comment is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CommentAnchor {
    pub(crate) field: DraftText,
    pub(crate) first: CharId,
    pub(crate) last: CharId,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredComment {
    pub(crate) id: NoteId,
    pub(crate) author: AgentId,
    pub(crate) at_ms: u64,
    pub(crate) text: String,
    pub(crate) reply_to: Option<NoteId>,
    pub(crate) anchor: Option<CommentAnchor>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredSuggestion {
    pub(crate) id: NoteId,
    pub(crate) author: AgentId,
    pub(crate) at_ms: u64,
    pub(crate) field: DraftText,
    pub(crate) note: String,
    /// The suggestion counts as accepted once the text has this edit.
    pub(crate) edit: EditKey,
}

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    pub enum SharedKind {
        GCounter = "g_counter",
        PnCounter = "pn_counter",
        OrSet = "or_set",
        LwwRegister = "lww_register",
    }
}

impl FromStr for SharedKind {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        Self::from_word(text).ok_or_else(|| id_error(text, "g_counter, pn_counter, or_set or lww_register"))
    }
}

/// Counts how often a shared object was removed. Only entries of the newest generation count, so a change that raced
/// with a removal does not appear in the next object of that name.
pub(crate) type Generation = u64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum RegisterName {
    Method,
    Period,
    Shared(Generation),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MapEntry {
    Owner {
        agent: AgentId,
        at_ms: u64,
    },
    Editor(AgentId),
    Supporter(AgentId),
    Comment(StoredComment),
    Suggestion(StoredSuggestion),
    /// The edit is an entry of its own, so that accepting the suggestion can drop its text.
    SuggestedEdit(NoteId, TextOp),
    Rejection(NoteId),
    Kept(KeptCopy),
    Register {
        name: RegisterName,
        /// A hybrid logical clock: the time of writing, but later than the value that it replaces.
        stamp_ms: u64,
        value: String,
    },
    /// The number of submissions that the ledger has refused.
    Refusals(u64),
    Submission(DraftSubmission),
    Generation(Generation),
    Declaration {
        generation: Generation,
        at_ms: u64,
        kind: SharedKind,
        creator: AgentId,
    },
    Total {
        generation: Generation,
        replica: ReplicaId,
        added: u64,
        subtracted: u64,
    },
    Item(Generation, String),
    Request {
        digest: [u8; 8],
        number: u64,
    },
    /// Several nodes can have accepted the request that added a note. This entry also removes the copies that its
    /// writer has not seen.
    DeletedNote(NoteId),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MapKey {
    Owner,
    Editor(AgentId),
    Supporter(AgentId),
    Note(NoteId),
    SuggestedEdit(NoteId),
    Rejection(NoteId),
    Register(RegisterName),
    Refusals,
    Submission,
    Generation,
    Declaration(Generation),
    Total(Generation, ReplicaId),
    Item(Generation, String),
    Request([u8; 8]),
    DeletedNote(NoteId),
}

impl MapKey {
    /// Returns the keys of all entries that make up a comment, a suggestion or a kept copy.
    pub(crate) fn of_note(id: &NoteId) -> [Self; 3] {
        [Self::Note, Self::SuggestedEdit, Self::Rejection].map(|key| key(id.clone()))
    }
}

impl MapEntry {
    pub(crate) fn key(&self) -> MapKey {
        match self {
            Self::Owner { .. } => MapKey::Owner,
            Self::Editor(agent) => MapKey::Editor(agent.clone()),
            Self::Supporter(agent) => MapKey::Supporter(agent.clone()),
            Self::Comment(StoredComment { id, .. })
            | Self::Suggestion(StoredSuggestion { id, .. })
            | Self::Kept(KeptCopy { id, .. }) => MapKey::Note(id.clone()),
            Self::SuggestedEdit(id, _) => MapKey::SuggestedEdit(id.clone()),
            Self::Rejection(id) => MapKey::Rejection(id.clone()),
            Self::Register { name, .. } => MapKey::Register(*name),
            Self::Refusals(_) => MapKey::Refusals,
            Self::Submission(_) => MapKey::Submission,
            Self::Generation(_) => MapKey::Generation,
            Self::Declaration { generation, .. } => MapKey::Declaration(*generation),
            Self::Total { generation, replica, .. } => MapKey::Total(*generation, *replica),
            Self::Item(generation, item) => MapKey::Item(*generation, item.clone()),
            Self::Request { digest, .. } => MapKey::Request(*digest),
            Self::DeletedNote(id) => MapKey::DeletedNote(id.clone()),
        }
    }

    /// Returns the id, the author and the time of a comment or a suggestion.
    pub(crate) const fn authorship(&self) -> Option<(&NoteId, &AgentId, u64)> {
        match self {
            Self::Comment(it) => Some((&it.id, &it.author, it.at_ms)),
            Self::Suggestion(it) => Some((&it.id, &it.author, it.at_ms)),
            _ => None,
        }
    }

    pub(crate) fn encoded_bytes(&self) -> usize {
        postcard::serialized_size(self).expect("an entry can be encoded")
    }

    /// Checks the limits that hold for every single entry, whichever node has written it.
    pub(crate) fn check(&self) -> Result<(), DraftRefusal> {
        match self {
            Self::Comment(it) => check_size("the comment", it.text.len(), COMMENT_BYTES_MAX),
            Self::Suggestion(it) => check_size("the note", it.note.len(), COMMENT_BYTES_MAX),
            Self::SuggestedEdit(_, op) => {
                check_size("the suggested text", op.inserted_bytes(), TEXT_BYTES_MAX)?;
                check_size("the replaced text", op.deleted_chars(), CHARACTERS_TYPED_MAX)
            }
            Self::Kept(it) => check_size("the name", it.name.len(), LABEL_BYTES_MAX),
            Self::Register { value, .. } => check_size("the value", value.len(), TEXT_BYTES_MAX),
            Self::Item(_, item) => check_size("the item", item.len(), SET_ITEM_BYTES_MAX),
            _ => Ok(()),
        }
    }
}
