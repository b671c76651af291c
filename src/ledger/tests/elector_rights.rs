//! The rights of electors, at their boundaries. The expected values follow from SECURITY.md and docs/safeguards.md.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::proofs::assert_proofs_verify;
use crate::safeguards::{DAY_S, WEEK_S, appeal, decide, delegate, group, lasting, removal, version, with};
use crate::seats::{SeatWorld as _, Seats};
use crate::secret::decrypt;

fn suspension(action: &str, target: u32) -> Value {
    json!({"type": "emergency_action", "category": "emergency", "action": action, "target": id(target)})
}

fn standing(world: &World, member: u32) -> Standing {
    query::agent(&world.tables, &id(member)).unwrap().unwrap().standing
}

fn decide_appeal(world: &mut World, proposal: ProposalNo, revote: bool) -> Status {
    let decision = acts::DecideAppeal { proposal, revote, reason: "Reviewed".to_owned() };
    let Ok(Receipt::Stepped { status, .. }) = world.act(Principal::Administrator, decision.into()) else { panic!() };
    world.restart();
    assert_eq!(world.status(proposal), status);
    status
}

/// Submits a document in the name of `a1`.
fn propose(world: &mut World, fields: &Value) -> ProposalNo {
    let mut document = json!({"title": "T", "description": "", "type": "decision", "content": {}, "open": true});
    document.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    world.propose_signed(1, &document.to_string()).unwrap()
}

fn author_can_cancel(world: &World, proposal: ProposalNo) -> bool {
    let cancel = Ordered::Step { proposal, step: Step::Cancel };
    world.again().administer(cancel.clone()).unwrap();
    let cancelled = world.again().order_by(agent(1), 1, cancel);
    cancelled.inspect_err(|refusal| assert_eq!(refusal.code(), "forbidden")).is_ok()
}

#[test]
fn a_dismissal_answers_only_those_who_have_appealed() {
    let mut world = group(Level::LATEST, 7);
    let proposal = world.propose_with(removal(DAY_S)).unwrap();
    decide(&mut world, proposal, "ffo");
    appeal(&mut world, proposal, [1]);
    assert_eq!(decide_appeal(&mut world, proposal, false), Status::Approved);
    world.refuse(agent(1), acts::Appeal { proposal, grounds: "Again".to_owned() }.into(), "already_appealed");
    world.wait_s(3 * DAY_S - 10);
    assert_eq!(world.status(proposal), Status::Approved);

    for (appellants, expected) in [(0, Standing::Terminated), (1, Standing::Terminated), (2, Standing::Active)] {
        let mut world = world.again();
        appeal(&mut world, proposal, 4..4 + appellants);
        for _ in 0..2 {
            world.wait_s(3 * DAY_S + 1);
        }
        assert_eq!(standing(&world, 7), expected, "{appellants} appellants");
        let dismissed = query::appeal(&world.tables, proposal).unwrap().unwrap().dismissed;
        assert_eq!(dismissed.len(), usize::from(appellants > 0));
    }
}

#[test]
fn a_short_review_does_not_shorten_the_appeal_window() {
    let mut world = group(Level::LATEST, 7);
    world.install(standard(|it| it.review_period_s = 60)).unwrap();
    let no = world.propose();
    decide(&mut world, no, "fff");
    appeal(&mut world, no, [1]);
    world.wait_s(3 * DAY_S - 10);
    appeal(&mut world, no, [4, 5]);
    world.wait_s(11);
    assert_eq!(world.status(no), Status::Voting);
}

#[test]
fn a_dismissal_ends_the_appeals_after_the_window_and_in_a_vote_from_before_the_upgrade() {
    for (level, wait_s, document, expected) in [
        (Level::Nine, 1, json!({}), Status::Implementation),
        (Level::LATEST, 2 * DAY_S, json!({}), Status::Implementation),
        (Level::LATEST, 1, suspension("restrict", 7), Status::Executed),
        (Level::LATEST, 2 * DAY_S, suspension("restrict", 7), Status::Monitoring),
    ] {
        let mut world = group(level, 7);
        let no = world.propose_with(document).unwrap();
        let mut world = world.raised_to(Level::LATEST);
        decide(&mut world, no, "fffffff");
        world.wait_s(wait_s);
        appeal(&mut world, no, [7]);
        world.wait_s(wait_s);
        assert_eq!(decide_appeal(&mut world, no, false), expected);
        let dismissed_at = LedgerTime(world.now);
        assert!(query::ends_appeal(&world.tables, no, expected, dismissed_at).unwrap());
        let is_told_again = query::ends_appeal(&world.tables, no, Status::Monitoring, dismissed_at).unwrap();
        assert_eq!(is_told_again, expected == Status::Monitoring);
    }
}

