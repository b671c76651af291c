//! Tests determinism with random histories. A log must produce the same tables, ledger and answers however it is
//! replayed: at once or in batches, with restarts at any point, from snapshots, and in another process. The results
//! must also agree with naive models of the rules.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::*;
use aegis_testkit::World;
use proptest::prelude::*;

use crate::clocks::play_with_wrong_clocks;
use crate::driver::*;
use crate::naive;
use crate::random_acts::*;
use crate::replay::*;

fn histories() -> impl Strategy<Value = Vec<ActWithKey>> {
    acts(1..80)
}

/// Returns the cluster after the history with `count` acts that a seed generates.
fn played(seed: u64, count: usize) -> World {
    play(beginning_of(seed), &drawn(seed, acts(count..count + 1)))
}

struct AnyActs(World);

impl Model for AnyActs {
    type Start = Beginning;
    type Step = ActWithKey;

    const UNCOUNTED: &[&str] = &["Wait", "Await"];

    fn histories() -> impl Strategy<Value = (Beginning, Vec<ActWithKey>)> {
        (beginnings(), histories())
    }

    fn kind((act, _): &ActWithKey) -> String {
        match act {
            RandomAct::Order { act, .. } => variant_of(act),
            act => variant_of(act),
        }
    }

    fn begin(beginning: Beginning) -> Self {
        Self(play(beginning, &[]))
    }

    fn world(&self) -> &World {
        &self.0
    }

    fn step(&mut self, act: &ActWithKey) {
        play_act(&mut self.0, act);
    }

    fn finish(&mut self) {
        check_tallies(&self.0);
        check_counters(&self.0);
        let core = self.0.ledger.core();
        assert_eq!(core.statuses.iter().sum::<u64>(), core.proposals);
    }
}

#[test]
fn tallies_equal_a_naive_count_and_all_replays_produce_the_same_bytes() {
    check_model::<AnyActs>();
}

/// Runs this test in another process, which replays the same histories in batches of another size, and compares the
/// results.
#[test]
fn two_processes_with_different_batches_agree() {
    const BATCH: &str = "AEGIS_LEDGER_REPLAY_BATCH";
    let replay_all = |batch: usize| -> Vec<String> {
        let some = seeds().take(6);
        some.map(|seed| {
            let world = played(seed, 120);
            let replayed = replay(&world.genesis, world.recorded(), batch, ReplayInterruption::Nothing);
            let (state, trace) = (replayed.tables.digest(), replayed.trace);
            format!("replayed seed {seed}: state {state}, trace {trace}")
        })
        .collect()
    };
    if let Ok(batch) = std::env::var(BATCH) {
        for line in replay_all(batch.parse().unwrap()) {
            say(&line);
        }
        return;
    }
    let child = std::process::Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "--nocapture"])
        .arg("histories::any_acts::two_processes_with_different_batches_agree")
        .env(BATCH, "7")
        .output()
        .unwrap();
    let output = String::from_utf8(child.stdout).unwrap();
    assert!(child.status.success(), "{output}");
    // The test harness prints the name of the test before the first line.
    let theirs: Vec<_> = output.lines().filter_map(|line| line.find("replayed seed ").map(|at| &line[at..])).collect();
    assert_eq!(theirs, replay_all(1), "the processes disagree; each line begins with its seed");
}

#[expect(clippy::print_stdout, reason = "a process tells its parent")]
fn say(line: &str) {
    println!("{line}");
}

fn check_tallies(world: &World) {
    let proposals = query::proposals(&world.tables, &Default::default(), None, 100).unwrap();
    for view in proposals.items {
        let naive = naive::tally(world, &view.record);
        assert_eq!(view.tally, naive, "{:?}", view.record);
        // Other tests check the results of votes on options. A ruling or a cancellation does not follow from the
        // ballots.
        if let (Some(closed), Some(rules)) = (&view.record.closed, view.record.rules())
            && closed.outcome != Outcome::Cancelled
            && has_sides(&view.record)
            && !view.is_target_overruled
            && naive.outcome(&rules) != Outcome::Escalated
        {
            // The tests of the safeguards check which proposals lack supporters.
            let counted = if view.lacking_support.is_some() { Outcome::Approved } else { closed.outcome };
            assert_eq!(naive.outcome(&rules), counted);
        }
    }
}

