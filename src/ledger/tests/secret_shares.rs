//! Seats that join later, or were away, get shares of the joint keys.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::{SeatWorld as _, Seats};
use crate::secret::{decrypt, vote, world};

#[test]
fn a_vote_outlives_all_seats_that_have_made_its_key() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    let certificate = query::key_certificate(&world.tables, no, 1).unwrap();
    for (old, side) in (0..4).zip(["for", "for", "against", "for"]) {
        world.cast_secret(u32::from(old) + 1, no, &[side]).unwrap();
        // The seat is lost before it is replaced.
        seats.away.push(old);
        let change = world.decide_on_seat_key(&format!("v{old}"), old + 4);
        world.recount_and_certify(change);
        seats.work(&mut world);
        let shares = world.key_in_use(no).unwrap();
        assert_eq!((shares.id.epoch, shares.confirmations.len()), (u64::from(old) + 1, 4));
        let keys = query::joint_keys(&world.tables).unwrap();
        assert_eq!(keys.len(), 1 + KEYS_READY_MAX, "the old shares are deleted");
    }
    assert_eq!(query::key_certificate(&world.tables, no, 1).unwrap(), certificate);
    world.cast_secret(5, no, &["abstain"]).unwrap();
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.view(no).tally.heads, [3, 1, 1]);
}

#[test]
fn a_larger_committee_has_a_higher_threshold() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    let key = aegis_crypto::Jwk::from(crate::seats::seat_key(4).public());
    let change = world.propose_change(json!({"add": {"name": "v4", "public_key": key}}));
    let change = change.unwrap();
    world.approve(change, 1..=5);
    world.recount_and_certify(change);
    seats.work(&mut world);
    assert_eq!(world.key_in_use(no).unwrap().threshold, 4);
    vote(&mut world, no);
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.status(no), Status::Approved);
}

/// One seat has decrypted with its old share, and another one is about to.
#[test]
fn new_shares_can_arrive_during_the_decryption() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    world.recount_and_certify(no);
    let [first, late] = [0, 1].map(|seat| seats.command(seat, &world.seat_task(seat).unwrap()));
    world.run(Principal::System, first).unwrap();
    let change = world.decide_on_seat_key("v3", 4);
    world.recount_and_certify(change);
    world.wait_s(60);
    while world.key_in_use(no).unwrap().id.epoch == 0 {
        for seat in 0..5 {
            let tasks = world.seat_tasks(seat).into_iter();
            let tasks = tasks.filter(|it| !matches!(it.action, SeatAction::Decrypt { .. }));
            for command in Vec::from_iter(tasks.filter_map(|task| seats.try_command(seat, &task)).take(1)) {
                world.run(Principal::System, command).unwrap();
            }
        }
    }
    assert_eq!(world.run(Principal::System, late).unwrap_err().code(), "invalid_field");
    seats.away = vec![2, 3];
    seats.work(&mut world);
    assert_eq!(world.recount_and_certify(no).tally().heads, [3, 1, 1]);
}

#[test]
fn a_seat_that_was_away_gets_shares_of_all_keys() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats { away: vec![3], ..Seats::default() };
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    seats.work(&mut world);
    let holders = |world: &World| {
        let keys = query::joint_keys(&world.tables).unwrap().into_iter();
        let keys = keys.filter(|key| !key.is_being_made());
        keys.map(|key| key.confirmations.len()).collect::<Vec<_>>()
    };
    assert_eq!(holders(&world), [3; 3]);
    // New shares must not leave out a seat that has one, so they wait while another seat is away.
    seats.away = vec![0];
    let before = world.key_in_use(no).unwrap().id;
    seats.work(&mut world);
    assert_eq!(world.key_in_use(no).unwrap().id, before);
    seats.away.clear();
    seats.work(&mut world);
    assert_eq!(holders(&world), [4; 3]);
    seats.away = vec![1];
    vote(&mut world, no);
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.status(no), Status::Approved);
}
