//! The keys of a committee.

use aegis_client::Client;
use aegis_crypto::Committee;
use aegis_verify::Epochs;

use crate::terminal::failure::Failure;

/// The committee's keys in an epoch: verified from the trusted genesis document on, or else as the node reports them.
pub(crate) async fn committee_of(
    client: &Client,
    trusted: Option<&Epochs>,
    epoch: u64,
) -> Result<Committee, Failure> {
    if let Some(epochs) = trusted {
        let known = epochs.committee(epoch).map_err(Failure::failed)?;
        return Ok(known.committee.clone());
    }
    let committee = client.committee_of_epoch(epoch).await?;
    let keys = committee.members.iter();
    let keys = keys.map(|seat| *seat.public_key.public_key()).collect();
    Committee::new(epoch, keys).map_err(Failure::failed)
}
