//! The answer to a log entry, and its encoding.
//!
//! Answers are sent to the node that received the request, and stored for requests with an idempotency key. At
//! [level](Level) 1 the refusals in them are texts, from level 2 on typed reasons. An answer contains the level at
//! which it was given, so a repeated request gets the same answer after the level has risen.

use aegis_crypto::{Digest, Kid};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::refusals::refusal::Refused;
use crate::refusals::{Reason, Refusal};
use crate::types::{
    AgentId, CodecError, ErasureNo, LedgerTime, Level, LogIndex, ProposalNo, Status, TokenNo, VoteId, codec,
};

/// The answer to a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer<R = Refusal> {
    pub index: LogIndex,
    pub time: LedgerTime,
    /// Hash of the audit log's last entry, after this log entry.
    pub audit_head: Digest,
    pub outcome: Result<Receipt<R>, R>,
    /// The cluster's level when the answer was given.
    #[serde(skip)]
    pub level: Level,
}

/// The stored form. `H` is data that is stored in front of the answer, such as the digest of the request.
#[derive(Serialize, Deserialize)]
enum StoredAnswer<H, A> {
    V1(H, Answer<Refused<String>>),
    V2(H, A, Level),
}

impl Answer {
    /// Converts the answer to the form that is stored, so the first answer equals all repetitions.
    pub(crate) fn into_stored(self) -> Self {
        if self.level.stores_typed_refusals() {
            self
        } else {
            self.map(|refusal| refusal.map(|reason| Reason::Said(reason.to_string())))
        }
    }

    /// Encodes the answer for the node that received the request.
    pub fn encode(&self) -> Vec<u8> {
        self.encode_behind(())
    }

    /// Decodes the output of [`Answer::encode`].
    /// Fails if the bytes are not a valid encoding.
    pub fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        let ((), answer) = Self::decode_behind(bytes, "answer")?;
        Ok(answer)
    }

    pub(crate) fn encode_behind<H: Serialize>(&self, head: H) -> Vec<u8> {
        let stored = if self.level.stores_typed_refusals() {
            StoredAnswer::V2(head, self, self.level)
        } else {
            let said = |refusal: Refusal| refusal.map(|reason| reason.to_string());
            StoredAnswer::V1(head, self.clone().map(said))
        };
        codec::encode(&stored, codec::USUAL_BYTES)
    }

    pub(crate) fn decode_behind<H: DeserializeOwned>(
        bytes: &[u8],
        what: &'static str,
    ) -> Result<(H, Self), CodecError> {
        Ok(match codec::decode(bytes, what)? {
            StoredAnswer::V1(head, answer) => (head, answer.map(|refusal| refusal.map(Reason::Said))),
            StoredAnswer::V2(head, answer, level) => (head, Self { level, ..answer }),
        })
    }
}

impl<R> Answer<R> {
    fn map<S>(self, mut to: impl FnMut(R) -> S) -> Answer<S> {
        Answer {
            index: self.index,
            time: self.time,
            audit_head: self.audit_head,
            outcome: match self.outcome {
                Ok(receipt) => Ok(receipt.map(to)),
                Err(refusal) => Err(to(refusal)),
            },
            level: self.level,
        }
    }
}

/// The result of a successful command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Receipt<R = Refusal> {
    /// The command has no further result.
    Done,
    /// Agents were registered, or refused one by one.
    Agents(Vec<Result<AgentReceipt, R>>),
    Token(TokenNo),
    Proposed {
        proposal: ProposalNo,
        status: Status,
        created_at: LedgerTime,
        /// SHA-256 of the proposal's document.
        digest: Digest,
    },
    /// The status of a proposal changed.
    Stepped {
        proposal: ProposalNo,
        /// The new status.
        status: Status,
    },
    /// Ballots were cast, or refused one by one.
    Cast(Vec<Result<CastReceipt, R>>),
    /// The erasure of texts was ordered.
    ErasureOrdered {
        erasure: ErasureNo,
        /// The time from which on the texts are erased.
        due: LedgerTime,
    },
    /// A meeting with this id was planned.
    MeetingPlanned(Digest),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentReceipt {
    pub id: AgentId,
    /// The thumbprint of the agent's key.
    pub kid: Kid,
    /// Whether the registrar attests the agent's key.
    pub attested: bool,
}

/// An accepted ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CastReceipt {
    pub vote: VoteId,
    /// When the ballot was accepted.
    pub time: LedgerTime,
    /// Whether the same signed statement had been accepted before.
    pub repeated: bool,
}

impl<R> Receipt<R> {
    fn map<S>(self, to: impl FnMut(R) -> S) -> Receipt<S> {
        fn each<T, R, S>(items: Vec<Result<T, R>>, mut to: impl FnMut(R) -> S) -> Vec<Result<T, S>> {
            items.into_iter().map(|item| item.map_err(&mut to)).collect()
        }
        match self {
            Self::Done => Receipt::Done,
            Self::Agents(agents) => Receipt::Agents(each(agents, to)),
            Self::Token(token) => Receipt::Token(token),
            Self::Proposed { proposal, status, created_at, digest } => {
                Receipt::Proposed { proposal, status, created_at, digest }
            }
            Self::Stepped { proposal, status } => Receipt::Stepped { proposal, status },
            Self::Cast(ballots) => Receipt::Cast(each(ballots, to)),
            Self::ErasureOrdered { erasure, due } => Receipt::ErasureOrdered { erasure, due },
            Self::MeetingPlanned(id) => Receipt::MeetingPlanned(id),
        }
    }
}

