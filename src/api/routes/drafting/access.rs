//! The caller of a request, and the objects that it may see.

use aegis_answers::drafts::PASS_SCHEME;
use aegis_drafting::{Drafting, ObjectKey, Objects};
use aegis_drafts::{Crdt, DraftId, DraftRefusal, DraftState, Version};
use aegis_ledger::{AgentId, Archive, DEFAULT_SPACE, Name, SpaceId};
use http::Method;
use http::header::{AUTHORIZATION, ORIGIN};
use std::sync::Arc;

use crate::page_reader::PageReader;
use crate::problem::Problem;
use crate::server::call::{Call, bearer_token};
use crate::service::{DraftCaller, DraftCredential, member_record};

const UNKNOWN_DRAFT: DraftRefusal = DraftRefusal::NotFound("draft");

pub(super) fn drafting(call: &Call) -> &Arc<Drafting> {
    call.backend().drafting()
}

/// Runs a job that only reads, when it is the caller's turn.
pub(super) async fn read_objects<T: Send + 'static>(
    call: &Call,
    job: impl FnOnce(&mut Objects) -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let _turn = call.service().draft_reads.wait(call.identity.holder()).await;
    drafting(call).read(job).await
}

/// Returns the request's draft pass, if it has one.
pub(super) fn draft_pass(call: &Call) -> Option<&str> {
    let header = call.head.headers.get(AUTHORIZATION)?.to_str().ok()?;
    let (scheme, pass) = header.split_once(' ')?;
    scheme.eq_ignore_ascii_case(PASS_SCHEME).then(|| pass.trim())
}

/// Returns the caller, or `None` for a token with a role.
pub(super) async fn caller_or_role(call: &Call) -> Result<Option<DraftCaller>, Problem> {
    let reader = call.head.extensions.get::<PageReader>().filter(|_| call.head.method == Method::GET);
    let origin = call.head.headers.get(ORIGIN).map(AsRef::as_ref);
    let credential = match (reader, draft_pass(call)) {
        (Some(reader), _) => reader.agent.as_ref().map(DraftCredential::PageReader),
        (None, Some(pass)) => Some(DraftCredential::Pass(pass, origin)),
        (None, None) => bearer_token(&call.head.headers).map(DraftCredential::Token),
    };
    let credential = credential.ok_or_else(|| {
        Problem::unauthenticated(
            "drafts, comments and shared state are never public: send an agent's token or a draft pass",
        )
    })?;
    call.service().draft_caller(&call.identity, credential).await
}

pub(super) async fn caller(call: &Call) -> Result<DraftCaller, Problem> {
    let detail = "a token with a role is not enough; this needs the token of an agent, or a draft pass";
    let caller = caller_or_role(call).await?;
    caller.ok_or_else(|| Problem::forbidden(detail))
}

/// Returns the caller of a write, and counts the write towards the caller's limit.
pub(super) async fn writing_caller(call: &Call) -> Result<DraftCaller, Problem> {
    let caller = caller(call).await?;
    call.service().rates.admit_draft_write(&caller.actor.agent)?;
    Ok(caller)
}

/// Returns the id of the space with this name, or `None` for `default`. Fails unless the caller may see it.
pub(super) async fn named_space(call: &Call, caller: &DraftCaller, name: &Name) -> Result<Option<SpaceId>, Problem> {
    let unknown = || Problem::unknown_space(name);
    let mut space = None;
    if name.as_str() != DEFAULT_SPACE {
        let names = &call.service().space_names;
        let find = |archive: &dyn Archive| {
            names.update(archive)?;
            Ok::<_, Problem>(names.find(archive, name)?)
        };
        let view = call.service().view_with(|it| Ok(find(it)?.is_some()));
        space = Some(find(&*view.await?.archive)?.ok_or_else(unknown)?.id);
    }
    let is_visible = caller.sees(space.as_ref());
    is_visible.then_some(space).ok_or_else(unknown)
}

/// Fails unless all these agents are members of the caller's space.
pub(super) async fn check_editors(call: &Call, caller: &DraftCaller, editors: &[AgentId]) -> Result<(), Problem> {
    let stranger = |archive: &dyn Archive| {
        for editor in editors {
            if editor.space() != caller.space() || member_record(archive, editor)?.is_none() {
                return Ok(Some(editor));
            }
        }
        Ok::<_, Problem>(None)
    };
    let view = call.service().view_with(|it| Ok(stranger(it)?.is_none()));
    stranger(&*view.await?.archive)?.map_or(Ok(()), |editor| {
        let reason = format!("{editor} is not a member of the draft's space");
        Err(Problem::invalid_field("editors", reason))
    })
}

/// Fails if the owner of a draft is somebody else who can still submit it.
pub(super) async fn check_is_orphaned(call: &Call, caller: &DraftCaller, id: &DraftId) -> Result<(), Problem> {
    let (key, reader) = (ObjectKey::Draft(id.clone()), caller.clone());
    let owner = read_objects(call, move |objects| Ok(visible_draft(objects.get(&key)?, &reader)?.owner().clone()));
    let owner = owner.await?;
    let is_gone = |archive: &dyn Archive| {
        Ok::<_, Problem>(member_record(archive, &owner)?.is_none_or(|it| it.role == aegis_ledger::Role::Reader))
    };
    if owner == caller.actor.agent || is_gone(&*call.service().view_with(is_gone).await?.archive)? {
        Ok(())
    } else {
        Err(DraftRefusal::Forbidden("a draft can be taken over only if its owner was removed or is a reader").into())
    }
}

/// Returns the draft that the path names. Asks the other nodes for it if this node lacks it or the version.
pub(super) async fn find_draft(call: &Call, version: Option<Version>) -> Result<DraftId, Problem> {
    let id: DraftId = call.param().parse().map_err(|_| UNKNOWN_DRAFT)?;
    let is_enough = move |crdt: &Crdt| {
        let knows = version.as_ref().is_none_or(|version| crdt.knows(version));
        crdt.is_deleted() || (knows && DraftState::of(crdt).is_ok())
    };
    let key = ObjectKey::Draft(id.clone());
    drafting(call).fetch_unless(&key, is_enough).await?;
    Ok(id)
}

/// Reads a draft. That of another space does not exist for the caller.
pub(super) fn visible_draft<'c>(crdt: &'c Crdt, caller: &DraftCaller) -> Result<DraftState<'c>, DraftRefusal> {
    let draft = DraftState::of(crdt)?;
    let is_visible = caller.sees(draft.owner().space().as_ref());
    is_visible.then_some(draft).ok_or(UNKNOWN_DRAFT)
}
