//! The safeguards, at their boundaries. The expected values follow from the rules in SECURITY.md and docs/counting.md.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::seats::{SeatWorld as _, Seats};
use crate::secret::decrypt;

pub const DAY_S: u64 = 86_400;
pub const WEEK_S: u64 = 7 * DAY_S;

pub fn group(level: Level, members: usize) -> World {
    World::with_committee_at(level, 4).and_agents(members.try_into().unwrap())
}

pub fn with(mut document: Value, name: &str, value: impl Into<Value>) -> Value {
    document[name] = value.into();
    document
}

pub fn lasting(period_s: u64) -> Value {
    json!({"voting_period_s": period_s})
}

pub fn quarantine(period_s: u64) -> Value {
    json!({"action": "quarantine", "target": "a7", "voting_period_s": period_s})
}

pub fn removal(period_s: u64) -> Value {
    json!({"type": "emergency_action", "category": "emergency", "action": "terminate", "target": "a7", "voting_period_s": period_s})
}

pub fn delegate(world: &mut World, from: u32, to: u32) {
    world.act(agent(from), acts::Delegate { scope: DelegationScope::All, to: id(to) }.into()).unwrap();
}

/// Casts the ballots while voting is open, and returns the outcome that a recount confirms.
pub fn decide(world: &mut World, no: ProposalNo, sides: &str) -> Outcome {
    for (before, side) in sides.chars().enumerate() {
        if world.status(no) == Status::Voting {
            world.sides(no, &format!("{}{side}", ".".repeat(before)));
        }
    }
    if world.status(no) == Status::Voting {
        world.end_round(no);
    }
    let outcome = world.view(no).record.closed.unwrap().outcome;
    world.recount_and_certify(no);
    world.restart();
    outcome
}

pub fn version(world: &World, no: ProposalNo) -> Value {
    world.result(no)["rules"]["tally_version"].clone()
}

pub fn appeal(world: &mut World, proposal: ProposalNo, appellants: impl IntoIterator<Item = u32>) {
    for appellant in appellants {
        world.act(agent(appellant), acts::Appeal { proposal, grounds: "Unheard".to_owned() }.into()).unwrap();
    }
}

fn round_s(world: &World, no: ProposalNo) -> u64 {
    let frozen = world.view(no).record.frozen.unwrap();
    frozen.deadline.since_ms(frozen.opened_at) / 1_000
}

#[test]
fn a_short_vote_needs_supporters_unless_missing_ballots_cannot_matter() {
    use Outcome::{Approved, NoQuorum, Rejected};
    let deciders = json!({"type": "configuration_change", "content": {"deciders": ["a1"]}});
    for (document, sides, expected) in [
        (lasting(DAY_S - 1), "ffa....", NoQuorum),
        (lasting(DAY_S), "ffa....", Approved),
        (lasting(1), "fffa...", Approved),
        (lasting(1), "ffo...", NoQuorum),
        (lasting(1), "fff......", NoQuorum),
        (lasting(1), "ffff.....", Approved),
        (lasting(1), "fffoooo..", Approved),
        (lasting(1), "fffooo...", NoQuorum),
        (lasting(1), "foooooo", Approved),
        (lasting(1), "faa....", Rejected),
        (with(lasting(1), "electorate", json!(["a1"])), "f......", Approved),
        (quarantine(WEEK_S - 1), "fffa...", NoQuorum),
        (quarantine(WEEK_S), "ffa....", Approved),
        (quarantine(4), "ffff...", Approved),
        (quarantine(4), "ffffa...", NoQuorum),
        (removal(3), "ffo....", NoQuorum),
        (removal(DAY_S), "ffo....", Approved),
        (with(deciders, "voting_period_s", 3_600), "ffa....", NoQuorum),
    ] {
        let [(before, _), (outcome, version)] = [Level::Eight, Level::Nine].map(|level| {
            let mut world = group(level, sides.len());
            let no = world.propose_with(document.clone()).unwrap();
            (decide(&mut world, no, sides), version(&world, no))
        });
        assert_eq!(
            (before, outcome),
            (if expected == NoQuorum { Approved } else { expected }, expected),
            "{document} {sides}"
        );
        assert_eq!(version, if expected == NoQuorum { "102" } else { "2" }, "{document} {sides}");
    }
}

