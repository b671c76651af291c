//! Timeouts, and the repetition of messages that may have been lost.

use aegis_crypto::SeatNo;

use super::{MissedMessage, Mode, Replica, Resending};
use crate::effect::{To, ViewChangeReason};
use crate::ids::{MonotonicTime, Sequence, View};
use crate::message::Message;
use crate::settings::{DELAYS_PER_TIMEOUT, RESENT_MAX};

/// The interval between repetitions can be doubled this many times.
const DOUBLINGS_MAX: u32 = 3;

impl Replica {
    /// Time at which [`Input::Wake`](super::Input::Wake) is due. Any earlier input can change this time.
    pub fn wake_at(&self) -> Option<MonotonicTime> {
        let waiting = self.slots.values().filter_map(|slot| slot.deadline);
        let beginning = match &self.mode {
            Mode::Changing { until, .. } => *until,
            Mode::Normal { .. } => None,
        };
        waiting.chain(beginning).chain(self.resending.at).chain(self.extra_checkpoint_at()).min()
    }

    /// Time limit for deciding a closing and for starting a view.
    pub(super) fn timeout_ms(&self) -> u64 {
        let learned = u64::try_from(self.delay.as_millis()).unwrap_or(u64::MAX).saturating_mul(DELAYS_PER_TIMEOUT);
        let first = learned.max(self.settings.timeout_ms);
        first.saturating_mul(2_u64.saturating_pow(self.fruitless_changes)).min(self.settings.timeout_max_ms)
    }

    /// Handles all timeouts and repetitions that are due.
    pub(super) fn expire(&mut self) {
        let now = self.now;
        let next: View = self.view.next();
        match &self.mode {
            Mode::Changing { until, .. } => {
                if until.is_some_and(|until| until <= now) {
                    self.change_view(next, ViewChangeReason::NewViewTimeout);
                }
            }
            Mode::Normal { .. } => {
                let late = self
                    .slots
                    .iter()
                    .find(|(_, slot)| slot.deadline.is_some_and(|deadline| deadline <= now))
                    .map(|(sequence, _)| *sequence);
                if let Some(sequence) = late {
                    self.change_view(next, ViewChangeReason::Timeout(sequence));
                }
            }
        }
        if self.extra_checkpoint_at().is_some_and(|at| at <= now) {
            self.request_checkpoint();
        }
        self.resend_if_due();
    }

    /// Resets the timeout and the repetition interval after a decision, or after the ledger has recorded a certificate.
    /// During a backlog, the timeout keeps its length, and progress on the oldest closing postpones the next repetition.
    /// Progress on a later closing postpones nothing, because the messages about the oldest one may be lost.
    pub(super) fn progress(&mut self, sequence: Sequence) {
        if !self.has_backlog() {
            self.fruitless_changes = 0;
        }
        let soon = self.now.plus_ms(self.settings.resend_ms);
        let is_postponed = self.has_backlog() && !self.awaits_earlier_decision(sequence);
        let at = self.resending.at.map(|at| if is_postponed { soon } else { at.min(soon) });
        self.resending = Resending { at, doublings: 0 };
    }

    /// Time of the extra checkpoint between the regular ones. It follows some time after the last recorded certificate,
    /// if no closing is undecided.
    fn extra_checkpoint_at(&self) -> Option<MonotonicTime> {
        let is_possible = self.executed > self.checkpointed
            && self.slots.get(&self.executed).is_some_and(|slot| slot.request.is_some());
        let is_quiet = is_possible && !self.slots.values().any(super::Slot::is_undecided);
        is_quiet.then(|| self.executed_at.plus_ms(self.settings.quiet_ms))
    }

    /// Returns true if this seat waits for messages of other seats, which may have missed this seat's own messages.
    fn is_waiting(&self) -> bool {
        !self.is_normal() || self.checkpointed > self.low || self.slots.values().any(super::Slot::is_undecided)
    }

