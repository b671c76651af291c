//! The first page: it lists the votes that wait for the reader, and recent decisions.

use aegis_answers::proposals;
use aegis_answers::spaces;
use aegis_answers::votes::{self, OpenVote};
use aegis_answers::{Time, results};
use aegis_explain::meeting::title_of;
use aegis_language::{Text, t};
use aegis_ledger::{Approval, Principal, ProposalNo, ProposalType, Status};
use askama::Template;
use futures::future::try_join_all;
use jiff::{SignedDuration, Timestamp};

use super::answer::own_answer;
use super::appeal::WaitingAppeals;
use super::drafts::RecentDrafts;
use super::meetings::MeetingRow;
use super::outcome::ProposalRow;
use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
use crate::moment::{Moment, time_left};

use crate::page::HtmlPage;
use crate::people::Names;
use crate::scripts::Script;
use crate::shell::Shell;

/// The most open votes on the page.
const OPEN_SHOWN: usize = 30;
/// The number of past decisions on the page.
const DECIDED: usize = 6;
/// A deadline within this time is marked.
const SOON: SignedDuration = SignedDuration::from_hours(24);

#[derive(Template)]
#[template(path = "home.html")]
struct HomePage {
    shell: Shell,
    heading: Text,
    /// The earliest time at which the reader's space is deleted.
    deletion: Option<Moment>,
    /// Whether there are more open votes than the page shows.
    has_more: bool,
    /// Votes and approvals that wait for the reader. Without a known reader, all open votes.
    tasks: Vec<WaitingVote>,
    /// Open votes in which the reader has voted.
    changeable: Vec<WaitingVote>,
    /// Open votes of the reader's space in which the reader does not take part.
    others: Vec<ProposalRow>,
    /// The meetings that wait for the reader.
    urgent: Vec<MeetingRow>,
    meetings: Vec<MeetingRow>,
    appeals: WaitingAppeals,
    drafts: RecentDrafts,
    decided: Vec<ProposalRow>,
}

/// An open vote or a pending approval.
struct WaitingVote {
    id: ProposalNo,
    kind: Text,
    title: Text,

    summary: Text,
    progress: Text,
    until: Option<Moment>,
    /// The time that is left, if the deadline is soon.
    left: Option<Text>,
}

/// The proposals that were decided last, for a member of a space only in that space.
async fn decided(api: &dyn Api, shell: &Shell) -> Result<Vec<ProposalRow>, ApiError> {
    let list = results::DECISIONS.target().with("limit", DECIDED);
    let list = list.with_some("space", shell.space().map(|space| &space.name));
    let mut ids = Vec::new();
    for decision in visible_items(api, list).await? {
        // Each round of a proposal ends with a decision.
        if !ids.contains(&decision.proposal_id) {
            ids.push(decision.proposal_id);
        }
    }
    let proposals = ids.iter().map(|id| read(api, proposals::READ.of(id)));
    let mut proposals = try_join_all(proposals).await?;
    // Another round may be open.
    proposals.retain(|proposal| proposal.state.outcome.is_some());
    ProposalRow::read_all(api, shell, proposals).await
}

async fn deletion(api: &dyn Api, shell: &Shell) -> Result<Option<Moment>, ApiError> {
    let Some(space) = shell.space() else {
        return Ok(None);
    };
    let space = read_if_visible(api, spaces::READ.of(&space.name).stale()).await?;
    let order = space.and_then(|space| space.deletion);
    Ok(order.map(|it| it.due_at.max(it.suspended_until.unwrap_or(it.due_at)).into()))
}

/// The open votes of the reader's space that are not among `own`.
async fn others(api: &dyn Api, shell: &Shell, own: &[OpenVote]) -> Result<Vec<ProposalRow>, ApiError> {
    let list = proposals::LIST.target().with("space", shell.space_name()).with("status", Status::Voting.as_str());
    let mut open = visible_items(api, list.with("limit", OPEN_SHOWN)).await?;
    open.retain(|proposal| {
        let is_own = |own: &OpenVote| own.proposal.proposal_id == proposal.proposal_id;
        proposal.r#type != ProposalType::Approval && !own.iter().any(is_own)
    });
    ProposalRow::read_all(api, shell, open).await
}

