//! The minutes of a meeting, as they are written, signed and printed.

use aegis_answers::meetings::{self, AttendeeAnswer, ElectorChange, MeetingAnswer, MeetingStatus, MinutesAnswer};
use aegis_answers::proposals;
use aegis_crypto::Digest;
use aegis_explain::meeting::meeting_rules;
use aegis_language::{Text, ToText, t};
use aegis_ledger::acts::{DraftMinutes, ReviseMinutes, SignMinutes};
use aegis_ledger::meetings::{NAME_SUBJECT, NOTES_SUBJECT};
use aegis_ledger::{Act, AgentId, LedgerTime, without_salt};
use askama::Template;

use super::ReaderRights;
use super::agenda::{Agenda, is_unopened};
use super::form::{SigningButton, SigningForm, render};
use super::note::{item_title, mark_of, record_of};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::count::CountView;
use crate::pages::markdown::Description;
use crate::pages::outcome::{ProposalRow, minuted_result};
use crate::pages::signed_form::refusal;
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "meeting-minutes.html")]
struct MinutesPage {
    shell: Shell,
    meeting: MeetingAnswer,
    minutes: MinutesAnswer,
    attendees: Vec<AttendeeAnswer>,
    names: Names,
    /// The number of ballots and of electors in the vote on the rules.
    adoption: (u64, u64),
    votes: Vec<MinutedVote>,
    /// `None` unless the reader can write a draft.
    draft: Option<SigningForm>,
    salt: Digest,
    sign: Option<SigningButton>,
    refusal: Option<Text>,
}

struct MinutedVote {
    row: Vec<ProposalRow>,
    closed_at: Option<LedgerTime>,
    text: Description,
    /// The reason for the outcome, and the count.
    count: Option<(Text, CountView)>,
    remarks: Vec<Text>,
}

impl MinutesPage {
    fn text(&self, subject: &str) -> Option<&str> {
        let found = self.minutes.texts.iter().find(|text| text.subject == subject);
        found.map(|text| without_salt(&text.text))
    }

    fn notes(&self) -> Option<&str> {
        self.text(NOTES_SUBJECT)
    }

    /// Returns a member's name, and says so if the signed one was another.
    fn name(&self, id: &AgentId) -> Text {
        let is_signed = self.minutes.texts.iter().any(|text| text.member == *id && text.subject == NAME_SUBJECT);
        if is_signed || self.meeting.minutes.is_none() {
            self.names.of(id).label().to_text()
        } else {
            t!("meeting-name-changed-erased", name = self.names.of(id).label())
        }
    }

    /// Lists the items that the notice has named.
    fn noticed(&self) -> Vec<Text> {
        let (before, after) = self.meeting.agenda_texts();
        let groups = Agenda(&self.meeting).groups().into_iter();
        let named = groups.filter_map(|group| group.into_iter().find(|it| it.is_named));
        let votes = named.map(|it| t!("letter-vote-title", title = item_title(it)));
        before.iter().map(Text::verbatim).chain(votes).chain(after.iter().map(Text::verbatim)).collect()
    }

    fn proxies_of(&self, giver: &AgentId) -> Vec<Text> {
        let given = self.minutes.proxies.iter().filter(|it| it.giver == *giver);
        let sentences = given.flat_map(|proxy| {
            [
                Some(t!("meeting-gave-proxy", holder = self.name(&proxy.holder))),
                Some(t!("meeting-proxy-accepted", time = Moment::from(proxy.accepted_at))),
                proxy.ended_at.map(|at| t!("meeting-proxy-ended", time = Moment::from(at))),
            ]
        });
        sentences.flatten().collect()
    }

    fn change(&self, change: &ElectorChange) -> Text {
        let (name, vote) = (self.names.of(&change.agent_id).label(), change.proposal_id.to_string());
        match (change.before, change.after) {
            (Some(before), Some(after)) => {
                t!("meeting-from-weight-instead", vote, name, after, before)
            }
            (_, Some(weight)) => {
                t!("meeting-from-could-vote-weight", vote, name, weight)
            }
            (_, None) => t!("meeting-from-could-not-vote", vote, name),
        }
    }
}

