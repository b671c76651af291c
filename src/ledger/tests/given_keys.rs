//! Ballots with keys that somebody else gave to their voters during the vote.

use aegis_crypto::Signatures;
use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::{Typ, jws};
use aegis_ledger::query::Inclusion;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::SeatWorld as _;
use crate::secret::{decrypt, world_with};

/// The number of a voter's new key is this much higher than the voter's.
pub const NEW: u32 = 100;

fn new_key(world: &World, voter: u32) -> acts::AddKey {
    let key = secret(NEW + voter).public().into();
    let claims = world.claims(&Registration { key, ..world.attested(voter) });
    let signed_by = |signer| Some(jws::sign(Typ::REGISTRATION, &secret(signer), &claims).unwrap());
    acts::AddKey { agent: id(voter), key, attestation: signed_by(REGISTRAR), proof: signed_by(NEW + voter) }
}

pub fn give_key(world: &mut World, voter: u32) {
    world.now += 1_000;
    let order = Ordered::Act(new_key(world, voter).into());
    world.order_by(Principal::Registrar, REGISTRAR, order).unwrap();
}

fn with_new_key(world: &World, voter: u32, no: ProposalNo, said: BallotAnswer, seq: u64) -> Ballot {
    let mut claims = world.vote(voter, no, Choice::For);
    (claims.said, claims.seq, claims.jti) = (said, Some(seq), format!("new-{seq}"));
    world.sign(NEW + voter, &claims)
}

pub fn abstain(world: &mut World, voter: u32, no: ProposalNo) {
    let ballot = with_new_key(world, voter, no, "abstain".into(), 9);
    world.cast_ballot(ballot).unwrap();
    world.restart();
}

fn counted(world: &World, no: ProposalNo) -> (u64, u64) {
    let given = world.view(no).record.given_keys;
    given.map_or((0, 0), |given| (given.ballots, given.replacing))
}

fn open_world() -> World {
    World::with_committee(4).and_agents(3)
}

#[test]
fn a_given_key_votes_but_does_not_close_the_vote_early() {
    let mut world = open_world();
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    for voter in [2, 3] {
        give_key(&mut world, voter);
        abstain(&mut world, voter, no);
    }
    assert_eq!((world.status(no), counted(&world, no)), (Status::Voting, (2, 1)));
    let added = EventKind::KeyAdded { agent: id(3), kid: secret(NEW + 3).public().kid(), by: Principal::Registrar };
    assert!(world.events.contains(&added));

    // The member has time to vote with her own key.
    world.now += 1_000;
    let own = world.cast_altered(2, no, |claims| claims.jti = "own".to_owned());
    own.unwrap();
    world.end_round(no);
    assert_eq!(world.recount_and_certify(no).tally().heads, [2, 0, 1]);
    assert_eq!(counted(&world, no), (2, 1));
}

#[test]
fn a_key_that_replaces_another_one_is_given_too() {
    let mut world = open_world();
    let no = world.propose();
    for voter in 1..=2 {
        world.cast(voter, no, Choice::For).unwrap();
    }
    let acts::AddKey { agent, key, attestation, proof } = new_key(&world, 3);
    let replace = Command::ReplaceKey { agent, key, attestation, proof };
    world.run(Principal::Registrar, replace).unwrap();
    abstain(&mut world, 3, no);
    assert_eq!((world.status(no), counted(&world, no)), (Status::Voting, (1, 0)));
}

#[test]
fn own_keys_and_keys_from_before_the_vote_count_as_usual() {
    let mut world = open_world();
    give_key(&mut world, 1);
    let no = world.propose();
    let own = Ordered::Act(new_key(&world, 2).into());
    world.order_by(agent(2), 2, own).unwrap();
    give_key(&mut world, 3);
    for voter in [1, 2] {
        abstain(&mut world, voter, no);
    }
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!((world.status(no), counted(&world, no)), (Status::Approved, (0, 0)));
}

#[test]
fn at_level_5_a_given_key_closes_the_vote_and_has_no_event() {
    let mut world = World::with_committee_at(Level::Five, 4).and_agents(3);
    let no = world.propose();
    for voter in 1..=2 {
        world.cast(voter, no, Choice::For).unwrap();
    }
    let events = world.events.len();
    give_key(&mut world, 3);
    assert_eq!(world.events.len(), events);
    abstain(&mut world, 3, no);
    assert_eq!(world.status(no), Status::Approved);
    assert_eq!(world.view(no).record.given_keys, None);
}

/// A thief of the registrar's key tries to make everybody but the first voter abstain.
#[test]
fn a_given_key_replaces_no_secret_ballot() {
    let (mut world, mut seats) = world_with(4, 6, standard(|policy| policy.vote_change = true));
    let no = world.propose_secret(json!({})).unwrap();
    for (voter, side) in (1..).zip(["against", "for", "for", "for", "for"]) {
        world.cast_secret(voter, no, &[side]).unwrap();
    }
    let abstention = |world: &World, voter, seq| {
        let said = BallotAnswer::Encrypted(world.encrypt(voter, no, &["abstain"]));
        with_new_key(world, voter, no, said, seq)
    };
    for voter in 2..=6 {
        give_key(&mut world, voter);
        let cast = world.cast_ballot(abstention(&world, voter, 2));
        let code = cast.map_err(|refusal| refusal.code()).err();
        assert_eq!(code, (voter < 6).then_some("not_eligible"));
    }
    world.restart();
    assert_eq!(world.view(no).record.closed, None);

    // Validators do not wait for a ballot that the ledger refuses.
    let second = abstention(&world, 6, 3);
    world.cast_ballot(second.clone()).unwrap_err();
    let mut verifier = query::BallotVerifier::new(Signatures::default());
    let (tables, genesis, now) = (&world.tables, &world.genesis, LedgerTime(world.now));
    let found = query::inclusion(tables, genesis, &second.jws, now, &mut verifier);
    assert_eq!(found.unwrap(), Inclusion::Counted);

    world.end_round(no);
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.view(no).tally.heads, [4, 1, 1]);
    assert_eq!(counted(&world, no), (1, 0));
}

#[test]
fn a_key_stays_given_when_the_round_is_repeated() {
    let (mut world, mut seats) = world_with(4, 5, standard(|policy| policy.vote_change = true));
    let no = world.propose_secret(json!({})).unwrap();
    give_key(&mut world, 1);
    let cast = |world: &mut World| {
        let said = BallotAnswer::Encrypted(world.encrypt(1, no, &["for"]));
        world.cast_ballot(with_new_key(world, 1, no, said, 2))
    };
    cast(&mut world).unwrap();
    let mut world = world.restored_as(7);
    world.recount_and_certify(no);
    seats.work(&mut world);
    assert_eq!((world.view(no).record.round, counted(&world, no)), (2, (0, 0)));
    world.cast_secret(1, no, &["against"]).unwrap();
    assert_eq!(cast(&mut world).unwrap_err().code(), "not_eligible");
}
