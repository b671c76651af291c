//! Says for each refusal of a ballot whether a leader can arrange it.
//!
//! A leader chooses when a ballot arrives, what comes before it, and which reason text is sent with it. So a refusal is
//! final only if none of these can be its cause.

use crate::refusals::{Ineligibility, Reason, Refusal};

/// The cause of a ballot's refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusalCause {
    /// The signed bytes, or other ballots of the same voter. The ballot will never count.
    Ballot,
    /// The voter's rights, keys or quota when the ballot arrived. It may count if it is sent again later.
    Voter,
    /// The time at which the ballot arrived, or the data that came with it.
    Delivery,
}

impl Refusal {
    /// Returns true if the ballot or its voter is the [cause](Self::cause) of the refusal, and false if its delivery is.
    pub fn is_caused_by_ballot(&self) -> bool {
        self.cause() != RefusalCause::Delivery
    }

    /// Returns why a ballot has got this refusal.
    pub fn cause(&self) -> RefusalCause {
        // This match has no wildcard, so that a new refusal cannot make validators forget ballots unnoticed.
        match self {
            Self::UnknownProposal { .. }
            | Self::NotOpen { .. }
            | Self::VotingClosed { .. }
            | Self::ExpiredStatement { .. }
            | Self::NotEligible { reason: Ineligibility::KeyTooNew, .. } => RefusalCause::Delivery,
            // The digest and the round can be those of a round that the leader holds back.
            Self::StatementMismatch { field, .. } => match field.as_str() {
                "aud" => RefusalCause::Ballot,
                _ => RefusalCause::Delivery,
            },
            Self::UnknownVoter { .. }
            | Self::NotEligible { .. }
            | Self::Forbidden { .. }
            | Self::PolicyViolation { .. }
            | Self::BadSignature { reason: Reason::OtherKey(_) } => RefusalCause::Voter,
            Self::BadSignature { .. }
            | Self::Replayed { .. }
            | Self::AlreadyVoted { .. }
            | Self::Outranked { .. }
            | Self::InvalidChoice { .. }
            | Self::InvalidConfidence { .. }
            | Self::InvalidField { .. }
            | Self::SecretVote => RefusalCause::Ballot,
            // No ballot gets these.
            Self::UnknownAgent { .. }
            | Self::AgentExists { .. }
            | Self::AgentRemoved { .. }
            | Self::KeyInUse { .. }
            | Self::IllegalTransition { .. }
            | Self::TooEarly { .. }
            | Self::TooManyOpen { .. }
            | Self::IdempotencyMismatch { .. }
            | Self::UnknownToken { .. }
            | Self::StaleReport { .. }
            | Self::UnknownSeat { .. }
            | Self::SeatExists { .. }
            | Self::SeatKeyInUse { .. }
            | Self::NoCommittee
            | Self::UnknownClosing { .. }
            | Self::BadCertificate { .. }
            | Self::CertificateMismatch { .. }
            | Self::NotCertified { .. }
            | Self::Unsigned { .. }
            | Self::StaleSeq { .. }
            | Self::UnknownPolicy { .. }
            | Self::DelegationCycle { .. }
            | Self::TooLate { .. }
            | Self::AlreadyAppealed { .. }
            | Self::AlreadyJudged { .. }
            | Self::NoBallot { .. }
            | Self::ApprovalUsed { .. }
            | Self::DelegationCircle { .. }
            | Self::AlreadyAsked { .. }
            | Self::NonceInUse { .. } => RefusalCause::Delivery,
        }
    }
}
