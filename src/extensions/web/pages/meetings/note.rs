//! Says on the page of a proposal what it has to do with a meeting.

use aegis_answers::meetings::{self, ItemAnswer, LotAnswer, MeetingAnswer, MeetingStatus};
use aegis_answers::proposals::Proposal;
use aegis_explain::OptionLabels;
use aegis_explain::meeting::attendance;
use aegis_language::{Text, t};
use aegis_ledger::{NONE_OPTION, ProposalNo, Status};
use askama::Template;
use askama::filters::HtmlSafe;

use super::{ReaderRights, own_attendance};
use crate::api::{Api, ApiError, read};
use crate::pages::outcome::{StateMark, is_approved};
use crate::people::Names;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "meeting-note.html")]
pub(in crate::pages) struct MeetingNote {
    pub(in crate::pages) meeting: MeetingAnswer,
    /// Whether the reader has not signed in, and does so with a ballot.
    pub(in crate::pages) is_absent: bool,
    id: ProposalNo,
    remarks: Vec<Text>,
    can_amend: bool,
    /// The ids and names of the candidates whom the reader can take off the ballot.
    candidates: Vec<(String, String)>,
}

impl HtmlSafe for MeetingNote {}

/// Returns sentences about the place of a proposal in its meeting.
pub(super) fn remarks_of(meeting: &MeetingAnswer, item: &ItemAnswer) -> Vec<Text> {
    let derives = match (item.amends, item.amendment, item.narrows) {
        (Some(motion), Some(amendment), _) => Some(t!("meeting-amended", motion, amendment)),
        (Some(motion), None, _) => Some(t!("meeting-amendment-decides-only-wording", motion)),
        (None, _, Some(election)) => Some(t!("meeting-follows-candidates-who-left", election)),
        (None, _, None) => None,
    };
    let replaced = item.replaced_by.map(|copy| t!("meeting-replaced", copy));
    let unnoticed =
        (meeting.notice.is_some() && !item.is_noticed).then(|| t!("meeting-not-notice-meeting"));
    [derives, replaced, unnoticed]
        .into_iter()
        .flatten()
        .collect()
}

pub(super) fn lot_text(lot: &LotAnswer, vote: &Proposal, names: &Names) -> Text {
    let (winners, chair) = (
        Text::series(OptionLabels::of(vote).names(&lot.winners)),
        names.of(&lot.chair).label(),
    );
    match &lot.witness {
        Some(witness) => t!(
            "meeting-lot-recorded",
            witness = names.of(witness).label(),
            winners,
            chair
        ),
        None => t!("meeting-recorded-lot-counts", chair, winners),
    }
}

/// Returns everything that the minutes say about a vote, apart from its count.
pub(super) async fn record_of(
    api: &dyn Api,
    meeting: &MeetingAnswer,
    proposal: &Proposal,
) -> Result<Vec<Text>, ApiError> {
    let Some(item) = meeting
        .items
        .iter()
        .find(|item| item.proposal_id == proposal.proposal_id)
    else {
        return Ok(Vec::new());
    };
    let mut remarks = remarks_of(meeting, item);
    remarks.extend(
        proposal
            .state
            .in_meeting
            .as_ref()
            .filter(|_| proposal.state.outcome.is_some())
            .map(attendance),
    );
    if let Some(lot) = &item.lot {
        let names =
            Names::read(api, Vec::from_iter(lot.witness.iter().chain([&lot.chair]))).await?;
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
        let meeting = read(api, meetings::READ.of(id)).await?;
        let rights = ReaderRights::of(shell, &meeting);
        let goes_on = !matches!(
            meeting.status.known(),
            Some(MeetingStatus::Over | MeetingStatus::CalledOff)
        );
        let item = meeting
            .items
            .iter()
            .find(|item| item.proposal_id == proposal.proposal_id)
            .filter(|_| goes_on);
        let is_unopened = matches!(
            proposal.status.known(),
            Some(Status::Draft | Status::Review)
        );
        let is_motion = item.is_some_and(|item| item.amends.is_none() || item.amendment.is_some());
        let can_narrow = item.is_some_and(|item| item.replaced_by.is_none())
            && (is_unopened || proposal.status == Status::Cancelled);
        let labels = OptionLabels::of(proposal);
        let mut candidates: Vec<_> = labels
            .ids()
            .filter(|id| *id != NONE_OPTION)
            .map(|id| (id.to_owned(), labels.name(id)))
            .collect();
        if !rights.presides || !can_narrow || candidates.len() < 2 {
            candidates.clear();
        }
        let own = match proposal.takes_ballots() {
            true => own_attendance(api, shell, &meeting).await?,
            false => None,
        };
        Ok(Some(Self {
            is_absent: own.is_none_or(|own| !own.is_present),
            id: *proposal.proposal_id,
            remarks: record_of(api, &meeting, proposal).await?,
            can_amend: rights.takes_part
                && is_unopened
                && is_motion
                && proposal.options().is_empty(),
            candidates,
            meeting,
        }))
    }
}

pub(super) fn mark_of(item: &ItemAnswer) -> StateMark {
    match item.replaced_by {
        Some(_) => StateMark::bad(t!("meeting-mark-replaced")),
        None if item.lot.as_ref().is_some_and(|lot| lot.witness.is_some()) => {
            StateMark::good(t!("meeting-decided-lot"))
        }
        None if is_approved(&item.status) => StateMark::good(t!("meeting-decided")),
        None => StateMark::of(&item.status),
    }
}
