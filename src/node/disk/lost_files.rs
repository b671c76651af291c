//! Watches the files of the data folder. A node that has lost one keeps running, since it may have the last copy of the data.

use std::time::Duration;

use aegis_answers::RemedyCommand;
use aegis_answers::node::Alarm;
use aegis_storage::Store;
use tokio::task::spawn_blocking;

use crate::observe::targets;

const CHECK_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) async fn watch(store: Store) {
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        let store = store.clone();
        let checked = spawn_blocking(move || store.check_files()).await;
        if let Err(error) = checked.unwrap_or_else(|panic| Err(panic.into())) {
            tracing::warn!(target: targets::NODE, %error, "cannot check the files of the data folder");
        }
    }
}

pub(crate) fn alarm(store: &Store) -> Option<Alarm> {
    let problem = format!(
        "{} was deleted, moved or overwritten, so this node stores no writes, and loses its data when it stops",
        store.lost_file()?.display()
    );
    let remedy = format!(
        "before you stop any node, run {} (add --stale if there is no leader); then replace this node, or restore \
         the snapshot if half of the voting nodes or more have this alarm",
        RemedyCommand::SaveSnapshot
    );
    Some(Alarm::new("files_lost", problem).with_remedy(remedy))
}
