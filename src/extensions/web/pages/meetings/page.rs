//! The page of a meeting, on which members sign in and follow the votes, and the chair opens and closes them.

use aegis_answers::meetings::{
    AttendeeAnswer, CurrentVote, ItemAnswer, MeetingAnswer, MeetingStatus,
};
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::meeting::meeting_rules;
use aegis_explain::{ElectionOutcome, OptionLabels};
use aegis_language::{Text, t};
use aegis_ledger::acts::{
    AcceptProxy, Attend, CallLast, CancelVote, EndMeeting, GiveNotice, OpenVote, RecordLot,
};
use aegis_ledger::{Act, AgentId, Status};
use askama::Template;

use super::form::{SigningButton, SigningForm, render};
use super::note::{lot_text, mark_of, remarks_of};
use super::room::{LiveCount, last_vote, running_vote};
use super::{ReaderRights, address_of, own_attendance};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::live::Live;
use crate::pages::outcome::{ProposalRow, is_approved};
use crate::pages::signed_form::refusal;
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::shell::Shell;

/// The number of votes whose run-offs and lots the page offers.
const UNDECIDED_MAX: usize = 10;

/// The ids and names of options.
type Candidates = Vec<(String, String)>;

#[derive(Template)]
#[template(path = "meeting.html")]
struct MeetingPage {
    shell: Shell,
    meeting: MeetingAnswer,
    rights: ReaderRights,
    own: Option<AttendeeAnswer>,
    names: Names,
    /// The vote that was opened last.
    vote: Option<Proposal>,
    /// The last votes that have decided nothing. A run-off or a lot can follow them.
    undecided: Vec<Proposal>,
    /// The result of the last vote, once it has one.
    result: Vec<ProposalRow>,
    count: LiveCount,
    live: Live,
    refusal: Option<Text>,
}

fn is_unopened(item: &ItemAnswer) -> bool {
    matches!(item.status.known(), Some(Status::Draft | Status::Review))
}

impl MeetingPage {
    fn is(&self, status: MeetingStatus) -> bool {
        self.meeting.status == status
    }

    fn is_in_room(&self) -> bool {
        self.is(MeetingStatus::Gathering) || self.is(MeetingStatus::Running)
    }

    fn is_to_come(&self) -> bool {
        !self.is(MeetingStatus::Over) && !self.is(MeetingStatus::CalledOff)
    }

    fn is_present(&self) -> bool {
        self.own.as_ref().is_some_and(|own| own.is_present)
    }

    fn has_voted(&self) -> bool {
        self.own.as_ref().is_some_and(|own| own.has_voted)
    }

    fn running(&self) -> Option<(&CurrentVote, &Proposal)> {
        running_vote(&self.meeting).zip(self.vote.as_ref())
    }

    /// Whether the reader can begin the next piece of business.
    fn has_floor(&self) -> bool {
        self.rights.presides && self.is(MeetingStatus::Running) && self.running().is_none()
    }

    fn form(&self, act: impl Into<Act>) -> SigningForm {
        SigningForm::of_act(act, address_of(&self.meeting))
    }

    fn attend(&self, leave: bool) -> SigningForm {
        self.form(Attend {
            meeting: self.meeting.meeting_id,
            leave,
        })
    }

    fn answer_proxy(&self, giver: &AgentId, decline: bool) -> SigningForm {
        self.form(AcceptProxy {
            meeting: self.meeting.meeting_id,
            giver: giver.clone(),
            decline,
        })
    }

    fn notice(&self) -> SigningForm {
        self.form(GiveNotice {
            meeting: self.meeting.meeting_id,
            proposals: Vec::new(),
            agenda: None,
        })
    }

    fn end(&self) -> SigningForm {
        self.form(EndMeeting {
            meeting: self.meeting.meeting_id,
        })
    }

    fn last_call(&self, vote: &CurrentVote) -> SigningButton {
        let call = CallLast {
            meeting: self.meeting.meeting_id,
            proposal: *vote.proposal_id,
            round: vote.round,
        };
        self.form(call).button(t!(
            "meeting-last-call-end",
            seconds = self.meeting.rules.last_call_s
        ))
    }

    fn cancel(&self, proposal: aegis_ledger::ProposalNo) -> SigningForm {
        self.form(CancelVote {
            meeting: self.meeting.meeting_id,
            proposal,
            reason: None,
        })
    }

    /// Returns the amendment that keeps a motion from being opened.
    fn amendment_before(&self, motion: &ItemAnswer) -> Option<&ItemAnswer> {
        let amends =
            |it: &&ItemAnswer| it.amends == Some(motion.proposal_id) && it.amendment.is_none();
        let mut amendments = self.meeting.items.iter().filter(amends);
        amendments
            .clone()
            .find(|it| is_approved(&it.status))
            .or_else(|| amendments.find(|it| is_unopened(it)))
    }

