//! Shows how each body of a federation has voted.

use aegis_answers::proposals::Proposal;
use aegis_answers::results::ProposalResults;
use aegis_answers::votes::VoteEntry;
use aegis_client::Client;
use aegis_explain::OptionLabels;
use aegis_explain::results::body_count;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};

use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

/// The number of names that are read at the same time.
const IN_FLIGHT: usize = 16;

/// Reads the ballots of bodies, sorted by their names.
pub(super) async fn fetch(client: &Client, results: &ProposalResults) -> Result<Vec<(String, VoteEntry)>, Failure> {
    if results.hidden || results.secret || results.results.total_votes == 0 {
        return Ok(Vec::new());
    }
    let votes = match client.votes_of_bodies(results.proposal_id).await {
        Err(error) if error.refusal() == Some("ballots_deleted") => return Ok(Vec::new()),
        page => page?.value.votes,
    };
    let named =
        stream::iter(votes).map(async |vote| Ok::<_, Failure>((client.agent(&vote.voter).await?.value.name, vote)));
    let mut bodies: Vec<_> = named.buffered(IN_FLIGHT).try_collect().await?;
    bodies.sort_by(|(a, _), (b, _)| a.cmp(b));
    Ok(bodies)
}

pub(super) fn table(bodies: &[(String, VoteEntry)], proposal: &Proposal) -> Option<TextTable> {
    let labels = OptionLabels::of(proposal);
    let mut table = TextTable::new(&["BODY", "VOTE", "ITS MEMBERS, AS IT REPORTS"]);
    for (name, vote) in bodies {
        let choice = labels.name(vote.vote.as_deref().unwrap_or_default());
        let count = vote.body.as_ref().map(|body| body_count(body, &labels));
        table.row(&[name, &choice, &count.unwrap_or_default()]);
    }
    (!bodies.is_empty()).then_some(table)
}
