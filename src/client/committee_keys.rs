//! The keys of a committee.

use aegis_crypto::Committee;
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
    Ok(found)
}
