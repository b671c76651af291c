//! The electors of a proposal, and which of them have not voted yet.

use std::collections::BTreeSet;

use aegis_answers::governance::ProposalElector;
use aegis_answers::proposals::Proposal;
use aegis_answers::votes::OpenVote;
use aegis_client::{Client, ClientError};
use aegis_explain::results::quorum_after_removal;
use aegis_ledger::{AgentId, Standing, Status};

use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};

/// The electors of a larger electorate are not fetched.
const ELECTORS_MAX: u64 = 10_000;
/// The number of names that a list shows.
const NAMES_SHOWN: usize = 10;

/// The electors of a proposal, and who has voted. Empty if the electorate is too large to fetch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Electors {
    all: Vec<ProposalElector>,
    voters: BTreeSet<AgentId>,
}

impl Electors {
    /// Fetches the electors of a proposal, and who has voted in its current round. Empty unless voting is open.
    pub(crate) async fn fetch(client: &Client, proposal: &Proposal) -> Result<Self, Failure> {
        let (id, state) = (*proposal.proposal_id, &proposal.state);
        let is_small = state.electorate_size.is_some_and(|size| size <= ELECTORS_MAX);
        if proposal.status != Status::Voting || !is_small {
            return Ok(Self::default());
        }
        let votes = client.votes(id).await?.into_iter().filter(|vote| vote.round == state.round);
        Ok(Self { all: client.electorate(id).await?, voters: votes.map(|vote| vote.voter).collect() })
    }

    /// Lists the electors, if they were fetched.
    pub(crate) fn names(&self) -> Option<String> {
        shown(self.all.iter().map(|elector| elector.agent_id.to_string()))
    }

    /// Lists the electors who can still vote, each with its delegate.
    pub(crate) fn awaited(&self) -> Option<String> {
        let votes = |elector: &&ProposalElector| may_vote(elector) && !self.voters.contains(&elector.agent_id);
        let names = self.all.iter().filter(votes).map(|elector| {
            let id = &elector.agent_id;
            match &elector.delegate {
                Some(delegate) => format!("{id} (delegates to {delegate})"),
                None => id.to_string(),
            }
        });
        shown(names)
    }

    /// Lists the electors who were removed or suspended before they voted.
    pub(crate) fn departed(&self) -> Option<String> {
        let departed = self.all.iter().filter(|elector| !may_vote(elector));
        let ids = departed.map(|elector| &elector.agent_id);
        shown(ids.filter(|id| !self.voters.contains(id)).map(ToString::to_string))
    }
}

fn may_vote(elector: &ProposalElector) -> bool {
    let status = elector.status.as_ref();
    status.is_none_or(|it| *it == Standing::Active || *it == Standing::Restricted)
}

/// Warns of the open votes whose quorum counts on an agent that is about to be removed. On a terminal, it asks whether to
/// go on.
pub(crate) async fn confirm_departure(console: &mut Console, client: &Client, agent: &AgentId) -> Result<(), Failure> {
    let (lines, is_needed) = match awaiting_votes(client, agent).await {
        Ok((lines, _)) if lines.is_empty() => return Ok(()),
        Ok(found) => found,
        // The removal itself reports an unknown agent.
        Err(ClientError::Refused(problem)) if problem.status == 404 => return Ok(()),
        // The user may be allowed to remove an agent, but not to read votes.
        Err(error) => {
            console.note(format_args!("cannot list the open votes: {error}"));
            return Ok(());
        }
    };
    let doubt =
        format!("{agent} has not voted in votes that are still open:\n{lines}A removal does not lower their quorum");
    // A script is not stopped by votes in which the agent has a delegate.
    let goes_on = if is_needed {
        console.goes_on(&doubt)?
    } else {
        console.note(doubt);
        console.confirm_if_typed("Continue?")?
    };
    if goes_on { Ok(()) } else { Err(Failure::say(Exit::Failed, "not confirmed; nothing was changed")) }
}

/// Returns a line for each open vote in which the agent has not voted, and whether it lacks a delegate in one.
async fn awaiting_votes(client: &Client, agent: &AgentId) -> Result<(String, bool), ClientError> {
    let mut open = client.open_votes(agent).await?;
    open.retain(OpenVote::awaits_agent);
    let mut lines = Vec::new();
    for OpenVote { proposal, .. } in open.iter().take(NAMES_SHOWN) {
        let (id, title) = (*proposal.proposal_id, plain(&proposal.title));
        let quorum = quorum_after_removal(&client.results(id).await?.value);
        lines.push(format!("  {id} ({title}): {quorum}\n"));
    }
    if let more @ 1.. = open.len().saturating_sub(NAMES_SHOWN) {
        lines.push(format!("  and {more} more\n"));
    }
    Ok((lines.concat(), open.iter().any(|vote| vote.delegate.is_none())))
}

/// Joins the first names, and adds the number of the others.
pub(crate) fn shown(names: impl Iterator<Item = String>) -> Option<String> {
    let names: Vec<String> = names.collect();
    let first = names.iter().take(NAMES_SHOWN).cloned().collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(NAMES_SHOWN) {
        _ if names.is_empty() => None,
        0 => Some(first),
        more => Some(format!("{first} and {more} more")),
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Creates electors, of whom `voters` have voted.
    pub(crate) fn electors(json: &str, voters: &[&str]) -> Electors {
        let json = json.replace('}', r#", "power": 1, "credits": 0}"#);
        Electors {
            all: serde_json::from_str(&json).unwrap(),
            voters: voters.iter().map(|voter| voter.parse().unwrap()).collect(),
        }
    }

    #[test]
    fn electors_who_can_still_vote_are_listed() {
        let electors = electors(
            r#"[{"agent_id": "ann", "delegate": "ben", "status": "active"},
                {"agent_id": "ben", "status": "active"}, {"agent_id": "cem"},
                {"agent_id": "dan", "status": "removed"}]"#,
            &["ben"],
        );
        assert_eq!(electors.names().as_deref(), Some("ann, ben, cem, dan"));
        assert_eq!(electors.awaited().as_deref(), Some("ann (delegates to ben), cem"));
        assert_eq!(electors.departed().as_deref(), Some("dan"));
        assert_eq!(Electors::default().awaited(), None);
    }

    #[test]
    fn a_long_list_of_electors_ends_with_the_number_of_the_others() {
        let names = (0..12).map(|n| format!("a{n}"));
        let expected = "a0, a1, a2, a3, a4, a5, a6, a7, a8, a9 and 2 more";
        assert_eq!(shown(names).as_deref(), Some(expected));
    }
}