#[test]
fn delegations_back_a_decision_but_no_change_of_the_cluster() {
    for (document, expected) in [(lasting(3), Outcome::Approved), (removal(3), Outcome::NoQuorum)] {
        let mut world = group(Level::Nine, 7);
        (3..=5).for_each(|from| delegate(&mut world, from, 1));
        let no = world.propose_with(document).unwrap();
        assert_eq!(decide(&mut world, no, "ff"), expected);
        let lacking =
            (expected == Outcome::NoQuorum).then_some(SupportFigures { supporters: 2, opponents: 0, needed: 4 });
        assert_eq!(world.view(no).lacking_support, lacking);
    }
}

#[test]
fn a_policy_sets_its_own_limits() {
    let policies: [fn(&mut Policy); 3] =
        [|it| it.voting_period_s = 60, |it| it.power = PowerSource::Weight, |it| it.tally_closes = true];
    for alter in policies {
        let mut world = group(Level::Nine, 7);
        world.install(standard(alter)).unwrap();
        let no = world.propose_with(lasting(60)).unwrap();
        assert_eq!(decide(&mut world, no, "ffa"), Outcome::Approved);
    }
}

#[test]
fn a_vote_that_is_open_at_the_upgrade_keeps_its_rules() {
    let mut world = group(Level::Eight, 7);
    let no = world.propose_with(lasting(60)).unwrap();
    let mut world = world.raised_to(Level::Nine);
    assert_eq!(decide(&mut world, no, "ffa"), Outcome::Approved);
    let recounted = query::recount(&world.tables, &world.genesis, no).unwrap().unwrap().unwrap();
    assert!(recounted.lacks_support(&query::parsed_document(&world.tables, no).unwrap()));
}

#[test]
fn a_short_hold_begins_only_with_enough_supporters() {
    let mut world = group(Level::Nine, 7);
    let no = world.propose_with(json!({"metadata": {"aegis": {"hold_s": 1}}})).unwrap();
    world.sides(no, "ffa");
    assert_eq!(world.view(no).record.passing_since, None);
    world.sides(no, "...f");
    assert_eq!(world.view(no).record.passing_since, Some(LedgerTime(world.now)));
}

#[test]
fn a_short_vote_closes_early_only_if_its_supporters_cannot_matter_any_more() {
    let mut world = group(Level::Nine, 7);
    let no = world.propose_with(removal(60)).unwrap();
    for gone in 4..=6 {
        world.administer(Ordered::RemoveAgent { agent: id(gone) }).unwrap();
    }
    world.sides(no, "fff");
    assert_eq!(world.status(no), Status::Voting);
    assert_eq!(decide(&mut world, no, "......f"), Outcome::Approved);
}

#[test]
fn the_authors_method_cannot_outweigh_more_opponents() {
    let reason = |voter: u32| format!("Voter {voter} has thought about this for a long time, and has a reason.");
    for (supporters, opponents, expected) in
        [(2, 5, Outcome::Rejected), (2, 3, Outcome::Rejected), (2, 2, Outcome::Approved), (3, 4, Outcome::Approved)]
    {
        let mut world = group(Level::Nine, 7);
        let no = world.propose_with(json!({"method": "confidence_weighted"})).unwrap();
        for voter in 1..=supporters + opponents {
            let (side, confidence) = if voter <= supporters { (Choice::For, "1") } else { (Choice::Against, "0.19") };
            world.reason(voter, no, side, confidence, &reason(voter)).unwrap();
        }
        assert_eq!(decide(&mut world, no, ""), expected, "{supporters}:{opponents}");
    }
}

