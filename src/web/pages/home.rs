//! The first page: it lists the votes that wait for the reader, and recent decisions.

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::votes::{self, OpenVote};
use aegis_answers::{Time, results};
use aegis_ledger::{Approval, ProposalNo, ProposalType, Status};
use askama::Template;
use futures::future::try_join_all;
use jiff::{SignedDuration, Timestamp};

use super::decisions::{is_good, status_text};
use super::text::{author_name, own_answer, result_summary};
use crate::api::{Api, ApiError, read, visible_items};
use crate::moment::{Moment, time_left};
use crate::page::{HtmlPage, Shell};
use crate::scripts::Script;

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
    heading: String,
    /// Whether there are more open votes than the page shows.
    has_more: bool,
    /// Votes and approvals that wait for the reader. Without a known reader, all open votes.
    tasks: Vec<WaitingVote>,
    /// Open votes in which the reader has voted.
    changeable: Vec<WaitingVote>,
    decided: Vec<DecisionRow>,
}

/// An open vote or a pending approval.
struct WaitingVote {
    id: ProposalNo,
    kind: &'static str,
    title: String,
    summary: String,
    progress: String,
    until: Option<Moment>,
    /// The time that is left, if the deadline is soon.
    left: Option<String>,
}

/// A past decision in the list.
struct DecisionRow {
    id: ProposalNo,
    title: String,
    outcome: String,
    is_good: bool,
    summary: String,
    at: Option<Moment>,
}

impl From<Proposal> for DecisionRow {
    fn from(proposal: Proposal) -> Self {
        let outcome = proposal.state.outcome.as_ref();
        Self {
            is_good: is_good(outcome),
            outcome: outcome.map(status_text).unwrap_or_default(),
            summary: result_summary(&proposal),
            at: proposal.state.closed_at.map(Moment::from),
            id: *proposal.proposal_id,
            title: proposal.core.title,
        }
    }
}

/// The proposals that were decided last.
async fn decided(api: &dyn Api) -> Result<Vec<DecisionRow>, ApiError> {
    let list = results::DECISIONS.target().with("limit", DECIDED);
    let mut ids = Vec::new();
    for decision in visible_items(api, list).await? {
        // Each round of a proposal ends with a decision.
        if !ids.contains(&decision.proposal_id) {
            ids.push(decision.proposal_id);
        }
    }
    let proposals = ids.iter().map(|id| read(api, proposals::READ.of(id)));
    let proposals = try_join_all(proposals).await?;
    Ok(proposals.into_iter().map(DecisionRow::from).collect())
}

pub(super) async fn page(api: &dyn Api, shell: Shell) -> Result<HtmlPage, ApiError> {
    let now = Timestamp::now();
    let mut has_more = false;
    let mut open: Vec<OpenVote> = match &shell.reader {
        Some(reader) => {
            let list = votes::OPEN_OF_AGENT.of(reader).with("limit", OPEN_SHOWN);
            let found = read(api, list).await?;
            has_more = found.next_cursor.is_some();
            found.open_votes
        }
        None => {
            let list = proposals::LIST
                .target()
                .with("status", Status::Voting.as_str());
            let proposals = visible_items(api, list.with("limit", 20))
                .await?
                .into_iter();
            proposals.map(OpenVote::without_reader).collect()
        }
    };
    open.sort_by_key(|vote| vote.proposal.state.voting_deadline);
    let (changeable, tasks): (Vec<_>, Vec<_>) = open.iter().partition(|open| open.vote.is_some());
    let heading = match (&shell.reader, tasks.len()) {
        (None, 0) => "Nothing is open for voting".to_owned(),
        (None, _) => "Open votes".to_owned(),
        (Some(_), 0) if has_more => "More votes are open".to_owned(),
        (Some(_), _) if has_more => "Many things wait for you".to_owned(),
        (Some(_), 0) => "Nothing waits for you".to_owned(),
        (Some(_), 1) => "One thing waits for you".to_owned(),
        (Some(_), count) => format!("{count} things wait for you"),
    };
    let page = HomePage {
        heading,
        has_more,
        tasks: tasks.into_iter().map(|open| task(open, now)).collect(),
        changeable: changeable.into_iter().map(|open| task(open, now)).collect(),
        decided: decided(api).await?,
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}

fn task(open: &OpenVote, now: Timestamp) -> WaitingVote {
    let proposal = &open.proposal;
    let is_approval = proposal.r#type == ProposalType::Approval;
    let until = proposal.state.voting_deadline.map(Time::timestamp);
    let summary = match (&open.vote, &open.delegate) {
        (Some(vote), _) => own_answer(vote, proposal),
        (None, Some(delegate)) => format!("{delegate} votes for you unless you vote yourself."),
        (None, None) if is_approval => {
            let approval = serde_json::from_str::<Approval>(proposal.content.get());
            let requester = approval.map_or_else(
                |_| proposal.author.to_string(),
                |approval| approval.requester,
            );
            format!("{requester} asks for your approval.")
        }
        (None, None) => format!("{} proposes it.", author_name(&proposal.author)),
    };
    let voted = proposal.state.votes.total;
    WaitingVote {
        id: *proposal.proposal_id,
        kind: if is_approval { "Approval" } else { "Vote" },
        title: proposal.title.clone(),
        summary,
        progress: match proposal.state.electorate_size {
            Some(size) => format!("{voted} of {size} have voted"),
            None => String::new(),
        },
        until: until.map(Moment),
        left: until
            .filter(|until| until.duration_since(now) < SOON)
            .map(|until| time_left(until, now)),
    }
}
