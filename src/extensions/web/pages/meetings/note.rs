//! Says on the page of a proposal what it has to do with a meeting.

use aegis_answers::meetings::{self, AttendeeAnswer, ItemAnswer, LotAnswer, MeetingAnswer};
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::OptionLabels;
use aegis_explain::meeting::{added_candidates, attendance, labelled_title, title_of};
use aegis_language::{Text, t};
use aegis_ledger::ProposalNo;
use aegis_ledger::acts::CancelVote;
use aegis_ledger::query::ItemStep;
use askama::Template;
use askama::filters::HtmlSafe;

use super::agenda::{Agenda, is_unopened};
use super::calling::CheckPage;
use super::form::{SigningForm, render};
use super::{ReaderRights, address_of, own_attendance};
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::pages::changes::ChangedWords;
use crate::pages::outcome::{StateMark, is_approved};
use crate::pages::signed_form::refusal;
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "meeting-note.html")]
pub(in crate::pages) struct MeetingNote {
    pub(in crate::pages) meeting: MeetingAnswer,
    /// Whether the reader has not signed in, and does so with a ballot.
    pub(in crate::pages) is_absent: bool,
    pub(in crate::pages) goes_on: bool,
    pub(in crate::pages) presides: bool,
    /// Whether its author can cancel the proposal before it opens.
    pub(in crate::pages) is_withdrawable: bool,
    /// `None` unless the proposal is an amendment.
    pub(in crate::pages) changes: Option<ChangedWords>,
    id: ProposalNo,
    remarks: Vec<Text>,
    can_amend: bool,
    can_put_again: bool,
    call: CallToVote,
}

impl HtmlSafe for MeetingNote {}

/// A bar that stays in view while a vote waits for the reader.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<div class="notice" id="call" role="status">{% if let Some((id, title)) = self.0 %}<p class="slip good actions"><a class="button" href="/{{ id }}">{{ crate::t("meeting-vote") }}</a> <b>{{ title }}</b></p>{% endif %}</div>"#
)]
pub(super) struct CallToVote(Option<(ProposalNo, Text)>);

impl HtmlSafe for CallToVote {}

impl CallToVote {
    pub(super) fn new(meeting: &MeetingAnswer, rights: ReaderRights, own: Option<&AttendeeAnswer>) -> Self {
        let waits = rights.takes_part && own.is_none_or(|own| !own.has_voted);
        let vote = meeting.vote.as_ref().filter(|it| it.is_open && waits);
        let item = vote.and_then(|it| Agenda(meeting).item(*it.proposal_id));
        Self(item.map(|it| (*it.proposal_id, item_title(it))))
    }
}

pub(super) fn item_title(item: &ItemAnswer) -> Text {
    labelled_title(&item.title, item.amended_motion())
}

/// Returns sentences about the place of a proposal in its meeting.
fn remarks_of(meeting: &MeetingAnswer, item: &ItemAnswer) -> Vec<Text> {
    let linked = |id: ProposalNo| Text::verbatim(id).within("a", &[("href", &format!("/{id}"))]);
    let derives = match (item.amends, item.amendment, item.narrows.or(item.first_version)) {
        (Some(motion), Some(amendment), _) => {
            Some(t!("meeting-amended", motion = linked(*motion), amendment = linked(*amendment)))
        }
        (Some(motion), None, _) => Some(t!("meeting-amendment-decides-only-wording", motion = linked(*motion))),
        (None, _, earlier) => earlier.map(|it| t!("meeting-puts-again", earlier = linked(*it))),
    };
    let replaced = item.replaced_by.map(|copy| t!("meeting-replaced", copy = linked(*copy)));
    [derives, replaced, lack_of_notice(meeting, item)].into_iter().flatten().collect()
}

pub(super) fn lack_of_notice(meeting: &MeetingAnswer, item: &ItemAnswer) -> Option<Text> {
    (meeting.notice.is_some() && !item.is_noticed).then(|| t!("meeting-not-notice-meeting"))
}

pub(super) async fn changes_of(api: &dyn Api, proposal: &Proposal) -> Result<Option<ChangedWords>, ApiError> {
    let Some(motion) = proposal.amended_motion() else {
        return Ok(None);
    };
    let motion = read(api, proposals::READ.of(motion)).await?;
    Ok(Some(ChangedWords::between(&motion, proposal)))
}

