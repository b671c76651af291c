//! Events: what happened in the ledger, in log order. Subscribers, logs and metrics read them.

use std::fmt;
use std::str::FromStr;

use aegis_crypto::{Digest, Kid};
use serde::{Deserialize, Serialize};

use crate::types::{
    AgentId, ErasureNo, EvidenceKind, LedgerTime, LogIndex, Marks, Name, Outcome, Ppb, Principal, ProposalNo, SpaceId,
    Status, VoteId,
};

/// The position of an event. One log entry can produce several events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct EventPosition {
    /// Index of the log entry.
    pub index: LogIndex,
    /// Number of the event within the log entry, from 0.
    pub ordinal: u32,
}

impl EventPosition {
    /// Returns the next position. There may be no event at this position.
    #[must_use]
    pub const fn next(self) -> Self {
        Self { ordinal: self.ordinal.saturating_add(1), ..self }
    }
}

impl fmt::Display for EventPosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.index.0, self.ordinal)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the position of an event is two numbers with a dot, like 17.0")]
pub struct ParsePositionError;

impl FromStr for EventPosition {
    type Err = ParsePositionError;

    fn from_str(text: &str) -> Result<Self, ParsePositionError> {
        let (index, ordinal) = text.split_once('.').ok_or(ParsePositionError)?;
        Ok(Self {
            index: LogIndex(index.parse().map_err(|_| ParsePositionError)?),
            ordinal: ordinal.parse().map_err(|_| ParsePositionError)?,
        })
    }
}

/// An event with its position and time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub position: EventPosition,
    pub time: LedgerTime,
    pub kind: EventKind,
}

impl EventKind {
    /// Returns the proposal that the event is about, if there is one.
    pub const fn proposal(&self) -> Option<ProposalNo> {
        Some(match self {
            Self::ApprovalOverridden { .. }
            | Self::ClusterRestored { .. }
            | Self::CommitteeFounded { .. }
            | Self::ErasureOrdered { .. }
            | Self::KeyAdded { .. }
            | Self::KeyRequested { .. }
            | Self::MeetingCalled { .. }
            | Self::TextsErased { .. } => return None,
            Self::VoteCast { vote, .. } => vote.proposal,
            Self::ProposalCreated { proposal, .. }
            | Self::ProposalUpdated { proposal, .. }
            | Self::ConsensusReached { proposal, .. }
            | Self::SignatureMade { proposal, .. }
            | Self::EvidenceFound { proposal, .. }
            | Self::HabitsFound { proposal, .. } => *proposal,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A proposal was submitted, and has this status.
    ProposalCreated {
        proposal: ProposalNo,
        author: Principal,
        /// `Draft`, or `Voting` if the proposal opened at once.
        status: Status,
    },
    /// A ballot was accepted.
    VoteCast {
        vote: VoteId,
        voter: AgentId,
        /// The content of the ballot.
        marks: Marks,
    },
    /// A proposal's status changed.
    ProposalUpdated { proposal: ProposalNo, status: Status },
    /// The outcome of a proposal is final, whatever it is: its certificate was recorded or, in a cluster without a
    /// committee, its voting closed.
    ConsensusReached {
        proposal: ProposalNo,
        outcome: Outcome,
        /// Whether the decision has a certificate.
        certified: bool,
        /// The share of electors who voted, regardless of their voting power.
        participation: Ppb,
        /// Time from the opening of voting to its close, in milliseconds; 0 if voting never opened.
        deciding_ms: u64,
    },
    /// A voter's ballot is suspicious.
    EvidenceFound { proposal: ProposalNo, agent: AgentId, kind: EvidenceKind },
    /// The ballots of a closed round show a suspicious pattern that people should look into. Replaces many single
    /// `EvidenceFound` events.
    HabitsFound {
        proposal: ProposalNo,
        kind: EvidenceKind,
        /// The number of voters concerned.
        agents: u64,
    },
    /// An agent acted without the approvals that a rule requires.
    ApprovalOverridden {
        agent: AgentId,
        rule: Name,
        /// SHA-256 of the document that describes the action.
        document: Digest,
        reason: String,
    },
    /// Somebody ordered the erasure of texts, or a retention rule did.
    ErasureOrdered {
        erasure: ErasureNo,
        /// The time from which on the texts are erased.
        due: LedgerTime,
    },
    /// An order to erase texts was carried out.
    TextsErased {
        erasure: ErasureNo,
        /// The number of erased texts.
        texts: u64,
    },
    /// Administrators appointed a committee, which no earlier committee has confirmed.
    CommitteeFounded {
        /// The epoch of the new committee.
        epoch: u64,
    },
    /// An agent got another key, or a key that replaces one.
    KeyAdded { agent: AgentId, kid: Kid, by: Principal },
    /// An owner asked for a link that gives a member another key.
    KeyRequested { agent: AgentId, by: AgentId },
    /// The seats have finished a threshold signature.
    SignatureMade { proposal: ProposalNo, signer: Name },
    /// A manager gave notice of a meeting.
    MeetingCalled { meeting: Digest, by: AgentId },
    /// The cluster was restored from a backup. Whatever happened after the backup is lost.
    ClusterRestored {
        /// Each space gets the event, since its members may read no other.
        space: Option<SpaceId>,
        /// The new incarnation.
        incarnation: u64,
        /// The last event that the backup has.
        kept: Option<EventPosition>,
    },
}
