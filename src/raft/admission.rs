//! Admission control: the checks before a node proposes a command for another node, or accepts another node as leader.

use aegis_peers::NodeId;

/// Decides which commands this node proposes for other nodes, and which nodes it accepts as leaders. Commands that are
/// submitted on this node itself are checked before they reach this crate.
pub trait Admission: Send + Sync + 'static {
    /// Returns an error if the command that `from` has forwarded must not be proposed. Every node must be able to read it,
    /// because a committed command that a node cannot read stops that node.
    fn admit(&self, from: NodeId, payload: &[u8], credential: &[u8]) -> Result<(), Decline>;

    /// Returns true if this node follows a learner only after a voter has confirmed its promotion.
    fn doubts_learners(&self) -> bool;

    /// Returns true if this node knows that a command of its leader is false. It is called for every new entry.
    fn is_false(&self, payload: &[u8]) -> bool;

    /// Returns true if this node accepts `node` as leader. If not, the node's appends and its requests for votes are
    /// refused.
    fn may_lead(&self, node: NodeId) -> bool;

    /// Called when an append was refused because the leader's timestamps are too far ahead.
    fn stamp_refused(&self);
}

/// Why a leader did not accept a command. The command was not written to the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Decline {
    #[error("the leader has too many commands in progress")]
    Busy,
    #[error("the leader has only {free_bytes} bytes of free disk space, but needs {floor_bytes}")]
    LowSpace { free_bytes: u64, floor_bytes: u64 },
    #[error("the leader cannot read the command: it runs an older version")]
    Unreadable,
    #[error("the leader does not accept the caller's token or signature")]
    Unauthorized,
}
