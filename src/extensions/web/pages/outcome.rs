//! Says in a few words where a proposal stands, and how it ended.

use aegis_answers::proposals::Proposal;
use aegis_answers::{Extensible, meetings};
use aegis_explain::lacking_support;
use aegis_explain::meeting::title_of;
use aegis_explain::results::{brief_support, is_tie_approved};
use aegis_explain::{DocumentEffect, ElectionOutcome, OptionLabels, name_list, status_name};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Outcome, ProposalType, Status};
use askama::Template;
use askama::filters::HtmlSafe;

use super::count::{CountView, VoteCount};
use super::count_bar::CountBar;
use super::way::Certainty;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;

use crate::people::{Names, Person};
use crate::shell::Shell;

/// A state as a shape and a word.
#[derive(Clone, Debug, Template)]
#[template(ext = "html", source = r#"<span class="{{ class }}">{{ words }}</span>"#)]
pub(super) struct StateMark {
    class: &'static str,
    words: Text,
}

/// A template escapes its own values.
impl HtmlSafe for StateMark {}

impl StateMark {
    pub(super) const fn good(words: Text) -> Self {
        Self::new("is", words)
    }

    pub(super) const fn bad(words: Text) -> Self {
        Self::new("is no", words)
    }

    pub(super) const fn waiting(words: Text) -> Self {
        Self::new("is off", words)
    }

    const fn doubtful(words: Text) -> Self {
        Self::new("is late", words)
    }

    const fn new(class: &'static str, words: Text) -> Self {
        Self { class, words }
    }

    pub(super) fn by_lot() -> Self {
        Self::good(t!("meeting-decided-lot"))
    }

    /// Returns the mark of the result that holds. If a lot has decided a tie, it also returns who is elected.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<(Self, Option<Text>), ApiError> {
        let lot = lot_result(api, proposal).await?;
        Ok((if lot.is_some() { Self::by_lot() } else { Self::of_proposal(proposal) }, lot))
    }

    /// Takes the shape of a result from an outcome that the committee can still contest.
    fn with(self, certainty: Option<Certainty>) -> Self {
        match certainty {
            Some(Certainty::Awaited) => Self::waiting(self.words),
            _ => self,
        }
    }

    /// Like [`Self::of`], but a vote between options approves nothing.
    fn of_proposal(proposal: &Proposal) -> Self {
        match &proposal.status {
            status if *status == Status::NoQuorum && proposal.state.lacking_support.is_some() => {
                Self::bad(t!("outcome-too-few-supporters"))
            }
            status if proposal.options().is_empty() || !is_approved(status) => Self::of(status),
            status if *status == Status::Appealed => Self::doubtful(t!("outcome-decided-under-appeal")),
            _ => Self::good(t!("outcome-decided")),
        }
    }

    /// Names a status as members would. The steps after an approval are all "Approved" to them.
    pub(super) fn of(status: &Extensible<Status>) -> Self {
        match status.known() {
            Some(Status::Draft | Status::Review) => Self::waiting(t!("outcome-not-open-yet")),
            Some(Status::Voting) => Self::waiting(t!("outcome-is-open")),
            Some(Status::Appealed) => Self::doubtful(t!("outcome-approved-under-appeal")),
            _ if is_approved(status) => Self::good(t!("outcome-approved")),
            Some(Status::Escalated) => Self::doubtful(t!("outcome-arbiter")),
            Some(Status::Halted) => Self::doubtful(t!("outcome-stopped-review")),
            Some(Status::NoQuorum) => Self::bad(t!("outcome-too-few-voted")),
            Some(Status::NoConsensus) => Self::bad(t!("outcome-no-decision")),
            Some(Status::Expired) => Self::bad(t!("outcome-never-opened")),
            _ => Self::bad(status_name(status).capitalised()),
        }
    }
}

