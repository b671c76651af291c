//! Signs the heads of verdicts for a seat, beside the validator's thread.
//!
//! The seat signs only what its own node has applied, only after its own clock has reached the time of the verdicts, and only
//! a head that extends the last one that it has signed.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::{SecretKey, Signatures};
use aegis_ledger::query::{self, HeadTask};
use aegis_ledger::{BATCH_MAX, Command, HeadSignature, LedgerTime, SeatSignature, SpaceId, VerdictHead};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep_until, timeout};

use crate::disk::SafetyDisk;
use crate::error::ValidatorError;
use crate::inbox::Inbox;
use crate::record::Recorder;
use crate::secret::SeatLedger;

/// The least time between two submissions. Under load, the verdicts of this time share their signatures.
const PACE: Duration = Duration::from_millis(30);
/// While a head is unsigned, the seat looks at it this often: its clock moves on, and its submission can get lost.
const RETRY_AFTER: Duration = Duration::from_secs(1);

pub(crate) struct VerdictSigner {
    pub(crate) ledger: SeatLedger,
    pub(crate) key: SecretKey,
    pub(crate) disk: SafetyDisk,
    pub(crate) signatures: Signatures,
    pub(crate) recorder: Arc<dyn Recorder>,
    pub(crate) inbox: Arc<Inbox>,
}

/// The result of one look at the tables.
#[derive(Default)]
struct SigningRound {
    signatures: Vec<HeadSignature>,
    /// Whether the seat may be needed without a further change of the heads.
    is_waiting: bool,
    has_refused: bool,
}

impl VerdictSigner {
    pub(crate) async fn run(self: Arc<Self>) -> Result<Infallible, ValidatorError> {
        let mut has_refused = false;
        loop {
            let (signer, now, began) = (Arc::clone(&self), self.recorder.now(), Instant::now());
            let round = spawn_blocking(move || signer.sign(now)).await??;
            if round.has_refused && !has_refused {
                tracing::warn!(
                    "this seat signs no verdicts of a space, since it has signed others than its tables have"
                );
            }
            has_refused = round.has_refused;
            if !round.signatures.is_empty() {
                if let Err(error) = self.recorder.contribute(Command::SignVerdicts(round.signatures)).await {
                    tracing::debug!(%error, "the seat's signatures of verdicts are not recorded yet");
                }
                sleep_until(began + PACE).await;
            }
            if round.is_waiting {
                drop(timeout(RETRY_AFTER, self.inbox.new_heads()).await);
            } else {
                self.inbox.new_heads().await;
            }
        }
    }

    fn sign(&self, now: LedgerTime) -> Result<SigningRound, ValidatorError> {
        let (gate, view) = (self.ledger.gate.hold(), self.ledger.store.view());
        let tasks = query::head_tasks(&view, &self.ledger.genesis, &self.key.public())?;
        let mut round = SigningRound { is_waiting: !tasks.is_empty(), ..SigningRound::default() };
        let (latest, mut accepted) = (now.plus_ms(self.ledger.clock_tolerance_ms), Vec::new());
        for HeadTask { head, seat, not_before } in tasks {
            let may_sign = gate.epoch_min().is_some_and(|min| head.epoch >= min) && not_before <= latest;
            let Some(seat) = seat.filter(|_| may_sign && accepted.len() < BATCH_MAX) else {
                continue;
            };
            match self.disk.head_before(&head)? {
                // After a restart, the tables can be behind for a moment.
                Some((size, _)) if size > head.size => {}
                Some((size, root)) if !head.extends(&view, size, &root)? => round.has_refused = true,
                _ => accepted.push((seat, head)),
            }
        }
        if !accepted.is_empty() {
            self.disk.save_heads(accepted.iter().map(|(_, head)| head))?;
        }
        for (seat, head) in accepted {
            let signature = SeatSignature::new(&self.signatures.sign(&self.key, &head.signed_bytes()));
            let VerdictHead { incarnation, root, size, space, .. } = head;
            tracing::trace!(incarnation, space = space.as_ref().map(SpaceId::as_str), size, %root, "signing a head of verdicts");
            round.signatures.push(HeadSignature { space, size, seat, signature });
        }
        Ok(round)
    }
}
