//! The reasons why a certificate, a decision file or a bundle is not valid.

use aegis_crypto::merkle::ProofError;
use aegis_crypto::{Digest, JwsError};
use aegis_ledger::{AgentId, BallotFault, GenesisError, NamedRule, Outcome, RecountError, Refusal, UnprovenKey};

use crate::bundle::BundleError;
use crate::checkpoint::CheckpointFault;
use crate::decision_file::FormError;
use crate::epochs::EpochError;
use crate::findings::FindingFault;
use crate::fork::ForkFault;

/// A signature does not prove who has submitted a document.
#[derive(Debug, thiserror::Error)]
pub enum AuthorFault {
    #[error("the author's signature is invalid")]
    Signature(#[from] JwsError),
    #[error("the author's signature is for another cluster, agent or document")]
    OtherDocument,
    /// The signature is valid, but only a node says whose the key is.
    #[error(transparent)]
    Key(#[from] UnprovenKey),
}

/// The reason why a check failed.
#[derive(Debug, thiserror::Error)]
pub enum CheckFault {
    #[error("the bundle belongs to the cluster {found}, not to {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error("the {what} is {found}, but the certificate says {certified}")]
    Differs { what: &'static str, found: String, certified: String },
    #[error("the {what}'s digest is {found}, but the certificate says {certified}")]
    OtherText { what: &'static str, found: Digest, certified: Digest },
    #[error(transparent)]
    Author(#[from] AuthorFault),
    #[error("the proposal's document cannot be read")]
    Document(#[source] Refusal),
    #[error("voting opened, but the bundle has no terms")]
    NoTerms,
    #[error("voting never opened, but the bundle has {0}")]
    NotOpened(&'static str),
    #[error("the justification of ballot {number} has the digest {found}, but the voter signed {signed}")]
    Justification { number: u64, found: Digest, signed: String },
    #[error("the closing is not contested, but the bundle contains omitted ballots")]
    NotContested,
    #[error("{enough} committee members must object, each once and in the order of their seats, but {found} do")]
    TooFewObject { found: usize, enough: usize },
    #[error("an omitted ballot would not have counted")]
    NotOmitted(#[from] BallotFault),
    #[error("the vote is not secret, but the bundle has a decryption")]
    NotSecret,
    #[error("a secret vote has no evidence about ballots, but the bundle has some")]
    SecretEvidence,
    #[error("the closing is contested, but its ballots were decrypted")]
    ContestedDecryption,
    #[error("a signature under the joint key is malformed")]
    KeySignature,
    #[error("the bundle has a checkpoint, but also a reason why it has none")]
    CheckpointNotMissing,
    #[error(transparent)]
    Anchor(#[from] AnchorFault),
    #[error(transparent)]
    Body(#[from] BodyFault),
    #[error(transparent)]
    Bundle(#[from] BundleError),
    #[error(transparent)]
    Form(#[from] FormError),
    #[error(transparent)]
    Genesis(#[from] GenesisError),
    #[error(transparent)]
    Epoch(#[from] EpochError),
    #[error(transparent)]
    Checkpoint(#[from] CheckpointFault),
    #[error(transparent)]
    Fork(#[from] ForkFault),
    #[error(transparent)]
    Inclusion(#[from] ProofError),
    #[error(transparent)]
    Key(#[from] UnprovenKey),
    #[error(transparent)]
    Finding(#[from] FindingFault),
    #[error(transparent)]
    Recount(#[from] RecountError),
    #[error(transparent)]
    Rule(#[from] RuleFault),
    #[error(transparent)]
    Minutes(#[from] crate::minutes_fault::MinutesFault),
}

/// Fails if a value differs from the certified one.
pub(crate) fn same<T: PartialEq + ToString>(what: &'static str, found: T, certified: T) -> Result<(), CheckFault> {
    if found == certified {
        return Ok(());
    }
    Err(CheckFault::Differs { what, found: found.to_string(), certified: certified.to_string() })
}

/// The reason why a bundle does not prove an approval under the demanded rule.
#[derive(Debug, thiserror::Error)]
pub enum RuleFault {
    #[error("the proposal is not a request that follows a rule")]
    NoRule,
    #[error("the request follows the rule {found}, not {demanded}")]
    OtherRule { found: NamedRule, demanded: NamedRule },
    #[error("the request is {}, not approved", .0.as_str())]
    NotApproved(Outcome),
}

/// The reason why a decision is not proven under an anchor.
#[derive(Debug, thiserror::Error)]
pub enum AnchorFault {
    #[error("the anchor belongs to the cluster {found}, but the decision to {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error("the proof is not in the format tlog-proof")]
    Form,
    #[error("the proof's checkpoint does not belong to this cluster's log")]
    Checkpoint,
    #[error(
        "no quorum of the keys that follow from the anchor has cosigned the checkpoint; they end with epoch {newest}. \
         Either the proof is forged, or it needs a newer anchor, as after a founding"
    )]
    NoQuorum { newest: u64 },
    #[error("the proof is about entry {found}, but the closing has entry {expected}")]
    OtherEntry { found: u64, expected: u64 },
    #[error("the closing has no ballots, and only ballots tie the proposal's text to the audit log")]
    NoBallots,
}

/// The reason why a bundle is not the decision behind a body's ballot.
#[derive(Debug, thiserror::Error)]
pub enum BodyFault {
    #[error("its proposal is not a body's vote, or has no result that could be a ballot")]
    NoBallot,
    #[error("no counted ballot in the other bundles comes from this decision")]
    NotCounted,
    #[error("the ballot of {0} names this decision, but does not follow from it")]
    OtherBallot(AgentId),
}
