//! Verdicts: when a proposal gets one, what it says, and who must sign it. The expected values follow from docs/verify.md and
//! docs/formats/verdict.md.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::query::Finality;
use aegis_ledger::*;
use aegis_testkit::verdicts::found;
use aegis_testkit::*;
use aegis_verify::{ProvenVerdict, VerdictTrust};
use serde_json::json;

use crate::approvals::{ask, document};
use crate::erasures::{after_days, settle};
use crate::proofs::{assert_proofs_verify, foundings};
use crate::replay::restore_in_place;
use crate::restores::restored;
use crate::safeguards::{DAY_S, appeal, decide, group, removal, with};

/// Checks the verdicts of any history: each verifies, agrees with its proposal, and follows the one before it.
pub fn assert_verdicts_hold(world: &World, records: &[ProposalRecord]) {
    let (mut world, mut by_space) = (world.again(), BTreeMap::<_, BTreeMap<_, _>>::new());
    world.sign_verdicts();
    let foundings = foundings(&world);
    let trust = VerdictTrust { genesis: &world.genesis, foundings: &foundings, accepts_uncertified: true };
    for record in records.iter().map(|it| world.view(it.no).record) {
        let Some(verdict) = world.verdict(record.no) else { continue };
        if let Some(file) = world.verdict_file(record.no) {
            assert_eq!(*ProvenVerdict::verify(file.as_bytes(), trust).unwrap().verdict(), verdict);
        } else {
            assert!(world.ledger.core().awaits_incarnation, "{verdict:?} is not signed");
        }
        let expected: &[Status] = match verdict.outcome {
            Outcome::Approved => &[Status::Implementation, Status::Monitoring, Status::Closed],
            Outcome::Expired => &[Status::Implementation, Status::Cancelled],
            Outcome::Rejected => &[Status::Rejected],
            Outcome::NoQuorum => &[Status::NoQuorum],
            Outcome::NoConsensus => &[Status::NoConsensus],
            Outcome::Cancelled => &[Status::Cancelled],
            _ => &[],
        };
        assert!(expected.contains(&record.status), "{verdict:?} is followed by {:?}", record.status);
        let has_failed = verdict.outcome != Outcome::Approved || verdict.conflict.is_some();
        assert_eq!(verdict.answer == VerdictAnswer::No, has_failed, "{verdict:?}");
        let twin = by_space.entry(verdict.space.clone()).or_default().insert(verdict.number, verdict);
        assert_eq!(twin, None);
    }
    for verdicts in by_space.values() {
        for (number, verdict) in verdicts {
            let before = verdicts.get(&(number - 1)).map(|it| Digest::of(it.to_canonical()));
            assert_eq!((verdict.previous, before.is_some()), (before, *number > 1));
        }
    }
}

fn said(world: &World, no: ProposalNo) -> Option<(VerdictAnswer, Outcome)> {
    world.verdict(no).map(|it| (it.answer, it.outcome))
}

fn finality(world: &World, no: ProposalNo) -> Finality {
    query::finality(&world.tables, &world.view(no).record).unwrap()
}

fn decided(world: &mut World, sides: &str) -> ProposalNo {
    let no = world.propose();
    decide(world, no, sides);
    no
}

/// Checks that a proposal gets its verdict right after this many seconds, and not earlier.
#[track_caller]
fn assert_final_after(world: &mut World, no: ProposalNo, seconds: u64) {
    let end = world.now + seconds * 1_000;
    while let Some(due) = world.ledger.next_due().filter(|due| due.0 < end) {
        world.tick_at(world.now.max(due.0 + 1));
    }
    world.tick_at(end);
    assert_eq!(world.verdict(no), None);
    assert_eq!(world.ledger.next_due(), Some(LedgerTime(end)));
    world.tick_at(end + 1);
    assert_eq!(world.verdict(no).unwrap().final_at, LedgerTime(end + 1));
    world.restart();
}

const YES: Option<(VerdictAnswer, Outcome)> = Some((VerdictAnswer::Yes, Outcome::Approved));

