//! The replicated data types and the rules of drafts, of the comments on proposals, and of shared state. This crate has
//! no IO, clock or randomness.
//!
//! All three kinds of object are a [`Crdt`]: three texts and an observed-remove map under one version vector.
//! [`DraftState`], [`Thread`] and [`Shared`] read such an object, and turn a request into a [`Delta`] or a
//! [`DraftRefusal`]. They change nothing. [`Crdt::merge`] is the only way to change an object, whether the delta comes
//! from this node, from another one, or from a file.
//!
//! A node must merge each delta that it has prepared before it prepares the next one for the same object. If it loses
//! a delta that others may have seen, it must continue with a new [`ReplicaId`].

#![deny(clippy::disallowed_types)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod clock;
mod comments;
mod crdt;
mod deletions;
mod diff;
pub mod draft;
mod edit;
mod entries;
mod expiry;
mod ids;
pub mod limits;
mod map;
mod refusal;
mod rga;
mod shared;
#[cfg(test)]
mod tests;
mod thread;
mod views;

pub use clock::{ReplicaId, Version, VersionVector};
pub use comments::{Actor, NewComment};
pub use crdt::{Crdt, Delta, MergeError, Merged, Writer};
pub use deletions::SharedDeletion;
pub use draft::{DraftChange, DraftRole, DraftState, NewDraft};
pub use edit::{TextChange, TextEdit};
pub use entries::{DraftSubmission, KeptCopy, SharedKind, Texts};
pub use expiry::DraftAge;
pub use ids::{DraftId, DraftText, NoteId, SharedName};
pub use refusal::DraftRefusal;
pub use rga::{DeletedPassage, Splice};
pub use shared::{Shared, SharedChange, SharedValue};
pub use thread::Thread;
pub use views::{CommentView, SuggestedChange, SuggestionStatus, SuggestionView, TextRange};
