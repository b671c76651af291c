//! Texts of users, and answers in words.

use std::collections::BTreeMap;

use aegis_answers::proposals::Proposal;
use aegis_answers::votes::VoteEntry;
use aegis_ledger::{Principal, Rank};

/// A part of a text. A part with an address is a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TextPart {
    pub(super) text: String,
    pub(super) address: Option<String>,
}

/// Finds the links in a text: web addresses, and ids of proposals like `prop_17`. The parts together are the whole text.
pub(super) fn with_links(text: &str) -> Vec<TextPart> {
    let mut parts: Vec<TextPart> = Vec::new();
    for word in text.split_inclusive(char::is_whitespace) {
        let bare = word.trim_end();
        let start = bare.trim_start_matches(['(', '<', '"', '\'']);
        // Addresses cannot contain these characters.
        let start = start.split(['"', '<', '>']).next().unwrap_or_default();
        let start = start.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '\'']);
        let address = if start.starts_with("https://") || start.starts_with("http://") {
            Some(start.to_owned())
        } else {
            super::is_proposal(start).then(|| format!("/{start}"))
        };
        let mut put = |text: &str, address: Option<String>| match parts.last_mut() {
            _ if text.is_empty() => {}
            Some(last) if last.address.is_none() && address.is_none() => last.text.push_str(text),
            _ => parts.push(TextPart {
                text: text.to_owned(),
                address,
            }),
        };
        match address {
            None => put(word, None),
            Some(address) => {
                let (before, rest) = word.split_once(start).unwrap_or((word, ""));
                put(before, None);
                put(start, Some(address));
                put(rest, None);
            }
        }
    }
    parts
}

/// Names the author of a proposal at the beginning of a sentence.
pub(super) fn author_name(author: &Principal) -> String {
    match author {
        Principal::Administrator => "An administrator".to_owned(),
        other => other.to_string(),
    }
}

/// Returns the name of an option, which is its id if it has no other.
pub(super) fn option_name<'n>(names: &'n BTreeMap<&str, String>, id: &'n str) -> &'n str {
    names.get(id).map_or(id, String::as_str)
}

/// Sums up a result in a sentence.
pub(super) fn result_summary(proposal: &Proposal) -> String {
    let votes = &proposal.state.votes;
    match &proposal.state.winner {
        Some(winner) => format!(
            "{} wins.",
            option_name(&proposal.option_names(), winner.as_str())
        ),
        None if votes.heads.r#for + votes.heads.against > 0 => {
            format!(
                "{} for, {} against.",
                votes.heads.r#for, votes.heads.against
            )
        }
        None => format!("{} voted.", votes.total),
    }
}

/// Puts a voter's own answer into words.
pub(super) fn own_answer(vote: &VoteEntry, proposal: &Proposal) -> String {
    let names = proposal.option_names();
    let name = |id: &str| option_name(&names, id).to_owned();
    if let Some(ranking) = &vote.ranking {
        let ranks = (1_u32..).zip(ranking).map(|(place, rank)| match rank {
            Rank::One(id) => format!("{place} {}", name(id)),
            Rank::Equal(ids) => {
                let ids: Vec<_> = ids.iter().map(|id| name(id)).collect();
                format!("{place} {}", ids.join(" = "))
            }
        });
        return ranks.collect::<Vec<_>>().join(", ");
    }
    if let Some(approvals) = &vote.approvals {
        let approvals: Vec<_> = approvals.iter().map(|id| name(id)).collect();
        return approvals.join(", ");
    }
    if let Some(allocation) = &vote.allocation {
        let spent = allocation
            .iter()
            .map(|(id, credits)| format!("{}: {credits}", name(id)));
        return spent.collect::<Vec<_>>().join(", ");
    }
    match vote.vote.as_deref() {
        Some("for" | "approve") => "You voted for it.".to_owned(),
        Some("against" | "reject") => "You voted against it.".to_owned(),
        Some("abstain") => "You abstained.".to_owned(),
        Some(option) => name(option),
        None if proposal.state.secret => match vote.long_code.as_ref().or(vote.code.as_ref()) {
            Some(code) => format!("Your answer is encrypted. Your ballot has the code {code}."),
            None => "Your answer is encrypted.".to_owned(),
        },
        None => "Your answer is hidden until voting has ended.".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_found_and_the_text_stays_complete() {
        let text = "See prop_9, (https://example.org/a?b=1&c) or\njavascript:alert(1) prop_x \
                    <a href=https://example.org/\"x\"> (prop_7).";
        let parts = with_links(text);
        let whole: String = parts.iter().map(|part| part.text.as_str()).collect();
        assert_eq!(whole, text);
        let links: Vec<_> = parts
            .iter()
            .filter_map(|part| part.address.as_deref())
            .collect();
        assert_eq!(links, ["/prop_9", "https://example.org/a?b=1&c", "/prop_7"]);
    }
}
