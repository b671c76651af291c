//! The electors of a vote are fixed when it opens. They cannot change the cluster once they no longer speak for it.

use crate::memory::Ledger;
use crate::people::is_decided_by_deciders;
use crate::tables::{ArchiveError, FrozenTerms, ProposalRecord, Tally, Transaction};

impl Ledger {
    /// Returns true if a proposal that its electors approve must be cancelled.
    pub(crate) fn is_overtaken(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        tally: &Tally,
    ) -> Result<bool, ArchiveError> {
        let needs_present_electors = record.frozen.as_ref().is_some_and(FrozenTerms::needs_present_electors);
        Ok(self.is_overtaken_by_deciders(tx, record, tally)?
            || (needs_present_electors && self.newcomers(tx, record)? > tally.supporters()))
    }

    /// Returns the number of members who would be electors if voting opened now, but are none.
    fn newcomers(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<u64, ArchiveError> {
        let electors = tx.electorate(record.no)?.map(|it| it.electors).unwrap_or_default();
        let (space, by_deciders) = (tx.space_of(record.no)?, is_decided_by_deciders(tx.before, record)?);
        let newcomers = self
            .voting_members(space.as_ref())
            .filter(|member| !by_deciders || self.decides(&member.id))
            .filter(|member| electors.binary_search_by(|elector| elector.id.cmp(&member.id)).is_err());
        Ok(u64::try_from(newcomers.count()).unwrap_or(u64::MAX))
    }
}
