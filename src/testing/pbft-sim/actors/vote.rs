//! Actors that misbehave when they vote.

use std::collections::BTreeSet;

use aegis_crypto::{SeatNo, SecretKey};
use aegis_pbft::{Commit, Message, PrePrepare, Prepare, Sequence, To, View};

use super::{Actor, ActorContext};
use crate::forge::Forge;

/// Returns the view and the sequence number of a vote.
pub(super) fn place(message: &Message) -> Option<(View, Sequence)> {
    match message {
        Message::PrePrepare(one) => {
            let PrePrepare { view, sequence, .. } = **one;
            Some((view, sequence))
        }
        Message::Prepare(Prepare { view, sequence, .. }) | Message::Commit(Commit { view, sequence, .. }) => {
            Some((*view, *sequence))
        }
        _ => None,
    }
}

/// Sends nothing.
#[derive(Debug)]
pub struct Silent;

impl Actor for Silent {
    fn on_send(&mut self, _context: &mut ActorContext<'_>, _to: To, _message: Message) {}

    fn on_receive(&mut self, _context: &mut ActorContext<'_>, _message: &Message) -> bool {
        false
    }
}

/// Sends every message three times, to check that repeated votes count once.
#[derive(Debug)]
pub struct Repeater;

impl Actor for Repeater {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        for _ in 0..3 {
            context.send(to, message.clone());
        }
    }
}

/// Votes in the name of every other seat, with its own key.
#[derive(Debug)]
pub struct Impersonator;

impl Actor for Impersonator {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let me = context.forge.seat;
        if let Some((view, sequence)) = place(&message) {
            let value = context.history.contested(sequence);
            for seat in context.committee.seats().iter().filter(|seat| *seat != me) {
                context.forge.seat = seat;
                let prepare = context.forge.prepare(view, sequence, value.full_digest());
                let commit = context.forge.commit(view, sequence, &value);
                let proposal = context.forge.pre_prepare(view, sequence, &value);
                let change = context.forge.view_change(view.next(), None, Vec::new());
                context.send(to, prepare);
                context.send(to, commit);
                context.send(to, proposal);
                context.send(to, Message::ViewChange(change));
            }
        }
        context.forge.seat = me;
        context.send(to, message);
    }
}

/// Votes with a key that has no seat, in the name of every seat and of seats that do not exist.
#[derive(Debug)]
pub struct Outsider;

impl Actor for Outsider {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Some((view, sequence)) = place(&message) {
            let value = context.history.contested(sequence);
            let count = context.committee.seats().count();
            for seat in (0..=count).chain([31, 32, 200, 255]).map(SeatNo) {
                let forge = Forge::new(SecretKey::from_seed(&[99; 32]), context.forge.scope, seat);
                context.send(to, forge.prepare(view, sequence, value.full_digest()));
                context.send(to, forge.commit(view, sequence, &value));
            }
        }
        context.send(to, message);
    }
}

/// Signs messages for the previous epoch, for another incarnation and for another cluster. Sends each message twice: in
/// a frame of its own scope and in a frame of the current scope.
#[derive(Debug)]
pub struct OldEpoch;

impl Actor for OldEpoch {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let scope = context.forge.scope;
        let mut old = scope;
        old.epoch -= 1;
        let mut restored = scope;
        restored.incarnation += 1;
        let mut elsewhere = scope;
        elsewhere.cluster = aegis_crypto::Digest::of("another cluster");
        if let Some((view, sequence)) = place(&message) {
            let value = context.history.contested(sequence);
            for other in [old, restored, elsewhere] {
                context.forge.scope = other;
                let forged = [
                    context.forge.prepare(view, sequence, value.full_digest()),
                    context.forge.pre_prepare(view, sequence, &value),
                    Message::ViewChange(context.forge.view_change(view.next(), None, Vec::new())),
                ];
                for forged in forged {
                    context.send(to, forged.clone());
                    context.forge.scope = scope;
                    context.send(to, forged);
                    context.forge.scope = other;
                }
            }
        }
        context.forge.scope = scope;
        context.send(to, message);
    }
}

/// Votes for two values in every phase, for every sequence number in the messages that it receives.
#[derive(Debug, Default)]
pub struct DoubleVoter {
    voted: BTreeSet<(View, Sequence)>,
}

impl Actor for DoubleVoter {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        let Some((view, sequence)) = place(message) else {
            return true;
        };
        if self.voted.len() < 4_096 && self.voted.insert((view, sequence)) {
            let values = [context.history.plain(sequence), context.history.contested(sequence)];
            for value in values {
                let prepare = context.forge.prepare(view, sequence, value.full_digest());
                context.send(To::All, prepare);
                let commit = context.forge.commit(view, sequence, &value);
                context.send(To::All, commit);
            }
        }
        true
    }
}

/// Follows the protocol, but sends its messages only to some seats, which change over time.
#[derive(Debug)]
pub struct SelectiveSender {
    mask: u64,
}

impl SelectiveSender {
    /// Starts with the seats in this bit mask.
    pub const fn new(mask: u64) -> Self {
        Self { mask }
    }
}

impl Actor for SelectiveSender {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let me = context.forge.seat;
        for seat in context.committee.seats().iter().filter(|seat| *seat != me) {
            let meant = to == To::All || to == To::Seat(seat);
            if meant && self.mask >> (seat.0 % 32) & 1 == 1 {
                context.send(To::Seat(seat), message.clone());
            }
        }
    }

    fn tick(&mut self, context: &mut ActorContext<'_>) {
        if context.random.chance(100) {
            self.mask = context.random.next();
        }
    }
}

/// Follows the protocol until a certain time. After that it neither sends nor receives.
#[derive(Debug)]
pub struct LateSilence {
    /// The time after which the actor neither sends nor receives.
    pub at_ms: u64,
}

impl Actor for LateSilence {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if context.now_ms < self.at_ms {
            context.send(to, message);
        }
    }

    fn on_receive(&mut self, context: &mut ActorContext<'_>, _message: &Message) -> bool {
        context.now_ms < self.at_ms
    }
}

/// Keeps requesting views far ahead.
#[derive(Debug)]
pub struct ViewRusher {
    ahead: u64,
}

impl ViewRusher {
    /// Requests views up to `ahead` above the current one.
    pub const fn new(ahead: u64) -> Self {
        Self { ahead }
    }
}

impl Actor for ViewRusher {
    fn tick(&mut self, context: &mut ActorContext<'_>) {
        let view = context.status.as_ref().map_or(View(0), |status| status.view);
        if context.random.chance(200) {
            let ahead = context.random.between(1, self.ahead);
            let wish = View(view.0 + ahead);
            let change = context.forge.view_change(wish, None, Vec::new());
            context.send(To::All, Message::ViewChange(change));
        }
    }
}
