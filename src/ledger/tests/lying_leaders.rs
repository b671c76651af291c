//! Entries that a dishonest leader can write, and the queries with which a seat checks its history and its time.

use aegis_crypto::Digest;
use aegis_ledger::query::Anchor;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::approvals::{ask, document};
use crate::restores::restored;

fn world(level: Level) -> (World, ProposalNo) {
    let mut world = World::with_committee_at(level, 4).and_agents(3);
    let no = world.propose_with(json!({"voting_period_s": 3_600})).unwrap();
    (world, no)
}

fn ballot(world: &World, voter: u32, no: ProposalNo) -> Ballot {
    world.sign(voter, &world.vote(voter, no, Choice::For))
}

fn keyed(principal: Principal, command: Command) -> Entry {
    let request = Some(RequestKey { key: "used".to_owned(), body: Digest::ZERO });
    Entry { principal, request, command }
}

fn run_out(world: &mut World) {
    world.tick_at(world.now + 3_600_001);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
}

#[test]
fn from_level_7_a_stored_answer_hides_no_ballot_and_no_certificate() {
    for (level, hides) in [(Level::Six, true), (Level::Seven, false)] {
        let (mut world, no) = world(level);
        for voter in 1..=2 {
            world.apply(keyed(Principal::Voters, Command::Cast(vec![ballot(&world, voter, no)])));
        }
        assert_eq!(world.ledger.core().votes, if hides { 1 } else { 2 });
        run_out(&mut world);
        world.apply(keyed(Principal::System, Command::Tick));
        let (ordinal, envelope, omitted) = (Ordinal(1), world.certificate(1), Vec::new());
        world.apply(keyed(Principal::System, Command::RecordCertificate { ordinal, envelope, omitted }));
        assert_eq!(world.ledger.core().certified, u64::from(!hides));
    }
}

#[test]
fn from_level_7_other_counts_give_other_audit_hashes() {
    for (level, differ) in [(Level::Six, false), (Level::Seven, true)] {
        let (mut honest, no) = world(level);
        let mut deceived = honest.again();
        let mut ballots = vec![ballot(&honest, 1, no), ballot(&honest, 2, no)];
        honest.run(Principal::Voters, Command::Cast(ballots.clone())).unwrap();
        ballots[1].justification = Some("not what the voter has signed".to_owned());
        deceived.run(Principal::Voters, Command::Cast(ballots)).unwrap();
        let [honest, deceived] = [&honest, &deceived].map(|world| world.ledger.core());
        assert_eq!((honest.votes, deceived.votes), (2, 1));
        assert_eq!(honest.audit_head != deceived.audit_head, differ);
    }
}

#[test]
fn from_level_7_a_restore_is_recorded_once_and_only_in_restored_tables() {
    let record = |world: &mut World, incarnation| {
        let head = Digest::ZERO;
        let outcome = world.run(Principal::System, Command::Restored { incarnation, head });
        (outcome.is_ok(), world.ledger.core().incarnation)
    };
    let (mut world, _) = world(Level::Seven);
    assert_eq!(record(&mut world, 7), (false, 0));
    assert_eq!(world.ledger.core().proposals_restored, 0);
    let mut world = restored(&world);
    world.tick_at(world.now);
    world.restart();
    assert_eq!(record(&mut world, 7), (true, 7));
    world.restart();
    assert_eq!(record(&mut world, 8), (false, 7));
}

#[test]
fn only_a_refusal_that_no_leader_can_arrange_is_final() {
    let (mut world, no) = world(Level::LATEST);
    let cause = |receipt: Result<CastReceipt, Refusal>| receipt.unwrap_err().cause();
    assert_eq!(cause(world.cast_altered(1, no, |claims| claims.round = 2)), RefusalCause::Delivery);
    assert_eq!(cause(world.cast_altered(1, no, |claims| claims.digest = Digest::ZERO)), RefusalCause::Delivery);
    assert_eq!(cause(world.cast_altered(1, no, |claims| claims.iat += 600)), RefusalCause::Delivery);
    assert_eq!(cause(world.cast_altered(1, no, |claims| claims.said = "maybe".into())), RefusalCause::Ballot);
    assert_eq!(cause(world.cast(9, no, Choice::For)), RefusalCause::Voter);
    let with_new_key = world.sign(9, &world.vote(1, no, Choice::For));
    assert_eq!(cause(world.cast_ballot(with_new_key)), RefusalCause::Voter);
}

#[test]
fn an_anchor_is_only_in_tables_that_continue_its_history() {
    let (mut first, no) = world(Level::LATEST);
    let (earlier, mut second) = (first.again(), first.again());
    first.cast(1, no, Choice::For).unwrap();
    let anchor = Anchor::of(&first.tables).unwrap().unwrap();
    second.cast(1, no, Choice::Against).unwrap();
    for world in [&mut first, &mut second] {
        run_out(world);
    }
    for (world, expected) in [(&first, (true, false)), (&second, (false, true)), (&earlier, (false, false))] {
        let found = (anchor.is_in(&world.tables).unwrap(), anchor.is_replaced_in(&world.tables).unwrap());
        assert_eq!(found, expected);
    }
    let certified = first.statement(1).unwrap();
    let is_contradicted =
        |world: &World, incarnation| query::is_contradicted(&world.tables, incarnation, &certified).unwrap();
    assert!(is_contradicted(&second, 0));
    assert!(!is_contradicted(&second, 7), "a certificate from before a restore");
    assert!(!is_contradicted(&first, 0) && !is_contradicted(&earlier, 0));
}