pub fn check_counters(world: &World) {
    let tables = &world.tables;
    let (verdict, core) = (query::verify_audit(tables).unwrap(), query::core(tables).unwrap());
    assert_eq!((verdict.fault, verdict.entries), (None, core.audit_entries));
    assert_eq!(core.statuses.iter().sum::<u64>(), tables.rows(Table::Proposals) as u64);
    assert_eq!(tables.rows(Table::Open), world.ledger.open_proposals());
}

fn has_sides(record: &ProposalRecord) -> bool {
    let frozen = record.frozen.as_ref();
    frozen.is_some_and(|frozen| frozen.options.is_empty())
}

#[test]
fn a_request_with_an_idempotency_key_runs_once_a_day() {
    check(
        || (beginnings(), prop_oneof![histories(), requests()]),
        |(beginning, acts)| {
            let world = play(beginning, &acts);
            let mut first: BTreeMap<_, (aegis_crypto::Digest, &Answer)> = BTreeMap::new();
            for ((_, entry), answer) in world.recorded().iter().zip(&world.answers) {
                let is_ballot_or_own = matches!(entry.principal, Principal::Voters | Principal::System);
                let ignores_key = answer.level >= Level::Seven && is_ballot_or_own;
                let Some(request) = entry.request.as_ref().filter(|_| !ignores_key) else {
                    continue;
                };
                let name = (entry.principal.clone(), request.key.clone());
                let kept = first.get(&name).filter(|(_, first)| first.time.plus_s(REQUEST_KEPT_S) >= answer.time);
                match kept {
                    Some((body, first)) if *body == request.body => prop_assert_eq!(*first, answer),
                    Some(_) => {
                        let code = answer.outcome.as_ref().map_err(Refusal::code);
                        prop_assert_eq!(code, Err("idempotency_mismatch"));
                    }
                    None => {
                        first.insert(name, (request.body, answer));
                    }
                }
            }
            Ok(())
        },
    );
}

#[test]
fn contradicting_ballots_leave_evidence() {
    check(
        || (beginnings(), prop_oneof![histories(), conflicting_votes()]),
        |(beginning, acts)| {
            let world = play(beginning, &acts);
            let tables = &world.tables;
            for ((_, entry), answer) in world.recorded().iter().zip(&world.answers) {
                let (Command::Cast(ballots), Ok(Receipt::Cast(receipts))) = (&entry.command, &answer.outcome) else {
                    continue;
                };
                for (ballot, receipt) in ballots.iter().zip(receipts) {
                    let Err(Refusal::Replayed { .. } | Refusal::AlreadyVoted { .. }) = receipt else {
                        continue;
                    };
                    let other = CheckedBallot::parse(&ballot.jws).unwrap();
                    let all = query::voter_ballots(tables, &other.voter, None, None, 1_000).unwrap();
                    let of_round: Vec<_> = all
                        .items
                        .into_iter()
                        .filter(|(vote, counted)| (vote.proposal, counted.round) == (other.proposal, other.round))
                        .collect();
                    let counted = of_round
                        .iter()
                        .map(|(_, counted)| counted)
                        .filter(|counted| counted.index < answer.index)
                        .max_by_key(|counted| counted.seq);
                    let Some(counted) = counted else {
                        continue;
                    };
                    let evidence = world.evidence(other.proposal);
                    let kept = evidence.iter().any(|piece| {
                        piece.kind == EvidenceKind::Equivocation
                            && of_round.iter().any(|(vote, _)| *vote == piece.ballot)
                    });
                    prop_assert!(kept || agrees(&world, &other, counted), "{:?}", receipt);
                }
            }
            Ok(())
        },
    );
}

/// Returns true if a ballot has the same content as a counted one, or validly changes it.
fn agrees(world: &World, ballot: &CheckedBallot, counted: &BallotRecord) -> bool {
    let frozen = world.view(ballot.proposal).record.frozen.unwrap();
    let electorate = query::electorate(&world.tables, ballot.proposal).unwrap().unwrap();
    let mut electors = electorate.electors.into_iter();
    let credits = electors.find(|one| one.id == ballot.voter).unwrap().credits;
    let is_numbered_alike = ballot.seq.is_some() && ballot.seq == counted.seq;
    let changes = match frozen.tally_version {
        1 => frozen.policy.vote_change && ballot.seq != counted.seq,
        _ => !is_numbered_alike,
    };
    changes || Marks::read(&ballot.said, &frozen, credits).unwrap() == counted.marks
}