async fn minuted(
    api: &dyn Api,
    shell: &Shell,
    meeting: &MeetingAnswer,
    (minutes, names): (&MinutesAnswer, &Names),
    id: &str,
) -> Result<MinutedVote, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    let count = minuted_result(api, &proposal).await?.filter(|_| !proposal.state.hidden);
    let count = count.map(|(headline, count)| (headline.into_reason(), count));
    let mut remarks = record_of(api, meeting, &proposal).await?;
    let reason = minutes.texts.iter().find(|text| text.subject == id);
    remarks.extend(reason.map(|reason| {
        t!("meeting-cancelled", officer = names.of(&reason.member).label(), reason = without_salt(&reason.text))
    }));
    remarks.extend(
        (proposal.state.certified && !proposal.state.hidden).then(|| t!("meeting-committee-certified-outcome", id)),
    );
    let (closed_at, text) = (proposal.state.closed_at.map(|time| time.0), Description::of(&proposal));
    let unopened = Agenda(meeting).item(*proposal.proposal_id).filter(|it| is_unopened(it));
    let mut row = ProposalRow::read_all(api, shell, vec![proposal]).await?;
    if let Some((row, item)) = row.first_mut().zip(unopened) {
        row.mark = mark_of(meeting, item);
    }
    Ok(MinutedVote { row, closed_at, text, count, remarks })
}

/// Returns the address at which a page's reader gets the minutes as one file.
fn file_of(meeting: &MeetingAnswer) -> String {
    format!("/read{}", meetings::BUNDLE.of(meeting.meeting_id).as_str())
}

fn random_salt() -> Result<Digest, ApiError> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).map_err(|error| ApiError::unreadable("random numbers", &error))?;
    Ok(Digest::from_bytes(bytes))
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let id = meeting.meeting_id;
    let minutes = read(api, meetings::MINUTES.of(id)).await?;
    let mut attendees = read(api, meetings::ATTENDANCE.of(id)).await?.attendees;
    let mut people = vec![&meeting.chair, &meeting.secretary];
    people.extend(meeting.deputy.iter().chain(meeting.notice.iter().map(|notice| &notice.by)));
    people.extend(
        attendees
            .iter()
            .map(|it| &it.agent_id)
            .chain(minutes.proxies.iter().map(|it| &it.holder))
            .chain(minutes.changes.iter().map(|it| &it.agent_id)),
    );
    let names = Names::read(api, people).await?;
    attendees.sort_by_cached_key(|it| names.of(&it.agent_id).label().to_lowercase());
    let adoption = read(api, proposals::READ.of(meeting.rules.adopted_by)).await?.state;
    let mut votes = Vec::new();
    for item in &meeting.items {
        votes.push(minuted(api, &shell, &meeting, (&minutes, &names), &item.proposal_id.to_string()).await?);
    }
    votes.sort_by_key(|vote| (vote.closed_at.is_none(), vote.closed_at));
    let here = || format!("/meetings/{}/minutes", meeting.meeting_id);
    let signers = meeting.minutes.as_ref().map_or(&[][..], |draft| &draft.signers);
    let is_open =
        ReaderRights::of(&shell, &meeting).keeps_minutes && meeting.status == MeetingStatus::Over && signers.len() < 2;
    let has_signed = signers.iter().any(|signer| shell.reader.as_deref() == Some(signer.as_str()));
    let unsigned = meeting.minutes.as_ref().filter(|_| is_open && !has_signed);
    let (salt, replaces) = (random_salt()?, meeting.minutes.as_ref().map(|it| it.digest));
    let draft: Act = if shell.level.protects_meetings() {
        ReviseMinutes { meeting: id, salt, replaces, signed: !signers.is_empty(), notes: None }.into()
    } else {
        DraftMinutes { meeting: id, salt, notes: None }.into()
    };
    let page = MinutesPage {
        adoption: (adoption.votes.total, adoption.electorate_size.unwrap_or(0)),
        draft: is_open.then(|| SigningForm::of_act(draft, here()).requiring("salt").saving("save-minutes")),
        salt,
        sign: unsigned.map(|it| {
            SigningForm::of_act(SignMinutes { meeting: id, digest: it.digest }, here())
                .saving("sign-minutes")
                .button(t!("meeting-sign-minutes"))
        }),
        refusal: refusal(request),
        votes,
        names,
        attendees,
        minutes,
        meeting,
        shell,
    };
    Ok(render(&page, &page.shell))
}
