//! Secret votes, from the joint key to the decrypted result.

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{EncryptedBallot, JointKey};
use aegis_crypto::{Digest, Signatures};
use aegis_ledger::query::Inclusion;
use aegis_ledger::*;
use aegis_testkit::*;
use curve25519_dalek::constants::RISTRETTO_BASEPOINT_COMPRESSED;
use proptest::prelude::*;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha512};

use crate::contested::contest;
use crate::restores::restored;
use crate::seats::{SeatWorld as _, Seats};

/// Creates a cluster with two joint keys.
pub fn world_with(seats: u32, voters: u32, policy: Policy) -> (World, Seats) {
    let mut world = World::with_secret_votes(seats, voters, policy);
    let mut seats = Seats::default();
    seats.work(&mut world);
    (world, seats)
}

pub fn world(voters: u32) -> (World, Seats) {
    world_with(4, voters, standard(|_| ()))
}

/// A policy under which voters can change their minds until the deadline.
fn changing() -> Policy {
    standard(|policy| (policy.vote_change, policy.early_close) = (true, EarlyClose::Never))
}

fn last_closing(world: &World, no: ProposalNo) -> (Ordinal, Outcome) {
    let closed = world.view(no).record.closed.unwrap();
    (closed.ordinal, closed.outcome)
}

fn joint_key(world: &World, no: ProposalNo) -> JointKey {
    world.view(no).record.frozen.unwrap().joint_key.unwrap()
}

fn decrypts(world: &World) -> bool {
    let task = world.seat_task(0).map(|task| task.action);
    matches!(task, Some(SeatAction::Decrypt { .. }))
}

/// Lets five voters vote, so the round closes: three for, one against, one abstention.
pub fn vote(world: &mut World, no: ProposalNo) {
    for (voter, side) in (1..).zip(["for", "for", "against", "for", "abstain"]) {
        world.cast_secret(voter, no, &[side]).unwrap();
        world.restart();
    }
}

/// Certifies the sealed round, lets the seats decrypt it, and certifies the result.
pub fn decrypt(world: &mut World, seats: &mut Seats, no: ProposalNo) {
    assert_eq!(last_closing(world, no).1, Outcome::Sealed);
    world.recount_and_certify(no);
    seats.work(world);
    assert_ne!(last_closing(world, no).1, Outcome::Sealed);
    world.recount_and_certify(no);
    world.restart();
}

#[test]
fn a_secret_vote_closes_twice_and_shows_only_the_count() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    let view = world.view(no);
    assert_eq!(view.record.status, Status::Voting);
    assert_eq!((view.tally.heads, view.tally.heads_cast()), ([0; 3], 5));
    let (sealed, _) = last_closing(&world, no);
    assert!(!decrypts(&world), "the committee has not certified the ballots yet");
    let late = world.cast_secret(1, no, &["against"]).unwrap_err();
    assert_eq!(late.code(), "voting_closed");

    world.recount_and_certify(no);
    assert!(decrypts(&world));
    let proposal = no;
    let cancel = Ordered::Step { proposal, step: Step::Cancel };
    let refusal = world.administer(cancel).unwrap_err();
    assert_eq!(refusal.code(), "illegal_transition");
    seats.work(&mut world);
    world.restart();
    assert_eq!(world.status(no), Status::Approved);
    assert_eq!(world.view(no).tally.heads, [3, 1, 1]);
    let (last, _) = last_closing(&world, no);
    assert_eq!(world.statement(last.0).unwrap().supersedes, Some(sealed));
    assert!(!query::is_certified(&world.tables, no).unwrap());
    world.recount_and_certify(no);
    assert!(query::is_certified(&world.tables, no).unwrap());
    let consensus = world
        .events
        .iter()
        .filter(|event| matches!(event, EventKind::ConsensusReached { proposal, .. } if *proposal == no));
    assert_eq!(consensus.count(), 1);
    let ballots = query::ballots(&world.tables, no, None, 10).unwrap().items;
    assert!(ballots.iter().all(|(_, ballot)| ballot.marks == Marks::Encrypted));
    world.restart();
}

