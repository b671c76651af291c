//! The page on which the chair records a lot. It shows the winners before they are signed, since a lot is final.

use aegis_answers::meetings::MeetingAnswer;
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::{ElectionOutcome, OptionLabels};
use aegis_language::{Text, t};
use aegis_ledger::acts::RecordLot;
use askama::Template;

use super::address_of;
use super::form::{SigningButton, SigningForm, render};
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::pages::signed_form::{fields, refusal};
use crate::request::BrowserRequest;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "meeting-lot.html")]
struct LotPage {
    shell: Shell,
    vote: Proposal,
    labels: OptionLabels,
    seats: usize,
    /// The names of the winners and the button that signs them, once the chair has chosen enough.
    chosen: Option<(Text, SigningButton)>,
    back: String,
    refusal: Option<Text>,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let id = request.parameter("of").ok_or_else(ApiError::hidden)?;
    let vote = read(api, proposals::READ.of(&id)).await?;
    let seats = ElectionOutcome::of(&vote).ok_or_else(ApiError::hidden)?.tied_seats();
    let (labels, winners, back) = (OptionLabels::of(&vote), fields(request.query, "winners"), address_of(&meeting));
    let chosen = (winners.len() == seats).then(|| {
        let names = Text::series(labels.names(&winners));
        let lot = RecordLot { meeting: meeting.meeting_id, proposal: *vote.proposal_id, winners };
        (names, SigningForm::of_act(lot, back.clone()).button(t!("meeting-record-lot")))
    });
    let page = LotPage { shell, vote, labels, seats, chosen, back, refusal: refusal(request) };
    Ok(render(&page, &page.shell))
}
