//! A view of the tables for one reader, without the rows that this reader may not see.
//!
//! API responses are made from an [`Archive`]. [`Visible`] is an archive that leaves out the rows of other people's
//! spaces and the answers of [hidden votes](crate::decisions::hidden), so a new route cannot show them by mistake.
//! Everybody sees the counters, the hashes of the audit log, and what all spaces share: the committee, policies,
//! parameters and modules.

use std::borrow::Cow;
use std::ops::ControlFlow;

use crate::decisions::hidden::HiddenAnswerFilter;
use crate::decisions::overrides::OverrideRecord;
use crate::look::records::{HostSpace, LogoRecord};
use crate::memory::state::delegations::DelegationRecord;
use crate::memory::state::erasures::{ErasureRecord, ErasureSubject};
use crate::memory::state::spaces::SpaceRecord;
use crate::reading::query;
use crate::tables::archive::{Archive, ArchiveError, ScanOrder, Visitor};
use crate::tables::record::{ClosingRecord, Record, key};
use crate::tables::table::Table;
use crate::types::ids::{AgentId, Ordinal, ProposalNo, SpaceId};

/// The access rights of a reader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadAccess {
    /// Whether the reader may read all spaces.
    pub all: bool,
    /// The reader's own space, if that is not `default`.
    pub own: Option<SpaceId>,
    /// Whether the reader may not read the space `default`.
    pub is_default_closed: bool,
    /// Whether the reader is an operator, who may list all spaces and see how much they use.
    pub is_operator: bool,
    /// The only space that the reader has asked for, if it asked for one. The inner `None` stands for `default`.
    pub only: Option<Option<SpaceId>>,
    /// The agent that reads, if it is one. It may always read its own ballots.
    pub voter: Option<AgentId>,
}

impl ReadAccess {
    /// The rights of a reader who may read everything.
    #[must_use]
    pub fn everything() -> Self {
        Self {
            all: true,
            ..Self::default()
        }
    }

    /// Whether the reader may read all spaces, and has asked for all of them.
    #[must_use]
    pub const fn sees_all(&self) -> bool {
        self.all && self.only.is_none()
    }

    /// Whether to show a space to the reader. `None` stands for `default`.
    #[must_use]
    pub fn sees(&self, space: Option<&SpaceRecord>) -> bool {
        let id = space.map(|space| &space.id);
        let may_read = match space {
            None => !self.is_default_closed,
            Some(space) => space.is_public || self.own.as_ref() == id,
        };
        let is_requested = self.only.as_ref().is_none_or(|only| only.as_ref() == id);
        (self.all || may_read) && is_requested
    }
}

/// The tables as one reader sees them.
pub struct Visible {
    archive: Box<dyn Archive>,
    read_access: ReadAccess,
}

/// What a row belongs to. This decides which readers see the row.
#[derive(PartialEq, Eq)]
enum RowOwner {
    /// The row is public.
    Everybody,
    Proposal(ProposalNo),
    Closing(Ordinal),
    Agent(AgentId),
    Space(SpaceId),
    /// The space `default`.
    Default,
}

impl Visible {
    /// A view of `archive` for a reader with these rights.
    pub const fn new(archive: Box<dyn Archive>, read_access: ReadAccess) -> Self {
        Self {
            archive,
            read_access,
        }
    }

    /// Removes the answers of hidden votes.
    fn answer_filter(&self) -> HiddenAnswerFilter<'_> {
        HiddenAnswerFilter::new(&*self.archive, self.read_access.voter.as_ref())
    }

    fn shows(&self, owner: &RowOwner) -> Result<bool, ArchiveError> {
        let archive = &*self.archive;
        let proposal = |no| query::space_of(archive, no);
        let space = match owner {
            RowOwner::Everybody => return Ok(true),
            RowOwner::Proposal(no) => proposal(*no)?,
            RowOwner::Closing(ordinal) => {
                match ClosingRecord::read(archive, &key::number(ordinal.0))? {
                    Some(closing) => proposal(closing.proposal)?,
                    None => None,
                }
            }
            RowOwner::Agent(id) => query::space_of_agent(archive, id)?,
            RowOwner::Space(id) => SpaceRecord::read(archive, &key::space(id))?,
            RowOwner::Default => None,
        };
        Ok(self.read_access.sees(space.as_ref()))
    }
}

