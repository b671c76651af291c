//! Actors that misbehave as the primary of a view.

use std::sync::Arc;

use aegis_pbft::{Frame, Message, NewView, PrePrepare, To, ViewChange};

use super::{Actor, ActorContext};

/// Proposes two values that every seat would accept. Each value reaches one half of the seats first.
#[derive(Debug)]
pub struct Equivocator;

impl Actor for Equivocator {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let Message::PrePrepare(proposal) = &message else {
            return context.send(to, message);
        };
        let PrePrepare { view, sequence, .. } = **proposal;
        let other = context.history.contested(sequence);
        let other = context.forge.pre_prepare(view, sequence, &other);
        let me = context.forge.seat;
        let others: Vec<_> = context.committee.seats().iter().filter(|seat| *seat != me).collect();
        for (index, seat) in others.into_iter().enumerate() {
            let proposals = if index % 2 == 0 { [&message, &other] } else { [&other, &message] };
            for proposal in proposals {
                context.send(To::Seat(seat), proposal.clone());
            }
        }
    }
}

/// Proposes another value than the ledger's. Every seat would accept this value, but the actor proposes it even if
/// another value was already prepared.
#[derive(Debug)]
pub struct SecondProposal;

impl Actor for SecondProposal {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        match &message {
            Message::PrePrepare(proposal) => {
                let PrePrepare { view, sequence, .. } = **proposal;
                let other = context.history.contested(sequence);
                let other = context.forge.pre_prepare(view, sequence, &other);
                context.send(to, other);
            }
            Message::NewView(new_view) => {
                let values: Vec<_> = new_view
                    .proposals
                    .iter()
                    .map(|one| (one.sequence, context.history.contested(one.sequence)))
                    .collect();
                let changes = new_view.view_changes.clone();
                let other = context.forge.new_view(new_view.view, changes, &values);
                context.send(to, other);
                for (sequence, value) in values {
                    let other = context.forge.pre_prepare(new_view.view, sequence, &value);
                    context.send(to, other);
                }
            }
            _ => context.send(to, message),
        }
    }
}

/// Proposes the ledger's value until a certain time, and then another acceptable value for the same
/// sequence numbers.
#[derive(Debug)]
pub struct LateEquivocator {
    /// The time from which the actor proposes the second value.
    pub at_ms: u64,
}

impl Actor for LateEquivocator {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        match &message {
            Message::PrePrepare(proposal) if context.now_ms >= self.at_ms => {
                let PrePrepare { view, sequence, .. } = **proposal;
                let other = context.history.contested(sequence);
                let other = context.forge.pre_prepare(view, sequence, &other);
                context.send(to, other);
            }
            _ => context.send(to, message),
        }
    }
}

/// Proposes values that are in no ledger.
#[derive(Debug)]
pub struct LyingPrimary;

impl Actor for LyingPrimary {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let Message::PrePrepare(proposal) = &message else {
            return context.send(to, message);
        };
        let PrePrepare { view, sequence, .. } = **proposal;
        let lie = context.history.value(sequence, "rejected");
        let proposal = context.forge.pre_prepare(view, sequence, &lie);
        let commit = context.forge.commit(view, sequence, &lie);
        context.send(to, proposal);
        context.send(to, commit);
    }
}

/// Sends prepares for its own proposals, as if it were two seats.
#[derive(Debug)]
pub struct PreparingPrimary;

impl Actor for PreparingPrimary {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Message::PrePrepare(proposal) = &message {
            let PrePrepare { view, sequence, .. } = **proposal;
            let digest = proposal.value.full_digest();
            let prepare = context.forge.prepare(view, sequence, digest);
            context.send(to, prepare);
        }
        context.send(to, message);
    }
}

/// Delays its proposals.
#[derive(Debug)]
pub struct SlowPrimary {
    delay_ms: u64,
    held: Vec<(u64, To, Message)>,
}

impl SlowPrimary {
    /// Delays proposals by `delay_ms`.
    pub const fn new(delay_ms: u64) -> Self {
        Self { delay_ms, held: Vec::new() }
    }
}

impl Actor for SlowPrimary {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if matches!(message, Message::PrePrepare(_) | Message::NewView(_)) {
            let due = context.now_ms + self.delay_ms;
            self.held.push((due, to, message));
        } else {
            context.send(to, message);
        }
    }

    fn tick(&mut self, context: &mut ActorContext<'_>) {
        let now = context.now_ms;
        for (_, to, message) in self.held.extract_if(.., |(due, _, _)| *due <= now) {
            context.send(to, message);
        }
    }
}

/// Starts its views with an invalid quorum: one view change is repeated, or is for another view.
#[derive(Debug)]
pub struct InvalidViewStarter;

impl InvalidViewStarter {
    fn padded(new_view: &NewView, context: &ActorContext<'_>) -> Vec<Vec<Arc<ViewChange>>> {
        let honest = &new_view.view_changes;
        let mut twice = honest.clone();
        if let (Some(first), Some(last)) = (honest.first(), twice.last_mut()) {
            *last = first.clone();
        }
        let mut resigned = honest.clone();
        if let Some(last) = resigned.last_mut() {
            *last = context.forge.view_change(new_view.view, None, Vec::new());
        }
        resigned.extend(resigned.last().cloned());
        let mut elsewhere = honest.clone();
        for change in &mut elsewhere {
            if change.seat == context.forge.seat {
                *change = context.forge.view_change(new_view.view.next(), None, Vec::new());
            }
        }
        let few = honest.iter().skip(1).cloned().collect();
        vec![twice, resigned, elsewhere, few, Vec::new()]
    }
}

impl Actor for InvalidViewStarter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let Message::NewView(new_view) = &message else {
            return context.send(to, message);
        };
        let values: Vec<_> = new_view.proposals.iter().map(|one| (one.sequence, one.value.clone())).collect();
        for changes in Self::padded(new_view, context) {
            for values in [values.as_slice(), &[]] {
                let padded = context.forge.new_view(new_view.view, changes.clone(), values);
                context.send(to, padded);
            }
        }
    }
}

/// Corrupts the attachments of values, except in its own pre-prepares if `proposes` is true.
#[derive(Debug)]
pub struct AttachmentCorrupter {
    /// True if the actor sends its own pre-prepares unchanged.
    pub proposes: bool,
}

impl Actor for AttachmentCorrupter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let spoils = match message {
            Message::PrePrepare(_) => !self.proposes,
            Message::ViewChange(_) | Message::NewView(_) => true,
            _ => false,
        };
        if !spoils {
            return context.send(to, message);
        }
        let scope = context.forge.scope;
        let mut bytes = Frame { scope, message }.encode();
        let attached = b"objections to ";
        let found: Vec<usize> = bytes
            .windows(attached.len())
            .enumerate()
            .filter(|(_, window)| window == attached)
            .map(|(at, _)| at)
            .collect();
        for at in found {
            if let Some(byte) = bytes.get_mut(at) {
                *byte = b'x';
            }
        }
        context.send_raw(to, bytes);
    }
}
