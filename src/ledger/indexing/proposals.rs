//! Turns the changes of proposals and events into those of their indexes.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use crate::memory::ProposalSpace;
use crate::tables::proposal_index::{IndexTerm, ProposalBits, event_key};
use crate::tables::{Archive, ArchiveError, Change, EventRecord, ProposalRecord, Record as _, Table};

pub(super) struct ProposalIndexer<'a> {
    before: &'a dyn Archive,
    bitmaps: BTreeMap<Vec<u8>, u128>,
    changes: Vec<Change>,
}

impl<'a> ProposalIndexer<'a> {
    pub(super) const fn new(before: &'a dyn Archive) -> Self {
        Self { before, bitmaps: BTreeMap::new(), changes: Vec::new() }
    }

    /// `after` has the tables with the log entry's changes.
    pub(super) fn replace_proposal(
        &mut self,
        after: &dyn Archive,
        old: Option<&[u8]>,
        new: Option<&[u8]>,
    ) -> Result<(), ArchiveError> {
        let (old, new) = (old.map(ProposalRecord::decode).transpose()?, new.map(ProposalRecord::decode).transpose()?);
        let Some(no) = old.as_ref().or(new.as_ref()).map(|record| record.no) else {
            return Ok(());
        };
        let [mut lost, mut gained] = [&old, &new].map(|record| record.as_ref().map(IndexTerm::of).unwrap_or_default());
        if old.is_some() != new.is_some() {
            let space = IndexTerm::Space(ProposalSpace::read(after, no)?.map(|space| space.0));
            if new.is_some() { gained.push(space) } else { lost.push(space) }
        }
        let lost_only = lost.iter().filter(|term| !gained.contains(term)).map(|term| (term, false));
        let gained_only = gained.iter().filter(|term| !lost.contains(term)).map(|term| (term, true));
        for (term, is_set) in lost_only.chain(gained_only) {
            let (row_key, bit) = term.place_of(no);
            let bits = match self.bitmaps.entry(row_key) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(unread) => {
                    let stored = ProposalBits::read_row(self.before, unread.key())?;
                    unread.insert(stored.unwrap_or_default().0)
                }
            };
            *bits = if is_set { *bits | bit } else { *bits & !bit };
        }
        Ok(())
    }

    /// Whoever deletes events also deletes their rows of the index.
    pub(super) fn add_events(&mut self, row_key: &[u8], value: &[u8]) -> Result<(), ArchiveError> {
        let events = EventRecord::decode(value)?.into_events();
        let proposals = BTreeSet::from_iter(events.iter().filter_map(|event| event.kind.proposal()));
        let row = |no| Change { table: Table::EventIndex, key: event_key(no, row_key), value: Some(Vec::new()) };
        self.changes.extend(proposals.into_iter().map(row));
        Ok(())
    }

    pub(super) fn into_changes(mut self) -> Vec<Change> {
        for (key, bits) in self.bitmaps {
            let value = (bits != 0).then(|| ProposalBits(bits).encode());
            self.changes.push(Change { table: Table::ProposalIndex, key, value });
        }
        self.changes
    }
}
