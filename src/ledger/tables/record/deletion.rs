//! The records about deleted ballots and spaces.

use std::ops::Range;

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::refusals::DeletionFault;
use crate::types::{ErasureNo, LedgerTime, Ordinal, Principal, ProposalNo, SpaceId};

/// A space's retention of ballots. Ballots are deleted only if it has both a rule and an export.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotRetentionRecord {
    /// The space, or `None` for `default`.
    pub space: Option<SpaceId>,
    pub rule: Option<BallotRule>,
    pub export: Option<RecordedExport>,
    /// The number of decisions whose ballots were deleted.
    pub decisions: u64,
    /// The first closing that the rule was not applied to.
    pub(crate) next: Ordinal,
    /// The time at which the rule is applied again. `None` while it waits for a newer export.
    pub(crate) next_at: Option<LedgerTime>,
}

record!(BallotRetentionRecord in BallotRetention, "retention of ballots", key::of_space(space: Option<&'a SpaceId>));

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotRule {
    /// The number of days after the end of voting for which ballots are kept.
    pub days: u32,
    pub by: Principal,
    pub at: LedgerTime,
}

/// An owner's statement that an export has the space's decisions up to a closing. The ledger cannot check it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedExport {
    pub digest: Digest,
    pub last_closing: Ordinal,
    pub by: Principal,
    pub at: LedgerTime,
}

/// Marks a decision whose ballots are gone. It is written before the first of them is deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletedBallots {
    /// The digest of the export that has the ballots.
    pub export: Digest,
    pub at: LedgerTime,
    /// The numbers among which the events of the votes were.
    pub(crate) events: Range<u64>,
}

record!(DeletedBallots in DeletedBallots, "record of deleted ballots", key::proposal(no: ProposalNo));

impl DeletedBallots {
    /// Returns the reason why nothing can be done with the ballots of the proposal.
    pub const fn fault(&self, proposal: ProposalNo) -> DeletionFault {
        DeletionFault::BallotsDeleted { proposal, export: self.export }
    }
}

/// The order that deletes a space.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpaceDeletion(pub ErasureNo);

record!(SpaceDeletion in SpaceDeletions, "deletion of a space", key::of_space(space: Option<&'a SpaceId>));
