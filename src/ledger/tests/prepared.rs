//! Ballots that are read and verified before their entry is applied.

use std::sync::Arc;

use aegis_crypto::Signatures;
use aegis_ledger::query::KnownKeys;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::SeatWorld as _;
use crate::secret::world_with;

/// Verifies a ballot as the node does that receives it.
fn received(world: &World, voter: u32, ballot: &Ballot) -> SignedBallot {
    let signed = SignedBallot::parse(&ballot.jws).unwrap();
    signed.verify_for_others(&secret(voter).public()).unwrap();
    let frozen = world.view(signed.ballot().proposal).record.frozen.unwrap();
    let cluster = world.genesis.cluster_id();
    frozen.verify_ahead(cluster, &signed, None, &Signatures::default()).unwrap();
    signed
}

fn prepare(world: &World, ballots: &[Ballot], hints: &[BallotHint]) -> Vec<PreparedBallot> {
    let hinted: Vec<_> = ballots.iter().zip(hints.iter().map(Some)).collect();
    world.ledger.prepare_ballots(&hinted)
}

/// Casts ballots on a copy of the cluster, and checks that nothing differs from casting them unprepared.
#[track_caller]
fn cast(world: &World, ballots: &[Ballot], prepared: &[PreparedBallot]) -> Vec<&'static str> {
    let entry = Entry { principal: Principal::Voters, request: None, command: Command::Cast(ballots.to_vec()) };
    let (index, now) = (LogIndex(world.index + 1), LedgerTime(world.now));
    let [with, without] = [prepared, &[]].map(|prepared| {
        let mut ledger = world.again().ledger;
        let applied = ledger.apply_prepared(&world.tables, index, now, entry.clone(), prepared);
        let applied = applied.unwrap();
        (applied.answer, applied.changes, ledger)
    });
    assert_eq!(with, without);
    let Ok(Receipt::Cast(receipts)) = with.0.outcome else {
        panic!("{:?}", with.0);
    };
    let code = |receipt: &Result<_, Refusal>| receipt.as_ref().map_or_else(Refusal::code, |_| "ok");
    receipts.iter().map(code).collect()
}

fn with_signature_of(ballot: &Ballot, other: &Ballot) -> Ballot {
    let (signed, _) = ballot.jws.rsplit_once('.').unwrap();
    let (_, signature) = other.jws.rsplit_once('.').unwrap();
    Ballot { jws: format!("{signed}.{signature}"), justification: None }
}

fn open_vote() -> (World, ProposalNo, Vec<Ballot>, Vec<BallotHint>) {
    let mut world = World::with_committee(4).and_agents(30);
    let no = world.propose();
    let sign = |voter| {
        let ballot = world.sign(voter, &world.vote(voter, no, Choice::For));
        let hint = received(&world, voter, &ballot).hint().unwrap();
        (ballot, hint)
    };
    let (ballots, hints) = (1..=4).map(sign).unzip();
    (world, no, ballots, hints)
}

#[test]
fn right_hints_verify_the_batch_and_wrong_ones_change_no_result() {
    let (world, _, ballots, mut hints) = open_vote();
    let kept_hints =
        |prepared: &[PreparedBallot]| -> Vec<_> { prepared.iter().flatten().filter_map(|it| it.hint()).collect() };
    let prepared = prepare(&world, &ballots, &hints);
    assert_eq!(kept_hints(&prepared), hints);
    assert_eq!(cast(&world, &ballots, &prepared), ["ok"; 4]);

    hints.swap(1, 2);
    let prepared = prepare(&world, &ballots, &hints);
    assert_eq!(kept_hints(&prepared), []);
    assert_eq!(cast(&world, &ballots, &prepared), ["ok"; 4]);
}

#[test]
fn a_forged_ballot_is_refused_in_every_place_of_a_batch() {
    let (world, _, valid, valid_hints) = open_vote();
    for place in 0..4 {
        let (mut ballots, mut hints, other) = (valid.clone(), valid_hints.clone(), (place + 1) % 4);
        ballots[place] = with_signature_of(&valid[place], &valid[other]);
        hints[place] = valid_hints[other].clone();
        let mut expected = ["ok"; 4];
        expected[place] = "bad_signature";
        assert_eq!(cast(&world, &ballots, &prepare(&world, &ballots, &hints)), expected);
        // The prepared ballots belong to another entry.
        assert_eq!(cast(&world, &ballots, &prepare(&world, &valid, &valid_hints)), expected);
    }
}