#[test]
fn appellants_beyond_the_first_hundred_count_anew_after_a_dismissal() {
    let mut world = World::at(Level::LATEST).and_agents(204);
    let proposal = world.propose();
    world.sides(proposal, &"f".repeat(102));
    world.end_round(proposal);
    appeal(&mut world, proposal, 1..=102);
    decide_appeal(&mut world, proposal, false);
    world.refuse(agent(102), acts::Appeal { proposal, grounds: "Again".to_owned() }.into(), "already_appealed");
    appeal(&mut world, proposal, 103..=203);
    assert_eq!(query::appellants(&world.tables, proposal).unwrap(), (101, Some(102)));
}

#[test]
fn as_many_appellants_as_supporters_get_a_second_vote_and_a_delegate_appeals_for_its_delegators() {
    // Members 7 to 10 have delegated to member 6, directly or through member 7.
    for (sides, appellants, votes_again) in [
        ("fffff", vec![6], true),
        ("fffffa", vec![6], false),
        ("ffff.", vec![7], false),
        ("ffff.", vec![5, 7, 10], true),
        ("fffff....o", vec![6], false),
        ("fffff....o", vec![6, 10], true),
        ("fffff", vec![6, 8], true),
    ] {
        let mut world = group(Level::LATEST, 10);
        [(7, 6), (8, 7), (9, 6), (10, 6)].into_iter().for_each(|(from, to)| delegate(&mut world, from, to));
        let no = world.propose();
        if decide(&mut world, no, sides) == Outcome::Approved {
            appeal(&mut world, no, appellants.clone());
            world.wait_s(3 * DAY_S + 1);
        }
        assert_eq!(world.status(no) == Status::Voting, votes_again, "{sides} {appellants:?}");
    }
}

#[test]
fn an_author_cannot_cancel_a_vote_that_is_backed() {
    let hidden = json!({"metadata": {"aegis": {"results": "at_end"}}});
    let change = json!({"action": "restrict", "target": "a9"});
    for (level, document, sides, can_cancel) in [
        (Level::LATEST, &json!({}), "fffaaaa", true),
        (Level::LATEST, &json!({}), "ffff", false),
        (Level::Nine, &json!({}), "ffff", true),
        (Level::LATEST, &change, "ffff", true),
        (Level::LATEST, &change, "fffff", false),
        (Level::LATEST, &hidden, "fff", true),
        (Level::LATEST, &hidden, "aaoa", false),
    ] {
        let mut world = group(level, 9);
        let no = propose(&mut world, document);
        let mut world = world.raised_to(Level::LATEST);
        world.sides(no, sides);
        assert_eq!(author_can_cancel(&world, no), can_cancel, "{document} {sides}");
    }
}

#[test]
fn an_author_cannot_cancel_a_second_vote_or_the_round_after_a_backed_one() {
    let mut world = group(Level::LATEST, 10);
    world.install(standard(|it| (it.threshold, it.max_rounds) = ("0.8".parse().unwrap(), 2))).unwrap();
    for (sides, can_cancel) in [("fffaa", true), ("ffffaa", false)] {
        let no = propose(&mut world, &json!({}));
        assert_eq!(decide(&mut world, no, sides), Outcome::NoConsensus);
        assert_eq!(author_can_cancel(&world, no), can_cancel);
    }
    let no = propose(&mut world, &suspension("restrict", 10));
    decide(&mut world, no, "fffffffff");
    appeal(&mut world, no, [10]);
    decide_appeal(&mut world, no, true);
    assert!(!author_can_cancel(&world, no));
    world.act(Principal::Administrator, acts::GrantRole { agent: id(1), role: Role::Manager }.into()).unwrap();
    assert!(author_can_cancel(&world, no));
}

