//! Actors that send corrupt messages and repeat old ones.

use std::sync::Arc;

use aegis_crypto::SeatNo;
use aegis_pbft::{Frame, MESSAGE_BYTES_MAX, Message, NewView, Prepare, Sequence, Signature, To, View, ViewChange};

use super::{Actor, ActorContext};

/// Sends corrupt bytes, and messages whose parts do not match.
#[derive(Debug)]
pub struct Fuzzer;

impl Fuzzer {
    fn spoil(context: &mut ActorContext<'_>, mut bytes: Vec<u8>) -> Vec<u8> {
        for _ in 0..=context.random.below(4) {
            let len = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
            let at = usize::try_from(context.random.below(len)).unwrap_or(0);
            let byte = u8::try_from(context.random.below(256)).unwrap_or(0);
            match context.random.below(6) {
                0 => bytes.truncate(at),
                1 => bytes.push(byte),
                2 => bytes.insert(at, byte),
                // The decoder may read these bytes as a length, which is then huge.
                3 => {
                    let end = bytes.len().min(at + 9);
                    bytes.splice(at..end, [0xFF; 9]);
                }
                _ => {
                    if let Some(place) = bytes.get_mut(at) {
                        *place = byte;
                    }
                }
            }
        }
        bytes
    }

    /// Returns messages that can be decoded, but whose parts do not match.
    fn misfits(context: &ActorContext<'_>, message: &Message) -> Vec<Message> {
        let forge = &context.forge;
        let signature = Signature([7; 64]);
        let mut misfits = vec![
            Message::Prepare(Prepare {
                view: View(u64::MAX),
                sequence: Sequence(u64::MAX),
                digest: aegis_crypto::Digest::ZERO,
                seat: SeatNo(255),
                signature,
            }),
            forge.prepare(View(u64::MAX), Sequence(u64::MAX), aegis_crypto::Digest::ZERO),
            forge.prepare(View(0), Sequence(0), aegis_crypto::Digest::ZERO),
            Message::ViewChange(forge.view_change(View(u64::MAX), None, Vec::new())),
            Message::ViewChange(forge.view_change(View(0), None, Vec::new())),
            forge.new_view(View(0), Vec::new(), &[]),
            Message::Certificate(vec![0xFF; 70_000]),
            Message::Certificate(Vec::new()),
        ];
        match message {
            Message::ViewChange(change) => misfits.extend(Self::changes(context, change)),
            Message::NewView(new_view) => {
                let mut other = NewView::clone(new_view);
                other.view_changes.reverse();
                misfits.push(Message::NewView(Arc::new(other)));
                let mut other = NewView::clone(new_view);
                other.proposals.reverse();
                other.proposals.extend(other.proposals.clone());
                misfits.push(Message::NewView(Arc::new(other)));
            }
            _ => {}
        }
        misfits
    }

    fn changes(context: &ActorContext<'_>, change: &ViewChange) -> Vec<Message> {
        let ViewChange { view, stable, prepared, .. } = change;
        let mut reversed = prepared.clone();
        reversed.reverse();
        let mut doubled = prepared.clone();
        doubled.extend(prepared.iter().cloned());
        [reversed, doubled]
            .into_iter()
            .map(|prepared| context.forge.view_change(*view, stable.clone(), prepared))
            .map(Message::ViewChange)
            .collect()
    }
}

impl Actor for Fuzzer {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let scope = context.forge.scope;
        for message in Self::misfits(context, &message) {
            if context.random.chance(200) {
                context.send(to, message);
            }
        }
        let bytes = Frame { scope, message: message.clone() }.encode();
        for _ in 0..3 {
            let spoiled = Self::spoil(context, bytes.clone());
            context.send_raw(to, spoiled);
        }
        if context.random.chance(2) {
            context.send_raw(to, vec![0; MESSAGE_BYTES_MAX + 1]);
        }
        context.send(to, message);
    }
}

/// Repeats the messages of any seat at random times.
#[derive(Debug, Default)]
pub struct Replayer {
    received: Vec<Message>,
}

/// Maximum number of messages that a replayer remembers.
const RECEIVED_MAX: usize = 512;

impl Actor for Replayer {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if self.received.len() < RECEIVED_MAX {
            self.received.push(message.clone());
        } else {
            let at = context.random.below(512);
            if let Some(place) = self.received.get_mut(usize::try_from(at).unwrap_or(0)) {
                *place = message.clone();
            }
        }
        true
    }

    fn tick(&mut self, context: &mut ActorContext<'_>) {
        for _ in 0..5 {
            if let Some(message) = context.random.pick(&self.received).cloned() {
                context.send(To::All, message);
            }
        }
    }
}
