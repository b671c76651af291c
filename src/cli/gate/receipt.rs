//! Verifies the receipt of an approval, which proves that approvers agreed.

use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, certificate};
use aegis_crypto::Digest;
use aegis_ledger::{Outcome, ProposalNo};
use clap::Args;

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::{auditor::verify, connection::download};

/// Options for verifying the receipt of an approval.
#[derive(Clone, Debug, Args)]
pub(crate) struct TrustArgs {
    /// The cluster's genesis document, from someone you trust. It is needed to verify that an approval is genuine
    #[arg(long, value_name = "FILE", env = "AEGIS_GENESIS")]
    pub(crate) genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub(crate) accept_founding: Vec<PathBuf>,
    /// Accept approvals from a cluster without a committee, whose nodes could forge them
    #[arg(long, hide_short_help = true)]
    accept_uncertified: bool,
}

/// The trusted documents that receipts are verified with.
pub(crate) struct Trust<'t> {
    genesis: &'t Path,
    foundings: &'t [PathBuf],
    /// How many dishonest nodes the committee tolerates.
    pub(crate) liars_max: usize,
}

impl TrustArgs {
    /// Returns the documents to verify receipts with, or `None` if the user trusts the cluster without a receipt. Fails
    /// before anybody is asked if no receipt could be verified.
    pub(crate) async fn begin(&self, client: &Client) -> Result<Option<Trust<'_>>, Failure> {
        let trust = self.trust(client).await?;
        if let Some(file) = &self.genesis {
            check_cluster(file, client).await?;
        }
        Ok(trust)
    }

    async fn trust(&self, client: &Client) -> Result<Option<Trust<'_>>, Failure> {
        let foundings = &self.accept_founding[..];
        let files = self.genesis.as_deref();
        let liars_max = match files {
            Some(genesis) => verify::liars_max(genesis, foundings)?,
            None => None,
        };
        // If the user's files name a committee, no node can deny it.
        let is_certified =
            liars_max.is_some() || client.has_committee(&client.genesis().await?).await?;
        match files {
            Some(genesis) if is_certified => Ok(Some(Trust {
                genesis,
                foundings,
                liars_max: liars_max.unwrap_or(0),
            })),
            None if is_certified => Err(Failure::say(
                Exit::Usage,
                "--genesis is missing: the cluster's genesis document, which is needed to verify the approval",
            )
            .advise("get genesis.json from someone you trust; `aegis init` created it")),
            _ if !self.accept_uncertified => Err(Failure::say(
                Exit::Usage,
                "this cluster has no committee, so nothing would prove that an approval is genuine",
            )
            .advise("to trust its nodes, add --accept-uncertified")),
            _ => Ok(None),
        }
    }
}

/// Fails if the genesis document belongs to another cluster than the nodes.
async fn check_cluster(file: &Path, client: &Client) -> Result<(), Failure> {
    let (expected, found) = (verify::cluster_of(file)?, client.cluster_id().await?);
    if expected == found {
        return Ok(());
    }
    let file = file.display();
    let what = format!(
        "{file} belongs to the cluster {expected}, but --endpoint leads to the cluster {found}"
    );
    Err(Failure::say(Exit::Usage, what).advise("nobody was asked"))
}

impl Trust<'_> {
    /// Downloads the receipt, verifies it and recounts the answers. Fails unless they approve this document.
    pub(crate) async fn check(
        &self,
        console: &mut Console,
        client: &Client,
        id: ProposalNo,
        document: Digest,
        patience: Duration,
    ) -> Result<(), Failure> {
        certificate(client, id, patience).await?;
        let folder =
            tempfile::tempdir().map_err(Failure::context("cannot create a temporary folder"))?;
        let bundle = folder.path().join("bundle");
        download::save(&mut client.bundle(id, None, false).await?, &bundle).await?;
        let statement = verify::proven(console, &bundle, self.genesis, self.foundings)?;
        let is_this = statement.proposal_digest == document && statement.proposal == id;
        match statement.outcome {
            Outcome::Approved if is_this => Ok(()),
            Outcome::Approved => Err(Failure::say(
                Exit::InDoubt,
                "the receipt is for another request",
            )),
            other => Err(Failure::say(
                Exit::InDoubt,
                format_args!("by its receipt, the request was {}", other.as_str()),
            )),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::auditor::verify::tests::genesis;

    #[tokio::test]
    async fn nodes_cannot_deny_the_committee_of_a_genesis_document() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("genesis.json");
        std::fs::write(&file, genesis(4).bytes()).unwrap();
        let trust = TrustArgs {
            genesis: Some(file),
            accept_founding: Vec::new(),
            accept_uncertified: true,
        };
        // Another test may have installed the provider already.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        // No node listens at this address.
        let nodes = ["http://127.0.0.1:1".to_owned()];
        let client = Client::new(&nodes, None, None, Duration::from_secs(1)).unwrap();
        let begun = trust.trust(&client).await.unwrap();
        assert_eq!(begun.map(|trust| trust.liars_max), Some(1));
    }
}
