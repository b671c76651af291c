//! Why an operator's command failed: converts the errors of Raft to those between nodes, and these to the API's.

use std::time::Duration;

use aegis_answers::cluster::{KeptBack, MemberRole, NodeNumber};
use aegis_api::ChangeError;
use aegis_raft::TransferError;
use serde::{Deserialize, Serialize};

use crate::cluster::level::RaiseLevelError;

/// The reason why a command failed, as sent between nodes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum AdminError {
    NotLeader,
    UnknownMember(u64),
    AlreadyMember(u64),
    NotVoter(u64),
    LastVoter(u64),
    /// The member's log is too far behind the leader's.
    Lagging {
        id: u64,
        /// The number of entries that are missing from the member's log.
        lag: u64,
        /// The maximum number of missing entries with which the command is accepted.
        max: u64,
    },
    Unreachable(u64),
    /// Another change of the membership is in progress.
    InProgress,
    /// The command is invalid, so repeating it does not help.
    Invalid(String),
    TimedOut {
        after_ms: u64,
    },
    /// The node is shutting down.
    Stopping,
    Failed(String),
    /// These members keep the next level from taking effect.
    KeptBack(Vec<KeptBack>),
    /// The disk of this node is nearly full, so it cannot become the leader.
    LacksSpace(u64),
    Unauthorized,
}

impl From<ChangeError> for AdminError {
    fn from(error: ChangeError) -> Self {
        match error {
            ChangeError::Unreachable { node } => Self::Unreachable(node.0),
            error => Self::Failed(error.to_string()),
        }
    }
}

impl From<TransferError> for AdminError {
    fn from(error: TransferError) -> Self {
        match error {
            TransferError::NotLeader { .. } => Self::NotLeader,
            TransferError::NotVoter { to } => Self::NotVoter(to.get()),
            TransferError::Silent { to, .. } => Self::Unreachable(to.get()),
            TransferError::Lagging { to, lag, lag_max } => Self::Lagging { id: to.get(), lag, max: lag_max },
            TransferError::TimedOut { after, .. } => {
                Self::TimedOut { after_ms: u64::try_from(after.as_millis()).unwrap_or(u64::MAX) }
            }
            TransferError::Stopping => Self::Stopping,
            error @ (TransferError::WrongClock { .. } | TransferError::Distrusted { .. }) => {
                Self::Invalid(error.to_string())
            }
            error @ (TransferError::NoSuccessor | TransferError::OtherLeads { .. }) => Self::Failed(error.to_string()),
        }
    }
}

impl From<aegis_raft::MembershipError> for AdminError {
    fn from(error: aegis_raft::MembershipError) -> Self {
        use aegis_raft::MembershipError;
        match error {
            MembershipError::NotLeader { .. } => Self::NotLeader,
            MembershipError::InProgress => Self::InProgress,
            MembershipError::AlreadyMember { id, .. } => Self::AlreadyMember(id.get()),
            MembershipError::NotMember { id } => Self::UnknownMember(id.get()),
            MembershipError::Lagging { id, lag, lag_max } => Self::Lagging { id: id.get(), lag, max: lag_max },
            MembershipError::Silent { id, .. } => Self::Unreachable(id.get()),
            MembershipError::LastVoter { id } => Self::LastVoter(id.get()),
            MembershipError::Stopping => Self::Stopping,
            error @ (MembershipError::UsedId { .. }
            | MembershipError::BadAddress { .. }
            | MembershipError::Answers { .. }) => Self::Invalid(error.to_string()),
            error @ MembershipError::Interrupted => Self::Failed(error.to_string()),
        }
    }
}

impl From<RaiseLevelError> for AdminError {
    fn from(error: RaiseLevelError) -> Self {
        match error {
            RaiseLevelError::KeptBack(by) => Self::KeptBack(by),
            RaiseLevelError::Failed(reason) => Self::Failed(reason),
        }
    }
}

impl From<AdminError> for ChangeError {
    fn from(error: AdminError) -> Self {
        match error {
            // The leader changed while the command was on its way.
            AdminError::NotLeader => Self::NoLeader { retry_after: Duration::from_secs(1) },
            AdminError::UnknownMember(id) => Self::UnknownMember { node: NodeNumber(id) },
            AdminError::AlreadyMember(id) => Self::AlreadyMember { node: NodeNumber(id) },
            AdminError::NotVoter(id) => {
                Self::WrongRole { node: NodeNumber(id), role: MemberRole::Learner, expected: MemberRole::Voter }
            }
            AdminError::LastVoter(id) => Self::LastVoter { node: NodeNumber(id) },
            AdminError::Lagging { id, lag, max } => Self::Lagging { node: NodeNumber(id), lag, max },
            AdminError::Unreachable(id) => Self::Unreachable { node: NodeNumber(id) },
            AdminError::Unauthorized => Self::Unauthorized,
            AdminError::InProgress => Self::InProgress,
            AdminError::Invalid(reason) => Self::Invalid { reason },
            AdminError::TimedOut { after_ms } => Self::TimedOut { deadline: Duration::from_millis(after_ms) },
            AdminError::Stopping => Self::Stopping,
            AdminError::Failed(reason) => Self::Failed { reason },
            AdminError::KeptBack(by) => Self::KeptBack { by },
            AdminError::LacksSpace(id) => Self::LacksSpace { node: NodeNumber(id) },
        }
    }
}
