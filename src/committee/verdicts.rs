//! Signs the heads of verdicts for a seat, beside the validator's thread.
//!
//! The seat signs only what its own node has applied, only after its own clock has reached the time of the verdicts, and only
//! a head that extends the last one that it has signed.
//!
//! The seat on the leader's node collects a quorum of signatures, so that a head takes one log entry. No seat depends on
//! that: each submits its own signature if the ledger still lacks it after a while.

pub(crate) mod collector;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::{SecretKey, Signatures};
use aegis_ledger::query::{self, HeadTask};
use aegis_ledger::{BATCH_MAX, HeadSignature, LedgerTime, SeatSignature, SpaceId, VerdictHead};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep_until, timeout, timeout_at};

use self::collector::SignatureCollector;
use crate::disk::SafetyDisk;
use crate::error::ValidatorError;
use crate::inbox::Inbox;
use crate::notice::CommitteeNotice;
use crate::outbox::Outbox;
use crate::record::Recorder;
use crate::secret::SeatLedger;

/// The least time between two submissions. Under load, the verdicts of this time share their signatures.
const PACE: Duration = Duration::from_millis(15);
/// If the ledger still lacks a seat's signature after this time, the seat submits it.
const COLLECT_WITHIN: Duration = Duration::from_millis(400);
/// While a head is unsigned, the seat looks at it this often, since its clock moves on.
const RETRY_AFTER: Duration = Duration::from_secs(1);

pub(crate) struct VerdictSigner {
    pub(crate) ledger: SeatLedger,
    pub(crate) key: SecretKey,
    pub(crate) disk: SafetyDisk,
    pub(crate) signatures: Signatures,
    pub(crate) recorder: Arc<dyn Recorder>,
    pub(crate) inbox: Arc<Inbox>,
    pub(crate) collector: SignatureCollector,
}

/// The result of one look at the tables.
#[derive(Default)]
struct SigningRound {
    /// The seat's signatures that the ledger lacks.
    signatures: Vec<HeadSignature>,
    /// The number of heads that the seat has signed for the first time in this round.
    new: usize,
    quorum: usize,
    /// Whether the seat may be needed without a further change of the heads.
    is_waiting: bool,
    has_refused: bool,
}

impl VerdictSigner {
    pub(crate) async fn run(self: Arc<Self>, mut notices: Outbox) -> Result<Infallible, ValidatorError> {
        let (mut has_refused, mut due) = (false, Instant::now());
        loop {
            let (signer, now, began) = (Arc::clone(&self), self.recorder.now(), Instant::now());
            let round = spawn_blocking(move || signer.sign(now)).await??;
            if round.has_refused && !has_refused {
                tracing::warn!(
                    "this seat signs no verdicts of a space, since it has signed others than its tables have"
                );
            }
            has_refused = round.has_refused;
            let (is_missing, has_old) = (!round.signatures.is_empty(), round.new < round.signatures.len());
            let is_overdue = has_old && due <= began;
            if is_overdue || !has_old {
                due = began + COLLECT_WITHIN;
            }
            if is_overdue {
                self.submit(&round.signatures).await;
            } else if round.new > 0 {
                self.hand_in(round.signatures, round.quorum, &mut notices).await;
                sleep_until(began + PACE).await;
            }
            let change = self.inbox.new_heads();
            if is_missing {
                drop(timeout_at(due, change).await);
            } else if round.is_waiting {
                drop(timeout(RETRY_AFTER, change).await);
            } else {
                change.await;
            }
        }
    }

    async fn hand_in(&self, own: Vec<HeadSignature>, quorum: usize, notices: &mut Outbox) {
        match self.recorder.leading_node() {
            Some(leader) if self.inbox.has_heard_from(leader) => {
                notices.send(Some(leader), &CommitteeNotice::VerdictSignatures(own).encode());
            }
            Some(leader) if !notices.nodes().contains(&leader) => {
                drop(timeout(COLLECT_WITHIN, self.collector.await_quorum(&own, quorum)).await);
                self.submit(&self.collector.complete(own)).await;
            }
            _ => self.submit(&own).await,
        }
    }

    async fn submit(&self, signatures: &[HeadSignature]) {
        for batch in signatures.chunks(BATCH_MAX) {
            if let Err(error) = self.recorder.sign_verdicts(batch.to_vec()).await {
                return tracing::debug!(%error, "signatures of verdicts are not recorded yet");
            }
        }
    }

    fn sign(&self, now: LedgerTime) -> Result<SigningRound, ValidatorError> {
        let (gate, view) = (self.ledger.gate.hold(), self.ledger.store.view());
        let tasks = query::head_tasks(&view, &self.ledger.genesis, &self.key.public())?;
        let mut round = SigningRound { is_waiting: !tasks.is_empty(), ..SigningRound::default() };
        let (latest, mut accepted) = (now.plus_ms(self.ledger.clock_tolerance_ms), Vec::new());
        for HeadTask { head, seat, not_before, quorum } in tasks {
            let may_sign = gate.epoch_min().is_some_and(|min| head.epoch >= min) && not_before <= latest;
            let Some(seat) = seat.filter(|_| may_sign && accepted.len() < BATCH_MAX) else {
                continue;
            };
            match self.disk.head_before(&head)? {
                // After a restart, the tables can be behind for a moment.
                Some((size, _)) if size > head.size => {}
                Some((size, root)) if !head.extends(&view, size, &root)? => round.has_refused = true,
                before => accepted.push((seat, before.is_none_or(|(size, _)| size < head.size), head)),
            }
            round.quorum = quorum;
        }
        let new = Vec::from_iter(accepted.iter().filter_map(|(_, is_new, head)| is_new.then_some(head)));
        round.new = new.len();
        if !new.is_empty() {
            self.disk.save_heads(new.into_iter())?;
        }
        for (seat, _, head) in accepted {
            let signature = SeatSignature::new(&self.signatures.sign(&self.key, &head.signed_bytes()));
            let VerdictHead { incarnation, root, size, space, .. } = head;
            tracing::trace!(incarnation, space = space.as_ref().map(SpaceId::as_str), size, %root, "signing a head of verdicts");
            round.signatures.push(HeadSignature { space, size, seat, signature });
        }
        Ok(round)
    }
}