#[test]
fn random_histories_reach_all_important_states() {
    let mut reached = BTreeSet::new();
    for seed in seeds() {
        // One history is long enough to complete a subtree of the audit entries.
        let count = if seed == 1 { 400 } else { 240 };
        let world = played(seed, count);
        let tables = &world.tables;
        for entry in query::audit(tables, 0, 10_000).unwrap().items {
            reached.insert(format!("{} {}", entry.kind, entry.outcome));
        }
        for table in Table::ALL {
            if tables.rows(table) > 0 {
                reached.insert(format!("rows of {}", table.name()));
            }
        }
        reached.extend(describe_events(&world.events));
        let proposals = query::proposals(tables, &Default::default(), None, 1_000).unwrap();
        reached.extend(proposals.items.iter().flat_map(describe_round));
        for (at, answer) in world.answers.iter().enumerate() {
            let entry = &world.recorded()[at].1;
            if answer.index.0 <= at as u64 {
                reached.insert("a repeated answer".to_owned());
            }
            if let Err(Refusal::IdempotencyMismatch { .. }) = &answer.outcome {
                reached.insert("another request under a key".to_owned());
            }
            match (&entry.command, &answer.outcome) {
                (Command::Propose { signature: Some(_), .. }, Ok(_)) => reached.insert("a signed proposal".to_owned()),
                (Command::ReplaceKey { attestation: Some(_), .. }, Ok(_)) => {
                    reached.insert("an attested new key".to_owned())
                }
                (Command::Signed { .. }, Ok(_)) => reached.insert("an order that was obeyed".to_owned()),
                (_, Ok(Receipt::Cast(receipts))) if receipts.iter().flatten().any(|receipt| receipt.repeated) => {
                    reached.insert("a repeated ballot".to_owned())
                }
                _ => false,
            };
        }
    }
    // Histories in which the clocks were ahead.
    for seed in 1..=8 {
        let corrected = play_with_wrong_clocks(beginning_of(seed), &drawn(seed, acts(90..91)), 30, 60);
        reached.extend(describe_events(&corrected.events));
    }
    // These histories have only the commands of level 1. Other tests cover the tables of later levels.
    let tables = Table::ALL.into_iter().filter(|it| it.is_in_all_versions());
    // Other tests also cover approvals, and dismissals at level 10.
    let steps =
        TRANSITIONS.iter().filter(|step| ![Cause::Doubt, Cause::Withdrawal, Cause::Dismissed].contains(&step.cause));
    let expected = TO_REACH
        .iter()
        .map(|reach| (*reach).to_owned())
        .chain(tables.map(|table| format!("rows of {}", table.name())))
        .chain(steps.map(|step| moved(step.from, step.to)));
    assert_reached(expected, &reached);
}

fn moved(from: Status, to: Status) -> String {
    format!("{} to {}", from.as_str(), to.as_str())
}

/// Describes the status changes and the evidence in events.
fn describe_events(events: &[EventKind]) -> Vec<String> {
    let mut statuses = BTreeMap::new();
    let lines = events.iter().filter_map(|event| match event {
        EventKind::ProposalCreated { proposal, status, .. } => {
            statuses.insert(*proposal, *status);
            None
        }
        EventKind::ProposalUpdated { proposal, status } => {
            let from = statuses.insert(*proposal, *status);
            from.map(|from| moved(from, *status))
        }
        EventKind::EvidenceFound { kind, .. } => Some(format!("evidence of {}", kind.as_str())),
        _ => None,
    });
    lines.collect()
}

