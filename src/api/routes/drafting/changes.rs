//! Changes drafts.

use aegis_answers::comments::{CommentChoice, CommentSaved, NewComment};
use aegis_answers::drafts::{
    self, DraftEdited, DraftSaved, EditRequest, EditorsRequest, KeepRequest, SettingsRequest, SuggestionChoice,
    SupportRequest,
};
use aegis_drafting::{Drafting, ObjectKey, Objects};
use aegis_drafts::{Crdt, DraftChange, DraftId, DraftState, NoteId, Version};

use super::access::{check_editors, drafting, find_draft, visible_draft, writing_caller};
use super::input::{CommentInput, EditInput, parsed, request_id};
use super::views;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::DraftCaller;

/// Edit a text of a draft
///
/// The node merges the edit with all that were made since `base`.
///
/// May be called by the draft's owner and editors.
#[utoipa::path(
    post,
    path = drafts::EDIT.template(),
    operation_id = "edit_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = EditRequest,
    responses((status = 200, description = "The edit is saved", body = DraftEdited)),
    security(("token" = [])),
)]
pub(crate) async fn edit(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let request: EditRequest = call.json()?;
    if request.note.is_some() {
        return Err(Problem::invalid_field("note", "only a suggestion has one"));
    }
    let input = EditInput::new(call, request)?;
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    let key = ObjectKey::Draft(find_draft(call, input.base.clone()).await?);
    let edit = move |objects: &mut Objects, key: &ObjectKey| {
        let (writer, only_deletes) = (objects.writer(), input.only_deletes());
        let crdt = objects.get(key)?;
        let draft = visible_draft(crdt, &caller)?;
        let (delta, own) = draft.edit(&writer, &caller.actor, &input.against(crdt))?;
        if !only_deletes && !delta.is_empty() {
            objects.check_space()?;
        }
        objects.commit(key, &delta)?;
        let crdt = objects.get(key)?;
        let changes = views::changes(&DraftState::of(crdt)?, &own)?;
        Ok::<_, Problem>((own, crdt.version(), changes))
    };
    let ((own, version, changes), copies) = drafting(call).write(key, edit).await?;
    Ok(Reply::json(&DraftEdited { own: own.to_string(), version: version.to_string(), changes, copies }))
}

/// Change the settings of a draft
///
/// May be called by the draft's owner and editors.
#[utoipa::path(
    post,
    path = drafts::SET_SETTINGS.template(),
    operation_id = "set_draft_settings",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = SettingsRequest,
    responses((status = 200, description = "The change is saved", body = DraftSaved)),
    security(("token" = [])),
)]
pub(crate) async fn settings(call: &Call) -> HandlerResult {
    let SettingsRequest { method, period_s } = call.json()?;
    let change = DraftChange::Settings { method, period_s };
    Ok(carry_out(call, None, |_| change).await?.reply())
}

/// Choose the editors of a draft
///
/// May be called by the draft's owner.
#[utoipa::path(
    post,
    path = drafts::SET_EDITORS.template(),
    operation_id = "set_draft_editors",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = EditorsRequest,
    responses((status = 200, description = "The change is saved", body = DraftSaved)),
    security(("token" = [])),
)]
pub(crate) async fn editors(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let EditorsRequest { add, remove, take_over } = call.json()?;
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    check_editors(call, &caller, &add).await?;
    let id = find_draft(call, None).await?;
    if take_over {
        super::access::check_is_orphaned(call, &caller, &id).await?;
        save(drafting(call), id.clone(), caller.clone(), |_| DraftChange::TakeOver).await?;
    }
    let change = |_: &Crdt| DraftChange::Editors { add, remove };
    Ok(save(drafting(call), id, caller, change).await?.reply())
}

/// Support a draft, or withdraw the support
///
/// May be called by every member of the draft's space.
#[utoipa::path(
    post,
    path = drafts::SUPPORT.template(),
    operation_id = "support_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = SupportRequest,
    responses((status = 200, description = "The change is saved", body = DraftSaved)),
    security(("token" = [])),
)]
pub(crate) async fn support(call: &Call) -> HandlerResult {
    let SupportRequest { supports } = call.json()?;
    let change = DraftChange::Support(supports);
    Ok(carry_out(call, None, |_| change).await?.reply())
}

