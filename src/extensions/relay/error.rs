//! The errors of this crate.

use aegis_client::ClientError;
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, Name, ProposalNo};
use aegis_registrar::JoinError;

/// A body cannot join its parent, or vote there.
#[derive(Debug, thiserror::Error)]
pub enum RelayError {
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error(transparent)]
    Join(#[from] JoinError),
    #[error("{0} is not a signer of the kind ballot")]
    NoBody(Name),
    #[error("the relay of {body} is {expected}, not {found}")]
    OtherRelay { body: Name, expected: AgentId, found: AgentId },
    #[error("the parent of {body} is the cluster {expected}, not {found}")]
    OtherParent { body: Name, expected: Digest, found: Digest },
    #[error("the parent's nodes are unknown")]
    NoEndpoints,
    #[error("the seats have not made the key of {0} yet")]
    NoKey(Name),
    #[error("{proposal} is {outcome}")]
    NotApproved { proposal: ProposalNo, outcome: String },
    #[error("{0} is not approved and signed yet")]
    NotSigned(ProposalNo),
    /// The parent has an agent with this id and another key.
    #[error("{refusal}")]
    IdTaken { id: AgentId, refusal: Box<ClientError> },
    /// The parent has refused the signature of a ballot.
    #[error(transparent)]
    UnknownKey(ClientError),
}
