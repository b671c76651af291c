//! Electors who have lost the right to vote, and delegations that do not count.

use crate::results::FullResult;
use crate::tables::{
    Archive, ArchiveError, ClosingRecord, Departure, DepartureRecord, IgnoredDelegations, Record as _, Table,
    Transaction, key,
};
use crate::types::{AgentId, Ordinal, ProposalNo};

/// Returns the departures in a round, sorted by id.
pub fn departures(archive: &dyn Archive, no: ProposalNo, round: u32) -> Result<Vec<DepartureRecord>, ArchiveError> {
    Transaction::reading(archive).departure_records(no, round)
}

pub fn departure(
    archive: &dyn Archive,
    no: ProposalNo,
    round: u32,
    elector: &AgentId,
) -> Result<Option<DepartureRecord>, ArchiveError> {
    DepartureRecord::read(archive, (no, round, elector))
}

/// Returns the departures that the result of a closing names. There are none unless they have changed the count.
pub fn counted_departures(
    archive: &dyn Archive,
    ordinal: Ordinal,
    closing: &ClosingRecord,
) -> Result<Vec<Departure>, ArchiveError> {
    let result = archive.get(Table::Results, &key::number(ordinal.0))?;
    if result.is_some_and(|text| FullResult::kept(text).has_departures()) {
        Transaction::reading(archive).departures(closing.proposal, closing.round)
    } else {
        Ok(Vec::new())
    }
}

/// Returns the number of electors of a secret vote whose delegations do not count.
pub fn ignored_delegations(archive: &dyn Archive, no: ProposalNo) -> Result<u64, ArchiveError> {
    let ignored = IgnoredDelegations::read(archive, no)?;
    Ok(ignored.map_or(0, |IgnoredDelegations(count)| count))
}
