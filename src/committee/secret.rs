//! Takes part in secret votes for a seat: it makes joint keys together with the other seats, decrypts the sums of
//! encrypted ballots, and makes threshold signatures.
//!
//! After each change in the ledger that may concern it, the seat reads its [tasks](query::seat_tasks) and carries them
//! out one after another. This happens beside the validator's thread, so the PBFT protocol never waits for it.

mod contribution;
mod inclusion;
mod signing;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Instant;

use aegis_ledger::{Command, Genesis, JointKeyId, LedgerTime, SeatTask, SigningMessage, query};
use aegis_peers::ErrorChain;
use aegis_storage::Store;
use futures::future::{join_all, try_join};
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use self::contribution::CannotContribute;
pub(crate) use self::contribution::SeatSecrets;
pub(crate) use self::inclusion::HeldContributions;
use self::inclusion::Resubmitter;
use self::signing::{RETRY_AFTER, SeatView, SigningState};
use crate::error::ValidatorError;
use crate::gate::SigningGate;
use crate::inbox::Inbox;
use crate::outbox::Outbox;
use crate::record::{RecordError, Recorder};
use crate::sums::SealedSums;

/// The part of a seat that takes part in secret votes.
pub(crate) struct SecretVoting {
    ledger: SeatLedger,
    secrets: Arc<SeatSecrets>,
    recorder: Arc<dyn Recorder>,
    inbox: Arc<Inbox>,
    held: Arc<HeldContributions>,
    /// The joint keys for which the seat has a task that it cannot carry out.
    given_up: BTreeSet<JointKeyId>,
    signing: SigningState,
}

/// The ledger from which a seat reads its tasks.
#[derive(Clone)]
pub(crate) struct SeatLedger {
    pub(crate) genesis: Arc<Genesis>,
    pub(crate) store: Store,
    pub(crate) gate: Arc<SigningGate>,
    pub(crate) sums: Arc<SealedSums>,
    pub(crate) clock_tolerance_ms: u64,
}

impl SeatLedger {
    fn signing_messages(
        &self,
        secrets: &SeatSecrets,
        state: &mut SigningState,
        now: LedgerTime,
    ) -> Result<Vec<SigningMessage>, ValidatorError> {
        let gate = self.gate.hold();
        let Some(epoch_min) = gate.epoch_min() else {
            return Ok(Vec::new());
        };
        let view = SeatView {
            archive: &self.store.view(),
            genesis: &self.genesis,
            secrets,
            epoch_min,
            latest: now.plus_ms(self.clock_tolerance_ms),
        };
        state.messages(&view, Instant::now())
    }

    /// Reads what the seat should do. Also deletes the secrets for joint keys that nobody needs any more.
    fn tasks(&self, secrets: &SeatSecrets) -> Result<Vec<SeatTask>, ValidatorError> {
        let gate = self.gate.hold();
        if gate.epoch_min().is_none() {
            return Ok(Vec::new());
        }
        let view = self.store.view();
        let needed = query::joint_key_outlines(&view)?;
        let needed = needed.iter().map(|joint_key| &joint_key.id);
        let useless = secrets.disk.useless_key_secrets(needed)?;
        let deleted = secrets.disk.delete(useless);
        deleted.map_err(ValidatorError::KeySecret)?;
        let seat = secrets.key.public();
        Ok(query::seat_tasks(&view, &self.genesis, &seat, &self.sums.newest())?)
    }
}

impl SecretVoting {
    pub(crate) fn new(
        ledger: SeatLedger,
        secrets: SeatSecrets,
        recorder: Arc<dyn Recorder>,
        inbox: Arc<Inbox>,
        held: Arc<HeldContributions>,
    ) -> Self {
        Self {
            ledger,
            secrets: Arc::new(secrets),
            recorder,
            inbox,
            held,
            given_up: BTreeSet::new(),
            signing: SigningState::default(),
        }
    }

    pub(crate) async fn run(mut self, notices: Outbox) -> Result<Infallible, ValidatorError> {
        let mut resubmitter = Resubmitter {
            ledger: self.ledger.clone(),
            held: Arc::clone(&self.held),
            recorder: Arc::clone(&self.recorder),
            notices,
        };
        let Err(error) = try_join(self.work(), resubmitter.run()).await;
        Err(error)
    }

    async fn work(&mut self) -> Result<Infallible, ValidatorError> {
        loop {
            let (ledger, secrets) = (self.ledger.clone(), Arc::clone(&self.secrets));
            let tasks = spawn_blocking(move || ledger.tasks(&secrets)).await??;
            self.given_up.retain(|key| tasks.iter().any(|task| task.key == *key));
            for task in tasks {
                self.carry_out(task).await?;
            }
            self.sign().await?;
            if self.signing.has_work() {
                drop(timeout(RETRY_AFTER, self.inbox.new_seat_tasks()).await)
            } else {
                self.inbox.new_seat_tasks().await
            }
        }
    }

    /// Takes the next step for each unfinished threshold signature. The [`Resubmitter`] repeats a submission that fails.
    async fn sign(&mut self) -> Result<(), ValidatorError> {
        let (ledger, secrets) = (self.ledger.clone(), Arc::clone(&self.secrets));
        let mut state = std::mem::take(&mut self.signing);
        let now = self.recorder.now();
        let read = move || (ledger.signing_messages(&secrets, &mut state, now), state);
        let (messages, state) = spawn_blocking(read).await?;
        self.signing = state;
        let submissions = messages?.into_iter().map(|message| {
            let command = Command::Sign(Box::new(message));
            self.held.hold(None, command.clone());
            self.recorder.contribute(command)
        });
        for result in join_all(submissions).await {
            if let Err(error) = result {
                tracing::debug!(%error, "the seat's part of a threshold signature is not recorded yet");
            }
        }
        Ok(())
    }

    /// Carries out a task. The [`Resubmitter`] repeats a submission that fails.
    async fn carry_out(&mut self, task: SeatTask) -> Result<(), ValidatorError> {
        let (secrets, key) = (Arc::clone(&self.secrets), task.key);
        let contribution = match spawn_blocking(move || secrets.contribution(&task)).await? {
            Ok(contribution) => contribution,
            Err(CannotContribute::Failed(error)) => return Err(error),
            // The present holders decrypt the vote, so it needs no new shares.
            Err(CannotContribute::Sealed) => return Ok(()),
            Err(reason) => {
                if self.given_up.insert(key) {
                    tracing::warn!(
                        joint_key = key.number,
                        reason = %ErrorChain(&reason),
                        "this seat cannot help to decrypt a secret vote: keep the nodes of the other seats running \
                         until votes with this joint key have a result"
                    );
                }
                return Ok(());
            }
        };
        self.held.hold(None, contribution.clone());
        match self.recorder.contribute(contribution).await {
            Ok(()) => {}
            Err(RecordError::Refused(reason)) => {
                tracing::warn!(
                    joint_key = key.number,
                    reason,
                    "the ledger rejected what this seat contributes to secret votes"
                );
            }
            Err(error) => {
                tracing::debug!(joint_key = key.number, %error, "the seat's contribution is not recorded yet");
            }
        }
        Ok(())
    }
}