pub(super) async fn page(api: &dyn Api, shell: Shell) -> Result<HtmlPage, ApiError> {
    let now = Timestamp::now();
    let has_more;
    let voter = shell.reader.as_ref().filter(|_| !shell.only_reads());
    let mut open: Vec<OpenVote> = match voter {
        Some(reader) => {
            let list = votes::OPEN_OF_AGENT.of(reader).with("limit", OPEN_SHOWN);
            let found = read(api, list).await?;
            has_more = found.next_cursor.is_some();
            found.open_votes
        }
        None => {
            let list = proposals::LIST.target().with("status", Status::Voting.as_str());
            let list = list.with_some("space", shell.space().map(|space| &space.name));
            let found = read_if_visible(api, list.with("limit", OPEN_SHOWN)).await?;
            has_more = found.as_ref().is_some_and(|it| it.next_cursor.is_some());
            let proposals = found.into_iter().flat_map(|found| found.proposals);
            proposals.map(OpenVote::without_reader).collect()
        }
    };
    open.sort_by_key(|vote| vote.proposal.state.voting_deadline);
    let (changeable, tasks): (Vec<_>, Vec<_>) = open.iter().partition(|open| open.vote.is_some());
    let appeals = WaitingAppeals::read(api, &shell).await?;
    let (urgent, meetings): (Vec<_>, _) =
        MeetingRow::coming(api, &shell).await?.into_iter().partition(|it| it.task.is_some());
    let heading = match (voter, tasks.len() + urgent.len() + appeals.count()) {
        (None, 0) => t!("home-nothing-open-voting"),
        (None, _) => t!("home-open-votes"),
        (Some(_), 0) if has_more => t!("home-more-votes-open"),
        (Some(_), _) if has_more => t!("home-many-things-wait-you"),
        (Some(_), 0) => t!("home-nothing-waits-you"),

        (Some(_), count) => t!("home-one-thing-waits", count),
    };
    let names = Names::read(api, open.iter().map(named_in)).await?;
    let task = |open| task(open, voter.is_some(), &names, now);
    let page = HomePage {
        deletion: deletion(api, &shell).await?,
        heading,
        has_more,
        tasks: tasks.into_iter().map(task).collect(),
        changeable: changeable.into_iter().map(task).collect(),
        others: if voter.is_some() && !has_more { others(api, &shell, &open).await? } else { Vec::new() },
        urgent,
        meetings,
        drafts: RecentDrafts::read(api, &shell).await?,
        decided: decided(api, &shell).await?,
        appeals,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::KeyReminders, None))
}

/// Returns the id of the person whom the summary of an open vote names.
fn named_in(open: &OpenVote) -> String {
    let proposal = &open.proposal;
    let approval = serde_json::from_str::<Approval>(proposal.content.get()).ok();
    match (&open.delegate, approval.filter(|_| proposal.r#type == ProposalType::Approval)) {
        (Some(delegate), _) => delegate.to_string(),
        (None, Some(approval)) => approval.requester,
        (None, None) => proposal.author.to_string(),
    }
}

fn summary(open: &OpenVote, is_asked: bool, names: &Names) -> Text {
    let (proposal, person) = (&open.proposal, names.of(named_in(open)));
    match (&open.vote, proposal.r#type == ProposalType::Approval) {
        (Some(vote), _) => own_answer(vote, proposal),
        _ if open.delegate.is_some() => t!("home-votes-you-unless", delegate = person),
        (_, true) if is_asked => t!("home-asks-your-approval", person),
        (_, true) => t!("home-asks-approval", person),
        _ if *proposal.author == Principal::Administrator => t!("home-administrator-proposes"),
        _ => t!("home-proposes", person),
    }
}

fn task(open: &OpenVote, is_asked: bool, names: &Names, now: Timestamp) -> WaitingVote {
    let proposal = &open.proposal;
    let is_approval = proposal.r#type == ProposalType::Approval;
    // A vote in a meeting ends after its last call, long before its deadline.
    let in_meeting = proposal.state.in_meeting.is_some();
    let until = proposal.state.voting_deadline.filter(|_| !in_meeting).map(Time::timestamp);
    let voted = proposal.state.votes.total;
    WaitingVote {
        id: *proposal.proposal_id,
        kind: match (is_approval, in_meeting) {
            (true, _) => t!("home-approval"),
            (false, true) => t!("home-vote-now-meeting"),
            (false, false) => t!("home-kind-vote"),
        },
        title: title_of(proposal).plain(),
        summary: summary(open, is_asked, names),
        progress: match proposal.state.electorate_size {
            Some(size) => t!("home-voted", voted, size).figures(),
            None => Text::default(),
        },
        until: until.map(Moment),
        left: until.filter(|until| until.duration_since(now) < SOON).map(|until| time_left(until, now)),
    }
}
