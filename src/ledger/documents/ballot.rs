//! A ballot: the statement that a voter signed, and its rank among the ballots of the same voter.

use aegis_crypto::claims::{BallotAnswer, VoteClaims};
use aegis_crypto::{Digest, Kid};
use serde::{Deserialize, Serialize};

use crate::refusals::{Reason, Refusal, Unit};
use crate::tables::FrozenTerms;
use crate::types::{AgentId, LedgerTime, Level, Marks, Method, Ppb, ProposalNo, VoteId};

/// The longest `jti`, in bytes.
pub const JTI_BYTES_MAX: usize = 128;

/// The claims of a ballot whose form is valid. Its signature is not verified yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckedBallot {
    pub voter: AgentId,
    pub proposal: ProposalNo,
    /// The voting digest that was signed.
    pub digest: Digest,
    /// The round that was signed.
    pub round: u32,
    /// The answer. Whether the proposal's method allows it is checked when the ballot is cast.
    pub said: BallotAnswer,
    /// The voter's confidence, from 0 to 1.
    pub confidence: Ppb,
    /// The thumbprint of the key that signed the ballot.
    pub kid: Kid,
    /// The unique id of the statement.
    pub jti: String,
    /// When it was signed, in Unix seconds.
    pub iat: i64,
    /// When it expires, in Unix seconds.
    pub exp: Option<i64>,
    /// The signed `seq`, by which the voter's ballots are ranked where votes may change.
    pub seq: Option<u64>,
    /// SHA-256 of the justification.
    pub justification: Option<Digest>,
    /// The cluster for which the ballot was signed.
    pub cluster_id: Digest,
}

impl CheckedBallot {
    /// Checks the claims, as far as that needs no state.
    pub(super) fn check(level: Level, claims: VoteClaims, kid: Kid) -> Result<Self, Refusal> {
        let voter =
            claims.sub.parse().map_err(|_| Refusal::UnknownVoter { agent: claims.sub.chars().take(80).collect() })?;
        let proposal = claims.proposal.parse().map_err(|_| Refusal::unknown_proposal(&claims.proposal))?;
        let confidence = level
            .fraction(&claims.confidence)
            .map_err(|_| Refusal::InvalidConfidence { confidence: claims.confidence.chars().take(40).collect() })?;
        if claims.jti.is_empty() || claims.jti.len() > JTI_BYTES_MAX {
            let reason = Reason::Length { len: claims.jti.len(), unit: Unit::Bytes, max: JTI_BYTES_MAX };
            return Err(Refusal::invalid("jti", reason));
        }
        Ok(Self {
            voter,
            proposal,
            digest: claims.digest,
            round: claims.round,
            said: claims.said,
            confidence,
            kid,
            jti: claims.jti,
            iat: claims.iat,
            exp: claims.exp,
            seq: claims.seq,
            justification: claims.justification_sha256,
            cluster_id: claims.aud,
        })
    }

    /// Checks that the ballot was signed together with this justification, or with none.
    /// Fails if the digests differ.
    pub fn check_justification(&self, text: Option<&str>) -> Result<(), Refusal> {
        let computed = text.map(Digest::of);
        if computed == self.justification {
            return Ok(());
        }
        let show = |digest: Option<Digest>| digest.map_or_else(|| "absent".to_owned(), |digest| digest.to_string());
        Err(Refusal::mismatch("justification_sha256", show(self.justification), show(computed)))
    }

    pub(crate) fn is_signed_by(&self, deadline: LedgerTime) -> bool {
        u64::try_from(self.iat).unwrap_or(0).saturating_mul(1_000) <= deadline.0
    }
}

/// The attributes by which a voter's ballots are ranked. They decide which ballot counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BallotRank {
    pub(crate) kid: Kid,
    pub(crate) seq: Option<u64>,
    pub(crate) iat: i64,
}

impl BallotRank {
    /// Returns true if this ballot replaces the ballot `before`. If another key signed it, it always does, since the
    /// voter has replaced its key in the meantime.
    pub(crate) fn outranks(&self, before: &Self) -> bool {
        self.kid != before.kid
            || match (self.seq, before.seq) {
                (None, None) => self.iat >= before.iat,
                (seq, before) => seq > before,
            }
    }

    /// Like `outranks`, for a voter who still has both keys. The time of signing then decides too, so a ballot from
    /// another device does not replace a ballot that was signed later.
    pub(crate) fn comes_after(&self, before: &Self) -> bool {
        self.outranks(before) && (self.kid == before.kid || self.iat >= before.iat)
    }

    /// Returns true if this ballot replaces `before` in any case. Recounts need this, since they do not know which key
    /// is newer.
    pub(crate) fn surely_outranks(&self, before: &Self) -> bool {
        self.kid == before.kid && self != before && self.outranks(before)
    }
}

impl CheckedBallot {
    /// The id of this ballot if it is stored with this number.
    pub(crate) const fn stored_as(&self, number: u64) -> VoteId {
        VoteId { proposal: self.proposal, number }
    }

    pub(crate) const fn stance<'b>(&self, marks: &'b Marks) -> Stance<'b> {
        Stance { marks, confidence: self.confidence, seq: self.seq }
    }

    pub(crate) const fn rank(&self) -> BallotRank {
        BallotRank { kid: self.kid, seq: self.seq, iat: self.iat }
    }
}

/// The part of a ballot that can contradict another ballot of the same voter.
pub(crate) struct Stance<'b> {
    pub(crate) marks: &'b Marks,
    pub(crate) confidence: Ppb,
    pub(crate) seq: Option<u64>,
}

impl FrozenTerms {
    /// Returns true if two ballots of one voter contradict each other: their content differs, and the rules do not
    /// allow one to change the other.
    pub(crate) fn contradict(&self, one: &Stance<'_>, other: &Stance<'_>) -> bool {
        let weighs_confidence = self.method == Method::ConfidenceWeighted;
        let differ = one.marks != other.marks || (weighs_confidence && one.confidence != other.confidence);
        let have_same_seq = one.seq == other.seq;
        let is_change = if self.ranks_ballots() {
            !have_same_seq || one.seq.is_none()
        } else {
            !have_same_seq && self.policy.vote_change
        };
        differ && !is_change
    }
}

/// A ballot as it is submitted and stored in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ballot {
    /// The signed statement, a compact JWS.
    pub jws: String,
    /// The voter's justification. The statement contains its SHA-256.
    pub justification: Option<String>,
}
