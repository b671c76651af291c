//! Works off a backlog a few closings at a time.
//!
//! If all closings of a backlog were proposed and timed at once, their messages would wait behind each other on a narrow
//! link. The seats would then change the view again and again, which takes even more bytes.

use super::{Output, Replica, Slot};
use crate::draft::Draft;
use crate::ids::Sequence;
use crate::settings::PIPELINE;

impl Replica {
    pub(super) fn fill_pipeline(&mut self) {
        if !self.is_normal() {
            return;
        }
        let (now, until) = (self.now, self.now.plus_ms(self.timeout_ms()));
        for slot in self.slots.values_mut().filter(|slot| slot.awaits_decision()).take(PIPELINE) {
            slot.timed_since.get_or_insert(now);
            slot.deadline.get_or_insert(until);
        }
        if self.primary() == self.me {
            self.propose();
        }
    }

    /// The primary proposes further ahead the faster closings are decided, so the pipeline does not limit a fast cluster.
    fn propose(&mut self) {
        let recent = self.slots.values().filter(|slot| self.was_just_decided_quickly(slot)).count();
        let awaiting = self.slots.iter_mut().filter(|(_, slot)| slot.awaits_decision());
        for (sequence, slot) in awaiting.take(PIPELINE.saturating_add(recent)) {
            if let Some(request) = slot.request.as_ref().filter(|_| !slot.proposing && slot.proposal.is_none()) {
                let draft = Draft::PrePrepare { view: self.view, sequence: *sequence, value: request.value.clone() };
                self.out.push(Output::Sign(draft));
                slot.proposing = true;
                slot.proposed_at = Some(self.now);
            }
        }
    }

    /// On a full link, many decisions arrive together, but late. Proposing more then would delay Raft's heartbeats.
    fn was_just_decided_quickly(&self, slot: &Slot) -> bool {
        let (Some(proposed_at), Some(decided)) = (slot.proposed_at, &slot.decided) else {
            return false;
        };
        let resend_ms = self.settings.resend_ms;
        self.now.since_ms(decided.at) < resend_ms && decided.at.since_ms(proposed_at) < resend_ms.saturating_mul(2)
    }

    pub(super) fn has_backlog(&self) -> bool {
        self.slots.values().filter(|slot| slot.awaits_decision()).nth(PIPELINE.saturating_sub(1)).is_some()
    }

    pub(super) fn awaits_earlier_decision(&self, sequence: Sequence) -> bool {
        self.slots.range(..sequence).map(|(_, slot)| slot).any(Slot::awaits_decision)
    }
}
