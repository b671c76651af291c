//! The page of a meeting, on which members sign in and follow the votes, and the chair opens and closes them.

use aegis_answers::meetings::{
    self, AttendeeAnswer, CurrentVote, ItemAnswer, MeetingAnswer, MeetingQuorum, MeetingStatus, VOTES_LINE,
};
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::ElectionOutcome;
use aegis_explain::meeting::{meeting_rules, title_of};
use aegis_explain::time::duration;
use aegis_language::{Text, t};
use aegis_ledger::acts::{AcceptProxy, Attend, CallLast, CancelVote, EndMeeting, GiveNotice, OpenVote, RecordLot};
use aegis_ledger::{Act, AgentId, Role, SECRET_BALLOTS_MIN, Status};
use askama::Template;

use super::agenda::{Agenda, NextStep, is_unopened};
use super::form::{SigningButton, SigningForm, render};
use super::note::{CallToVote, item_title, lack_of_notice, lot_text, mark_of};
use super::room::{LiveCount, last_vote, running_vote};
use super::{ReaderRights, address_of, own_attendance};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::outcome::ProposalRow;
use crate::pages::signed_form::refusal;
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::shell::Shell;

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
    /// The votes in which a tie has left a seat empty.
    tied: Vec<Proposal>,
    /// Only the chair sees the quorum and the attendees.
    quorum: Option<MeetingQuorum>,
    attendees: Vec<AttendeeAnswer>,
    call: CallToVote,
    /// The result of the last vote, once it has one.
    result: Vec<ProposalRow>,
    count: LiveCount,
    refusal: Option<Text>,
}

impl MeetingPage {
    fn is(&self, status: MeetingStatus) -> bool {
        self.meeting.status == status
    }

    fn is_in_room(&self) -> bool {
        self.is(MeetingStatus::Gathering) || self.is(MeetingStatus::Running)
    }

    fn is_to_come(&self) -> bool {
        Agenda(&self.meeting).goes_on()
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
        self.form(Attend { meeting: self.meeting.meeting_id, leave })
    }

    fn answer_proxy(&self, giver: &AgentId, decline: bool) -> SigningForm {
        self.form(AcceptProxy { meeting: self.meeting.meeting_id, giver: giver.clone(), decline })
    }

    fn notice(&self) -> SigningForm {
        self.form(GiveNotice { meeting: self.meeting.meeting_id, proposals: Vec::new(), agenda: None })
    }

    fn end(&self) -> SigningForm {
        self.form(EndMeeting { meeting: self.meeting.meeting_id })
    }

    fn last_call(&self, vote: &CurrentVote) -> SigningButton {
        let call = CallLast { meeting: self.meeting.meeting_id, proposal: *vote.proposal_id, round: vote.round };
        self.form(call).button(t!("meeting-last-call-end", seconds = self.meeting.rules.last_call_s))
    }

    fn cancel(&self, proposal: aegis_ledger::ProposalNo) -> SigningForm {
        self.form(CancelVote { meeting: self.meeting.meeting_id, proposal, reason: None })
    }

    /// Returns the numbered items, without cancelled versions that were put again.
    fn groups(&self) -> Vec<Vec<&ItemAnswer>> {
        let agenda = Agenda(&self.meeting);
        let mut groups = agenda.groups();
        for group in &mut groups {
            group.retain(|it| it.status != Status::Cancelled || agenda.newest(it).proposal_id == it.proposal_id);
        }
        groups
    }

    /// Returns the step that the reader can take.
    fn next_step(&self, item: &ItemAnswer) -> Option<NextStep> {
        let step = Agenda(&self.meeting).next_step(item, self.quorum);
        step.filter(|step| self.has_floor() || (self.rights.takes_part && matches!(step, NextStep::MoveTo(_))))
    }

    fn too_few_for_secrecy(&self, item: &ItemAnswer) -> Option<Text> {
        let present = self.quorum?.present;
        (item.is_secret && present < SECRET_BALLOTS_MIN)
            .then(|| t!("meeting-too-few-for-secrecy", needed = SECRET_BALLOTS_MIN, present))
    }

    /// Names the items that the end of the meeting would leave without a vote.
    fn unvoted(&self) -> Option<Text> {
        let titles = Vec::from_iter(self.meeting.items.iter().filter(|it| is_unopened(it)).map(item_title));
        (!titles.is_empty()).then(|| t!("meeting-left-without-vote", items = Text::list(titles)))
    }

