//! The list of proposals and decisions.

use std::fmt::Display;

use aegis_answers::{Extensible, proposals};
use aegis_explain::capitalised;
use aegis_ledger::Outcome;
use askama::Template;

use super::text::result_summary;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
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
}

struct ProposalRow {
    id: String,
    title: String,
    author: String,
    /// The result in a sentence. Empty while the vote is open.
    summary: String,
    status: String,
    /// The class that marks the status.
    mark: &'static str,
    at: Option<Moment>,
}

/// Whether an outcome approves.
pub(super) fn is_good(outcome: Option<&Extensible<Outcome>>) -> bool {
    outcome.is_some_and(|outcome| *outcome == Outcome::Approved)
}

/// Writes a status like `no_quorum` for people.
pub(super) fn status_text(status: impl Display) -> String {
    capitalised(&status.to_string().replace('_', " "))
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
    let rows = found.proposals.into_iter().map(|proposal| ProposalRow {
        mark: match proposal.state.outcome.as_ref() {
            None => "is off",
            outcome if is_good(outcome) => "is",
            Some(_) => "is no",
        },
        status: status_text(&proposal.status),
        summary: match proposal.state.outcome {
            Some(_) => result_summary(&proposal),
            None => String::new(),
        },
        at: proposal
            .state
            .closed_at
            .or(proposal.state.voting_deadline)
            .map(Moment::from),
        id: proposal.proposal_id.to_string(),
        author: proposal.author.to_string(),
        title: proposal.core.title,
    });
    let page = DecisionsPage {
        filters: [
            ("/decisions", "All", !only_open),
            ("/decisions?show=open", "Open", only_open),
        ],
        proposals: rows.collect(),
        query: "",
        next,
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}
