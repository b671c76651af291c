//! The information about the cluster's members that the transport needs.

use futures::future::BoxFuture;
use thiserror::Error;

use crate::{NodeId, StoreId};

/// The members of the cluster as this node knows them. They change while the node runs.
pub trait Membership: Send + Sync + 'static {
    /// Returns true if `node` may communicate with this node. This method is called for every connection, every request
    /// and every message of a stream, so it must return at once.
    fn admits(&self, node: NodeId) -> bool;

    /// Binds `node` to the data folder `store` when the node first connects, and stores this binding durably. On later
    /// connections, checks that the folder is still the same. Both sides call this method once for each connection,
    /// before any request.
    fn pin_store(&self, node: NodeId, store: StoreId) -> BoxFuture<'_, Result<(), PinError>>;
}

/// Why a node's data folder is not accepted.
#[derive(Debug, Error)]
pub enum PinError {
    /// The id is bound to another folder. The node has lost its data, its data were copied, or another machine uses its
    /// certificate.
    #[error(
        "node {node} had the data folder {pinned}, but now has {presented}; a node that lost its \
         data must join with a new id"
    )]
    Mismatch {
        node: NodeId,
        /// The folder to which the id is bound.
        pinned: StoreId,
        /// The folder that the node has now.
        presented: StoreId,
    },
    /// The binding cannot be read or stored at the moment.
    #[error("the data folder of node {node} cannot be checked")]
    Unavailable { node: NodeId, source: Box<dyn std::error::Error + Send + Sync> },
}
