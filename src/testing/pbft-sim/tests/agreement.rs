//! Tests of agreement within a view, with honest and with faulty validators.

use aegis_crypto::SeatNo;
use aegis_pbft::{Frame, MESSAGE_BYTES_MAX, Message, Sequence};
use aegis_sim::actors::{
    AttachmentCorrupter, DoubleVoter, Equivocator, Fuzzer, Impersonator, LateEquivocator, LateSilence, LyingPrimary,
    OldEpoch, Outsider, PastCommitReplayer, PreparingPrimary, Repeater, Replayer, SecondProposal, Silent, SlowPrimary,
};
use aegis_sim::history::Opinion;
use aegis_sim::{Fault, Plan, Simulation};

use crate::support::{
    Run, SOON_MS, calm, certified, close, contested, honest, is_commit, plain, recorded, settle, view, with,
};

#[test]
fn committees_of_every_size_agree() -> Run {
    for seats in [1, 2, 3, 4, 5, 6, 7, 8, 10, 31] {
        let mut world = honest(seats);
        close(&mut world, 5, 10)?;
        world.settle(5_000)?;
        assert_eq!(world.history().certified(), 5, "{seats} seats");
        assert_eq!(view(&world, 0), 0, "{seats} seats");
    }
    Ok(())
}

#[test]
fn committees_of_every_size_tolerate_f_silent_seats() -> Run {
    for seats in [1, 4, 5, 6, 7, 8, 10, 13] {
        let mut world = calm(seats);
        for seat in 0..(seats - 1) / 3 {
            world.seat(seat, Box::new(Silent));
        }
        world.start()?;
        close(&mut world, 3, 10)?;
        world.settle(SOON_MS)?;
    }
    Ok(())
}

/// One replica has decided on a value, and then the next primary proposes another value.
#[test]
fn a_second_proposal_cannot_replace_a_decision() -> Run {
    let mut world = with(4, 1, Box::new(SecondProposal));
    world.net.lose(|_, to, message| is_commit(message) && to != SeatNo(2));
    world.close();
    let first = Sequence(1);
    assert!(world.run_until(2_000, |world| world.invariants().has_decided(2, first))?);
    // Neither the ledger nor another validator learns of the decision.
    world.happen(Fault::PowerLoss(2))?;
    assert_eq!(world.history().certified(), 0);
    world.run_ms(6_000)?;
    world.happen(Fault::Heal)?;
    world.happen(Fault::Restart(2))?;
    world.settle(SOON_MS)?;
    assert_eq!(recorded(&world, 1), Some(plain(&world, 1)));
    assert!(view(&world, 0) > 0);
    Ok(())
}

/// Repeated commits of a seat count once. Seat 3 helps only seat 0 to prepare the value, and then sends its commit
/// three times.
#[test]
fn a_repeated_commit_counts_once() -> Run {
    let mut world = with(4, 3, Box::new(Repeater));
    world.happen(Fault::PowerLoss(2))?;
    world.net.lose(|from, to, message| from == SeatNo(3) && to == SeatNo(1) && matches!(message, Message::Prepare(_)));
    world.close();
    world.run_ms(900)?;
    // Seats 0 and 3 have committed, which is one less than a quorum.
    assert_eq!(world.history().certified(), 0);
    assert!(world.invariants().certifiable(Sequence(1)).is_empty());
    settle(&mut world)
}

#[test]
fn votes_in_the_name_of_another_seat_are_rejected() -> Run {
    let mut world = with(4, 3, Box::new(Impersonator));
    close(&mut world, 5, 20)?;
    world.settle(5_000)?;
    assert_eq!(view(&world, 0), 0);
    assert!(world.invariants().convicted().is_empty());
    Ok(())
}

#[test]
fn votes_of_outsiders_and_old_epochs_are_rejected() -> Run {
    for actor in [Box::new(Outsider) as Box<dyn aegis_sim::actors::Actor>, Box::new(OldEpoch)] {
        let mut world = with(4, 0, actor);
        close(&mut world, 5, 20)?;
        world.settle(5_000)?;
        assert_eq!(view(&world, 1), 0);
    }
    Ok(())
}

#[test]
fn corrupt_messages_are_rejected() -> Run {
    for seed in 0..10 {
        let mut world = Simulation::new(Plan::new(seed, 4));
        world.seat(u8::try_from(seed % 4).unwrap(), Box::new(Fuzzer));
        world.start()?;
        close(&mut world, 5, 50)?;
        world.happen(Fault::PowerLoss(u8::try_from((seed + 1) % 4).unwrap()))?;
        close(&mut world, 3, 50)?;
        settle(&mut world)?;
    }
    Ok(())
}