#[test]
fn without_a_quorum_nothing_is_decrypted() {
    let (mut world, mut seats) = world_with(4, 6, changing());
    let no = world.propose_secret(json!({})).unwrap();
    let key = Some(joint_key(&world, no));
    for voter in 1..=4 {
        world.cast_secret(voter, no, &["for"]).unwrap();
    }
    world.end_round(no);
    assert_eq!(world.status(no), Status::NoQuorum);
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::NoQuorum);
    seats.work(&mut world);
    assert_eq!(world.tables.rows(Table::PartialDecryptions), 0);
    let keys = query::joint_keys(&world.tables).unwrap();
    assert!(keys.iter().all(|it| it.key() != key), "the seats keep their secrets");
    let verdict = world.verdict(no).unwrap();
    assert_eq!((verdict.outcome, verdict.supporters, verdict.opponents), (Outcome::NoQuorum, None, None));
    world.restart();
}

#[test]
fn a_contested_round_is_repeated_with_another_key() {
    let (mut world, mut seats) = world_with(4, 6, changing());
    let no = world.propose_secret(json!({})).unwrap();
    let (first, old) = (joint_key(&world, no), world.encrypt(6, no, &["for"]));
    vote(&mut world, no);
    world.end_round(no);
    let (sealed, _) = last_closing(&world, no);
    contest(&mut world, sealed.0);
    world.restart();
    assert!(!decrypts(&world));
    let record = world.view(no).record;
    assert_eq!((record.status, record.round), (Status::Voting, 2));
    assert_ne!(joint_key(&world, no), first);
    assert_eq!(world.cast_encrypted(6, no, old, 1).unwrap_err().code(), "invalid_field");
    vote(&mut world, no);
    world.end_round(no);
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.view(no).tally.heads, [3, 1, 1]);
}

#[test]
fn a_repeated_round_waits_for_a_joint_key() {
    let (mut world, mut seats) = world_with(4, 6, changing());
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    let missing = world.propose_secret(json!({})).unwrap_err().to_string();
    assert!(missing.contains("waits for the seats v0, v1, v2, v3"), "{missing}");
    for no in all {
        vote(&mut world, no);
    }
    world.end_round(all[1]);
    for no in all {
        let (sealed, _) = last_closing(&world, no);
        contest(&mut world, sealed.0);
        assert_eq!(world.view(no).record.round, 1);
        world.restart();
    }
    // An administrator can cancel a vote that waits.
    let (proposal, step) = (all[0], Step::Cancel);
    world.administer(Ordered::Step { proposal, step }).unwrap();
    assert_eq!(world.status(proposal), Status::Cancelled);
    seats.work(&mut world);
    world.tick_at(world.now);
    world.restart();
    assert_eq!(world.view(all[0]).record.round, 1);
    assert_eq!(world.view(all[1]).record.round, 2);
    vote(&mut world, all[1]);
    world.end_round(all[1]);
    decrypt(&mut world, &mut seats, all[1]);
}

/// Before the restore is recorded, a seat could mistake a new joint key for one that it has made after the snapshot.
#[test]
fn no_joint_key_is_used_before_a_restore_is_recorded() {
    let (mut world, mut seats) = world(5);
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    vote(&mut world, all[0]);
    world.recount_and_certify(all[0]);
    let mut world = restored(&world);
    world.tick_at(world.now + KEY_STEP_MS);
    world.restart();
    assert!((0..4).all(|seat| world.seat_task(seat).is_none()));
    assert_eq!(world.status(all[1]), Status::Cancelled);
    let (incarnation, head) = (7, Digest::ZERO);
    let command = Command::Restored { incarnation, head };
    world.run(Principal::System, command).unwrap();
    world.recount_and_certify(all[1]);
    for _ in 0..2 {
        seats.work(&mut world);
        world.tick_at(world.now);
    }
    for no in all {
        assert_eq!(world.view(no).record.round, 2);
        vote(&mut world, no);
        decrypt(&mut world, &mut seats, no);
    }
}

