//! Orders that change the cluster's nodes. Raft carries them out; the ledger audits them, and knows the standbys.

use serde::{Deserialize, Serialize};

use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};

/// New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemberChange {
    /// The role is `None` if the operator has named none.
    Add {
        role: Option<LearnerRecord>,
    },
    Promote,
    Move {
        peer_address: String,
        api_address: String,
    },
    Remove,
    /// The autopilot gives the node's vote to a standby.
    Replace {
        by: u64,
    },
    /// Gives a role to a learner that has none.
    KeepRole(LearnerRecord),
}

impl MemberChange {
    pub(crate) const fn kind(&self) -> &'static str {
        match self {
            Self::Add { .. } => "add_node",
            Self::Promote => "promote_node",
            Self::Move { .. } => "move_node",
            Self::Remove => "remove_node",
            Self::Replace { .. } => "replace_voter",
            Self::KeepRole(_) => "record_node_role",
        }
    }

    pub(crate) fn record(&self, tx: &mut Transaction<'_>, node: u64) -> Result<(), ArchiveError> {
        let role = match self {
            Self::Add { role } => *role,
            Self::Replace { .. } => Some(LearnerRecord { is_standby: true }),
            Self::KeepRole(role) => LearnerRecord::of(tx.before, node)?.or(Some(*role)),
            Self::Promote | Self::Move { .. } | Self::Remove => None,
        };
        if let Some(role) = role {
            tx.put(node, &role);
        }
        Ok(())
    }
}

/// The role that a node has while it does not vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LearnerRecord {
    pub is_standby: bool,
}

record!(LearnerRecord in Learners, "role of a learner", key::number(node: u64));

impl LearnerRecord {
    pub fn of(archive: &dyn Archive, node: u64) -> Result<Option<Self>, ArchiveError> {
        Self::read(archive, node)
    }
}
