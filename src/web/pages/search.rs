//! The results of a search.

use aegis_answers::{FoundAgent, FoundPassage, SearchHit, SearchResults};
use askama::Template;

use super::decisions::status_text;
use crate::api::{Api, ApiError, read, with_query};
use crate::moment::Moment;
use crate::page::{HtmlPage, Shell};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::spreadsheet;

/// How many results a page shows. The file for spreadsheet programs has up to `ROWS_MAX`.
const SHOWN: &str = "50";
const ROWS_MAX: usize = 10_000;

#[derive(Template)]
#[template(path = "search.html")]
struct SearchPage {
    shell: Shell,
    query: String,
    agents: Vec<FoundAgent>,
    hits: Vec<FoundText>,
    /// Why nothing was searched, for example because there is no word.
    refusal: Option<String>,
    next: Option<String>,
    download: String,
}

struct FoundText {
    status: String,
    submitted: Moment,
    hit: SearchHit,
}

impl From<SearchHit> for FoundText {
    fn from(hit: SearchHit) -> Self {
        Self {
            status: status_text(&hit.status),
            submitted: Moment(hit.created_at),
            hit,
        }
    }
}

fn api_path(query: &str, limit: &str, cursor: Option<&str>) -> String {
    let cursor = cursor.map(|cursor| ("cursor", cursor));
    let parameters = [("q", query), ("limit", limit)].into_iter().chain(cursor);
    with_query("/search", &parameters.collect::<Vec<_>>())
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let cursor = request.parameter("cursor");
    let path = api_path(&query, SHOWN, cursor.as_deref());
    let (results, refusal) = match read::<SearchResults>(api, &path).await {
        Ok(results) => (Some(results), None),
        Err(error) if error.status == 400 => (None, Some(error.detail)),
        Err(error) => return Err(error),
    };
    let (hits, agents, next) = results.map_or_else(Default::default, |results| {
        (results.hits, results.agents, results.next_cursor)
    });
    let next = next
        .as_deref()
        .map(|cursor| with_query("/search", &[("q", &query), ("cursor", cursor)]));
    let page = SearchPage {
        download: with_query("/search/results.csv", &[("q", &query)]),
        next,
        refusal,
        agents,
        hits: hits.into_iter().map(FoundText::from).collect(),
        query,
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}

/// The results as a file for spreadsheet programs.
pub(super) async fn csv(api: &dyn Api, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let (mut hits, mut next) = (Vec::new(), Some(api_path(&query, "1000", None)));
    while let Some(path) = next.take_if(|_| hits.len() < ROWS_MAX) {
        let page: SearchResults = read(api, &path).await?;
        hits.extend(page.hits);
        let cursor = page.next_cursor;
        next = cursor.map(|cursor| api_path(&query, "1000", Some(&cursor)));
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
        let FoundPassage {
            before,
            found,
            after,
        } = hit.passage;
        [
            hit.proposal_id,
            hit.title,
            hit.status,
            hit.created_at.to_string(),
            hit.agent_id.unwrap_or_default(),
            format!("{before}{found}{after}"),
        ]
    });
    Ok(HtmlPage::csv(spreadsheet::texts(headings, rows)))
}
