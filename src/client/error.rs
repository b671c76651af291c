//! Errors of requests to the cluster.

use std::fmt;

use aegis_answers::ProblemDocument;
use aegis_crypto::JsonError;
use aegis_ledger::GenesisError;

use crate::secret::EncryptionError;

/// A request to the cluster failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    #[error("{text:?} is not a valid endpoint: {reason}; write it like http://127.0.0.1:8003")]
    Endpoint { text: String, reason: String },
    #[error("the token contains characters that are not allowed in an HTTP header")]
    Token,
    #[error("cannot set up the HTTP client")]
    Setup(#[source] reqwest::Error),
    #[error("no node can be reached: {}", FailedEndpoints(tried))]
    Unreachable { tried: Vec<(String, String)> },
    #[error(
        "too few nodes have confirmed the request to rule out that one lies; the others cannot be reached: {}",
        FailedEndpoints(tried)
    )]
    TooFew { tried: Vec<(String, String)> },
    #[error("no node could serve the request; the last answer, from {endpoint}, was: {problem}")]
    Unserved {
        endpoint: String,
        problem: Box<ProblemDocument>,
    },
    #[error(
        "{endpoint} did not answer ({reason}), so the request may or may not have taken effect"
    )]
    Unknown { endpoint: String, reason: String },
    #[error("a client that reads any node's own data cannot make changes")]
    OnlyReads,
    #[error("{0}")]
    Refused(Box<ProblemDocument>),
    #[error("{endpoint} sent an unexpected answer: {reason}")]
    Answer { endpoint: String, reason: String },
    #[error("the node's genesis document")]
    Genesis(#[source] GenesisError),
    /// The node runs an older version, which does not show what a ballot decides.
    #[error("{0}")]
    NoBallotForm(Box<ProblemDocument>),
    /// The ballot form does not belong to the proposal. The node is faulty or dishonest.
    #[error("{endpoint}: {reason}; nothing was signed")]
    WrongBallotForm { endpoint: String, reason: String },
    #[error("the document")]
    Document(#[source] JsonError),
    #[error("the document is not a JSON object")]
    NotAnObject,
    #[error("an approver is named twice")]
    RepeatedApprover,
    #[error("{need} approvals are required, but only {named} approvers are named")]
    TooFewApprovers { need: u32, named: usize },
    #[error(transparent)]
    Encryption(#[from] EncryptionError),
}

impl ClientError {
    /// The error code, if a node refused the request.
    pub fn refusal(&self) -> Option<&str> {
        match self {
            Self::Refused(problem) => Some(&problem.code),
            _ => None,
        }
    }

    /// Whether no node could be reached, or none could serve the request. It may succeed later.
    pub fn is_unanswered(&self) -> bool {
        matches!(self, Self::Unreachable { .. } | Self::Unserved { .. })
    }
}

struct FailedEndpoints<'t>(&'t [(String, String)]);

impl fmt::Display for FailedEndpoints<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, (endpoint, reason)) in self.0.iter().enumerate() {
            let separator = if position == 0 { "" } else { ", " };
            write!(f, "{separator}{endpoint} ({reason})")?;
        }
        Ok(())
    }
}
