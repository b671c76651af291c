//! Voters who change their votes, from level 2 on.

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Jwk, Typ, jws};
use aegis_ledger::query::{BallotVerifier, Inclusion, inclusion};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::driver::check;
use crate::random_acts::*;

fn world() -> World {
    World::with_committee(4).and_agents(3)
}

/// Casts a ballot with or without a `seq`.
fn cast(world: &mut World, no: ProposalNo, choice: Choice, seq: Option<u64>) -> Result<CastReceipt, Refusal> {
    world.cast_altered(1, no, |claims| alter(claims, choice, seq))
}

fn alter(claims: &mut VoteClaims, choice: Choice, seq: Option<u64>) {
    claims.said = choice.as_str().into();
    claims.seq = seq;
    claims.jti = format!("{choice:?}-{seq:?}-{}", claims.iat);
}

#[test]
fn the_last_ballot_counts_and_changing_it_is_no_evidence() {
    let mut world = world();
    let no = world.propose();
    for (choice, seq) in
        [(Choice::For, None), (Choice::Against, None), (Choice::Abstain, Some(5)), (Choice::For, Some(9))]
    {
        cast(&mut world, no, choice, seq).unwrap();
        let heads = world.view(no).tally.heads;
        let own = Choice::ALL.map(|each| u64::from(each == choice));
        assert_eq!(heads, own, "{choice:?} {seq:?}");
        world.restart();
    }
    for (choice, seq) in [(Choice::Against, Some(7)), (Choice::Abstain, None)] {
        let refusal = cast(&mut world, no, choice, seq).unwrap_err();
        assert_eq!(refusal.code(), "already_voted");
        assert!(refusal.to_string().contains("above 9"), "{refusal}");
    }
    assert!(world.evidence(no).is_empty());
    world.cast(2, no, Choice::Against).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    let recounted = world.recount_and_certify(no);
    assert_eq!(recounted.outcome(), Outcome::Approved);
    assert_eq!(recounted.tally().heads, [2, 1, 0]);
    assert_eq!(world.scores(1).0, Ppb::ONE);
}

#[test]
fn two_ballots_with_the_same_seq_contradict_each_other() {
    let mut world = world();
    let no = world.propose();
    cast(&mut world, no, Choice::For, Some(5)).unwrap();
    let refusal = cast(&mut world, no, Choice::Against, Some(5)).unwrap_err();
    assert!(refusal.to_string().contains("evidence"), "{refusal}");
    assert_eq!(world.found(no, 1), [(EvidenceKind::Equivocation, true)]);
}

#[test]
fn if_votes_are_final_a_second_ballot_is_refused_without_evidence() {
    let mut world = world();
    let document = json!({"type": "emergency_action", "action": "quarantine", "target": "a3"});
    let no = world.propose_with(document).unwrap();
    cast(&mut world, no, Choice::For, None).unwrap();
    let refusal = cast(&mut world, no, Choice::Against, Some(5)).unwrap_err();
    assert_eq!(refusal.code(), "already_voted");
    assert_eq!(world.view(no).tally.heads, [1, 0, 0]);
    assert!(world.evidence(no).is_empty());
}

/// Somebody who has stolen an old key of the voter cannot replace ballots of the new key with a high `seq`.
#[test]
fn ballots_of_the_present_key_replace_those_of_former_keys() {
    let mut world = world();
    let no = world.propose();
    cast(&mut world, no, Choice::Against, Some(u64::MAX)).unwrap();
    let mut registration = world.attested(1);
    registration.key = Jwk::from(secret(101).public());
    let claims = world.claims(&registration);
    let sign = |n| Some(jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap());
    let replace =
        Command::ReplaceKey { agent: id(1), key: registration.key, attestation: sign(REGISTRAR), proof: sign(101) };
    world.run(agent(1), replace).unwrap();
    let mut claims = world.vote(1, no, Choice::For);
    alter(&mut claims, Choice::For, Some(3));
    let ballot = world.sign(101, &claims);
    world.cast_ballot(ballot).unwrap();
    assert_eq!(world.view(no).tally.heads, [1, 0, 0]);
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    world.end_round(no);
    assert_eq!(world.recount_and_certify(no).tally().heads, [3, 0, 0]);
}

/// A leader that omits a changed vote is detected, even if voting closes early.
#[test]
fn a_closing_that_counts_an_earlier_ballot_omits_the_later_one() {
    let mut world = world();
    let no = world.propose();
    cast(&mut world, no, Choice::For, None).unwrap();
    let later = |world: &World, seq| {
        let mut claims = world.vote(1, no, Choice::Against);
        alter(&mut claims, Choice::Against, Some(seq));
        world.sign(1, &claims).jws
    };
    let changed = later(&world, 9);
    let judge = |world: &World, jws: &str| {
        let mut verifier = BallotVerifier::new(Default::default());
        let now = LedgerTime(world.now);
        inclusion(&world.tables, &world.genesis, jws, now, &mut verifier).unwrap()
    };
    assert_eq!(judge(&world, &changed), Inclusion::Castable);
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Approved, "voting did not close after the last ballot");
    assert_eq!(judge(&world, &changed), Inclusion::Omitted(Ordinal(1)));
    let counted = world.sign(1, &world.vote(1, no, Choice::For)).jws;
    assert_eq!(judge(&world, &counted), Inclusion::Counted);
}

/// The tables that a refused request may change, since they record the request itself.
const RECORD_OF_REQUESTS: [Table; 6] =
    [Table::Core, Table::Audit, Table::Tree, Table::Requests, Table::RequestExpiry, Table::OrderSeqs];

#[test]
fn a_refused_request_changes_only_the_record_of_requests() {
    check(
        || (seats(), levels(), prop_oneof![acts(1..80), conflicting_votes()]),
        |(seats, level, acts)| {
            let mut world = World::empty(genesis_with(seats));
            let level = level.max(Level::Two);
            for (now, entry) in play(Beginning { seats, level }, &acts).log.unwrap() {
                // Carry out everything that is due first, so it is not attributed to the request.
                world.tick_at(now);
                while world.ledger.next_due().is_some_and(|due| due.0 < now) {
                    world.tick_at(now);
                }
                world.tick_at(now);
                let before = world.tables.clone();
                let command = entry.command.clone();
                let outcome = world.apply(entry).outcome;
                let is_refused = match &outcome {
                    Ok(Receipt::Cast(receipts)) => receipts.iter().all(Result::is_err),
                    outcome => outcome.is_err(),
                };
                if !is_refused || contradicts(&command, &outcome) {
                    continue;
                }
                let mut changed = world.tables.changed_since(&before);
                changed.retain(|table| !RECORD_OF_REQUESTS.contains(table));
                prop_assert_eq!(changed, vec![], "{:?}", outcome);
            }
            Ok(())
        },
    );
}

/// Returns true for the only exception: two different ballots with the same explicit `seq`.
fn contradicts(command: &Command, outcome: &Result<Receipt, Refusal>) -> bool {
    let (Command::Cast(ballots), Ok(Receipt::Cast(receipts))) = (command, outcome) else {
        return false;
    };
    ballots.iter().zip(receipts).any(|(ballot, receipt)| {
        let seq = CheckedBallot::parse(&ballot.jws).map(|ballot| ballot.seq);
        let contradicts = match receipt {
            Err(Refusal::AlreadyVoted { conflicting, .. }) => *conflicting,
            Err(Refusal::Replayed { .. }) => true,
            _ => false,
        };
        contradicts && matches!(seq, Ok(Some(_)))
    })
}
