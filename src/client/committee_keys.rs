//! The keys of a committee.

use aegis_answers::proposals::ProposalQuery;
use aegis_crypto::{Certificate, Committee};
use aegis_ledger::{ProposalType, Statement};
use aegis_verify::Epochs;

use crate::error::ClientError;
use crate::nodes::Client;

/// The committee's keys in an epoch: verified from the trusted genesis document on, or else as the node reports them.
pub async fn committee_of(client: &Client, trusted: Option<&Epochs>, epoch: u64) -> Result<Committee, ClientError> {
    if let Some(epochs) = trusted {
        let known = epochs.committee(epoch).map_err(ClientError::invalid)?;
        return Ok(known.committee.clone());
    }
    let committee = client.committee_of_epoch(epoch).await?;
    let keys = committee.members.iter().map(|seat| *seat.public_key.public_key()).collect();
    Committee::new(epoch, keys).map_err(ClientError::invalid)
}

/// Fetches the certificates that decided on later committees, in the order of their epochs.
pub async fn committee_changes(client: &Client) -> Result<Vec<String>, ClientError> {
    let mut found = Vec::new();
    for epoch in 1..=client.committee().await?.epoch {
        found.extend(client.committee_of_epoch(epoch).await?.value.certificate);
    }
    if found.is_empty() { changes_among_proposals(client).await } else { Ok(found) }
}

/// Finds the same certificates on nodes of version 0.3 and older, which do not send them with the committee.
async fn changes_among_proposals(client: &Client) -> Result<Vec<String>, ClientError> {
    // These decisions are in the space `default`, whichever space the user works in.
    let client = client.in_all_spaces();
    let query = ProposalQuery::of_type(ProposalType::ConfigurationChange);
    let changes = client.all_proposals(&query).await?;
    let mut found = Vec::new();
    for change in changes.iter().filter(|change| change.state.certified) {
        let answer = client.certificate(change.proposal_id, None).await?;
        let envelope = String::from_utf8(answer.body.to_vec()).map_err(ClientError::invalid)?;
        let certificate = Certificate::parse(envelope.as_bytes()).map_err(ClientError::invalid)?;
        let statement = Statement::parse(certificate.statement()).map_err(ClientError::invalid)?;
        if statement.next_committee.is_some() {
            found.push((certificate.epoch(), envelope));
        }
    }
    found.sort();
    Ok(found.into_iter().map(|(_, envelope)| envelope).collect())
}
