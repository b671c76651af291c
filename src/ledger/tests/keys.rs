//! Agents with several keys. Each can be used to vote, and can be ended separately.

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;

/// Returns a command that adds another attested key to agent 1.
fn another(world: &World, seed: u32) -> Ordered {
    let key = secret(seed).public().into();
    let claims = world.claims(&Registration { agent_type: AgentType::Human, key, ..unattested(1) });
    let signed_by = |signer| Some(jws::sign(Typ::REGISTRATION, &secret(signer), &claims).unwrap());
    Ordered::Act(acts::AddKey { agent: id(1), key, attestation: signed_by(REGISTRAR), proof: signed_by(seed) }.into())
}

fn end(seed: u32) -> Ordered {
    let (agent, kid) = (id(1), secret(seed).public().kid());
    Ordered::Act(acts::EndKey { agent, kid }.into())
}

const PHONE: u32 = 50;

fn with_a_phone() -> World {
    let mut world = World::with_committee(4).and_agents(2);
    let phone = another(&world, PHONE);
    world.order_by(agent(1), 1, phone).unwrap();
    world
}

fn code<T: std::fmt::Debug>(outcome: Result<T, Refusal>) -> &'static str {
    outcome.unwrap_err().code()
}

#[test]
fn each_key_can_vote_and_can_be_ended_separately() {
    let mut world = with_a_phone();
    let no = world.propose();
    let by_phone = world.sign(PHONE, &world.vote(1, no, Choice::For));
    world.cast_ballot(by_phone).unwrap();
    world.order_by(agent(1), 1, end(PHONE)).unwrap();
    let by_lost_key = world.sign(PHONE, &world.vote(1, no, Choice::Against));
    assert_eq!(code(world.cast_ballot(by_lost_key)), "bad_signature");
    world.cast(1, no, Choice::Against).unwrap();
    world.cast(2, no, Choice::Against).unwrap();
    // A recount finds both keys, including the one that was revoked.
    world.recount_and_certify(no);
    assert_eq!(world.status(no), Status::Rejected);
    let reloaded = Ledger::load(&world.tables, &world.genesis).unwrap();
    assert_eq!(world.ledger, reloaded);
    let again = another(&world, PHONE);
    assert_eq!(code(world.order_by(agent(1), 1, again)), "key_in_use");
}

#[test]
fn an_older_ballot_from_another_device_does_not_replace_a_newer() {
    let mut world = with_a_phone();
    let no = world.propose();
    let by_kept_key = world.sign(1, &world.vote(1, no, Choice::Against));
    world.now += 5_000;
    let newer = world.sign(PHONE, &world.vote(1, no, Choice::For));
    world.cast_ballot(newer).unwrap();
    let refused = world.cast_ballot(by_kept_key).unwrap_err();
    assert!(matches!(refused, Refusal::Outranked { .. }), "{refused}");
    world.now += 5_000;
    world.cast(1, no, Choice::Against).unwrap();
}

#[test]
fn the_last_key_of_an_agent_cannot_be_ended() {
    let mut world = with_a_phone();
    // The key of the phone can revoke the key of the computer, and is then the only one.
    world.order_by(agent(1), PHONE, end(1)).unwrap();
    assert_eq!(code(world.order_by(agent(1), PHONE, end(PHONE))), "invalid_field");
    assert_eq!(code(world.order_by(agent(1), PHONE, end(99))), "invalid_field");
    let no = world.propose();
    assert_eq!(code(world.cast(1, no, Choice::For)), "bad_signature");
    let by_phone = world.sign(PHONE, &world.vote(1, no, Choice::For));
    world.cast_ballot(by_phone).unwrap();
}

#[test]
fn further_keys_must_be_attested_and_their_number_is_limited() {
    let mut world = with_a_phone();
    let bare = acts::AddKey { agent: id(1), key: secret(60).public().into(), attestation: None, proof: None };
    let refused = world.order_by(agent(1), 1, Ordered::Act(bare.into()));
    assert_eq!(code(refused), "invalid_field");
    let of_another = another(&world, 61);
    assert_eq!(code(world.order_by(agent(2), 2, of_another)), "forbidden");
    for seed in 70..76 {
        let more = another(&world, seed);
        world.order_by(agent(1), PHONE, more).unwrap();
    }
    let one_more = another(&world, 80);
    assert_eq!(code(world.order_by(agent(1), 1, one_more)), "policy_violation");
}

#[test]
fn an_agent_can_vote_once_its_only_key_is_attested() {
    let mut world = World::with_committee(4);
    let registrations = vec![unattested(1), world.attested(2)];
    for receipt in world.register(registrations) {
        receipt.unwrap();
    }
    let no = world.propose();
    assert_eq!(code(world.cast(1, no, Choice::For)), "not_eligible");
    let phone = another(&world, PHONE);
    world.order_by(agent(1), 1, phone).unwrap();
    world.order_by(agent(1), PHONE, end(1)).unwrap();
    let no = world.propose();
    let by_phone = world.sign(PHONE, &world.vote(1, no, Choice::For));
    world.cast_ballot(by_phone).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.recount_and_certify(no);
}
