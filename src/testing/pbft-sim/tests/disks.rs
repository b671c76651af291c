//! Disk errors and power losses at every moment around a vote.

use aegis_sim::{Fault, Plan, Simulation};

use crate::support::{Run, power_cycle, settle};

/// The power fails at every millisecond of an agreement, once at the primary and once at a backup.
#[test]
fn a_power_loss_at_any_moment_loses_no_vote() -> Run {
    for seat in [0, 2] {
        for moment in 0..45 {
            let mut world = Simulation::new(Plan::new(moment, 4));
            world.start()?;
            world.close();
            world.close();
            world.run_ms(moment)?;
            power_cycle(&mut world, seat, 500)?;
            settle(&mut world)?;
        }
    }
    Ok(())
}

/// The write of every vote fails once. The batch may nevertheless be on disk.
#[test]
fn an_fsync_error_stops_the_validator_without_losing_votes() -> Run {
    for seat in [0, 2] {
        for (moment, kept) in (0..45).flat_map(|moment| [(moment, true), (moment, false)]) {
            let mut world = Simulation::new(Plan::new(moment, 4));
            world.start()?;
            world.close();
            world.run_ms(moment)?;
            world.happen(Fault::FailWrite { seat, kept })?;
            world.close();
            world.run_ms(400)?;
            assert!(world.node(seat).validator().is_none(), "the validator did not stop after the write failed");
            world.run_ms(400)?;
            settle(&mut world)?;
        }
    }
    Ok(())
}

/// All seats lose power at the same time, once in normal operation and once during a view change.
#[test]
fn the_committee_recovers_from_a_power_loss_of_all_seats() -> Run {
    for moment in (0..2_600).step_by(100) {
        let mut world = Simulation::new(Plan::new(moment, 4));
        world.start()?;
        world.happen(Fault::PowerLoss(0))?;
        world.close();
        world.run_ms(moment)?;
        for seat in 1..4 {
            world.happen(Fault::PowerLoss(seat))?;
        }
        world.run_ms(100)?;
        settle(&mut world)?;
    }
    Ok(())
}
