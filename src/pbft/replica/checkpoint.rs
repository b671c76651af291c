//! Checkpoints, and the removal of the messages that they cover (OSDI '99, section 4.3).
//!
//! As in the paper, there is a checkpoint after every K-th execution. Here, execution means that the replicated ledger
//! records the certificate. A validator that lags behind can therefore read in the ledger what the other validators
//! have removed. There is also a checkpoint after a period without undecided closings, so the newest note of the
//! transparency log soon covers the last decision.

use aegis_crypto::Digest;

use super::{MissedMessage, Replica};
use crate::draft::Draft;
use crate::effect::ReplicaEffect;
use crate::ids::Sequence;
use crate::message::Message;
use crate::normal_case::{Checkpoint, Head};
use crate::proof::StableCheckpoint;
use crate::settings::CHECKPOINT_INTERVAL;

/// Maximum number of checkpoints that are kept for each seat until a quorum has signed them.
const KEPT_PER_SEAT_MAX: usize = 8;

impl Replica {
    /// Handles a certificate that the ledger has recorded.
    pub(super) fn on_recorded(&mut self, sequence: Sequence, digest: Digest) {
        if sequence <= self.executed || sequence > self.high() {
            return;
        }
        let slot = self.slot(sequence);
        slot.recorded = Some(digest);
        slot.deadline = None;
        self.progress(sequence);
        self.consider(sequence);
        self.execute();
    }

    /// Executes the recorded certificates up to the first gap.
    fn execute(&mut self) {
        loop {
            let next = self.executed.next();
            let Some(digest) = self.slots.get(&next).and_then(|slot| slot.recorded) else {
                return;
            };
            self.chain = self.scope.link(&self.chain, next, &digest);
            (self.executed, self.executed_at) = (next, self.now);
            if next.0.is_multiple_of(CHECKPOINT_INTERVAL) {
                self.request_checkpoint();
            }
        }
    }

    /// Requests a signature for a checkpoint of the current state.
    pub(super) fn request_checkpoint(&mut self) {
        let sequence = self.executed;
        let request = self.slots.get(&sequence).and_then(|slot| slot.request.as_ref());
        let Some(request) = request.filter(|_| sequence > self.checkpointed) else {
            return;
        };
        let head = Head { sequence, chain: self.chain, tree_size: request.tree_size, tree_root: request.tree_root };
        self.checkpointed = sequence;
        self.sign_draft(Draft::Checkpoint { head });
    }

    /// Counts the seats that have signed the same head.
    pub(super) fn on_checkpoint(&mut self, message: Checkpoint) {
        let (seat, head) = (message.seat, message.head);
        if head.sequence <= self.low {
            return self.send_stable(seat);
        }
        let kept = self.checkpoints.entry(seat).or_default();
        match kept.get(&head.sequence) {
            Some(first) if first.head != head => {
                let first = Message::Checkpoint(first.clone());
                return self.report_evidence(first, Message::Checkpoint(message));
            }
            Some(_) => return,
            None => {
                kept.insert(head.sequence, message);
                if kept.len() > KEPT_PER_SEAT_MAX {
                    kept.pop_first();
                }
            }
        }
        let agreeing = self
            .checkpoints
            .values()
            .filter_map(|kept| kept.get(&head.sequence))
            .filter(|checkpoint| checkpoint.head == head)
            .map(|checkpoint| (checkpoint.seat, checkpoint.signature));
        if let Some(stable) = StableCheckpoint::assemble(&self.committee, head, agreeing) {
            self.stabilize(stable);
        }
    }

    /// Moves the low watermark to a stable checkpoint, and removes the messages that the checkpoint covers.
    pub(super) fn stabilize(&mut self, stable: StableCheckpoint) {
        let theirs = *stable.head();
        let low = theirs.sequence;
        if low <= self.low {
            return;
        }
        if let Some(mine) = self.head_to_compare(theirs).filter(|mine| *mine != theirs) {
            self.act(ReplicaEffect::Diverged { mine, theirs });
        }
        self.low = low;
        self.stable = Some(stable.clone());
        self.stable_at = self.now;
        if self.executed < low {
            (self.executed, self.chain) = (low, theirs.chain);
        }
        self.checkpointed = self.checkpointed.max(low);
        self.slots = self.slots.split_off(&low.next());
        self.last_sent.retain(|(_, missed), _| !matches!(missed, MissedMessage::Decided(at) if *at <= low));
        for kept in self.checkpoints.values_mut() {
            *kept = kept.split_off(&low.next());
        }
        self.sign_draft(Draft::Stable { stable: stable.clone() });
        self.act(ReplicaEffect::Stable(stable));
        self.execute();
        self.process_early_messages();
    }

    /// Returns the head to compare with `theirs`, which a quorum has signed: the one that this seat signed for the same
    /// checkpoint or, if it signed none, one with the size and root of the transparency log in its own ledger. A seat
    /// whose ledger has diverged rejects all later certificates and never signs a checkpoint again, so only its ledger
    /// can show the difference.
    fn head_to_compare(&self, theirs: Head) -> Option<Head> {
        let signed = self.checkpoints.get(&self.me).and_then(|kept| kept.get(&theirs.sequence));
        if let Some(checkpoint) = signed {
            return Some(checkpoint.head);
        }
        let request = self.slots.get(&theirs.sequence)?.request.as_ref()?;
        Some(Head { tree_size: request.tree_size, tree_root: request.tree_root, ..theirs })
    }
}
