//! Takes part in secret votes for a seat: it makes joint keys together with the other seats, and decrypts the sums of
//! encrypted ballots.
//!
//! After each change in the ledger that may concern it, the seat reads its [tasks](query::seat_tasks) and carries them
//! out one after another. This happens beside the validator's thread, so the PBFT protocol never waits for it.

mod contribution;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use aegis_ledger::{Genesis, JointKeyId, SeatTask, query};
use aegis_peers::ErrorChain;
use aegis_storage::Store;
use futures::future::{self, Either};
use tokio::task::spawn_blocking;

use self::contribution::CannotContribute;
pub(crate) use self::contribution::SeatSecrets;
use crate::inbox::Inbox;
use crate::record::{RecordError, Recorder};
use crate::validator::ValidatorError;

/// Pause before tasks are repeated whose commands the ledger has not applied.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// The part of a seat that takes part in secret votes.
pub(crate) struct SecretVoting {
    ledger: SeatLedger,
    secrets: Arc<SeatSecrets>,
    recorder: Arc<dyn Recorder>,
    inbox: Arc<Inbox>,
    /// The joint keys for which the seat has a task that it cannot carry out.
    given_up: BTreeSet<JointKeyId>,
}

/// The ledger from which a seat reads its tasks.
#[derive(Clone)]
pub(crate) struct SeatLedger {
    pub(crate) genesis: Arc<Genesis>,
    pub(crate) store: Store,
}

impl SeatLedger {
    /// Reads what the seat should do. Also deletes the secrets for joint keys that nobody needs any more.
    fn tasks(&self, secrets: &SeatSecrets) -> Result<Vec<SeatTask>, ValidatorError> {
        let view = self.store.view();
        let needed = query::joint_keys(&view)?;
        let needed = needed.iter().map(|joint_key| &joint_key.id);
        let useless = secrets.disk.useless_key_secrets(needed)?;
        let deleted = secrets.disk.delete(useless);
        deleted.map_err(ValidatorError::KeySecret)?;
        let seat = secrets.key.public();
        Ok(query::seat_tasks(&view, &self.genesis, &seat)?)
    }
}

impl SecretVoting {
    pub(crate) fn new(
        ledger: SeatLedger,
        secrets: SeatSecrets,
        recorder: Arc<dyn Recorder>,
        inbox: Arc<Inbox>,
    ) -> Self {
        Self {
            ledger,
            secrets: Arc::new(secrets),
            recorder,
            inbox,
            given_up: BTreeSet::new(),
        }
    }

    /// Runs until `stopped` completes.
    pub(crate) async fn run(mut self, stopped: impl Future) -> Result<(), ValidatorError> {
        let work = Box::pin(self.work());
        match future::select(work, Box::pin(stopped)).await {
            Either::Left((Err(error), _)) => Err(error),
            Either::Right(_) => Ok(()),
        }
    }

    async fn work(&mut self) -> Result<Infallible, ValidatorError> {
        loop {
            let (ledger, secrets) = (self.ledger.clone(), Arc::clone(&self.secrets));
            let tasks = spawn_blocking(move || ledger.tasks(&secrets)).await??;
            self.given_up
                .retain(|key| tasks.iter().any(|task| task.key == *key));
            let mut is_done = true;
            for task in tasks {
                is_done &= self.carry_out(task).await?;
            }
            if is_done {
                self.inbox.new_seat_tasks().await;
            } else {
                tokio::time::sleep(RETRY_PAUSE).await;
            }
        }
    }

    /// Carries out a task. Returns false if it must be repeated.
    async fn carry_out(&mut self, task: SeatTask) -> Result<bool, ValidatorError> {
        let (secrets, key) = (Arc::clone(&self.secrets), task.key);
        let contribution = match spawn_blocking(move || secrets.contribution(&task)).await? {
            Ok(contribution) => contribution,
            Err(CannotContribute::Failed(error)) => return Err(error),
            Err(reason) => {
                if self.given_up.insert(key) {
                    tracing::warn!(
                        joint_key = key.number,
                        reason = %ErrorChain(&reason),
                        "this seat cannot help to decrypt a secret vote: keep the nodes of the other seats running \
                         until votes with this joint key have a result"
                    );
                }
                return Ok(true);
            }
        };
        match self.recorder.contribute(contribution).await {
            Ok(()) => Ok(true),
            // The seat tries again if the ledger still asks for this after its next change.
            Err(RecordError::Refused(reason)) => {
                tracing::warn!(
                    joint_key = key.number,
                    reason,
                    "the ledger rejected what this seat contributes to secret votes"
                );
                Ok(true)
            }
            Err(error) => {
                tracing::debug!(joint_key = key.number, %error, "the seat's contribution is not recorded yet");
                Ok(false)
            }
        }
    }
}