#[test]
fn a_repeated_ballot_is_not_verified_again() {
    let (mut world, _, ballots, hints) = open_vote();
    world.cast_ballot(ballots[1].clone()).unwrap();
    let prepared = prepare(&world, &ballots, &hints);
    let are_verified = prepared.iter().flatten().map(|it| it.hint().is_some());
    assert!(are_verified.eq([true, false, true, true]));
    assert_eq!(cast(&world, &ballots, &prepared), ["ok"; 4]);
}

#[test]
fn a_verified_ballot_passes_with_no_other_key() {
    let (world, _, ballots, _) = open_vote();
    let signed = received(&world, 1, &ballots[0]);
    let verifies = |voter| signed.verify(&secret(voter).public(), &Signatures::default());
    assert!(verifies(1).is_ok() && verifies(2).is_err());
}

#[test]
fn encrypted_ballots_of_one_entry_give_the_same_sum_as_single_ones() {
    let (mut world, _) = world_with(4, 6, standard(|policy| policy.vote_change = true));
    let no = world.propose_secret(json!({})).unwrap();
    let sign = |(voter, encrypted_by, seq): (u32, u32, u64)| {
        let mut claims = world.vote(voter, no, Choice::For);
        claims.said = BallotAnswer::Encrypted(world.encrypt(encrypted_by, no, &["for"]));
        (claims.seq, claims.jti) = (Some(seq), seq.to_string());
        world.sign(voter, &claims)
    };
    let ballots = [(1, 1, 1), (2, 2, 1), (1, 1, 2), (3, 2, 1)].map(sign);
    let hint = |voter, place: usize| received(&world, voter, &ballots[place]).hint().unwrap();
    let mut hints = vec![hint(1, 0), hint(2, 1), hint(1, 2)];
    let copied = SignedBallot::parse(&ballots[3].jws).unwrap();
    copied.verify_for_others(&secret(3).public()).unwrap();
    let proof = hints[1].proof.clone();
    hints.push(BallotHint { proof, ..copied.hint().unwrap() });
    let codes = cast(&world, &ballots, &prepare(&world, &ballots, &hints));
    assert_eq!(codes, ["ok", "ok", "ok", "invalid_field"]);

    let mut together = world.again();
    together.run(Principal::Voters, Command::Cast(ballots.to_vec())).unwrap();
    for ballot in &ballots[..3] {
        world.cast_ballot(ballot.clone()).unwrap();
    }
    let sum = |world: &World| EncryptedSum::read(&world.tables, no).unwrap();
    assert_eq!(sum(&together), sum(&world));
}

#[test]
fn a_recount_reads_the_ballots_that_were_not_passed_on() {
    let (mut world, no, ballots, _) = open_vote();
    let passed_on: Vec<_> = (1..)
        .zip(&ballots)
        .map(|(voter, ballot)| {
            let signed = Arc::new(received(&world, voter, ballot));
            (world.cast_ballot(ballot.clone()).unwrap().vote, signed)
        })
        .collect();
    let (tables, genesis) = (&world.tables, &world.genesis);
    let expected = query::recount(tables, genesis, no).unwrap().unwrap().unwrap();
    for places in [&[0, 1, 2, 3][..], &[0, 0, 2, 3], &[3, 0]] {
        let mut recount = query::begin_recount(tables, genesis, no).unwrap().unwrap().unwrap();
        let keys = &mut KnownKeys::default();
        for (vote, signed) in places.iter().map(|place| &passed_on[*place]) {
            let counted = query::recount_next(tables, genesis, &mut recount, keys, *vote, signed);
            counted.unwrap().unwrap();
        }
        assert_eq!(recount.finish(&[]), expected);
    }
}

#[test]
fn events_are_read_from_any_number_although_votes_share_a_row() {
    let (mut world, _, ballots, _) = open_vote();
    for entry in [&ballots[..3], &ballots[3..]] {
        world.run(Principal::Voters, Command::Cast(entry.to_vec())).unwrap();
    }
    world.propose();
    let count = query::core(&world.tables).unwrap().events;
    for (from, limit) in (0..=count).flat_map(|from| [1, 2, 9].map(|limit| (from, limit))) {
        let query::EventsPage::Page { events, next } = query::events(&world.tables, from, limit).unwrap() else {
            panic!("the events from {from} on are gone");
        };
        let expected = world.events.iter().skip(from.try_into().unwrap()).take(limit);
        assert!(events.iter().map(|event| &event.kind).eq(expected), "{from}, {limit}");
        for (number, event) in (from..next).zip(&events) {
            assert_eq!(query::event_number(&world.tables, event.position).unwrap(), Ok(number));
        }
    }
}
