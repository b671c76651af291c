//! The ledger's records about the members: the audit of their changes, and the roles of learners.

use aegis_api::ClusterOperator;
use aegis_ledger::{Command, Entry, LearnerRecord, MemberChange};
use aegis_peers::NodeId;
use aegis_storage::Store;
use bytes::Bytes;

/// Returns the log entry that records a change.
pub(super) fn member_entry(by: &ClusterOperator, node: NodeId, change: MemberChange) -> Bytes {
    let command = Command::ChangeMember { node: node.get(), change, token: by.token };
    Entry { principal: by.principal.clone(), request: None, command }.encode().into()
}

pub(super) fn learner_role(store: &Store, node: NodeId) -> Option<LearnerRecord> {
    // The error can be ignored here, since a node stops if its store cannot be read.
    LearnerRecord::of(&store.view(), node.get()).ok().flatten()
}
