//! The list of proposals and decisions.

use aegis_answers::{proposals, spaces};
use aegis_language::{Text, t};
use aegis_ledger::DEFAULT_SPACE;
use askama::Template;

use super::outcome::ProposalRow;
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::{MenuPlace, Shell};

/// The number of proposals on a page.
const SHOWN: usize = 30;

#[derive(Template)]
#[template(path = "decisions.html")]
struct DecisionsPage {
    shell: Shell,
    /// The address and name of each filter, and whether it is in use.
    filters: [(String, Text, bool); 2],
    /// The address of the minutes.
    minutes: String,
    /// The address of the page with the reports on decisions.
    outcomes: String,
    parameters: String,
    /// The address of the list of meetings.
    meetings: String,
    proposals: Vec<ProposalRow>,
    /// The text in the search box.
    query: &'static str,
    next: Option<String>,
}

/// The name of the space whose proposals a list shows: the one in the address, or else the reader's own. `None` stands for
/// all that the reader may see.
pub(super) async fn listed_space(
    api: &dyn Api,
    shell: &mut Shell,
    request: &BrowserRequest<'_>,
) -> Result<Option<String>, ApiError> {
    let Some(name) = request.parameter("space") else {
        return Ok(shell.space().map(|space| space.name.to_string()));
    };
    if name != DEFAULT_SPACE {
        let space = read(api, spaces::READ.of(&name)).await?;
        shell.visit(api, Some(&space.id)).await?;
    }
    Ok(Some(name))
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    shell.place = MenuPlace::Decisions;
    let space = listed_space(api, &mut shell, request).await?;
    let address = |only_open: bool, cursor: Option<&str>| {
        let show = only_open.then_some("open");
        link("/decisions", &[("space", space.as_deref()), ("show", show), ("cursor", cursor)])
    };
    let only_open = request.parameter("show").as_deref() == Some("open");
    let list = proposals::LIST.target().with("limit", SHOWN).with_some("status", only_open.then_some("active"));
    let list = list.with_some("space", space.as_ref());
    let found = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let next = found.next_cursor.map(|cursor| address(only_open, Some(&cursor)));
    let page = DecisionsPage {
        filters: [
            (address(false, None), t!("decisions-all"), !only_open),
            (address(true, None), t!("decisions-open"), only_open),
        ],
        minutes: link("/minutes", &[("space", space.as_deref())]),
        parameters: link("/parameters", &[("space", space.as_deref())]),
        outcomes: link("/outcomes", &[("space", space.as_deref())]),
        meetings: link("/meetings", &[("space", shell.visited_space())]),
        proposals: ProposalRow::read_all(api, &shell, found.proposals).await?,
        query: "",
        next,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}
