//! The state that a node's validators share with its other parts. Validators come and go while the node runs.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use aegis_committee::{BallotOutcomes, Inbox, SeatHandle, SignatureMemory};
use aegis_crypto::{Fingerprint, SecretKey, Signatures, VerifiedSignatures};
use tokio::sync::{Notify, watch};

use crate::validators::key_choice::KeyChoice;

#[derive(Default)]
pub(crate) struct OwnSeat {
    /// It has no key in a trial, where the node has all seats.
    pub(crate) choice: KeyChoice,
    /// The errors of the key files that cannot be used.
    pub(crate) faults: Vec<String>,
    pub(crate) handles: Vec<SeatHandle>,
}

#[derive(Clone)]
pub(crate) struct ValidatorLinks {
    /// One inbox for each validator, which is notified whenever there may be something to read.
    inboxes: Vec<Arc<Inbox>>,
    memory: Arc<SeatedMemory>,
    pub(crate) own: watch::Sender<OwnSeat>,
    /// Notified when the committee may have changed.
    pub(crate) committee_changed: Arc<Notify>,
}

/// Only a validator needs a signature twice, so other nodes remember none.
#[derive(Default)]
struct SeatedMemory {
    signatures: SignatureMemory,
    is_seated: AtomicBool,
}

impl VerifiedSignatures for SeatedMemory {
    fn is_verified(&self, signature: &Fingerprint) -> bool {
        self.is_seated.load(Ordering::Relaxed) && self.signatures.is_verified(signature)
    }

    fn remember(&self, signature: Fingerprint) {
        if self.is_seated.load(Ordering::Relaxed) {
            self.signatures.remember(signature);
        }
    }
}

impl ValidatorLinks {
    /// Creates the state for up to `count` validators.
    pub(crate) fn new(count: usize, choice: KeyChoice) -> Self {
        Self {
            inboxes: (0..count).map(|_| Arc::new(Inbox::closed())).collect(),
            memory: Arc::default(),
            own: watch::Sender::new(OwnSeat { choice, ..OwnSeat::default() }),
            committee_changed: Arc::default(),
        }
    }

    /// The signatures that were verified already.
    pub(crate) fn signatures(&self) -> Signatures {
        Signatures::of(self.memory.clone())
    }

    pub(crate) fn key(&self) -> Option<SecretKey> {
        self.own.borrow().choice.key.clone()
    }

    pub(crate) fn handles(&self) -> Vec<SeatHandle> {
        self.own.borrow().handles.clone()
    }

    pub(crate) fn set_handles(&self, handles: Vec<SeatHandle>) {
        self.memory.is_seated.store(!handles.is_empty(), Ordering::Relaxed);
        self.own.send_modify(|own| own.handles = handles);
    }

    pub(crate) fn are_running(&self) -> bool {
        self.memory.is_seated.load(Ordering::Relaxed)
    }

    pub(crate) fn inboxes(&self) -> impl Iterator<Item = Arc<Inbox>> {
        self.inboxes.iter().cloned()
    }

    pub(crate) fn pass_on(&self, outcomes: &BallotOutcomes) {
        if !outcomes.settled.is_empty() || !outcomes.refused.is_empty() {
            self.inboxes.iter().for_each(|inbox| inbox.pass_on(outcomes));
        }
    }

    pub(crate) fn ring(&self) {
        for inbox in &self.inboxes {
            inbox.notify_ledger_change();
        }
    }

    /// Makes the validators read the ledger again, after the tables or the node's trust in them have changed.
    pub(crate) fn wake(&self) {
        self.ring();
        self.notify_seat_tasks();
        self.notify_heads();
    }

    pub(crate) fn notify_heads(&self) {
        for inbox in &self.inboxes {
            inbox.notify_heads();
        }
    }

    pub(crate) fn notify_seat_tasks(&self) {
        self.committee_changed.notify_one();
        for inbox in &self.inboxes {
            inbox.notify_seat_tasks();
        }
    }
}
