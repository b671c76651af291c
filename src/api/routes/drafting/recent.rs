//! Lists new comments and suggestions without their texts, for programs that notify people.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use aegis_answers::Text;
use aegis_answers::comments::{self, RecentComment, RecentComments};
use aegis_drafting::{ObjectKey, Objects};
use aegis_drafts::{CommentView, Crdt, DraftState, NoteId, SuggestionView};
use aegis_ledger::{AgentId, Archive, SpaceId};

use super::access::{caller_or_role, drafting, named_space, read_objects};
use super::threads::ThreadSubject;
use super::views::{agents, space_name, time};
use super::waiting::{ObjectPoll, WaitParameters};
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::routes::parameters::ConsistencyParameter;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

const RECENT_MS: u64 = 7 * 86_400_000;
const ITEMS_MAX: usize = 10_000;
/// A waiting request looks at the changes at most once in this time, since every keystroke is one.
const LOOK_INTERVAL: Duration = Duration::from_secs(1);

/// List recent comments and suggestions
///
/// The list has no texts. It covers the caller's space, `default` for a token with a role, and all spaces for the
/// administrator. With `after` and `wait`, the node answers when it has items, or when the time is over.
#[utoipa::path(
    get,
    path = comments::RECENT.template(),
    operation_id = "list_recent_comments",
    tag = "drafts",
    params(WaitParameters, ConsistencyParameter),
    responses((status = 200, description = "The items, newest first", body = RecentComments)),
    security(("token" = [])),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut poll = ObjectPoll::begin(call)?;
    let mut changes = drafting(call).watch_all();
    loop {
        let only = match (caller_or_role(call).await?, call.requested_space()) {
            (None, _) => Some(None),
            (Some(caller), Some(name)) => Some(named_space(call, &caller, name).await?),
            (Some(caller), None) => (!caller.is_administrator).then(|| caller.space()),
        };
        let view = call.backend().view(Consistency::Stale).await?;
        let after = poll.after.clone();
        let list = move |objects: &mut Objects| recent(objects, &*view.archive, only.as_ref(), after.as_deref());
        let recent = read_objects(call, list).await?;
        if poll.is_over || !recent.items.is_empty() {
            return Ok(Reply::json(&recent));
        }
        poll.after = Some(recent.next);
        poll.wait(call, &mut changes).await;
        poll.pause(LOOK_INTERVAL).await;
    }
}

/// Lists the items of the objects that have changed since `after`. `only` is a space, or `None` for all.
fn recent(
    objects: &mut Objects,
    archive: &dyn Archive,
    only: Option<&Option<SpaceId>>,
    after: Option<&str>,
) -> Result<RecentComments, Problem> {
    let (process, sequence) = objects.position();
    let prefix = format!("{process:x}.");
    let seen = after.and_then(|after| after.strip_prefix(&prefix)?.parse().ok());
    let since_ms = objects.writer().now_ms.saturating_sub(RECENT_MS);
    let changed = objects
        .live()
        .filter(|(_, it)| it.sequence > seen.unwrap_or(0) && it.changed_at_ms >= since_ms && !it.authors.is_empty());
    let changed: Vec<_> = changed.map(|(key, _)| key.clone()).collect();
    let mut items = Vec::new();
    for key in changed {
        if let Some(notes) = ObjectNotes::read(archive, &key, objects.get(&key)?)?
            && only.is_none_or(|only| *only == notes.space)
        {
            let all = notes.items(archive, &key)?.into_iter();
            items.extend(all.filter(|item| item.created_at >= time(since_ms)));
        }
    }
    items.sort_by_key(|item| Reverse(item.created_at));
    items.truncate(ITEMS_MAX);
    let next = format!("{prefix}{sequence}");
    Ok(RecentComments { items, next })
}

/// The comments and suggestions of a draft or a thread.
struct ObjectNotes {
    space: Option<SpaceId>,
    /// The agents that hear of every item.
    responsible: Vec<AgentId>,
    comments: Vec<CommentView>,
    suggestions: Vec<SuggestionView>,
}

impl ObjectNotes {
    fn read(archive: &dyn Archive, key: &ObjectKey, crdt: &Crdt) -> Result<Option<Self>, Problem> {
        if let ObjectKey::Thread(proposal) = key {
            return Ok(ThreadSubject::read(archive, *proposal)?.map(|subject| Self {
                comments: subject.comments(crdt),
                suggestions: Vec::new(),
                space: subject.space,
                responsible: subject.author.into_iter().collect(),
            }));
        }
        Ok(DraftState::of(crdt).ok().map(|draft| Self {
            space: draft.owner().space(),
            responsible: agents([vec![draft.owner()], draft.editors()].concat()),
            comments: draft.comments(),
            suggestions: draft.suggestions(),
        }))
    }

    fn items(&self, archive: &dyn Archive, key: &ObjectKey) -> Result<Vec<RecentComment>, Problem> {
        let space = space_name(archive, self.space.as_ref())?;
        let comments = self.comments.iter().map(|it| (&it.id, &it.author));
        let suggestions = self.suggestions.iter().map(|it| (&it.id, &it.author));
        let authors: BTreeMap<_, _> = comments.chain(suggestions).collect();
        let item = |id: &NoteId, at_ms, reply_to: Option<&NoteId>, is_suggestion| {
            let answered = reply_to.and_then(|id| authors.get(id).copied());
            let mut recipients: BTreeSet<_> = self.responsible.iter().chain(answered).collect();
            recipients.remove(authors[id]);
            RecentComment {
                id: id.to_string(),
                is_suggestion,
                space: space.clone(),
                draft_id: matches!(key, ObjectKey::Draft(_)).then(|| key.to_string()),
                proposal_id: match key {
                    ObjectKey::Thread(proposal) => Some(Text(*proposal)),
                    _ => None,
                },
                author: authors[id].clone(),
                created_at: time(at_ms),
                recipients: recipients.into_iter().cloned().collect(),
            }
        };
        let comments = self.comments.iter().map(|it| item(&it.id, it.at_ms, it.reply_to.as_ref(), false));
        let suggestions = self.suggestions.iter().map(|it| item(&it.id, it.at_ms, None, true));
        Ok(comments.chain(suggestions).collect())
    }
}
