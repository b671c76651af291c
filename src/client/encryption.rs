//! Encrypts answers in secret votes, after verifying the committee's signatures under the key.

use std::path::{Path, PathBuf};

use aegis_crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_crypto::{Certificate, Committee, Digest};
use aegis_ledger::{AgentId, BallotAnswer, Founding, Genesis};
use aegis_verify::{EpochError, Epochs};

use crate::ballot::CheckedBallotForm;
use crate::committee_keys::{committee_changes, committee_of};
use crate::error::{ClientError, TrustError};
use crate::nodes::Client;
use crate::trusted::trusted_documents;

/// The source of the committee's public keys.
pub enum CommitteeSource {
    /// A genesis document, and the foundings that the voter accepts.
    Trusted(Box<Genesis>, Vec<Founding>),
    /// The nodes. A dishonest one can name a committee of its own.
    Nodes,
}

impl CommitteeSource {
    /// Reads the genesis document of the voter, if there is one.
    pub fn read(genesis: Option<&Path>, foundings: &[PathBuf]) -> Result<Self, ClientError> {
        let Some(genesis) = genesis else {
            return Ok(Self::Nodes);
        };
        let (genesis, foundings) = trusted_documents(genesis, foundings)?;
        Ok(Self::Trusted(Box::new(genesis), foundings))
    }

    pub async fn cluster_id(&self, client: &Client) -> Result<Digest, ClientError> {
        match self {
            Self::Trusted(genesis, _) => Ok(genesis.cluster_id()),
            Self::Nodes => Ok(client.cluster_id().await?),
        }
    }

    /// Returns the committee that has made a key, unless administrators have replaced it since.
    pub async fn present_committee(&self, client: &Client, epoch: u64) -> Result<Committee, ClientError> {
        if let Self::Trusted(_, foundings) = self
            && foundings.iter().any(|it| it.committee.epoch > epoch)
        {
            return Err(TrustError::ReplacedCommittee.into());
        }
        self.committee(client, epoch).await
    }

    /// Returns the committee of an epoch.
    pub async fn committee(&self, client: &Client, epoch: u64) -> Result<Committee, ClientError> {
        let Self::Trusted(genesis, foundings) = self else {
            return committee_of(client, None, epoch).await;
        };
        let mut epochs = Epochs::of(genesis, foundings.clone()).map_err(|error| match error {
            EpochError::NoCommittee => TrustError::UnknownCommittee(error).into(),
            error => ClientError::invalid(error),
        })?;
        if epochs.committee(epoch).is_err() {
            for envelope in committee_changes(client).await? {
                // Older certificates decided on committees that are known already.
                let decided = Certificate::parse(envelope.as_bytes()).map_err(ClientError::invalid)?.epoch();
                if decided == epochs.newest().committee.epoch() {
                    epochs.advance(envelope.as_bytes()).map_err(ClientError::invalid)?;
                }
            }
        }
        let known = epochs.committee(epoch).map_err(TrustError::UnknownCommittee)?;
        Ok(known.committee.clone())
    }
}

/// Encrypts ballots for one secret vote.
pub struct Encrypter<'b> {
    ballot: &'b CheckedBallotForm,
    committee: Committee,
}

impl<'b> Encrypter<'b> {
    /// Returns `None` if the vote is not secret.
    pub async fn new(
        client: &Client,
        ballot: &'b CheckedBallotForm,
        source: impl FnOnce() -> Result<CommitteeSource, ClientError>,
    ) -> Result<Option<Self>, ClientError> {
        let Some(epoch) = ballot.key_epoch() else {
            return Ok(None);
        };
        let committee = source()?.present_committee(client, epoch).await;
        let committee = committee.map_err(|error| ClientError::UncheckedKey(Box::new(error)))?;
        Ok(Some(Self { ballot, committee }))
    }

    /// Encrypts an answer with a new seed.
    pub fn encrypt(&self, voter: &AgentId, said: &BallotAnswer) -> Result<(EncryptedBallot, BallotSeed), ClientError> {
        let seed = BallotSeed::generate().map_err(ClientError::invalid)?;
        Ok((self.encrypt_from(voter, said, &seed)?, seed))
    }

    pub fn encrypt_from(
        &self,
        voter: &AgentId,
        said: &BallotAnswer,
        seed: &BallotSeed,
    ) -> Result<EncryptedBallot, ClientError> {
        let encrypted = self.ballot.encrypt(&self.committee, voter, said, seed);
        encrypted.map_err(ClientError::invalid)
    }
}

/// Returns an answer as it is signed: encrypted if the vote is secret.
pub async fn to_sign(
    client: &Client,
    ballot: &CheckedBallotForm,
    voter: &AgentId,
    said: BallotAnswer,
    source: impl FnOnce() -> Result<CommitteeSource, ClientError>,
) -> Result<BallotAnswer, ClientError> {
    Ok(match Encrypter::new(client, ballot, source).await? {
        Some(encrypter) => BallotAnswer::Encrypted(encrypter.encrypt(voter, &said)?.0),
        None => said,
    })
}

/// Fails if a ballot has a reason or a confidence, although the vote is secret. They would tell something about the
/// choice.
pub fn check_plain(ballot: &CheckedBallotForm, reason: Option<&str>, confidence: &str) -> Result<(), ClientError> {
    if ballot.key_epoch().is_none() || (reason.is_none() && confidence == "1") {
        return Ok(());
    }
    Err(ClientError::RevealingBallot)
}
