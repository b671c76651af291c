//! Simulated bugs. The tests show that the invariants detect them.

use aegis_crypto::SeatNo;
use aegis_pbft::Message;
use aegis_sim::actors::{
    Actor, Colluder, EarlyVoter, FewSigners, ForgetfulVoter, LowerViewRequester, PastViewVoter, ProofOmitter,
    RepeatedSigner, SecondCommitter,
};
use aegis_sim::{Fault, RunFailure, Simulation, replay};

use crate::support::{Run, calm, close, honest, is_commit, settle, with};

/// Runs all steps that may be needed to trigger the bugs: commits, a view change and restarts.
fn eventful(world: &mut Simulation) -> Run {
    close(world, 3, 20)?;
    world.net.lose(|_, _, message| is_commit(message));
    close(world, 2, 20)?;
    world.run_ms(400)?;
    world.happen(Fault::PowerLoss(0))?;
    world.run_ms(1_500)?;
    world.happen(Fault::Heal)?;
    world.run_ms(1_500)?;
    for seat in 1..4 {
        world.happen(Fault::PowerLoss(seat))?;
        world.happen(Fault::Restart(seat))?;
    }
    settle(world)
}

fn finds(invariant: &str, run: Result<(), RunFailure>) {
    let failure = run.expect_err("no invariant detected the planted bug");
    assert_eq!(failure.invariant, invariant, "{failure}");
    let report = failure.to_string();
    assert!(report.contains("seed") && report.contains("the last events"), "{report}");
}

fn planted(actor: Box<dyn Actor>) -> Result<(), RunFailure> {
    eventful(&mut with(4, 1, actor))
}

#[test]
fn correct_validators_violate_no_invariant() -> Run {
    eventful(&mut honest(4))
}

#[test]
fn a_disk_that_loses_writes_is_detected() {
    let mut world = honest(4);
    world.node(1).disk().forget(1);
    finds("Durability", eventful(&mut world));
}

#[test]
fn a_vote_before_its_write_is_detected() {
    finds("Durability", planted(Box::new(EarlyVoter::default())));
}

#[test]
fn a_second_vote_is_detected() {
    finds("NoContradiction", planted(Box::new(SecondCommitter)));
}

#[test]
fn a_vote_forgotten_in_a_restart_is_detected() {
    finds("NoContradiction", planted(Box::new(ForgetfulVoter::default())));
}

#[test]
fn a_vote_in_a_past_view_is_detected() {
    finds("NoContradiction", planted(Box::new(PastViewVoter)));
}

#[test]
fn a_view_change_to_a_lower_view_is_detected() {
    finds("NoContradiction", planted(Box::new(LowerViewRequester)));
}

#[test]
fn a_view_change_without_its_proofs_is_detected() {
    finds("NothingLeftOut", planted(Box::new(ProofOmitter)));
}

#[test]
fn the_replay_detects_a_safety_module_that_forgets_its_lock() -> Run {
    for forgets in [false, true] {
        let mut world = honest(4);
        world.net.lose(|_, _, message| is_commit(message));
        close(&mut world, 1, 20)?;
        world.run_ms(400)?;
        if forgets {
            world.node(1).disk().hide_proofs();
        }
        world.happen(Fault::PowerLoss(0))?;
        world.happen(Fault::PowerLoss(1))?;
        let ran = world.happen(Fault::Restart(1)).and_then(|()| world.run_ms(5_000));
        let refusal = replay::check(&[world.recording()]).err();
        assert_eq!(ran.is_err(), forgets);
        assert_eq!(
            refusal.as_ref().map(|it| it.contains("reports the seat's last commit")),
            forgets.then_some(true),
            "{refusal:?}"
        );
    }
    Ok(())
}

#[test]
fn a_certificate_with_too_few_signers_is_detected() {
    finds("CertificatesVerify", planted(Box::new(FewSigners::default())));
}

#[test]
fn a_certificate_with_repeated_signers_is_detected() {
    finds("CertificatesVerify", planted(Box::new(RepeatedSigner)));
}

/// There are more than f faulty seats: a primary that proposes two values, and a seat that votes for both.
#[test]
fn two_certificates_for_one_closing_are_detected() {
    let mut world = calm(4);
    world.seat(0, Box::new(Colluder));
    world.seat(3, Box::new(Colluder));
    world.start().unwrap();
    world.net.lose(|from, to, _| {
        let honest = [SeatNo(1), SeatNo(2)];
        honest.contains(&from) && honest.contains(&to)
    });
    finds("Agreement", close(&mut world, 3, 300));
}

/// A committee that cannot reach a quorum is reported.
#[test]
fn missing_progress_is_detected() {
    let mut world = honest(4);
    world.net.lose(|_, _, message| matches!(message, Message::Prepare(_)));
    world.close();
    finds("Liveness", world.settle(20_000));
}
