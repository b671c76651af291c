//! Repeats the work that a registrar does in the background.

use std::time::Duration;

use aegis_probes::{Setback, WatchedTask};
use tokio::time::sleep;

use crate::refusal::JoinRefusal;

/// The longest pause after a failure, so that a registrar soon stops being behind once the cause is gone.
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(300);

/// A piece of background work. Its task is behind from a failure to the next success.
pub(crate) struct RegistrarChore<'c> {
    task: &'c WatchedTask,
    setback: Option<Setback>,
    /// The pause between two rounds.
    pause: Duration,
}

impl<'c> RegistrarChore<'c> {
    pub(crate) const fn new(task: &'c WatchedTask, pause: Duration) -> Self {
        Self { task, setback: None, pause }
    }

    /// Records the result of a round, passes the reason of a failure to `note`, and waits for the next round.
    pub(crate) async fn end_round(&mut self, result: Result<(), JoinRefusal>, note: impl FnOnce(&str)) {
        self.task.record(&mut self.setback, result.is_err());
        let pause = match result {
            Ok(()) => self.pause,
            Err(refusal) => {
                note(&refusal.detail());
                self.pause.min(RETRY_PAUSE_MAX)
            }
        };
        sleep(pause).await;
    }
}
