//! The alarm for data that a restore or a replacement has moved aside. It advises deleting only what the node has read.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_config::Config;
use aegis_ledger::Genesis;
use aegis_raft::RaftNode;
use aegis_storage::Store;
use tokio::time::sleep;

use crate::outside;
use crate::stopped::{aside_name, count_missing_writes, old_data, store_folder};

/// The pause before a node asks again whether it has caught up.
const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// For each folder, the number of its writes that the cluster lacks.
#[derive(Clone, Default)]
pub(crate) struct OldData(Arc<OnceLock<BTreeMap<PathBuf, anyhow::Result<u64>>>>);

impl OldData {
    /// Compares the folders with the ledger, as soon as this node has caught up.
    pub(crate) async fn compare(self, config: Arc<Config>, genesis: Arc<Genesis>, raft: Arc<RaftNode>, store: Store) {
        let folders = outside::run(move || Ok(folders(&config))).await.unwrap_or_default();
        while !folders.is_empty() && raft.read_barrier().await.is_err() {
            sleep(RETRY_PAUSE).await;
        }
        let count = move |folder: PathBuf| {
            let dir = store_folder(&folder);
            let has_data = dir.join("db").try_exists().map_err(Into::into);
            (
                folder,
                has_data.and_then(|has| if has { count_missing_writes(&dir, &genesis, &store.view()) } else { Ok(0) }),
            )
        };
        // After an error, the alarm says that the folders were not compared.
        outside::run(move || Ok(self.0.set(folders.into_iter().map(count).collect()))).await.ok();
    }

    pub(super) fn alarms(&self, config: &Config) -> Vec<Alarm> {
        let alarms = folders(config).into_iter().map(|folder| {
            let problem = format!("{} has earlier data of this machine, which erasures do not reach", folder.display());
            let (finding, remedy) = self.advice(&folder, config.node.id);
            Alarm::new(Condition::OldData, format!("{problem}, and {finding}")).with_remedy(remedy)
        });
        alarms.collect()
    }

    fn advice(&self, folder: &Path, id: u64) -> (String, String) {
        let remove =
            format!("run {} on this node's machine", RemedyCommand::RemoveFolder { path: &folder.to_string_lossy() });
        match self.0.get().and_then(|compared| compared.get(folder)) {
            None => (
                "was not yet compared with the ledger".to_owned(),
                "keep it; the node compares it when it is ready after a start".to_owned(),
            ),
            Some(Err(error)) => (
                format!("may have writes that the cluster lacks: {error:#}"),
                "keep it until you know that you do not need them; the alarm ends when it has left this folder"
                    .to_owned(),
            ),
            Some(Ok(0)) if store_folder(folder).join(aegis_drafting::FOLDER).exists() => (
                "may have drafts and comments that the cluster lacks".to_owned(),
                format!("a restore names these in its output; if you do not need them, {remove}"),
            ),
            Some(Ok(0)) => ("the ledger has all its writes".to_owned(), remove),
            Some(Ok(count)) => {
                let restore = RemedyCommand::RestoreOldData { id, name: aside_name(folder).unwrap_or_default() };
                let remedy = format!(
                    "to get them back, stop all nodes, and run {restore}, with --through if they are on other machines; with \
                     --dry-run it names the later writes that this would lose. If you do not need them, {remove}"
                );
                (format!("has writes that the cluster lacks: {count}"), remedy)
            }
        }
    }
}

fn folders(config: &Config) -> Vec<PathBuf> {
    // The error can be ignored here, since a node whose data folder cannot be read raises `files_lost`.
    old_data(config).unwrap_or_default()
}
