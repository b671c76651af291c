//! Says in a few words where a proposal stands, and how it ended.

use std::fmt::Display;

use aegis_answers::proposals::Proposal;
use aegis_answers::{Extensible, Time};
use aegis_explain::results::{ABSTENTIONS_LEFT_OUT, support, tie};
use aegis_explain::{ElectionOutcome, capitalised, joined, sentence};
use aegis_ledger::{Outcome, ProposalType, Status};
use askama::Template;
use askama::filters::HtmlSafe;

use super::count::VoteCount;
use crate::api::{Api, ApiError};
use crate::moment::Moment;
use crate::numbers::Figures;
use crate::people::{Names, Person};

/// A state as a shape and a word.
#[derive(Clone, Debug, Template)]
#[template(
    ext = "html",
    source = r#"<span class="{{ class }}">{{ words }}</span>"#
)]
pub(super) struct StateMark {
    class: &'static str,
    words: String,
}

/// A template escapes its own values.
impl HtmlSafe for StateMark {}

impl StateMark {
    pub(super) fn good(words: impl Into<String>) -> Self {
        Self::new("is", words)
    }

    pub(super) fn bad(words: impl Into<String>) -> Self {
        Self::new("is no", words)
    }

    pub(super) fn waiting(words: impl Into<String>) -> Self {
        Self::new("is off", words)
    }

    fn doubtful(words: impl Into<String>) -> Self {
        Self::new("is late", words)
    }

    fn new(class: &'static str, words: impl Into<String>) -> Self {
        let words = words.into();
        Self { class, words }
    }

    /// Like [`Self::of`], but a vote between options approves nothing.
    fn of_proposal(proposal: &Proposal) -> Self {
        let mut mark = Self::of(&proposal.status);
        if !proposal.options().is_empty() {
            mark.words = mark.words.replace("Approved", "Decided");
        }
        mark
    }

    /// Names a status as members would. The steps after an approval are all "Approved" to them.
    pub(super) fn of(status: &Extensible<Status>) -> Self {
        match status.known() {
            Some(Status::Draft | Status::Review) => Self::waiting("Not open yet"),
            Some(Status::Voting) => Self::waiting("Open"),
            Some(Status::Appealed) => Self::doubtful("Approved, under appeal"),
            _ if is_approved(status) => Self::good("Approved"),
            Some(Status::Escalated) => Self::doubtful("With the arbiter"),
            Some(Status::Halted) => Self::doubtful("Stopped for review"),
            Some(Status::NoQuorum) => Self::bad("Too few voted"),
            Some(Status::NoConsensus) => Self::bad("No decision"),
            Some(Status::Expired) => Self::bad("Never opened"),
            _ => Self::bad(status_text(status)),
        }
    }
}

pub(super) fn is_approved(status: &Extensible<Status>) -> bool {
    matches!(
        status.known(),
        Some(
            Status::Approved
                | Status::Appealed
                | Status::Implementation
                | Status::Executed
                | Status::Monitoring
                | Status::Closed
        )
    )
}

/// Writes a status like `no_quorum` for people.
pub(super) fn status_text(status: impl Display) -> String {
    capitalised(&status.to_string().replace('_', " "))
}

/// The outcome at the top of a result.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<p class="outcome">{{ mark }}</p>
{%- for sentence in options %}<p>{{ sentence }}</p>{% endfor %}
{%- if !why.is_empty() %}<p>{% for sentence in why %} {{ sentence }}{% endfor %}</p>{% endif %}"#
)]
pub(super) struct Headline {
    mark: StateMark,
    /// Sentences that name options.
    options: Vec<String>,
    why: Vec<Figures>,
}

/// A template escapes its own values.
impl HtmlSafe for Headline {}

impl Headline {
    /// `count` is `None` if voting never opened.
    pub(super) fn new(proposal: &Proposal, count: Option<&VoteCount>) -> Self {
        let mut mark = StateMark::of_proposal(proposal);
        let mut options = Vec::new();
        let is_appealed = proposal.status == Status::Appealed;
        if let Some((words, more)) = chosen(proposal, count) {
            options = more;
            match proposal.status.known() {
                Some(Status::Cancelled) => options.clear(),
                _ if is_appealed => mark.words = format!("{words}, under appeal"),
                _ => mark.words = words,
            }
        }
        let why = why(proposal, count).into_iter();
        Self {
            mark,
            options,
            why: why.map(|why| Figures::of(sentence(&why))).collect(),
        }
    }
}

