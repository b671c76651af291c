//! The errors of this crate.

use std::fmt;

use aegis_client::ClientError;
use aegis_gate::GateError;

#[derive(Debug, thiserror::Error)]
pub enum ProxyError {
    /// The policy or an option does not allow something.
    #[error("{0}")]
    Denied(String),
    #[error("cannot reach the MCP server: {0}")]
    Server(String),
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error(transparent)]
    Gate(#[from] GateError),
}

pub(crate) fn denied(reason: impl fmt::Display) -> ProxyError {
    ProxyError::Denied(reason.to_string())
}

impl From<aegis_mcp::ErrorData> for ProxyError {
    fn from(error: aegis_mcp::ErrorData) -> Self {
        Self::Server(error.message.into_owned())
    }
}
