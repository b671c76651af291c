//! The errors of this crate.

use std::io;
use std::net::SocketAddr;

use aegis_client::ClientError;
use aegis_relay::RelayError;

/// A measurement has failed.
#[derive(Debug, thiserror::Error)]
pub enum BenchError {
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error(transparent)]
    Relay(#[from] RelayError),
    /// The text says why nothing can be measured with these settings.
    #[error("{0}")]
    Settings(String),
    /// The text says which result of the cluster or of this machine is unexpected.
    #[error("{0}")]
    Unexpected(String),
    #[error("the cluster has no leader")]
    NoLeader,
    #[error("cannot connect to {address}")]
    Connect { address: SocketAddr, source: io::Error },
    /// A proposal could not be cancelled. It ends after `hours`.
    #[error("some proposals of the measurement stay open, for {hours} hours at most")]
    StayOpen { hours: u64, source: Box<ClientError> },
}
