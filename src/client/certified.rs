//! Reads the statement that a committee has certified about a proposal.

use std::time::Duration;

use aegis_crypto::Certificate;
use aegis_ledger::{ProposalNo, Statement};

use crate::certificate::certificate;
use crate::encryption::CommitteeSource;
use crate::error::{ClientError, TrustError};
use crate::nodes::Client;

impl CommitteeSource {
    /// Waits for the certificate of a proposal, verifies it, and returns its statement.
    pub async fn certified(
        &self,
        client: &Client,
        proposal: ProposalNo,
        patience: Duration,
    ) -> Result<Statement, ClientError> {
        let forged =
            || TrustError::Forged(format!("the node has sent something else than the certificate of {proposal}"));
        let envelope = certificate(client, proposal, patience).await?.body;
        let unverified = Certificate::parse(&envelope).map_err(|_| forged())?;
        let committee = self.committee(client, unverified.epoch()).await?;
        let verified = unverified.verify(&committee).map_err(|error| TrustError::Forged(error.to_string()))?;
        let statement = Statement::parse(verified.statement()).map_err(|_| forged())?;
        if (statement.cluster, statement.proposal) == (self.cluster_id(client).await?, proposal) {
            Ok(statement)
        } else {
            Err(forged().into())
        }
    }
}
