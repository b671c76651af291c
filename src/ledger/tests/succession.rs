//! A node that cannot trust its tables learns the committee from proofs, and accepts what administrators have signed.

use aegis_crypto::Digest;
use aegis_crypto::claims::{FoundingClaims, TablesClaims};
use aegis_ledger::query::{CommitteeProof, ProvenCommittee};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::foundings::{claims, found, sign};

fn world(level: Level) -> World {
    World::with_committee_at(level, 4).and_agents(3)
}

/// Gives a seat the key with this number, by a certified decision.
fn rotate(world: &mut World, seat: &str, number: u32) {
    let key = serde_json::to_value(secret(VALIDATOR + number).public()).unwrap();
    let change = json!({"rotate": {"name": seat, "public_key": key}});
    let no = world.propose_change(change).unwrap();
    world.approve(no, 1..=3);
    world.recount_and_certify(no);
}

fn proofs(world: &World) -> Vec<CommitteeProof> {
    query::committee_proofs(&world.tables, &world.genesis, 0).unwrap()
}

/// Returns what a new node learns from nodes with these proofs.
fn proven(world: &World, nodes: &[Vec<CommitteeProof>]) -> ProvenCommittee {
    let first = query::committee(&world.tables, &world.genesis, 0).unwrap();
    ProvenCommittee::newest(&world.genesis, first, nodes.iter().map(Vec::as_slice))
}

#[test]
fn one_honest_node_reveals_the_changes_that_others_hide() {
    let mut world = world(Level::Six);
    rotate(&mut world, "v1", 20);
    rotate(&mut world, "v2", 21);
    let honest = proofs(&world);
    let hiding = [vec![], honest[..1].to_vec(), honest[1..].to_vec()];
    assert_eq!(proven(&world, &hiding).epoch(), 1);
    let all = proven(&world, &[&hiding[..], &[honest]].concat());
    assert_eq!(all.record.as_ref(), world.ledger.committee());
    assert_eq!((all.epoch(), all.founded), (2, 0));
}

#[test]
fn a_founding_outranks_what_the_replaced_seats_certify() {
    let mut world = world(Level::Six);
    let mut thieves = world.again();
    for (seat, key) in [("v1", 20), ("v2", 21), ("v3", 22)] {
        rotate(&mut thieves, seat, key);
    }
    let claims = claims(&world);
    found(&mut world, vec![sign(&claims, ADMINISTRATOR)]).unwrap();
    rotate(&mut world, "w1", 23);
    let unsigned = FoundingClaims { epoch: 9, ..claims };
    let unsigned = vec![CommitteeProof::Founding(vec![sign(&unsigned, 1)])];
    let proven = proven(&world, &[proofs(&thieves), proofs(&world), unsigned]);
    assert_eq!(proven.record.as_ref(), world.ledger.committee());
    assert_eq!((proven.epoch(), proven.founded), (2, 1));
}

#[test]
fn the_founding_of_an_older_level_can_be_submitted_again() {
    let mut world = world(Level::Five);
    let statements = vec![sign(&claims(&world), ADMINISTRATOR)];
    found(&mut world, statements.clone()).unwrap();
    assert!(found(&mut world, statements.clone()).is_err());
    let mut world = world.raised_to(Level::Six);
    rotate(&mut world, "w1", 20);
    assert_eq!(proven(&world, &[proofs(&world)]).epoch(), 0);
    found(&mut world, statements.clone()).unwrap();
    assert_eq!(proven(&world, &[proofs(&world)]).record.as_ref(), world.ledger.committee());
    assert!(found(&mut world, statements).is_err());
}

#[test]
fn only_administrators_accept_tables_and_only_with_a_founding() {
    let mut world = world(Level::Six);
    let tables = TablesClaims {
        aud: world.genesis.cluster_id(),
        incarnation: 0,
        index: 7,
        digest: Digest::of("tables"),
        confirmed: true,
    };
    let accepted = |world: &World| query::accepted_tables(&world.tables, &world.genesis, 1).unwrap();
    let founding = sign(&claims(&world), ADMINISTRATOR);
    let [by_agent, by_administrator] = [1, ADMINISTRATOR].map(|signer| tables.sign(&secret(signer)));
    assert!(found(&mut world, vec![by_administrator.clone()]).is_err());
    assert!(found(&mut world, vec![founding.clone(), by_agent]).is_err());
    assert_eq!(accepted(&world), None);
    found(&mut world, vec![founding, by_administrator]).unwrap();
    assert_eq!(accepted(&world), Some(tables));

    // Forged tables have the statements, but another committee.
    let mut committee = world.ledger.committee().unwrap().clone();
    committee.seats.reverse();
    world.tables.write(vec![committee.put(1)]);
    assert_eq!(accepted(&world), None);
}
