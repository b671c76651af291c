//! The parts of a proposal's page that lead to appeals, to questions, to the author's steps and to a copy.

use aegis_answers::proposals::Proposal;
use aegis_ledger::{ProposalNo, Step};
use askama::Template;
use askama::filters::HtmlSafe;

use super::appeal::{AppealRights, AppealView};
use super::meetings::MeetingNote;
use super::proposing::needs_run_off;
use super::questions::NewestQuestions;
use super::report::EffectSection;
use super::steps::{can_copy, can_take};
use super::text::shortened;
use crate::api::{Api, ApiError};
use crate::moment::Moment;
use crate::shell::Shell;

pub(super) struct FollowUp {
    pub(super) notice: AppealNotice,
    pub(super) effect: EffectSection,
    pub(super) links: FollowUpLinks,
    pub(super) questions: NewestQuestions,
    /// Whether the reader can propose a run-off between tied options.
    pub(super) offers_run_off: bool,
    /// `None` unless the proposal is for a meeting.
    pub(super) meeting: Option<MeetingNote>,
}

/// Says who has appealed and why, or how the appeal has ended. It belongs directly below the outcome.
#[derive(Template)]
#[template(path = "appeal-notice.html")]
pub(super) struct AppealNotice {
    id: ProposalNo,
    appeal: Option<AppealView>,
    is_reviewer: bool,
}

/// Links to what the reader can do with the proposal, besides voting.
#[derive(Template)]
#[template(path = "follow-up.html")]
pub(super) struct FollowUpLinks {
    id: ProposalNo,
    appeals_until: Option<Moment>,
    can_open: bool,
    can_cancel: bool,
    can_copy: bool,
}

/// A template escapes its own values.
impl HtmlSafe for AppealNotice {}
impl HtmlSafe for FollowUpLinks {}

impl FollowUp {
    pub(super) async fn read(api: &dyn Api, shell: &Shell, proposal: &Proposal) -> Result<Self, ApiError> {
        let id = *proposal.proposal_id;
        let appeal = AppealView::read(api, proposal).await?;
        let rights = AppealRights::read(api, shell, proposal, appeal.as_ref()).await?;
        let meeting = MeetingNote::read(api, shell, proposal).await?;
        // A copy would open outside of the meeting.
        let is_in_meeting = meeting.as_ref().is_some_and(|it| it.goes_on);
        Ok(Self {
            effect: EffectSection::read(api, shell, proposal).await?,
            offers_run_off: needs_run_off(proposal) && can_copy(shell, proposal),
            questions: NewestQuestions::read(api, shell, proposal).await?,
            notice: AppealNotice { id, appeal, is_reviewer: rights.decides },
            links: FollowUpLinks {
                id,
                appeals_until: rights.appeals_until,
                can_open: can_take(Step::Open, shell, proposal, meeting.as_ref()),
                can_cancel: can_take(Step::Cancel, shell, proposal, meeting.as_ref()),
                can_copy: proposal.state.outcome.is_some() && !is_in_meeting && can_copy(shell, proposal),
            },
            meeting,
        })
    }
}