/// After a restore, the seats may have deleted their secrets, or may have decrypted other ballots with them.
#[test]
fn a_restore_repeats_secret_votes_with_new_keys() {
    let (mut world, mut seats) = world(5);
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    seats.work(&mut world);
    let [sealed, open] = all;
    vote(&mut world, sealed);
    world.cast_secret(1, open, &["for"]).unwrap();
    world.recount_and_certify(sealed);
    let old = all.map(|no| joint_key(&world, no));
    let mut world = world.restored_as(7);
    world.restart();
    assert!(!decrypts(&world));
    world.recount_and_certify(open);
    seats.work(&mut world);
    for _ in all {
        world.tick_at(world.now);
        seats.work(&mut world);
    }
    for (no, old) in all.into_iter().zip(old) {
        assert_ne!(joint_key(&world, no), old);
        vote(&mut world, no);
        decrypt(&mut world, &mut seats, no);
        assert_eq!(world.status(no), Status::Approved);
    }
}

#[test]
fn a_secret_vote_is_repeated_after_an_appeal() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    let first = joint_key(&world, no);
    vote(&mut world, no);
    decrypt(&mut world, &mut seats, no);
    // Two other votes take the keys that are ready.
    let others = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    let appeal = acts::Appeal { proposal: no, grounds: "Two people could not vote".to_owned() };
    world.act(agent(3), Act::Appeal(appeal)).unwrap();
    let decide =
        |revote| Act::DecideAppeal(acts::DecideAppeal { proposal: no, revote, reason: "That is true".to_owned() });
    let receipt = world.act(Principal::Administrator, decide(true)).unwrap();
    let status = Status::Voting;
    let proposal = no;
    assert_eq!(receipt, Receipt::Stepped { proposal, status });
    world.refuse(Principal::Administrator, decide(false), "illegal_transition");
    world.restart();
    // While the vote waits for a key, it can be cancelled, and validators still find its decrypted result.
    let mut cancelled = world.again();
    let step = Step::Cancel;
    cancelled.administer(Ordered::Step { proposal, step }).unwrap();
    assert_eq!(cancelled.recount_and_certify(no).tally().heads, [3, 1, 1]);
    seats.work(&mut world);
    assert_eq!((world.status(no), world.view(no).record.round), (Status::Voting, 2));
    assert_ne!(joint_key(&world, no), first);
    for voter in 1..=5 {
        world.cast_secret(voter, no, &["against"]).unwrap();
    }
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.status(no), Status::Rejected);
    assert!(others.iter().all(|no| world.status(*no) == Status::Voting));
}

/// The secrets of two of four seats are lost.
#[test]
fn ballots_that_nobody_can_decrypt_are_cast_again() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    world.recount_and_certify(no);
    for seat in [0, 1] {
        let task = world.seat_task(seat).unwrap();
        let command = seats.command(seat, &task);
        world.run(Principal::System, command).unwrap();
    }
    let resume = Act::Resume(acts::Resume { proposal: no });
    world.refuse(Principal::Administrator, resume.clone(), "too_early");
    world.wait_s(DECRYPTION_S_MAX);
    world.act(Principal::Administrator, resume).unwrap();
    world.restart();
    assert_eq!(world.view(no).record.round, 2);
    vote(&mut world, no);
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.status(no), Status::Approved);
}

