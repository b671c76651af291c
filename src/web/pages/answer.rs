//! The answers of voters, in words.

use aegis_answers::proposals::Proposal;
use aegis_answers::votes::{self, VoteEntry};
use aegis_explain::{OptionLabels, separator};
use aegis_ledger::Rank;

use crate::api::{Api, ApiError, visible_items};

/// Puts an answer into a few words. Returns `None` if it is hidden or encrypted.
pub(super) fn answer(vote: &VoteEntry, proposal: &Proposal) -> Option<String> {
    let labels = OptionLabels::of(proposal);
    let has_options = !proposal.options().is_empty();
    let name = |id: &String| match id.as_str() {
        "for" if !has_options => "For".to_owned(),
        "against" if !has_options => "Against".to_owned(),
        "abstain" => "Abstained".to_owned(),
        id => labels.name(id),
    };
    let parts: Vec<String> = if let Some(ranking) = &vote.ranking {
        let ranks = (1_u32..).zip(ranking).map(|(place, rank)| match rank {
            Rank::One(id) => format!("{place} {}", name(id)),
            Rank::Equal(ids) => {
                let ids: Vec<_> = ids.iter().map(name).collect();
                format!("{place} {}", ids.join(" = "))
            }
        });
        ranks.collect()
    } else if let Some(approvals) = &vote.approvals {
        approvals.iter().map(name).collect()
    } else if let Some(allocation) = &vote.allocation {
        let spent = allocation.iter();
        spent
            .map(|(id, credits)| format!("{}: {credits}", name(id)))
            .collect()
    } else {
        vec![name(vote.vote.as_ref()?)]
    };
    Some(parts.join(separator(&parts)))
}

/// Tells the reader their own answer.
pub(super) fn own_answer(vote: &VoteEntry, proposal: &Proposal) -> String {
    let has_sides = proposal.options().is_empty();
    let code = vote.long_code.as_ref().or(vote.code.as_ref());
    match (vote.vote.as_deref(), answer(vote, proposal), code) {
        (Some("for"), ..) if has_sides => "You voted for it.".to_owned(),
        (Some("against"), ..) if has_sides => "You voted against it.".to_owned(),
        (Some("abstain"), ..) => "You abstained.".to_owned(),
        (_, Some(answer), _) => answer,
        (_, None, Some(code)) => {
            format!("Your answer is encrypted. Your ballot has the code {code}.")
        }
        _ if proposal.state.secret => "Your answer is encrypted.".to_owned(),
        _ => "Your answer is hidden until voting has ended.".to_owned(),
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
    let list = votes::OF_AGENT
        .of(voter)
        .with("proposal", proposal.proposal_id);
    let mut votes = visible_items(api, list.largest_pages().stale())
        .await?
        .into_iter();
    Ok(votes.rfind(|vote| vote.round == proposal.state.round))
}
