//! Encrypts answers in secret votes, after verifying the committee's signatures under the key.

use std::path::{Path, PathBuf};

use aegis_client::{CheckedBallotForm, Client};
use aegis_crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_crypto::{Certificate, Committee, Digest};
use aegis_explain::SECRET_VOTE;
use aegis_ledger::{AgentId, BallotAnswer, Founding, Genesis};
use aegis_verify::Epochs;
use clap::Args;

use crate::auditor::verify;
use crate::connection::committee::{committee_changes, committee_of};
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;

const UNVERIFIED_COMMITTEE: &str = "the key was checked only against the committee that the node names; to rule out that \
    the node can read your choice, add --genesis";
const APPOINTED_COMMITTEE: &str = "the key cannot be checked. If administrators have appointed a new \
    committee, get their file from somebody you trust, and add it with --accept-founding FILE";

/// The documents with which a voter checks the key of a secret vote.
#[derive(Debug, Args)]
pub(crate) struct CommitteeArgs {
    /// In a secret vote: the cluster's genesis document, from someone you trust. Without it, a dishonest node could name
    /// a key with which it can read your choice
    #[arg(long, value_name = "FILE", env = "AEGIS_GENESIS")]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
}

impl CommitteeArgs {
    /// The trusted genesis document, if there is one, and the accepted foundings.
    pub(crate) fn trusted(&self) -> Option<(&Path, &[PathBuf])> {
        Some((self.genesis.as_deref()?, &self.accept_founding))
    }

    /// Returns these options as a shell needs them, each after a space.
    pub(crate) fn as_words(&self) -> String {
        let genesis = self.genesis.iter().map(|path| ("--genesis", path));
        let foundings = self.accept_founding.iter();
        let options = genesis.chain(foundings.map(|path| ("--accept-founding", path)));
        options
            .map(|(option, path)| format!(" {option} {}", quoted(&path.to_string_lossy())))
            .collect()
    }

    /// Says what a voter should know about a secret vote. Returns `None` if the vote is not secret.
    pub(crate) async fn encrypter<'b>(
        &self,
        console: &mut Console,
        client: &Client,
        ballot: &'b CheckedBallotForm,
    ) -> Result<Option<Encrypter<'b>>, Failure> {
        if ballot.key_epoch().is_some() {
            console.note(format_args!("the vote is {SECRET_VOTE}"))?;
            if self.genesis.is_none() {
                console.note(UNVERIFIED_COMMITTEE)?;
            }
        }
        let source = || CommitteeSource::read(self.genesis.as_deref(), &self.accept_founding);
        Encrypter::new(client, ballot, source).await
    }
}

/// Where the keys of the committee come from.
pub(crate) enum CommitteeSource {
    /// A genesis document, and the foundings that the voter accepts.
    Trusted(Box<Genesis>, Vec<Founding>),
    /// The nodes. A dishonest one can name a committee of its own.
    Nodes,
}

impl CommitteeSource {
    /// Reads the genesis document of the voter, if there is one.
    pub(crate) fn read(genesis: Option<&Path>, foundings: &[PathBuf]) -> Result<Self, Failure> {
        let Some(genesis) = genesis else {
            return Ok(Self::Nodes);
        };
        let (genesis, foundings) = verify::trusted_documents(genesis, foundings)?;
        Ok(Self::Trusted(Box::new(genesis), foundings))
    }

    pub(crate) async fn cluster_id(&self, client: &Client) -> Result<Digest, Failure> {
        match self {
            Self::Trusted(genesis, _) => Ok(genesis.cluster_id()),
            Self::Nodes => Ok(client.cluster_id().await?),
        }
    }

