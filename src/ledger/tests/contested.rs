//! Closings that omit ballots: the committee contests them, and the proposal is voted on again.

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, SeatNo, Signatures};
use aegis_ledger::query::Inclusion;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

fn vote_for(world: &mut World, no: ProposalNo, voters: std::ops::RangeInclusive<u32>) {
    for voter in voters {
        world.cast(voter, no, Choice::For).unwrap();
    }
}

/// Waits until the one-minute voting period and the time for late ballots have passed.
fn time_passes(world: &mut World) {
    world.tick_at(world.now + 60_001);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
}

/// Creates a proposal with three electors, of whom two vote for it. It is approved at its deadline.
fn closed_by_time() -> (World, ProposalNo) {
    let mut world = World::with_committee(4).and_agents(3);
    let no = world.propose_with(json!({"voting_period_s": 60})).unwrap();
    vote_for(&mut world, no, 1..=2);
    time_passes(&mut world);
    assert_eq!(world.status(no), Status::Approved);
    (world, no)
}

fn contested(world: &World, ordinal: u64) -> Statement {
    let own = world.statement(ordinal).unwrap();
    own.contested(Digest::of("objections"))
}

fn signed(world: &World, ordinal: u64, statement: &Statement) -> String {
    let committee = world.committee_of(ordinal);
    certificate(&committee, 0, 0, ordinal, &statement.to_canonical())
}

/// Records a certificate that contests a closing.
pub fn contest(world: &mut World, ordinal: u64) {
    let envelope = signed(world, ordinal, &contested(world, ordinal));
    world.record(ordinal, envelope).unwrap();
}

fn inclusion(world: &World, ballot: &Ballot) -> Inclusion {
    let mut verifier = query::BallotVerifier::new(Signatures::default());
    let now = LedgerTime(world.now);
    query::inclusion(&world.tables, &world.genesis, &ballot.jws, now, &mut verifier).unwrap()
}

#[test]
fn a_contested_closing_is_voted_on_again() {
    let (mut world, no) = closed_by_time();
    let before = world.view(no).record;
    let events = world.events.len();
    contest(&mut world, 1);

    let record = world.view(no).record;
    assert_eq!((record.status, record.round), (Status::Voting, 2));
    assert_eq!((record.closed, record.closing_since), (None, None));
    assert_eq!(record.supersedes, Some(Ordinal(1)));
    assert_eq!(record.earlier_ballots, 2);
    let (old, new) = (before.frozen.unwrap(), record.frozen.unwrap());
    assert_eq!(new.deadline, new.opened_at.plus_s(60));
    assert_eq!(new.opened_at, LedgerTime(world.now));
    assert_ne!(new.voting_digest, old.voting_digest, "the digest did not change with the deadline");
    assert_eq!(new.electorate_root, old.electorate_root);
    assert_eq!(world.view(no).tally, Tally::default());
    let closing = query::closing(&world.tables, Ordinal(1)).unwrap().unwrap();
    assert_eq!(closing.outcome, Outcome::Contested);
    assert_eq!(
        world.events[events..],
        [EventKind::ProposalUpdated { proposal: no, status: Status::Voting }],
        "the contested closing caused other events"
    );
    world.restart();

    // All electors vote again. Their old ballots no longer count.
    world.cast(1, no, Choice::Against).unwrap();
    world.restart();
    world.cast(2, no, Choice::Against).unwrap();
    let last = world.cast(3, no, Choice::For).unwrap();
    assert_eq!(last.vote.number, 5, "the ballot numbers did not continue");
    world.restart();
    assert_eq!(world.status(no), Status::Rejected);
    let statement = world.statement(2).unwrap();
    assert_eq!(statement.supersedes, Some(Ordinal(1)));
    assert_eq!((statement.round, statement.ballots_count), (2, 3));
    let recounted = query::recount(&world.tables, &world.genesis, no);
    recounted.unwrap().unwrap().unwrap().check(&statement).unwrap();
    world.certify(2);
    assert!(query::is_certified(&world.tables, no).unwrap());
    assert!(matches!(
        world.events.last(),
        Some(EventKind::ConsensusReached { outcome: Outcome::Rejected, certified: true, .. })
    ));
}

