//! All pages, and the addresses at which they are.

mod action;
mod advice;
mod answer;
mod appeal;
mod approval;
mod ballot;
mod changes;
mod cluster;
mod count;
mod count_bar;
mod decisions;
mod drafts;
mod export;
mod follow_up;
mod home;
mod joining;
mod live;
mod look;
mod mail;
mod markdown;
mod meetings;
mod members;
mod minutes;
mod mirrored;
mod notes;
mod outcome;
mod outcomes;
mod parameters;
mod progress;
mod proof;
mod proposal;
mod proposing;
mod questions;
mod refusal;
mod report;
mod result;
mod search;
mod signed;
mod signed_form;
mod steps;
mod text;
mod voters;
mod way;

use aegis_answers::{node, proposals};

use aegis_language::{Text, t};
use aegis_ledger::{ProposalType, Step};
use askama::Template;

use crate::api::{Api, ApiError, read};
use crate::following::CLUSTER_PAGE;
use crate::page::HtmlPage;
use crate::people::SignedInMember;
use crate::replacement::Replacement;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::{MenuPlace, Shell};
pub use mirrored::{MirrorFacts, MirrorNotice, MirrorShell, MirroredClosing, ProvenResult};
pub use signed_form::{FormRefusal, SignedForm};

/// Renders the page at an address. Returns `None` if there is none.
pub async fn respond(api: &dyn Api, request: BrowserRequest<'_>) -> Option<HtmlPage> {
    // The script of an open page adds this parameter when it asks for the page again.
    match request.query.strip_suffix("&bare").or((request.query == "bare").then_some("")) {
        Some(query) => render(api, BrowserRequest { query, ..request }).await.map(HtmlPage::bare),
        None => render(api, request).await,
    }
}

async fn render(api: &dyn Api, request: BrowserRequest<'_>) -> Option<HtmlPage> {
    if request.path == "refusal" {
        return Some(refusal::part(&request));
    }
    let (first, second) = match request.path.split_once('/') {
        Some((first, second)) => (first, Some(second)),
        None => (request.path, None),
    };
    let place = match (first, second) {
        ("", None) => MenuPlace::ForYou,
        ("decisions" | "minutes" | "outcomes" | "parameters", None) | ("search", None | Some("results.csv")) => {
            MenuPlace::Decisions
        }
        ("drafts" | "meetings", _) | ("minutes", Some(minutes::BUNDLES)) => MenuPlace::Decisions,
        (id, Some("questions")) if is_proposal(id) => MenuPlace::Decisions,
        _ if members::serves(request.path) => MenuPlace::Members,
        ("look" | "export" | export::FILE, None) => MenuPlace::Members,
        (CLUSTER_PAGE, None) => MenuPlace::Cluster,
        ("join" | "keys" | "propose", None) => MenuPlace::Elsewhere,
        ("recover" | "mail", None) | ("keys", Some("code")) => MenuPlace::Elsewhere,
        (id, None | Some("count.csv" | "votes" | "not-voted")) if is_proposal(id) => MenuPlace::Decisions,
        (id, Some("appeal" | "cancel" | "open")) if is_proposal(id) => MenuPlace::Decisions,
        (id, Some("report" | "execute")) if is_proposal(id) => MenuPlace::Decisions,
        _ => return None,
    };
    let fail = |shell, error: &ApiError| match (first, request.form) {
        ("propose", Some(form)) => proposing::unanswered(shell, form, error),
        _ => problem(shell, error),
    };
    let status = match read(api, node::STATUS.target()).await {
        Ok(status) => Some(status),
        // People must be able to join and to sign in before they may read anything.
        Err(error) if place == MenuPlace::Elsewhere && error.is_hidden() => None,
        Err(error) => return Some(fail(Shell::new(None, &request, place), &error)),
    };
    let mut shell = Shell::new(status.as_ref(), &request, place);
    shell.following.is_fixed |= matches!(first, "join" | "recover");
    shell.following.shows_drafts = first == "drafts" || second == Some("questions");
    let own_data = shell.possibly_old.over(api, status.as_ref());
    // Nothing in an export would say that it is incomplete.
    let api = if first == export::FILE { api } else { &own_data };
    if let Err(error) = recognise_reader(api, &mut shell).await {
        return Some(fail(shell, &error));
    }
    match Replacement::read(api, request.reader).await {
        Ok(replacement) => shell.replacement = replacement,
        Err(error) => return Some(fail(shell, &error)),
    }
    let page = match (place, first, second) {
        (MenuPlace::Cluster, ..) => cluster::page(api, shell.clone(), &status?).await,
        // The host name of a public space leads here. Its members get their own page.
        (MenuPlace::ForYou, ..) if request.parameter("space").is_some_and(|it| it != shell.space_name()) => {
            decisions::page(api, shell.clone(), &request).await
        }
        (MenuPlace::ForYou, ..) => home::page(api, shell.clone()).await,
        (MenuPlace::Members, "look", _) => look::page(api, shell.clone(), &request).await,
        (MenuPlace::Members, "export", _) => export::page(api, shell.clone()).await,
        (MenuPlace::Members, export::FILE, _) => export::file(api, shell.clone()).await,
        (MenuPlace::Members, ..) => members::respond(api, shell.clone(), &request).await,
        (MenuPlace::Elsewhere, "join" | "recover", _) => Ok(joining::join(shell.clone(), &request)),
        (MenuPlace::Elsewhere, "mail", _) => Ok(mail::page(shell.clone(), &request)),
        (MenuPlace::Elsewhere, "propose", _) => proposing::page(api, shell.clone(), &request).await,
        (MenuPlace::Elsewhere, "keys", Some(_)) => joining::code(api, shell.clone(), &request).await,
        (MenuPlace::Elsewhere, ..) => joining::keys(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "decisions", _) => decisions::page(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "search", None) => search::page(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "search", Some(_)) => search::csv(api, &request).await,
        (MenuPlace::Decisions, "parameters", _) => parameters::page(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "outcomes", _) => outcomes::page(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "minutes", _) => minutes::page(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, "meetings", rest) => meetings::respond(api, shell.clone(), rest, &request).await,
        (MenuPlace::Decisions, "drafts", _) => drafts::respond(api, shell.clone(), &request).await,
        (MenuPlace::Decisions, id, Some("questions")) => questions::page(api, shell.clone(), id, &request).await,
        (MenuPlace::Decisions, id, Some("appeal")) => appeal::page(api, shell.clone(), id, &request).await,
        (MenuPlace::Decisions, id, Some("cancel")) => {
            steps::page(api, shell.clone(), (id, Step::Cancel), &request).await
        }
        (MenuPlace::Decisions, id, Some("open")) => steps::page(api, shell.clone(), (id, Step::Open), &request).await,
        (MenuPlace::Decisions, id, Some("report" | "execute")) => report::page(api, shell.clone(), id, &request).await,
        (MenuPlace::Decisions, id, Some("count.csv")) => count::csv(api, id).await,
        (MenuPlace::Decisions, id, Some(_)) => voters::page(api, shell.clone(), id, &request).await,
        (MenuPlace::Decisions, id, None) => about_proposal(api, shell.clone(), id).await,
    };
    Some(page.unwrap_or_else(|error| fail(shell, &error)))
}

