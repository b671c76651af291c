//! The ledger's records about the members: the audit of their changes, and the roles of learners.

use aegis_api::ClusterOperator;
use aegis_ledger::{Command, Entry, LearnerRecord, MemberChange};
use aegis_peers::NodeId;
use aegis_storage::Store;
use bytes::Bytes;

use crate::admission::level_of;

#[derive(Clone)]
pub(crate) struct MemberRecords(pub(crate) Store);

impl MemberRecords {
    /// Returns the entry that records a change, unless the cluster's level has none.
    pub(super) fn entry(&self, by: &ClusterOperator, node: NodeId, change: MemberChange) -> Option<Bytes> {
        let command = Command::ChangeMember { node: node.get(), change, token: by.token };
        let entry = Entry { principal: by.principal.clone(), request: None, command };
        level_of(&self.0).doubts_members().then(|| entry.encode().into())
    }

    pub(super) fn role(&self, node: NodeId) -> Option<LearnerRecord> {
        // The error can be ignored here, since a node stops if its store cannot be read.
        LearnerRecord::of(&self.0.view(), node.get()).ok().flatten()
    }

    /// Below level 8, a node's own word is enough.
    pub(super) fn allow_standby(&self, node: NodeId) -> bool {
        !level_of(&self.0).doubts_members() || self.role(node).is_some_and(|it| it.is_standby)
    }
}
