//! Committees that administrators appoint, because the previous one has permanently lost its quorum or because there
//! was none.

use aegis_crypto::claims::{FoundedSeat, FoundingClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::driver::check;
use crate::random_acts::{Beginning, acts, levels, play_with};
use crate::replay::assert_replicas_agree;
use crate::seats::SeatWorld as _;
use crate::walk::recount_every_closing;

/// Returns the valid claims of a founding at this moment. The seats have the keys of new validators.
pub fn claims(world: &World) -> FoundingClaims {
    let core = world.ledger.core();
    let seat = |n: u32| FoundedSeat { name: format!("w{n}"), public_key: secret(VALIDATOR + 10 + n).public().into() };
    FoundingClaims {
        aud: world.genesis.cluster_id(),
        incarnation: core.incarnation,
        epoch: 1,
        since: query::founded_since(&world.tables, &world.genesis).unwrap().0,
        head: core.audit_head,
        seats: (0..4).map(seat).collect(),
        iat: (world.now / 1_000) as i64,
    }
}

pub fn sign(claims: &FoundingClaims, signer: u32) -> String {
    jws::sign(Typ::FOUNDING, &secret(signer), claims).unwrap()
}

pub fn found(world: &mut World, statements: Vec<String>) -> Result<Receipt, Refusal> {
    world.admin(Command::FoundCommittee { statements })
}

/// Otherwise administrators could read the ballots, by appointing themselves to get shares of the key.
#[test]
fn a_founded_committee_repeats_secret_votes_with_its_own_keys() {
    let (mut world, mut seats) = crate::secret::world(5);
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    crate::secret::vote(&mut world, all[0]);
    world.recount_and_certify(all[0]);
    let statement = sign(&claims(&world), ADMINISTRATOR);
    found(&mut world, vec![statement]).unwrap();
    assert!(all.iter().all(|no| world.key_in_use(*no).is_none()));
    world.recount_and_certify(all[1]);
    seats.work(&mut world);
    for no in all {
        assert_eq!(world.key_in_use(no).unwrap().previous, None);
        crate::secret::vote(&mut world, no);
        crate::secret::decrypt(&mut world, &mut seats, no);
    }
}

/// Creates a cluster in which closing 1 is certified and closing 2 is not.
fn world() -> World {
    let mut world = World::with_committee(4).and_agents(3);
    for certified in [true, false] {
        let no = world.propose();
        world.approve(no, 1..=3);
        if certified {
            world.certify(1);
        }
    }
    world
}

#[test]
fn a_founded_committee_certifies_old_and_new_closings() {
    let mut world = world();
    let old = world.certificate(2);
    let claims = claims(&world);
    assert_eq!(claims.since, 2);
    found(&mut world, vec![sign(&claims, ADMINISTRATOR)]).unwrap();
    world.restart();
    assert_eq!(world.committee_of(1).epoch(), 0, "a certified closing got another committee");
    assert_eq!(world.committee_of(2).epoch(), 1);
    assert_eq!(world.record(2, old).unwrap_err().code(), "bad_certificate");
    world.certify(2);
    let no = world.propose();
    world.approve(no, 1..=3);
    world.certify(3);

    // The new committee can be changed like any other.
    let key = serde_json::to_value(secret(VALIDATOR + 20).public()).unwrap();
    let change = json!({"rotate": {"name": "w1", "public_key": key}});
    let change = world.propose_change(change).unwrap();
    world.approve(change, 1..=3);
    world.certify(4);
    assert_eq!(world.committee_of(5).epoch(), 2);
}

#[test]
fn a_founding_produces_an_event_from_level_6_on() {
    for (level, is_announced) in [(Level::Five, false), (Level::Six, true)] {
        let mut world = World::with_committee_at(level, 4);
        let statement = sign(&claims(&world), ADMINISTRATOR);
        found(&mut world, vec![statement]).unwrap();
        let event = EventKind::CommitteeFounded { epoch: 1 };
        assert_eq!(world.events.contains(&event), is_announced, "{level}");
    }
}

#[test]
fn invalid_foundings_are_refused() {
    let mut world = world();
    let good = claims(&world);
    let with = |alter: &dyn Fn(&mut FoundingClaims)| {
        let mut claims = good.clone();
        alter(&mut claims);
        vec![sign(&claims, ADMINISTRATOR)]
    };
    let before = world.ledger.committee().cloned();
    for (statements, code) in [
        (vec![], "invalid_field"),
        (vec![sign(&good, REGISTRAR)], "bad_signature"),
        (vec![sign(&good, 1)], "bad_signature"),
        (with(&|it| it.aud = Digest::of("other")), "statement_mismatch"),
        (with(&|it| it.incarnation = 9), "statement_mismatch"),
        (with(&|it| it.epoch = 2), "statement_mismatch"),
        (with(&|it| it.since = 1), "statement_mismatch"),
        (with(&|it| it.seats.clear()), "invalid_field"),
        (with(&|it| it.seats[1].name = "w 1".to_owned()), "invalid_field"),
        (with(&|it| it.seats[1].name = "w0".to_owned()), "seat_exists"),
        (with(&|it| it.seats[1].public_key = it.seats[0].public_key), "key_in_use"),
        (with(&|it| it.seats[1].public_key = secret(ADMINISTRATOR).public().into()), "key_in_use"),
    ] {
        let refusal = found(&mut world, statements).unwrap_err();
        assert_eq!(refusal.code(), code, "{refusal}");
        assert_eq!(world.ledger.committee().cloned(), before);
    }
    let mut without = World::with_agents(1);
    let refusal = found(&mut without, vec![sign(&good, ADMINISTRATOR)]).unwrap_err();
    assert_eq!(refusal.code(), "statement_mismatch", "a founding of another cluster was accepted");
}

#[test]
fn more_than_half_of_the_administrators_must_sign() {
    let mut document = genesis_document(4);
    let keys = [ADMINISTRATOR, 11, 12, 13].map(|n| secret(n).public());
    document["administrators"] = serde_json::to_value(keys).unwrap();
    let genesis = Genesis::parse(serde_json::to_vec(&document).unwrap()).unwrap();
    let mut claims = claims(&World::with_committee(4));
    claims.aud = genesis.cluster_id();
    let founding = |statements: &[String]| Founding::read(&genesis, statements);
    let sign = |signer| sign(&claims, signer);
    let two = [sign(ADMINISTRATOR), sign(11)];
    let refusal = founding(&two).unwrap_err().to_string();
    assert!(refusal.contains("2 administrators have signed, and 3 must"), "{refusal}");
    let twice = [sign(11), sign(11), sign(12)];
    assert!(founding(&twice).is_err(), "an administrator who signed twice was counted twice");
    let three = [&two[..], &[sign(13)]].concat();
    assert_eq!(founding(&three).unwrap().administrators.len(), 3);
    let mut other = claims.clone();
    other.iat += 1;
    let differing = [&two[..], &[jws::sign(Typ::FOUNDING, &secret(13), &other).unwrap()]].concat();
    let refusal = founding(&differing).unwrap_err().to_string();
    assert!(refusal.contains("do not say the same"), "{refusal}");
}

#[test]
fn a_first_committee_repeats_open_rounds_with_attested_voters() {
    let mut world = World::new().and_agents(3);
    let unattested = unattested(4);
    world.register(vec![unattested]).remove(0).unwrap();
    let decided = world.propose();
    world.approve(decided, 1..=4);
    let open = world.propose();
    world.cast(4, open, Choice::Against).unwrap();
    let mut stale = claims(&world);
    stale.since -= 1;
    let refusal = found(&mut world, vec![sign(&stale, ADMINISTRATOR)]).unwrap_err();
    assert_eq!(refusal.code(), "statement_mismatch");
    let claims = claims(&world);
    found(&mut world, vec![sign(&claims, ADMINISTRATOR)]).unwrap();
    world.restart();

    // Earlier decisions continue without a certificate.
    let policy = world.view(decided).record.frozen.unwrap().policy;
    let record = world.view(open).record;
    assert_eq!((record.status, record.round), (Status::Voting, 2));
    assert_eq!(record.frozen.unwrap().electorate_size, 3);
    let refusal = world.cast(4, open, Choice::For).unwrap_err();
    assert_eq!(refusal.code(), "not_eligible");
    world.approve(open, 1..=3);
    assert_eq!(world.committee_of(claims.since).epoch(), 1);
    world.certify(claims.since);
    assert!(world.view(open).record.is_certified());
    world.tick_at(world.now + policy.appeal_window_s * 1_000 + 1);
    assert_eq!(world.status(decided), Status::Implementation);
    world.restart();
}

/// The first committee can be founded at any moment. It never has to certify a closing that it cannot recount.
#[test]
fn replicas_agree_whenever_the_first_committee_is_founded() {
    let position = any::<prop::sample::Index>;
    check(
        || (levels(), acts(1..100), position(), 2..9_usize),
        |(level, acts, founded_at, batch)| {
            let at = founded_at.index(acts.len());
            let world = play_with(Beginning { seats: 0, level }, &acts, |world, position| {
                if position == at {
                    world.apply(raising(Level::Two));
                    let statements = vec![sign(&claims(world), ADMINISTRATOR)];
                    world.admin(Command::FoundCommittee { statements }).unwrap();
                    assert!(world.ledger.committee().is_some());
                }
            });
            assert_replicas_agree(&world, batch);
            recount_every_closing(0, world.log.unwrap())
        },
    );
}
