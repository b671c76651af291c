//! The rules for comments, which drafts and threads share.

use aegis_ledger::AgentId;

use crate::clock::Version;
use crate::crdt::{Crdt, OperationBuilder};
use crate::entries::{CommentAnchor, KeptCopy, MapEntry, MapKey, StoredComment};
use crate::ids::NoteId;
use crate::limits::{COMMENTS_MAX, LABEL_BYTES_MAX};
use crate::refusal::{DraftRefusal, check_count};
use crate::views::TextRange;

/// The agent that makes a request. The node has checked that it is a member of the object's space.
#[derive(Clone, Debug)]
pub struct Actor {
    pub agent: AgentId,
    pub is_manager: bool,
}

#[derive(Clone, Debug)]
pub struct NewComment {
    pub request: String,
    pub text: String,
    pub reply_to: Option<NoteId>,
    /// The words that the comment is about, in the version that its author saw.
    pub place: Option<(Version, TextRange)>,
}

pub(crate) fn check_request(request: &str) -> Result<(), DraftRefusal> {
    match request.len() {
        1..=LABEL_BYTES_MAX => Ok(()),
        _ => Err(DraftRefusal::Invalid(format!("the id of a request must have 1 to {LABEL_BYTES_MAX} bytes"))),
    }
}

pub(crate) fn note<'a>(crdt: &'a Crdt, id: &NoteId) -> Option<&'a MapEntry> {
    crdt.map().get(&MapKey::Note(id.clone())).next()
}

pub(crate) fn note_author<'a>(crdt: &'a Crdt, id: &NoteId) -> Option<&'a AgentId> {
    match note(crdt, id)? {
        MapEntry::Kept(KeptCopy { author, .. }) => Some(author),
        other => other.authorship().map(|(_, author, _)| author),
    }
}

pub(crate) fn check_room_for_comment(crdt: &Crdt) -> Result<(), DraftRefusal> {
    let count = crdt.map().values().filter_map(MapEntry::authorship).count();
    let what = "comments and suggestions";
    check_count(count + 1, COMMENTS_MAX, what, "remove some")
}

pub(crate) fn add(
    crdt: &Crdt,
    operation: &mut OperationBuilder<'_>,
    actor: &Actor,
    comment: NewComment,
) -> Result<NoteId, DraftRefusal> {
    check_request(&comment.request)?;
    let id = NoteId::of_comment(&actor.agent, &comment.request);
    match note(crdt, &id) {
        Some(MapEntry::Comment(stored)) if stored.text == comment.text => return Ok(id),
        Some(_) => return Err(reused_request()),
        None => {}
    }
    if comment.text.trim().is_empty() {
        return Err(DraftRefusal::invalid("the comment is empty"));
    }
    check_room_for_comment(crdt)?;
    let place = comment.place.as_ref();
    let anchor = place.map(|(base, range)| anchor(crdt, base, *range));
    operation.put(MapEntry::Comment(StoredComment {
        id: id.clone(),
        author: actor.agent.clone(),
        at_ms: operation.now_ms(),
        text: comment.text,
        reply_to: comment.reply_to,
        anchor: anchor.transpose()?,
    }))?;
    Ok(id)
}

pub(crate) fn reused_request() -> DraftRefusal {
    DraftRefusal::Conflict("this id was used for a different request".to_owned())
}

fn anchor(crdt: &Crdt, base: &Version, range: TextRange) -> Result<CommentAnchor, DraftRefusal> {
    crdt.check_known(base)?;
    let TextRange { field, start, end } = range;
    let text = crdt.text(field).at(base);
    let ends = (start < end).then(|| text.id_at(start).zip(text.id_at(end - 1)));
    let (first, last) = ends.flatten().ok_or_else(|| {
        let field = field.as_str();
        DraftRefusal::Invalid(format!("the {field} has no characters from {start} to {end}"))
    })?;
    Ok(CommentAnchor { field, first, last })
}