    fn open(&self, item: &ItemAnswer) -> Option<SigningButton> {
        let has_motion = item.amendment.is_some()
            || self
                .meeting
                .items
                .iter()
                .all(|it| Some(it.proposal_id) != item.amends || is_unopened(it));
        let open = OpenVote {
            meeting: self.meeting.meeting_id,
            proposal: *item.proposal_id,
        };
        (has_motion && self.amendment_before(item).is_none())
            .then(|| self.form(open).button(t!("meeting-open-vote")))
    }

    fn is_last(&self, vote: &Proposal) -> bool {
        self.vote
            .as_ref()
            .is_some_and(|last| last.proposal_id == vote.proposal_id)
    }

    /// Whether a run-off or a lot still has to follow a vote.
    fn has_business(&self, vote: &Proposal) -> bool {
        self.needs_run_off(vote) || self.lot(vote).is_some() || self.recorded_lot(vote).is_some()
    }

    /// Returns the sentences below an item of the agenda.
    fn remarks(&self, item: &ItemAnswer) -> Vec<Text> {
        let vote = self
            .undecided
            .iter()
            .find(|vote| vote.proposal_id == item.proposal_id);
        let lot = item
            .lot
            .as_ref()
            .zip(vote)
            .map(|(lot, vote)| lot_text(lot, vote, &self.names));
        remarks_of(&self.meeting, item)
            .into_iter()
            .chain(lot)
            .collect()
    }

    fn needs_run_off(&self, vote: &Proposal) -> bool {
        let has_one = self
            .meeting
            .items
            .iter()
            .any(|it| it.narrows == Some(vote.proposal_id) && it.status != Status::Cancelled);
        self.has_floor() && !vote.state.run_off.is_empty() && !has_one
    }

    /// Returns the form for the lot after a vote, with the number of its winners and the tied options.
    fn lot(&self, vote: &Proposal) -> Option<(SigningForm, usize, Candidates)> {
        let outcome =
            ElectionOutcome::of(vote).filter(|it| it.is_undecided() && self.has_floor())?;
        self.meeting
            .items
            .iter()
            .find(|it| it.proposal_id == vote.proposal_id && it.lot.is_none())?;
        let lot = RecordLot {
            meeting: self.meeting.meeting_id,
            proposal: *vote.proposal_id,
            winners: Vec::new(),
        };
        let labels = OptionLabels::of(vote);
        let tied = vote
            .state
            .tied
            .iter()
            .map(|id| (id.to_string(), labels.name(id.as_str())));
        Some((self.form(lot), outcome.tied_seats(), tied.collect()))
    }

    /// Returns the words for a lot that is new or not confirmed, and the button with which the reader can confirm it.
    fn recorded_lot(&self, vote: &Proposal) -> Option<(Text, Option<SigningButton>)> {
        let lot = self
            .meeting
            .items
            .iter()
            .find(|it| it.proposal_id == vote.proposal_id)?
            .lot
            .as_ref()
            .filter(|lot| lot.witness.is_none() || self.is_last(vote))?;
        let may_confirm = lot.witness.is_none()
            && self.is(MeetingStatus::Running)
            && self.is_present()
            && self.shell.reader.as_deref() != Some(lot.chair.as_str());
        let same = RecordLot {
            meeting: self.meeting.meeting_id,
            proposal: *vote.proposal_id,
            winners: lot.winners.clone(),
        };
        Some((
            lot_text(lot, vote, &self.names),
            may_confirm.then(|| self.form(same).button(t!("meeting-i-saw-lot-drawn"))),
        ))
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let (own, vote) = (
        own_attendance(api, &shell, &meeting).await?,
        last_vote(api, &meeting).await?,
    );
    let mut people = vec![&meeting.chair, &meeting.secretary];
    people.extend(&meeting.deputy);
    people.extend(
        own.iter()
            .flat_map(|own| own.holder.iter().chain(&own.holds).chain(&own.offers)),
    );
    people.extend(
        meeting
            .items
            .iter()
            .filter_map(|item| item.lot.as_ref()?.witness.as_ref()),
    );
    let names = Names::read(api, people).await?;
    let decided = vote
        .clone()
        .filter(|_| running_vote(&meeting).is_none() && meeting.status == MeetingStatus::Running);
    let mut undecided = Vec::new();
    let items = meeting
        .items
        .iter()
        .rev()
        .filter(|it| it.status == Status::NoConsensus);
    for item in items.take(UNDECIDED_MAX) {
        undecided.push(read(api, proposals::READ.of(item.proposal_id)).await?);
    }
    let count = LiveCount::of(&meeting);
    let page = MeetingPage {
        rights: ReaderRights::of(&shell, &meeting),
        result: ProposalRow::read_all(api, Vec::from_iter(decided)).await?,
        live: count.live(&meeting).1,
        refusal: refusal(request),
        undecided,
        count,
        names,
        own,
        vote,
        meeting,
        shell,
    };
    Ok(render(&page, &page.shell))
}
