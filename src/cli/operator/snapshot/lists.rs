//! Keeps the list of deleted drafts and comments beside the snapshots.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use aegis_files::secret;
use aegis_node::offline::{deleted_drafts, merge_deletion_lists};

use super::source::SnapshotSource;
use crate::terminal::failure::Failure;

/// Adds the node's deletions to the list, if there are any. Earlier lines stay, since a new node may lack some of them.
pub(super) async fn save(source: &SnapshotSource, snapshot: &Path) -> Result<(), Failure> {
    if !source.status.has_drafts {
        return Ok(());
    }
    let (mut stream, mut received) = (source.request_deletions().await?, Vec::new());
    while let Some(piece) = stream.next().await? {
        received.extend(piece);
    }
    if received.is_empty() {
        return Ok(());
    }
    let received = String::from_utf8(received).map_err(Failure::failed)?;
    let list = snapshot.with_file_name(deleted_drafts(source.status.cluster_id));
    let earlier = match fs::read_to_string(&list) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        read => read.map_err(Failure::context(format!("cannot read {}", list.display())))?,
    };
    secret::replace(&list, &merge_deletion_lists(&earlier, &received)).map_err(Failure::failed)
}