#[test]
fn a_new_committee_makes_new_keys_and_the_old_one_decrypts() {
    let (mut world, mut seats) = world(5);
    let change = world.propose_change(json!({"remove": {"name": "v0"}})).unwrap();
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    world.recount_and_certify(no);
    world.approve(change, 1..=5);
    world.recount_and_certify(change);
    world.tick_at(world.now);
    world.restart();
    let keys = query::joint_keys(&world.tables).unwrap();
    let stages: Vec<_> = keys.iter().map(|key| key.stage).collect();
    assert_eq!(stages, [KeyStage::Used(no)], "three seats cannot make joint keys");
    for seat in 0..4 {
        let Some(task) = world.seat_task(seat) else {
            continue;
        };
        let command = seats.command(seat, &task);
        world.run(Principal::System, command).unwrap();
    }
    assert_eq!(world.status(no), Status::Approved);
    world.recount_and_certify(no);
}

#[test]
fn a_secret_vote_takes_only_valid_encrypted_ballots() {
    let (mut world, _) = world_with(4, 6, changing());
    let no = world.propose_secret(json!({})).unwrap();
    let other = world.propose_secret(json!({})).unwrap();
    let plain = world.cast(1, no, Choice::For).unwrap_err();
    assert_eq!(plain.to_string(), "This vote is secret. Update aegis to take part.");
    assert_eq!(plain.problem_code().status(), 409);

    let own = world.encrypt(1, no, &["for"]);
    let copied = world.cast_encrypted(2, no, own.clone(), 1);
    let elsewhere = world.cast_encrypted(1, other, own.clone(), 1);
    let mut bytes = own.as_bytes().to_vec();
    let (first, second) = bytes.split_at_mut(64);
    first[..32].swap_with_slice(&mut second[..32]);
    let altered = world.cast_encrypted(1, no, EncryptedBallot::from_bytes(bytes), 1);
    // The ciphertexts of two ballots, with the proof of one of them.
    let mut bytes = own.as_bytes().to_vec();
    bytes[64..128].copy_from_slice(&world.encrypt(1, no, &["against"]).as_bytes()[64..128]);
    let double = world.cast_encrypted(1, no, EncryptedBallot::from_bytes(bytes), 1);
    let short = EncryptedBallot::from_bytes(own.as_bytes()[..32].to_vec());
    let short = world.cast_encrypted(1, no, short, 1);
    for refused in [copied, elsewhere, altered, double, short] {
        assert_eq!(refused.unwrap_err().code(), "invalid_field");
    }
    let unsure = world.cast_altered(1, no, |claims| {
        claims.said = BallotAnswer::Encrypted(own.clone());
        claims.confidence = "0.9".to_owned();
    });
    assert!(unsure.unwrap_err().to_string().contains("must be 1"));
    assert_eq!(world.view(no).tally.heads_cast(), 0);
    let receipt = world.cast_encrypted(1, no, own.clone(), 1).unwrap();
    assert!(!receipt.repeated);
    assert!(world.cast_encrypted(1, no, own, 1).unwrap().repeated);

    let open = world.propose();
    let secret = world.encrypt(2, no, &["for"]);
    let refused = world.cast_encrypted(2, open, secret, 1).unwrap_err();
    assert_eq!(refused.code(), "invalid_choice");
    world.restart();
}

/// Makes a ballot of the first voter for the first of three options, in which all random numbers are 0.
fn readable_ballot(world: &World, no: ProposalNo) -> EncryptedBallot {
    let (frozen, voter) = (world.view(no).record.frozen.unwrap(), id(1));
    let context = frozen.ballot_context(world.genesis.cluster_id(), no, 1, &voter);
    let zero = [0; 32];
    let mut ciphertexts = [zero; 6];
    ciphertexts[1] = RISTRETTO_BASEPOINT_COMPRESSED.to_bytes();
    let list = |bytes: &[u8]| [&(bytes.len() as u64).to_be_bytes(), bytes].concat();
    let record = [
        list(b"aegis/secret-ballot/proof/1"),
        context.unwrap().digest().as_bytes().to_vec(),
        vec![1],
        list(ciphertexts.as_flattened()),
        list([zero; 14].as_flattened()),
    ];
    let hash = Sha512::digest(record.concat()).into();
    let c = curve25519_dalek::Scalar::from_bytes_mod_order_wide(&hash).to_bytes();
    let proof = [c, zero, zero, zero, c, zero, zero, c, zero, zero, zero];
    EncryptedBallot::from_bytes([ciphertexts.as_flattened(), proof.as_flattened()].concat())
}

