//! Tiers: which proposals they refuse, and which amounts a window adds up.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::approval_rules::{name, rule, with_groups};
use crate::approvals::document;
use crate::restores::restored;

const DAY_S: u64 = 86_400;

fn set(world: &mut World, changes: &Value) -> Result<Receipt, Refusal> {
    world.act(Principal::Administrator, spending(changes).into())
}

fn world_with(seats: u32, changes: &Value) -> World {
    let mut world = World::with_committee(seats).and_agents(3);
    set(&mut world, changes).unwrap();
    world
}

fn decision(amount: impl Into<Value>, more: &Value) -> Value {
    let mut document = json!({
        "title": "Roof", "description": "", "type": "decision", "open": true, "content": {"amount": amount.into()},
    });
    for (field, value) in more.as_object().unwrap() {
        document[field] = value.clone();
    }
    document
}

fn spend(world: &mut World, author: u32, amount: u64) -> Result<ProposalNo, Refusal> {
    world.propose_document(agent(author), &decision(amount, &json!({})).to_string())
}

/// Returns the sum that is added to the next amount of agent 1.
fn earlier(world: &World) -> u64 {
    let set = query::tiers(&world.tables, None).unwrap().remove(0);
    query::earlier_amount(&world.tables, None, &set, &agent(1), LedgerTime(world.now)).unwrap()
}

fn step(world: &mut World, proposal: ProposalNo, step: Step) -> Result<Receipt, Refusal> {
    world.administer(Ordered::Step { proposal, step })
}

#[track_caller]
fn assert_refused<T: std::fmt::Debug>(outcome: Result<T, Refusal>, words: &str) {
    let refusal = outcome.unwrap_err();
    assert_eq!(refusal.problem_code().status(), 422, "{refusal}");
    assert!(refusal.to_string().contains(words), "{refusal}");
}

#[test]
fn an_author_cannot_get_around_a_tier() {
    let mut world = world_with(4, &json!({}));
    let critical = |mut more: Value| {
        more["category"] = json!("critical");
        decision(50_001, &more)
    };
    let huge = decision(7, &json!({})).to_string().replace('7', &"9".repeat(30));
    for (document, words) in [
        (decision(1_001, &json!({})), "the amount is over 1000, so the tiers spending need the category significant"),
        (decision(50_001, &json!({"category": "significant"})), "the category critical"),
        (decision(50_001, &json!({"open": false})), "the category critical"),
        (decision(50_001, &json!({"type": "configuration_change"})), "the category critical"),
        (decision(1_001, &json!({"type": "emergency_action"})), "not an emergency action"),
        (critical(json!({"electorate": ["a1"]})), "by all members"),
        (critical(json!({"electorate": {"types": ["human"]}})), "by all members"),
        (critical(json!({"method": "quadratic"})), "by all members"),
        (decision("80000", &json!({})), "a whole number"),
        (decision(0.5, &json!({})), "a whole number"),
        (decision(-1, &json!({})), "a whole number"),
        (decision(Value::Null, &json!({})), "a whole number"),
        (decision([80_000], &json!({})), "a whole number"),
    ] {
        let proposed = world.propose_document(agent(1), &document.to_string());
        assert_refused(proposed, words);
    }
    assert_refused(world.propose_document(agent(1), &huge), "critical");

    world.propose_with(json!({"electorate": ["a1"]})).unwrap();
    spend(&mut world, 1, 1_000).unwrap();
    let higher = decision(1_001, &json!({"category": "critical"}));
    let no = world.propose_document(agent(1), &higher.to_string()).unwrap();
    world.approve(no, 1..=3);
    assert_eq!(world.recount_and_certify(no).terms.frozen.tally_version, 2);

    let mut world = world_with(0, &json!({}));
    let weak = policy(Category::Critical, |it| it.threshold = Ratio::per_mille(600));
    world.install(Policy { version: 3, ..weak }).unwrap();
    let proposed = world.propose_document(agent(1), &higher.to_string());
    assert_refused(proposed, "the category significant");
}

