//! The reasons for refusals that concern the deletion of ballots and spaces.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::types::{AgentId, ErasureNo, Name, Ordinal, ProposalNo};

/// New variants are appended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum DeletionFault {
    #[error("delete this space; its owners and administrators may")]
    DeleteSpace,
    #[error("record exports of this space; its owners and administrators may")]
    RecordExport,
    #[error("the space `default` cannot be deleted")]
    DefaultSpace,
    #[error("the space has the signer {0}; end it first: aegis signer delete {0}")]
    Signer(Name),
    #[error("{0} is an operator of the cluster; dismiss it first: aegis agent dismiss-operator {0}")]
    Operator(AgentId),
    #[error("{0} votes here as a body of a federation; remove it first: aegis agent remove {0}")]
    Body(AgentId),
    #[error("{0} already orders the deletion of this space")]
    AlreadyOrdered(ErasureNo),
    #[error("the space is closed, because its deletion was ordered")]
    Closed,
    #[error("{0} is being carried out, and can no longer be stopped")]
    Running(ErasureNo),
    #[error("the space has no closing {0}")]
    NoSuchClosing(Ordinal),
    #[error("the ballots of {proposal} were deleted; they are in the export with the digest {export}")]
    BallotsDeleted { proposal: ProposalNo, export: Digest },
    #[error("no recorded export reaches closing {0}")]
    NotExported(Ordinal),
    #[error("one statement can add at most {0} closings")]
    TooManyClosings(u64),
    #[error(
        "the export lacks decisions or ballots that the ledger has; export the space from another node into a new folder"
    )]
    IncompleteExport,
    #[error("the cluster is still indexing its decisions after the rise to level 7; try again later")]
    Indexing,
}
