//! The comments on proposals.

use aegis_answers::Text;
use aegis_answers::comments::{self, CommentChoice, CommentSaved, NewComment, ProposalThread, ThreadState};
use aegis_drafting::{ObjectKey, Objects};
use aegis_drafts::{CommentView, Crdt, Delta, DraftState, NoteId, Thread, Writer};
use aegis_explain::ProblemReason;
use aegis_ledger::{AgentId, Archive, Principal, ProblemCode, ProposalNo, Refusal, SpaceId, Status, query};

use super::access::{caller, drafting, read_objects, writing_caller};
use super::changes::SavedChange;
use super::input::{CommentInput, parsed};
use super::views::{self, agents};
use super::waiting::{ObjectPoll, WaitParameters};
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::routes::parameters::ConsistencyParameter;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::DraftCaller;

/// The facts about a proposal that its thread depends on.
pub(super) struct ThreadSubject {
    proposal: ProposalNo,
    pub(super) space: Option<SpaceId>,
    pub(super) author: Option<AgentId>,
    state: ThreadState,
    /// The time at which a vote opened whose answers are still hidden.
    hidden_since_ms: Option<u64>,
}

impl ThreadSubject {
    pub(super) fn read(archive: &dyn Archive, proposal: ProposalNo) -> Result<Option<Self>, Problem> {
        let Some(view) = query::proposal(archive, proposal)? else {
            return Ok(None);
        };
        let opened_at_ms = view.record.frozen.as_ref().map(|it| it.opened_at.0);
        Ok(Some(Self {
            proposal,
            space: query::space_of(archive, proposal)?.map(|space| space.id),
            author: match view.record.author {
                Principal::Agent(author) => Some(author),
                _ => None,
            },
            state: match view.record.status {
                Status::Review | Status::Voting if view.is_hidden => ThreadState::Paused,
                Status::Review | Status::Voting => ThreadState::Open,
                _ => ThreadState::Closed,
            },
            hidden_since_ms: opened_at_ms.filter(|_| view.is_hidden),
        }))
    }

    /// Finds the proposal that the path names. `is_expected` says whether this node need not catch up first.
    async fn find(call: &Call, caller: &DraftCaller, is_expected: fn(&Self) -> bool) -> Result<Self, Problem> {
        let (proposal, backend) = (call.proposal()?, call.backend());
        let own = backend.view(Consistency::Stale).await?;
        let mut subject = Self::read(&*own.archive, proposal)?;
        if !subject.as_ref().is_some_and(is_expected) {
            match backend.view(Consistency::Linearizable).await {
                Ok(view) => subject = Self::read(&*view.archive, proposal)?,
                Err(error) if subject.is_none() => return Err(error.into()),
                // Without a majority, the state that this node knows applies.
                Err(_) => {}
            }
        }
        let subject = subject.filter(|subject| caller.sees(subject.space.as_ref()));
        Ok(subject.ok_or_else(|| Refusal::unknown_proposal(proposal))?)
    }

    /// Returns the comments that members may see. A node that is cut off can accept a comment after a hidden vote has
    /// opened. Such a comment stays hidden as long as the answers do.
    pub(super) fn comments(&self, crdt: &Crdt) -> Vec<CommentView> {
        let mut comments = Thread::of(crdt).map_or_else(|_| Vec::new(), |it| it.comments());
        comments.retain(|it| self.hidden_since_ms.is_none_or(|since| it.at_ms <= since));
        comments
    }

    fn check_open(&self) -> Result<(), Problem> {
        let (detail, reason) = match self.state {
            ThreadState::Open => return Ok(()),
            ThreadState::Paused => {
                ("nobody can comment during a hidden or secret vote", ProblemReason::comments_paused())
            }
            ThreadState::Closed => {
                ("only a proposal in review or in voting accepts comments", ProblemReason::comments_closed())
            }
        };
        Err(Problem::new(ProblemCode::ThreadReadOnly, detail).with_reason(reason))
    }

    fn thread(&self, objects: &mut Objects, caller: &DraftCaller) -> Result<ProposalThread, Problem> {
        let draft_key = objects.draft_of(self.proposal).cloned();
        let mut supporters = None;
        if let Some(key) = draft_key.as_ref().filter(|_| self.hidden_since_ms.is_none()) {
            supporters = Some(agents(DraftState::of(objects.get(key)?)?.supporters()));
        }
        let crdt = objects.get(&ObjectKey::Thread(self.proposal))?;
        Ok(ProposalThread {
            proposal_id: Text(self.proposal),
            version: crdt.version().to_string(),
            signed: false,
            state: self.state.into(),
            comments: self.comments(crdt).into_iter().map(views::comment).collect(),
            draft_id: draft_key.map(|key| key.to_string()),
            supporters,
            may_comment: caller.may_write && self.state == ThreadState::Open,
            may_moderate: caller.actor.is_manager,
        })
    }
}

