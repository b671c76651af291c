//! The results of a search.

use aegis_answers::search::{self, SearchHit, SearchPassage, SearchResults, TextKind};
use aegis_answers::{Target, people, proposals};
use aegis_language::Text;
use aegis_ledger::ProposalNo;
use askama::Template;

use super::meetings::MeetingRow;
use super::outcome::{ProposalRow, StateMark};
use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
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
    /// The proposal whose id was searched for.
    named: Vec<ProposalRow>,
    meetings: Vec<MeetingRow>,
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
    async fn read_all(api: &dyn Api, hits: Vec<SearchHit>) -> Result<Vec<Self>, ApiError> {
        let names = Names::read(api, hits.iter().filter_map(|hit| hit.agent_id.as_ref())).await?;
        let mut found: Vec<Self> = Vec::new();
        for hit in hits {
            let status = match found.last().filter(|last| *last.hit.proposal_id == *hit.proposal_id) {
                Some(last) => last.status.clone(),
                None => StateMark::read(api, &read(api, proposals::READ.of(hit.proposal_id)).await?).await?.0,
            };
            let voter = hit.agent_id.as_ref().map(|id| names.of(id));
            found.push(Self { status, submitted: hit.created_at.into(), voter, hit });
        }
        Ok(found)
    }
}

/// Searches texts. The API would read all agents to search their names, so the page asks the list of members instead.
fn target(query: &str, cursor: Option<&str>) -> Target<SearchResults> {
    let target = search::SEARCH.target().with("q", query).with("in", "titles,texts,reasons");
    target.with_some("cursor", cursor)
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let query = request.parameter("q").unwrap_or_default();
    let cursor = request.parameter("cursor");
    let search = target(&query, cursor.as_deref()).with("limit", SHOWN);
    let (hits, next, refusal) = match read(api, search).await {
        Ok(results) => (results.hits, results.next_cursor, None),
        Err(ApiError { status: 400, reason: Some(reason), .. }) if let Some(text) = reason.text() => {
            (Vec::new(), None, Some(text.sentence()))
        }
        Err(error) => return Err(error),
    };
    let (mut named, mut meetings, mut members) = (None, Vec::new(), Vec::new());
    if refusal.is_none() && cursor.is_none() {
        if let Ok(id) = query.trim().to_lowercase().parse::<ProposalNo>() {
            named = read_if_visible(api, proposals::READ.of(id)).await?;
        }
        meetings = MeetingRow::found(api, &shell, &query).await?;
        let list = people::LIST.target().with("space", shell.space_name());
        let list = list.with("q", &query).with("limit", PEOPLE_SHOWN);
        members = visible_items(api, list.stale()).await?;
    }
    let next = next.as_deref().map(|cursor| link("/search", &[("q", Some(&query)), ("cursor", Some(cursor))]));
    let page = SearchPage {
        download: link("/search/results.csv", &[("q", Some(&query))]),
        next,
        refusal,
        people: members.iter().map(Person::from).collect(),
        named: ProposalRow::read_all(api, &shell, Vec::from_iter(named)).await?,
        meetings,
        hits: FoundText::read_all(api, hits).await?,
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
