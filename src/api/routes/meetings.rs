//! Meetings and their attendance. Their acts have generated routes.

use std::sync::Arc;

use aegis_answers::meetings::{
    self, AttendanceList, AttendeeAnswer, CurrentVote, ItemAnswer, LotAnswer, MeetingAnswer, MeetingList,
    MeetingQuorum, MeetingStatus, MeetingSummary, MinutesState, NoticeAnswer, RulesAnswer, VOTES_LINE,
};
use aegis_answers::{Text, Time, schema};
use aegis_crypto::Digest;
use aegis_ledger::meetings::{AgendaItem, Attendee, Attendees, Meeting, MeetingRecord, Notice, Roll};
use aegis_ledger::query::{self, ProposalView};
use aegis_ledger::{AgentId, Archive, ArchiveError, LedgerTime, Ordinal, ProposalNo, Status};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::encode;
use crate::server::reply::HandlerResult;
use crate::service::clock;

fn unknown() -> Problem {
    Problem::not_found("there is no such meeting")
}

/// Returns the id of the meeting in the path.
pub(super) fn id_of(call: &Call) -> Result<Digest, Problem> {
    call.param().parse().map_err(|_| unknown())
}

pub(super) fn find(archive: &dyn Archive, id: Digest) -> Result<MeetingRecord, Problem> {
    query::meeting(archive, id)?.ok_or_else(unknown)
}

pub(super) fn proposal(archive: &dyn Archive, no: ProposalNo) -> Result<ProposalView, ArchiveError> {
    let reason = || format!("a meeting names {no}, which is missing");
    query::proposal(archive, no)?.ok_or_else(|| ArchiveError { reason: reason() })
}