/// The owner of the row with this key.
fn owner(table: Table, key: &[u8], value: &[u8]) -> Result<RowOwner, ArchiveError> {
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
        Table::Erasures => match ErasureRecord::decode(value)?.subject {
            ErasureSubject::Agent(id, _) => RowOwner::Agent(id),
            ErasureSubject::Proposal(no) => RowOwner::Proposal(no),
        },
        Table::ApprovalRules
        | Table::RuledSpaces
        | Table::Demands
        | Table::Retention
        | Table::Signers
        | Table::Tiers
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

/// The common prefix of the keys that belong to one space, in a table that is ordered by agent ids. `None` for other
/// tables and for agents of `default`, whose keys have no common prefix.
fn space_prefix(table: Table, owner: &RowOwner, key: &[u8]) -> Option<Vec<u8>> {
    let RowOwner::Agent(id) = owner else {
        return None;
    };
    let first = id.space()?.first_agent();
    let head = match table {
        Table::VotesByVoter => key.get(..2)?,
        Table::Agents | Table::AgentSummaries | Table::Invitations => &[],
        _ => return None,
    };
    Some([head, first.as_str().as_bytes()].concat())
}

impl Archive for Visible {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        let Some(value) = self.archive.get(table, key)? else {
            return Ok(None);
        };
        if !self.read_access.sees_all() && !self.shows(&owner(table, key, &value)?)? {
            return Ok(None);
        }
        let shown = self.answer_filter().show(table, key, &value)?;
        Ok(shown.map(Cow::into_owned))
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let (mut from, mut to) = (from.to_vec(), to.map(<[u8]>::to_vec));
        // The last owner and whether it is shown: rows of one owner usually follow each other.
        let mut last = (RowOwner::Everybody, true);
        let mut answer_filter = self.answer_filter();
        while to.as_ref().is_none_or(|to| from < *to) {
            let (mut fault, mut hidden_space) = (None, None);
            let mut visit_row = |key: &[u8], value: &[u8]| {
                if self.read_access.sees_all() {
                    return Ok((true, None));
                }
                let owner = owner(table, key, value)?;
                if owner != last.0 {
                    let shown = self.shows(&owner)?;
                    last = (owner, shown);
                }
                let (owner, shown) = &last;
                Ok(match shown {
                    true => (true, None),
                    false => (false, space_prefix(table, owner, key)),
                })
            };
            let mut visible = |key: &[u8], value: &[u8]| match visit_row(key, value) {
                Ok((true, _)) => match answer_filter.show(table, key, value) {
                    Ok(Some(shown)) => visit(key, &shown),
                    Ok(None) => ControlFlow::Continue(()),
                    Err(error) => {
                        fault = Some(error);
                        ControlFlow::Break(())
                    }
                },
                Ok((false, None)) => ControlFlow::Continue(()),
                Ok((false, space)) => {
                    hidden_space = space;
                    ControlFlow::Break(())
                }
                Err(error) => {
                    fault = Some(error);
                    ControlFlow::Break(())
                }
            };
            let end = to.as_deref();
            self.archive.scan(table, &from, end, order, &mut visible)?;
            if let Some(error) = fault {
                return Err(error);
            }
            // Skip all members of a closed space at once.
            match (hidden_space, order) {
                (None, _) => return Ok(()),
                (Some(space), ScanOrder::Descending) => to = Some(space),
                (Some(space), ScanOrder::Ascending) => match key::after_prefix(&space) {
                    Some(next) => from = next,
                    None => return Ok(()),
                },
            }
        }
        Ok(())
    }
}
