//! The result of a vote: its outcome, the count, the text, the reader's own vote, the proof, and who voted how.

use aegis_answers::proposals::Proposal;
use aegis_answers::votes::{self, VoteEntry};
use aegis_language::{Text, ToText as _, t};

use aegis_explain::results::finality;
use aegis_explain::series::series_text;
use askama::Template;

use super::action::ActionView;
use super::answer::{answer, last_vote, own_answer};
use super::count::{CountView, VoteCount};
use super::follow_up::FollowUp;
use super::markdown::Description;
use super::outcome::Headline;
use super::proof::Proof;
use super::voters::Voters;
use crate::api::{Api, ApiError, visible_items};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "result.html")]
struct ResultPage {
    shell: Shell,
    id: String,
    title: String,
    author: Person,
    closed_at: Option<Moment>,
    round: u32,
    headline: Headline,
    finality: Option<Text>,
    /// `None` if voting never opened.
    count: Option<CountView>,
    description: Description,
    signer_action: Option<ActionView>,
    justification: Option<String>,
    follow_up: FollowUp,
    own_vote: Option<OwnVote>,
    proof: Proof,
    voters: Voters,
    /// Says how a recurring vote goes on.
    series: Option<Text>,
}

/// The vote that has counted for the reader.
struct OwnVote {
    /// The member who has cast it, unless that is the reader.
    delegate: Option<Person>,
    answer: Text,
    reason: Option<String>,
}

pub(super) async fn page(api: &dyn Api, shell: Shell, proposal: Proposal) -> Result<HtmlPage, ApiError> {
    let reader = shell.reader.as_deref();
    let count = VoteCount::read(api, &proposal).await?;
    let (count_view, voters) = match &count {
        Some(count) => (Some(CountView::read(api, &proposal, count).await?), Voters::read(api, &proposal).await?),
        None => (None, Voters::default()),
    };
    let vote = last_vote(api, reader, &proposal).await?;
    let results = count.as_ref().map(|count| &count.results);
    let proof = Proof::read(api, &shell, &proposal, results, vote.as_ref()).await?;
    let has_delegated = results.is_some_and(|it| it.results.delegated > 0);
    let own_vote = match (vote, reader) {
        (Some(vote), _) => Some(OwnVote::cast(vote, &proposal)),
        (None, Some(reader)) if has_delegated => OwnVote::delegated(api, reader, &proposal).await?,
        (None, _) => None,
    };
    let series = series_text(&proposal);
    let page = ResultPage {
        id: proposal.proposal_id.to_string(),
        title: proposal.title.clone(),
        author: Names::read(api, [&proposal.author]).await?.of(&proposal.author),
        closed_at: proposal.state.closed_at.map(Moment::from),
        round: proposal.state.round,
        headline: Headline::read(api, &proposal, count.as_ref()).await?.with(proof.certainty),
        finality: results.and_then(|results| finality(results, |at| Moment::from(at).to_text())),
        count: count_view,
        description: Description::of(&proposal),
        signer_action: ActionView::of_decision(api, &proposal).await?,
        justification: proposal.justification.clone(),
        follow_up: FollowUp::read(api, &shell, &proposal).await?,
        own_vote,
        voters,
        series: series.map(Text::sentence),
        proof,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, page.proof.script(), None))
}

impl OwnVote {
    fn cast(vote: VoteEntry, proposal: &Proposal) -> Self {
        Self { delegate: None, answer: own_answer(&vote, proposal), reason: vote.justification }
    }

    /// Returns `None` if no delegate has voted for the reader.
    async fn delegated(api: &dyn Api, reader: &str, proposal: &Proposal) -> Result<Option<Self>, ApiError> {
        let list = votes::NON_VOTERS.of(proposal.proposal_id);
        let own = visible_items(api, list.with("agent", reader).stale()).await?;
        let Some(delegate) = own.into_iter().find_map(|own| own.counted_through) else {
            return Ok(None);
        };
        let vote = last_vote(api, Some(delegate.as_str()), proposal).await?;
        let answer = vote.and_then(|vote| answer(&vote, proposal));
        Ok(Some(Self {
            delegate: Some(Names::read(api, [&delegate]).await?.of(&delegate)),
            answer: answer.unwrap_or_else(|| t!("result-answer-hidden")),
            reason: None,
        }))
    }
}
