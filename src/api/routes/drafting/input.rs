//! Checks the fields of requests, and converts them to the types of the rules.

use std::fmt::Display;
use std::str::FromStr;

use aegis_answers::comments::{self, CommentedPassage};
use aegis_answers::drafts::{DraftField, EditRequest, TextSplice};
use aegis_drafts::{Crdt, DraftText, NewComment, NoteId, Splice, TextChange, TextEdit, TextRange, Version};

use crate::problem::Problem;
use crate::server::call::Call;

const REQUEST_ID_BYTES_MAX: usize = 128;

/// Returns the `id` of a request, or a new one if the client has given none.
pub(super) fn request_id(call: &Call, id: Option<String>) -> Result<String, Problem> {
    let id = id.unwrap_or_else(|| call.service().name_request(&call.identity, "the field `id`"));
    let is_visible = id.bytes().all(|byte| byte.is_ascii_graphic());
    if is_visible && (1..=REQUEST_ID_BYTES_MAX).contains(&id.len()) {
        return Ok(id);
    }
    let reason = format!("it must have 1 to {REQUEST_ID_BYTES_MAX} visible ASCII characters");
    Err(Problem::invalid_field("id", reason))
}

pub(super) fn parsed<T: FromStr<Err: Display>>(field: &str, text: &str) -> Result<T, Problem> {
    let invalid = |error: T::Err| Problem::invalid_field(field, error.to_string());
    text.parse().map_err(invalid)
}

fn parsed_if_given<T: FromStr<Err: Display>>(field: &str, text: Option<&str>) -> Result<Option<T>, Problem> {
    text.map(|text| parsed(field, text)).transpose()
}

const fn draft_text(field: DraftField) -> DraftText {
    match field {
        DraftField::Title => DraftText::Title,
        DraftField::Text => DraftText::Text,
        DraftField::Options => DraftText::Options,
    }
}

/// An edit or a suggestion. Without a base, it refers to the node's newest version.
pub(super) struct EditInput {
    request: String,
    pub(super) base: Option<Version>,
    field: DraftText,
    change: TextChange,
}

impl EditInput {
    pub(super) fn new(call: &Call, request: EditRequest) -> Result<Self, Problem> {
        let base = parsed_if_given("base", request.base.as_deref())?;
        let splice = |TextSplice { at, delete, insert }| Splice { at, delete, insert };
        let change = match (request.splices, request.old, request.new) {
            (Some(_), None, None) if base.is_none() => {
                let reason = "give the version to which the splices refer";
                return Err(Problem::invalid_field("base", reason));
            }
            (Some(splices), None, None) => TextChange::Splices(splices.into_iter().map(splice).collect()),
            (None, Some(old), Some(new)) => TextChange::Replace { old, new },
            _ => {
                let reason = "give either `splices`, or `old` and `new`";
                return Err(Problem::invalid_field("splices", reason));
            }
        };
        Ok(Self { request: request_id(call, request.id)?, base, field: draft_text(request.field), change })
    }

    pub(super) fn only_deletes(&self) -> bool {
        match &self.change {
            TextChange::Splices(splices) => splices.iter().all(|it| it.insert.is_empty()),
            TextChange::Replace { new, .. } => new.is_empty(),
        }
    }

    pub(super) fn against(self, crdt: &Crdt) -> TextEdit {
        TextEdit {
            request: self.request,
            base: self.base.unwrap_or_else(|| crdt.version()),
            field: self.field,
            change: self.change,
        }
    }
}

/// A comment. Without a base, its passage refers to the node's newest version.
pub(super) struct CommentInput {
    request: String,
    text: String,
    reply_to: Option<NoteId>,
    pub(super) passage: Option<CommentedPassage>,
    pub(super) base: Option<Version>,
}

impl CommentInput {
    pub(super) fn read(call: &Call) -> Result<Self, Problem> {
        let request: comments::NewComment = call.json()?;
        Ok(Self {
            request: request_id(call, request.id)?,
            text: request.text,
            reply_to: parsed_if_given("reply_to", request.reply_to.as_deref())?,
            passage: request.passage,
            base: parsed_if_given("base", request.base.as_deref())?,
        })
    }

    pub(super) fn against(self, crdt: &Crdt) -> NewComment {
        let place = self.passage.map(|CommentedPassage { field, start, end }| {
            let (base, field) = (self.base.unwrap_or_else(|| crdt.version()), draft_text(field));
            (base, TextRange { field, start, end })
        });
        NewComment { request: self.request, text: self.text, reply_to: self.reply_to, place }
    }
}