#[test]
fn a_refusal_says_how_to_complete_the_document() {
    let mut world = world_with(0, &json!({}));
    let over = json!([{"over": 10, "category": "standard", "absent": "1/3"}]);
    set(&mut world, &json!({"name": "turnout", "over": over})).unwrap();
    let metadata = json!({"metadata": {"salt": "5e", "aegis": {"results": "at_end"}}});
    let text = decision(80_000, &metadata).to_string();
    let refusal = world.propose_document(agent(1), &text).unwrap_err();
    let tier = refusal.required_tier().unwrap();
    let completed = tier.complete(&text, &Document::read(&text).unwrap());
    let no = world.propose_document(agent(1), &completed).unwrap();
    let view = world.view(no);
    assert_eq!(view.record.category, Category::Critical);
    assert_eq!(view.counting.absent, Ratio::new(1, 3).ok());
    assert!(view.is_hidden && completed.contains("5e"), "{completed}");

    let own = json!({"category": "significant", "metadata": {"aegis": {"absent": 0.1}}});
    let text = decision(2_000, &own).to_string();
    assert_eq!(tier.complete(&text, &Document::read(&text).unwrap()), text);
    assert_refused(world.propose_document(agent(1), &text), "at least 1/3");
}

#[test]
fn a_window_adds_up_the_open_and_approved_amounts_of_one_author() {
    let mut world = world_with(4, &json!({"window_s": 30 * DAY_S}));
    let [approved, rejected, cancelled] = [400, 300, 200].map(|it| spend(&mut world, 1, it).unwrap());
    assert_refused(spend(&mut world, 1, 101), "the amount is over 1000 together with the author's earlier 900");
    spend(&mut world, 2, 1_000).unwrap();
    world.approve(approved, 1..=3);
    world.certify(1);
    world.sides(rejected, "aaa");
    step(&mut world, cancelled, Step::Cancel).unwrap();
    assert_eq!(earlier(&world), 700, "the rejection can still be contested");
    world.certify(2);
    assert_eq!(earlier(&world), 400);

    let erase = acts::EraseProposal { proposal: approved, ground: None };
    world.act(Principal::Administrator, erase.into()).unwrap();
    let long = decision(600, &json!({"voting_period_s": 365 * DAY_S}));
    world.propose_document(agent(1), &long.to_string()).unwrap();
    for _ in 0..29 {
        world.wait_s(DAY_S);
    }
    let text = query::document(&world.tables, approved).unwrap().unwrap();
    assert!(!String::from_utf8(text).unwrap().contains("amount"));
    set(&mut world, &json!({"window_s": 30 * DAY_S})).unwrap();
    world.restart();
    assert_eq!(Tables::from_bytes(&world.tables.to_bytes()), world.tables);
    assert_eq!(earlier(&restored(&world)), 1_000);
    world.wait_s(2 * DAY_S);
    assert_eq!(earlier(&world), 600, "an open proposal has left the window");
}

#[test]
fn drafts_and_recurring_votes_are_checked_when_they_open() {
    let mut world = world_with(4, &json!({"window_s": 30 * DAY_S}));
    let draft = decision(600, &json!({"open": false})).to_string();
    let [first, second] = [(); 2].map(|()| world.propose_document(agent(1), &draft).unwrap());
    step(&mut world, first, Step::Open).unwrap();
    assert_refused(step(&mut world, second, Step::Open), "earlier 600");

    let repeats = json!({"aegis": {"repeats": {"every": {"days": 7}, "times": 2}}});
    let weekly = decision(600, &json!({"metadata": repeats})).to_string();
    let no = world.propose_document(agent(2), &weekly).unwrap();
    world.approve(no, 1..=3);
    world.wait_s(7 * DAY_S + 1);
    assert_eq!(world.status(ProposalNo(no.0 + 1)), Status::Expired);
}

