//! Helpers for the scenarios.

use aegis_pbft::{Message, Sequence};
use aegis_sim::{Fault, Plan, RunFailure, Simulation};

pub(crate) type Run = Result<(), RunFailure>;

/// The maximum simulated time that a committee may take to decide every closing after the last fault.
pub(crate) const SOON_MS: u64 = 60_000;

/// A world without faults, in which no validator runs yet.
pub(crate) fn calm(seats: u8) -> Simulation {
    Simulation::new(Plan::new(u64::from(seats), seats))
}

/// A running world of honest validators, without faults.
pub(crate) fn honest(seats: u8) -> Simulation {
    let mut world = calm(seats);
    world.start().unwrap();
    world
}

/// A running world in which one seat has a faulty validator.
pub(crate) fn with(seats: u8, seat: u8, actor: Box<dyn aegis_sim::actors::Actor>) -> Simulation {
    let mut world = calm(seats);
    world.seat(seat, actor);
    world.start().unwrap();
    world
}

/// Closes `count` proposals, with `apart_ms` between them.
pub(crate) fn close(world: &mut Simulation, count: u64, apart_ms: u64) -> Run {
    for _ in 0..count {
        world.close();
        world.run_ms(apart_ms)?;
    }
    Ok(())
}

/// Runs until the ledger has `count` certificates, and fails if this takes too long.
pub(crate) fn certified(world: &mut Simulation, count: usize, within_ms: u64) {
    let done = world.run_until(within_ms, |world| world.history().certified() >= count);
    assert!(done.unwrap(), "{} certified after {within_ms} ms:\n{}", world.history().certified(), world.trace().tail());
}

pub(crate) fn view(world: &Simulation, seat: u8) -> u64 {
    world.node(seat).status().unwrap().view.0
}

pub(crate) fn low(world: &Simulation, seat: u8) -> u64 {
    world.node(seat).status().unwrap().low.0
}

/// Repairs all faults, and checks that the committee decides every closing.
pub(crate) fn settle(world: &mut Simulation) -> Run {
    world.heal()?;
    world.settle(SOON_MS)
}

pub(crate) const fn is_commit(message: &Message) -> bool {
    matches!(message, Message::Commit(_))
}

pub(crate) const fn is_checkpoint(message: &Message) -> bool {
    matches!(message, Message::Checkpoint(_) | Message::Stable(_))
}

/// Cuts a seat's power for a while.
pub(crate) fn power_cycle(world: &mut Simulation, seat: u8, ms: u64) -> Run {
    world.happen(Fault::PowerLoss(seat))?;
    world.run_ms(ms)?;
    world.happen(Fault::Restart(seat))
}

pub(crate) fn plain(world: &Simulation, sequence: u64) -> aegis_crypto::Digest {
    world.history().plain(Sequence(sequence)).digest()
}

pub(crate) fn contested(world: &Simulation, sequence: u64) -> aegis_crypto::Digest {
    world.history().contested(Sequence(sequence)).digest()
}

pub(crate) fn recorded(world: &Simulation, sequence: u64) -> Option<aegis_crypto::Digest> {
    world.history().recorded(Sequence(sequence))
}
