//! The reasons why leadership is not transferred.

use std::time::Duration;

use aegis_peers::NodeId;

use crate::members::silence_text;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransferError {
    /// Only the leader can transfer leadership.
    #[error("this node is not the leader{}", .leader.map(|leader| format!(", node {leader} is")).unwrap_or_default())]
    NotLeader { leader: Option<NodeId> },
    #[error("node {to} is not a voter")]
    NotVoter { to: NodeId },
    #[error("node {to} may not lead, because validators reported it")]
    Distrusted { to: NodeId },
    /// The target has not answered the leader recently.
    #[error(
        "node {to} {}, but must have answered in the last {silent_max:?}",
        silence_text(*.silent_for)
    )]
    Silent {
        to: NodeId,
        /// The time since the target last answered; `None` if it has never answered this leader.
        silent_for: Option<Duration>,
        silent_max: Duration,
    },
    /// The target lacks too many entries of the leader's log.
    #[error("node {to} lacks {lag} log entries; at most {lag_max} are allowed")]
    Lagging { to: NodeId, lag: u64, lag_max: u64 },
    #[error("the clock of node {to} differs from the others by {off:?}; at most {off_max:?} is allowed")]
    WrongClock {
        to: NodeId,
        /// The difference between the target's clock and the median of the members' clocks.
        off: Duration,
        off_max: Duration,
    },
    #[error("no other voter can take over")]
    NoSuccessor,
    /// Another node than the target was elected.
    #[error("node {leader} leads instead of node {to}")]
    OtherLeads { to: NodeId, leader: NodeId },
    /// The target was not elected in time. It may still be elected later.
    #[error("node {to} did not become the leader within {after:?}")]
    TimedOut { to: NodeId, after: Duration },
    #[error("this node is stopping")]
    Stopping,
}
