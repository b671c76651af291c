//! The owner of each row. It decides who sees the row, and under which space the index has it.

use crate::approvals::OverrideRecord;
use crate::look::records::{HostSpace, LogoRecord};
use crate::memory::{DelegationRecord, ErasureRecord, ErasureSubject, SpaceRecord, space_of, space_of_agent};
use crate::tables::{Archive, ArchiveError, ClosingRecord, Record, Table, key};
use crate::types::{AgentId, EventKind, Ordinal, ProposalNo, SpaceId};

#[derive(PartialEq, Eq)]
pub(crate) enum RowOwner {
    /// The row is public.
    Everybody,
    Proposal(ProposalNo),
    Closing(Ordinal),
    Agent(AgentId),
    Space(SpaceId),
    /// The space `default`.
    Default,
}

impl RowOwner {
    pub(crate) fn of_event(archive: &dyn Archive, event: &EventKind) -> Result<Self, ArchiveError> {
        Ok(match event {
            EventKind::ApprovalOverridden { agent, .. }
            | EventKind::KeyAdded { agent, .. }
            | EventKind::MeetingCalled { by: agent, .. }
            | EventKind::KeyRequested { agent, .. } => Self::Agent(agent.clone()),
            EventKind::ErasureOrdered { erasure, .. } | EventKind::TextsErased { erasure, .. } => {
                let order = ErasureRecord::read(archive, *erasure)?;
                order.map_or(Self::Default, |order| order.subject.into())
            }
            EventKind::ClusterRestored { space, .. } => space.clone().map_or(Self::Default, Self::Space),
            event @ (EventKind::ProposalCreated { .. }
            | EventKind::VoteCast { .. }
            | EventKind::ProposalUpdated { .. }
            | EventKind::ConsensusReached { .. }
            | EventKind::EvidenceFound { .. }
            | EventKind::HabitsFound { .. }
            | EventKind::CommitteeFounded { .. }
            | EventKind::SignatureMade { .. }) => event.proposal().map_or(Self::Default, Self::Proposal),
        })
    }

    /// Returns the owner's space, or `None` for `default`.
    pub(crate) fn space(&self, archive: &dyn Archive) -> Result<Option<SpaceRecord>, ArchiveError> {
        match self {
            Self::Proposal(no) => space_of(archive, *no),
            Self::Closing(ordinal) => match ClosingRecord::read(archive, *ordinal)? {
                Some(closing) => space_of(archive, closing.proposal),
                None => Ok(None),
            },
            Self::Agent(id) => space_of_agent(archive, id),
            Self::Space(id) => SpaceRecord::read(archive, id),
            Self::Everybody | Self::Default => Ok(None),
        }
    }
}

impl From<ErasureSubject> for RowOwner {
    fn from(subject: ErasureSubject) -> Self {
        match subject {
            ErasureSubject::Agent(id, _) => Self::Agent(id),
            ErasureSubject::Proposal(no) => Self::Proposal(no),
            ErasureSubject::Ballots(old) => old.space.map_or(Self::Default, Self::Space),
            ErasureSubject::Space(id) => Self::Space(id),
        }
    }
}

/// The part of a row that leads to its owner.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowKey {
    /// The key begins with the number of a proposal.
    Proposal,
    /// The key is the number of a closing.
    Closing,
    /// The key begins with [`key::of_space`].
    Space,
    /// The key is the id of a space, or empty for the cluster.
    SpaceId,
    AgentId,
    /// The key begins with [`key::voter`].
    Voter,
    /// The value names the owner.
    InValue(OwnedValue),
    Shared,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OwnedValue {
    Delegation,
    Override,
    Erasure,
    Logo,
    HostName,
}

