//! Keeps the lists that all backups in a folder share. Each function returns its list, which may be empty.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use aegis_answers::erasures;
use aegis_client::{Client, ClientError};
use aegis_files::secret;
use aegis_node::offline::{deleted_drafts, erased_texts, merge_deletion_lists};

use super::source::SnapshotSource;
use crate::terminal::failure::Failure;

/// Adds the node's deleted drafts and comments to the list. Earlier lines stay, since a new node may lack some of them.
pub(super) async fn save_deletions(
    source: &SnapshotSource,
    backup: &Path,
) -> Result<String, Failure> {
    if !source.status.has_drafts {
        return Ok(String::new());
    }
    let (mut stream, mut received) = (source.request_deletions().await?, Vec::new());
    while let Some(piece) = stream.next().await? {
        received.extend(piece);
    }
    let received = String::from_utf8(received).map_err(Failure::failed)?;
    let list = backup.with_file_name(deleted_drafts(source.status.cluster_id));
    let earlier = match fs::read_to_string(&list) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        read => read.map_err(Failure::context(format!("cannot read {}", list.display())))?,
    };
    write(&list, merge_deletion_lists(&earlier, &received))
}

/// Saves the orders to erase texts, unless the node may lack some.
pub(super) async fn save_erasures(
    client: &Client,
    source: &SnapshotSource,
    backup: &Path,
) -> Result<String, Failure> {
    if source.is_stale {
        return Ok(String::new());
    }
    let orders = match client
        .fetch_all(&erasures::LIST.target().largest_pages())
        .await
    {
        // An older node has no such orders.
        Err(ClientError::Refused(problem)) if problem.status == 404 => Vec::new(),
        orders => orders?,
    };
    let lines = orders.iter().map(|order| format!("{order}\n"));
    write(
        &backup.with_file_name(erased_texts(source.status.cluster_id)),
        lines.collect(),
    )
}

fn write(list: &Path, lines: String) -> Result<String, Failure> {
    if !lines.is_empty() {
        secret::replace(list, &lines).map_err(Failure::failed)?;
    }
    Ok(lines)
}
