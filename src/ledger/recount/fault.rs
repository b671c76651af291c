//! Errors that a recount finds.

use aegis_crypto::claims::AgentType;
use aegis_crypto::secret::{CombineError, FalsePartialDecryption};
use aegis_crypto::{JwsError, Kid};

use crate::meetings::LogFault;
use crate::refusals::{MeetingFault, Refusal};
use crate::secret::KeyCertificateError;
use crate::types::AgentId;

/// The data of a closing are inconsistent.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecountError {
    #[error("elector {elector} is out of order or occurs twice")]
    Order {
        /// The first elector that is out of order.
        elector: AgentId,
    },
    #[error("{elector} is not one of the electors that the proposal's document names")]
    NotNamed {
        /// The first such elector.
        elector: AgentId,
    },
    /// An elector has an attribute that the policy cannot have given it.
    #[error("{elector} has {stated} as its {field}, and the policy gives it {given}")]
    Elector {
        elector: AgentId,
        /// The name of the attribute.
        field: &'static str,
        /// The value when voting opened.
        stated: String,
        /// A description of the possible values.
        given: String,
    },
    /// The terms contradict themselves, the proposal's document, the electorate or this binary.
    #[error("the terms have {stated} as their {field}, but {recomputed} is expected")]
    Terms {
        /// The name of the term.
        field: &'static str,
        /// The value in the terms.
        stated: String,
        /// The value that follows from the other data.
        recomputed: String,
    },
    /// No vote can open with this document and this policy.
    #[error("voting on this document cannot open under these terms")]
    Opening(#[source] Refusal),
    /// The vote breaks the rules of its meeting.
    #[error("the vote does not follow the rules of its meeting")]
    Meeting(#[source] MeetingFault),
    #[error(transparent)]
    MeetingLog(#[from] LogFault),
    /// A ballot is invalid.
    #[error("ballot {number} does not count")]
    Ballot {
        /// The ballot's number in the order of acceptance, from 1.
        number: u64,
        #[source]
        fault: Box<BallotFault>,
    },
    /// The statement contradicts the recount.
    #[error("the statement has {stated} as its {field}, but the recount gives {recounted}")]
    Statement {
        /// The field of the statement.
        field: &'static str,
        /// The value in the statement.
        stated: String,
        /// The value that the recount found.
        recounted: String,
    },
    /// The result of a secret vote does not follow from its ballots.
    #[error("the ballots are not decrypted correctly")]
    Decryption(#[source] Box<DecryptionFault>),
}

/// The reason why a ballot is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BallotFault {
    /// The text is not a well-formed ballot.
    #[error("it is not a well-formed ballot")]
    Form(#[source] Refusal),
    /// The signature is invalid.
    #[error("its signature is invalid")]
    Signature(#[source] JwsError),
    #[error("it names key {kid}, which {voter} never had")]
    UnknownKey {
        /// The voter that the ballot names.
        voter: AgentId,
        kid: Kid,
    },
    /// The ballot was signed for another vote.
    #[error("its signed `{field}` is {signed}, expected {expected}")]
    Mismatch {
        /// The name of the claim.
        field: &'static str,
        /// The signed value.
        signed: String,
        /// The value that is valid here.
        expected: String,
    },
    #[error("{voter} is not in the electorate")]
    NotAnElector { voter: AgentId },
    /// The registrar attests another weight than the one that was fixed when voting opened.
    #[error("the registrar attests that {voter} has the weight {attested}, but it counts with {frozen}")]
    Weight {
        voter: AgentId,
        /// The weight that the registrar attests.
        attested: String,
        /// The weight from which the voter's credits were computed.
        frozen: u32,
    },
    /// The proposal does not let agents of this type vote.
    #[error("the registrar attests that {voter} is of type {}, which cannot vote on this proposal", found.as_str())]
    Type {
        voter: AgentId,
        /// The type that the registrar attests.
        found: AgentType,
    },
    #[error("{voter} has a ballot already")]
    SecondBallot { voter: AgentId },
    #[error("it was signed at {iat} s, but voting ended at {deadline_s} s")]
    TooLate {
        /// When the ballot was signed, in Unix seconds.
        iat: i64,
        /// The deadline, in Unix seconds.
        deadline_s: u64,
    },
    #[error("it expired at {exp} s, but voting closed at {closed_s} s")]
    Expired {
        /// When the ballot expired, in Unix seconds.
        exp: i64,
        /// When voting closed, in Unix seconds.
        closed_s: u64,
    },
    /// Voting closed early, and did not have to wait for this voter.
    #[error("voting closed before its deadline and did not have to wait for a ballot of {voter}")]
    NotAwaited { voter: AgentId },
}

/// Why the decryption of a secret vote is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecryptionFault {
    #[error("the joint key has no valid certificate")]
    Certificate(#[source] KeyCertificateError),
    /// The certificate belongs to another key than the one that the voters have used.
    #[error("the ballots are encrypted to another joint key")]
    OtherKey,
    #[error("the round did not close with encrypted ballots to count")]
    NotSealed,
    #[error(transparent)]
    False(FalsePartialDecryption),
    #[error("the partial decryptions cannot be combined")]
    Combine(#[source] CombineError),
    #[error("the decrypted numbers of votes are greater than the number of voters")]
    Numbers,
}