#[test]
fn a_rejection_is_final_with_its_certificate_and_an_approval_after_its_window_and_delay() {
    let mut world = group(Level::LATEST, 7);
    let rejected = world.propose();
    world.sides(rejected, "ffaaaao");
    assert_eq!(finality(&world, rejected), Finality::Awaited(None));
    world.recount_and_certify(rejected);
    let verdict = world.verdict(rejected).unwrap();
    assert_eq!((verdict.answer, verdict.asked, verdict.number), (VerdictAnswer::No, Asked::Members, 1));
    assert_eq!((verdict.electors, verdict.supporters, verdict.opponents), (7, Some(2), Some(4)));
    assert_eq!(verdict.closing, Some(Digest::of(world.statement(1).unwrap().to_canonical())));

    let approved = decided(&mut world, "fffffaa");
    assert_eq!(finality(&world, approved), Finality::Awaited(Some(LedgerTime(world.now + 4 * DAY_S * 1_000))));
    assert_final_after(&mut world, approved, 4 * DAY_S);
    assert_eq!((said(&world, approved), world.status(approved)), (YES, Status::Implementation));
    let before = world.verdict(approved);
    world.administer(Ordered::Step { proposal: approved, step: Step::Execute }).unwrap();
    assert_eq!(world.verdict(approved), before);
    assert_proofs_verify(&world);
}

#[test]
fn an_emergency_is_carried_out_before_its_verdict_and_a_change_of_the_ledger_with_it() {
    let mut world = group(Level::LATEST, 7);
    let urgent = world.propose_with(with(removal(DAY_S), "action", "quarantine")).unwrap();
    decide(&mut world, urgent, "ffffff");
    assert_eq!((world.status(urgent), world.verdict(urgent)), (Status::Executed, None));
    let window_s = world.view(urgent).policy.appeal_window_s;
    assert_final_after(&mut world, urgent, window_s);

    let mut world = group(Level::LATEST, 7);
    let change = world.propose_with(json!({"type": "configuration_change", "content": {"colour": "blue"}})).unwrap();
    decide(&mut world, change, "fffffff");
    let policy = world.view(change).policy;
    assert_final_after(&mut world, change, policy.appeal_window_s + policy.implementation_delay_s);
    assert_eq!((said(&world, change), world.status(change)), (YES, Status::Monitoring));
}

#[test]
fn an_appeal_holds_the_verdict_back_and_the_second_vote_decides_it() {
    let mut world = group(Level::LATEST, 7);
    let no = decided(&mut world, "ffffaaa");
    appeal(&mut world, no, 4..=7);
    after_days(&mut world, 4);
    assert_eq!((world.status(no), world.verdict(no)), (Status::Voting, None));
    decide(&mut world, no, "ffaaaaa");
    assert_eq!(said(&world, no), Some((VerdictAnswer::No, Outcome::Rejected)));
    assert_proofs_verify(&world);
}

#[test]
fn a_late_certificate_begins_the_appeal_window_again() {
    let certified_after = |level, delay_ms| {
        let mut world = group(level, 7);
        let no = world.propose();
        world.sides(no, "ffffaaa");
        world.tick_at(world.now + delay_ms);
        world.recount_and_certify(no);
        world.restart();
        (world, no)
    };
    for delay_s in [2, 2 * DAY_S, 8 * DAY_S] {
        let (mut world, no) = certified_after(Level::LATEST, delay_s * 1_000);
        let mut late = world.again();
        late.wait_s(3 * DAY_S);
        appeal(&mut late, no, [5]);
        assert_final_after(&mut world, no, 4 * DAY_S);
        assert_proofs_verify(&world);
    }

    let (mut prompt, no) = certified_after(Level::LATEST, 1_000);
    assert_eq!(prompt.view(no).record.next_at, Some(prompt.statement(1).unwrap().final_after));
    assert_final_after(&mut prompt, no, 4 * DAY_S - 1);

    let (mut released, no) = certified_after(Level::Nine, 8 * DAY_S * 1_000);
    released.wait_s(1);
    assert_eq!(released.status(no), Status::Implementation);
}

#[test]
fn a_cancelled_vote_shows_no_count_and_a_draft_gets_no_verdict() {
    let mut world = group(Level::LATEST, 7);
    let [hidden, draft] = [true, false].map(|open| world.propose_with(json!({"open": open})).unwrap());
    world.sides(hidden, "fa");
    for proposal in [hidden, draft] {
        world.administer(Ordered::Step { proposal, step: Step::Cancel }).unwrap();
    }
    world.certify_waiting();
    let verdict = world.verdict(hidden).unwrap();
    assert_eq!((verdict.outcome, verdict.supporters, verdict.opponents), (Outcome::Cancelled, None, None));
    assert_eq!(finality(&world, draft), Finality::Never);
}