#[test]
fn no_option_wins_if_most_abstain() {
    for (marks, abstentions, expected) in
        [(1, 6, Outcome::Rejected), (2, 3, Outcome::Rejected), (2, 2, Outcome::Approved), (3, 4, Outcome::Approved)]
    {
        for (method, is_secret) in [("plurality", false), ("approval", false), ("plurality", true), ("approval", true)]
        {
            if is_secret && marks + abstentions < 5 {
                continue;
            }
            let (mut world, mut seats) = (group(Level::Nine, 7), Seats::default());
            let mut document = json!({"method": method, "options": ["now", "tomorrow"]});
            if is_secret {
                world.act(Principal::Administrator, acts::AllowSecretVotes {}.into()).unwrap();
                seats.work(&mut world);
                document["metadata"] = json!({"aegis": {"results": "secret"}});
            }
            let no = world.propose_with(document).unwrap();
            for voter in 1..=marks + abstentions {
                let answer = if voter <= marks { "now" } else { "abstain" };
                match (is_secret, method, answer) {
                    (true, ..) => world.cast_secret(voter, no, &[answer]),
                    (_, "approval", "now") => world.say(voter, no, approvals(&[answer])),
                    _ => world.say(voter, no, answer.into()),
                }
                .unwrap();
            }
            world.end_round(no);
            if is_secret {
                decrypt(&mut world, &mut seats, no);
            } else {
                world.recount_and_certify(no);
            }
            let closed = world.view(no).record.closed.unwrap();
            assert_eq!(
                (closed.outcome, closed.winner.is_some()),
                (expected, expected == Outcome::Approved),
                "{method} {is_secret}"
            );
        }
    }
}

#[test]
fn a_cancelled_round_has_the_result_of_released_versions() {
    let results = [Level::Eight, Level::Nine].map(|level| {
        let mut world = group(level, 7);
        let proposal = world.propose_with(json!({"method": "plurality", "options": ["now", "tomorrow"]})).unwrap();
        world.say(1, proposal, "now".into()).unwrap();
        world.sides(proposal, ".ooo");
        world.administer(Ordered::Step { proposal, step: Step::Cancel }).unwrap();
        world.recount_and_certify(proposal);
        let mut result = world.result(proposal);
        result["rules"]["policy"].take();
        result
    });
    assert_eq!(results[0], results[1]);
}

#[test]
fn an_emergency_action_that_is_not_backed_waits_for_appeals() {
    for (sides, expected) in [("ffff", Status::Executed), ("fff", Status::Approved)] {
        let mut world = group(Level::Nine, 7);
        delegate(&mut world, 5, 1);
        let no = world.propose_with(removal(DAY_S)).unwrap();
        decide(&mut world, no, sides);
        let standing = query::agent(&world.tables, &id(7)).unwrap().unwrap().standing;
        assert_eq!((world.status(no), standing == Standing::Active), (expected, expected == Status::Approved));
    }
}

#[test]
fn more_appellants_than_supporters_get_a_second_vote_of_a_day() {
    for (level, appellants, votes_again) in [(Level::Nine, 3, false), (Level::Nine, 4, true), (Level::Eight, 4, false)]
    {
        let mut world = group(level, 7);
        let no = world.propose_with(lasting(3)).unwrap();
        decide(&mut world, no, "fff");
        appeal(&mut world, no, 4..4 + appellants);
        world.wait_s(3 * DAY_S + 1);
        assert_eq!(world.status(no), if votes_again { Status::Voting } else { Status::Implementation });
        if votes_again {
            assert_eq!(round_s(&world, no), DAY_S);
            let mut cancelled = world.again();
            cancelled.administer(Ordered::Step { proposal: no, step: Step::Cancel }).unwrap();
            cancelled.recount_and_certify(no);
            assert_eq!(decide(&mut world, no, "fffaaaa"), Outcome::Rejected);
            assert_eq!([version(&world, no), version(&cancelled, no)], ["102"; 2]);
        }
    }
}

#[test]
fn a_second_vote_lasts_the_fair_time_whatever_its_hold_is() {
    for (policy_s, period_s, expected_s) in [(WEEK_S, 3, DAY_S), (WEEK_S, 2 * DAY_S, 2 * DAY_S), (600, 3, 600)] {
        let mut world = group(Level::Nine, 7);
        world.install(standard(|it| (it.voting_period_s, it.vote_change) = (policy_s, true))).unwrap();
        let proposal =
            world.propose_with(with(lasting(period_s), "metadata", json!({"aegis": {"hold_s": 1}}))).unwrap();
        decide(&mut world, proposal, "fff");
        appeal(&mut world, proposal, [4]);
        let granted = acts::DecideAppeal { proposal, revote: true, reason: "Rushed".to_owned() };
        world.act(Principal::Administrator, granted.into()).unwrap();
        assert_eq!(round_s(&world, proposal), expected_s);
        world.sides(proposal, "fff");
        world.wait_s(expected_s.min(DAY_S) - 10);
        world.wait_s(5);
        assert_eq!(decide(&mut world, proposal, "...aaaa"), Outcome::Rejected);
    }
}

