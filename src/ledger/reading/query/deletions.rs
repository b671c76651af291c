//! Deleted ballots, and the orders to delete spaces.

use super::erasure;
use crate::memory::ErasureRecord;
use crate::reading::visible::ReadAccess;
use crate::tables::{Archive, ArchiveError, BallotRetentionRecord, DeletedBallots, Record as _, SpaceDeletion};
use crate::types::{ErasureNo, ProposalNo, SpaceId};

/// Returns `None` unless the ballots of a decision were deleted.
pub fn deleted_ballots(archive: &dyn Archive, no: ProposalNo) -> Result<Option<DeletedBallots>, ArchiveError> {
    DeletedBallots::read(archive, no)
}

pub fn ballot_retention(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
) -> Result<Option<BallotRetentionRecord>, ArchiveError> {
    BallotRetentionRecord::read(archive, space)
}

/// Counts the decisions whose ballots were deleted in the spaces that a reader sees. `archive` is that reader's view.
pub fn decisions_without_ballots(archive: &dyn Archive, reader: &ReadAccess) -> Result<u64, ArchiveError> {
    let mut count = 0_u64;
    let mut add = |retention: BallotRetentionRecord| count = count.saturating_add(retention.decisions);
    match reader.indexed_spaces(archive)? {
        Some(spaces) => {
            for space in spaces {
                ballot_retention(archive, space.as_ref())?.into_iter().for_each(&mut add);
            }
        }
        None => BallotRetentionRecord::all(archive)?.into_iter().for_each(add),
    }
    Ok(count)
}

/// Returns the order to delete a space, unless there is none or it was withdrawn.
pub fn space_deletion(
    archive: &dyn Archive,
    space: &SpaceId,
) -> Result<Option<(ErasureNo, ErasureRecord)>, ArchiveError> {
    let Some(SpaceDeletion(no)) = SpaceDeletion::read(archive, Some(space))? else {
        return Ok(None);
    };
    Ok(erasure(archive, no)?.map(|order| (no, order)))
}