impl RowKey {
    pub(crate) const fn of(table: Table) -> Self {
        match table {
            Table::Proposals
            | Table::Open
            | Table::Documents
            | Table::Electorates
            | Table::SharedElectorates
            | Table::Tallies
            | Table::Ballots
            | Table::Rounds
            | Table::Evidence
            | Table::Judgements
            | Table::Appeals
            | Table::FurtherAppellants
            | Table::Effectiveness
            | Table::Truths
            | Table::AwaitedVerdicts
            | Table::Verdicts
            | Table::Changes
            | Table::EventIndex
            | Table::Answers
            | Table::Undo
            | Table::ProposalSettings
            | Table::ClusterProposals
            | Table::Schedules
            | Table::Texts
            | Table::KeyCertificates
            | Table::EncryptedSums
            | Table::Signings
            | Table::Signatures
            | Table::Departures
            | Table::IgnoredDelegations
            | Table::AuthorSignatures
            | Table::RevokedRequests
            | Table::ProposalSpaces
            | Table::DeletedBallots => Self::Proposal,
            Table::Closings
            | Table::Certificates
            | Table::Uncertified
            | Table::Omissions
            | Table::Results
            | Table::PartialDecryptions
            | Table::Rulings => Self::Closing,
            Table::ApprovalRules
            | Table::RuledSpaces
            | Table::Demands
            | Table::Retention
            | Table::Signers
            | Table::Tiers
            | Table::SpaceIndex
            | Table::ElectorateParts
            | Table::PartUses
            | Table::TierWindows
            | Table::BallotRetention
            | Table::MeetingRules
            | Table::Meetings
            | Table::MeetingLog
            | Table::Attendance
            | Table::VerdictLogs
            | Table::VerdictSubtrees
            | Table::UnsignedHeads
            | Table::SignedHeads
            | Table::ParameterValues
            | Table::ParameterVersions
            | Table::ParameterCounts
            | Table::LastDecisions
            | Table::SpaceDeletions => Self::Space,
            Table::Spaces | Table::Looks => Self::SpaceId,
            Table::Agents | Table::AgentSummaries | Table::Invitations => Self::AgentId,
            Table::VotesByVoter | Table::MinutesTexts => Self::Voter,
            Table::Delegations => Self::InValue(OwnedValue::Delegation),
            Table::Overrides => Self::InValue(OwnedValue::Override),
            Table::Erasures => Self::InValue(OwnedValue::Erasure),
            Table::Logos => Self::InValue(OwnedValue::Logo),
            Table::HostNames => Self::InValue(OwnedValue::HostName),
            // Counters, tables that all spaces share, tables that no API response is made from, and rows that can be found
            // only with a key from a row that the reader may see.
            Table::Core
            | Table::Audit
            | Table::Tokens
            | Table::Requests
            | Table::RequestExpiry
            | Table::Events
            | Table::Justifications
            | Table::Committees
            | Table::Foundings
            | Table::PostQuantumKeys
            | Table::KeyLists
            | Table::Tree
            | Table::RetiredKeys
            | Table::GuestKeys
            | Table::OrderSeqs
            | Table::Policies
            | Table::Categories
            | Table::Parameters
            | Table::Modules
            | Table::ReportWeights
            | Table::Conduct
            | Table::EntrySpaces
            | Table::Deciders
            | Table::MovedReasons
            | Table::IndexProgress
            | Table::ProposalIndex
            | Table::CleanedNodes
            | Table::Learners
            | Table::JointKeys
            | Table::KeyQueue
            | Table::SignersState
            | Table::SignerSlots
            | Table::InvalidShares
            | Table::MeetingKeys
            | Table::Chores => Self::Shared,
        }
    }
}

/// The owner of the row with this key.
pub(crate) fn owner(table: Table, key: &[u8], value: &[u8]) -> Result<RowOwner, ArchiveError> {
    let number = || key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
    let agent = |bytes: &[u8]| str::from_utf8(bytes).ok()?.parse().ok().map(RowOwner::Agent);
    let space = |id: &str| id.parse().ok().map(RowOwner::Space);
    let owner = match RowKey::of(table) {
        RowKey::Proposal => number().map(|no| RowOwner::Proposal(ProposalNo(no))),
        RowKey::Closing => number().map(|no| RowOwner::Closing(Ordinal(no))),
        RowKey::Space => match key::space_of_rule(key) {
            Some("") => Some(RowOwner::Default),
            id => id.and_then(space),
        },
        RowKey::SpaceId if key.is_empty() => Some(RowOwner::Everybody),
        RowKey::SpaceId => str::from_utf8(key).ok().and_then(space),
        RowKey::AgentId => agent(key),
        RowKey::Voter => key::voter_of(key).and_then(agent),
        RowKey::InValue(kind) => Some(match kind {
            OwnedValue::Delegation => RowOwner::Agent(DelegationRecord::decode(value)?.from),
            OwnedValue::Override => RowOwner::Agent(OverrideRecord::decode(value)?.agent),
            OwnedValue::Erasure => ErasureRecord::decode(value)?.subject.into(),
            OwnedValue::Logo => LogoRecord::decode(value)?.space.map_or(RowOwner::Everybody, RowOwner::Space),
            OwnedValue::HostName => RowOwner::Space(HostSpace::decode(value)?.0),
        }),
        RowKey::Shared => Some(RowOwner::Everybody),
    };
    owner.ok_or_else(|| invalid_key(table, key))
}

fn invalid_key(table: Table, key: &[u8]) -> ArchiveError {
    ArchiveError { reason: format!("the table {} has an invalid key of {} bytes", table.name(), key.len()) }
}
