//! Keeps the lists that all backups in a folder share. Each function returns its list, which may be empty.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::Path;

use aegis_answers::erasures::{self, Erasure, ErasureStatus};
use aegis_client::Client;
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_offline::{deleted_drafts, erased_texts, merge_deletion_lists};

use super::source::SnapshotSource;
use crate::terminal::failure::Failure;

/// Adds the node's deleted drafts and comments to the list. Earlier lines stay, since a new node may lack some of them.
pub(super) async fn save_deletions(source: &SnapshotSource, backup: &Path) -> Result<String, Failure> {
    if !source.status.has_drafts {
        return Ok(String::new());
    }
    let (mut stream, mut received) = (source.request_deletions().await?, Vec::new());
    while let Some(piece) = stream.next().await? {
        received.extend(piece);
    }
    let received = String::from_utf8(received).map_err(Failure::failed)?;
    let list = backup.with_file_name(deleted_drafts(source.status.cluster_id));
    write(&list, merge_deletion_lists(&read(&list)?, &received))
}

/// Saves the orders to erase texts, unless the node may lack some.
pub(super) async fn save_erasures(client: &Client, source: &SnapshotSource, backup: &Path) -> Result<String, Failure> {
    if source.is_stale {
        return Ok(String::new());
    }
    let orders = client.fetch_all(&erasures::LIST.target().largest_pages()).await?;
    let list = backup.with_file_name(erased_texts(source.status.cluster_id));
    let mut known = BTreeSet::from_iter(orders.iter().filter_map(|it| erased_subject(it.get())));
    // A restored cluster forgets the orders about what it has lost, but other backups still have that.
    let earlier = read(&list)?;
    let forgotten = earlier.lines().filter(|line| erased_subject(line).is_some_and(|it| known.insert(it)));
    let lines = orders.iter().map(|order| order.get()).chain(forgotten);
    write(&list, lines.flat_map(|line| [line, "\n"]).collect())
}

/// Returns the subject of an order that was carried out, if its id means the same after every restore.
fn erased_subject(line: &str) -> Option<(String, Option<AgentId>)> {
    let order: Erasure = serde_json::from_str(line).ok()?;
    let id = order.proposal_id.map(|it| it.to_string()).or(order.space_id.map(|it| it.to_string()));
    Some((id.filter(|_| order.status == ErasureStatus::Done)?, order.agent_id))
}

fn read(list: &Path) -> Result<String, Failure> {
    match aegis_files::text::read(list) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        read => read.map_err(Failure::context(format!("cannot read {}", list.display()))),
    }
}

fn write(list: &Path, lines: String) -> Result<String, Failure> {
    if !lines.is_empty() {
        secret::replace(list, &lines).map_err(Failure::failed)?;
    }
    Ok(lines)
}
