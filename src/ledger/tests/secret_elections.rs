//! Secret votes with several seats, a limit of choices, undecided ties or a raised threshold.

use aegis_crypto::Signatures;
use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{ChoiceRule, EncryptedBallot};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::seats::{SeatWorld as _, Seats};
use crate::secret::world;

fn election(method: &str, settings: Value) -> Value {
    json!({"method": method, "options": ["a", "b", "c", "d"], "metadata": {"aegis": settings}})
}

/// Lets five voters decide. Checks that a recount from the public records comes to the certified result.
fn decide(world: &mut World, seats: &mut Seats, no: ProposalNo, ballots: [&[&str]; 5]) -> query::ProposalView {
    for (voter, chosen) in (1..).zip(ballots) {
        world.cast_secret(voter, no, chosen).unwrap();
    }
    world.restart();
    let sealed = world.recount_and_certify(no);
    assert_eq!(sealed.outcome(), Outcome::Sealed);
    assert_eq!(world.view(no).winners, Winners::default());
    seats.work(world);
    world.recount_and_certify(no);

    let view = world.view(no);
    let frozen = view.record.frozen.as_ref().unwrap();
    assert_eq!(frozen.tally_version, if frozen.method == Method::Approval { 14 } else { 5 });
    let ordinal = view.record.closed.as_ref().unwrap().ordinal;
    let decryption = query::decryption(&world.tables, ordinal).unwrap().unwrap();
    let committee = world.genesis.committee().unwrap();
    let recounted = sealed.decrypt(&decryption, committee, &Signatures::default());
    let statement = world.statement(ordinal.0).unwrap();
    assert_eq!(recounted.unwrap().check(&statement), Ok(()));
    view
}

fn joined(options: &[OptionId]) -> String {
    options.iter().map(OptionId::as_str).collect()
}

#[test]
fn a_secret_election_fills_its_seats_and_names_a_tie() {
    let (mut world, mut seats) = world(5);
    let close: [&[&str]; 5] = [&["a", "b"], &["a", "c"], &["b", "c"], &["a"], &[]];
    let clear: [&[&str]; 5] = [&["d", "b"], &["d", "c"], &["b", "d"], &["a"], &[]];
    let single: [&[&str]; 5] = [&["a"], &["c"], &["c"], &["a"], &["abstain"]];
    let undecided = json!({"seats": 2, "choose": 2, "tie": "undecided"});
    for (method, settings, ballots, expected) in [
        ("approval", json!({"seats": 2, "choose": 2}), close, (Status::Approved, "ab", "bc")),
        ("approval", undecided.clone(), close, (Status::NoConsensus, "a", "bc")),
        ("approval", undecided, clear, (Status::Approved, "db", "")),
        ("approval", json!({"choose": 4}), clear, (Status::Approved, "d", "")),
        ("plurality", json!({"seats": 3}), single, (Status::Approved, "ac", "")),
        ("plurality", json!({"tie": "undecided"}), single, (Status::NoConsensus, "", "ac")),
    ] {
        let no = world.propose_secret(election(method, settings)).unwrap();
        let view = decide(&mut world, &mut seats, no, ballots);
        let (elected, tied) = (joined(&view.winners.elected), joined(&view.winners.tied));
        assert_eq!((view.record.status, &*elected, &*tied), expected);
    }
}

#[test]
fn two_who_approve_everything_lose_against_six_who_abstain() {
    for (abstainers, expected) in [(6, Status::Rejected), (5, Status::Approved)] {
        let (mut world, mut seats) = world(8);
        let no = world.propose_secret(election("approval", json!({}))).unwrap();
        for voter in 1..=8 {
            let chosen: &[&str] = if voter > abstainers { &["a", "b", "c", "d"] } else { &[] };
            world.cast_secret(voter, no, chosen).unwrap();
        }
        crate::secret::decrypt(&mut world, &mut seats, no);
        assert_eq!(world.status(no), expected, "{abstainers} abstain");
    }
}

#[test]
fn a_secret_vote_can_raise_its_threshold() {
    let (mut world, mut seats) = world(5);
    for (fourth, expected) in [("for", Status::Approved), ("against", Status::Rejected)] {
        let raised = json!({"metadata": {"aegis": {"threshold": "4/5"}}});
        let no = world.propose_secret(raised).unwrap();
        let ballots: [&[&str]; 5] = [&["for"], &["for"], &["for"], &[fourth], &["against"]];
        assert_eq!(decide(&mut world, &mut seats, no, ballots).record.status, expected);
    }
}

#[test]
fn a_ballot_must_prove_the_limit_also_after_a_restore() {
    let (mut world, mut seats) = world(5);
    let settings = json!({"seats": 2, "choose": 2});
    let no = world.propose_secret(election("approval", settings)).unwrap();
    let mut world = world.restored_as(1);
    world.recount_and_certify(no);
    seats.work(&mut world);
    world.tick_at(world.now);
    let record = world.view(no).record;
    assert_eq!(record.round, 2);
    let (frozen, voter) = (record.frozen.unwrap(), id(1));
    let cluster = world.genesis.cluster_id();
    let context = frozen.ballot_context(cluster, no, 2, &voter).unwrap();
    let three = [true, true, true, false];
    for rule in [ChoiceRule::Any, ChoiceRule::AtMost(3)] {
        let ballot = EncryptedBallot::encrypt(&context, rule, &three).unwrap();
        let refusal = world.cast_encrypted(1, no, ballot, 1).unwrap_err();
        let expected = "upgrade the program that made it to version 0.8.0";
        assert!(refusal.to_string().contains(expected), "{refusal}");
    }
    let three = [true, true, true, false, false];
    let mut ballot = EncryptedBallot::encrypt(&context, ChoiceRule::SomeOrNone(3), &three).unwrap();
    let right_length = world.encrypt(1, no, &["a"]).as_bytes().len();
    ballot = EncryptedBallot::from_bytes(ballot.as_bytes()[..right_length].to_vec());
    let refusal = world.cast_encrypted(1, no, ballot, 1).unwrap_err();
    assert!(refusal.to_string().contains("proof"), "{refusal}");
    world.cast_secret(1, no, &["a", "d"]).unwrap();
}

#[test]
fn the_largest_ballots_fit_into_a_signed_statement() {
    let (mut world, mut seats) = world(5);
    for (options, choose) in [(20, 9), (19, 12), (18, 14), (17, 17)] {
        let mut propose = |choose: u32| {
            let mut document = election("approval", json!({"choose": choose}));
            document["options"] = (0..options).map(|n| format!("o{n}")).collect();
            world.propose_secret(document)
        };
        let refusal = propose(choose + 1).unwrap_err().to_string();
        assert!(refusal.contains("limit of choices"), "{refusal}");
        let no = propose(choose).unwrap();
        let mut claims = world.vote(1, no, Choice::For);
        claims.said = BallotAnswer::Encrypted(world.encrypt(1, no, &["o0"]));
        (claims.sub, claims.jti) = ("a".repeat(64), "j".repeat(JTI_BYTES_MAX));
        (claims.seq, claims.exp) = (Some(u64::MAX), Some(i64::MAX));
        assert!(world.sign(1, &claims).jws.len() <= STATEMENT_BYTES_MAX);
        seats.work(&mut world);
    }
}