    fn has_holder(&self) -> bool {
        self.own.as_ref().is_some_and(|own| own.holder.is_some())
    }

    fn is_at_limit(&self) -> bool {
        self.own.as_ref().is_some_and(|own| own.is_at_limit)
    }

    fn open(&self, item: &ItemAnswer) -> SigningButton {
        let open = OpenVote { meeting: self.meeting.meeting_id, proposal: *item.proposal_id };
        self.form(open).button(t!("meeting-open-vote"))
    }

    /// Warns if a vote would block the meeting for longer than its last call.
    fn delay(&self, item: &ItemAnswer) -> Option<Text> {
        (item.shortest_s > self.meeting.rules.last_call_s.into())
            .then(|| t!("meeting-vote-blocks-room", duration = duration(item.shortest_s)))
    }

    fn tie_of(&self, item: &ItemAnswer) -> Option<&Proposal> {
        self.tied.iter().find(|it| it.proposal_id == item.proposal_id)
    }

    /// Returns the words for a lot, and the button with which the reader can confirm it.
    fn recorded_lot(&self, item: &ItemAnswer) -> Option<(Text, Option<SigningButton>)> {
        let (lot, vote) = item.lot.as_ref().zip(self.tie_of(item))?;
        let may_confirm = lot.witness.is_none()
            && self.is(MeetingStatus::Running)
            && self.is_present()
            && self.shell.reader.as_deref() != Some(lot.chair.as_str());
        let same =
            RecordLot { meeting: self.meeting.meeting_id, proposal: *vote.proposal_id, winners: lot.winners.clone() };
        Some((
            lot_text(lot, vote, &self.names),
            may_confirm.then(|| self.form(same).button(t!("meeting-i-saw-lot-drawn"))),
        ))
    }

    fn can_accept_proxy(&self, own: &AttendeeAnswer) -> bool {
        own.holder.is_none() && own.holds.len() < self.meeting.rules.proxies as usize
    }

    fn holds_proxy(&self) -> bool {
        self.own.as_ref().is_some_and(|own| !own.holds.is_empty())
    }

    fn is_abandoned(&self) -> bool {
        self.is_to_come() && !self.meeting.deputy.iter().chain([&self.meeting.chair]).any(|id| self.names.may_vote(id))
    }

    fn can_end(&self) -> bool {
        let stands_in = self.is_abandoned() && self.rights.takes_part && self.shell.has_role(Role::Owner);
        (self.rights.presides || stands_in) && self.is_to_come() && self.running().is_none()
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let (own, vote) = (own_attendance(api, &shell, &meeting).await?, last_vote(api, &meeting).await?);
    let rights = ReaderRights::of(&shell, &meeting);
    let (mut quorum, mut attendees) = (None, Vec::new());
    if rights.presides && matches!(meeting.status.known(), Some(MeetingStatus::Gathering | MeetingStatus::Running)) {
        let list = read(api, meetings::ATTENDANCE.of(meeting.meeting_id)).await?;
        (quorum, attendees) = (list.quorum, list.attendees);
    }
    let mut people = vec![&meeting.chair, &meeting.secretary];
    people.extend(meeting.deputy.iter().chain(attendees.iter().map(|it| &it.agent_id)));
    people.extend(own.iter().flat_map(|own| own.holder.iter().chain(&own.holds).chain(&own.offers)));
    people.extend(meeting.items.iter().filter_map(|item| item.lot.as_ref()?.witness.as_ref()));
    let names = Names::read(api, people).await?;
    attendees.sort_by_cached_key(|it| names.of(&it.agent_id).label().to_lowercase());
    let decided = vote.clone().filter(|_| running_vote(&meeting).is_none() && meeting.status == MeetingStatus::Running);
    let mut tied = Vec::new();
    for item in meeting.items.iter().filter(|it| it.has_tie) {
        tied.push(read(api, proposals::READ.of(item.proposal_id)).await?);
    }
    tied.retain(|vote| ElectionOutcome::of(vote).is_some_and(|it| it.is_undecided()));
    let count = LiveCount::of(&meeting);
    let page = MeetingPage {
        result: ProposalRow::read_all(api, &shell, Vec::from_iter(decided)).await?,
        call: CallToVote::new(&meeting, rights, own.as_ref()),
        refusal: refusal(request),
        rights,
        tied,
        quorum,
        attendees,
        count,
        names,
        own,
        vote,
        meeting,
        shell,
    };
    Ok(render(&page, &page.shell))
}
