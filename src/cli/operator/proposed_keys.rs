//! Finds the open votes on changes of the committee.

use std::collections::BTreeMap;

use aegis_answers::proposals::{ProposalCore, ProposalQuery};
use aegis_client::Client;
use aegis_ledger::{Principal, ProposalNo, ProposalType, SeatName, Status};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::terminal::failure::Failure;

pub(super) fn parse(json: &RawValue) -> Value {
    serde_json::from_str(json.get()).unwrap_or_default()
}

pub(super) async fn open_proposals(client: &Client) -> Result<Vec<ProposalCore>, Failure> {
    let query = ProposalQuery::of_type(ProposalType::ConfigurationChange);
    let changes = client.in_all_spaces().all_proposals(&query).await?.into_iter().map(|it| it.core);
    Ok(changes.filter(|it| it.status == Status::Voting).collect())
}

/// Returns the open votes on new keys, by the names of their seats. It takes only those of the administrator, since any agent
/// can propose a key of its own.
pub(super) async fn proposed_keys(client: &Client) -> Result<BTreeMap<SeatName, ProposalNo>, Failure> {
    let own = open_proposals(client).await?.into_iter().filter(|it| *it.author == Principal::Administrator);
    let seats = own.filter_map(|it| {
        Some((parse(&it.content)["committee"]["rotate"]["name"].as_str()?.parse().ok()?, *it.proposal_id))
    });
    Ok(seats.collect())
}
