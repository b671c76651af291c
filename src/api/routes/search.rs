//! Search.

use aegis_answers::search::{FoundAgent, SearchHit, SearchResults, TextKind};
use aegis_answers::{Text, Time, schema};
use aegis_ledger::query::{self, ProposalFilter};
use aegis_ledger::{Archive, ArchiveError, Category};

use crate::problem::Problem;
use crate::search::{FoundIn, Search, SearchPattern, SearchPosition, SearchedTexts, TextMatch};
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::{PageRequest, Query};
use crate::server::reply::HandlerResult;

/// The maximum number of agents in the results.
const AGENTS_MAX: usize = 20;
/// How many agents are read at once, and at most for a search.
const AGENTS_READ: usize = 1_000;
const AGENTS_SEARCHED_MAX: usize = 100_000;

/// Search titles, texts, reasons and agents
///
/// Finds texts that contain all words, newest proposal first. Upper and lower case and accents do not matter. A word also
/// matches the beginning of a longer word; words in quotes are a phrase.
#[utoipa::path(
    get,
    path = aegis_answers::search::SEARCH.template(),
    operation_id = "search",
    tag = "proposals",
    params(
        ("q" = String, Query, description = "The words to search for", example = "park bench"),
        ("in" = inline(Option<schema::SearchedKinds>), Query, description = "What to search: a list of `titles`, `texts`, `reasons` and `agents`, separated by commas. Absent means everything."),
        ("status" = inline(Option<schema::StatusFilter>), Query, description = "Only proposals with this status. `active` selects the statuses `draft`, `review` and `voting`."),
        ("outcome" = inline(Option<schema::OutcomeFilter>), Query, description = "Only proposals whose voting ended with this outcome, whatever their status is now"),
        ("type" = inline(Option<schema::TypeFilter>), Query, description = "Only proposals of this type"),
        ("category" = inline(Option<schema::CategoryFilter>), Query, description = "Only proposals of this category"),
        ("author" = inline(Option<schema::AgentId>), Query, description = "Only proposals by this agent, or by `administrator`"),
        ("voter" = inline(Option<schema::AgentId>), Query, description = "Only reasons that this agent has given"),
        ("since" = inline(Option<schema::TimeFilter>), Query, description = "Only proposals that were submitted at this time or later"),
        ("until" = inline(Option<schema::TimeFilter>), Query, description = "Only proposals that were submitted before this time"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the results", body = SearchResults)),
)]
pub(crate) async fn search(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let search = search_of(&mut parameters)?;
    let page = parameters.page::<SearchPosition>()?;
    let consistency = parameters.finish()?;
    call.answer(consistency, move |archive: &dyn Archive| answer(archive, &search, &page)).await
}

fn answer(
    archive: &dyn Archive,
    search: &Search,
    page: &PageRequest<SearchPosition>,
) -> Result<SearchResults, Problem> {
    let (agents, agents_truncated) = match page.after {
        None if search.kinds.agents => agents(archive, &search.pattern)?,
        _ => (Vec::new(), false),
    };
    let found = search.run(archive, page.after, page.limit)?;
    let list_page = ListPage::fill(found.hits, found.next, |hit| Ok((SearchPosition::of(&hit), hit_of(hit))))?;
    Ok(SearchResults { hits: list_page.items, agents, agents_truncated, next_cursor: list_page.next_cursor })
}

fn hit_of(found: TextMatch) -> SearchHit {
    let (kind, vote, agent_id) = match found.found_in {
        FoundIn::Title => (TextKind::Title, None, None),
        FoundIn::Text => (TextKind::Text, None, None),
        FoundIn::Appeal => (TextKind::Appeal, None, None),
        FoundIn::Reason(vote, agent) => (TextKind::Reason, Some(vote), Some(agent)),
    };
    SearchHit {
        proposal_id: Text(found.proposal.no),
        title: found.proposal.title,
        status: found.proposal.status.into(),
        created_at: Time(found.proposal.created_at),
        found_in: kind.into(),
        vote_id: vote.map(Text),
        agent_id,
        passage: found.passage,
    }
}

/// Returns the first agents whose name or id matches, and whether there may be more.
fn agents(archive: &dyn Archive, pattern: &SearchPattern) -> Result<(Vec<FoundAgent>, bool), ArchiveError> {
    let (mut found, mut after, mut searched) = (Vec::new(), None, 0);
    while found.len() <= AGENTS_MAX && searched < AGENTS_SEARCHED_MAX {
        let page = query::agents(archive, after.as_ref(), AGENTS_READ)?;
        searched += page.items.len();
        let matching = page
            .items
            .into_iter()
            .filter(|agent| pattern.find(&agent.name).is_some() || pattern.find(agent.id.as_str()).is_some());
        found.extend(matching.map(|agent| FoundAgent { agent_id: agent.id, name: agent.name }));
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    let is_truncated = found.len() > AGENTS_MAX || after.is_some();
    found.truncate(AGENTS_MAX);
    Ok((found, is_truncated))
}

pub(super) fn pattern_of(words: &str) -> Result<SearchPattern, Problem> {
    SearchPattern::parse(words)
        .map_err(|error| Problem::invalid_query(format!("`q`: {error}")).with_reason(error.reason()))
}

fn search_of(parameters: &mut Query<'_>) -> Result<Search, Problem> {
    let text = parameters.take("q").unwrap_or_default();
    let pattern = pattern_of(&text)?;
    let expected = "a list of titles, texts, reasons and agents";
    let chosen = parameters.take_parsed("in", expected, SearchedTexts::parse)?;
    let categories = Category::ALL.map(Category::as_str).join(", ");
    let category = parameters.take_parsed("category", &format!("one of {categories}"), |text| {
        let mut all = Category::ALL.into_iter();
        all.find(|category| category.as_str() == text)
    })?;
    let voter = parameters.take_parsed("voter", "an agent id", |text| text.parse().ok())?;
    let (since, until) = (parameters.take_time("since")?, parameters.take_time("until")?);
    let proposals: ProposalFilter = super::proposals::filter_of(parameters)?;
    let is_filtered = proposals != ProposalFilter::default()
        || category.is_some()
        || voter.is_some()
        || since.is_some()
        || until.is_some();
    // All other filters are about proposals.
    let default = SearchedTexts { titles: true, texts: true, reasons: true, agents: !is_filtered };
    Ok(Search { pattern, kinds: chosen.unwrap_or(default), proposals, category, since, until, voter })
}
