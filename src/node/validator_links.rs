//! How the ledger notifies the validators of its node.

use std::sync::Arc;

use aegis_committee::{BallotOutcomes, Inbox, SignatureMemory};
use aegis_crypto::Signatures;

/// The state that a node's validators share with its ledger.
#[derive(Clone)]
pub(super) struct ValidatorLinks {
    /// One inbox for each validator, which is notified whenever there may be something to read.
    inboxes: Vec<Arc<Inbox>>,
    /// Signatures that were verified already.
    pub(super) signatures: Signatures,
}

impl ValidatorLinks {
    /// Creates the shared state for this many validators, or `None` if there are none.
    #[must_use]
    pub(super) fn new(count: usize) -> Option<Self> {
        (count > 0).then(|| Self {
            inboxes: (0..count).map(|_| Arc::default()).collect(),
            signatures: Signatures::of(Arc::new(SignatureMemory::default())),
        })
    }

    pub(super) fn inboxes(&self) -> impl Iterator<Item = Arc<Inbox>> {
        self.inboxes.iter().cloned()
    }

    pub(super) fn pass_on(&self, outcomes: &BallotOutcomes) {
        if !outcomes.settled.is_empty() || !outcomes.refused.is_empty() {
            self.inboxes.iter().for_each(|inbox| inbox.pass_on(outcomes));
        }
    }

    pub(super) fn ring(&self) {
        for inbox in &self.inboxes {
            inbox.notify_ledger_change();
        }
    }

    /// Makes the validators read the ledger again, after the tables or the node's trust in them have changed.
    pub(super) fn wake(&self) {
        self.ring();
        self.notify_seat_tasks();
    }

    pub(super) fn notify_seat_tasks(&self) {
        for inbox in &self.inboxes {
            inbox.notify_seat_tasks();
        }
    }
}
