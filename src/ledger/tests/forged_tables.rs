//! A lying leader sends a seat a snapshot with forged tables. The seat must not use its secrets for them.

use aegis_crypto::secret::{EncryptedBallot, KeySecret};
use aegis_crypto::{Committee, Jwk, SeatNo};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::{SeatWorld as _, Seats, seat_key};
use crate::secret::{vote, world, world_with};

pub fn forge<R: Record>(world: &mut World, row_key: Vec<u8>, alter: impl FnOnce(&mut R)) {
    let mut record = R::read_row(&world.tables, &row_key).unwrap().unwrap();
    alter(&mut record);
    world.tables.write(vec![record.put_row(row_key)]);
}

/// Returns what seat 0 finds wrong with the tables.
#[track_caller]
fn fault(world: &World) -> String {
    let tasks = query::seat_tasks(&world.tables, &world.genesis, &seat_key(0).public(), &[]);
    tasks.unwrap_err().reason
}

/// Returns a vote whose ballots the seats are about to decrypt.
fn sealed() -> (World, ProposalNo) {
    let (mut world, _) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    world.recount_and_certify(no);
    (world, no)
}

/// Lets all seats take the next step for a new key.
fn step(world: &mut World, seats: &mut Seats) {
    for seat in 0..4 {
        let command = seats.command(seat, &world.seat_task(seat).unwrap());
        world.run(Principal::System, command).unwrap();
    }
}

/// The voting digest does not cover the quorum, so a validator works it out from the signed terms.
#[test]
fn a_validator_refuses_a_lower_quorum_and_another_document() {
    let mut world = World::with_committee(4).and_agents(30);
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    let refused = |world: &World| {
        let recount = query::recount(&world.tables, &world.genesis, no);
        recount.unwrap().unwrap().unwrap_err().to_string()
    };
    let mut other = world.again();
    forge(&mut world, key::proposal(no), |it: &mut ProposalRecord| {
        it.frozen.as_mut().unwrap().quorum_required = 1;
    });
    assert!(refused(&world).contains("1 as their quorum_required"));

    let mut text = query::document(&other.tables, no).unwrap().unwrap();
    text.push(b' ');
    other.tables.write(vec![Change { table: Table::Documents, key: key::proposal(no), value: Some(text) }]);
    assert!(refused(&other).contains("proposal_digest"));
}

#[test]
fn a_seat_decrypts_the_sum_of_the_certified_ballots_whatever_the_tables_say() {
    let (mut world, no) = sealed();
    let honest = world.seat_task(0).unwrap();
    let ballot = world.encrypt(1, no, &["for"]);
    forge(&mut world, key::proposal(no), |sum: &mut EncryptedSum| {
        sum.0 = EncryptedBallot::ciphertexts(ballot.as_bytes(), 3).unwrap();
    });
    assert_eq!(world.seat_task(0), Some(honest));

    let (table, value) = (Table::Ballots, None);
    let key = key::vote(VoteId { proposal: no, number: 5 });
    world.tables.write(vec![Change { table, key, value }]);
    assert!(fault(&world).contains("no valid ballots"));
}

/// Returns the sum of the ballots that are stored now, as a validator counts it.
fn counted_sum(world: &World, no: ProposalNo) -> SealedSum {
    let (tables, genesis) = (&world.tables, &world.genesis);
    let mut recount = query::begin_recount(tables, genesis, no).unwrap().unwrap().unwrap();
    let counted = query::continue_recount(tables, genesis, &mut recount, &mut Default::default());
    counted.unwrap().unwrap();
    recount.sealed_sum().unwrap()
}

#[test]
fn a_seat_takes_its_own_sum_only_if_that_has_the_certified_root() {
    let (mut world, no) = sealed();
    let (honest, whole) = (world.seat_tasks(0), counted_sum(&world, no));
    let (table, value) = (Table::Ballots, None);
    let key = key::vote(VoteId { proposal: no, number: 5 });
    world.tables.write(vec![Change { table, key, value }]);
    let partial = counted_sum(&world, no);
    let tasks = |sums: &[_]| query::seat_tasks(&world.tables, &world.genesis, &seat_key(0).public(), sums);
    assert_eq!(tasks(&[partial.clone(), whole]).unwrap(), honest);
    assert!(tasks(&[partial]).unwrap_err().reason.contains("no valid ballots"));
}

