//! Counts the open connections from each peer to this node.

use std::collections::BTreeMap;

use tokio::sync::watch;

use crate::NodeId;

/// The server counts, and the client reads. Clones share the counts.
#[derive(Clone, Default)]
pub(crate) struct InboundConnections(watch::Sender<BTreeMap<NodeId, usize>>);

/// Keeps a connection counted until it is dropped.
pub(crate) struct InboundGuard {
    connections: InboundConnections,
    node: NodeId,
}

impl InboundConnections {
    pub(crate) fn add(&self, node: NodeId) -> InboundGuard {
        self.0.send_modify(|counts| *counts.entry(node).or_default() += 1);
        InboundGuard { connections: self.clone(), node }
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        self.0.borrow().contains_key(&node)
    }

    pub(crate) async fn wait_for(&self, node: NodeId, is_connected: bool) {
        self.0
            .subscribe()
            .wait_for(|counts| counts.contains_key(&node) == is_connected)
            .await
            .expect("this value holds the sender");
    }
}

impl Drop for InboundGuard {
    fn drop(&mut self) {
        self.connections.0.send_modify(|counts| {
            counts.entry(self.node).and_modify(|count| *count -= 1);
            counts.retain(|_, count| *count > 0);
        });
    }
}