async fn lot_result(api: &dyn Api, proposal: &Proposal) -> Result<Option<Text>, ApiError> {
    let Some(id) = proposal.state.meeting().filter(|_| !proposal.state.tied.is_empty()) else {
        return Ok(None);
    };
    let (meeting, labels) = (read(api, meetings::READ.of(id)).await?, OptionLabels::of(proposal));
    Ok(meeting.drawn(*proposal.proposal_id).map(|drawn| {
        let names = name_list(&labels.names(proposal.elected_with(drawn)));
        let winners = name_list(&labels.names(drawn));
        Text::paragraph([t!("election-elected", names), t!("meeting-lot-fell-on", winners)])
    }))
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

/// The outcome at the top of a result.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<p class="outcome">{{ mark }}{% if is_awaited %} {{ Certainty::Awaited }}{% endif %}</p>
{%- for sentence in options %}<p>{{ sentence }}</p>{% endfor %}
{%- if !why.is_empty() %}<p>{% for sentence in why %} {{ sentence }}{% endfor %}</p>{% endif %}"#
)]
pub(super) struct Headline {
    mark: StateMark,
    is_awaited: bool,
    /// Sentences that name options.
    options: Vec<Text>,
    why: Vec<Text>,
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
                _ if is_appealed => mark.words = t!("outcome-under-appeal", words),
                _ => mark.words = words,
            }
        }
        let why = why(proposal, count).into_iter().chain(DocumentEffect::remark_of(proposal));
        Self { mark, is_awaited: false, options, why: why.map(|why| why.sentence().figures()).collect() }
    }

    /// Like [`Self::new`], but a lot takes the place of the tie that it has decided.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal, count: Option<&VoteCount>) -> Result<Self, ApiError> {
        Ok(match StateMark::read(api, proposal).await? {
            (mark, Some(lot)) => Self { mark, is_awaited: false, options: vec![lot], why: Vec::new() },
            (_, None) => Self::new(proposal, count),
        })
    }

    pub(super) fn with(self, certainty: Option<Certainty>) -> Self {
        Self { mark: self.mark.with(certainty), is_awaited: certainty == Some(Certainty::Awaited), ..self }
    }

    /// Returns the sentences that give the reason for the outcome.
    pub(super) fn into_reason(self) -> Text {
        Text::paragraph(self.why)
    }
}

/// Reads a result for the minutes, in which one that cannot be read must not hide the others. Returns `None` if voting never
/// opened.
pub(super) async fn minuted_result(
    api: &dyn Api,
    proposal: &Proposal,
) -> Result<Option<(Headline, CountView)>, ApiError> {
    let read = async {
        let Some(count) = VoteCount::read(api, proposal).await? else {
            return Ok(None);
        };
        let view = CountView::read(api, proposal, &count).await?;
        Ok(Some((Headline::read(api, proposal, Some(&count)).await?, view)))
    };
    let unreadable = || Some((Headline::new(proposal, None), CountView::unreadable()));
    Ok(unless_unreadable(read.await)?.unwrap_or_else(unreadable))
}

/// Returns `None` after an internal error, which the node has logged. Other errors are temporary, or concern the whole page.
fn unless_unreadable<T>(read: Result<T, ApiError>) -> Result<Option<T>, ApiError> {
    match read {
        Err(error) if error.status == 500 => Ok(None),
        read => read.map(Some),
    }
}

/// Says which options a vote has chosen, or left tied: in a few words, and in sentences if there is more to say.
fn chosen(proposal: &Proposal, count: Option<&VoteCount>) -> Option<(Text, Vec<Text>)> {
    if let Some(election) = ElectionOutcome::of(proposal) {
        return Some(election.headline());
    }
    let funded = count.and_then(VoteCount::funded).filter(|_| outcome_of(proposal) == Some(Outcome::Approved))?;
    let words = t!("outcome-funded", funded = funded.len(), options = proposal.options().len());
    Some((words, vec![t!("outcome-funded-names", names = name_list(&funded))]))
}

fn outcome_of(proposal: &Proposal) -> Option<Outcome> {
    proposal.state.outcome.as_ref()?.known()
}

fn why(proposal: &Proposal, count: Option<&VoteCount>) -> Vec<Text> {
    let outcome = outcome_of(proposal);
    let reason = match outcome {
        _ if let Some(lacking) = proposal.state.lacking_support => {
            lacking_support(lacking, outcome == Some(Outcome::Rejected))
        }
        Some(Outcome::NoQuorum) => t!("outcome-nothing-decided"),
        Some(Outcome::Escalated) => t!("outcome-vote-did-not"),
        Some(Outcome::Halted) => t!("outcome-too-many-votes"),
        Some(Outcome::Expired) => t!("outcome-time-over-before"),
        Some(Outcome::Contested) => t!("outcome-count-left-out-votes"),
        Some(Outcome::Approved) if proposal.status == Status::Cancelled => {
            t!("outcome-approved-first")
        }
        _ if let Some(reason) = why_nobody_is_elected(proposal) => reason,
        Some(Outcome::Approved | Outcome::Rejected | Outcome::NoConsensus) => {
            let results = count.map(|count| &count.results);
            let sides = results.filter(|results| !results.hidden && proposal.options().is_empty());
            let tie = sides.and_then(|results| is_tie_approved(results, outcome)).map(|is_approved| {
                if is_approved { t!("outcome-against-equal-tie") } else { t!("outcome-against-equal-tie-does") }
            });
            let support = sides.and_then(brief_support);
            return support.into_iter().chain(tie).collect();
        }
        _ => return Vec::new(),
    };
    vec![reason]
}