#[test]
fn the_decoder_never_panics() {
    let mut random = aegis_sim::random::Random::new(6);
    let byte = |random: &mut aegis_sim::random::Random| u8::try_from(random.below(256)).unwrap();
    for _ in 0..20_000 {
        let len = random.below(200);
        let mut bytes: Vec<u8> = (0..len).map(|_| byte(&mut random)).collect();
        // Most inputs have the right version, so the decoder reads on.
        if let Some(first) = bytes.first_mut().filter(|_| random.chance(900)) {
            *first = 0;
        }
        let _ = Frame::decode(&bytes);
    }
    assert!(Frame::decode(&vec![0; MESSAGE_BYTES_MAX + 1]).is_err());
    assert!(Frame::decode(&[]).is_err());
    assert!(Frame::decode(&[0xFF; 4_096]).is_err());
}

/// A prepare of the primary must not count as a vote, because the primary's pre-prepare already counts. If it did, one
/// seat less would be enough for a quorum.
#[test]
fn a_prepare_of_the_primary_does_not_count() -> Run {
    let mut world = with(4, 0, Box::new(PreparingPrimary));
    world.net.partition(&[&[0, 1], &[2, 3]]);
    world.close();
    world.run_ms(900)?;
    assert!(world.invariants().certifiable(Sequence(1)).is_empty());
    assert!(!world.trace().tail().contains("commit"), "a value was prepared by only two seats");
    settle(&mut world)
}

/// Seat 3 receives the commits, but not the pre-prepare, which is lost.
#[test]
fn commits_without_the_proposal_are_enough_to_decide() -> Run {
    let mut world = honest(4);
    world.net.lose(|_, to, message| to == SeatNo(3) && matches!(message, Message::PrePrepare(_) | Message::Prepare(_)));
    world.close();
    let first = Sequence(1);
    assert!(world.run_until(900, |world| world.invariants().has_decided(3, first))?);
    world.settle(SOON_MS)
}

#[test]
fn an_equivocating_primary_is_convicted() -> Run {
    let mut world = with(4, 0, Box::new(Equivocator));
    world.close();
    world.settle(SOON_MS)?;
    assert!(view(&world, 1) > 0, "the view did not change");
    assert!(world.invariants().convicted().contains(&SeatNo(0)));
    Ok(())
}

/// A backup accepts a value, restarts, and receives another value of the same primary, which the other seats accept.
/// The backup still has its vote on disk, and does not ask its safety module to contradict it.
#[test]
fn a_restarted_backup_keeps_its_accepted_proposal() -> Run {
    let mut world = with(4, 0, Box::new(LateEquivocator { at_ms: 100 }));
    world.net.lose(|from, to, message| {
        let proposal = matches!(message, Message::PrePrepare(_)) && to != SeatNo(1);
        // The faulty seat sends only pre-prepares.
        proposal || (from == SeatNo(0) && !matches!(message, Message::PrePrepare(_)))
    });
    world.close();
    world.run_ms(80)?;
    world.happen(Fault::PowerLoss(1))?;
    world.happen(Fault::Restart(1))?;
    world.run_ms(20)?;
    world.net.lose(|from, _, message| from == SeatNo(0) && !matches!(message, Message::PrePrepare(_)));
    world.run_ms(5_000)?;
    settle(&mut world)
}

#[test]
fn a_double_voter_is_convicted() -> Run {
    let mut world = with(4, 2, Box::new(DoubleVoter::default()));
    close(&mut world, 5, 20)?;
    world.settle(SOON_MS)?;
    assert!(world.invariants().convicted().contains(&SeatNo(2)));
    assert_eq!(recorded(&world, 1), Some(plain(&world, 1)));
    Ok(())
}

/// The backups do not accept a value that is in no ledger, and soon replace the primary.
#[test]
fn a_primary_with_false_values_is_replaced() -> Run {
    let mut world = with(4, 0, Box::new(LyingPrimary));
    world.close();
    certified(&mut world, 1, 3_000);
    assert_eq!(recorded(&world, 1), Some(plain(&world, 1)));
    world.settle(SOON_MS)
}

/// The committee needs one timeout plus the time for a view change.
#[test]
fn a_silent_primary_is_replaced_after_one_timeout() -> Run {
    let mut world = with(4, 0, Box::new(Silent));
    world.close();
    certified(&mut world, 1, 1_000 + 200);
    world.settle(SOON_MS)
}

/// The committee needs one timeout for the first view, and twice the timeout for the second view, which does not start.
#[test]
fn the_timeout_doubles_with_each_silent_primary() -> Run {
    let mut world = calm(7);
    world.seat(0, Box::new(Silent));
    world.seat(1, Box::new(Silent));
    world.start()?;
    world.close();
    certified(&mut world, 1, 1_000 + 2_000 + 400);
    world.settle(SOON_MS)
}