pub(super) fn lot_text(lot: &LotAnswer, vote: &Proposal, names: &Names) -> Text {
    let (winners, chair) = (Text::series(OptionLabels::of(vote).names(&lot.winners)), names.of(&lot.chair).label());
    match &lot.witness {
        Some(witness) => t!("meeting-lot-recorded", witness = names.of(witness).label(), winners, chair),
        None => t!("meeting-recorded-lot-counts", chair, winners),
    }
}

/// Returns everything that the minutes say about a vote, apart from its count.
pub(super) async fn record_of(
    api: &dyn Api,
    meeting: &MeetingAnswer,
    proposal: &Proposal,
) -> Result<Vec<Text>, ApiError> {
    let Some(item) = Agenda(meeting).item(*proposal.proposal_id) else {
        return Ok(Vec::new());
    };
    let mut remarks = remarks_of(meeting, item);
    if let Some(first) = item.first_version.filter(|_| item.narrows.is_some()) {
        let first = read(api, proposals::READ.of(first)).await?;
        remarks.extend(added_candidates(&OptionLabels::of(&first), &OptionLabels::of(proposal)));
    }
    remarks.extend(proposal.state.in_meeting.as_ref().filter(|_| proposal.state.outcome.is_some()).map(attendance));
    if let Some(lot) = &item.lot {
        let names = Names::read(api, Vec::from_iter(lot.witness.iter().chain([&lot.chair]))).await?;
        remarks.push(lot_text(lot, proposal, &names));
    }
    Ok(remarks)
}

impl MeetingNote {
    pub(in crate::pages) async fn read(
        api: &dyn Api,
        shell: &Shell,
        proposal: &Proposal,
    ) -> Result<Option<Self>, ApiError> {
        let Some(id) = proposal.state.meeting() else {
            return Ok(None);
        };
        let (meeting, id) = (read(api, meetings::READ.of(id)).await?, *proposal.proposal_id);
        let (agenda, rights) = (Agenda(&meeting), ReaderRights::of(shell, &meeting));
        let (item, goes_on) = (agenda.item(id), agenda.goes_on());
        let own = own_attendance(api, shell, &meeting).await?;
        let mut call = CallToVote::new(&meeting, rights, own.as_ref());
        call.0.take_if(|(open, _)| *open == id);
        Ok(Some(Self {
            is_absent: own.is_none_or(|own| !own.is_present && !own.is_at_limit),
            presides: rights.presides && goes_on,
            is_withdrawable: !goes_on || item.is_some_and(|it| !it.is_named && it.amendment.or(it.narrows).is_none()),
            changes: changes_of(api, proposal).await?,
            remarks: record_of(api, &meeting, proposal).await?,
            can_amend: rights.takes_part && proposal.options().is_empty() && item.is_some_and(|it| it.can_change),
            can_put_again: rights.presides
                && item.is_some_and(|it| {
                    it.next_step == Some(ItemStep::PutAgain.into()) || (it.can_change && !proposal.options().is_empty())
                }),
            call,
            goes_on,
            id,
            meeting,
        }))
    }

    /// Renders the page on which the chair takes the proposal off the agenda.
    pub(in crate::pages) fn cancellation(
        &self,
        shell: Shell,
        proposal: &Proposal,
        request: &BrowserRequest<'_>,
    ) -> HtmlPage {
        let act = CancelVote { meeting: self.meeting.meeting_id, proposal: self.id, reason: None };
        let page = CheckPage {
            heading: t!("meeting-take-off-agenda"),
            title: title_of(proposal),
            times: None,
            people: Vec::new(),
            sentences: Vec::new(),
            button: SigningForm::of_act(act, address_of(&self.meeting)).button(t!("step-cancel-the-proposal")),
            back: format!("/{}", self.id),
            refusal: refusal(request),
            shell,
        };
        render(&page, &page.shell)
    }
}

pub(super) fn mark_of(meeting: &MeetingAnswer, item: &ItemAnswer) -> StateMark {
    match item.replaced_by {
        None if is_unopened(item) && !Agenda(meeting).goes_on() => StateMark::bad(t!("meeting-not-voted-on")),
        Some(_) => StateMark::bad(t!("meeting-mark-replaced")),
        None if meeting.drawn(*item.proposal_id).is_some() => StateMark::by_lot(),
        None if is_approved(&item.status) => StateMark::good(t!("meeting-decided")),
        None => StateMark::of(&item.status),
    }
}
