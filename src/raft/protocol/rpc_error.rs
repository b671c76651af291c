//! Converts the errors of requests to other nodes for openraft.

use aegis_peers::PeerError;
use openraft::errors::{NetworkError, RPCError, Unreachable};

use crate::types::Types;

pub(crate) type RpcError = RPCError<Types>;

/// Converts an error of the transport to one of openraft's two kinds. After a network error, openraft retries at once.
/// If the peer is unreachable, openraft waits first.
pub(crate) fn rpc_error(error: &PeerError) -> RpcError {
    match error {
        PeerError::TimedOut { .. } | PeerError::Broken { .. } => network_error(error),
        _ => unreachable(error),
    }
}

pub(crate) fn network_error<E: std::error::Error + 'static>(error: &E) -> RpcError {
    NetworkError::new(error).into()
}

pub(crate) fn unreachable<E: std::error::Error + 'static>(error: &E) -> RpcError {
    Unreachable::new(error).into()
}
