//! Keys survive a change of the committee, although one seat lies.

use aegis_crypto::note::PostQuantumSecret;
use aegis_crypto::{Hasher, Jwk, SeatNo};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::{SeatWorld as _, seat_key};
use crate::signing_seats::*;

/// The seat `v1` gets the key 4, but its node still runs with the key 1.
fn rotated(level: Level) -> Signing {
    let mut cluster = Signing::in_world(World::with_committee_at(level, 4));
    let subject = SignerSubject::DefineSigner(definition(2, &[1, 2, 3], None));
    let no = cluster.submit(Principal::Administrator, &subject).unwrap();
    cluster.work();
    cluster.decide(no, "fff");
    let change = cluster.world.decide_on_seat_key("v1", 4);
    cluster.world.recount_and_certify(change);
    cluster.seats.away = vec![4];
    cluster.work();
    cluster
}

fn swap_key_file(cluster: &mut Signing) {
    let secrets = std::mem::take(&mut cluster.seats.secrets).into_iter();
    let moved = secrets.map(|((seat, id), secret)| ((if seat == 1 { 4 } else { seat }, id), secret));
    cluster.seats.secrets = moved.collect();
    cluster.seats.away.retain(|seat| *seat != 4);
    cluster.seats.away.push(1);
}

fn at_risk(cluster: &Signing) -> Vec<String> {
    let seats = query::seats_needing_shares(&cluster.world.tables, &cluster.world.genesis);
    seats.unwrap().iter().map(ToString::to_string).collect()
}

fn can_sign(cluster: &mut Signing) -> bool {
    let id = cluster.begin("ff");
    cluster.work();
    matches!(cluster.state(id), query::SignatureState::Signed { .. })
}

#[test]
fn a_seat_that_is_lost_during_a_rotation_does_not_lock_the_signing_key() {
    let mut cluster = rotated(Level::Seven);
    let key = cluster.key();
    assert_eq!(at_risk(&cluster), ["v1"]);
    cluster.seats.away.push(2);
    assert!(can_sign(&mut cluster));
    swap_key_file(&mut cluster);
    assert!(can_sign(&mut cluster));

    let change = cluster.world.decide_on_seat_key("v2", 5);
    cluster.world.recount_and_certify(change);
    cluster.work();
    assert_eq!((at_risk(&cluster).len(), cluster.world.tables.rows(Table::JointKeys)), (0, 1));
    cluster.seats.away.push(0);
    let id = cluster.begin("ff");
    claims_of(&cluster.finish(id), &key);
}

#[test]
fn at_level_6_that_seat_locks_the_key_and_the_risk_is_named() {
    let mut cluster = rotated(Level::Six);
    assert_eq!(at_risk(&cluster), ["v1"]);
    cluster.seats.away.push(2);
    swap_key_file(&mut cluster);
    assert!(!can_sign(&mut cluster));
}

#[test]
fn an_invalid_share_is_kept_until_its_seat_has_another_key() {
    let mut cluster = Signing::with_signer_at(Level::Seven, definition(2, &[1, 2, 3], None));
    let accused = |world: &World| query::invalid_shares(&world.tables, &world.genesis).unwrap();
    let id = cluster.begin("ff");
    let step = cluster.send_invalid_share(1);
    claims_of(&cluster.finish(id), &cluster.key());
    let [(seat, evidence)] = &accused(&cluster.world)[..] else {
        panic!("not exactly one seat is accused");
    };
    assert_eq!((seat.as_str(), evidence.step.turn.seat), ("v1", SeatNo(1)));
    assert_eq!(step.sign(&seat_key(1)), SigningMessage::Step(evidence.step.clone(), evidence.signature));
    assert_eq!(evidence.commitments.len(), 3);

    let change = cluster.world.decide_on_seat_key("v1", 4);
    cluster.world.recount_and_certify(change);
    assert_eq!(accused(&cluster.world), []);
}

/// Seat 0 announces the quantum-safe key of seat 1 as its own.
fn claim_other_key(world: &mut World) {
    let cluster = world.genesis.cluster_id();
    let key = PostQuantumSecret::derive(&seat_key(1), &cluster).public();
    let digest = Hasher::tagged("aegis/post-quantum-key/1").digest(&cluster).bytes(key.as_bytes()).finish();
    let signature = SeatSignature::new(&seat_key(0).sign(digest.as_bytes()));
    let claim = json!({"seat_key": Jwk::from(seat_key(0).public()), "key": key, "signature": signature});
    let claim: Box<KeyAnnouncement> = serde_json::from_value(claim).unwrap();
    let own = PostQuantumSecret::derive(&seat_key(0), &cluster).sign_digest(&digest);
    world.run(Principal::System, Command::PostQuantum(PostQuantumStep::Start)).unwrap();
    world.run(Principal::System, Command::PostQuantum(PostQuantumStep::Announce(claim.clone()))).unwrap();
    if query::core(&world.tables).unwrap().level >= Level::Seven {
        world.run(Principal::System, Command::PostQuantum(PostQuantumStep::Prove(claim, own))).unwrap();
    }
}

/// Lets the three honest seats work, and returns how many of them have signed the newest list.
fn signers_of_list(world: &mut World) -> usize {
    let cluster = world.genesis.cluster_id();
    for seat in [1, 2, 3].repeat(3) {
        let (key, committee) = (seat_key(seat), world.ledger.committee().unwrap());
        let keys = query::post_quantum_keys(&world.tables).unwrap().unwrap();
        let secret = PostQuantumSecret::derive(&key, &cluster);
        if let Some(step) = keys.next_step(&world.tables, &cluster, committee, (&key, &secret)).unwrap() {
            world.run(Principal::System, Command::PostQuantum(step)).unwrap();
        }
    }
    query::key_lists(&world.tables, 0).unwrap().pop().unwrap().matches('\u{2014}').count() / 2
}

#[test]
fn no_seat_can_claim_the_quantum_safe_key_of_another() {
    let mut world = World::with_committee_at(Level::Seven, 4);
    claim_other_key(&mut world);
    assert_eq!(signers_of_list(&mut world), 3);

    let mut world = World::with_committee_at(Level::Six, 4);
    claim_other_key(&mut world);
    assert_eq!(signers_of_list(&mut world), 2);
    assert_eq!(signers_of_list(&mut world.raised_to(Level::Seven)), 3);
}