#[test]
fn a_contested_round_can_be_contested_again() {
    let (mut world, no) = closed_by_time();
    contest(&mut world, 1);
    vote_for(&mut world, no, 2..=3);
    time_passes(&mut world);
    assert_eq!(world.status(no), Status::Approved);
    contest(&mut world, 2);
    let record = world.view(no).record;
    assert_eq!((record.round, record.earlier_ballots), (3, 4));
    assert_eq!(record.supersedes, Some(Ordinal(2)));
    let frozen = record.frozen.unwrap();
    assert_eq!(frozen.deadline, frozen.opened_at.plus_s(60));
    world.restart();
    world.approve(no, 1..=3);
    assert_eq!(world.statement(3).unwrap().supersedes, Some(Ordinal(2)));
}

#[test]
fn the_omitted_ballots_of_a_contested_closing_are_stored() {
    let (mut world, _) = closed_by_time();
    let ballot = |seat, jws: &str| OmittedBallot { seat: SeatNo(seat), jws: jws.to_owned() };
    let omitted = [ballot(1, "a.b.c"), ballot(3, "d.e.f")];
    let shown = omitted.iter().map(|ballot| (ballot.seat, ballot.jws.as_str()));
    let own = world.statement(1).unwrap();
    let statement = own.contested(objections_digest(shown));
    let envelope = signed(&world, 1, &statement);
    let stored_omissions = |world: &World| query::omissions(&world.tables, Ordinal(1)).unwrap();

    let others = [ballot(1, "a.b.c"), ballot(2, "d.e.f")];
    for wrong in [&others[..], &omitted[..1]] {
        let refusal = world.record_contested(1, envelope.clone(), wrong);
        assert_eq!(refusal.unwrap_err().code(), "bad_certificate");
    }
    // A node that has seen only the certificate can record it. The omitted ballots can follow later.
    world.record(1, envelope.clone()).unwrap();
    assert_eq!(stored_omissions(&world), []);
    let refusal = world.record_contested(1, envelope.clone(), &others);
    assert_eq!(refusal.unwrap_err().code(), "bad_certificate");
    world.record_contested(1, envelope, &omitted).unwrap();
    assert_eq!(stored_omissions(&world), omitted);
}

#[test]
fn closed_rounds_keep_their_own_terms() {
    let (mut world, no) = closed_by_time();
    let first = world.view(no).record;
    contest(&mut world, 1);
    world.approve(no, 1..=3);
    let rounds = query::rounds(&world.tables, no, None, 10).unwrap();
    let numbers: Vec<_> = rounds.items.iter().map(|(number, _)| *number).collect();
    assert_eq!((numbers, rounds.next), (vec![1, 2], None));
    let (number, round) = &rounds.items[0];
    let record = query::proposal_in_round(&world.tables, no, *number).unwrap().unwrap();
    assert_eq!(record.frozen, first.frozen);
    assert_eq!((record.round, record.earlier_ballots), (1, 0));
    assert_eq!(round.closing, Ordinal(1));
    let (_, last) = &rounds.items[1];
    assert_eq!((last.closing, last.earlier_ballots), (Ordinal(2), 2));
    assert_eq!(query::round(&world.tables, no, 3).unwrap(), None);
}

#[test]
fn where_votes_are_final_only_closings_at_a_deadline_can_be_contested() {
    // Voting closed because all electors had voted.
    let mut world = World::with_policy(4, 2, standard(|policy| policy.vote_change = false));
    let no = world.propose();
    world.approve(no, 1..=2);
    // The proposal was cancelled.
    let withdrawn = world.propose();
    let proposal = withdrawn;
    world.administer(Ordered::Step { proposal, step: Step::Cancel }).unwrap();
    for ordinal in [1, 2] {
        let envelope = signed(&world, ordinal, &contested(&world, ordinal));
        let refusal = world.record(ordinal, envelope).unwrap_err();
        assert_eq!(refusal.code(), "certificate_mismatch");
    }
    assert_eq!(world.status(no), Status::Approved);
}

#[test]
fn a_contesting_statement_must_not_differ_in_other_fields() {
    let (mut world, no) = closed_by_time();
    let honest = contested(&world, 1);
    let altered_statements = [
        Statement { objections: None, ..honest.clone() },
        Statement { ballots_count: 7, ..honest.clone() },
        Statement { outcome: Outcome::Rejected, ..honest.clone() },
        Statement { final_after: honest.final_after.plus_s(1), ..honest.clone() },
    ];
    for altered in altered_statements {
        let envelope = signed(&world, 1, &altered);
        let refusal = world.record(1, envelope).unwrap_err();
        assert_eq!(refusal.code(), "certificate_mismatch", "{altered:?}");
    }
    assert_eq!(world.status(no), Status::Approved);
    // The certificate that is recorded first stays in force.
    let late = signed(&world, 1, &honest);
    world.certify(1);
    let refusal = world.record(1, late).unwrap_err();
    assert_eq!(refusal.code(), "certificate_mismatch");
    assert!(query::is_certified(&world.tables, no).unwrap());
}

