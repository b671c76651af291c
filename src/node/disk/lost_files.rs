//! Watches the files of the data folder. A node that has lost one keeps running, since it may have the last copy of the data.

use std::time::Duration;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_storage::Store;
use tokio::task::spawn_blocking;

use crate::observe::targets;
use crate::panics::end_with;

const CHECK_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) async fn watch(store: Store) {
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        let store = store.clone();
        match spawn_blocking(move || store.check_files()).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                tracing::warn!(target: targets::NODE, %error, "cannot check the files of the data folder")
            }
            Err(error) => end_with(error),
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
    Some(Alarm::new(Condition::FilesLost, problem).with_remedy(remedy))
}
