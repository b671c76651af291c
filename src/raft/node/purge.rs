//! Purging the log early, so that it no longer contains texts that the machine has erased.

use std::time::Duration;

use crate::node::RaftNode;

/// A request for a snapshot is dropped while another one is being sent.
const SNAPSHOT_RETRY: Duration = Duration::from_secs(1);

/// The log could not be purged, because it is in use. The caller should try again later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the log is still in use")]
pub struct LogInUse;

impl RaftNode {
    /// Removes the log entries up to and including `upto`, which must have been applied, and waits at most this time. The
    /// entries may still be in the files of the store.
    pub async fn purge_log(&self, upto: u64, deadline: Duration) -> Result<(), LogInUse> {
        self.handlers.receiver.end_abandoned().await;
        let trigger = self.core.trigger();
        // Only entries that a snapshot contains are purged. An error means that the core has stopped.
        let has_snapshot = async {
            let mut interruption = None;
            loop {
                trigger.snapshot().await.map_err(|_| LogInUse)?;
                let wait = self.core.wait(Some(SNAPSHOT_RETRY));
                let taken = wait.metrics(|now| now.snapshot.is_some_and(|last| last.index >= upto), "the snapshot");
                if taken.await.is_ok() {
                    return Ok(());
                }
                // A follower that never finishes must not keep erased texts here.
                if interruption.is_none() {
                    interruption = Some(self.snapshots.interrupt_transfers().await);
                }
            }
        };
        let taken = tokio::time::timeout(deadline, has_snapshot).await;
        taken.unwrap_or(Err(LogInUse))?;
        trigger.purge_log(upto).await.map_err(|_| LogInUse)?;
        let wait = self.core.wait(Some(deadline));
        let is_purged = wait.metrics(|now| now.purged.is_some_and(|last| last.index >= upto), "the purge");
        is_purged.await.map_err(|_| LogInUse)?;
        Ok(())
    }
}