#[test]
fn a_secret_vote_needs_more_supporters_than_the_delegators_whom_it_leaves_out() {
    use Outcome::{Approved, NoQuorum};
    for (level, delegators, sides, expected) in [
        (Level::Nine, 5, "fffaa", Approved),
        (Level::LATEST, 5, "fffaa", NoQuorum),
        (Level::LATEST, 5, "fffff", NoQuorum),
        (Level::LATEST, 5, "ffffff", Approved),
        (Level::LATEST, 1, "fffaa", NoQuorum),
        (Level::LATEST, 1, "ffffa", Approved),
        (Level::LATEST, 1, "fffaa....o", Approved),
        (Level::LATEST, 0, "fffaa", Approved),
    ] {
        let (mut world, mut seats) = (group(level, 10), Seats::default());
        world.act(Principal::Administrator, acts::AllowSecretVotes {}.into()).unwrap();
        seats.work(&mut world);
        (11 - delegators..=10).for_each(|from| delegate(&mut world, from, 5));
        let no = world.propose_secret(lasting(DAY_S)).unwrap();
        for (voter, side) in (1..).zip(sides.chars()).filter(|(_, side)| *side != '.') {
            let answer = ["for", "against", "abstain"]["fao".find(side).unwrap()];
            world.cast_secret(voter, no, &[answer]).unwrap();
        }
        world.end_round(no);
        decrypt(&mut world, &mut seats, no);
        assert_eq!(world.view(no).record.closed.unwrap().outcome, expected, "{delegators} {sides}");
        assert_eq!(version(&world, no), if expected == NoQuorum { "203" } else { "3" });
        assert_proofs_verify(&world);
    }
}

#[test]
fn another_category_needs_more_supporters_than_the_delegators_whom_it_leaves_out() {
    for (sides, expected) in [("ffa", Outcome::NoQuorum), ("ffff", Outcome::Approved)] {
        let mut world = group(Level::LATEST, 7);
        for from in 5..=7 {
            let scope = DelegationScope::Category(Category::Standard);
            world.act(agent(from), acts::Delegate { scope, to: id(3) }.into()).unwrap();
        }
        let no = world.propose_with(json!({"category": "significant"})).unwrap();
        assert_eq!(decide(&mut world, no, sides), expected);
        assert_proofs_verify(&world);
    }
}

#[test]
fn another_type_needs_more_supporters_than_the_delegators_whom_it_leaves_out() {
    use Outcome::{Approved, NoQuorum, Rejected};
    let of_type = |kind: &str| json!({"type": kind});
    for (level, document, sides, expected) in [
        (Level::LATEST, of_type("decision"), "fffoa", Rejected),
        (Level::LATEST, of_type("configuration_change"), "fffoa", NoQuorum),
        (Level::LATEST, of_type("policy_update"), "fffoa", NoQuorum),
        (Level::LATEST, of_type("emergency_action"), "fffo", NoQuorum),
        (Level::LATEST, with(suspension("restrict", 5), "type", "policy_update"), "fffoa", NoQuorum),
        (Level::LATEST, of_type("policy_update"), "fffff", NoQuorum),
        (Level::LATEST, of_type("policy_update"), "ffffff", Approved),
        (Level::LATEST, with(of_type("configuration_change"), "content", json!({"motto": "ours"})), "fffoa", Approved),
        (Level::Nine, of_type("configuration_change"), "fffoa", Approved),
    ] {
        for scope in [DelegationScope::Type(ProposalType::Decision), DelegationScope::Category(Category::Standard)] {
            let (mut world, mut document) = (group(level, 10), document.clone());
            for from in 6..=10 {
                world.act(agent(from), acts::Delegate { scope, to: id(5) }.into()).unwrap();
            }
            document.as_object_mut().unwrap().remove("category");
            let no = propose(&mut world, &document);
            assert_eq!(decide(&mut world, no, sides), expected, "{document} {sides} {scope:?}");
            assert_proofs_verify(&world);
        }
    }
}

#[test]
fn as_many_newcomers_as_supporters_cancel_every_vote_of_all_members() {
    use Outcome::{Approved, Cancelled};
    let change = json!({"type": "configuration_change", "content": {"motto": "ours"}});
    for (level, document, founders, newcomers, expected) in [
        (Level::LATEST, json!({}), 1, 0, Approved),
        (Level::LATEST, json!({}), 1, 1, Cancelled),
        (Level::LATEST, json!({}), 2, 1, Approved),
        (Level::LATEST, json!({}), 2, 2, Cancelled),
        (Level::LATEST, json!({"electorate": ["a1", "a2"]}), 2, 3, Approved),
        (Level::LATEST, change.clone(), 2, 2, Cancelled),
        (Level::Nine, change, 2, 2, Approved),
    ] {
        let sides = "f".repeat(founders.try_into().unwrap());
        let mut world = group(level, sides.len());
        let no = world.propose_with(document).unwrap();
        let mut world = world.raised_to(Level::LATEST);
        for newcomer in founders + 1..=founders + newcomers {
            world.register(vec![world.attested(newcomer)]);
        }
        assert_eq!(decide(&mut world, no, &sides), expected, "{founders} {newcomers}");
        assert_proofs_verify(&world);
    }
}

