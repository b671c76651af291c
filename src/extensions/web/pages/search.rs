//! The results of a search.

use aegis_answers::search::{self, SearchHit, SearchPassage, SearchResults};
use aegis_answers::{Target, people};
use aegis_explain::ProblemReason;
use aegis_language::Text;
use askama::Template;

use super::outcome::StateMark;
use crate::api::{Api, ApiError, read, visible_items};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;
use crate::spreadsheet;

/// How many results a page shows. The file for spreadsheet programs has up to `ROWS_MAX`.
const SHOWN: usize = 50;
const ROWS_MAX: usize = 10_000;
const PEOPLE_SHOWN: usize = 20;

#[derive(Template)]
#[template(path = "search.html")]
struct SearchPage {
    shell: Shell,
    query: String,
    people: Vec<Person>,
    hits: Vec<FoundText>,
    /// Why nothing was searched, for example because there is no word.
    refusal: Option<Text>,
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

/// Searches texts. The API would read all agents to search their names, so the page asks the list of members instead.
fn target(query: &str, cursor: Option<&str>) -> Target<SearchResults> {
    let target = search::SEARCH.target().with("q", query).with("in", "titles,texts,reasons");
    target.with_some("cursor", cursor)
}

fn refusal_text(error: &ApiError) -> Text {
    let english = format!("{}.", error.detail);
    match error.reason.as_ref().and_then(ProblemReason::text) {
        Some(text) => Text::english_or(english, text.sentence()),
        None => Text::untranslated(english),
    }
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let cursor = request.parameter("cursor");
    let search = target(&query, cursor.as_deref()).with("limit", SHOWN);
    let (hits, next, refusal) = match read(api, search).await {
        Ok(results) => (results.hits, results.next_cursor, None),
        Err(error) if error.status == 400 => (Vec::new(), None, Some(refusal_text(&error))),
        Err(error) => return Err(error),
    };
    let mut members = Vec::new();
    if refusal.is_none() && cursor.is_none() {
        let list = people::LIST.target().with("space", shell.space_name());
        let list = list.with("q", &query).with("limit", PEOPLE_SHOWN);
        members = visible_items(api, list.stale()).await?;
    }
    let next = next.as_deref().map(|cursor| link("/search", &[("q", Some(&query)), ("cursor", Some(cursor))]));
    let names = Names::read(api, hits.iter().filter_map(|hit| hit.agent_id.as_ref())).await?;
    let hits = hits.into_iter().map(|hit| FoundText::new(hit, &names));
    let page = SearchPage {
        download: link("/search/results.csv", &[("q", Some(&query))]),
        next,
        refusal,
        people: members.iter().map(Person::from).collect(),
        hits: hits.collect(),
        query,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

/// The results as a file for spreadsheet programs.
pub(super) async fn csv(api: &dyn Api, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let (mut hits, mut next) = (Vec::new(), Some(target(&query, None)));
    while let Some(search) = next.take_if(|_| hits.len() < ROWS_MAX) {
        let page = read(api, search.largest_pages()).await?;
        hits.extend(page.hits);
        let cursor = page.next_cursor;
        next = cursor.map(|cursor| target(&query, Some(&cursor)));
    }
    let names = Names::read(api, hits.iter().filter_map(|hit| hit.agent_id.as_ref())).await?;
    let headings = ["proposal", "title", "status", "submitted", "reason of", "passage", "name"];
    let rows = hits.into_iter().map(|hit| {
        let SearchPassage { before, found, after } = hit.passage;
        let voter = hit.agent_id.map(|id| (id.to_string(), names.of(id).label()));
        let (id, name) = voter.unwrap_or_default();
        [
            hit.proposal_id.to_string(),
            hit.title,
            hit.status.to_string(),
            hit.created_at.timestamp().to_string(),
            id,
            format!("{before}{found}{after}"),
            name,
        ]
    });
    Ok(HtmlPage::csv(spreadsheet::texts(headings, rows)))
}