/// Describes the last round of a proposal.
fn describe_round(view: &query::ProposalView) -> Vec<String> {
    let (record, tally) = (&view.record, &view.tally);
    let closed = record.closed.as_ref();
    let lines = [
        (tally.delegated > 0, "a delegated ballot"),
        (tally.excluded != [0, 0], "an excluded ballot"),
        (tally.trusted_for > 0, "a trusted ballot"),
        (record.round_of_series() >= FALLBACK_ROUND, "the fallback"),
        (record.is_second && closed.is_some(), "a second decision"),
        (closed.is_some_and(|closed| closed.winner.is_some()), "a winner"),
    ];
    let lines = lines.into_iter().filter(|(is_shown, _)| *is_shown);
    let method = record.frozen.as_ref().filter(|_| tally.cast > 1 && closed.is_some());
    let method = method.map(|frozen| format!("a count by {}", frozen.method.as_str()));
    lines.map(|(_, what)| what.to_owned()).chain(method).collect()
}

const TO_REACH: &[&str] = &[
    "a count by approval",
    "a count by budget",
    "a count by condorcet",
    "a count by confidence_weighted",
    "a count by plurality",
    "a count by quadratic",
    "a count by ranked_choice",
    "a count by simple_majority",
    "a count by super_majority",
    "a count by unanimous",
    "a delegated ballot",
    "a second decision",
    "a trusted ballot",
    "a winner",
    "an excluded ballot",
    "evidence of analysed",
    "evidence of equivocation",
    "evidence of extreme_confidence",
    "evidence of low_reputation",
    "evidence of shared_justification",
    "evidence of thin_justification",
    "the fallback",
    "compensation ok",
    "a repeated answer",
    "a repeated ballot",
    "a signed proposal",
    "an order that was obeyed",
    "an attested new key",
    "another request under a key",
    "cancel bad_signature",
    "cancel forbidden",
    "cancel illegal_transition",
    "cancel ok",
    "cancel signature_required",
    "analyse forbidden",
    "analyse no_ballot",
    "analyse ok",
    "appeal already_appealed",
    "appeal forbidden",
    "appeal illegal_transition",
    "appeal not_certified",
    "appeal ok",
    "appeal signature_required",
    "appeal too_late",
    "cast already_voted",
    "cast bad_signature",
    "cast invalid_choice",
    "cast not_eligible",
    "cast not_open",
    "cast ok",
    "cast replayed",
    "cast statement_mismatch",
    "cast unknown_voter",
    "cast voting_closed",
    "closing approved",
    "closing cancelled",
    "closing escalated",
    "closing expired",
    "closing halted",
    "closing no_consensus",
    "closing no_quorum",
    "closing rejected",
    "decide_appeal forbidden",
    "decide_appeal ok",
    "delegate delegation_cycle",
    "delegate forbidden",
    "delegate ok",
    "execute not_certified",
    "execute ok",
    "execute stale_seq",
    "execute too_early",
    "hear_appeal ok",
    "install_policy ok",
    "install_policy policy_violation",
    "issue_token agent_removed",
    "issue_token ok",
    "issue_token unknown_agent",
    "judge already_judged",
    "judge ok",
    "open ok",
    "propose agent_removed",
    "propose expired_statement",
    "propose forbidden",
    "propose ok",
    "propose key_in_use",
    "propose seat_exists",
    "propose statement_mismatch",
    "propose unknown_seat",
    "record_certificate bad_certificate",
    "record_certificate certificate_mismatch",
    "record_certificate no_committee",
    "record_certificate ok",
    "record_certificate unknown_closing",
    "register_agents agent_exists",
    "register_agents ok",
    "register_agents statement_mismatch",
    "remove_agent ok",
    "remove_agent signature_required",
    "remove_agent statement_mismatch",
    "replace_key key_in_use",
    "replace_key ok",
    "replace_key signature_required",
    "report forbidden",
    "report invalid_field",
    "report ok",
    "report_effect forbidden",
    "report_effect ok",
    "report_stake ok",
    "report signature_required",
    "report stale_report",
    "reset_reputations ok",
    "restored ok",
    "resume illegal_transition",
    "resume ok",
    "review ok",
    "review_appeal ok",
    "revoke_delegation ok",
    "revoke_token ok",
    "revoke_token unknown_token",
    "rule forbidden",
    "rule ok",
    "tally ok",
    "tally policy_violation",
    "tick ok",
    "verify_outcome ok",
    "verify_outcome policy_violation",
];
