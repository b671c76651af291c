//! The spaces' retention of ballots in memory.

use std::collections::{BTreeMap, BTreeSet};

use crate::tables::{Archive, ArchiveError, BallotRetentionRecord, Record as _, Transaction, key};
use crate::types::{LedgerTime, SpaceId};

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct BallotRules {
    by_space: BTreeMap<Option<SpaceId>, BallotRetentionRecord>,
    by_time: BTreeSet<(LedgerTime, Option<SpaceId>)>,
}

impl BallotRules {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut all = Self::default();
        BallotRetentionRecord::all(archive)?.into_iter().for_each(|retention| all.insert(retention));
        Ok(all)
    }

    fn insert(&mut self, retention: BallotRetentionRecord) {
        self.forget(&retention.space);
        self.by_time.extend(retention.next_at.map(|at| (at, retention.space.clone())));
        self.by_space.insert(retention.space.clone(), retention);
    }

    pub(crate) fn delete(&mut self, tx: &mut Transaction<'_>, space: &SpaceId) {
        tx.delete(BallotRetentionRecord::TABLE, key::of_space(Some(space)));
        self.forget(&Some(space.clone()));
    }

    fn forget(&mut self, space: &Option<SpaceId>) {
        if let Some(at) = self.by_space.remove(space).and_then(|it| it.next_at) {
            self.by_time.remove(&(at, space.clone()));
        }
    }

    pub(crate) fn keep(&mut self, tx: &mut Transaction<'_>, retention: BallotRetentionRecord) {
        tx.put(retention.space.as_ref(), &retention);
        self.insert(retention);
    }

    pub(crate) fn get(&self, space: &Option<SpaceId>) -> Option<&BallotRetentionRecord> {
        self.by_space.get(space)
    }

    pub(crate) fn next_at(&self) -> Option<LedgerTime> {
        self.by_time.first().map(|(at, _)| *at)
    }

    pub(crate) fn due(&self, now: LedgerTime) -> Option<&BallotRetentionRecord> {
        let (_, space) = self.by_time.first().filter(|(at, _)| *at <= now)?;
        self.get(space)
    }
}
