//! Closings, closed rounds and omitted ballots.

use aegis_crypto::secret::JointKey;
use aegis_crypto::{Digest, SeatNo};
use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::tables::{ArchiveError, CommitteeChange, FrozenTerms, MeetingTerms, Record, Tally};
use crate::types::{LedgerTime, LogIndex, Ordinal, Outcome, ProposalNo, codec};

/// How long ballots are still accepted after the deadline if they were signed in time. The period begins with the first
/// log entry after the deadline, in milliseconds of ledger time.
pub const INCLUSION_GRACE_MS: u64 = 2_000;

/// The closing of a round. The committee certifies a [statement](crate::Statement) that is computed from this record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosingRecord {
    pub proposal: ProposalNo,
    /// The round that closed.
    pub round: u32,
    /// The outcome. It changes to [`Outcome::Contested`] if the committee certifies that ballots were omitted.
    pub outcome: Outcome,
    pub at: LedgerTime,
    /// The index of the log entry that closed the round.
    pub index: LogIndex,
    /// The final count.
    pub tally: Tally,
    /// SHA-256 of the [full result](crate::FullResult).
    pub result: Digest,
    /// Whether another round follows automatically.
    pub followed: bool,
    /// SHA-256 of the arbiter's ruling, if the arbiter decided.
    pub ruling: Option<Digest>,
    /// RFC 6962 root over the round's ballots. Leaf `i` is the exact JWS of ballot `i + 1`.
    pub ballots_root: Digest,
    /// The number of accepted ballots.
    pub ballots: u64,
    /// Digest of the evidence that was recorded in the round.
    pub evidence: Digest,
    /// The closing whose outcome this one replaces.
    pub supersedes: Option<Ordinal>,
    /// The sequence number of the closing's audit entry.
    pub audit_entry: u64,
}

impl ClosingRecord {
    /// Returns true if the committee can contest the closing. This is the case if the deadline had passed, since a
    /// ballot may have been omitted, and if a later ballot can replace a voter's earlier one. In all other cases, all
    /// electors had voted, further ballots could not change the outcome, or the proposal was cancelled.
    pub fn is_contestable(&self, frozen: Option<&FrozenTerms>) -> bool {
        // Nobody can contest the ballots of a secret vote after they were decrypted.
        let is_secret = frozen.is_some_and(|frozen| frozen.joint_key.is_some());
        if is_secret && !matches!(self.outcome, Outcome::Sealed | Outcome::NoQuorum) {
            return false;
        }
        self.has_run_out(frozen) || (self.is_of_ballots() && frozen.is_some_and(FrozenTerms::last_counts))
    }

    /// Returns true if voting closed because of its deadline, or at the end of a last call.
    pub fn has_run_out(&self, frozen: Option<&FrozenTerms>) -> bool {
        let is_late = |frozen: &FrozenTerms| self.at > frozen.ends().plus_ms(INCLUSION_GRACE_MS);
        self.is_of_ballots() && frozen.is_some_and(is_late)
    }

    /// Returns true if the outcome follows from the ballots.
    fn is_of_ballots(&self) -> bool {
        match self.outcome {
            Outcome::Sealed
            | Outcome::Approved
            | Outcome::Rejected
            | Outcome::NoQuorum
            | Outcome::NoConsensus
            | Outcome::Escalated
            | Outcome::Halted => self.ruling.is_none(),
            Outcome::Expired | Outcome::Cancelled | Outcome::Contested => false,
        }
    }
}

record!(ClosingRecord in Closings, "closing record", key::closing(ordinal: Ordinal));

/// A closing that has no certificate yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UncertifiedRecord {
    pub proposal: ProposalNo,
    /// The change of the committee that the closing decided.
    pub change: Option<CommitteeChange>,
    /// Root of the transparency tree, whose last leaf is the closing's audit entry.
    pub tree_root: Digest,
}

record!(UncertifiedRecord in Uncertified, "uncertified closing", key::closing(ordinal: Ordinal));

/// A closed round of voting, with the terms that differ between the rounds of a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoundRecord {
    pub closing: Ordinal,
    pub opened_at: LedgerTime,
    /// The round's deadline.
    pub deadline: LedgerTime,
    /// The voting digest, which every ballot of the round contains.
    pub voting_digest: Digest,
    /// The number of the last ballot before this round.
    pub earlier_ballots: u64,
    /// The joint key to which the ballots are encrypted, if the vote is secret.
    #[serde(skip)]
    pub joint_key: Option<JointKey>,
    /// The number of electors who were removed or suspended during the round, and for whom no ballot counts.
    #[serde(skip)]
    pub departed: u64,
    #[serde(skip)]
    pub meeting: Option<MeetingTerms>,
}

/// The stored form. Newer versions are used only if the round has data that older ones lack.
#[derive(Serialize, Deserialize)]
enum StoredRound<R> {
    V1(R),
    V2(R, JointKey),
    V3(R, Option<JointKey>, u64),
    V4(R, Option<JointKey>, u64, MeetingTerms),
}

impl Record for RoundRecord {
    record!(in Rounds, "round", key::round(no: ProposalNo, round: u32));

    fn encode(&self) -> Vec<u8> {
        let stored = match (self.joint_key, self.departed) {
            (joint_key, departed) if let Some(meeting) = self.meeting => {
                StoredRound::V4(self, joint_key, departed, meeting)
            }
            (None, 0) => StoredRound::V1(self),
            (Some(joint_key), 0) => StoredRound::V2(self, joint_key),
            (joint_key, departed) => StoredRound::V3(self, joint_key, departed),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let (round, joint_key, departed) = match codec::decode(bytes, Self::NAME)? {
            StoredRound::V1(round) => return Ok(round),
            StoredRound::V2(round, joint_key) => (round, Some(joint_key), 0),
            StoredRound::V3(round, joint_key, departed) => (round, joint_key, departed),
            StoredRound::V4(round, joint_key, departed, meeting) => {
                let meeting = Some(meeting);
                (Self { meeting, ..round }, joint_key, departed)
            }
        };
        Ok(Self { joint_key, departed, ..round })
    }
}

/// The omitted ballots because of which a closing was contested, in the order of the seats that objected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OmissionsRecord {
    /// One ballot for each objection.
    pub ballots: Vec<OmittedBallot>,
}

record!(OmissionsRecord in Omissions, "omitted ballots", key::closing(ordinal: Ordinal));

/// A ballot that a closing omits, and the seat that objected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OmittedBallot {
    pub seat: SeatNo,
    /// The signed ballot: the exact bytes of the compact JWS.
    pub jws: String,
}
