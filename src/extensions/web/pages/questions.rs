//! The questions about a proposal. Only members of its space see them.
//!
//! The proposal's page shows the newest ones. The whole thread and its form have a page of their own, so that the page on
//! which people sign needs no further script.

use aegis_answers::comments::{self, ProposalThread, ThreadState};
use aegis_answers::proposals::{self, Proposal};
use aegis_language::{Text, t};
use aegis_ledger::AgentId;
use askama::Template;
use askama::filters::HtmlSafe;

use super::notes::{self, Note, NoteList, Supporters, read_beside};
use super::text::shortened;
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

/// The most comments on a proposal's page.
const NEWEST_SHOWN: usize = 3;

#[derive(Template)]
#[template(path = "questions.html")]
struct QuestionsPage {
    shell: Shell,
    title: String,
    thread: ProposalThread,
    comments: NoteList,
}

/// The part of a proposal's page about its thread and its draft. It is empty for readers who are not members.
#[derive(Default, Template)]
#[template(path = "newest-questions.html")]
pub(super) struct NewestQuestions {
    thread: Option<ProposalThread>,
    newest: Vec<Note>,
    supporters: Option<Supporters>,
}

/// A template escapes its own values.
impl HtmlSafe for NewestQuestions {}

impl NewestQuestions {
    pub(super) async fn read(api: &dyn Api, shell: &Shell, proposal: &Proposal) -> Result<Self, ApiError> {
        let target = comments::THREAD.of(proposal.proposal_id);
        let Some(mut thread) = read_beside(api, shell, target).await else {
            return Ok(Self::default());
        };
        thread.may_comment &= !shell.signs;
        let newest = &thread.comments[thread.comments.len().saturating_sub(NEWEST_SHOWN)..];
        let authors: Vec<&AgentId> = newest.iter().map(|comment| &comment.author).collect();
        let names = Names::read(api, authors).await?;
        let newest = newest.iter().map(|it| Note::of_comment(it, &names));
        Ok(Self {
            newest: newest.collect(),
            supporters: Supporters::read(api, thread.supporters.as_deref()).await?,
            thread: Some(thread),
        })
    }
}

/// Says why a thread is read-only.
fn read_only_reason(thread: &ProposalThread) -> Option<Text> {
    match thread.state.known() {
        Some(ThreadState::Open) => None,
        Some(ThreadState::Paused) => Some(t!("questions-nobody-can-comment")),
        Some(ThreadState::Closed) | None => Some(t!("questions-comments-can-added")),
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let thread = read(api, comments::THREAD.of(id)).await?;
    // Members can ask and answer on a node without a majority.
    let proposal = read(api, proposals::READ.of(id).stale()).await?;
    let authors: Vec<&AgentId> = thread.comments.iter().map(|it| &it.author).collect();
    let names = Names::read(api, authors).await?;
    let page = QuestionsPage {
        title: proposal.title.clone(),
        comments: NoteList {
            subject: id.to_owned(),
            add: comments::ADD,
            delete: comments::DELETE,
            reader: notes::writer(&shell),
            can_reply: thread.may_comment && !shell.signs,
            can_decide: false,
            can_delete_all: thread.may_moderate && !shell.signs,
            notes: Note::of_thread(&thread.comments, &names),
        },
        thread,
        shell,
    };
    Ok(HtmlPage::render(request.language, 200, &page, Script::Discussing, None))
}
