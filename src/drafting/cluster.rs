//! The interface to the rest of the node.

use std::time::Duration;

use aegis_ledger::Archive;
use futures::future::BoxFuture;

/// The node on which [`Drafting`](crate::Drafting) runs, and its cluster.
pub trait DraftCluster: Send + Sync + 'static {
    /// Returns the numbers of the other members.
    fn peers(&self) -> Vec<u64>;

    /// Passes a message to [`Drafting::answer`](crate::Drafting::answer) on another node, and returns its answer.
    fn call(&self, peer: u64, message: Vec<u8>, timeout: Duration) -> BoxFuture<'_, Result<Vec<u8>, CallFailure>>;

    /// Returns the ledger's tables as this node has applied them.
    fn tables(&self) -> Box<dyn Archive>;

    /// Completes when an order to erase texts may have taken effect since it last completed.
    fn erasures_changed(&self) -> BoxFuture<'_, ()>;

    /// Returns true if a leader confirms that this node's tables are up to date.
    fn is_up_to_date(&self) -> BoxFuture<'_, bool>;

    /// Returns the Unix time in milliseconds since which no leader has answered, or `None` while there is a leader.
    fn leaderless_since_ms(&self) -> Option<u64>;

    /// Returns true if this node leads, and the others agree with its clock. Only this node deletes expired drafts.
    fn keeps_time(&self) -> bool;

    /// Returns the Unix time in milliseconds.
    fn now_ms(&self) -> u64;

    fn is_low_on_space(&self) -> bool;
}

/// Why another node did not answer a message.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct CallFailure(pub String);
