//! The electors of a vote are fixed when it opens. They cannot decide for a group for which they no longer speak.

use crate::memory::Ledger;
use crate::people::is_decided_by_deciders;
use crate::results::RoundResult;
use crate::tables::{ArchiveError, ProposalRecord, Transaction};
use crate::types::Outcome;

impl Ledger {
    /// Cancels an approval whose electors no longer speak for the group.
    pub(crate) fn cancelled_if_overtaken(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        counted: RoundResult,
    ) -> Result<RoundResult, ArchiveError> {
        let is_overtaken = counted.outcome == Outcome::Approved
            && (self.is_overtaken_by_deciders(tx, record, &counted.tally)?
                || self.has_too_many_newcomers(tx, record, counted.tally.supporters())?
                || self.misses_suspended_elector(tx, record)?);
        Ok(if is_overtaken { RoundResult { outcome: Outcome::Cancelled, winner: None, ..counted } } else { counted })
    }

    /// With elector rights, the newcomers need only be as many as the supporters, since they could have caused a tie.
    fn has_too_many_newcomers(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        supporters: u64,
    ) -> Result<bool, ArchiveError> {
        let Some(frozen) = record.frozen.as_ref().filter(|it| it.needs_present_electors()) else {
            return Ok(false);
        };
        let too_many = if frozen.elector_rights().is_some() { supporters.max(1) } else { supporters.saturating_add(1) };
        Ok(self.newcomers(tx, record)? >= too_many)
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
