//! The list of proposals and decisions.

use aegis_answers::proposals;
use askama::Template;

use super::live::{Live, SELDOM};
use super::outcome::ProposalRow;
use crate::api::{Api, ApiError, read};
use crate::page::{HtmlPage, Shell};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;

/// The number of proposals on a page.
const SHOWN: usize = 30;

#[derive(Template)]
#[template(path = "decisions.html")]
struct DecisionsPage {
    shell: Shell,
    /// The address and name of each filter, and whether it is in use.
    filters: [(&'static str, &'static str, bool); 2],
    proposals: Vec<ProposalRow>,
    /// The text in the search box.
    query: &'static str,
    next: Option<String>,
    live: Live,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let only_open = request.parameter("show").as_deref() == Some("open");
    let list = proposals::LIST.target().with("limit", SHOWN);
    let list = list.with_some("status", only_open.then_some("active"));
    let found = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let next = found.next_cursor.map(|cursor| {
        let show = only_open.then_some("open");
        link("/decisions", &[("show", show), ("cursor", Some(&cursor))])
    });
    let page = DecisionsPage {
        filters: [
            ("/decisions", "All", !only_open),
            ("/decisions?show=open", "Open", only_open),
        ],
        proposals: ProposalRow::read_all(api, found.proposals).await?,
        live: Live::every(SELDOM),
        query: "",
        next,
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}
