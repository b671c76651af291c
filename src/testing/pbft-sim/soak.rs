//! Random simulations. A seed determines the plan, the faults and up to f faulty seats. At the end, all faults are
//! repaired, and the committee must decide every closing.

use aegis_pbft::Sequence;

use crate::actors;
use crate::fault::Fault;
use crate::history::Opinion;
use crate::net::LinkConditions;
use crate::plan::Plan;
use crate::random::Random;
use crate::replay::Recording;
use crate::world::{RunFailure, Simulation};

/// The duration of the phase with faults.
const FAULTS_MS: u64 = 20_000;
/// The maximum time that the committee may take to decide every closing after all faults were repaired.
const SETTLE_MS: u64 = 240_000;

/// The result of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SoakResult {
    /// The digest of the log of the run. Runs of the same seed have the same digest.
    pub digest: aegis_crypto::Digest,
    /// The number of events.
    pub events: u64,
    /// The number of certified closings.
    pub certified: usize,
    /// How often a validator has entered a view.
    pub views: u64,
    pub recording: Recording,
}

/// Runs the simulation of a seed.
/// Returns the violated invariant.
pub fn run(seed: u64) -> Result<SoakResult, RunFailure> {
    let mut random = Random::new(seed);
    let mut world = world(seed, &mut random);
    let seats = world.plan().seats;
    let closings = schedule_closings(&mut world, &mut random);
    for _ in 0..random.between(0, 12) {
        schedule_faults(&mut world, &mut random, seats, closings);
    }
    world.start()?;
    world.run_ms(FAULTS_MS)?;
    world.heal()?;
    // At the end, every seat knows the objections to a closing, so all seats contest it.
    for number in 1..=world.history().closings() {
        let sequence = Sequence(number);
        let objected =
            (0..seats).any(|seat| world.history().opinion(aegis_crypto::SeatNo(seat), sequence) != Opinion::Plain);
        for seat in (0..seats).filter(|_| objected) {
            world.happen(Fault::Opinion(seat, sequence, Opinion::Contested))?;
        }
    }
    world.settle(SETTLE_MS)?;
    Ok(SoakResult {
        digest: world.trace().digest(),
        events: world.invariants().events(),
        certified: world.history().certified(),
        views: world.invariants().views_entered(),
        recording: world.recording(),
    })
}

fn world(seed: u64, random: &mut Random) -> Simulation {
    let sizes = [1, 2, 3, 4, 4, 4, 4, 5, 6, 7, 8, 10];
    let seats = random.pick(&sizes).copied().unwrap_or(4);
    let mut plan = Plan::new(random.next(), seats);
    plan.conditions = conditions(random);
    plan.lag_ms_max = random.between(0, 400);
    plan.answer_ms_max = random.between(0, 60);
    plan.skew_permille = random.between(0, 300);
    let mut world = Simulation::new(plan);
    world.name(format!("the world of seed {seed}"));
    let faults_max = (seats - 1) / 3;
    for _ in 0..random.below(u64::from(faults_max) + 1) {
        let seat = random.below(u64::from(seats));
        world.seat(u8::try_from(seat).unwrap_or(0), actors::any(random));
    }
    world
}

fn conditions(random: &mut Random) -> LinkConditions {
    let delay_ms_min = random.between(0, 20);
    LinkConditions {
        delay_ms_min,
        delay_ms_max: delay_ms_min + random.between(0, 200),
        drop_permille: random.below(150) * random.below(2),
        duplicate_permille: random.below(100),
    }
}

fn schedule_closings(world: &mut Simulation, random: &mut Random) -> u64 {
    // Sometimes there are more closings than fit into a window.
    let closings = if random.chance(60) { random.between(130, 200) } else { random.between(1, 20) };
    let bursts = random.chance(500);
    let mut at = 0;
    for _ in 0..closings {
        let pause = (FAULTS_MS - 2_000) / closings;
        at += if bursts && random.chance(700) { 0 } else { random.below(pause * 2) };
        world.after(at.min(FAULTS_MS), Fault::Close);
    }
    closings
}

fn schedule_faults(world: &mut Simulation, random: &mut Random, seats: u8, closings: u64) {
    let any = |random: &mut Random| u8::try_from(random.below(u64::from(seats))).unwrap_or(0);
    let at = random.below(FAULTS_MS);
    let until = at + random.below(6_000);
    let seat = any(random);
    match random.below(10) {
        0 => {
            world.after(at, Fault::PowerLoss(seat));
            world.after(until, Fault::Restart(seat));
        }
        1 => {
            let kept = random.chance(500);
            world.after(at, Fault::FailWrite { seat, kept });
            world.after(until, Fault::Restart(seat));
        }
        2 => {
            for seat in 0..seats {
                world.after(at, Fault::PowerLoss(seat));
                world.after(until + random.below(500), Fault::Restart(seat));
            }
        }
        3 => {
            world.after(at, Fault::Pause(seat));
            world.after(until, Fault::Resume(seat));
        }
        4 => {
            let mut groups = vec![Vec::new(), Vec::new()];
            for seat in 0..seats {
                let group = usize::from(random.chance(500));
                if let Some(group) = groups.get_mut(group) {
                    group.push(seat);
                }
            }
            world.after(at, Fault::Partition(groups));
            world.after(until, Fault::Heal);
        }
        5 => {
            world.after(at, Fault::Star(seat));
            world.after(until, Fault::Heal);
        }
        6 => {
            for _ in 0..random.between(1, 5) {
                world.after(at, Fault::OneWay(any(random), any(random)));
            }
            world.after(until, Fault::Heal);
        }
        7 => world.after(at, Fault::LinkConditions(conditions(random))),
        8 => {
            // A short outage, during which some messages are lost.
            world.after(at, Fault::PowerLoss(seat));
            world.after(at + random.below(30), Fault::Restart(seat));
        }
        _ => {
            let sequence = Sequence(random.between(1, closings));
            for seat in 0..seats {
                if random.chance(500) {
                    continue;
                }
                let first = [Opinion::Objected, Opinion::Contested];
                let first = random.pick(&first).copied().unwrap_or_default();
                world.after(random.below(FAULTS_MS), Fault::Opinion(seat, sequence, first));
            }
        }
    }
}
