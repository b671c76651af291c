//! The electors of a vote are fixed when it opens. They cannot decide for a group for which they no longer speak.

use crate::memory::Ledger;
use crate::people::is_decided_by_deciders;
use crate::results::RoundResult;
use crate::tables::{ArchiveError, FrozenTerms, ProposalRecord, Transaction};
use crate::types::Outcome;

impl Ledger {
    /// Cancels an approval whose electors no longer speak for the group.
    pub(crate) fn cancelled_if_overtaken(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        counted: RoundResult,
    ) -> Result<RoundResult, ArchiveError> {
        let needs_present_electors = record.frozen.as_ref().is_some_and(FrozenTerms::needs_present_electors);
        let is_overtaken = counted.outcome == Outcome::Approved
            && (self.is_overtaken_by_deciders(tx, record, &counted.tally)?
                || (needs_present_electors && self.newcomers(tx, record)? > counted.tally.supporters()));
        Ok(if is_overtaken { RoundResult { outcome: Outcome::Cancelled, winner: None, ..counted } } else { counted })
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