#[test]
fn a_ballot_that_everybody_can_read_is_refused_from_level_6_on() {
    let mut world = World::with_committee_at(Level::Five, 4).and_agents(5);
    let allow = acts::AllowSecretVotes {};
    world.act(Principal::Administrator, allow.into()).unwrap();
    let mut seats = Seats::default();
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    let readable = readable_ballot(&world, no);
    world.cast_encrypted(1, no, readable.clone(), 1).unwrap();

    let mut world = world.raised_to(Level::Six);
    let mut claims = world.vote(1, no, Choice::For);
    (claims.said, claims.seq) = (BallotAnswer::Encrypted(readable), Some(2));
    let ballot = world.sign(1, &claims);
    let refusal = world.cast_ballot(ballot.clone()).unwrap_err().to_string();
    assert!(refusal.contains("everybody can read"), "{refusal}");
    let mut verifier = query::BallotVerifier::new(Signatures::default());
    let (tables, genesis, now) = (&world.tables, &world.genesis, LedgerTime(world.now));
    let found = query::inclusion(tables, genesis, &ballot.jws, now, &mut verifier);
    assert_eq!(found.unwrap(), Inclusion::NeverCounts);

    // The ballot that was accepted before still counts.
    for voter in 2..=5 {
        world.cast_secret(voter, no, &["against"]).unwrap();
    }
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.view(no).tally.heads, [1, 4, 0]);
}

#[test]
fn a_new_option_has_no_colon_from_level_6_on() {
    let document = |open| json!({"method": "plurality", "options": ["a:b", "c"], "open": open});
    let mut world = World::with_committee_at(Level::Five, 4).and_agents(1);
    let proposal = world.propose_with(document(false)).unwrap();
    let mut world = world.raised_to(Level::Six);
    let refusal = world.propose_with(document(true)).unwrap_err().to_string();
    assert!(refusal.contains("a:b contains a colon"), "{refusal}");
    let step = Step::Open;
    world.administer(Ordered::Step { proposal, step }).unwrap();
}

#[test]
fn a_ballot_can_be_replaced_ten_times() {
    let (mut world, mut seats) = world_with(4, 5, changing());
    let no = world.propose_secret(json!({})).unwrap();
    for voter in 1..=5 {
        world.cast_secret(voter, no, &["against"]).unwrap();
    }
    for seq in 2..=11 {
        let side = ["for", "abstain"][usize::try_from(seq % 2).unwrap()];
        let ballot = world.encrypt(1, no, &[side]);
        world.cast_encrypted(1, no, ballot, seq).unwrap();
        world.restart();
    }
    let ballot = world.encrypt(1, no, &["for"]);
    let mut claims = world.vote(1, no, Choice::For);
    (claims.said, claims.seq) = (BallotAnswer::Encrypted(ballot), Some(12));
    let refused = world.sign(1, &claims);
    let refusal = world.cast_ballot(refused.clone()).unwrap_err();
    assert!(refusal.to_string().contains("10 times"), "{refusal}");
    let invalid = world.encrypt(1, no, &["for"]);
    (claims.sub, claims.said) = ("a2".into(), BallotAnswer::Encrypted(invalid));
    let invalid = world.sign(2, &claims);
    world.end_round(no);
    // Nobody can contest the closing because of these two ballots.
    let mut verifier = query::BallotVerifier::new(Signatures::default());
    for (ballot, expected) in [(refused, Inclusion::Counted), (invalid, Inclusion::NeverCounts)] {
        let now = LedgerTime(world.now);
        let (tables, genesis) = (&world.tables, &world.genesis);
        let found = query::inclusion(tables, genesis, &ballot.jws, now, &mut verifier);
        assert_eq!(found.unwrap(), expected);
    }
    decrypt(&mut world, &mut seats, no);
    assert_eq!(world.view(no).tally.heads, [0, 4, 1]);
}

