//! The drafts of the reader's space, and the form that starts one.

use aegis_answers::drafts::{self, DraftSummary};
use aegis_language::{Text, t};
use aegis_ledger::AgentId;
use askama::Template;
use askama::filters::HtmlSafe;

use super::{comment_count, shown_title, suggestion_count};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::notes::read_beside;

use crate::pages::text::shortened;
use crate::people::Names;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;

/// The number of drafts on a page.
const SHOWN: usize = 30;
/// The most drafts on the first page.
const SHOWN_AT_HOME: usize = 3;

#[derive(Template)]
#[template(path = "drafts.html")]
struct DraftsPage {
    shell: Shell,
    rows: Vec<DraftRow>,
    next: Option<String>,
}

#[derive(Template)]
#[template(path = "draft-row.html")]
struct DraftRow {
    draft: DraftSummary,
    title: Text,
    /// Names the owner, and the numbers of comments and open suggestions unless they are 0.
    byline: Text,
    changed_at: Moment,
}

/// The drafts that were changed last and are not submitted, for the first page. It is empty in a space without drafts.
#[derive(Default, Template)]
#[template(path = "recent-drafts.html")]
pub(in crate::pages) struct RecentDrafts {
    rows: Vec<DraftRow>,
}

/// A template escapes its own values.
impl HtmlSafe for DraftRow {}
impl HtmlSafe for RecentDrafts {}

impl DraftRow {
    async fn read_all(api: &dyn Api, drafts: Vec<DraftSummary>) -> Result<Vec<Self>, ApiError> {
        let owners: Vec<&AgentId> = drafts.iter().map(|draft| &draft.owner).collect();
        let names = Names::read(api, owners).await?;
        let rows = drafts.into_iter().map(|draft| {
            let parts = [
                Some(t!("draft-by", owner = names.of(&draft.owner))),
                (draft.comments > 0).then(|| comment_count(draft.comments)),
                (draft.open_suggestions > 0).then(|| suggestion_count(draft.open_suggestions)),
            ];
            Self {
                title: shown_title(&shortened(&draft.title)).plain(),
                byline: t!("language-sentence", words = Text::series(parts)),
                changed_at: draft.changed_at.into(),

                draft,
            }
        });
        Ok(rows.collect())
    }
}

impl RecentDrafts {
    pub(in crate::pages) async fn read(api: &dyn Api, shell: &Shell) -> Result<Self, ApiError> {
        let list = drafts::LIST.target().with("limit", SHOWN);
        let Some(found) = read_beside(api, shell, list).await else {
            return Ok(Self::default());
        };
        let open = found.drafts.into_iter().filter(|draft| draft.proposal_id.is_none());
        let rows = DraftRow::read_all(api, open.take(SHOWN_AT_HOME).collect()).await?;
        Ok(Self { rows })
    }
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let list = drafts::LIST.target().with("limit", SHOWN);
    let found = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let next = found.next_cursor;
    let page = DraftsPage {
        rows: DraftRow::read_all(api, found.drafts).await?,
        next: next.map(|cursor| link("/drafts", &[("cursor", Some(&cursor))])),
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Discussing, None))
}
