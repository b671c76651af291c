//! Agreement within a view, without a view change (OSDI '99, section 4.2): pre-prepare, prepare, commit.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Digest, SeatNo};

use super::slot::{ProposalState, SlotDecision, SlotProposal};
use super::{Mode, Replica, Request};
use crate::draft::Draft;
use crate::effect::{ProtocolStep, ReplicaEffect, ViewChangeReason};
use crate::evidence::Evidence;
use crate::ids::{Sequence, View};
use crate::message::Message;
use crate::normal_case::{Commit, PrePrepare, Prepare};
use crate::proof::PreparedProof;
use crate::safety::Phase;
use crate::settings::{EARLY_PER_SEAT_MAX, SLOW_PROPOSALS_MAX, WINDOW};
use crate::value::Value;
use crate::verify::VerifiedMessage;

/// Whether a message for a view and a sequence number can be used.
enum Usability {
    /// The message can be used now.
    Now,
    /// The message is kept, because it may become usable later.
    Later,
    /// The message's view is over.
    PastView,
    /// A stable checkpoint covers the sequence number.
    Stable,
    /// The sequence number is too far ahead for the message to be kept.
    TooFar,
}

impl Replica {
    fn usability(&self, view: View, sequence: Sequence) -> Usability {
        if sequence <= self.low {
            Usability::Stable
        } else if sequence > self.high().plus(WINDOW) {
            Usability::TooFar
        } else if view < self.view {
            Usability::PastView
        } else if view > self.view || !self.is_normal() || sequence > self.high() {
            Usability::Later
        } else {
            Usability::Now
        }
    }

    /// Keeps a message that came too early. If the seat has too many of them, the oldest is
    /// dropped.
    pub(super) fn keep_early_message(&mut self, seat: SeatNo, verified: VerifiedMessage) {
        let kept = self.early_messages.entry(seat).or_default();
        if kept.len() >= EARLY_PER_SEAT_MAX {
            kept.pop_front();
        }
        kept.push_back(verified);
    }

    /// Processes the messages that came too early, after a view has started or a watermark has
    /// moved.
    pub(super) fn process_early_messages(&mut self) {
        for verified in std::mem::take(&mut self.early_messages).into_values().flatten() {
            self.receive(verified);
        }
    }

    /// Returns true if a message can be used now. If not, keeps it for later, drops it, or sends its sender a message
    /// that the sender has missed.
    fn is_usable_now(&mut self, seat: SeatNo, view: View, sequence: Sequence, verified: VerifiedMessage) -> bool {
        match self.usability(view, sequence) {
            Usability::Now => return true,
            Usability::Later => self.keep_early_message(seat, verified),
            Usability::PastView => self.send_new_view(seat),
            Usability::Stable => {
                self.send_stable(seat);
                // Without this message, the sender would stay in its old view until the next closing.
                if view < self.view {
                    self.send_new_view(seat);
                }
            }
            Usability::TooFar => {}
        }
        false
    }

    /// Handles a closing in the local ledger.
    pub(super) fn on_request(&mut self, request: Request) {
        let sequence = request.sequence;
        if sequence <= self.low || sequence > self.high() {
            return;
        }
        let slot = self.slot(sequence);
        if request.has_objection {
            slot.deadline = None;
        }
        slot.request = Some(request);
        if let Some(proposal) = &mut slot.proposal
            && proposal.state == ProposalState::Refused
        {
            proposal.state = ProposalState::Waiting;
        }
        self.consider(sequence);
    }

    /// Handles a pre-prepare of this seat after the safety module has signed it.
    pub(super) fn on_own_pre_prepare(&mut self, message: Arc<PrePrepare>) {
        if !matches!(self.usability(message.view, message.sequence), Usability::Now) {
            return;
        }
        let sequence = message.sequence;
        self.slot(sequence).proposal = Some(SlotProposal { message, locked: false, state: ProposalState::Accepted });
        self.note(ProtocolStep::Reached { sequence, phase: Phase::PrePrepare });
        self.try_prepared(sequence);
    }

    /// Handles a pre-prepare as a backup. For each sequence number between the watermarks, a backup considers only the
    /// first pre-prepare of the view, and accepts it if it agrees with the proposed value.
    pub(super) fn on_pre_prepare(&mut self, message: Arc<PrePrepare>) {
        let (view, sequence) = (message.view, message.sequence);
        let primary = self.committee.seats().primary(view.0);
        if !self.is_usable_now(primary, view, sequence, VerifiedMessage::PrePrepare(message.clone())) {
            return;
        }
        self.send_decision(primary, sequence);
        let slot = self.slot(sequence);
        if let Some(proposal) = &slot.proposal {
            if proposal.message.value.full_digest() != message.value.full_digest() {
                let first = Message::PrePrepare(proposal.message.clone());
                self.report_evidence(first, Message::PrePrepare(message));
                self.change_view(view.next(), ViewChangeReason::Equivocation);
            }
            return;
        }
        slot.proposal = Some(SlotProposal { message, locked: false, state: ProposalState::Waiting });
        self.time_proposal(sequence);
        self.consider(sequence);
    }