/// Read the comments on a proposal
///
/// Only members of the proposal's space can read them, even if everybody can read the proposal. With `after` and `wait`,
/// the node answers when the comments have changed, or when the time is over.
#[utoipa::path(
    get,
    path = comments::THREAD.template(),
    operation_id = "read_proposal_thread",
    tag = "drafts",
    params(("id" = String, Path, description = "The proposal's id", example = "prop_12345"), WaitParameters, ConsistencyParameter),
    responses((status = 200, description = "The thread", body = ProposalThread)),
    security(("token" = [])),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let mut poll = ObjectPoll::begin(call)?;
    let key = ObjectKey::Thread(call.proposal()?);
    let mut changes = drafting(call).watch(&key);
    loop {
        let reader = caller(call).await?;
        let subject = ThreadSubject::find(call, &reader, |_| true);
        let (subject, key, is_ready) = (subject.await?, key.clone(), poll.readiness()?);
        let read = move |objects: &mut Objects| {
            let is_ready = is_ready(objects.get(&key)?);
            is_ready.then(|| subject.thread(objects, &reader)).transpose()
        };
        if let Some(thread) = read_objects(call, read).await? {
            return Ok(Reply::json(&thread));
        }
        poll.wait(call, &mut changes).await;
    }
}

/// Comment on a proposal
///
/// The proposal must be in review or in voting, and its vote must be neither hidden nor secret once it has opened.
///
/// May be called by every member of the proposal's space.
#[utoipa::path(
    post,
    path = comments::ADD.template(),
    operation_id = "comment_on_proposal",
    tag = "drafts",
    params(("id" = String, Path, description = "The proposal's id", example = "prop_12345")),
    request_body = NewComment,
    responses((status = 200, description = "The comment is saved", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn comment(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let input = CommentInput::read(call)?;
    if input.passage.is_some() {
        let reason = "only a comment on a draft can have one";
        return Err(Problem::invalid_field("passage", reason));
    }
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    let subject = ThreadSubject::find(call, &caller, |it| it.state == ThreadState::Open).await?;
    subject.check_open()?;
    let prepare = move |objects: &mut Objects, key: &ObjectKey, writer: &Writer| {
        objects.check_space()?;
        let crdt = objects.get(key)?;
        Ok(Thread::of(crdt)?.comment(writer, &caller.actor, input.against(crdt))?)
    };
    save(call, &subject, prepare).await
}

/// Delete a comment on a proposal
///
/// May be called by the comment's author, managers and the administrator.
#[utoipa::path(
    post,
    path = comments::DELETE.template(),
    operation_id = "delete_proposal_comment",
    tag = "drafts",
    params(("id" = String, Path, description = "The proposal's id", example = "prop_12345")),
    request_body = CommentChoice,
    responses((status = 200, description = "The comment is deleted", body = CommentSaved)),
    security(("token" = [])),
)]
pub(crate) async fn delete(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let request: CommentChoice = call.json()?;
    let id: NoteId = parsed("comment", &request.comment)?;
    let caller = writing_caller(call).await?;
    let subject = ThreadSubject::find(call, &caller, |_| true).await?;
    let prepare = move |objects: &mut Objects, key: &ObjectKey, writer: &Writer| {
        let thread = Thread::of(objects.get(key)?)?;
        Ok((thread.remove(writer, &caller.actor, &id)?, id))
    };
    save(call, &subject, prepare).await
}

async fn save(
    call: &Call,
    subject: &ThreadSubject,
    prepare: impl FnOnce(&mut Objects, &ObjectKey, &Writer) -> Result<(Delta, NoteId), Problem> + Send + 'static,
) -> HandlerResult {
    let save = move |objects: &mut Objects, key: &ObjectKey| {
        let writer = objects.writer();
        let (delta, id) = prepare(objects, key, &writer)?;
        objects.commit(key, &delta)?;
        Ok::<_, Problem>((Some(id), objects.get(key)?.version()))
    };
    let key = ObjectKey::Thread(subject.proposal);
    let ((note, version), copies) = drafting(call).write(key, save).await?;
    let saved = SavedChange { note, version, copies };
    Ok(saved.reply())
}