/// Comment on a draft
///
/// May be called by every member of the draft's space.
#[utoipa::path(
    post,
    path = drafts::COMMENT.template(),
    operation_id = "comment_on_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = NewComment,
    responses((status = 200, description = "The comment is saved", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn comment(call: &Call) -> HandlerResult {
    let input = CommentInput::read(call)?;
    let base = input.base.clone();
    let change = |crdt: &Crdt| DraftChange::Comment(input.against(crdt));
    Ok(carry_out(call, base, change).await?.reply())
}

/// Delete a comment, a suggestion or a kept copy of a draft
///
/// May be called by its author, the draft's owner, managers and the administrator.
#[utoipa::path(
    post,
    path = drafts::DELETE_COMMENT.template(),
    operation_id = "delete_draft_comment",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = CommentChoice,
    responses((status = 200, description = "It is deleted", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn delete_comment(call: &Call) -> HandlerResult {
    let request: CommentChoice = call.json()?;
    let id: NoteId = parsed("comment", &request.comment)?;
    let change = DraftChange::RemoveNote(id.clone());
    let saved = carry_out(call, None, |_| change).await?;
    let note = Some(id);
    Ok(SavedChange { note, ..saved }.reply())
}

/// Suggest an edit of a draft
///
/// May be called by every member of the draft's space.
#[utoipa::path(
    post,
    path = drafts::SUGGEST.template(),
    operation_id = "suggest_draft_edit",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = EditRequest,
    responses((status = 200, description = "The suggestion is saved", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn suggest(call: &Call) -> HandlerResult {
    let mut request: EditRequest = call.json()?;
    let note = request.note.take().unwrap_or_default();
    let input = EditInput::new(call, request)?;
    let base = input.base.clone();
    let change = |crdt: &Crdt| DraftChange::Suggest { edit: input.against(crdt), note };
    Ok(carry_out(call, base, change).await?.reply())
}

/// Accept a suggestion
///
/// May be called by the draft's owner and editors.
#[utoipa::path(
    post,
    path = drafts::ACCEPT.template(),
    operation_id = "accept_suggestion",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = SuggestionChoice,
    responses((status = 200, description = "The change is saved", body = DraftSaved)),
    security(("token" = [])),
)]
pub(crate) async fn accept(call: &Call) -> HandlerResult {
    let request: SuggestionChoice = call.json()?;
    let change = DraftChange::Accept(parsed("suggestion", &request.suggestion)?);
    Ok(carry_out(call, None, |_| change).await?.reply())
}

/// Reject a suggestion
///
/// May be called by the draft's owner and editors.
#[utoipa::path(
    post,
    path = drafts::REJECT.template(),
    operation_id = "reject_suggestion",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = SuggestionChoice,
    responses((status = 200, description = "The change is saved", body = DraftSaved)),
    security(("token" = [])),
)]
pub(crate) async fn reject(call: &Call) -> HandlerResult {
    let request: SuggestionChoice = call.json()?;
    let change = DraftChange::Reject(parsed("suggestion", &request.suggestion)?);
    Ok(carry_out(call, None, |_| change).await?.reply())
}

/// Keep a copy of a draft's texts
///
/// A draft has no history, so only a copy shows what it said earlier.
///
/// May be called by the draft's owner and editors.
#[utoipa::path(
    post,
    path = drafts::KEEP.template(),
    operation_id = "keep_draft_copy",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = KeepRequest,
    responses((status = 200, description = "The copy is saved", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn keep(call: &Call) -> HandlerResult {
    let KeepRequest { id, name } = call.json()?;
    let request = request_id(call, id)?;
    let change = DraftChange::Keep { request, name };
    Ok(carry_out(call, None, |_| change).await?.reply())
}

/// Delete a draft
///
/// This wins over all concurrent changes, and cannot be undone.
///
/// May be called by the draft's owner, managers and the administrator.
#[utoipa::path(
    delete,
    path = drafts::DELETE.template(),
    operation_id = "delete_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    responses((status = 204, description = "The draft is deleted")),
    security(("token" = [])),
)]
pub(crate) async fn delete(call: &Call) -> HandlerResult {
    carry_out(call, None, |_| DraftChange::Delete).await?;
    Ok(Reply::no_content())
}

pub(super) struct SavedChange {
    /// The comment, suggestion or copy that the change concerns.
    pub(super) note: Option<NoteId>,
    pub(super) version: Version,
    pub(super) copies: usize,
}

impl SavedChange {
    pub(super) fn reply(self) -> Reply {
        let (version, copies) = (self.version.to_string(), self.copies);
        match self.note.map(|id| id.to_string()) {
            Some(id) => Reply::json(&CommentSaved { id, version, copies }),
            None => Reply::json(&DraftSaved { version, copies }),
        }
    }
}

/// Changes the draft that the path names. `base` is a version that the change needs.
async fn carry_out(
    call: &Call,
    base: Option<Version>,
    change: impl FnOnce(&Crdt) -> DraftChange + Send + 'static,
) -> Result<SavedChange, Problem> {
    call.query()?.finish()?;
    let caller = writing_caller(call).await?;
    save(drafting(call), find_draft(call, base).await?, caller, change).await
}

pub(super) async fn save(
    drafting: &Drafting,
    id: DraftId,
    caller: DraftCaller,
    change: impl FnOnce(&Crdt) -> DraftChange + Send + 'static,
) -> Result<SavedChange, Problem> {
    let save = move |objects: &mut Objects, key: &ObjectKey| {
        let (writer, space) = (objects.writer(), objects.check_space());
        let crdt = objects.get(key)?;
        let (draft, change) = (visible_draft(crdt, &caller)?, change(crdt));
        match change {
            DraftChange::Delete | DraftChange::RemoveNote(_) | DraftChange::Support(false) => {}
            // These record what the ledger has done already.
            DraftChange::Submitted { .. } | DraftChange::RenewJti => {}
            _ => caller.check_may_write().and(space.map_err(Problem::from))?,
        }
        let (delta, note) = draft.change(&writer, &caller.actor, change)?;
        objects.commit(key, &delta)?;
        Ok::<_, Problem>((note, objects.get(key)?.version()))
    };
    let ((note, version), copies) = drafting.write(ObjectKey::Draft(id), save).await?;
    Ok(SavedChange { note, version, copies })
}
