//! Spaces in memory, and the records of the spaces of proposals and audit entries.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};
use crate::types::{AgentId, Category, LedgerTime, Name, ProposalNo, SpaceId, codec};

/// The limits of a space. `None` means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quota {
    pub members: Option<u32>,
    /// Undecided proposals.
    pub open_proposals: Option<u32>,
    /// Ballots on one day (UTC).
    pub ballots_a_day: Option<u32>,
    /// The size of documents and ballots, in megabytes.
    pub megabytes: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpaceRecord {
    /// The space's id. The ids of its agents begin with it, and its documents contain it.
    pub id: SpaceId,
    pub name: Name,
    /// Whether everybody can read the space's content.
    pub is_public: bool,
    pub created_at: LedgerTime,
    pub quota: Quota,
    /// The policies that the space has chosen for some categories.
    pub policies: BTreeMap<Category, Name>,
    /// The number of active members.
    pub members: u32,
    /// The size of the space's documents and ballots, in bytes.
    pub bytes: u64,
    /// The day of the space's last ballot, in days since 1970-01-01.
    pub day: u64,
    /// The number of ballots on that day.
    pub ballots: u32,
    /// Whether the record only marks a deleted space.
    #[serde(skip)]
    pub is_deleted: bool,
}

impl SpaceRecord {
    /// Returns an empty private space without limits.
    pub(crate) fn new(id: SpaceId, name: Name, created_at: LedgerTime) -> Self {
        Self {
            id,
            name,
            is_public: false,
            created_at,
            quota: Quota::default(),
            policies: BTreeMap::new(),
            members: 0,
            bytes: 0,
            day: 0,
            ballots: 0,
            is_deleted: false,
        }
    }
}

#[derive(Serialize, Deserialize)]
enum StoredSpace<S> {
    V1(S),
    /// Known from level 7 on.
    Deleted(S),
}

impl Record for SpaceRecord {
    record!(in Spaces, "space", key::space(id: &'a SpaceId));

    fn encode(&self) -> Vec<u8> {
        let stored = if self.is_deleted { StoredSpace::Deleted(self) } else { StoredSpace::V1(self) };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredSpace::V1(space) => space,
            StoredSpace::Deleted(space) => Self { is_deleted: true, ..space },
        })
    }
}

/// The space of a proposal. Proposals of the space `default` have no such record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposalSpace(pub SpaceId);

record!(ProposalSpace in ProposalSpaces, "space of a proposal", key::proposal(no: ProposalNo));

/// The space that an audit entry concerns. Most entries have no such record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntrySpace(pub SpaceId);

record!(EntrySpace in EntrySpaces, "space of an audit entry", key::number(seq: u64));

/// Returns the space of a proposal, or `None` for `default`.
pub fn space_of(archive: &dyn Archive, no: ProposalNo) -> Result<Option<SpaceRecord>, ArchiveError> {
    match ProposalSpace::read(archive, no)? {
        Some(ProposalSpace(space)) => SpaceRecord::read(archive, &space),
        None => Ok(None),
    }
}

/// Returns the space of an agent, or `None` for `default`.
pub fn space_of_agent(archive: &dyn Archive, id: &AgentId) -> Result<Option<SpaceRecord>, ArchiveError> {
    match id.space() {
        Some(space) => SpaceRecord::read(archive, &space),
        None => Ok(None),
    }
}

/// All spaces except `default`, which always exists and has no record.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spaces(BTreeMap<SpaceId, SpaceRecord>);

impl Spaces {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        Ok(Self(SpaceRecord::all(archive)?.into_iter().map(|space| (space.id.clone(), space)).collect()))
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The spaces without the markers of deleted ones.
    pub(crate) fn present(&self) -> impl Iterator<Item = &SpaceRecord> {
        self.0.values().filter(|space| !space.is_deleted)
    }

    pub(crate) fn is_deleted(&self, id: Option<&SpaceId>) -> bool {
        id.and_then(|id| self.get(id)).is_some_and(|space| space.is_deleted)
    }

    /// Replaces the record of a space with a marker, which has only its id.
    pub(crate) fn mark_as_deleted(&mut self, tx: &mut Transaction<'_>, id: &SpaceId) {
        let marker = SpaceRecord {
            is_deleted: true,
            ..SpaceRecord::new(id.clone(), "deleted".parse().expect("`deleted` is a name"), tx.time)
        };
        self.keep(tx, marker);
    }

    pub(crate) fn get(&self, id: &SpaceId) -> Option<&SpaceRecord> {
        self.0.get(id)
    }

    pub(crate) fn named(&self, name: &Name) -> Option<&SpaceRecord> {
        self.present().find(|space| space.name == *name)
    }

    /// Returns the space of an agent, which is the prefix of its id.
    pub(crate) fn space_of(&self, agent: &AgentId) -> Option<&SpaceRecord> {
        if self.is_empty() {
            return None;
        }
        self.0.get(&agent.space()?)
    }

    /// Adds a space, or replaces its record.
    pub(crate) fn keep(&mut self, tx: &mut Transaction<'_>, space: SpaceRecord) {
        tx.put(&space.id, &space);
        self.0.insert(space.id.clone(), space);
    }

    /// Removes a space that has neither agents nor proposals.
    pub(crate) fn remove(&mut self, tx: &mut Transaction<'_>, id: &SpaceId) {
        tx.delete(SpaceRecord::TABLE, key::space(id));
        self.0.remove(id);
    }

    /// Changes the record of an agent's space. Does nothing for agents of `default`.
    pub(crate) fn account(&mut self, tx: &mut Transaction<'_>, agent: &AgentId, change: impl FnOnce(&mut SpaceRecord)) {
        if let Some(mut space) = self.space_of(agent).cloned() {
            change(&mut space);
            self.keep(tx, space);
        }
    }
}

impl Transaction<'_> {
    /// Returns the space of a proposal, or `None` for `default`.
    pub(crate) fn space_of(&self, proposal: ProposalNo) -> Result<Option<SpaceId>, ArchiveError> {
        let space = self.read::<ProposalSpace>(proposal)?;
        Ok(space.map(|ProposalSpace(space)| space))
    }
}