#[test]
fn a_contested_change_of_the_committee_begins_no_epoch() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = world
        .propose_with(json!({
            "type": "configuration_change",
            "content": {"committee": {"remove": {"name": "v1"}}},
        }))
        .unwrap();
    vote_for(&mut world, no, 1..=2);
    world.end_round(no);
    assert_eq!(world.status(no), Status::Approved);
    assert!(matches!(world.epoch_of(2), Epoch::Undecided { .. }));
    assert!(world.statement(1).unwrap().next_committee.is_some());
    contest(&mut world, 1);
    assert!(matches!(world.epoch_of(2), Epoch::Decided(record) if record.epoch == 0));
    world.approve(no, 1..=3);
    world.certify(2);
    assert!(matches!(world.epoch_of(3), Epoch::Decided(record) if record.epoch == 1));
}

#[test]
fn inclusion_returns_the_status_of_a_ballot() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = world.propose_with(json!({"voting_period_s": 60})).unwrap();
    let sign = |world: &World, voter: u32, alter: fn(&mut VoteClaims)| {
        let mut claims = world.vote(voter, no, Choice::For);
        alter(&mut claims);
        world.sign(voter, &claims)
    };
    let cast = sign(&world, 1, |_| {});
    assert_eq!(inclusion(&world, &cast), Inclusion::Castable);
    world.cast_ballot(cast.clone()).unwrap();
    let not_cast = sign(&world, 2, |_| {});
    let late = sign(&world, 2, |claims| claims.iat += 61);
    let ahead = sign(&world, 2, |claims| claims.round = 2);
    let unknown = sign(&world, 2, |claims| claims.proposal = "prop_9".to_owned());
    let unbound = sign(&world, 2, |claims| claims.digest = Digest::of("other"));
    let foreign = sign(&world, 2, |claims| claims.aud = Digest::of("other"));
    let forged = world.sign(3, &world.vote(2, no, Choice::For));
    let another = sign(&world, 1, |claims| claims.said = "against".into());
    let expired = sign(&world, 2, |claims| claims.exp = Some(claims.iat - 30));
    let long_expired = sign(&world, 2, |claims| claims.exp = Some(claims.iat - 61));
    for (ballot, expected) in [
        (&cast, Inclusion::Counted),
        (&another, Inclusion::Counted),
        (&not_cast, Inclusion::Castable),
        (&late, Inclusion::NeverCounts),
        (&ahead, Inclusion::Unknown),
        (&unknown, Inclusion::Unknown),
        (&unbound, Inclusion::NeverCounts),
        (&foreign, Inclusion::NeverCounts),
        (&forged, Inclusion::NeverCounts),
        (&expired, Inclusion::Castable),
        (&long_expired, Inclusion::NeverCounts),
    ] {
        assert_eq!(inclusion(&world, ballot), expected, "{}", ballot.jws);
    }

    // An agent that joins later is not an elector.
    let registration = world.attested(4);
    world.register(vec![registration]).remove(0).unwrap();
    let by_non_elector = sign(&world, 4, |_| {});
    assert_eq!(inclusion(&world, &by_non_elector), Inclusion::NeverCounts);

    world.tick_at(world.now + 60_001);
    assert_eq!(inclusion(&world, &not_cast), Inclusion::Castable, "a late ballot was not accepted in time");
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    for (ballot, expected) in [
        (&cast, Inclusion::Counted),
        (&another, Inclusion::Counted),
        (&not_cast, Inclusion::Omitted(Ordinal(1))),
        (&late, Inclusion::NeverCounts),
        (&forged, Inclusion::NeverCounts),
        (&expired, Inclusion::NeverCounts),
    ] {
        assert_eq!(inclusion(&world, ballot), expected, "{}", ballot.jws);
    }
    // Later events do not change the result.
    world.administer(Ordered::RemoveAgent { agent: id(2) }).unwrap();
    assert_eq!(inclusion(&world, &not_cast), Inclusion::Omitted(Ordinal(1)));
}