    /// Requests a view change if the primary is too slow, because a faulty primary could delay every decision by almost
    /// a full timeout. The primary is too slow if [`SLOW_PROPOSALS_MAX`] pre-prepares in a row each took more than a
    /// quarter of the timeout, and if these delays went on for more than two timeouts. The second condition excludes a
    /// single disruption that delayed many pre-prepares at once.
    fn time_proposal(&mut self, sequence: Sequence) {
        let Some(slot) = self.slots.get(&sequence) else {
            return;
        };
        let timed_since = slot.timed_since;
        let timeout_ms = self.timeout_ms();
        let Mode::Normal { since, slow, slow_since, .. } = &mut self.mode else {
            return;
        };
        let delayed = timed_since.is_some_and(|timed| self.now.since_ms(timed.max(*since)) > timeout_ms / 4);
        if !delayed {
            (*slow, *slow_since) = (0, self.now);
            return;
        }
        if *slow == 0 {
            *slow_since = self.now;
        }
        *slow = slow.saturating_add(1);
        let lasts = self.now.since_ms(*slow_since) > timeout_ms.saturating_mul(2);
        if *slow >= SLOW_PROPOSALS_MAX && lasts {
            self.change_view(self.view.next(), ViewChangeReason::Slow);
        }
    }

    /// Accepts or rejects the value that the primary proposed, or asks the caller to judge it. Does nothing while the
    /// local ledger lacks the closing, or while this validator objects to the closing.
    pub(super) fn consider(&mut self, sequence: Sequence) {
        let Some(slot) = self.slots.get_mut(&sequence) else {
            return;
        };
        let decided_digest = slot.decided_digest();
        let Some(proposal) = &mut slot.proposal else {
            return;
        };
        if proposal.state != ProposalState::Waiting {
            return;
        }
        let digest = proposal.message.value.digest();
        if let Some(decided_digest) = decided_digest {
            return self.settle(sequence, decided_digest == digest);
        }
        let Some(request) = &slot.request else {
            return;
        };
        if request.value.full_digest() == proposal.message.value.full_digest() {
            if proposal.locked || !request.has_objection {
                self.settle(sequence, true);
            }
            return;
        }
        proposal.state = ProposalState::Judged;
        let judge = ReplicaEffect::Judge {
            view: proposal.message.view,
            sequence,
            value: proposal.message.value.clone(),
            locked: proposal.locked,
        };
        self.act(judge);
    }

    pub(super) fn on_verdict(&mut self, sequence: Sequence, digest: Digest, acceptable: bool) {
        let is_judged = self.slots.get(&sequence).and_then(|slot| slot.proposal.as_ref()).is_some_and(|proposal| {
            proposal.state == ProposalState::Judged && proposal.message.value.digest() == digest
        });
        if is_judged {
            self.settle(sequence, acceptable);
        }
    }

    /// Accepts or rejects the value that the primary proposed.
    fn settle(&mut self, sequence: Sequence, acceptable: bool) {
        let (view, me, backup) = (self.view, self.me, self.primary() != self.me);
        let slot = self.slot(sequence);
        let Some(proposal) = &mut slot.proposal else {
            return;
        };
        // Before a restart, this seat may have accepted another pre-prepare of a faulty primary. Only the seat's own
        // prepare is still on disk.
        let full_digest = proposal.message.value.full_digest();
        let own_prepare = slot.prepares.get(&me);
        let has_prepared_another = own_prepare.is_some_and(|prepare| prepare.digest != full_digest);
        if !acceptable || has_prepared_another {
            proposal.state = ProposalState::Refused;
            let proposed = proposal.message.value.digest();
            return self.note(ProtocolStep::Disagreed { view, sequence, proposed });
        }
        proposal.state = ProposalState::Accepted;
        let prepares = backup && !std::mem::replace(&mut slot.preparing, true);
        self.note(ProtocolStep::Reached { sequence, phase: Phase::PrePrepare });
        if prepares {
            self.sign_draft(Draft::Prepare { view, sequence, digest: full_digest });
        }
        self.try_prepared(sequence);
    }

    pub(super) fn on_prepare(&mut self, message: Prepare) {
        let (seat, view, sequence) = (message.seat, message.view, message.sequence);
        if self.is_usable_now(seat, view, sequence, VerifiedMessage::Prepare(message.clone())) {
            self.send_decision(seat, sequence);
            self.count_prepare(message);
        }
    }