    /// Returns the committee that has made a key, unless administrators have replaced it since.
    pub(crate) async fn present_committee(
        &self,
        client: &Client,
        epoch: u64,
    ) -> Result<Committee, Failure> {
        if let Self::Trusted(_, foundings) = self
            && foundings.iter().any(|it| it.committee.epoch > epoch)
        {
            return Err(Failure::say(
                Exit::Negative,
                "the key belongs to a committee that administrators have replaced",
            ));
        }
        self.committee(client, epoch).await
    }

    /// Returns the committee of an epoch.
    pub(crate) async fn committee(
        &self,
        client: &Client,
        epoch: u64,
    ) -> Result<Committee, Failure> {
        let Self::Trusted(genesis, foundings) = self else {
            return committee_of(client, None, epoch).await;
        };
        let mut epochs = Epochs::of(genesis, foundings.clone()).map_err(Failure::failed)?;
        if epochs.committee(epoch).is_err() {
            for envelope in committee_changes(client).await? {
                // Older certificates decided on committees that are known already.
                let decided = Certificate::parse(envelope.as_bytes())
                    .map_err(Failure::failed)?
                    .epoch();
                if decided == epochs.newest().committee.epoch() {
                    epochs
                        .advance(envelope.as_bytes())
                        .map_err(Failure::failed)?;
                }
            }
        }
        let committee = committee_of(client, Some(&epochs), epoch).await;
        committee.map_err(|failure| failure.advise(APPOINTED_COMMITTEE))
    }
}

/// Encrypts ballots for one secret vote.
pub(crate) struct Encrypter<'b> {
    ballot: &'b CheckedBallotForm,
    committee: Committee,
}

impl<'b> Encrypter<'b> {
    /// Returns `None` if the vote is not secret.
    pub(crate) async fn new(
        client: &Client,
        ballot: &'b CheckedBallotForm,
        source: impl FnOnce() -> Result<CommitteeSource, Failure>,
    ) -> Result<Option<Self>, Failure> {
        let Some(epoch) = ballot.key_epoch() else {
            return Ok(None);
        };
        let committee = source()?.present_committee(client, epoch).await;
        let committee = committee.map_err(|failure| failure.noting("nothing was signed"))?;
        Ok(Some(Self { ballot, committee }))
    }

    /// Encrypts an answer with a new seed.
    pub(crate) fn encrypt(
        &self,
        voter: &AgentId,
        said: &BallotAnswer,
    ) -> Result<(EncryptedBallot, BallotSeed), Failure> {
        let seed = BallotSeed::generate().map_err(Failure::failed)?;
        Ok((self.encrypt_from(voter, said, &seed)?, seed))
    }

    pub(crate) fn encrypt_from(
        &self,
        voter: &AgentId,
        said: &BallotAnswer,
        seed: &BallotSeed,
    ) -> Result<EncryptedBallot, Failure> {
        let encrypted = self.ballot.encrypt(&self.committee, voter, said, seed);
        encrypted.map_err(Failure::failed)
    }
}

/// Returns an answer as it is signed: encrypted if the vote is secret.
pub(crate) async fn to_sign(
    client: &Client,
    ballot: &CheckedBallotForm,
    voter: &AgentId,
    said: BallotAnswer,
    source: impl FnOnce() -> Result<CommitteeSource, Failure>,
) -> Result<BallotAnswer, Failure> {
    Ok(match Encrypter::new(client, ballot, source).await? {
        Some(encrypter) => BallotAnswer::Encrypted(encrypter.encrypt(voter, &said)?.0),
        None => said,
    })
}

/// Fails if a ballot has a reason or a confidence, although the vote is secret. They would tell something about the
/// choice.
pub(crate) fn check_plain(
    ballot: &CheckedBallotForm,
    reason: Option<&str>,
    confidence: &str,
) -> Result<(), Failure> {
    if ballot.key_epoch().is_none() || (reason.is_none() && confidence == "1") {
        return Ok(());
    }
    Err(Failure::say(
        Exit::Usage,
        "this vote is secret, so a ballot has neither a reason nor a confidence; leave both out",
    ))
}
