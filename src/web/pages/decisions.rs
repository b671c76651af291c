//! The list of proposals and decisions.

use aegis_explain::capitalised;
use aegis_ledger::Outcome;
use askama::Template;

use super::ProposalRows;
use super::text::result_summary;
use crate::api::{Api, ApiError, read, with_query};
use crate::moment::Moment;
use crate::page::{HtmlPage, Shell};
use crate::request::BrowserRequest;
use crate::scripts::Script;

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
pub(super) fn is_good(outcome: &str) -> bool {
    outcome == Outcome::Approved.as_str()
}

/// Writes a status like `no_quorum` for people.
pub(super) fn status_text(status: &str) -> String {
    capitalised(&status.replace('_', " "))
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let only_open = request.parameter("show").as_deref() == Some("open");
    let status = only_open.then_some(("status", "active"));
    let cursor = request.parameter("cursor");
    let cursor = cursor.as_deref().map(|cursor| ("cursor", cursor));
    let limit = [("limit", "30")].into_iter();
    let parameters: Vec<_> = limit.chain(status).chain(cursor).collect();
    let found: ProposalRows = read(api, &with_query("/proposals", &parameters)).await?;
    let next = found.next_cursor.map(|cursor| {
        let show = only_open.then_some(("show", "open"));
        let parameters: Vec<_> = show
            .into_iter()
            .chain([("cursor", cursor.as_str())])
            .collect();
        with_query("/decisions", &parameters)
    });
    let rows = found.proposals.into_iter().map(|proposal| ProposalRow {
        mark: match proposal.outcome.as_deref() {
            None => "is off",
            Some(outcome) if is_good(outcome) => "is",
            Some(_) => "is no",
        },
        status: status_text(&proposal.status),
        summary: match proposal.outcome {
            Some(_) => result_summary(&proposal),
            None => String::new(),
        },
        at: proposal.closed_at.or(proposal.voting_deadline).map(Moment),
        id: proposal.proposal_id,
        title: proposal.title,
        author: proposal.author,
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
