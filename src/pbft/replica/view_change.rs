//! View changes (OSDI '99, section 4.4).

use std::sync::Arc;

use aegis_crypto::SeatNo;

use super::slot::{ProposalState, Slot, SlotProposal};
use super::{Mode, Replica};
use crate::draft::Draft;
use crate::effect::{ProtocolStep, ViewChangeReason};
use crate::ids::{Sequence, View};
use crate::message::{NewView, ViewChange};
use crate::verify::{newest_stable, selection};

impl Replica {
    /// Leaves the view and requests another one. The timeout doubles.
    pub(super) fn change_view(&mut self, view: View, reason: ViewChangeReason) {
        if view <= self.view {
            return;
        }
        self.fruitless_changes = self.fruitless_changes.saturating_add(1);
        self.view = view;
        self.mode = Mode::Changing { until: None, has_started: false };
        self.slots.values_mut().for_each(Slot::leave_view);
        self.note(ProtocolStep::ChangingView { view, reason });
        self.request_view();
    }

    /// Requests the view, with proofs of all values that were prepared after the stable checkpoint.
    pub(super) fn request_view(&mut self) {
        let prepared = self.slots.values().filter_map(|slot| slot.prepared.clone()).collect();
        self.sign_draft(Draft::ViewChange { view: self.view, stable: self.stable.clone(), prepared });
    }

    /// Handles this seat's own view change after the safety module has signed it.
    pub(super) fn on_own_view_change(&mut self, message: Arc<ViewChange>) {
        self.view_changes.insert(self.me, message);
        self.count_view_changes();
    }

    /// Keeps the newest view change of each seat. If the requested view has already started or is over, sends the seat
    /// the current new-view message. If the seat has missed a stable checkpoint, sends it the checkpoint too, because
    /// there may be no further checkpoint until the next closing.
    pub(super) fn on_view_change(&mut self, message: Arc<ViewChange>) {
        let seat = message.seat;
        let stable = message.stable.as_ref().map(|stable| stable.head().sequence);
        if stable < self.stable.as_ref().map(|stable| stable.head().sequence) {
            self.send_stable(seat);
        }
        if message.view <= self.view {
            self.send_new_view(seat);
        }
        let previous = self.view_changes.get(&seat);
        if previous.is_some_and(|previous| previous.view >= message.view) {
            return;
        }
        self.view_changes.insert(seat, message);
        self.count_view_changes();
    }

    fn count_view_changes(&mut self) {
        self.join();
        let view = self.view;
        let quorum = usize::from(self.committee.seats().quorum());
        let requests: Vec<_> =
            self.view_changes.values().filter(|change| change.view == view).take(quorum).cloned().collect();
        let at_least_this_view = self.view_changes.values().filter(|change| change.view >= view).count();
        let is_primary = self.primary() == self.me;
        let until_when = self.now.plus_ms(self.timeout_ms());
        let Mode::Changing { until, has_started } = &mut self.mode else {
            return;
        };
        // The timeout of the requested view starts only when a quorum has requested this view or a later one. Without
        // such a quorum, the view cannot start, and requesting the next view would only spread the validators over more
        // views. Requests for a later view count as well: this view may then never start, and the other seats do not
        // join f or fewer such seats.
        if at_least_this_view >= quorum {
            until.get_or_insert(until_when);
        }
        if requests.len() == quorum && is_primary && !std::mem::replace(has_started, true) {
            let proposals = selection(&requests).into_iter().collect();
            self.sign_draft(Draft::NewView { view, view_changes: requests, proposals });
        }
    }

    /// Joins a view change. If f + 1 other seats request views above the current one, at least one of them is honest,
    /// so this seat does not wait for its own timeout (section 4.5.2). The other seats may request different views.
    /// This seat takes the highest view that f + 1 of them have requested or passed.
    fn join(&mut self) {
        let mut requested_views: Vec<View> =
            self.view_changes.iter().filter(|(seat, _)| **seat != self.me).map(|(_, change)| change.view).collect();
        requested_views.sort_unstable_by(|a, b| b.cmp(a));
        let faults_max = usize::from(self.committee.seats().faults_max());
        if let Some(view) = requested_views.get(faults_max).filter(|view| **view > self.view) {
            self.change_view(*view, ViewChangeReason::Joined);
        }
    }

    /// Enters a new view. This seat first accepts the values that were prepared in earlier views, before it signs
    /// anything else in the new view.
    pub(super) fn on_new_view(&mut self, message: &Arc<NewView>) {
        let view = message.view;
        if view < self.view || (view == self.view && self.is_normal()) {
            return;
        }
        self.sign_draft(Draft::Enter { new_view: message.clone() });
        self.view = view;
        // If the view changes contain a newer checkpoint, it moves the watermarks first. Until then the mode is
        // `Changing`, because the replica must not propose or process anything before it has taken over the
        // pre-prepares of the new view.
        self.mode = Mode::Changing { until: None, has_started: true };
        self.slots.values_mut().for_each(Slot::leave_view);
        self.note(ProtocolStep::Entered(view));
        if let Some(stable) = newest_stable(&message.view_changes) {
            self.stabilize(stable.clone());
        }
        self.mode = Mode::Normal { new_view: Some(message.clone()), since: self.now, slow: 0, slow_since: self.now };
        self.adopt_proposals(message);
        let sequences: Vec<Sequence> = self.slots.keys().copied().collect();
        for sequence in sequences {
            self.consider(sequence);
        }
        self.process_early_messages();
    }

    /// Takes over the pre-prepares of the new view. This seat accepts them even if it objects to a closing.
    pub(super) fn adopt_proposals(&mut self, new_view: &NewView) {
        for message in &new_view.proposals {
            if message.sequence > self.low && message.sequence <= self.high() {
                self.slot(message.sequence).proposal =
                    Some(SlotProposal { message: message.clone(), locked: true, state: ProposalState::Waiting });
            }
        }
    }

    /// Sends the new-view message to a seat that is behind, so the seat need not wait for the next view. Does nothing
    /// shortly after the view has started, because messages from before the view change still arrive then.
    pub(super) fn send_new_view(&mut self, seat: SeatNo) {
        let Mode::Normal { new_view: Some(new_view), since, .. } = &self.mode else {
            return;
        };
        if self.now.since_ms(*since) < self.settings.resend_ms {
            return;
        }
        let message = crate::message::Message::NewView(new_view.clone());
        self.send_missed(seat, super::MissedMessage::View, message);
    }
}
