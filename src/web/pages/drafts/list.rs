//! The drafts of the reader's space, and the form that starts one.

use aegis_answers::drafts::{self, DraftSummary};
use aegis_ledger::AgentId;
use askama::Template;
use askama::filters::HtmlSafe;

use super::shown_title;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::live::{Live, SELDOM};
use crate::pages::notes::read_beside;
use crate::pages::proposing::choices::counted;
use crate::pages::text::shortened;
use crate::people::{Names, Person};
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
    live: Live,
}

#[derive(Template)]
#[template(path = "draft-row.html")]
struct DraftRow {
    draft: DraftSummary,
    title: String,
    owner: Person,
    changed_at: Moment,
    /// The numbers of comments and open suggestions, unless they are 0.
    counts: Vec<String>,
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
            let counts = [
                (draft.comments, "comments"),
                (draft.open_suggestions, "open suggestions"),
            ];
            let counts = counts.into_iter().filter(|(count, _)| *count > 0);
            Self {
                title: shortened(shown_title(&draft.title)),
                owner: names.of(&draft.owner),
                changed_at: draft.changed_at.into(),
                counts: counts
                    .map(|(count, units)| counted(count as u64, units))
                    .collect(),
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
        let open = found.drafts.into_iter();
        let open = open.filter(|draft| draft.proposal_id.is_none());
        let rows = DraftRow::read_all(api, open.take(SHOWN_AT_HOME).collect()).await?;
        Ok(Self { rows })
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let list = drafts::LIST.target().with("limit", SHOWN);
    let found = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let next = found.next_cursor;
    let page = DraftsPage {
        rows: DraftRow::read_all(api, found.drafts).await?,
        next: next.map(|cursor| link("/drafts", &[("cursor", Some(&cursor))])),
        live: Live::every(SELDOM),
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Discussing, None))
}