#[test]
fn a_vote_is_secret_only_if_that_is_possible() {
    let (mut world, _) = world(5);
    let refusal = |world: &mut World, extra: Value| {
        let refusal = world.propose_secret(extra).unwrap_err();
        refusal.to_string()
    };
    let options = |method: &str| json!({"method": method, "options": ["milk", "tea"]});
    for (extra, expected) in [
        (options("condorcet"), "not with condorcet"),
        (options("ranked_choice"), "not with ranked_choice"),
        (json!({"method": "unanimous"}), "not with unanimous"),
        (json!({"electorate": ["a1", "a2", "a3", "a4"]}), "a secret vote needs 5"),
        (json!({"open": false, "method": "quadratic"}), "not with quadratic"),
    ] {
        let words = refusal(&mut world, extra);
        assert!(words.contains(expected), "{words}");
    }
    let policies: [(fn(&mut Policy), _); 5] = [
        (|policy| policy.abstain_counts_quorum = false, "nobody knows who abstains"),
        (|policy| policy.max_rounds = 2, "set `max_rounds` to 1"),
        (|policy| policy.power = PowerSource::Weight, "counts votes by weight"),
        (|policy| policy.reputation_threshold = Ppb(1), "low reputation"),
        (|policy| policy.early_close = EarlyClose::Settled, ""),
    ];
    for (alter, expected) in policies {
        let (mut world, _) = world_with(4, 5, standard(alter));
        let found = world.propose_secret(json!({}));
        let words = found.map_or_else(|refusal| refusal.to_string(), |_| String::new());
        assert!(words.contains(expected), "{words}");
        assert_eq!(words.is_empty(), expected.is_empty(), "{words}");
    }
    world.set_parameter("experiments.secret_ballots", json!(false), 5);
    let allow = acts::AllowSecretVotes {};
    world.refuse(Principal::Administrator, allow.into(), "policy_violation");
    let words = refusal(&mut world, json!({}));
    assert!(words.contains("nobody has reviewed"), "{words}");
    let unused = query::joint_keys(&world.tables).unwrap();
    assert!(unused.iter().all(|key| matches!(key.stage, KeyStage::Used(_))));

    world.set_parameter("experiments.secret_ballots", json!(true), 5);
    Seats::default().work(&mut world);
    world.propose_secret(json!({})).unwrap();

    let mut small = World::with_secret_votes(3, 5, standard(|_| ()));
    let words = refusal(&mut small, json!({}));
    assert!(words.contains("at least 4 seats"), "{words}");
    let mut old = World::with_committee_at(Level::Four, 4).and_agents(5);
    let words = refusal(&mut old, json!({}));
    assert!(words.contains("expected one of `always`, `at_end`"), "{words}");
}

#[test]
fn a_scheduled_vote_waits_if_others_have_taken_the_keys() {
    let (mut world, mut seats) = world(5);
    let opens_at = LedgerTime(world.now + 60_000);
    let settings = json!({"results": "secret", "opens_at": opens_at.rfc3339()});
    let draft = json!({"open": false, "metadata": {"aegis": settings}});
    let all = [(); 3].map(|()| world.propose_with(draft.clone()).unwrap());
    for _ in all {
        world.tick_at(opens_at.0 + 1);
    }
    world.restart();
    assert_eq!(world.status(all[2]), Status::Draft);
    seats.work(&mut world);
    assert_eq!(all.map(|no| world.status(no)), [Status::Voting; 3]);
}

/// The ballots of a random vote: for each voter the bits of the chosen options, possibly several times.
fn ballots() -> impl Strategy<Value = Vec<Vec<usize>>> {
    proptest::collection::vec(proptest::collection::vec(0_usize..8, 1..4), 5..9)
}

