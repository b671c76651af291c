//! The comments on a proposal. The node checks whether the proposal's state allows them.

use crate::comments::{self, Actor, NewComment};
use crate::crdt::{Crdt, Delta, Writer};
use crate::ids::NoteId;
use crate::refusal::{DraftRefusal, require};
use crate::views::{CommentView, NoteReader};

/// An empty object is an empty thread, so nothing is stored for a proposal without comments.
#[derive(Clone, Copy, Debug)]
pub struct Thread<'a>(&'a Crdt);

impl<'a> Thread<'a> {
    pub const fn of(crdt: &'a Crdt) -> Result<Self, DraftRefusal> {
        if crdt.is_deleted() { Err(DraftRefusal::Deleted) } else { Ok(Self(crdt)) }
    }

    pub fn comments(&self) -> Vec<CommentView> {
        NoteReader::new(self.0).comments()
    }

    pub fn comment(
        &self,
        writer: &Writer,
        actor: &Actor,
        comment: NewComment,
    ) -> Result<(Delta, NoteId), DraftRefusal> {
        let mut operation = self.0.operation(writer);
        let id = comments::add(self.0, &mut operation, actor, comment)?;
        Ok((operation.finish(), id))
    }

    pub fn remove(&self, writer: &Writer, actor: &Actor, id: &NoteId) -> Result<Delta, DraftRefusal> {
        let author = comments::note_author(self.0, id).ok_or(DraftRefusal::NotFound("comment"))?;
        let rule = "only its author and managers can remove a comment";
        require(actor.is_manager || *author == actor.agent, rule)?;
        let mut operation = self.0.operation(writer);
        operation.delete_note(id)?;
        Ok(operation.finish())
    }
}
