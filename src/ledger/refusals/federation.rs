//! Reasons for refusing a body's vote on a proposal of its parent.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::types::AgentId;

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum FederationFault {
    #[error("only the relay {0} submits the proposals of this body")]
    NotRelay(AgentId),
    #[error("the body's parent is the cluster {0}")]
    OtherParent(Digest),
    #[error("the title, the description and `content.parent` do not make up the parent's document")]
    OtherText,
    #[error("a body cannot vote under the parent's method")]
    Method,
    #[error("a body cannot vote in a secret or hidden vote, since its own result would show its ballot")]
    Hidden,
    #[error("`{0}` differs from what the parent's proposal and the body's settings give")]
    Differs(String),
    #[error("the body's vote must last four fifths of the parent's remaining time, which is {expected_s} seconds")]
    Period { expected_s: u64 },
    #[error("the body's vote has no result that could be its ballot")]
    NoBallot,
    #[error("the relay cannot cancel a body's vote or end it early")]
    EndedByRelay,
}