    fn resend_if_due(&mut self) {
        if !self.is_waiting() {
            self.resending = Resending::default();
            return;
        }
        let doublings = self.resending.doublings;
        let pause = self.settings.resend_ms.saturating_mul(1 << doublings);
        match self.resending.at {
            None => self.resending.at = Some(self.now.plus_ms(pause)),
            Some(at) if at <= self.now => {
                let grown = u32::from(self.repeat_messages());
                let doublings = doublings.saturating_add(grown).min(DOUBLINGS_MAX);
                let pause = self.settings.resend_ms.saturating_mul(1 << doublings);
                self.resending = Resending { at: Some(self.now.plus_ms(pause)), doublings };
            }
            Some(_) => {}
        }
    }

    /// Sends this seat's messages again about all sequence numbers and view changes that have been open for a while, up
    /// to a limit. Returns false if there is nothing to send again.
    fn repeat_messages(&mut self) -> bool {
        let (me, now, pause) = (self.me, self.now, self.settings.resend_ms);
        let mut messages = Vec::new();
        if self.is_normal() {
            let open = self.slots.values().filter(|slot| {
                slot.decided_digest().is_none() && slot.timed_since.is_none_or(|at| now.since_ms(at) >= pause)
            });
            let mut resent = 0_usize;
            for slot in open {
                let before = messages.len();
                let proposed = slot.proposal.as_ref().filter(|proposal| slot.proposing && !proposal.locked);
                messages.extend(proposed.map(|own| Message::PrePrepare(own.message.clone())));
                messages.extend(slot.prepares.get(&me).cloned().map(Message::Prepare));
                messages.extend(slot.commits.get(&me).cloned().map(Message::Commit));
                resent = resent.saturating_add(usize::from(messages.len() > before));
                if resent >= RESENT_MAX {
                    break;
                }
            }
        } else {
            messages.extend(self.view_changes.get(&me).cloned().map(Message::ViewChange));
        }
        let checkpointed = self.checkpoints.get(&me).and_then(|kept| kept.last_key_value());
        messages.extend(checkpointed.map(|(_, checkpoint)| Message::Checkpoint(checkpoint.clone())));
        let any = !messages.is_empty();
        for message in messages {
            self.send(To::All, message);
        }
        any
    }

    /// Sends a seat a message that it has missed, at most once in each repetition interval.
    pub(super) fn send_missed(&mut self, seat: SeatNo, missed: MissedMessage, message: Message) {
        if seat == self.me {
            return;
        }
        let last_sent = self.last_sent.get(&(seat, missed)).copied();
        let is_due = last_sent.is_none_or(|at| self.now.since_ms(at) >= self.settings.resend_ms);
        if is_due {
            self.last_sent.insert((seat, missed), self.now);
            self.send(To::Seat(seat), message);
        }
    }

    /// Sends the certificate to a seat that still votes some time after the decision.
    pub(super) fn send_decision(&mut self, seat: SeatNo, sequence: Sequence) {
        let Some(decided) = self
            .slots
            .get(&sequence)
            .and_then(|slot| slot.decided.as_ref())
            .filter(|decided| self.now.since_ms(decided.at) >= self.settings.resend_ms)
        else {
            return;
        };
        let envelope = decided.certificate.to_envelope(&self.committee);
        let message = Message::Certificate(envelope.into_bytes());
        self.send_missed(seat, MissedMessage::Decided(sequence), message);
    }

    /// Sends the stable checkpoint to a seat that votes on a sequence number that the checkpoint covers. Does nothing
    /// if the checkpoint became stable only recently, because the last votes normally arrive after the quorum.
    pub(super) fn send_stable(&mut self, seat: SeatNo) {
        if self.now.since_ms(self.stable_at) < self.settings.resend_ms {
            return;
        }
        if let Some(stable) = self.stable.clone() {
            self.send_missed(seat, MissedMessage::Stable, Message::Stable(stable));
        }
    }
}