/// Adds the reader to a page, with the look of the reader's space.
async fn recognise_reader(api: &dyn Api, shell: &mut Shell) -> Result<(), ApiError> {
    shell.member = SignedInMember::read(api, shell.reader.as_deref()).await?;
    let space = shell.space().map(|space| space.id.clone());
    shell.read_look(api, space.as_ref()).await
}

/// Renders the page for something that the cluster or the server has refused to do.
pub async fn refused(api: &dyn Api, request: BrowserRequest<'_>, why: &FormRefusal) -> HtmlPage {
    let status = read(api, node::STATUS.target()).await.ok();
    let shell = Shell::new(status.as_ref(), &request, MenuPlace::Elsewhere);
    let page = ProblemPage {
        shell,
        heading: t!("page-not-accepted"),
        detail: why.sentence(),
        retries: false,
        typed: signed_form::field(request.form.unwrap_or_default(), "reason"),
    };
    HtmlPage::render(page.shell.language, 409, &page, Script::Reading, None)
}

/// Whether a text has the form of a proposal's id, like `prop_17`.
fn is_proposal(id: &str) -> bool {
    let number = id.strip_prefix("prop_");
    number.is_some_and(|number| !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit()))
}

/// The page of an approval, of an open proposal, or of a result.
async fn about_proposal(api: &dyn Api, shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    match about_present_state(api, shell.clone(), id).await {
        // Voting has ended between two of the page's reads.
        Err(error) if error.status == 409 => about_present_state(api, shell, id).await,
        page => page,
    }
}

async fn about_present_state(api: &dyn Api, mut shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    shell.visit(api, proposal.core.space.as_ref()).await?;
    if proposal.r#type == ProposalType::Approval && proposal.state.ballots_deleted.is_none() {
        return approval::page(api, shell, proposal).await;
    }
    match &proposal.state.outcome {
        Some(_) => result::page(api, shell, proposal).await,
        None => proposal::page(api, shell, proposal).await,
    }
}

#[derive(Template)]
#[template(path = "problem.html")]
struct ProblemPage {
    shell: Shell,
    heading: Text,
    detail: Text,
    retries: bool,
    /// The text in the form that was refused.
    typed: Option<String>,
}

/// A page that says why there is no other, and what to do.
fn problem(shell: Shell, error: &ApiError) -> HtmlPage {
    let (status, heading, detail, retries) = match error.status {
        401 | 403 | 404 => (404, t!("page-there-nothing-here"), t!("page-if-link-brought"), false),
        410 => (410, t!("page-deleted"), error.sentence(), false),
        _ if error.is_unavailable() => {
            (503, t!("page-cluster-cannot-answer-now"), t!("page-may-choosing-leader"), true)
        }
        429 => (429, t!("page-too-many-requests"), t!("page-wait-moment"), true),
        status => (status, t!("page-page-cannot-shown"), error.sentence(), true),
    };
    let page = ProblemPage { shell, heading, detail, retries, typed: None };
    HtmlPage::render(page.shell.language, status, &page, Script::Reading, None)
}
