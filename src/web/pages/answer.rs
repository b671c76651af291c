//! The answers of voters, in words.

use std::collections::BTreeMap;

use aegis_answers::proposals::Proposal;
use aegis_answers::votes::{self, VoteEntry};
use aegis_ledger::Rank;

use crate::api::{Api, ApiError, visible_items};

/// The names of a proposal's options, by their ids.
pub(super) struct OptionNames<'p>(BTreeMap<&'p str, String>);

impl<'p> OptionNames<'p> {
    /// Ballots and results contain only ids. So a name is followed by its id if it is blank, or if it could be taken
    /// for the name or the id of another option.
    pub(super) fn of(proposal: &'p Proposal) -> Self {
        let mut names = proposal.option_names();
        let fold = |text: &str| String::from_iter(text.split_whitespace()).to_lowercase();
        let folded = names.iter().map(|(id, name)| (*id, [fold(id), fold(name)]));
        let folded: Vec<_> = folded.collect();
        for ((id, name), (_, [_, own])) in names.iter_mut().zip(&folded) {
            let mut others = folded.iter().filter(|(other, _)| other != id);
            if own.is_empty() || others.any(|(_, words)| words.contains(own)) {
                *name = format!("{name} ({id})");
            }
        }
        Self(names)
    }

    /// An option without a name is known by its id.
    pub(super) fn get(&self, id: &str) -> String {
        self.0.get(id).map_or(id, String::as_str).to_owned()
    }
}

/// Puts an answer into a few words. Returns `None` if it is hidden or encrypted.
pub(super) fn answer(vote: &VoteEntry, proposal: &Proposal) -> Option<String> {
    let names = OptionNames::of(proposal);
    let has_options = !proposal.options().is_empty();
    let name = |id: &String| match id.as_str() {
        "for" if !has_options => "For".to_owned(),
        "against" if !has_options => "Against".to_owned(),
        "abstain" => "Abstained".to_owned(),
        id => names.get(id),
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
    Some(parts.join(", "))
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::pages::signed::tests::proposal;

    #[test]
    fn an_author_cannot_disguise_an_option_as_another() {
        for (names, expected) in [
            (json!(["Tea", "Cocoa"]), ["Tea", "Cocoa"]),
            (json!(["Tea", " tea"]), ["Tea (a)", " tea (b)"]),
            (json!(["B", "A"]), ["B (a)", "A (b)"]),
            (json!(["", "Tea"]), [" (a)", "Tea"]),
            (json!([1, "Tea"]), ["a", "b"]),
        ] {
            let proposal = proposal(&json!({"content": {"alternatives": names}}));
            let names = OptionNames::of(&proposal);
            assert_eq!(["a", "b"].map(|id| names.get(id)), expected);
        }
    }
}