#[test]
fn only_the_policys_method_makes_a_missing_reason_cost_reputation() {
    for is_policys in [false, true] {
        let mut world = group(Level::LATEST, 3);
        if is_policys {
            let weighs =
                |it: &mut Policy| (it.method, it.threshold) = (Method::ConfidenceWeighted, Ratio::per_mille(670));
            world.install(standard(weighs)).unwrap();
        }
        let no = world.propose_with(json!({"method": "confidence_weighted"})).unwrap();
        decide(&mut world, no, "aaa");
        assert_eq!(world.scores(1).0 < Ppb::ONE, is_policys);
    }
}

#[test]
fn the_authors_method_does_not_break_a_tie() {
    let mut world = group(Level::LATEST, 7);
    let no = world.propose_with(json!({"method": "confidence_weighted"})).unwrap();
    for voter in 1..=4 {
        let (side, confidence) = if voter <= 2 { (Choice::For, "0.9") } else { (Choice::Against, "0.2") };
        world.reason(voter, no, side, confidence, &format!("Voter {voter} has thought about this.")).unwrap();
    }
    assert_eq!(decide(&mut world, no, ""), Outcome::Rejected);
}

#[test]
fn a_short_vote_of_two_and_a_short_removal_need_more_supporters() {
    use Outcome::{Approved, NoQuorum};
    for (document, sides, expected) in [
        (lasting(3), "f.", NoQuorum),
        (lasting(DAY_S), "f.", Approved),
        (lasting(3), "f", Approved),
        (removal(6), "ffffff....", NoQuorum),
        (removal(6), "ffffff.ff.", NoQuorum),
        (removal(6), "ffffff.fff", Approved),
        (removal(DAY_S), "ffffff....", Approved),
    ] {
        let [before, (outcome, version)] = [Level::Nine, Level::LATEST].map(|level| {
            let mut world = group(level, sides.len());
            let no = world.propose_with(document.clone()).unwrap();
            let mut world = world.raised_to(Level::LATEST);
            let outcome = decide(&mut world, no, sides);
            assert_proofs_verify(&world);
            (outcome, version(&world, no))
        });
        assert_eq!((before.0, outcome), (Approved, expected), "{document} {sides}");
        assert_eq!(version, if expected == NoQuorum { "202" } else { "2" });
    }
}

#[test]
fn the_target_cannot_block_a_suspension_that_more_than_half_support() {
    use Outcome::{Approved, Rejected};
    for (action, sides, expected) in [
        ("quarantine", "affff", Approved),
        ("restrict", "afff", Approved),
        ("escalate", "afffo", Approved),
        ("quarantine", "afff.", Approved),
        ("quarantine", "afffa", Rejected),
        ("quarantine", "aff..", Rejected),
        ("quarantine", "affo", Rejected),
        ("quarantine", "aff", Rejected),
        ("quarantine", "afff......", Rejected),
        ("terminate", "affff", Rejected),
    ] {
        let mut world = group(Level::LATEST, sides.len());
        let no = world.propose_with(suspension(action, 1)).unwrap();
        assert_eq!(decide(&mut world, no, sides), expected, "{action} {sides}");
        let is_approved = expected == Approved;
        assert_eq!(
            (standing(&world, 1) != Standing::Active, world.view(no).is_target_overruled),
            (is_approved, is_approved)
        );
        assert_proofs_verify(&world);
    }
}

#[test]
fn an_author_cannot_ask_for_more_votes_on_a_suspension() {
    let setting = |name: &str| ("metadata", json!({"aegis": {name: 1}}));
    for (field, value) in [("quorum", json!(1)), setting("threshold"), setting("absent")] {
        for (level, action, is_refused) in [
            (Level::LATEST, "quarantine", true),
            (Level::LATEST, "restrict", true),
            (Level::LATEST, "escalate", true),
            (Level::LATEST, "terminate", false),
            (Level::Nine, "quarantine", false),
        ] {
            let mut world = group(level, 10);
            for opens in [true, false] {
                let document = with(with(suspension(action, 10), field, value.clone()), "open", opens);
                let refusal = world.propose_with(document.clone()).err();
                assert_eq!(refusal.is_some(), is_refused, "{document} {refusal:?}");
                assert!(refusal.is_none_or(|it| it.to_string().contains("how many votes a suspension needs")));
            }
        }
    }
}