fn why_nobody_is_elected(proposal: &Proposal) -> Option<Text> {
    let state = &proposal.state;
    let has_none = state.counting.as_ref().is_some_and(|it| it.none_of_these);
    match outcome_of(proposal)? {
        Outcome::NoConsensus if !state.run_off.is_empty() => Some(t!("outcome-no-option-majority-needs")),
        Outcome::Rejected if has_none => Some(t!("outcome-nobody-elected-no")),
        _ => None,
    }
}

/// A proposal in a list.
#[derive(Template)]
#[template(path = "proposal-row.html")]
pub(super) struct ProposalRow {
    id: String,
    title: Text,
    author: Person,
    pub(super) mark: StateMark,
    certainty: Option<Certainty>,
    bar: CountBar,
    /// The time at which the proposal has closed, closes or opens.
    at: Option<Text>,
    summary: Text,
}

/// A template escapes its own values.
impl HtmlSafe for ProposalRow {}

impl ProposalRow {
    pub(super) async fn read_all(
        api: &dyn Api,
        shell: &Shell,
        proposals: Vec<Proposal>,
    ) -> Result<Vec<Self>, ApiError> {
        let names = Names::read(api, proposals.iter().map(|proposal| &proposal.author)).await?;
        let mut rows = Vec::with_capacity(proposals.len());
        for proposal in proposals {
            // Only the full result has the votes of options, and says what a budget has funded.
            let has_ended = matches!(outcome_of(&proposal), Some(Outcome::Approved | Outcome::NoConsensus));
            let count = if has_ended && !proposal.options().is_empty() {
                unless_unreadable(VoteCount::read(api, &proposal).await)?.flatten()
            } else {
                None
            };
            let certainty = Certainty::of(shell, &proposal);
            let (mark, lot) = StateMark::read(api, &proposal).await?;
            rows.push(Self {
                certainty,
                bar: CountBar::of(&proposal, count.as_ref()),
                id: proposal.proposal_id.to_string(),
                author: names.of(&proposal.author),
                mark: mark.with(certainty),
                at: time_of(&proposal),
                summary: lot.unwrap_or_else(|| summary(&proposal, count.as_ref())),
                title: title_of(&proposal).plain(),
            });
        }
        Ok(rows)
    }
}

fn time_of(proposal: &Proposal) -> Option<Text> {
    let state = &proposal.state;
    match (state.closed_at, state.voting_opened_at) {
        (Some(closed), _) => Some(Moment::from(closed).to_text()),
        (None, Some(_)) if state.in_meeting.is_some() => None,
        (None, Some(_)) => Some(t!("outcome-until", until = Moment::from(state.voting_deadline?))),
        (None, None) => Some(t!("outcome-opens", opens = Moment::from(state.opens_at?))),
    }
}

/// Sums up a result in a sentence. Empty if there is none yet.
pub(super) fn summary(proposal: &Proposal, count: Option<&VoteCount>) -> Text {
    if let Some(election) = ElectionOutcome::of(proposal) {
        return Text::paragraph(election.sentences());
    }
    if let Some(reason) = why_nobody_is_elected(proposal) {
        return reason.sentence();
    }
    let votes = &proposal.state.votes;
    let (favour, against) = (votes.heads.r#for, votes.heads.against);
    match chosen(proposal, count) {
        _ if proposal.state.outcome.is_none() || votes.total == 0 => Text::default(),
        Some((_, more)) => Text::paragraph(more),
        None if proposal.r#type == ProposalType::Approval => {
            t!("outcome-approved-refused", favour, against)
        }
        None if let Some(room) = proposal.state.in_meeting.as_ref().filter(|_| favour + against > 0) => {
            // Members who come later can vote too.
            let present = votes.total.max(room.present + room.represented);
            t!("outcome-for-of-present", favour, present, against)
        }
        None if favour + against > 0 => t!("outcome-against", favour, against),
        None => t!("outcome-voted", total = votes.total),
    }
}
