//! Shows how near the node is to the limits on things that grow.

use std::io;

use aegis_api::metrics::{self as catalogue, NO_VALUE};
use aegis_drafting::Drafting;
use aegis_raft::RaftNode;
use aegis_storage::Store;

use super::values::value;

/// Samples the limits. Blocks.
pub(super) fn sample(store: &Store, raft: &RaftNode, drafting: &Drafting) -> io::Result<()> {
    // The only node of a cluster never receives a snapshot.
    let has_peers = raft.members().len() > 1;
    let bytes = has_peers.then(|| store.estimated_snapshot_bytes()).transpose()?;
    let folder = store.snapshots();
    let space = bytes.map(|bytes| folder.space_to_receive(bytes));
    show("snapshot_space", space, store.space()?.free_bytes);
    if let Some(bytes_max) = folder.bytes_max() {
        show("snapshot_size", bytes, bytes_max);
    }
    if drafting.is_used() {
        let health = drafting.health();
        show("drafts", Some(health.counted_bytes), health.bytes_max);
    }
    Ok(())
}

fn show(name: &'static str, used: Option<u64>, limit: u64) {
    let label = [("limit", name)];
    catalogue::LIMIT.with(label).set(value(limit));
    catalogue::LIMIT_USED.with(label).set(used.map_or(NO_VALUE, value));
}
