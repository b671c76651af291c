//! Checks a ballot form before a voter signs it, and casts the ballot.
//!
//! A ballot names its proposal by a digest, which people cannot read. This client therefore computes the digest itself,
//! from the proposal's text and the terms of the vote. If the node's form has another digest, nothing is signed.

use std::fmt::Display;

use aegis_answers::proposals::{BallotForm, KeyCertificateBody, SecretVoting, Voting};
use aegis_answers::votes::VoteRecorded;
use aegis_crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_crypto::{Committee, Digest};
use aegis_ledger::{AgentId, BallotAnswer, KeyCertificate, ProposalType, Terms, salted};
use serde::Deserialize;
use serde_json::Value;
use uuid::Uuid;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};
use crate::secret::{EncryptionError, certificate_of, encrypt};
use crate::signing::numbering::Numbering;
use crate::signing::statements::{Signer, VoterInput};

/// The API's error code if the ballots of a vote have to be encrypted.
const SECRET_VOTE: &str = "secret_vote";
/// The API's error code if voting has ended.
const VOTING_CLOSED: &str = "voting_closed";

/// A proposal, and its ballot form: the claims that all ballots on it have in common. The digest in the form has been
/// checked.
pub struct CheckedBallotForm {
    pub form: BallotForm,
    /// SHA-256 of the document.
    pub text: Digest,
    pub title: String,
    /// Whether the document asks for an approval.
    pub is_approval: bool,
    pub terms: Terms,
    /// Whether reasons are salted, so that nobody can guess them after they were erased.
    salts_reasons: bool,
    /// The number of options that a ballot may choose, if the document limits it.
    choice_limit: Option<u32>,
    /// The proposal's document.
    pub document: NodeAnswer,
    /// The committee's signatures under the key to which ballots are encrypted, if the vote is secret.
    pub(crate) key_certificate: Option<KeyCertificate>,
}

/// The fields of a proposal's document that matter to voters.
#[derive(Deserialize)]
struct ShownDocument {
    title: String,
    #[serde(default)]
    r#type: String,
    #[serde(default)]
    metadata: Value,
}

impl ShownDocument {
    /// Whether the author has asked for encrypted ballots.
    fn is_secret(&self) -> bool {
        self.metadata["aegis"]["results"] == "secret"
    }

    fn choice_limit(&self) -> Option<u32> {
        self.metadata["aegis"]["choose"].as_u64()?.try_into().ok()
    }
}

impl CheckedBallotForm {
    /// Reads a proposal that can be voted on.
    pub async fn read(client: &Client, proposal: impl Display) -> Result<Self, ClientError> {
        let proposal = &proposal.to_string();
        match client.voting(proposal).await {
            Ok(voting) => Self::of_voting(proposal, voting, None),
            Err(ClientError::Refused(problem)) if problem.code == SECRET_VOTE => {
                Self::of_secret_voting(proposal, client.secret_voting(proposal, false).await?)
            }
            Err(error) => Err(error),
        }
    }

    /// Reads the last round of a secret vote, also if voting has ended.
    pub async fn read_secret(client: &Client, proposal: impl Display) -> Result<Self, ClientError> {
        let proposal = &proposal.to_string();
        match Self::read(client, proposal).await {
            Err(ClientError::Refused(problem)) if problem.code == VOTING_CLOSED => {
                Self::of_secret_voting(proposal, client.secret_voting(proposal, true).await?)
            }
            read => read,
        }
    }

    fn of_secret_voting(proposal: &str, answer: Answer<SecretVoting>) -> Result<Self, ClientError> {
        let Answer { value: secret, raw } = answer;
        let value = Voting {
            document: secret.document,
            terms: secret.terms,
            ballot: secret.ballot,
            salts_reasons: false,
            reason_chars: None,
        };
        Self::of_voting(proposal, Answer { value, raw }, Some(secret.key_certificate))
    }

