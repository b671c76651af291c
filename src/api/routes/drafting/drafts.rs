//! Creates, lists and reads drafts.

use std::cmp::Reverse;

use aegis_answers::drafts::{self, Draft, DraftList, DraftSummary, KeptCopies, KeptCopy, NewDraft};
use aegis_answers::{BASE, Text};
use aegis_drafting::{ObjectKey, ObjectSummary, Objects};
use aegis_drafts::limits::DRAFTS_PER_OWNER_MAX;
use aegis_drafts::{Crdt, DraftId, DraftRefusal, DraftState, DraftText, SuggestionStatus, Texts, draft};
use aegis_explain::ProblemReason;
use aegis_ledger::{AgentId, Archive, ProblemCode};

use super::access::{
    caller, check_editors, drafting, find_draft, named_space, read_objects, visible_draft, writing_caller,
};
use super::input::request_id;
use super::views::{self, agents, space_name, time};
use super::waiting::{ObjectPoll, WaitParameters};
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::routes::parameters::{ConsistencyParameter, Paged};
use crate::server::call::Call;
use crate::server::query::{Cursor, encode};
use crate::server::reply::{HandlerResult, Reply};

/// A page of drafts ends once their titles have this many bytes.
const PAGE_BYTES_MAX: usize = 1 << 20;

/// Create a draft
///
/// May be called by every member of a space, who becomes the draft's owner.
#[utoipa::path(
    post,
    path = drafts::CREATE.template(),
    operation_id = "create_draft",
    tag = "drafts",
    request_body = NewDraft,
    responses((status = 201, description = "The draft", body = Draft)),
    security(("token" = [])),
)]
pub(crate) async fn create(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let request: NewDraft = call.json()?;
    let request_id = request_id(call, request.id)?;
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    check_editors(call, &caller, &request.editors).await?;
    let id = DraftId::derive(&caller.actor.agent, &request_id);
    let new = aegis_drafts::NewDraft {
        owner: caller.actor.agent.clone(),
        texts: Texts { title: request.title, text: request.text, options: request.options },
        editors: request.editors,
        method: request.method,
        period_s: request.period_s,
    };
    let view = call.backend().view(Consistency::Stale).await?;
    let key = ObjectKey::Draft(id.clone());
    let create = move |objects: &mut Objects, key: &ObjectKey| {
        if let Err(DraftRefusal::NotFound(_)) = DraftState::of(objects.get(key)?) {
            objects.check_space()?;
            check_draft_count(objects, &new.owner)?;
            objects.commit(key, &draft::create(&objects.writer(), new)?)?;
        }
        views::draft(&*view.archive, &id, objects.get(key)?, &caller, None)
    };
    let (draft, _) = drafting(call).write(key, create).await?;
    let location = format!("{BASE}{}", drafts::READ.of(&draft.id).as_str());
    Ok(Reply::json(&draft).created(location))
}

fn check_draft_count(objects: &Objects, owner: &AgentId) -> Result<(), Problem> {
    let is_open = |it: &ObjectSummary| it.owner.as_ref() == Some(owner) && it.proposal.is_none();
    if objects.live().filter(|(_, it)| is_open(it)).count() < DRAFTS_PER_OWNER_MAX {
        return Ok(());
    }
    let detail = format!("an agent can own {DRAFTS_PER_OWNER_MAX} drafts; submit or delete one");
    Err(Problem::new(ProblemCode::TooManyDrafts, detail)
        .with_reason(ProblemReason::too_many_drafts(DRAFTS_PER_OWNER_MAX)))
}

/// The position of a draft in the list, in which the last changed comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DraftPosition(Reverse<u64>, DraftId);

impl Cursor for DraftPosition {
    const KIND: &'static str = "drafts";

    fn write(&self) -> String {
        format!("{}:{}", self.0.0, self.1)
    }

    fn read(text: &str) -> Option<Self> {
        let (changed_at_ms, id) = text.split_once(':')?;
        Some(Self(Reverse(changed_at_ms.parse().ok()?), id.parse().ok()?))
    }
}