/// List meetings
///
/// The meetings of your own space, or of the space in `space`, and its rules for meetings.
#[utoipa::path(
    get,
    path = meetings::LIST.template(),
    operation_id = "list_meetings",
    tag = "governance",
    params(
        ("q" = Option<String>, Query, description = "Leaves out the meetings of the page whose titles lack these words, so a page before the last can be empty", example = "annual"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of meetings", body = MeetingList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let pattern = parameters.take("q").map(|words| super::search::pattern_of(&words)).transpose()?;
    let page = parameters.page::<Digest>()?;
    let view = call.read(parameters.finish()?).await?;
    let read_access = call.read_access();
    let space = read_access.only.unwrap_or(read_access.own);
    call.answer_from(view, move |archive| {
        let after = page.after.map(|id| find(archive, id)).transpose()?.map(|it| it.meeting);
        let after = after.filter(|meeting| meeting.basis.space == space);
        let mut found = query::meetings(archive, space.as_ref(), after.as_ref(), page.limit + 1)?;
        let has_more = found.len() > page.limit;
        found.truncate(page.limit);
        let rules = query::meeting_rules(archive, space.as_ref())?;
        let matching =
            found.iter().filter(|it| pattern.iter().all(|words| words.find(&it.meeting.plan.title).is_some()));
        Ok(MeetingList {
            rules: rules.map(|it| RulesAnswer::new(it.rules, it.proposal)),
            next_cursor: found.last().filter(|_| has_more).map(|last| encode(&last.meeting.id)),
            meetings: matching.map(|it| summary(archive, &it.meeting)).collect::<Result<_, _>>()?,
        })
    })
    .await
}

fn summary(archive: &dyn Archive, meeting: &Meeting) -> Result<MeetingSummary, ArchiveError> {
    let (plan, space) = (&meeting.plan, &meeting.basis.space);
    let now = clock(archive)?;
    let is_void = query::meeting_rules(archive, space.as_ref())?.is_some_and(|rules| rules.voids(meeting));
    let status = match (meeting.is_over(now), meeting.notice.is_some()) {
        _ if is_void || meeting.ended_at.is_some_and(|at| at < plan.starts_at) => MeetingStatus::CalledOff,
        (true, false) => MeetingStatus::CalledOff,
        (true, true) => MeetingStatus::Over,
        (false, false) => MeetingStatus::Planned,
        (false, true) if now >= plan.starts_at => MeetingStatus::Running,
        (false, true) if now >= meeting.doors_open() => MeetingStatus::Gathering,
        (false, true) => MeetingStatus::Called,
    };
    Ok(MeetingSummary {
        meeting_id: meeting.id,
        space: space.clone(),
        status: status.into(),
        title: plan.title.clone(),
        place: plan.place.clone(),
        starts_at: Time(plan.starts_at),
        ends_at: Time(plan.ends_at),
    })
}

/// Read a meeting
///
/// Its notice, its proposals, and the vote that it has opened last.
#[utoipa::path(
    get,
    path = meetings::READ.template(),
    operation_id = "read_meeting",
    tag = "governance",
    params(("id" = String, Path, description = "The meeting's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The meeting", body = MeetingAnswer)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let (id, consistency) = (id_of(call)?, call.query()?.finish()?);
    let backend = Arc::clone(call.backend());
    call.answer(consistency, move |archive| {
        let certified_from = query::first_to_certify(archive, backend.genesis())?;
        let record = find(archive, id)?;
        let meeting = &record.meeting;
        let now = clock(archive)?;
        let items = record.items.iter().map(|it| item(archive, &record, it, certified_from, now));
        let mut items = items.collect::<Result<Vec<_>, _>>()?;
        let named = meeting.notice.iter().flat_map(|notice| &notice.proposals);
        items.sort_by_cached_key(|item| named.clone().position(|digest| *digest == item.digest).unwrap_or(usize::MAX));
        let vote = meeting.vote.map(|vote| proposal(archive, vote.proposal)).transpose()?;
        Ok(MeetingAnswer {
            summary: summary(archive, meeting)?,
            chair: meeting.plan.chair.clone(),
            deputy: meeting.plan.deputy.clone(),
            secretary: meeting.plan.secretary.clone(),
            rules: RulesAnswer::new(meeting.basis.rules, meeting.basis.adopted_by),
            notice: meeting.notice.as_ref().map(notice),
            items,
            unnoticed_vote_max_s: meeting.notice.as_ref().map(|_| meeting.time_left_s(now)),
            present: meeting.present,
            vote: vote.map(|view| current_vote(&view, &record, certified_from.is_some() && meeting.is_signed, now)),
            ended_at: meeting.ended_at.map(Time),
            minutes: meeting.minutes.as_ref().map(|it| MinutesState { digest: it.digest, signers: it.signers.clone() }),
        })
    })
    .await
}

fn notice(notice: &Notice) -> NoticeAnswer {
    let lines = notice.agenda.iter().flat_map(|text| text.lines()).map(str::trim);
    let mut agenda = Vec::from_iter(lines.filter(|line| !line.is_empty()).map(str::to_owned));
    let votes_at = agenda.iter().position(|line| line == VOTES_LINE);
    agenda.retain(|line| line != VOTES_LINE);
    NoticeAnswer {
        at: Time(notice.at),
        by: notice.by.clone(),
        after_votes: votes_at.map_or(0, |at| agenda.len() - at),
        agenda,
    }
}

fn current_vote(view: &ProposalView, held: &MeetingRecord, needs_certificate: bool, now: LedgerTime) -> CurrentVote {
    let record = &view.record;
    let ends = record.frozen.as_ref().map(|frozen| frozen.ends());
    let meeting = &held.meeting;
    let shortest_s = meeting.shortest_vote_s(&view.policy, held.is_noticed(record.no));
    let earliest_end = meeting.vote.map(|vote| vote.opened_at.plus_s(shortest_s));
    CurrentVote {
        earliest_end: earliest_end.filter(|end| *end > now.plus_s(meeting.basis.rules.last_call_s.into())).map(Time),
        proposal_id: Text(record.no),
        round: record.round,
        is_open: record.status == Status::Voting && ends > Some(now),
        is_decided: record.status != Status::Voting && (record.is_certified() || !needs_certificate),
        voted: view.tally.cast,
        awaited: held.awaited,
        last_call_ends: record.meeting().and_then(|(_, terms)| terms.last_call).map(|call| Time(call.ends)),
    }
}

fn item(
    archive: &dyn Archive,
    record: &MeetingRecord,
    item: &AgendaItem,
    certified_from: Option<Ordinal>,
    now: LedgerTime,
) -> Result<ItemAnswer, ArchiveError> {
    let (no, links) = (item.proposal, item.links);
    let view = proposal(archive, no)?;
    let shortest_s = record.meeting.shortest_vote_s(&view.policy, record.is_noticed(no));
    let first = record.versions(no).next().map(|it| it.proposal);
    let has_ballots = view.tally.cast > 0;
    let lot = record.meeting.lots.get(&no).cloned();
    let steps = query::item_steps(archive, record, &view, certified_from, now)?;
    Ok(ItemAnswer {
        next_step: steps.next.and_then(Result::ok).map(Into::into),
        obstacle: steps.next.and_then(Result::err).map(Into::into),
        can_change: steps.can_change,
        takes_candidates: steps.takes_candidates,
        passed_amendment: steps.passed_amendment.map(Text),
        proposal_id: Text(no),
        digest: item.digest,
        title: view.record.title,
        status: view.record.status.into(),
        first_version: first.filter(|first| *first != no).map(Text),
        is_named: record.meeting.has_named(item.digest),
        shortest_s,
        is_too_late: now.plus_s(shortest_s) > record.meeting.plan.ends_at,
        is_secret: view.is_secret,
        has_ballots,
        is_stopped: item.cancelled_by.is_some() && has_ballots && !view.is_hidden && !view.is_secret,
        needs_run_off: !view.run_off.is_empty(),
        has_tie: !view.winners.tied.is_empty(),
        is_noticed: record.is_noticed(no),
        amends: links.amends.map(Text),
        amendment: links.amendment.map(Text),
        narrows: links.narrows.map(Text),
        replaced_by: item.replaced_by.map(Text),
        lot: lot.map(|lot| LotAnswer { winners: lot.winners, chair: lot.chair, witness: lot.witness }),
    })
}

/// Read the attendance
///
/// The members who have come to a meeting, with their times and proxies.
#[utoipa::path(
    get,
    path = meetings::ATTENDANCE.template(),
    operation_id = "read_attendance",
    tag = "governance",
    params(
        ("id" = String, Path, description = "The meeting's id"),
        ("agent" = inline(Option<schema::AgentId>), Query, description = "Only this member"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The attendance", body = AttendanceList)),
)]
pub(crate) async fn attendance(call: &Call) -> HandlerResult {
    let (id, mut parameters) = (id_of(call)?, call.query()?);
    let agent = parameters.take_parsed("agent", "an agent id", |id| id.parse::<AgentId>().ok())?;
    let has_committee = call.service().has_committee().await?;
    call.answer(parameters.finish()?, move |archive| {
        let (meeting, is_complete) = (find(archive, id)?.meeting, agent.is_none());
        let found = match agent {
            Some(id) => query::attendee(archive, &meeting, &id)?.map(|it| (id, it)).into_iter().collect(),
            None => query::attendance(archive, &meeting)?,
        };
        let vote = meeting.vote.map(|vote| proposal(archive, vote.proposal)).transpose()?;
        let quorum = is_complete.then(|| quorum(archive, &meeting, &found, has_committee)).transpose()?;
        let attendees = found.into_iter().map(|(id, attendee)| {
            let has_voted = vote.as_ref().map(|vote| query::has_voted(archive, &id, &vote.record));
            Ok(attendee_answer(id, attendee, has_voted.transpose()? == Some(true)))
        });
        Ok(AttendanceList { quorum, attendees: attendees.collect::<Result<_, ArchiveError>>()? })
    })
    .await
}

fn quorum(
    archive: &dyn Archive,
    meeting: &Meeting,
    attendees: &Attendees,
    has_committee: bool,
) -> Result<MeetingQuorum, ArchiveError> {
    let space = meeting.basis.space.as_ref();
    let voters = query::voting_members(archive, space, has_committee)?;
    let [roll, in_secret] = [false, true].map(|is_secret| Roll::call(attendees, is_secret, |id| voters.contains(id)));
    let is_met = |roll: &Roll<'_>| roll.check_quorum(&meeting.basis.rules, voters.len() as u64).is_ok();
    Ok(MeetingQuorum {
        is_met: is_met(&roll),
        is_met_in_secret: is_met(&in_secret),
        members: voters.len() as u64,
        present: roll.present.len() as u64,
        represented: roll.represented.len() as u64,
        needed: meeting.basis.rules.quorum_of(voters.len() as u64),
        not_joined: query::invited_voters(archive, space)?.len() as u64,
    })
}

fn attendee_answer(agent_id: AgentId, attendee: Attendee, has_voted: bool) -> AttendeeAnswer {
    let givers =
        |accepted| attendee.givers.iter().filter(|(_, it)| **it == accepted).map(|(id, _)| id.clone()).collect();
    AttendeeAnswer {
        agent_id,
        is_present: attendee.is_present(),
        times: attendee.times.iter().copied().map(Time).collect(),
        is_accepted: attendee.is_accepted,
        holds: givers(true),
        offers: givers(false),
        has_voted,
        is_at_limit: !attendee.has_changes_left(),
        holder: attendee.holder,
    }
}