#[test]
fn an_approval_gets_its_verdict_when_it_is_used_or_withdrawn_or_expires() {
    let mut world = group(Level::LATEST, 4);
    let until = LedgerTime(world.now + 3_600_000).rfc3339();
    let request = with(document("2/3", &[2, 3, 4]), "metadata", json!({"aegis": {"use_until": until}}));
    let proposal = ask(&mut world, &request).unwrap();
    decide(&mut world, proposal, ".ff");
    assert_eq!(finality(&world, proposal), Finality::Awaited(None));
    let after = |step| {
        let mut world = world.again();
        world.order_by(agent(1), 1, Ordered::Step { proposal, step }).unwrap();
        world.certify_waiting();
        assert_eq!(world.verdict(proposal).unwrap().asked, Asked::Chosen);
        said(&world, proposal)
    };
    assert_eq!(after(Step::Execute), YES);
    assert_eq!(after(Step::Cancel), Some((VerdictAnswer::No, Outcome::Cancelled)));

    let true_time = world.now;
    assert_final_after(&mut world, proposal, 3_600);
    assert_eq!(said(&world, proposal), Some((VerdictAnswer::No, Outcome::Expired)));
    world.now = true_time;
    world.act(Principal::Administrator, acts::CorrectTime { ledger_time: world.ledger.core().time }.into()).unwrap();
    let used = world.order_by(agent(1), 1, Ordered::Step { proposal, step: Step::Execute });
    assert_eq!(used.unwrap_err().code(), "too_late");
}

#[test]
fn a_verdict_needs_a_quorum_of_the_present_seats_and_many_share_it() {
    let mut world = group(Level::LATEST, 3);
    let all = [(); 4].map(|()| decided(&mut world, "aaa"));
    let signatures = |world: &World, seat| world.head_signatures(&secret(VALIDATOR + seat).public());
    let sign = |world: &mut World, all| world.run(Principal::System, Command::SignVerdicts(all)).unwrap();
    let [first, second, third] = [0, 1, 2].map(|seat| signatures(&world, seat));
    let claimed = HeadSignature { seat: third[0].seat, ..first[0].clone() };
    for ignored in [first.clone(), first, vec![claimed], second] {
        sign(&mut world, ignored);
        assert_eq!(finality(&world, all[0]), Finality::Unsigned(LedgerTime(world.now)));
    }

    let mut founded = world.again();
    found(&mut founded);
    let mut restored = world.again();
    restore_in_place(&mut restored);
    for other in [&mut founded, &mut restored] {
        sign(other, third.clone());
        assert_eq!(other.verdict_file(all[0]), None);
        assert_proofs_verify(other);
    }

    sign(&mut world, third);
    let file = world.verdict_file(all[0]).unwrap();
    assert_eq!(world.verdict_file(all[1]), None);
    world.sign_verdicts();
    assert_eq!((world.tables.rows(Table::SignedHeads), world.tables.rows(Table::UnsignedHeads)), (2, 0));
    assert_eq!(world.verdict_file(all[0]).unwrap(), file);
    assert_proofs_verify(&world);
}

#[test]
fn a_correction_of_the_time_lets_no_seat_sign_before_the_waits_have_passed() {
    let wait = |world: &World| {
        query::head_tasks(&world.tables, &world.genesis, &secret(VALIDATOR).public()).unwrap()[0].not_before.0
    };
    let correct = |world: &mut World, true_time| {
        world.now = true_time;
        let correction = acts::CorrectTime { ledger_time: world.ledger.core().time };
        world.act(Principal::Administrator, correction.into()).unwrap();
        wait(world).saturating_sub(true_time) / 1_000
    };
    // The default policy has three days for appeals, and one of delay. A rejection has neither.
    for (votes, wait_s) in [(&["aaa"][..], 0), (&["fff"], 4 * DAY_S), (&["aaa", "fff"], 4 * DAY_S)] {
        let mut world = group(Level::LATEST, 3);
        let true_time = world.now;
        after_days(&mut world, 100);
        for sides in votes {
            decided(&mut world, sides);
            after_days(&mut world, 5);
        }
        assert!(wait(&world) >= true_time + 100 * DAY_S * 1_000);
        assert_eq!(correct(&mut world, true_time), wait_s, "{votes:?}");

        decided(&mut world, "aaa");
        assert_eq!(correct(&mut world, true_time), wait_s, "{votes:?}");

        // A leader can hold back the signatures of the first head until after the correction.
        for seat in 0..3 {
            let signatures = world.head_signatures(&secret(VALIDATOR + seat).public());
            world.run(Principal::System, Command::SignVerdicts(signatures)).unwrap();
        }
        let next = query::head_tasks(&world.tables, &world.genesis, &secret(VALIDATOR).public()).unwrap().remove(0);
        assert_eq!((next.head.size > 1, (next.not_before.0 - true_time) / 1_000), (true, wait_s), "{votes:?}");
    }
}

