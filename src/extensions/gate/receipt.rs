//! Verifies the receipt of an approval, which proves that approvers agreed.

use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, ClientError, certificate, download, trusted};
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, Choice, Outcome, ProposalNo};

use crate::error::GateError;

/// The files from someone whom the requester trusts.
#[derive(Clone, Debug)]
pub struct TrustedFiles {
    pub genesis: Option<PathBuf>,
    /// The files with which administrators have replaced the committee.
    pub foundings: Vec<PathBuf>,
    /// Whether to accept approvals from a cluster without a committee, whose nodes could forge them.
    pub accepts_uncertified: bool,
}

/// The trusted documents that receipts are verified with.
pub struct Trust<'t> {
    genesis: &'t Path,
    foundings: &'t [PathBuf],
    /// How many dishonest nodes the committee tolerates.
    liars_max: usize,
}

/// The number of nodes that have to confirm the use of an approval, so that one of them is honest.
pub(crate) fn confirmations_needed(trust: Option<&Trust<'_>>) -> usize {
    trust.map_or(1, |trust| trust.liars_max + 1)
}

impl TrustedFiles {
    /// Returns the documents to verify receipts with, or `None` if the user trusts the cluster without a receipt. Fails
    /// before anybody is asked if no receipt could be verified.
    pub async fn begin(&self, client: &Client) -> Result<Option<Trust<'_>>, GateError> {
        let trust = self.trust(client).await?;
        if let Some(file) = &self.genesis {
            check_cluster(file, client).await?;
        }
        Ok(trust)
    }

    async fn trust(&self, client: &Client) -> Result<Option<Trust<'_>>, GateError> {
        let foundings = &self.foundings[..];
        let files = self.genesis.as_deref();
        let liars_max = match files {
            Some(genesis) => trusted::liars_max(genesis, foundings)?,
            None => None,
        };
        // If the user's files name a committee, no node can deny it.
        let is_certified = liars_max.is_some() || client.has_committee(&client.genesis().await?).await?;
        match files {
            Some(genesis) if is_certified => Ok(Some(Trust { genesis, foundings, liars_max: liars_max.unwrap_or(0) })),
            None if is_certified => Err(GateError::NoGenesis),
            _ if !self.accepts_uncertified => Err(GateError::NoCommittee),
            _ => Ok(None),
        }
    }
}

/// Fails if the genesis document belongs to another cluster than the nodes.
async fn check_cluster(file: &Path, client: &Client) -> Result<(), GateError> {
    let (expected, found) = (trusted::cluster_of(file)?, client.cluster_id().await?);
    if expected == found {
        return Ok(());
    }
    let genesis = file.to_owned();
    Err(GateError::OtherCluster { genesis, expected, found })
}

impl Trust<'_> {
    /// Downloads the receipt, verifies it and recounts the answers. Fails unless they approve this document.
    /// Returns those who have approved it.
    pub async fn check(
        &self,
        client: &Client,
        id: ProposalNo,
        document: Digest,
        patience: Duration,
    ) -> Result<Vec<AgentId>, GateError> {
        certificate(client, id, patience).await?;
        let folder = tempfile::tempdir().map_err(ClientError::context("cannot create a temporary folder"))?;
        let bundle = folder.path().join("bundle");
        download::save(&mut client.bundle(id, None, false).await?, &bundle).await?;
        let statement = trusted::proven(&bundle, self.genesis, self.foundings)?;
        let is_this = statement.proposal_digest == document && statement.proposal == id;
        match statement.outcome {
            Outcome::Approved if is_this => {
                let mut answers = trusted::last_ballots(&bundle, &statement, |_| true)?;
                answers.retain(|_, ballot| ballot.said.choice() == Some(Choice::For.as_str()));
                Ok(answers.into_keys().collect())
            }
            Outcome::Approved => Err(GateError::OtherReceipt),
            other => Err(GateError::Contradicted(other)),
        }
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::{Jwk, SecretKey};
    use aegis_ledger::{Genesis, GenesisDocument, GenesisSeat, initial_policies_digest};

    use super::*;

    fn genesis(seats: u8) -> Vec<u8> {
        let jwk = |seed| Jwk::from(SecretKey::from_seed(&[seed; 32]).public());
        let seat = |seat: u8| GenesisSeat { seat: seat.into(), name: format!("node-{seat}"), public_key: jwk(seat) };
        let document = GenesisDocument {
            rules: None,
            deciders: std::collections::BTreeSet::new(),
            version: Genesis::VERSION,
            name: "trial".into(),
            created_at: "2027-01-01T00:00:00Z".into(),
            nonce: Digest::of("nonce"),
            registrar: jwk(seats),
            administrators: vec![jwk(seats + 1)],
            policies: initial_policies_digest(),
            committee: (0..seats).map(seat).collect(),
        };
        serde_json::to_vec(&document).unwrap()
    }

    #[tokio::test]
    async fn nodes_cannot_deny_the_committee_of_a_genesis_document() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("genesis.json");
        std::fs::write(&file, genesis(4)).unwrap();
        let trust = TrustedFiles { genesis: Some(file), foundings: Vec::new(), accepts_uncertified: true };
        // Another test may have installed the provider already.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        // No node listens at this address.
        let nodes = ["http://127.0.0.1:1".to_owned()];
        let client = Client::new(&nodes, None, None, Duration::from_secs(1)).unwrap();
        let begun = trust.trust(&client).await.unwrap();
        assert_eq!(begun.map(|trust| trust.liars_max), Some(1));
    }
}