#[test]
fn a_request_under_a_rule_needs_the_approvals_of_its_tier() {
    let mut world = with_groups(0);
    let by = || Principal::Administrator;
    world.act(by(), rule(&["ops"], 1).into()).unwrap();
    let tiers = |highest: u32| {
        json!({
            "field": "content.action.amount", "rule": "deploy", "window_s": DAY_S,
            "over": [{"over": 500, "need": 2}, {"over": 10_000, "need": highest}],
        })
    };
    let request = |action: Value, need: &str| {
        let mut document = document(need, &[2, 3, 4]);
        document["metadata"] = json!({"aegis": {"rule": {"name": "deploy", "version": 1}}});
        document["content"]["action"] = action;
        document.to_string()
    };
    let ask = |world: &mut World, action, need| world.propose_document(agent(1), &request(action, need));
    assert_refused(set(&mut world, &tiers(5)), "5");
    set(&mut world, &tiers(4)).unwrap();
    assert_refused(ask(&mut world, json!({}), "3/3"), "asks only 3 agents");
    set(&mut world, &tiers(3)).unwrap();

    assert_refused(ask(&mut world, json!({}), "2/3"), "has no amount");
    assert_refused(ask(&mut world, json!({"amount": 501}), "1/3"), "2 approvals");
    assert_refused(ask(&mut world, json!({"amount": 501}), "1/2"), "`quorum`");
    let small = ask(&mut world, json!({"amount": 500}), "1/3").unwrap();
    let text = request(json!({"amount": 1}), "1/3");
    let refusal = world.propose_document(agent(1), &text).unwrap_err();
    let tier = refusal.required_tier().unwrap();
    let completed = tier.complete(&text, &Document::read(&text).unwrap());
    let split = world.propose_document(agent(1), &completed).unwrap();
    for no in [small, split] {
        world.cast(2, no, Choice::For).unwrap();
    }
    let statuses = [small, split].map(|no| world.status(no));
    assert_eq!(statuses, [Status::Implementation, Status::Voting]);
    spend(&mut world, 1, 99_999).unwrap();
}

#[test]
fn impossible_tiers_are_refused() {
    let mut world = world_with(0, &json!({}));
    let tier = |over: u64, category: &str| json!({"over": over, "category": category});
    let nine: Vec<_> = (0..9).map(|over| tier(over, "critical")).collect();
    let over = |tiers: &[Value]| json!({"over": tiers});
    for (changes, words) in [
        (json!({"field": "title"}), "name a field in `content`"),
        (json!({"rule": "pay"}), "`content.action`"),
        (json!({"window_s": 0}), "a window lasts"),
        (over(&[]), "1 to 8 tiers"),
        (over(&nine), "1 to 8 tiers"),
        (over(&[tier(1, "emergency")]), "the category standard"),
        (over(&[json!({"over": 1, "need": 2})]), "with a rule"),
        (over(&[tier(u64::MAX, "critical")]), "no more than"),
        (over(&[tier(2, "standard"), tier(1, "critical")]), "lowest"),
        (over(&[tier(1, "critical"), tier(2, "standard")]), "lowest"),
        (over(&[json!({"over": 1, "category": "standard", "absent": 0})]), "more than 0"),
        (json!({"field": "content.action.x", "rule": "pay", "over": [{"over": 1, "need": 1}]}), "no rule pay"),
    ] {
        assert_refused(set(&mut world, &changes), words);
    }
    for number in 1..TIER_SETS_MAX {
        set(&mut world, &json!({"name": format!("set-{number}")})).unwrap();
    }
    assert_refused(set(&mut world, &json!({"name": "more"})), "at most 16");
    set(&mut world, &json!({})).unwrap();
    let end = || acts::EndTiers { name: name("set-1") }.into();
    world.act(Principal::Administrator, end()).unwrap();
    assert_refused(world.act(Principal::Administrator, end()), "no tiers named");
}

#[test]
fn an_action_for_the_deciders_does_not_free_a_decision_from_its_tier() {
    let mut world = world_with(0, &json!({}));
    let deciders = vec![id(1), id(2)];
    let by = Principal::Administrator;
    world.act(by, acts::NameDeciders { deciders }.into()).unwrap();
    let release = decision(80_000, &json!({"action": "release", "target": id(1)}));
    assert_refused(world.propose_with(release), "critical");
}

#[test]
fn tiers_cannot_block_the_decisions_of_deciders() {
    let mut world = world_with(0, &json!({"field": "content.module"}));
    let deciders = vec![id(1), id(2)];
    let by = Principal::Administrator;
    world.act(by, acts::NameDeciders { deciders }.into()).unwrap();
    let content = json!({"module": "search", "enabled": false});
    let change = json!({"type": "module_management", "content": content});
    world.propose_with(change).unwrap();
    assert_refused(world.propose_with(json!({"content": content})), "a whole number");
}