fn chosen(method: usize, ballot: usize) -> Vec<&'static str> {
    const SIDES: [&str; 3] = ["for", "against", "abstain"];
    const OPTIONS: [&str; 3] = ["coffee", "milk", "tea"];
    match method {
        0 => vec![SIDES[ballot % 3]],
        1 => vec![["coffee", "milk", "tea", "abstain"][ballot % 4]],
        _ => {
            let marked = (0..3).filter(|option| ballot >> option & 1 == 1);
            marked.map(|option| OPTIONS[option]).collect()
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]

    /// The same ballots have the same result in a secret vote and in an open one.
    #[test]
    fn a_decrypted_result_equals_a_plain_count(ballots in ballots(), method in 0_usize..3) {
        let voters = u32::try_from(ballots.len()).unwrap();
        let (mut world, mut seats) = world_with(4, voters, changing());
        let form = [
            json!({}),
            json!({"method": "plurality", "options": ["coffee", "milk", "tea"]}),
            json!({"method": "approval", "options": ["coffee", "milk", "tea"]}),
        ][method].clone();
        let secret = world.propose_secret(form.clone()).unwrap();
        let open = world.propose_with(form).unwrap();
        for (voter, ballots) in (1..).zip(&ballots) {
            for (seq, ballot) in (1..).zip(ballots) {
                let chosen = chosen(method, *ballot);
                let encrypted = world.encrypt(voter, secret, &chosen);
                world.cast_encrypted(voter, secret, encrypted, seq).unwrap();
                let said = match (method, chosen.as_slice()) {
                    (2, []) => BallotAnswer::from("abstain"),
                    (2, chosen) => approvals(chosen),
                    (_, chosen) => chosen[0].into(),
                };
                let cast = world.cast_altered(voter, open, |claims| {
                    (claims.said, claims.seq) = (said, Some(seq));
                    claims.jti = format!("{voter}-{seq}");
                });
                cast.unwrap();
            }
        }
        world.restart();
        world.end_round(open);
        world.recount_and_certify(open);
        decrypt(&mut world, &mut seats, secret);
        prop_assert_eq!(world.status(secret), world.status(open));
        let (secret, open) = (world.result(secret), world.result(open));
        for member in ["count", "winner", "choices", "options"] {
            prop_assert_eq!(&secret[member], &open[member], "{}", member);
        }
    }
}

#[test]
fn only_the_seats_can_make_keys_and_decrypt() {
    let (mut world, mut seats) = world(5);
    let no = world.propose_secret(json!({})).unwrap();
    world.tick_at(world.now);
    let task = world.seat_task(1).unwrap();
    let command = seats.command(1, &task);
    let refused = world.run(agent(1), command.clone()).unwrap_err();
    assert_eq!(refused.code(), "forbidden");
    let Command::JointKey(mut message) = command else {
        panic!("{command:?}");
    };
    // Seat 1 cannot speak for seat 2, and nobody can for seat 9.
    for seat in [2, 9] {
        message.seat = aegis_crypto::SeatNo(seat);
        let forged = Command::JointKey(message.clone());
        let refused = world.run(Principal::System, forged).unwrap_err();
        assert_eq!(refused.code(), "invalid_field");
    }
    vote(&mut world, no);
    world.recount_and_certify(no);
    let task = world.seat_task(0).unwrap();
    let Command::Decrypt { partial_decryption, .. } = seats.command(0, &task) else {
        panic!("{task:?}");
    };
    let decrypt = |proposal| Command::Decrypt { proposal, partial_decryption: partial_decryption.clone() };
    let refused = world.run(agent(1), decrypt(no)).unwrap_err();
    assert_eq!(refused.code(), "forbidden");
    let open = world.propose();
    let refused = world.run(Principal::System, decrypt(open)).unwrap_err();
    assert_eq!(refused.code(), "illegal_transition");
    // A partial decryption counts once.
    for _ in 0..3 {
        world.run(Principal::System, decrypt(no)).unwrap();
    }
    assert_eq!(world.status(no), Status::Voting);
    world.restart();
}