#[test]
fn a_slow_primary_is_replaced() -> Run {
    let mut world = with(4, 0, Box::new(SlowPrimary::new(700)));
    for _ in 0..9 {
        world.close();
        world.run_ms(1_000)?;
    }
    assert!(view(&world, 1) > 0);
    world.close();
    let before = world.history().certified();
    certified(&mut world, before + 1, 400);
    world.settle(SOON_MS)
}

/// A faulty seat sends all earlier messages again.
#[test]
fn replayed_messages_have_no_effect() -> Run {
    let mut world = with(4, 3, Box::new(Replayer::default()));
    for _ in 0..40 {
        world.close();
        world.run_ms(100)?;
    }
    world.happen(Fault::PowerLoss(0))?;
    close(&mut world, 5, 100)?;
    settle(&mut world)?;
    assert!(world.invariants().convicted().is_empty());
    Ok(())
}

/// A faulty seat replays votes from before a restore, when the ordinal belonged to another closing. The signature of a
/// commit covers the incarnation only as part of the statement.
#[test]
fn votes_from_before_a_restore_have_no_effect() -> Run {
    for early in [false, true] {
        let mut world = with(4, 3, Box::new(PastCommitReplayer::new(early)));
        close(&mut world, 5, 300)?;
        world.settle(SOON_MS)?;
        assert_eq!(recorded(&world, 1), Some(plain(&world, 1)));
        assert!(world.invariants().convicted().is_empty());
    }
    Ok(())
}

/// Seats A and B and the faulty seat D prepare a value, while C objects to the closing. Then D stops sending messages.
#[test]
fn a_prepared_value_overrides_a_private_objection() -> Run {
    let mut world = with(4, 3, Box::new(LateSilence { at_ms: 200 }));
    world.happen(Fault::Opinion(2, Sequence(1), Opinion::Objected))?;
    world.net.lose(|_, _, message| is_commit(message));
    world.close();
    world.run_ms(300)?;
    world.happen(Fault::Heal)?;
    certified(&mut world, 1, 3_000);
    assert_eq!(recorded(&world, 1), Some(plain(&world, 1)));
    assert!(view(&world, 2) > 0, "C accepted the value without a view change");
    world.settle(SOON_MS)
}

/// If all seats object to a closing, it is not decided, and the view does not change.
#[test]
fn closings_with_objections_wait_without_a_view_change() -> Run {
    let mut world = honest(4);
    for seat in 0..4 {
        world.happen(Fault::Opinion(seat, Sequence(1), Opinion::Objected))?;
    }
    world.close();
    world.run_ms(20_000)?;
    assert_eq!((world.history().certified(), view(&world, 0)), (0, 0));
    for seat in 0..4 {
        world.happen(Fault::Opinion(seat, Sequence(1), Opinion::Contested))?;
    }
    world.settle(SOON_MS)?;
    assert_eq!(recorded(&world, 1), Some(contested(&world, 1)));
    Ok(())
}

/// A faulty seat proposes a value with an attachment and waits until the value is prepared. Then it corrupts the
/// attachment in every later view change. Without the attachment, seats that must judge the value would reject it in
/// every view.
#[test]
fn a_corrupt_attachment_does_not_block_a_prepared_value() -> Run {
    for proposes in [true, false] {
        let mut world = with(4, 0, Box::new(AttachmentCorrupter { proposes }));
        world.happen(Fault::Opinion(0, Sequence(1), Opinion::Contested))?;
        world.net.lose(|_, to, message| is_commit(message) || (to.0 > 1 && matches!(message, Message::Prepare(_))));
        world.close();
        world.run_ms(900)?;
        world.happen(Fault::Heal)?;
        world.run_ms(30_000)?;
        assert_eq!(world.history().certified(), 1);
        settle(&mut world)?;
    }
    Ok(())
}

/// In a committee of six, a quorum has four seats. Here three seats have one ledger, and three seats have another.
#[test]
fn half_of_a_committee_cannot_certify() -> Run {
    let mut world = calm(6);
    for seat in 3..6 {
        world.history_mut().fork(SeatNo(seat), "rejected");
    }
    world.start()?;
    world.net.partition(&[&[0, 1, 2], &[3, 4, 5]]);
    close(&mut world, 3, 50)?;
    world.run_ms(20_000)?;
    world.happen(Fault::Heal)?;
    world.run_ms(20_000)?;
    assert_eq!(world.history().certified(), 0);
    assert!(world.invariants().certifiable(Sequence(1)).is_empty());
    Ok(())
}