#[test]
fn no_removal_opens_until_every_suspension_is_final() {
    let is_refused = |world: &World, draft| {
        let submitted = world.again().propose_with(removal(6)).map(drop);
        let opened = world.again().administer(Ordered::Step { proposal: draft, step: Step::Open }).map(drop);
        assert_eq!(submitted, opened);
        submitted.inspect_err(|refusal| assert!(refusal.to_string().contains("is final"), "{refusal}")).is_err()
    };
    // The removal is about member 7. A restricted member can still vote.
    for (level, action, target, sides, must_wait) in [
        (Level::LATEST, "quarantine", 7, "ffffff", true),
        (Level::LATEST, "escalate", 1, ".ffffff", true),
        (Level::LATEST, "restrict", 7, "ffffff", false),
        (Level::Nine, "quarantine", 7, "ffffff", false),
    ] {
        let mut world = group(level, 7);
        let draft = world.propose_with(with(removal(6), "open", false)).unwrap();
        let no = world.propose_with(suspension(action, target)).unwrap();
        assert!(!is_refused(&world, draft));
        assert_eq!(decide(&mut world, no, sides), Outcome::Approved);
        assert_eq!(is_refused(&world, draft), must_wait);

        let mut unopposed = world.again();
        unopposed.wait_s(3 * DAY_S + 1);
        assert!(!is_refused(&unopposed, draft));

        appeal(&mut world, no, [target]);
        assert_eq!(is_refused(&world, draft), must_wait);
        decide_appeal(&mut world, no, true);
        assert_eq!(is_refused(&world, draft), must_wait);
        world.end_round(no);
        assert_eq!(is_refused(&world, draft), must_wait, "the second vote has no certificate yet");
        world.recount_and_certify(no);
        world.wait_s(1);
        assert!(!is_refused(&world, draft));
    }
}

#[test]
fn a_removal_is_cancelled_if_a_suspension_that_is_not_final_has_kept_an_elector_from_voting() {
    use Outcome::{Approved, Cancelled};
    // Nine of eleven are too few for a removal, and nine of ten are enough. Members 6 and 7 oppose that of member 7.
    for (level, suspended, before, after, wait_s, expected) in [
        (Level::LATEST, 7, "", "fffffa.ffff", 0, Cancelled),
        (Level::LATEST, 6, "", "fffff.affff", 0, Cancelled),
        (Level::LATEST, 7, "......a", "ffffff.ffff", 0, Approved),
        (Level::LATEST, 7, "", "fffffa.ffff", 3 * DAY_S + 1, Approved),
        (Level::Nine, 7, "", "fffffa.ffff", 0, Approved),
    ] {
        let mut world = group(level, 11);
        let no = world.propose_with(removal(WEEK_S)).unwrap();
        let mut world = world.raised_to(Level::LATEST);
        if !before.is_empty() {
            world.sides(no, before);
        }
        let quarantine = world.propose_with(suspension("quarantine", suspended)).unwrap();
        assert_eq!(decide(&mut world, quarantine, after), Approved);
        world.wait_s(wait_s);
        assert_eq!(decide(&mut world, no, after), expected, "{suspended} {before} {after}");
        assert_eq!(standing(&world, 7) == Standing::Terminated, expected == Approved);
        assert_proofs_verify(&world);
    }
}

#[test]
fn delegations_neither_shield_a_target_nor_overrule_it() {
    for (delegate_to, sides, expected) in [(1, "afffff", Outcome::Approved), (2, "aff", Outcome::Rejected)] {
        let mut world = group(Level::LATEST, 8);
        (7..=8).for_each(|from| delegate(&mut world, from, delegate_to));
        let no = world.propose_with(suspension("quarantine", 1)).unwrap();
        assert_eq!(decide(&mut world, no, sides), expected);
    }
}

