//! The proposals that have opened and have no verdict yet. The table and the memory change only here, and together.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::tables::{Archive, ArchiveError, Record, Transaction, key, last_number, record};
use crate::types::{LedgerTime, ProposalNo};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitedVerdict {
    /// The time after which the ledger gives the verdict. `None` while something else has to happen first.
    pub due: Option<LedgerTime>,
}

record!(AwaitedVerdict in AwaitedVerdicts, "awaited verdict", key::proposal(no: ProposalNo));

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct AwaitedVerdicts {
    by_proposal: BTreeMap<ProposalNo, Option<LedgerTime>>,
    due: BTreeSet<(LedgerTime, ProposalNo)>,
}

impl AwaitedVerdicts {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut awaited = Self::default();
        AwaitedVerdict::each(archive, &[], None, |row_key, record| {
            awaited.insert(ProposalNo(last_number(row_key, "proposal")?), record.due);
            Ok(())
        })?;
        Ok(awaited)
    }

    fn insert(&mut self, no: ProposalNo, due: Option<LedgerTime>) {
        self.forget(no);
        self.by_proposal.insert(no, due);
        self.due.extend(due.map(|due| (due, no)));
    }

    fn forget(&mut self, no: ProposalNo) {
        if let Some(Some(due)) = self.by_proposal.remove(&no) {
            self.due.remove(&(due, no));
        }
    }

    pub(crate) fn set(&mut self, tx: &mut Transaction<'_>, no: ProposalNo, due: Option<LedgerTime>) {
        if self.by_proposal.get(&no) != Some(&due) {
            tx.put(no, &AwaitedVerdict { due });
            self.insert(no, due);
        }
    }

    pub(crate) fn remove(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) {
        tx.remove::<AwaitedVerdict>(no);
        self.forget(no);
    }

    pub(crate) fn contains(&self, no: ProposalNo) -> bool {
        self.by_proposal.contains_key(&no)
    }

    pub(crate) fn proposals(&self) -> Vec<ProposalNo> {
        self.by_proposal.keys().copied().collect()
    }

    pub(crate) fn first_due(&self) -> Option<(LedgerTime, ProposalNo)> {
        self.due.first().copied()
    }
}
