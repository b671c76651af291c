//! The errors of this crate.

use std::fmt;

use aegis_answers::plain;
use aegis_client::ClientError;
use aegis_gate::GateError;
use aegis_ledger::AgentId;

/// A call of a tool has failed.
#[derive(Debug, thiserror::Error)]
pub enum AgentError {
    /// An error that the model can correct, such as a wrong argument.
    #[error("{0}")]
    Wrong(String),
    #[error("{0} is registered as a person, and no model may act as a person")]
    Person(AgentId),
    #[error("{id} is {}, so it cannot take part", plain(standing))]
    Inactive { id: AgentId, standing: String },
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error(transparent)]
    Gate(#[from] GateError),
}

pub(crate) fn wrong(reason: impl fmt::Display) -> AgentError {
    AgentError::Wrong(reason.to_string())
}