#[test]
fn a_vote_that_time_has_closed_stays_open_for_a_clock_before_its_deadline() {
    let (mut world, no) = world(Level::LATEST);
    let (opened, all_voted) = (LedgerTime(world.now), world.propose());
    run_out(&mut world);
    world.approve(all_voted, 1..=3);
    let is_open = |world: &World, no, now| query::is_open_by_clock(&world.tables, no, now).unwrap();
    assert!(is_open(&world, no, opened.plus_s(3_599)));
    assert!(!is_open(&world, no, opened.plus_s(3_600)) && !is_open(&world, all_voted, opened));
    assert_eq!(query::timed_closing(&world.tables, Ordinal(2)).unwrap(), None);
    let closing = query::timed_closing(&world.tables, Ordinal(1)).unwrap().unwrap();
    assert_eq!(closing.period.map(|it| (it.begun_from, it.length_ms)), Some((opened, 3_600_000)));

    let ledger_time = LedgerTime(std::mem::replace(&mut world.now, opened.0));
    world.administer(Ordered::Act(acts::CorrectTime { ledger_time }.into())).unwrap();
    assert!(!is_open(&world, no, opened));
}

#[test]
fn the_first_entry_after_each_index_is_found() {
    let (mut world, _) = world(Level::LATEST);
    let (first, start) = (world.index, world.now);
    for second in 1..=9 {
        world.tick_at(start + second * 1_000);
    }
    for later in 0..=9 {
        let found = query::first_time_after(&world.tables, LogIndex(first + later)).unwrap();
        assert_eq!(found, (later < 9).then_some(LedgerTime(start + (later + 1) * 1_000)));
    }
}

#[test]
fn at_level_6_a_repeated_restore_voids_approvals_and_changes_no_result() {
    for (level, is_usable) in [(Level::Six, false), (Level::Seven, true)] {
        let (mut world, no) = world(level);
        let proposal = ask(&mut world, &document("1/2", &[2, 3])).unwrap();
        world.cast(2, proposal, Choice::For).unwrap();
        world.recount_and_certify(proposal);
        world.sides(no, "aa");
        let certified = world.statement(1);

        let (incarnation, head) = (world.ledger.core().incarnation, Digest::ZERO);
        let replayed = world.run(Principal::System, Command::Restored { incarnation, head });
        assert_eq!(replayed.is_err(), is_usable);
        let step = Step::Execute;
        let used = world.order_by(agent(1), 1, Ordered::Step { proposal, step });
        assert_eq!(used.is_ok(), is_usable, "{used:?}");
        world.sides(no, "..f");
        world.recount_and_certify(no);
        assert_eq!((world.status(no), world.statement(1)), (Status::Rejected, certified));
    }
}

#[test]
fn a_leader_decides_whether_a_ballot_comes_before_its_voters_removal() {
    for (is_removal_first, outcome) in [(false, Status::Rejected), (true, Status::Approved)] {
        let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(3);
        let no = world.propose();
        world.sides(no, "f");
        let against = world.sign(2, &world.vote(2, no, Choice::Against));
        let remove = |world: &mut World| world.administer(Ordered::RemoveAgent { agent: id(2) }).unwrap();
        if is_removal_first {
            remove(&mut world);
            assert_eq!(world.cast_ballot(against).unwrap_err().cause(), RefusalCause::Voter);
        } else {
            world.cast_ballot(against).unwrap();
            remove(&mut world);
        }
        world.end_round(no);
        world.recount_and_certify(no);
        assert_eq!(world.status(no), outcome);
    }
}

/// The liar names each possible author, and has `a3` as its accomplice.
#[test]
fn an_unsigned_proposal_lets_no_accomplice_decide_for_others() {
    let changes = [
        json!({"type": "configuration_change", "content": {"committee": {"remove": {"name": "v1"}}}}),
        json!({"type": "configuration_change", "content": {"experiments.signers": true}}),
        json!({"type": "emergency_action", "content": {}, "action": "quarantine", "target": "a1"}),
    ];
    for mut document in changes {
        (document["title"], document["description"], document["open"]) = (json!("T"), json!("D"), json!(true));
        for author in [Principal::Administrator, agent(1), agent(2)] {
            let (mut world, _) = world(Level::LATEST);
            let mut narrowed = document.clone();
            narrowed["electorate"] = json!(["a3"]);
            let refused = world.propose_document(author.clone(), &narrowed.to_string());
            assert!(refused.is_err(), "{author}: {narrowed}");

            let no = world.propose_document(author.clone(), &document.to_string()).unwrap();
            world.sides(no, "..f");
            assert_eq!(world.status(no), Status::Voting, "{author}: {document}");
            world.sides(no, ".a");
            if world.status(no) == Status::Voting {
                world.end_round(no);
            }
            assert_ne!(world.status(no), Status::Approved, "{author}: {document}");
        }
    }
}

#[test]
fn a_false_refusal_misleads_only_the_client_whose_key_it_has() {
    let (mut world, no) = world(Level::LATEST);
    world.sides(no, "aa");
    let refusal = Box::new(Refusal::VotingClosed { proposal: no, status: Status::Approved });
    let digest = world.view(no).record.digest;
    world.apply(keyed(agent(1), Command::RefuseProposal { digest, refusal }));
    let propose = Command::Propose {
        document: aegis_crypto::canonicalize(&document("1/2", &[2, 3]).to_string(), 16).unwrap(),
        signature: None,
    };
    let answer = world.apply(keyed(agent(1), propose.clone()));
    assert_eq!(answer.outcome.unwrap_err().code(), "voting_closed");
    world.run(agent(1), propose).unwrap();
    world.sides(no, "..f");
    world.recount_and_certify(no);
    assert_eq!(world.status(no), Status::Rejected);
}
