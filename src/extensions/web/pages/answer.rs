//! The answers of voters, in words.

use aegis_answers::proposals::Proposal;
use aegis_answers::votes::{self, VoteEntry};
use aegis_explain::{OptionLabels, name_series};
use aegis_language::{Text, ToText, t};
use aegis_ledger::Rank;

use crate::api::{Api, ApiError, visible_items};

/// Puts an answer into a few words. Returns `None` if it is hidden or encrypted.
pub(super) fn answer(vote: &VoteEntry, proposal: &Proposal) -> Option<Text> {
    let labels = OptionLabels::of(proposal);
    let has_options = !proposal.options().is_empty();
    let name = |id: &String| match id.as_str() {
        "for" if !has_options => t!("side-for"),
        "against" if !has_options => t!("side-against"),
        "abstain" => t!("answer-abstained"),
        id => labels.name(id).to_text(),
    };
    let parts: Vec<Text> = if let Some(ranking) = &vote.ranking {
        let ranks = (1_u32..).zip(ranking).map(|(place, rank)| match rank {
            Rank::One(id) => Text::paragraph([place.to_text(), name(id)]),
            Rank::Equal(ids) => Text::paragraph([place.to_text(), Text::joined(ids.iter().map(name), " = ")]),
        });
        ranks.collect()
    } else if let Some(approvals) = &vote.approvals {
        approvals.iter().map(name).collect()
    } else if let Some(allocation) = &vote.allocation {
        let spent = allocation.iter();
        spent.map(|(id, credits)| t!("language-labelled", label = name(id), value = credits)).collect()
    } else {
        vec![name(vote.vote.as_ref()?)]
    };
    Some(name_series(&parts))
}

/// Tells the reader their own answer.
pub(super) fn own_answer(vote: &VoteEntry, proposal: &Proposal) -> Text {
    let has_sides = proposal.options().is_empty();
    let code = vote.long_code.as_ref().or(vote.code.as_ref());
    match (vote.vote.as_deref(), answer(vote, proposal), code) {
        (Some("for"), ..) if has_sides => t!("answer-you-voted"),
        (Some("against"), ..) if has_sides => t!("answer-you-voted-against"),
        (Some("abstain"), ..) => t!("answer-you-abstained"),
        (_, Some(answer), _) => answer,
        (_, None, Some(code)) => {
            t!("answer-your-answer-encrypted", code)
        }
        _ if proposal.state.secret => t!("answer-your-answer-is-encrypted"),
        _ => t!("answer-your-answer-hidden"),
    }
}

/// An agent's last vote in the current round, if there is one.
pub(super) async fn last_vote(
    api: &dyn Api,
    voter: Option<&str>,
    proposal: &Proposal,
) -> Result<Option<VoteEntry>, ApiError> {
    let Some(voter) = voter else {
        return Ok(None);
    };
    let list = votes::OF_AGENT.of(voter).with("proposal", proposal.proposal_id);
    let mut votes = visible_items(api, list.largest_pages().stale()).await?.into_iter();
    Ok(votes.rfind(|vote| vote.round == proposal.state.round))
}
