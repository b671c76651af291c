//! When clients should repeat a request that the node could not serve.

use std::time::Duration;

/// Clients are told to retry after this time when a queue is full.
pub(super) const BUSY_RETRY: Duration = Duration::from_secs(1);
/// Clients are told to retry after this time when there is no leader. An election takes about as long.
pub(super) const LEADER_RETRY: Duration = Duration::from_secs(1);
