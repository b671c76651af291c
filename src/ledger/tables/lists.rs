//! Lists that are too long for one value. They are stored in parts, so reading a page costs the same however long
//! the list is.
//!
//! At level 1 a list is one record of any length. It has the same key as the first part at later levels.

use crate::tables::{Answered, AnswersRecord, ArchiveError, Elector, ElectorateRecord, Record, Transaction, key};
use crate::types::{Level, ProposalNo};

/// The number of items in a part. The last part can have fewer.
pub(crate) const PART_LEN: usize = 1_000;

/// A record that contains a list, or a part of one.
pub(crate) trait List: for<'a> Record<Key<'a> = (ProposalNo, u32)> {
    type Item: Clone;

    fn of(items: Vec<Self::Item>) -> Self;
    fn into_items(self) -> Vec<Self::Item>;
}

impl List for ElectorateRecord {
    type Item = Elector;

    fn of(electors: Vec<Elector>) -> Self {
        Self { electors }
    }

    fn into_items(self) -> Vec<Elector> {
        self.electors
    }
}

impl List for AnswersRecord {
    type Item = Answered;

    fn of(answers: Vec<Answered>) -> Self {
        Self { answers }
    }

    fn into_items(self) -> Vec<Answered> {
        self.answers
    }
}

impl Transaction<'_> {
    /// Reads a part of a proposal's list. Parts are numbered from 0. Returns `None` after the last one.
    pub(crate) fn part<L: List>(&self, no: ProposalNo, part: u32) -> Result<Option<Vec<L::Item>>, ArchiveError> {
        let found = self.read::<L>((no, part))?;
        Ok(found.map(List::into_items))
    }

    /// Reads a proposal's whole list. Returns `None` if it has none.
    pub(crate) fn list<L: List>(&self, no: ProposalNo) -> Result<Option<Vec<L::Item>>, ArchiveError> {
        let Some(mut items) = self.part::<L>(no, 0)? else {
            return Ok(None);
        };
        let mut next = 1;
        while items.len() >= PART_LEN
            && let Some(more) = self.part::<L>(no, next)?
        {
            items.extend(more);
            next = next.saturating_add(1);
        }
        Ok(Some(items))
    }

    /// Returns the number of parts of a proposal's list.
    pub(crate) fn parts<L: List>(&self, no: ProposalNo) -> Result<u32, ArchiveError> {
        let mut parts = 0;
        while self.part::<L>(no, parts)?.is_some() {
            parts = u32::saturating_add(parts, 1);
        }
        Ok(parts)
    }

    /// Stores a proposal's list and replaces the previous one.
    pub(crate) fn put_list<L: List>(
        &mut self,
        no: ProposalNo,
        items: &[L::Item],
        level: Level,
    ) -> Result<(), ArchiveError> {
        let len = if level.supports_large_electorates() { PART_LEN } else { items.len().max(1) };
        let mut next = 0;
        for part in items.chunks(len) {
            self.put((no, next), &L::of(part.to_vec()));
            next = next.saturating_add(1);
        }
        if next == 0 {
            self.put((no, 0), &L::of(Vec::new()));
            next = 1;
        }
        self.delete_parts::<L>(no, next)
    }

    /// Deletes the parts of a proposal's list from number `part` on.
    pub(crate) fn delete_parts<L: List>(&mut self, no: ProposalNo, mut part: u32) -> Result<(), ArchiveError> {
        while self.part::<L>(no, part)?.is_some() {
            self.delete(L::TABLE, key::part(no, part));
            part = part.saturating_add(1);
        }
        Ok(())
    }
}