/// Says which options a vote has chosen, or left tied: in a few words, and in sentences if there is more to say.
fn chosen(proposal: &Proposal, count: Option<&VoteCount>) -> Option<(String, Vec<String>)> {
    if let Some(election) = ElectionOutcome::of(proposal) {
        return Some(election.headline());
    }
    let funded = count.and_then(VoteCount::funded);
    let funded = funded.filter(|_| outcome_of(proposal) == Some(Outcome::Approved))?;
    let words = format!("{} of {} funded", funded.len(), proposal.options().len());
    Some((words, vec![format!("Funded: {}.", joined(&funded))]))
}

fn outcome_of(proposal: &Proposal) -> Option<Outcome> {
    proposal.state.outcome.as_ref()?.known()
}

fn why(proposal: &Proposal, count: Option<&VoteCount>) -> Vec<String> {
    let outcome = outcome_of(proposal);
    let reason = match outcome {
        Some(Outcome::NoQuorum) => "nothing is decided",
        Some(Outcome::Escalated) => "the vote did not decide, so an arbiter does",
        Some(Outcome::Halted) => "too many votes are in doubt, so an administrator reviews them",
        Some(Outcome::Expired) => "the time was over before voting opened",
        Some(Outcome::Contested) => "the count has left out votes",
        Some(Outcome::Approved) if proposal.status == Status::Cancelled => "it was approved first",
        Some(Outcome::NoConsensus) if !proposal.state.run_off.is_empty() => {
            "no option has the majority that it needs"
        }
        Some(Outcome::Rejected)
            if proposal
                .state
                .counting
                .as_ref()
                .is_some_and(|it| it.none_of_these) =>
        {
            "nobody is elected"
        }
        Some(Outcome::Approved | Outcome::Rejected | Outcome::NoConsensus) => {
            let results = count.map(|count| &count.results);
            let sides = results.filter(|results| !results.hidden && proposal.options().is_empty());
            let tie = sides.and_then(|results| tie(results, outcome));
            let tie = tie.map(|tie| tie.replace('`', ""));
            let support = sides.map(|results| match results.results.breakdown.abstain {
                0 => support(results).replace(ABSTENTIONS_LEFT_OUT, ""),
                _ => support(results),
            });
            return support.into_iter().chain(tie).collect();
        }
        _ => return Vec::new(),
    };
    vec![reason.to_owned()]
}

/// A proposal in a list.
#[derive(Template)]
#[template(path = "proposal-row.html")]
pub(super) struct ProposalRow {
    id: String,
    title: String,
    author: Person,
    mark: StateMark,
    /// A time, and the word before it.
    at: Option<(&'static str, Moment)>,
    summary: String,
}

/// A template escapes its own values.
impl HtmlSafe for ProposalRow {}

impl ProposalRow {
    pub(super) async fn read_all(
        api: &dyn Api,
        proposals: Vec<Proposal>,
    ) -> Result<Vec<Self>, ApiError> {
        let names = Names::read(api, proposals.iter().map(|proposal| &proposal.author)).await?;
        let mut rows = Vec::with_capacity(proposals.len());
        for proposal in proposals {
            // Only the full result says what a budget has funded.
            let has_funded =
                proposal.budget.is_some() && outcome_of(&proposal) == Some(Outcome::Approved);
            let count = match has_funded {
                true => VoteCount::read(api, &proposal).await?,
                false => None,
            };
            rows.push(Self {
                id: proposal.proposal_id.to_string(),
                author: names.of(&proposal.author),
                mark: StateMark::of_proposal(&proposal),
                at: time_of(&proposal).map(|(word, time)| (word, time.into())),
                summary: summary(&proposal, count.as_ref()),
                title: proposal.core.title,
            });
        }
        Ok(rows)
    }
}

fn time_of(proposal: &Proposal) -> Option<(&'static str, Time)> {
    let state = &proposal.state;
    match (state.closed_at, state.voting_opened_at) {
        (Some(closed), _) => Some(("", closed)),
        (None, Some(_)) => Some(("Until ", state.voting_deadline?)),
        (None, None) => Some(("Opens ", state.opens_at?)),
    }
}

/// Sums up a result in a sentence. Empty if there is none yet.
pub(super) fn summary(proposal: &Proposal, count: Option<&VoteCount>) -> String {
    if let Some(election) = ElectionOutcome::of(proposal) {
        return election.sentences().join(" ");
    }
    let votes = &proposal.state.votes;
    let (favour, against) = (votes.heads.r#for, votes.heads.against);
    match chosen(proposal, count) {
        _ if proposal.state.outcome.is_none() || votes.total == 0 => String::new(),
        Some((_, more)) => more.join(" "),
        None if proposal.r#type == ProposalType::Approval => {
            format!("{favour} approved, {against} refused.")
        }
        None if favour + against > 0 => format!("{favour} for, {against} against."),
        None => format!("{} voted.", votes.total),
    }
}