#[test]
fn a_seat_never_decrypts_fewer_than_five_voters() {
    let (mut world, _) = world_with(4, 5, standard(|policy| policy.vote_change = true));
    let no = world.propose_secret(json!({})).unwrap();
    forge(&mut world, key::proposal(no), |it: &mut ProposalRecord| {
        it.frozen.as_mut().unwrap().quorum_required = 1;
    });
    world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    for voter in 1..=4 {
        world.cast_secret(voter, no, &["for"]).unwrap();
    }
    // Replaced ballots are no further voters.
    let again = world.encrypt(1, no, &["against"]);
    world.cast_encrypted(1, no, again, 2).unwrap();
    world.end_round(no);
    let sealed = world.view(no).record.closed.unwrap();
    assert_eq!(sealed.outcome, Outcome::Sealed);
    world.certify(sealed.ordinal.0);
    assert!(fault(&world).contains("no valid quorum"));
}

#[test]
fn a_seat_decrypts_nothing_without_the_certificate_for_its_key() {
    let (mut world, mut seats) = world(5);
    let [open, other] = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    world.cast_secret(1, open, &["for"]).unwrap();
    vote(&mut world, other);
    world.recount_and_certify(other);
    let closed = world.view(other).record.closed;
    seats.work(&mut world);
    forge(&mut world, key::proposal(open), |record: &mut ProposalRecord| record.closed = closed);
    forge(&mut world, key::number(1), |it: &mut PartialDecryptionsRecord| it.partial_decryptions.clear());
    assert!(fault(&world).contains("no valid sealed round"));

    let (mut world, _) = sealed();
    let liars = (10..14).map(|seat| seat_key(seat).public()).collect();
    let statement = world.statement(1).unwrap().to_canonical();
    let envelope = certificate(&Committee::new(0, liars).unwrap(), 0, 0, 1, &statement);
    world.tables.write(vec![Change {
        table: Table::Certificates,
        key: key::number(1),
        value: Some(envelope.into_bytes()),
    }]);
    assert!(fault(&world).contains("no valid certificate"));
}

#[test]
fn a_seat_deals_only_to_keys_that_the_other_seats_have_announced() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    step(&mut world, &mut Seats::default());
    let mut lowered = world.again();
    forge(&mut lowered, key::number(1), |it: &mut JointKeyRecord| it.threshold = 1);
    assert!(fault(&lowered).contains("no valid announcements"));
    forge(&mut world, key::number(1), |it: &mut JointKeyRecord| {
        let own = KeySecret::generate().unwrap().announce(&it.id.context(), 3);
        it.announcements.get_mut(&SeatNo(1)).unwrap().0 = own;
    });
    assert!(fault(&world).contains("no valid announcements"));
}

#[test]
fn a_seat_confirms_only_the_sum_of_enough_deals() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats::default();
    step(&mut world, &mut seats);
    step(&mut world, &mut seats);
    let honest = world.seat_task(0).unwrap();
    let (other, _) = crate::secret::world(5);
    let other = query::joint_keys(&other.tables).unwrap().remove(0).record;
    forge(&mut world, key::number(1), |it: &mut JointKeyRecord| it.record = other);
    assert_eq!(world.seat_task(0), Some(honest));
    forge(&mut world, key::number(1), |it: &mut JointKeyRecord| {
        it.deals.retain(|dealer, _| *dealer == SeatNo(3));
    });
    assert!(fault(&world).contains("no valid deals"));
}

#[test]
fn a_seat_deals_its_share_only_to_a_certified_committee() {
    let (mut world, mut seats) = world(5);
    world.propose_secret(json!({})).unwrap();
    let change = world.decide_on_seat_key("v3", 4);
    world.recount_and_certify(change);
    world.wait_s(60);
    // The leader names its own keys as the seats 1 and 2, which lets it announce for them.
    forge(&mut world, key::number(1), |it: &mut CommitteeRecord| {
        it.seats[1].public_key = Jwk::from(seat_key(11).public());
        it.seats[2].public_key = Jwk::from(seat_key(12).public());
    });
    world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    for seat in [0, 11, 12, 4] {
        let command = seats.command(seat, &world.seat_task(seat).unwrap());
        world.run(Principal::System, command).unwrap();
    }
    assert!(fault(&world).contains("no valid change of the committee"));
}
