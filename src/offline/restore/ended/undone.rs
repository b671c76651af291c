//! The revocations and removals that a restore does not repeat, because the operator has named their writes.

use std::collections::BTreeSet;

use aegis_ledger::{Archive, ArchiveError, Genesis, ProposalNo, ProposalRecord, Record as _};
use aegis_storage::StoreView;

use super::LaterChanges;
use super::newer::compare_states;
use super::tables::States;
use crate::restore::proposals::{is_cancelled, undecided};

#[derive(Debug, Default)]
pub struct UndoneWrites {
    /// The descriptions of their changes.
    changes: BTreeSet<String>,
    cancelled: BTreeSet<ProposalNo>,
    /// The changes between the cut and each of these writes. A removal hides that the agent had lost a key before.
    earlier: LaterChanges,
}

impl UndoneWrites {
    /// Adds a write, given the tables at the cut, before the write, and after it.
    pub(in crate::restore) fn add(
        &mut self,
        [cut, before, after]: [&StoreView; 3],
        genesis: &Genesis,
    ) -> Result<(), ArchiveError> {
        let mut own = LaterChanges::default();
        compare_states(States { before, after }, genesis, &mut own)?;
        self.changes.extend(own.repeated().cloned());
        for no in undecided(before)? {
            self.cancelled.extend(ProposalRecord::read(after, no)?.filter(is_cancelled).map(|it| it.no));
        }
        compare_states(States { before: cut as &dyn Archive, after: before }, genesis, &mut self.earlier)
    }

    /// Takes the changes of these writes out of `found`, and returns their descriptions.
    pub(in crate::restore) fn spare(&self, found: &mut LaterChanges) -> Vec<String> {
        let mut known = BTreeSet::from_iter(found.repeated().cloned());
        found.endings.extend(self.earlier.endings.iter().filter(|it| known.insert(it.what.clone())).cloned());
        found.rows.extend(self.earlier.rows.iter().filter(|it| known.insert(it.what.clone())).cloned());
        found.endings.retain(|it| !self.changes.contains(&it.what));
        found.rows.retain(|it| !self.changes.contains(&it.what));
        found.cancelled.retain(|no| !self.cancelled.contains(no));
        let cancelled = self.cancelled.iter().map(|no| format!("the cancellation of {no}"));
        self.changes.iter().cloned().chain(cancelled).collect()
    }
}
