//! Access to the leader from any node.

use std::sync::Arc;

use aegis_peers::Peers;
use tokio::sync::watch;

use crate::admission::Admission;
use crate::apply::state::Core;
use crate::types::RawId;

/// The current term, and the leader that this node knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RaftLeadership {
    pub(crate) term: u64,
    pub(crate) leader: Option<RawId>,
}

/// The connections and the state that a node needs to reach the leader. Cheap to clone.
#[derive(Clone)]
pub(crate) struct LeaderAccess {
    /// The id of this node, which may be the leader itself.
    pub(crate) id: RawId,
    pub(crate) core: Core,
    pub(crate) peers: Peers,
    pub(crate) admission: Arc<dyn Admission>,
    pub(crate) leadership: watch::Receiver<RaftLeadership>,
}