    fn of_voting(
        proposal: &str,
        answer: Answer<Voting>,
        key_certificate: Option<KeyCertificateBody>,
    ) -> Result<Self, ClientError> {
        let Answer { value: voting, raw } = answer;
        let document = NodeAnswer { body: voting.document.into(), ..raw };
        let key_certificate = certificate_of(&voting.terms, key_certificate);
        let key_certificate = key_certificate.map_err(|reason| ClientError::WrongBallotForm {
            endpoint: document.endpoint.clone(),
            reason: reason.to_owned(),
        })?;
        let checked = Self::check(proposal, voting.ballot, document, voting.terms)?;
        Ok(Self { salts_reasons: voting.salts_reasons, key_certificate, ..checked })
    }

    /// Returns a reason in the form in which it is signed.
    #[must_use]
    pub fn reason(&self, reason: Option<&str>) -> Option<String> {
        reason.map(
            |reason| if self.salts_reasons { salted(reason, Uuid::new_v4().into_bytes()) } else { reason.to_owned() },
        )
    }

    /// Checks that the ballot form belongs to this proposal, text and terms.
    fn check(proposal: &str, form: BallotForm, document: NodeAnswer, terms: Terms) -> Result<Self, ClientError> {
        let text = Digest::of(&document.body);
        let digest = terms.voting_digest(text);
        let shown: ShownDocument = document.read()?;
        let lie = if form.proposal.to_string() != proposal {
            format!("the node answered with the ballot of {} instead of that of {}", form.proposal, proposal)
        } else if form.digest != digest {
            format!("the ballot of {proposal} names the digest {}, but its text and terms have {digest}", form.digest)
        } else if shown.is_secret() && terms.joint_key.is_none() {
            // A dishonest node could hide that the vote is secret, to get a ballot that it can read.
            format!("the ballots of {proposal} are secret, but the node shows no key to encrypt them")
        } else {
            return Ok(Self {
                choice_limit: shown.choice_limit(),
                is_approval: shown.r#type == ProposalType::Approval.as_str(),
                title: shown.title,
                document,
                form,
                text,
                terms,
                salts_reasons: false,
                key_certificate: None,
            });
        };
        Err(ClientError::WrongBallotForm { endpoint: document.endpoint, reason: lie })
    }
}

impl CheckedBallotForm {
    /// The epoch of the committee that has made the key of a secret vote. `None` if the vote is not secret.
    #[must_use]
    pub fn key_epoch(&self) -> Option<u64> {
        let certificate = self.key_certificate.as_ref();
        certificate.map(|certificate| certificate.id.epoch)
    }

    /// Encrypts an answer, so that the seats could only read it together. `committee` must be that of the
    /// [key's epoch](Self::key_epoch).
    pub fn encrypt(
        &self,
        committee: &Committee,
        voter: &AgentId,
        said: &BallotAnswer,
        seed: &BallotSeed,
    ) -> Result<EncryptedBallot, EncryptionError> {
        let form = self.terms.ballot_form(self.choice_limit);
        let secret = self.key_certificate.as_ref().zip(form);
        let (certificate, form) = secret.ok_or(EncryptionError::NotSecret)?;
        encrypt(&self.form, &form, certificate, committee, voter, said, seed)
    }
}

impl Signer<'_> {
    /// Signs and sends a ballot. If `answer.again` is set, its `seq` is higher than that of the voter's earlier ballots,
    /// so it replaces them.
    pub async fn cast(
        &self,
        client: &Client,
        form: &BallotForm,
        answer: &VoterInput<'_>,
    ) -> Result<Answer<VoteRecorded>, ClientError> {
        let mut numbering = Numbering::new(client);
        loop {
            let seq = answer.again.then(|| numbering.draw());
            let ballot = self.ranked_vote(form, answer, seq);
            match client.cast(&ballot).await {
                Err(error) => numbering.pause(error).await?,
                cast => return cast,
            }
        }
    }
}
