//! A Raft leader sends the other nodes snapshots with forged tables.

use aegis_crypto::SeatNo;
use aegis_sim::fault::ForgedSnapshot;
use aegis_sim::history::FORGED_OUTCOME;
use aegis_sim::{Fault, Plan, Simulation};

use crate::support::{Run, certified, close};

const LEADER: u8 = 1;

fn with_lying_leader(plan: Plan) -> Simulation {
    let mut world = Simulation::new(plan);
    world.history_mut().fork(SeatNo(LEADER), FORGED_OUTCOME);
    world.start().unwrap();
    world
}

fn send(world: &mut Simulation, to: u8) -> Run {
    let is_at_comparison = world.random().chance(500);
    world.happen(Fault::ForgedSnapshot(ForgedSnapshot { leader: LEADER, to, is_at_comparison }))
}

/// Sends every other node a snapshot, and then closes some proposals.
fn forge(world: &mut Simulation) -> Run {
    for to in (0..world.plan().seats).filter(|to| *to != LEADER) {
        send(world, to)?;
    }
    close(world, 2, 500)
}

#[test]
fn the_leader_cannot_silence_seats_that_reach_each_other() -> Run {
    for seed in 0..20 {
        let mut world = with_lying_leader(Plan::new(seed, if seed % 2 == 0 { 4 } else { 7 }));
        forge(&mut world)?;
        certified(&mut world, 2, 60_000);
    }
    Ok(())
}

#[test]
fn no_failure_of_the_network_gets_forged_tables_certified() -> Run {
    let mut silenced = 0;
    for seed in 0..40 {
        let seats = if seed % 2 == 0 { 4 } else { 7 };
        let mut world = with_lying_leader(Plan::new(seed, seats));
        for _ in 0..3 {
            let all: Vec<u8> = (0..seats).collect();
            let mut seat = || *world.random().pick(&all).unwrap();
            let faults =
                [Fault::Star(LEADER), Fault::OneWay(seat(), seat()), Fault::PowerLoss(seat()), Fault::Pause(seat())];
            let fault = world.random().pick(&faults).unwrap().clone();
            world.happen(fault)?;
            forge(&mut world)?;
            world.heal()?;
        }
        world.run_ms(10_000)?;
        silenced += (0..seats).filter(|seat| world.node(*seat).validator().is_none()).count();
    }
    assert!(silenced > 0, "no node has installed unconfirmed tables");
    Ok(())
}

/// A canary: without the check, the same leader gets its outcome certified.
#[test]
fn nodes_that_install_every_snapshot_are_detected() {
    let mut world = with_lying_leader(Plan { checks_snapshots: false, ..Plan::new(1, 4) });
    assert_eq!(forge(&mut world).unwrap_err().invariant, "NothingForged");
}
