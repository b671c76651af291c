//! The results of a search.

use aegis_answers::Target;
use aegis_answers::search::{self, SearchHit, SearchPassage, SearchResults};
use askama::Template;

use super::outcome::StateMark;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::{HtmlPage, Shell};
use crate::people::{Names, Person};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::spreadsheet;

/// How many results a page shows. The file for spreadsheet programs has up to `ROWS_MAX`.
const SHOWN: usize = 50;
const ROWS_MAX: usize = 10_000;

#[derive(Template)]
#[template(path = "search.html")]
struct SearchPage {
    shell: Shell,
    query: String,
    people: Vec<Person>,
    hits: Vec<FoundText>,
    /// Why nothing was searched, for example because there is no word.
    refusal: Option<String>,
    next: Option<String>,
    download: String,
}

struct FoundText {
    status: StateMark,
    submitted: Moment,
    /// The voter, if the text is the reason for a vote.
    voter: Option<Person>,
    hit: SearchHit,
}

impl FoundText {
    fn new(hit: SearchHit, names: &Names) -> Self {
        Self {
            status: StateMark::of(&hit.status),
            submitted: hit.created_at.into(),
            voter: hit.agent_id.as_ref().map(|id| names.of(id)),
            hit,
        }
    }
}

fn target(query: &str, cursor: Option<String>) -> Target<SearchResults> {
    let target = search::SEARCH.target().with("q", query);
    target.with_some("cursor", cursor)
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let search = target(&query, request.parameter("cursor")).with("limit", SHOWN);
    let (results, refusal) = match read(api, search).await {
        Ok(results) => (Some(results), None),
        Err(error) if error.status == 400 => (None, Some(error.detail)),
        Err(error) => return Err(error),
    };
    let (hits, agents, next) = results.map_or_else(Default::default, |results| {
        (results.hits, results.agents, results.next_cursor)
    });
    let next = next
        .as_deref()
        .map(|cursor| link("/search", &[("q", Some(&query)), ("cursor", Some(cursor))]));
    let found = agents.iter().map(|agent| &agent.agent_id);
    let voters = hits.iter().filter_map(|hit| hit.agent_id.as_ref());
    let names = Names::read(api, found.chain(voters)).await?;
    let hits = hits.into_iter().map(|hit| FoundText::new(hit, &names));
    let page = SearchPage {
        download: link("/search/results.csv", &[("q", Some(&query))]),
        next,
        refusal,
        people: agents.iter().map(|it| names.of(&it.agent_id)).collect(),
        hits: hits.collect(),
        query,
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}

/// The results as a file for spreadsheet programs.
pub(super) async fn csv(api: &dyn Api, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let (mut hits, mut next) = (Vec::new(), Some(target(&query, None)));
    while let Some(search) = next.take_if(|_| hits.len() < ROWS_MAX) {
        let page = read(api, search.largest_pages()).await?;
        hits.extend(page.hits);
        let cursor = page.next_cursor;
        next = cursor.map(|cursor| target(&query, Some(cursor)));
    }
    let headings = [
        "proposal",
        "title",
        "status",
        "submitted",
        "reason of",
        "passage",
    ];
    let rows = hits.into_iter().map(|hit| {
        let SearchPassage {
            before,
            found,
            after,
        } = hit.passage;
        [
            hit.proposal_id.to_string(),
            hit.title,
            hit.status.to_string(),
            hit.created_at.timestamp().to_string(),
            hit.agent_id.map(|id| id.to_string()).unwrap_or_default(),
            format!("{before}{found}{after}"),
        ]
    });
    Ok(HtmlPage::csv(spreadsheet::texts(headings, rows)))
}
