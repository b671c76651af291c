//! A seat goes from one epoch to the next, in which the liar has lost its seat.

use std::sync::Arc;

use aegis_crypto::{Committee, SeatNo};
use aegis_pbft::{
    EpochStart, Frame, Input, Message, MessageVerifier, MonotonicTime, PbftSettings, ReplicaEffect, Request, Scope,
    Sequence, Setup, Validator,
};
use aegis_sim::disk::SimDisk;
use aegis_sim::history::RunHistory;
use aegis_sim::node::key;
use aegis_sim::world::scope;

/// The key `primary` has seat 0.
fn setup(epoch: u64, primary: u8) -> Setup {
    let keys = [primary, 1, 2, 3].map(|seat| key(SeatNo(seat)).public());
    let committee = Arc::new(Committee::new(epoch, keys.into()).unwrap());
    Setup {
        settings: PbftSettings::default(),
        scope: Scope { epoch, ..scope() },
        committee,
        base: EpochStart::default(),
    }
}

/// Starts a validator, gives it the first closing and these inputs, and returns the messages that it sends.
fn sent(setup: &Setup, seat: u8, disk: &SimDisk, inputs: Vec<Input>) -> Vec<Message> {
    let (sequence, now) = (Sequence(1), MonotonicTime(0));
    let (mut validator, _) =
        Validator::open(setup.clone(), key(SeatNo(seat)), &disk.read(), disk.clone(), now).unwrap();
    let (value, (tree_size, tree_root)) =
        (RunHistory::new(scope()).value(sequence, "plain"), RunHistory::tree(sequence));
    let request = Input::Request(Request { sequence, value, tree_size, tree_root, has_objection: false });
    let effects = validator.handle(now, [request].into_iter().chain(inputs)).unwrap().into_iter();
    Vec::from_iter(effects.filter_map(|effect| match effect {
        ReplicaEffect::Send { message, .. } => Some(message),
        _ => None,
    }))
}

fn proposal(setup: &Setup, primary: u8) -> Vec<Input> {
    let message = sent(setup, primary, &SimDisk::default(), Vec::new()).remove(0);
    let verified =
        MessageVerifier::new(setup.scope, setup.committee.clone()).verify(Frame { scope: setup.scope, message });
    vec![Input::Received(verified.unwrap())]
}

#[test]
fn a_message_that_was_verified_in_the_old_epoch_does_not_count_in_the_new_one() {
    let (old, new, disk) = (setup(1, 0), setup(2, 4), SimDisk::default());
    let prepares = |setup, inputs| sent(setup, 1, &disk, inputs).iter().any(|it| matches!(it, Message::Prepare(_)));
    assert!(prepares(&old, proposal(&old, 0)));
    assert!(!prepares(&new, proposal(&old, 0)));
    assert!(prepares(&new, proposal(&new, 4)));
}
