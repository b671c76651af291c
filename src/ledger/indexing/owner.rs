//! The owner of each row. It decides who sees the row, and under which space the index has it.

use crate::decisions::overrides::OverrideRecord;
use crate::look::records::{HostSpace, LogoRecord};
use crate::memory::state::delegations::DelegationRecord;
use crate::memory::state::erasures::{ErasureRecord, ErasureSubject};
use crate::memory::state::spaces::{SpaceRecord, space_of, space_of_agent};
use crate::tables::archive::{Archive, ArchiveError};
use crate::tables::record::{ClosingRecord, Record, key};
use crate::tables::table::Table;
use crate::types::event::EventKind;
use crate::types::ids::{AgentId, Ordinal, ProposalNo, SpaceId};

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
            | EventKind::KeyRequested { agent, .. } => Self::Agent(agent.clone()),
            EventKind::ErasureOrdered { erasure, .. } | EventKind::TextsErased { erasure, .. } => {
                let order = ErasureRecord::read(archive, &key::number(erasure.0))?;
                order.map_or(Self::Default, |order| order.subject.into())
            }
            event => event.proposal().map_or(Self::Default, Self::Proposal),
        })
    }

    /// Returns the owner's space, or `None` for `default`.
    pub(crate) fn space(&self, archive: &dyn Archive) -> Result<Option<SpaceRecord>, ArchiveError> {
        match self {
            Self::Proposal(no) => space_of(archive, *no),
            Self::Closing(ordinal) => {
                match ClosingRecord::read(archive, &key::number(ordinal.0))? {
                    Some(closing) => space_of(archive, closing.proposal),
                    None => Ok(None),
                }
            }
            Self::Agent(id) => space_of_agent(archive, id),
            Self::Space(id) => SpaceRecord::read(archive, &key::space(id)),
            Self::Everybody | Self::Default => Ok(None),
        }
    }
}

impl From<ErasureSubject> for RowOwner {
    fn from(subject: ErasureSubject) -> Self {
        match subject {
            ErasureSubject::Agent(id, _) => Self::Agent(id),
            ErasureSubject::Proposal(no) => Self::Proposal(no),
        }
    }
}

/// The owner of the row with this key.
pub(crate) fn owner(table: Table, key: &[u8], value: &[u8]) -> Result<RowOwner, ArchiveError> {
    let number = || {
        let first = key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
        first.ok_or_else(|| invalid_key(table, key))
    };
    let text = |bytes: &[u8]| str::from_utf8(bytes).map(str::to_owned).ok();
    let agent = |bytes: &[u8]| {
        let id = text(bytes).and_then(|id| id.parse().ok());
        id.map(RowOwner::Agent)
            .ok_or_else(|| invalid_key(table, key))
    };
    Ok(match table {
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
        | Table::Effectiveness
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
        | Table::ProposalSpaces => RowOwner::Proposal(ProposalNo(number()?)),
        Table::Closings
        | Table::Certificates
        | Table::Uncertified
        | Table::Omissions
        | Table::Results
        | Table::PartialDecryptions
        | Table::Rulings => RowOwner::Closing(Ordinal(number()?)),
        Table::Agents | Table::AgentSummaries | Table::Invitations => agent(key)?,
        Table::VotesByVoter => {
            let id = key::voter_of(key).ok_or_else(|| invalid_key(table, key))?;
            agent(id)?
        }
        Table::Delegations => RowOwner::Agent(DelegationRecord::decode(value)?.from),
        Table::Overrides => RowOwner::Agent(OverrideRecord::decode(value)?.agent),
        Table::Erasures => ErasureRecord::decode(value)?.subject.into(),
        Table::ApprovalRules
        | Table::RuledSpaces
        | Table::Demands
        | Table::Retention
        | Table::Signers
        | Table::Tiers
        | Table::SpaceIndex
        | Table::ElectorateParts
        | Table::PartUses
        | Table::TierWindows => match key::space_of_rule(key) {
            Some("") => RowOwner::Default,
            space => {
                let id = space.and_then(|id| id.parse().ok());
                RowOwner::Space(id.ok_or_else(|| invalid_key(table, key))?)
            }
        },
        Table::Logos => LogoRecord::decode(value)?
            .space
            .map_or(RowOwner::Everybody, RowOwner::Space),
        Table::HostNames => RowOwner::Space(HostSpace::decode(value)?.0),
        Table::Looks if key.is_empty() => RowOwner::Everybody,
        Table::Spaces | Table::Looks => {
            let id = text(key).and_then(|id| id.parse().ok());
            RowOwner::Space(id.ok_or_else(|| invalid_key(table, key))?)
        }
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
        | Table::Conduct
        | Table::EntrySpaces
        | Table::Deciders
        | Table::MovedReasons
        | Table::IndexProgress
        | Table::CleanedNodes
        | Table::JointKeys
        | Table::KeyQueue
        | Table::SignersState
        | Table::SignerSlots
        | Table::InvalidShares
        | Table::Chores => RowOwner::Everybody,
    })
}

fn invalid_key(table: Table, key: &[u8]) -> ArchiveError {
    ArchiveError {
        reason: format!(
            "the table {} has an invalid key of {} bytes",
            table.name(),
            key.len()
        ),
    }
}
