//! Reads the definitions of signers from certified documents, and not from a node's summary.

use std::time::Duration;

use aegis_crypto::Digest;
use aegis_explain::signing::definition_in;
use aegis_ledger::{Document, Name, Outcome, ProposalNo, SignerDefinition, SpaceId};

use crate::encryption::CommitteeSource;
use crate::error::{ClientError, TrustError};
use crate::nodes::Client;

/// A decision that has created or changed a signer. No certificate shows whether it is the newest one.
pub struct CertifiedDefinition {
    pub proposal: ProposalNo,
    /// SHA-256 of the proposal's document.
    pub digest: Digest,
    pub space: Option<SpaceId>,
    /// The proposal whose definition this one has replaced. `None` if it has created the signer.
    pub replaced: Option<ProposalNo>,
    pub definition: SignerDefinition,
}

impl CertifiedDefinition {
    /// Fails unless the committee has certified that this proposal was approved, and it defines the signer `name`.
    pub async fn read(
        client: &Client,
        source: &CommitteeSource,
        name: &Name,
        proposal: ProposalNo,
    ) -> Result<Self, ClientError> {
        let forged = || TrustError::Forged(format!("{proposal} has not defined the signer {name}"));
        let statement = source.certified(client, proposal, Duration::ZERO).await?;
        let text = client.document(proposal).await?.body;
        let digest = Digest::of(&text);
        if (statement.outcome, statement.proposal_digest) != (Outcome::Approved, digest) {
            return Err(forged().into());
        }
        let unknown = format!("this version of aegis cannot read the definition of {name}");
        let document = Document::parse(&String::from_utf8_lossy(&text)).map_err(ClientError::context(&unknown))?;
        match definition_in(&document) {
            Some((named, definition)) if named.name == *name && named.definition < Some(proposal) => {
                Ok(Self { proposal, digest, space: document.space, replaced: named.definition, definition })
            }
            Some(_) => Err(forged().into()),
            None => Err(TrustError::Forged(format!("{proposal} defines no signer, or {unknown}")).into()),
        }
    }

    /// Follows the replaced definitions back to the decision that has created the signer.
    pub async fn creation(
        &self,
        client: &Client,
        source: &CommitteeSource,
        name: &Name,
    ) -> Result<(ProposalNo, Digest), ClientError> {
        let (mut first, mut replaced) = ((self.proposal, self.digest), self.replaced);
        while let Some(proposal) = replaced {
            let earlier = Self::read(client, source, name, proposal).await?;
            (first, replaced) = ((proposal, earlier.digest), earlier.replaced);
        }
        Ok(first)
    }
}
