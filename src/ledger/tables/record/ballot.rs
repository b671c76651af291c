//! Ballots, and evidence against voters.

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{AgentId, EvidenceKind, LedgerTime, LogIndex, Marks, Ppb, ProposalNo, VoteId, position_in_round};

/// An accepted ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotRecord {
    pub voter: AgentId,
    /// The round in which the ballot counts.
    pub round: u32,
    /// The content of the ballot.
    pub marks: Marks,
    /// The voter's confidence, from 0 to 1.
    pub confidence: Ppb,
    /// The voting power with which the ballot was counted.
    pub power: Ppb,
    /// The `jti` of the signed statement.
    pub jti: String,
    /// When the ballot was accepted.
    pub time: LedgerTime,
    /// The index of the log entry that contained the ballot.
    pub index: LogIndex,
    /// The signed `seq`, by which the ballots of a voter are ranked where votes may change.
    pub seq: Option<u64>,
    pub justification: Option<Justification>,
    /// The signed statement: the exact bytes of the compact JWS.
    pub jws: String,
}

record!(BallotRecord in Ballots, "ballot record", key::vote(vote: VoteId));

/// What the rules need of a justification. The text is stored separately, and can be erased.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Justification {
    /// SHA-256 of the text.
    pub digest: Digest,
    /// The length in Unicode scalar values.
    pub chars: u32,
    /// SHA-256 of the normalized text, which is used to find equal justifications: each run of white space is replaced
    /// by one space, and ASCII letters are lowercase.
    pub normal: Digest,
}

/// Evidence that a ballot is suspicious.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EvidenceRecord {
    pub kind: EvidenceKind,
    pub round: u32,
    pub ballot: VoteId,
    /// Whether the ballot is excluded from the count because of this evidence.
    pub excludes: bool,
    /// The measured value: parts per billion for a confidence, a reputation or an analyser's score, characters for a
    /// justification, otherwise the number of ballots or agents.
    pub figure: u64,
    /// For `equivocation` the other signed statement; for `analysed` the analyser's id.
    pub other: Option<String>,
    /// When the evidence was recorded.
    pub time: LedgerTime,
}

impl EvidenceRecord {
    /// Adds the evidence to the digest of a round's evidence. `earlier` is the number of the last ballot before the
    /// round.
    pub(crate) fn hash(&self, hasher: Hasher, agent: &str, earlier: u64) -> Hasher {
        hasher
            .bytes(self.kind.as_str().as_bytes())
            .bytes(agent.as_bytes())
            .u64(u64::from(self.round))
            .u64(position_in_round(self.ballot.number, earlier))
            .u64(u64::from(self.excludes))
            .u64(self.figure)
            .bytes(self.other.as_deref().unwrap_or_default().as_bytes())
            .u64(self.time.0)
    }
}

record!(EvidenceRecord in Evidence, "evidence record",
    key::evidence(no: ProposalNo, agent: &'a AgentId, round: u32, kind: EvidenceKind));
