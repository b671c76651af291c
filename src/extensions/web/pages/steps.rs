//! The pages on which an author cancels a proposal, or opens voting on a draft.

use aegis_answers::proposals::{self, Proposal};
use aegis_language::Text;
use aegis_ledger::{ProposalNo, ProposalType, Role, Status, Step};
use askama::Template;

use super::meetings::MeetingNote;
use super::signed_form::refusal;
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "step.html")]
struct StepPage {
    shell: Shell,
    id: ProposalNo,
    title: String,
    step: Step,
    is_possible: bool,
    can_be_copied: bool,
    /// The number of people who have voted.
    voters: u64,
    /// Whether the next vote of the series is planned already. `None` outside of a series.
    series_goes_on: Option<bool>,
    refusal: Option<Text>,
}

/// Whether the reader can take a step now: as the author, or as a manager of the proposal's space.
pub(super) fn can_take(step: Step, shell: &Shell, proposal: &Proposal, meeting: Option<&MeetingNote>) -> bool {
    let is_author = shell.reader.as_deref() == Some(&proposal.author.to_string());
    let is_here = shell.space().map(|space| &space.id) == proposal.space.as_ref();
    let is_draft = matches!(proposal.status.known(), Some(Status::Draft | Status::Review));
    let is_due = match step {
        _ if let Some(note) = meeting => {
            return step == Step::Cancel && is_draft && (note.presides || (is_author && note.is_withdrawable));
        }
        // A vote that is planned opens by itself.
        Step::Open => is_draft && proposal.state.opens_at.is_none(),
        _ => is_draft || proposal.takes_ballots(),
    };
    is_due && (is_author || (is_here && shell.has_role(Role::Manager)))
}

/// Whether the form for proposals can express this one, and the reader may use the form.
pub(super) fn can_copy(shell: &Shell, proposal: &Proposal) -> bool {
    let is_decision = proposal.r#type == ProposalType::Decision && proposal.action.is_none();
    is_decision && shell.has_role(Role::Member)
}

pub(super) async fn page(
    api: &dyn Api,
    mut shell: Shell,
    (id, step): (&str, Step),
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    shell.visit(api, proposal.core.space.as_ref()).await?;
    let meeting = MeetingNote::read(api, &shell, &proposal).await?;
    let is_possible = can_take(step, &shell, &proposal, meeting.as_ref());
    if let Some(note) = meeting.as_ref().filter(|it| is_possible && it.presides) {
        return Ok(note.cancellation(shell, &proposal, request));
    }
    let series = proposal.state.series.as_ref();
    let goes_on = series.is_some_and(|series| series.next.is_some());
    let page = StepPage {
        id: *proposal.proposal_id,
        is_possible,
        can_be_copied: meeting.is_none() && can_copy(&shell, &proposal),
        voters: proposal.state.votes.total,
        series_goes_on: proposal.state.repeats.as_ref().map(|_| goes_on),
        refusal: refusal(request),
        title: proposal.core.title,
        step,
        shell,
    };
    let script = if page.is_possible && !page.shell.signs { Script::Stepping } else { Script::Reading };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}