/// List drafts
///
/// The drafts of the caller's space. The administrator gets those of all spaces.
#[utoipa::path(
    get,
    path = drafts::LIST.template(),
    operation_id = "list_drafts",
    tag = "drafts",
    params(Paged, ConsistencyParameter),
    responses((status = 200, description = "A page of drafts", body = DraftList)),
    security(("token" = [])),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut query = call.query()?;
    let page = query.page::<DraftPosition>()?;
    query.finish()?;
    let caller = caller(call).await?;
    let only = match call.requested_space() {
        Some(name) => Some(named_space(call, &caller, name).await?),
        None => None,
    };
    let view = call.backend().view(Consistency::Stale).await?;
    let list = move |objects: &mut Objects| {
        let position = |(key, summary): (&ObjectKey, &ObjectSummary)| {
            let (ObjectKey::Draft(id), Some(owner)) = (key, &summary.owner) else {
                return None;
            };
            let space = owner.space();
            let is_listed = caller.sees(space.as_ref()) && only.iter().all(|only| *only == space);
            is_listed.then(|| DraftPosition(Reverse(summary.changed_at_ms), id.clone()))
        };
        let mut positions: Vec<_> = objects.live().filter_map(position).collect();
        positions.retain(|position| page.after.iter().all(|after| position > after));
        positions.sort_unstable();
        let (mut drafts, mut bytes) = (Vec::new(), 0);
        for DraftPosition(_, id) in positions.iter().take(page.limit) {
            let crdt = objects.get(&ObjectKey::Draft(id.clone()))?;
            let summary = summary(&*view.archive, id, crdt)?;
            bytes += summary.title.len();
            drafts.push(summary);
            if bytes >= PAGE_BYTES_MAX {
                break;
            }
        }
        let has_more = drafts.len() < positions.len();
        let next_cursor = has_more.then(|| encode(&positions[drafts.len() - 1]));
        Ok::<_, Problem>(DraftList { drafts, next_cursor })
    };
    Ok(Reply::json(&read_objects(call, list).await?))
}

fn summary(archive: &dyn Archive, id: &DraftId, crdt: &Crdt) -> Result<DraftSummary, Problem> {
    let draft = DraftState::of(crdt)?;
    let statuses = draft.suggestions().into_iter().map(|it| it.status);
    Ok(DraftSummary {
        id: id.to_string(),
        space: space_name(archive, draft.owner().space().as_ref())?,
        title: draft.text(DraftText::Title),
        owner: draft.owner().clone(),
        editors: agents(draft.editors()),
        changed_at: time(crdt.changed_at_ms()),
        comments: draft.comments().len(),
        open_suggestions: statuses.filter(|it| *it == SuggestionStatus::Open).count(),
        proposal_id: draft.submission().map(|it| Text(it.proposal)),
    })
}

/// Read a draft
///
/// With `after`, the answer also has the splices since that version. With `wait` too, the node answers when the draft
/// has changed, or when the time is over.
#[utoipa::path(
    get,
    path = drafts::READ.template(),
    operation_id = "read_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id"), WaitParameters, ConsistencyParameter),
    responses((status = 200, description = "The draft", body = Draft)),
    security(("token" = [])),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let mut poll = ObjectPoll::begin(call)?;
    let mut reader = caller(call).await?;
    let id = find_draft(call, poll.version()?).await?;
    let mut changes = drafting(call).watch(&ObjectKey::Draft(id.clone()));
    loop {
        let view = call.backend().view(Consistency::Stale).await?;
        let (id, after, is_ready) = (id.clone(), poll.version()?, poll.readiness()?);
        let read = move |objects: &mut Objects| {
            let crdt = objects.get(&ObjectKey::Draft(id.clone()))?;
            visible_draft(crdt, &reader)?;
            let draft = || views::draft(&*view.archive, &id, crdt, &reader, after.as_ref());
            is_ready(crdt).then(draft).transpose()
        };
        if let Some(draft) = read_objects(call, read).await? {
            return Ok(Reply::json(&draft));
        }
        poll.wait(call, &mut changes).await;
        reader = caller(call).await?;
    }
}

/// Read the kept copies of a draft
#[utoipa::path(
    get,
    path = drafts::KEPT.template(),
    operation_id = "list_kept_copies",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id"), ConsistencyParameter),
    responses((status = 200, description = "The copies", body = KeptCopies)),
    security(("token" = [])),
)]
pub(crate) async fn kept(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let caller = caller(call).await?;
    let key = ObjectKey::Draft(find_draft(call, None).await?);
    let read = move |objects: &mut Objects| {
        let copies = visible_draft(objects.get(&key)?, &caller)?.kept();
        let kept = copies.into_iter().cloned().map(|copy| KeptCopy {
            id: copy.id.to_string(),
            name: copy.name,
            author: copy.author,
            created_at: time(copy.at_ms),
            title: copy.texts.title,
            text: copy.texts.text,
            options: copy.texts.options,
        });
        let kept = kept.collect();
        Ok::<_, Problem>(KeptCopies { kept })
    };
    Ok(Reply::json(&read_objects(call, read).await?))
}