#[test]
fn appellants_beyond_the_first_hundred_count_once_each() {
    let mut world = World::at(Level::Nine).and_agents(203);
    let proposal = world.propose();
    world.sides(proposal, &"f".repeat(101));
    world.end_round(proposal);
    appeal(&mut world, proposal, 102..=202);
    world.refuse(agent(202), acts::Appeal { proposal, grounds: "Again".to_owned() }.into(), "already_appealed");
    let mut upheld = world.again();
    appeal(&mut world, proposal, [203]);
    assert_eq!(query::appellants(&world.tables, proposal).unwrap(), (102, Some(102)));
    for (world, expected) in [(&mut upheld, Status::Implementation), (&mut world, Status::Voting)] {
        world.wait_s(3 * DAY_S + 1);
        assert_eq!(world.status(proposal), expected);
    }
}

#[test]
fn only_more_than_a_third_of_the_electors_can_halt_a_vote() {
    for (level, members, expected) in
        [(Level::Nine, 9, Outcome::Approved), (Level::Nine, 8, Outcome::Halted), (Level::Eight, 10, Outcome::Halted)]
    {
        let mut world = group(level, members).and_equal_seqs();
        let no = world.propose_with(quarantine(WEEK_S)).unwrap();
        world.sides(no, "ffffaaa");
        for voter in 5..=7 {
            world.cast(voter, no, Choice::Abstain).unwrap_err();
        }
        assert_eq!(decide(&mut world, no, ""), expected);
    }
}

#[test]
fn newcomers_who_outnumber_the_supporters_cancel_a_change_of_the_cluster() {
    let change = json!({"type": "configuration_change", "content": {"motto": "ours"}});
    for (document, has_deciders, newcomers, expected) in [
        (&change, false, 2, Outcome::Approved),
        (&change, false, 3, Outcome::Cancelled),
        (&change, true, 3, Outcome::Approved),
        (&json!({}), false, 3, Outcome::Approved),
    ] {
        let mut world = group(Level::Nine, 2);
        if has_deciders {
            world.act(Principal::Administrator, acts::NameDeciders { deciders: vec![id(1), id(2)] }.into()).unwrap();
        }
        let no = world.propose_with(document.clone()).unwrap();
        world.register((3..3 + newcomers).map(|n| world.attested(n)).collect());
        assert_eq!(decide(&mut world, no, "ff"), expected);
    }
}

#[test]
fn accuracy_follows_more_than_a_third_of_the_members() {
    let chosen = json!({"electorate": ["a1", "a2", "a3"]});
    for (document, sides, losers) in [
        (json!({"method": "unanimous"}), "affffff", vec![1]),
        (json!({}), "fffa...", vec![4]),
        (json!({}), "ffa....", vec![]),
        (json!({}), "fffaaa.", vec![]),
        (chosen, "ffa", vec![]),
    ] {
        let mut world = group(Level::Nine, 7);
        let no = world.propose_with(document).unwrap();
        decide(&mut world, no, sides);
        assert_eq!(Vec::from_iter((1..=7).filter(|n| world.scores(*n).1 < Ppb::ONE)), losers, "{sides}");
    }
}

#[test]
fn a_draft_expires_if_its_restricted_author_opens_it() {
    let mut world = group(Level::Nine, 7);
    let draft = json!({"title": "T", "description": "", "type": "decision", "content": {}}).to_string();
    let [own, other] = [7, 7].map(|author| world.propose_document(agent(author), &draft).unwrap());
    let restriction = world.propose_with(with(removal(DAY_S), "action", "restrict")).unwrap();
    decide(&mut world, restriction, "fffffff");
    let opened = world.order_by(agent(7), 7, Ordered::Step { proposal: own, step: Step::Open });
    assert_eq!(opened, Ok(Receipt::Stepped { proposal: own, status: Status::Expired }));
    assert!(world.view(own).schedule.unopened.is_some());
    world.administer(Ordered::Step { proposal: other, step: Step::Open }).unwrap();
    assert_eq!(world.status(other), Status::Voting);
}