#[test]
fn after_a_restore_open_appeal_windows_begin_again_and_the_numbers_go_on() {
    let mut world = group(Level::LATEST, 7);
    let earlier = decided(&mut world, "aaaaaaa");
    let delayed = decided(&mut world, "fffffff");
    after_days(&mut world, 2);
    let [open, appealed] = [(); 2].map(|()| decided(&mut world, "ffffaaa"));
    let uncertified = world.propose();
    world.sides(uncertified, "fffffff");
    appeal(&mut world, appealed, [5]);
    world.wait_s(DAY_S + 60);

    world.now += 30 * DAY_S * 1_000;
    let mut waiting = restored(&world);
    settle(&mut waiting);
    assert_eq!(waiting.verdict(delayed), None);

    restore_in_place(&mut world);
    world.restart();
    let verdict = world.verdict(delayed).unwrap();
    assert_eq!((verdict.number, verdict.incarnation), (2, world.ledger.core().incarnation));
    assert_eq!(world.verdict(earlier).unwrap().incarnation, 0);
    world.certify_waiting();
    let mut late = world.again();
    late.wait_s(3 * DAY_S);
    for no in [open, appealed, uncertified] {
        appeal(&mut late, no, [6]);
    }
    assert_final_after(&mut world, open, 4 * DAY_S);
    assert_proofs_verify(&world);
}

#[test]
fn only_proposals_that_had_not_ended_get_verdicts_when_the_level_rises() {
    let mut world = group(Level::Nine, 3);
    let ended = ["aaa", "fff"].map(|sides| decided(&mut world, sides));
    after_days(&mut world, 2);
    let delayed = decided(&mut world, "fff");
    after_days(&mut world, 3);
    world.wait_s(60);
    let (appealable, open) = (decided(&mut world, "fff"), world.propose_with(json!({"electorate": ["a1"]})).unwrap());
    let mut world = world.raised_to(Level::LATEST);
    decide(&mut world, open, "f");
    after_days(&mut world, 5);
    world.administer(Ordered::Step { proposal: ended[1], step: Step::Execute }).unwrap();
    assert_eq!(ended.map(|no| finality(&world, no)), [Finality::Never; 2]);
    assert_eq!([delayed, appealable, open].map(|no| said(&world, no)), [YES; 3]);
    assert_eq!(world.verdict(open).unwrap().asked, Asked::Chosen);
    assert_proofs_verify(&world);
}

#[test]
fn a_committee_vouches_for_no_verdict_from_before_its_founding() {
    let mut world = World::with_agents(3);
    let before = world.propose();
    world.sides(before, "aaa");
    found(&mut world);
    let after = decided(&mut world, "aaa");
    world.sign_verdicts();
    let foundings = foundings(&world);
    let trust = VerdictTrust { genesis: &world.genesis, foundings: &foundings, accepts_uncertified: false };
    let verifies = |no| ProvenVerdict::verify(world.verdict_file(no).unwrap().as_bytes(), trust).is_ok();
    assert_eq!([before, after].map(verifies), [false, true]);
}

#[test]
fn a_verdict_verifies_after_an_erasure_and_has_no_text() {
    let mut world = group(Level::LATEST, 3);
    let proposal = world.propose_with(json!({"title": "Salaries", "content": {"ann": 90}})).unwrap();
    decide(&mut world, proposal, "fff");
    after_days(&mut world, 5);
    world.administer(Ordered::Step { proposal, step: Step::Execute }).unwrap();
    world.act(Principal::Administrator, acts::EraseProposal { proposal, ground: None }.into()).unwrap();
    after_days(&mut world, 8);
    let file = world.final_file(proposal);
    assert!(!file.contains("Salaries") && !file.contains("ann"), "{file}");
    assert_proofs_verify(&world);
}

#[test]
fn the_file_of_the_largest_committee_has_at_most_4_kb_beside_its_document() {
    let mut world = World::with_committee(31).and_agents(1);
    let all = Vec::from_iter((0..40).map(|_| decided(&mut world, "a")));
    world.sign_verdicts();
    let file = query::verdict_file(&world.tables, &world.genesis, all[1]).unwrap().unwrap();
    assert!(serde_json::to_vec(&VerdictFile { document: None, ..file }).unwrap().len() <= 4_096);
}