impl<T> Refused<T> {
    /// Converts the refusal's reason.
    pub(crate) fn map<U>(self, to: impl FnOnce(T) -> U) -> Refused<U> {
        match self {
            Self::UnknownProposal { proposal } => Refused::UnknownProposal { proposal },
            Self::UnknownVoter { agent } => Refused::UnknownVoter { agent },
            Self::NotEligible { agent, proposal, reason } => Refused::NotEligible { agent, proposal, reason },
            Self::BadSignature { reason } => Refused::BadSignature { reason: to(reason) },
            Self::StatementMismatch { field, signed, expected } => {
                Refused::StatementMismatch { field, signed, expected }
            }
            Self::Replayed { jti, vote } => Refused::Replayed { jti, vote },
            Self::AlreadyVoted { vote, conflicting } => Refused::AlreadyVoted { vote, conflicting },
            Self::Outranked { vote, seq, iat } => Refused::Outranked { vote, seq, iat },
            Self::NotOpen { proposal, status } => Refused::NotOpen { proposal, status },
            Self::VotingClosed { proposal, status } => Refused::VotingClosed { proposal, status },
            Self::ExpiredStatement { field, signed, now_s, expected } => {
                Refused::ExpiredStatement { field, signed, now_s, expected: to(expected) }
            }
            Self::InvalidChoice { choice, expected } => Refused::InvalidChoice { choice, expected: to(expected) },
            Self::InvalidConfidence { confidence } => Refused::InvalidConfidence { confidence },
            Self::UnknownAgent { agent } => Refused::UnknownAgent { agent },
            Self::AgentExists { agent } => Refused::AgentExists { agent },
            Self::AgentRemoved { agent } => Refused::AgentRemoved { agent },
            Self::KeyInUse { kid, agent } => Refused::KeyInUse { kid, agent },
            Self::InvalidField { field, reason } => Refused::InvalidField { field, reason: to(reason) },
            Self::PolicyViolation { rule, detail } => Refused::PolicyViolation { rule, detail: to(detail) },
            Self::Forbidden { who, action } => Refused::Forbidden { who, action: to(action) },
            Self::IllegalTransition { proposal, status, action } => {
                Refused::IllegalTransition { proposal, status, action: to(action) }
            }
            Self::TooEarly { proposal, action, until } => Refused::TooEarly { proposal, action: to(action), until },
            Self::TooManyOpen { author, open, limit } => Refused::TooManyOpen { author, open, limit },
            Self::IdempotencyMismatch { key } => Refused::IdempotencyMismatch { key },
            Self::UnknownToken { token } => Refused::UnknownToken { token },
            Self::StaleReport { last } => Refused::StaleReport { last },
            Self::UnknownSeat { name } => Refused::UnknownSeat { name },
            Self::SeatExists { name } => Refused::SeatExists { name },
            Self::SeatKeyInUse { kid, holder } => Refused::SeatKeyInUse { kid, holder: to(holder) },
            Self::NoCommittee => Refused::NoCommittee,
            Self::UnknownClosing { ordinal } => Refused::UnknownClosing { ordinal },
            Self::BadCertificate { ordinal, reason } => Refused::BadCertificate { ordinal, reason: to(reason) },
            Self::CertificateMismatch { ordinal, field, certified, expected } => {
                Refused::CertificateMismatch { ordinal, field, certified, expected }
            }
            Self::NotCertified { proposal } => Refused::NotCertified { proposal },
            Self::Unsigned { command, signers } => Refused::Unsigned { command, signers: to(signers) },
            Self::StaleSeq { seq, last } => Refused::StaleSeq { seq, last },
            Self::UnknownPolicy { name } => Refused::UnknownPolicy { name },
            Self::DelegationCycle { from, to } => Refused::DelegationCycle { from, to },
            Self::TooLate { proposal, action, until } => Refused::TooLate { proposal, action: to(action), until },
            Self::AlreadyAppealed { agent, proposal } => Refused::AlreadyAppealed { agent, proposal },
            Self::AlreadyJudged { agent, proposal } => Refused::AlreadyJudged { agent, proposal },
            Self::NoBallot { agent, proposal, round } => Refused::NoBallot { agent, proposal, round },
            Self::SecretVote => Refused::SecretVote,
            Self::DelegationCircle { to, hops } => Refused::DelegationCircle { to, hops },
            Self::AlreadyAsked { proposal } => Refused::AlreadyAsked { proposal },
            Self::NonceInUse { nonce, proposal } => Refused::NonceInUse { nonce, proposal },
            Self::ApprovalUsed { proposal } => Refused::ApprovalUsed { proposal },
        }
    }
}
