//! Stores and reads electorates. One can have a million electors, so only the parts that are needed are read.
//!
//! A large electorate is [shared] between proposals. A small one, and one from before level 7, is a
//! [list](crate::tables::lists) of its proposal.

mod shared;

use crate::tables::{ArchiveError, Elector, ElectorIndex, ElectorateRecord, PART_LEN, ProposalRecord, Transaction};
use crate::types::{AgentId, Level, ProposalNo};
use shared::{PART_LEN_MIN, SharedElectorate};

fn to_usize(index: ElectorIndex) -> usize {
    usize::try_from(index).unwrap_or(usize::MAX)
}

impl Transaction<'_> {
    /// Stores a proposal's electorate, and replaces the previous one.
    pub(crate) fn put_electorate(
        &mut self,
        no: ProposalNo,
        electors: &[Elector],
        level: Level,
    ) -> Result<(), ArchiveError> {
        if level.shares_electorates() {
            SharedElectorate::remove(self, no)?;
            if electors.len() > PART_LEN_MIN {
                self.delete_parts::<ElectorateRecord>(no, 0)?;
                return SharedElectorate::store(self, no, electors);
            }
        }
        self.put_list::<ElectorateRecord>(no, electors, level)
    }

    pub(crate) fn delete_electorate(&mut self, no: ProposalNo) -> Result<(), ArchiveError> {
        SharedElectorate::remove(self, no)?;
        self.delete_parts::<ElectorateRecord>(no, 0)
    }

    pub(crate) fn electorate(&self, no: ProposalNo) -> Result<Option<ElectorateRecord>, ArchiveError> {
        let electors = match SharedElectorate::read(self, no)? {
            Some(shared) => Some(shared.electors(self, 0, usize::MAX)?),
            None => self.list::<ElectorateRecord>(no)?,
        };
        Ok(electors.map(|electors| ElectorateRecord { electors }))
    }

    /// Returns up to `count` electors, beginning with the elector at index `first`.
    pub(crate) fn electors(
        &self,
        no: ProposalNo,
        first: ElectorIndex,
        count: usize,
    ) -> Result<Vec<Elector>, ArchiveError> {
        if let Some(shared) = SharedElectorate::read(self, no)? {
            return shared.electors(self, first, count);
        }
        let len = ElectorIndex::try_from(PART_LEN).unwrap_or(ElectorIndex::MAX);
        let (mut next, mut skipped) = (first.div_euclid(len), to_usize(first.rem_euclid(len)));
        let mut found = Vec::new();
        while found.len() < count {
            let missing = count.saturating_sub(found.len());
            let Some(part) = self.part::<ElectorateRecord>(no, next)? else {
                if found.is_empty() {
                    // At level 1, the first part has all electors.
                    let all = self.part::<ElectorateRecord>(no, 0)?.unwrap_or_default();
                    found.extend(all.into_iter().skip(to_usize(first)).take(missing));
                }
                break;
            };
            let is_last = part.len() != PART_LEN;
            found.extend(part.into_iter().skip(skipped).take(missing));
            if is_last {
                break;
            }
            (next, skipped) = (next.saturating_add(1), 0);
        }
        Ok(found)
    }

    /// Searches for an agent among the electors, who are sorted by id. Returns `Ok` with the agent's index, or `Err`
    /// with the index that it would have.
    pub(crate) fn elector_index(
        &self,
        proposal: &ProposalRecord,
        agent: &AgentId,
    ) -> Result<Result<ElectorIndex, ElectorIndex>, ArchiveError> {
        if let Some(shared) = SharedElectorate::read(self, proposal.no)? {
            return shared.index_of(self, agent);
        }
        let frozen = proposal.frozen.as_ref();
        let size = frozen.map_or(0, |frozen| frozen.electorate_size);
        let len = u64::try_from(PART_LEN).unwrap_or(u64::MAX);
        // Binary search for the last part whose first elector does not come after the agent.
        let (mut low, mut high) = (0_u32, u32::try_from(size.div_ceil(len)).unwrap_or(u32::MAX));
        while low.saturating_add(1) < high {
            let middle = low.midpoint(high);
            let part = self.part::<ElectorateRecord>(proposal.no, middle)?;
            let first = part.as_ref().and_then(|part| part.first());
            if first.is_some_and(|first| first.id <= *agent) { low = middle } else { high = middle }
        }
        let part = self.part::<ElectorateRecord>(proposal.no, low)?.unwrap_or_default();
        let before = to_usize(low).saturating_mul(PART_LEN);
        let index = |within| ElectorIndex::try_from(before.saturating_add(within)).unwrap_or(ElectorIndex::MAX);
        let found = part.binary_search_by(|elector| elector.id.cmp(agent));
        Ok(found.map(index).map_err(index))
    }
}