#[test]
fn a_backed_suspension_does_not_wait_for_its_target() {
    let ordinary = json!({"action": "quarantine", "target": "a1", "voting_period_s": WEEK_S});
    let hidden = with(ordinary.clone(), "metadata", json!({"aegis": {"results": "at_end"}}));
    for (document, sides, expected) in [
        (&suspension("quarantine", 1), ".ffff", Status::Approved),
        (&suspension("quarantine", 1), ".fff.", Status::Voting),
        (&suspension("quarantine", 1), "a....", Status::Voting),
        (&suspension("quarantine", 1), "aa...", Status::Rejected),
        (&suspension("terminate", 1), ".ffff", Status::Voting),
        (&ordinary, ".fffa", Status::Approved),
        (&ordinary, ".ffaa", Status::Voting),
        (&hidden, ".ffff", Status::Voting),
    ] {
        let mut world = group(Level::LATEST, 5);
        let no = world.propose_with(document.clone()).unwrap();
        world.sides(no, sides);
        assert_eq!(world.status(no), expected, "{document} {sides}");
    }
}

#[test]
fn a_suspension_closes_early_only_if_no_ballot_could_change_its_outcome() {
    let completions = |sides: &str| {
        sides.chars().fold(vec![String::new()], |all, side| {
            let answers = if side == '.' { "fao.".to_owned() } else { side.to_string() };
            all.iter().flat_map(|before| answers.chars().map(move |next| format!("{before}{next}"))).collect()
        })
    };
    // The target is the first. At 90 %, no other opponent is outvoted, and a third of the electors is the quorum.
    let passes = |sides: &str| {
        let count = |side| sides.matches(side).count();
        let is_overruled = sides.starts_with('a') && count('a') == 1 && count('f') >= 3;
        count('.') <= 3 && count('f') > 0 && (count('a') == 0 || is_overruled)
    };
    let start = World::at(Level::LATEST).and_agents(5);
    for sides in completions(".....") {
        let mut world = start.again();
        let no = world.propose_with(suspension("quarantine", 1)).unwrap();
        let mut cast = ['.'; 5];
        for (place, side) in sides.chars().enumerate() {
            if world.status(no) == Status::Voting {
                world.sides(no, &format!("{}{side}", ".".repeat(place)));
                cast[place] = side;
            }
        }
        if let Some(closed) = world.view(no).record.closed {
            let is_approved = closed.outcome == Outcome::Approved;
            assert!(completions(&String::from_iter(cast)).iter().all(|it| passes(it) == is_approved), "{cast:?}");
        }
    }
}

#[test]
fn the_rounds_of_an_authors_method_have_the_fair_time_unless_the_author_shortens_the_period() {
    for (level, period, round_s, edition) in [
        (Level::Nine, json!({}), 60, 0),
        (Level::LATEST, json!({}), 300, 2),
        (Level::LATEST, json!({"voting_period_s": 300}), 300, 2),
        (Level::LATEST, json!({"voting_period_s": 295}), 59, 0),
        (Level::LATEST, json!({"voting_period_s": 2_000}), 400, 0),
    ] {
        let mut world = group(level, 3);
        world.install(Policy { voting_period_s: 300, ..Policy::all_first(level).remove(0) }).unwrap();
        let mut fields = period.clone();
        fields["method"] = json!("confidence_weighted");
        let no = world.propose_with(fields).unwrap();
        let frozen = world.view(no).record.frozen.unwrap();
        assert_eq!((frozen.max_rounds, frozen.deadline.since_ms(frozen.opened_at)), (5, round_s * 1_000), "{period}");
        decide(&mut world, no, "fff");
        assert_eq!(version(&world, no).as_str().unwrap().parse::<u32>().unwrap() / 100, edition, "{period}");
        assert_proofs_verify(&world);
    }
}

#[test]
fn suspensions_do_not_make_a_minority_the_side_that_is_right() {
    let mut world = group(Level::LATEST, 10);
    let no = world.propose_with(json!({"voting_period_s": 4 * WEEK_S})).unwrap();
    world.sides(no, "aaaf");
    for target in [2, 3] {
        let quarantine = propose(&mut world, &suspension("quarantine", target));
        decide(&mut world, quarantine, "f..fffffff");
        assert_eq!(standing(&world, target), Standing::Quarantined);
    }
    let accuracy = |world: &World| query::conduct(&world.tables, AgentNo(4)).unwrap().accuracy;
    world.settle();
    let before = accuracy(&world);
    assert_eq!(decide(&mut world, no, ""), Outcome::Rejected);
    world.settle();
    assert_eq!(accuracy(&world), before);
}