    /// Counts the first prepare of a backup. A prepare of the primary is ignored, because the primary's pre-prepare
    /// already counts as its vote.
    pub(super) fn count_prepare(&mut self, message: Prepare) {
        let (seat, view, sequence) = (message.seat, message.view, message.sequence);
        if seat == self.primary() || !matches!(self.usability(view, sequence), Usability::Now) {
            return;
        }
        let slot = self.slot(sequence);
        match slot.prepares.get(&seat) {
            None => {
                slot.prepares.insert(seat, message);
                self.try_prepared(sequence);
            }
            Some(first) if first.digest != message.digest => {
                let first = Message::Prepare(first.clone());
                self.report_evidence(first, Message::Prepare(message));
            }
            Some(_) => {}
        }
    }

    /// Checks the predicate `prepared` of the paper: a pre-prepare, and matching prepares of enough backups to form a
    /// quorum with the primary.
    fn try_prepared(&mut self, sequence: Sequence) {
        let Some(slot) = self.slots.get_mut(&sequence) else {
            return;
        };
        let Some(proposal) = slot.proposal.as_ref().filter(|proposal| proposal.state == ProposalState::Accepted) else {
            return;
        };
        if slot.committing {
            return;
        }
        let digest = proposal.message.value.full_digest();
        let agreeing = slot
            .prepares
            .values()
            .filter(|prepare| prepare.digest == digest)
            .map(|prepare| (prepare.seat, prepare.signature));
        let message = proposal.message.clone();
        let Some(proof) = PreparedProof::assemble(&self.committee, message, agreeing) else {
            return;
        };
        let proof = Arc::new(proof);
        slot.committing = true;
        slot.prepared = Some(proof.clone());
        self.note(ProtocolStep::Reached { sequence, phase: Phase::Prepare });
        self.sign_draft(Draft::Commit { proof });
    }

    /// Counts each seat's commit of its newest view. A quorum of commits of one view forms the
    /// certificate, which is valid even if this replica is in another view.
    pub(super) fn on_commit(&mut self, message: Commit) {
        let (seat, view, sequence) = (message.seat, message.view, message.sequence);
        if sequence <= self.low {
            return self.send_stable(seat);
        }
        if sequence > self.high() {
            if sequence <= self.high().plus(WINDOW) {
                self.keep_early_message(seat, VerifiedMessage::Commit(message));
            }
            return;
        }
        let newest = self.committed.entry(seat).or_default();
        *newest = (*newest).max(sequence);
        let slot = self.slot(sequence);
        match slot.commits.get(&seat) {
            Some(previous) if previous.view > view => return,
            Some(previous) if previous.view == view => {
                if previous.value.digest() != message.value.digest() {
                    let first = Message::Commit(previous.clone());
                    self.report_evidence(first, Message::Commit(message));
                }
                return;
            }
            Some(_) | None => {}
        }
        let value = message.value.clone();
        slot.commits.insert(seat, message);
        if slot.decided.is_none() {
            self.try_committed(view, sequence, &value);
        }
    }

    /// Checks the predicate `committed` of the paper: a quorum of matching commits of one view.
    fn try_committed(&mut self, view: View, sequence: Sequence, value: &Value) {
        let digest = value.digest();
        let signatures: BTreeMap<_, _> = self
            .slot(sequence)
            .commits
            .values()
            .filter(|commit| commit.view == view && commit.value.digest() == digest)
            .map(|commit| (commit.seat, commit.signature.0))
            .collect();
        if signatures.len() < usize::from(self.committee.seats().quorum()) {
            return;
        }
        let certificate =
            Certificate::assemble(&self.committee, view.0, sequence.0, value.statement().to_owned(), signatures);
        // Building the certificate fails only if the statement is not canonical JSON. Honest seats do not sign such a
        // statement, so a quorum for it has more than f faulty seats.
        if let Ok(certificate) = certificate {
            self.decide(sequence, digest, Arc::new(certificate));
        }
    }

    /// Handles a certificate that another validator sent.
    pub(super) fn on_certificate(&mut self, certificate: Arc<Certificate>) {
        let sequence = Sequence(certificate.sequence());
        if sequence <= self.low || sequence > self.high() {
            return;
        }
        if self.slot(sequence).decided_digest().is_none() {
            let digest = Digest::of(certificate.statement());
            self.decide(sequence, digest, certificate);
        }
    }

    fn decide(&mut self, sequence: Sequence, digest: Digest, certificate: Arc<Certificate>) {
        let at = self.now;
        let slot = self.slot(sequence);
        slot.decided = Some(SlotDecision { certificate: certificate.clone(), digest, at });
        slot.deadline = None;
        self.progress(sequence);
        self.act(ReplicaEffect::Decided(certificate));
        self.consider(sequence);
    }

    /// Reports evidence that a seat signed contradicting messages, but only the first evidence for each seat.
    pub(super) fn report_evidence(&mut self, first: Message, second: Message) {
        let signer = second.signer(self.committee.seats());
        if !signer.is_some_and(|signer| self.accused.insert(signer)) {
            return;
        }
        let evidence = Evidence { scope: self.scope, first, second };
        self.act(ReplicaEffect::Evidence(Box::new(evidence)));
    }
}
